package io.biplane.report.page;

import com.fasterxml.jackson.annotation.JsonInclude;

import io.biplane.report.export.JsonText;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.ReportWriter;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.model.Scenario;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.files.WholeFile;
import io.biplane.testbed.result.ErrorTotal;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.MachineUse;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.result.Phase;
import io.biplane.testbed.result.Series;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * {@code results.json}: verdict, checks, thresholds, figures. Keys are sorted; times are virtual
 * nanoseconds.
 */
public final class JsonReport implements ReportWriter {
    /** Grows when a key changes its meaning or goes away. */
    private static final int FORMAT = 1;

    private record Run(
            String build,
            int format,
            String name,
            String replay,
            String scenario,
            long seed,
            List<OfVariant> variants,
            RunVerdict verdict) {}

    private record OfVariant(
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> buggify,
            List<CheckResult> checks,
            String digest,
            long endedAtNanos,
            List<ErrorTotal> errors,
            long events,
            List<Fault> faults,
            List<Measured> measures,
            List<String> notes,
            List<OperationTotal> operations,
            List<Outage> outages,
            List<Phase> phases,
            List<Series> series,
            List<StepOutcome> steps,
            List<Bounded> thresholds,
            List<Use> uses,
            String variant,
            RunVerdict verdict) {}

    private record Fault(
            long fromNanos,
            OptionalLong healedNanos,
            String label,
            boolean lasting,
            String step,
            OptionalLong untilNanos,
            String verb) {}

    /** Without a value there was nothing to measure. */
    private record Measured(String name, String unit, OptionalDouble value) {}

    private record Bounded(
            OptionalLong atNanos,
            long fromNanos,
            String measured,
            Outcome outcome,
            String step,
            String threshold,
            long untilNanos,
            OptionalDouble value) {}

    private record Use(
            double diskMean,
            double diskMost,
            String machine,
            double processorsMean,
            double processorsMost) {}

    @Override
    public String format() {
        return "json";
    }

    @Override
    public void write(RunResult result, Path folder) throws IOException {
        Scenario first = result.header().first();
        Run run = new Run(
                result.header().buildId(),
                FORMAT,
                first.name(),
                result.header().replayCommand(),
                first.heading().title(),
                first.seed(),
                result.variants().stream().map(JsonReport::variant).toList(),
                result.verdict());
        WholeFile.write(folder.resolve("results.json"), JsonText.of(run));
    }

    private static OfVariant variant(VariantResult variant) {
        VariantResult.Findings findings = variant.findings();
        return new OfVariant(
                variant.course().buggified(),
                findings.checks(),
                variant.trace().digest(),
                variant.trace().endedAtNanos(),
                variant.traffic().errors(),
                variant.trace().eventCount(),
                variant.course().faults().stream().map(JsonReport::fault).toList(),
                findings.measures().stream()
                        .map(one -> new Measured(one.name(), unit(one.unit()), one.value()))
                        .toList(),
                findings.allNotes(),
                variant.traffic().operations(),
                variant.details().explanations().outages(),
                variant.traffic().phases(),
                variant.course().series(),
                findings.steps(),
                findings.thresholds().stream().map(JsonReport::threshold).toList(),
                variant.course().uses().stream().map(JsonReport::use).toList(),
                variant.variant().label(),
                variant.verdict());
    }

    /** What values of a unit are told in. */
    public static String unit(Metric.Unit unit) {
        return switch (unit) {
            case DURATION -> "ns";
            case COUNT -> "count";
            case RATE -> "per_second";
            case PERCENT -> "percent";
        };
    }

    private static Bounded threshold(ThresholdResult one) {
        return new Bounded(
                one.atNanos(),
                one.fromNanos(),
                one.measured(),
                one.outcome(),
                one.step(),
                one.threshold().text(),
                one.untilNanos(),
                one.value());
    }

    private static Fault fault(FaultWindow one) {
        return new Fault(
                one.fromNanos(),
                one.healedNanos(),
                one.label(),
                one.lasting(),
                one.step(),
                one.untilNanos(),
                one.action().verb());
    }

    private static Use use(MachineUse use) {
        return new Use(
                rounded(use.disk().mean()),
                rounded(use.disk().most()),
                use.machine(),
                rounded(use.processors().mean()),
                rounded(use.processors().most()));
    }

    private static double rounded(double share) {
        return Math.round(share * 10_000) / 10_000.0;
    }
}
