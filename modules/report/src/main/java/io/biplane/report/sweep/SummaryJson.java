package io.biplane.report.sweep;

import com.fasterxml.jackson.annotation.JsonInclude;

import io.biplane.report.export.Exported;
import io.biplane.report.export.JsonText;
import io.biplane.report.page.JsonReport;
import io.biplane.runner.sweep.MeasureDistribution;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Sweep;
import io.biplane.runner.sweep.VariantStatistics;
import io.biplane.runner.sweep.VariantStatistics.OfExpectation;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * {@code summary.json}: how runs ended, distributions of every measure and threshold. Keys are
 * sorted.
 */
record SummaryJson(
        String build,
        int format,
        String name,
        List<Run> notPassed,
        String scenario,
        String seeds,
        int seedsFinished,
        List<Long> seedsGivenUp,
        List<Long> seedsVacuous,
        long seedsWanted,
        List<Expected> stops,
        List<OfVariant> variants,
        String verdict,
        Map<String, ShareJson> verdicts,
        Optional<Run> worst) {
    /** Grows when a key changes its meaning or goes away. */
    private static final int FORMAT = 1;

    record Run(
            Optional<String> crash,
            @JsonInclude Optional<BigDecimal> longestOutageNanos,
            String replay,
            long seed,
            SeedRun.Ending verdict) {}

    record OfVariant(
            List<Expected> checks,
            List<Measured> measures,
            List<Expected> stops,
            List<Expected> thresholds,
            String variant) {}

    record Measured(Spread distribution, String name, String unit) {}

    record Expected(
            ShareJson broken,
            List<Long> brokenSeeds,
            Optional<Spread> distribution,
            String name,
            Optional<String> unit,
            List<Long> unknownSeeds) {}

    record Spread(
            int count,
            BigDecimal max,
            BigDecimal min,
            BigDecimal p50,
            BigDecimal p90,
            BigDecimal p99,
            long worstSeed) {}

    static String of(Sweep sweep) {
        Map<String, ShareJson> verdicts = new LinkedHashMap<>();
        for (SeedRun.Ending ending : SeedRun.Ending.values()) {
            verdicts.put(ending.name().toLowerCase(Locale.ROOT), ShareJson.of(sweep.share(ending)));
        }
        return JsonText.of(new SummaryJson(
                sweep.header().buildId(),
                FORMAT,
                sweep.header().first().name(),
                sweep.runs().stream()
                        .filter(run -> run.ending() != SeedRun.Ending.PASSED)
                        .map(run -> run(sweep, run))
                        .toList(),
                sweep.header().first().heading().title(),
                sweep.seeds(),
                sweep.runs().size(),
                sweep.inSwarm().givenUp(),
                sweep.inSwarm().vacuous(),
                sweep.seedCount(),
                expected(sweep.stops()),
                sweep.variants().stream()
                        .map(variant -> variant(sweep, variant))
                        .toList(),
                sweep.verdict().toLowerCase(Locale.ROOT),
                verdicts,
                sweep.worst().map(run -> run(sweep, run))));
    }

    private static Run run(Sweep sweep, SeedRun run) {
        return new Run(
                run.isStopped() ? Optional.of(run.crash()) : Optional.empty(),
                run.isStopped() ? Optional.empty() : Optional.of(number(run.outageNanos())),
                sweep.replayCommand(run.seed()),
                run.seed(),
                run.ending());
    }

    private static OfVariant variant(Sweep sweep, VariantStatistics variant) {
        List<Measured> measures = variant.measures().stream()
                .map(one -> new Measured(
                        spread(one.distribution()), one.name(), JsonReport.unit(one.unit())))
                .toList();
        return new OfVariant(
                expected(variant.checks()),
                measures,
                expected(sweep.stops(variant.label())),
                expected(variant.thresholds()),
                variant.label());
    }

    private static List<Expected> expected(List<OfExpectation> all) {
        return all.stream()
                .map(one -> new Expected(
                        ShareJson.of(one.share()),
                        one.broken(),
                        one.values().map(values -> spread(values.distribution())),
                        one.name(),
                        one.values()
                                .map(values -> values.isRatio()
                                        ? "ratio"
                                        : JsonReport.unit(values.unit())),
                        one.unknown()))
                .toList();
    }

    private static Spread spread(MeasureDistribution over) {
        return new Spread(
                over.points().size(),
                number(over.max().value()),
                number(over.min().value()),
                number(over.median()),
                number(over.percentile(90).value()),
                number(over.percentile(99).value()),
                over.worst().seed());
    }

    private static BigDecimal number(double value) {
        return new BigDecimal(Exported.number(value));
    }
}
