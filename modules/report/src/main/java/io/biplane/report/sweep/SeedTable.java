package io.biplane.report.sweep;

import io.biplane.report.export.Exported;
import io.biplane.report.export.SpreadsheetText;
import io.biplane.runner.api.Measure;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Sweep;
import io.biplane.runner.sweep.VariantStatistics;
import io.biplane.scenario.expect.Bound;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * {@code seeds.tsv}: a line a seed and variant, a column a measure, and then a column a threshold
 * with what it compared. Durations are seconds; a value that there is not is left empty.
 */
final class SeedTable {
    private SeedTable() {}

    static String of(Sweep sweep) {
        Set<String> names = new LinkedHashSet<>();
        sweep.variants()
                .forEach(variant -> variant.measures().stream()
                        .map(VariantStatistics.OfMeasure::name)
                        .forEach(names::add));
        sweep.variants()
                .forEach(variant -> variant.thresholds().stream()
                        .map(VariantStatistics.OfExpectation::name)
                        .forEach(names::add));
        StringBuilder text = new StringBuilder("seed\tvariant\tverdict\tdigest\tevents");
        names.forEach(name -> text.append('\t').append(SpreadsheetText.of(name)));
        text.append('\n');
        for (SeedRun run : sweep.runs()) {
            boolean isVacuous = sweep.inSwarm().vacuous().contains(run.seed());
            for (SeedRun.Variant variant : run.variants()) {
                String verdict = isVacuous ? "VACUOUS" : variant.ending().name();
                row(text, run.seed(), variant, verdict, names);
            }
            for (String stopped : run.stoppedVariants()) {
                cells(
                        text,
                        run.seed(),
                        SpreadsheetText.of(stopped),
                        run.ending().name(),
                        "",
                        "");
                text.append("\t".repeat(names.size())).append('\n');
            }
        }
        for (long seed : sweep.inSwarm().givenUp()) {
            cells(text, seed, "", "RAN_OUT", "", "");
            text.append("\t".repeat(names.size())).append('\n');
        }
        return text.toString();
    }

    private static void row(
            StringBuilder text,
            long seed,
            SeedRun.Variant variant,
            String verdict,
            Set<String> names) {
        cells(
                text,
                seed,
                SpreadsheetText.of(variant.label()),
                verdict,
                variant.digest(),
                String.valueOf(variant.eventCount()));
        Map<String, String> values = new LinkedHashMap<>();
        for (Measure measure : variant.measures()) {
            measure.value()
                    .ifPresent(value ->
                            values.put(measure.name(), Exported.value(measure.unit(), value)));
        }
        for (ThresholdResult threshold : variant.thresholds()) {
            threshold
                    .value()
                    .ifPresent(value -> values.put(
                            VariantStatistics.nameOf(threshold), text(threshold, value)));
        }
        names.forEach(name -> text.append('\t').append(values.getOrDefault(name, "")));
        text.append('\n');
    }

    private static String text(ThresholdResult result, double value) {
        return result.threshold().bound() instanceof Bound.TimesBefore
                ? Exported.number(value)
                : Exported.value(result.threshold().metric().unit(), value);
    }

    private static void cells(StringBuilder text, long seed, String... others) {
        text.append(seed);
        List.of(others).forEach(cell -> text.append('\t').append(cell));
    }
}
