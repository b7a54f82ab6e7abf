package io.biplane.report.export;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.Measure;
import io.biplane.runner.api.ReportWriter;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.expect.Bound;
import io.biplane.scenario.expect.Metric;
import io.biplane.testbed.files.WholeFile;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Phase;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * {@code results.csv}: one value a line, so that files of many runs can be put one behind the
 * other. Cells with commas or quotes are quoted as RFC 4180 has it.
 */
public final class CsvReport implements ReportWriter {
    private static final List<String> HEADS = List.of(
            "scenario", "seed", "variant", "kind", "name", "scope", "unit", "value", "outcome");

    @Override
    public String format() {
        return "csv";
    }

    @Override
    public void write(RunResult result, Path folder) throws IOException {
        StringBuilder text = new StringBuilder(String.join(",", HEADS)).append('\n');
        for (VariantResult variant : result.variants()) {
            String scenario = result.header().first().name();
            long seed = result.header().first().seed();
            new Rows(text, scenario, seed, variant.variant().label()).write(variant);
        }
        WholeFile.write(folder.resolve("results.csv"), text);
    }

    /** Lines of one variant. */
    private record Rows(StringBuilder text, String scenario, long seed, String variant) {
        void write(VariantResult result) {
            row("verdict", "", "", "", "", word(result.verdict()));
            result.findings().measures().forEach(this::measure);
            result.traffic().phases().forEach(this::phase);
            for (CheckResult check : result.findings().checks()) {
                row("check", check.name(), "", "", "", word(check.outcome()));
            }
            result.findings().thresholds().forEach(this::threshold);
        }

        private void measure(Measure measure) {
            measure.value()
                    .ifPresent(value -> row(
                            "measure",
                            measure.name(),
                            "",
                            Exported.unit(measure.unit()),
                            Exported.value(measure.unit(), value),
                            ""));
        }

        private void phase(Phase phase) {
            for (OperationTotal total : phase.operations()) {
                String of = total.load() + "." + total.operation() + ".";
                count(phase, of + "operations", total.ok());
                count(phase, of + "errors", total.errors());
                if (total.response().count() > 0) {
                    duration(phase, of + "p50", total.response().p50Nanos());
                    duration(phase, of + "p99", total.response().p99Nanos());
                    duration(phase, of + "max", total.response().maxNanos());
                }
            }
        }

        private void count(Phase phase, String name, long value) {
            String unit = Exported.unit(Metric.Unit.COUNT);
            row("phase", name, phase.name(), unit, String.valueOf(value), "");
        }

        private void duration(Phase phase, String name, long nanos) {
            String unit = Exported.unit(Metric.Unit.DURATION);
            row("phase", name, phase.name(), unit, Exported.seconds(nanos), "");
        }

        private void threshold(ThresholdResult result) {
            boolean isRatio = result.threshold().bound() instanceof Bound.TimesBefore;
            Metric.Unit unit = result.threshold().metric().unit();
            String value = result.value().isEmpty()
                    ? ""
                    : isRatio
                            ? Exported.number(result.value().getAsDouble())
                            : Exported.value(unit, result.value().getAsDouble());
            row(
                    "threshold",
                    result.threshold().text(),
                    result.step(),
                    isRatio ? "ratio" : Exported.unit(unit),
                    value,
                    word(result.outcome()));
        }

        private void row(
                String kind, String name, String scope, String unit, String value, String outcome) {
            text.append(String.join(
                            ",",
                            SpreadsheetText.csv(scenario),
                            String.valueOf(seed),
                            SpreadsheetText.csv(variant),
                            kind,
                            SpreadsheetText.csv(name),
                            SpreadsheetText.csv(scope),
                            unit,
                            value,
                            outcome))
                    .append('\n');
        }

        private static String word(Enum<?> value) {
            return value.name().toLowerCase(Locale.ROOT);
        }
    }
}
