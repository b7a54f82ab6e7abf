package io.biplane.report.page;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;

import io.biplane.report.export.CausesJson;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.Measure;
import io.biplane.runner.api.ReportWriter;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.expect.Metric;
import io.biplane.testbed.files.WholeFile;
import io.biplane.testbed.result.ErrorTotal;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.LatencySummary;
import io.biplane.testbed.result.MachineUse;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Phase;
import io.biplane.testbed.result.Series;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/**
 * {@code results.json}: verdict, checks, thresholds, figures. Keys are sorted; times are virtual
 * nanoseconds.
 */
public final class JsonReport implements ReportWriter {
    /** Grows when a key changes its meaning or goes away. */
    private static final int FORMAT = 1;

    @Override
    public String format() {
        return "json";
    }

    @Override
    public void write(RunResult result, Path folder) throws IOException {
        WholeFile.write(folder.resolve("results.json"), file -> write(result, file));
    }

    private void write(RunResult result, Writer file) throws IOException {
        try (JsonGenerator json = new JsonFactory().createGenerator(file)) {
            DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
            DefaultPrettyPrinter printer = new DefaultPrettyPrinter();
            printer.indentObjectsWith(indenter);
            printer.indentArraysWith(indenter);
            json.setPrettyPrinter(printer);
            json.writeStartObject();
            json.writeStringField("build", result.header().buildId());
            json.writeNumberField("format", FORMAT);
            json.writeStringField("name", result.header().first().name());
            json.writeStringField("replay", result.header().replayCommand());
            json.writeStringField("scenario", result.header().first().heading().title());
            json.writeNumberField("seed", result.header().first().seed());
            json.writeArrayFieldStart("variants");
            for (VariantResult variant : result.variants()) {
                variant(json, variant);
            }
            json.writeEndArray();
            json.writeStringField("verdict", word(result.verdict()));
            json.writeEndObject();
            json.writeRaw('\n');
        }
    }

    private static void variant(JsonGenerator json, VariantResult variant) throws IOException {
        json.writeStartObject();
        buggified(json, variant.course().buggified());
        json.writeArrayFieldStart("checks");
        for (CheckResult check : variant.findings().checks()) {
            check(json, check);
        }
        json.writeEndArray();
        json.writeStringField("digest", variant.trace().digest());
        json.writeNumberField("ended_at_ns", variant.trace().endedAtNanos());
        errors(json, variant.traffic().errors());
        json.writeNumberField("events", variant.trace().eventCount());
        json.writeArrayFieldStart("faults");
        for (FaultWindow fault : variant.course().faults()) {
            fault(json, fault);
        }
        json.writeEndArray();
        json.writeArrayFieldStart("measures");
        for (Measure measure : variant.findings().measures()) {
            measure(json, measure);
        }
        json.writeEndArray();
        json.writeArrayFieldStart("notes");
        for (String note : variant.findings().allNotes()) {
            json.writeString(note);
        }
        json.writeEndArray();
        json.writeFieldName("operations");
        operations(json, variant.traffic().operations());
        CausesJson.outages(json, variant.details().explanations().outages());
        json.writeArrayFieldStart("phases");
        for (Phase phase : variant.traffic().phases()) {
            phase(json, phase);
        }
        json.writeEndArray();
        json.writeArrayFieldStart("series");
        for (Series series : variant.course().series()) {
            series(json, series);
        }
        json.writeEndArray();
        json.writeArrayFieldStart("steps");
        for (StepOutcome step : variant.findings().steps()) {
            step(json, step);
        }
        json.writeEndArray();
        json.writeArrayFieldStart("thresholds");
        for (ThresholdResult threshold : variant.findings().thresholds()) {
            threshold(json, threshold);
        }
        json.writeEndArray();
        json.writeArrayFieldStart("uses");
        for (MachineUse use : variant.course().uses()) {
            use(json, use);
        }
        json.writeEndArray();
        json.writeStringField("variant", variant.variant().label());
        json.writeStringField("verdict", word(variant.verdict()));
        json.writeEndObject();
    }

    private static void errors(JsonGenerator json, List<ErrorTotal> errors) throws IOException {
        json.writeArrayFieldStart("errors");
        for (ErrorTotal error : errors) {
            json.writeStartObject();
            json.writeNumberField("count", error.count());
            json.writeNumberField("first_due_at_ns", error.firstDueAtNanos());
            json.writeNumberField("last_due_at_ns", error.lastDueAtNanos());
            json.writeStringField("load", error.load());
            json.writeStringField("text", error.text());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void buggified(JsonGenerator json, Map<String, Long> fired) throws IOException {
        if (!fired.isEmpty()) {
            json.writeObjectFieldStart("buggify");
            for (Map.Entry<String, Long> point : fired.entrySet()) {
                json.writeNumberField(point.getKey(), point.getValue());
            }
            json.writeEndObject();
        }
    }

    private static void check(JsonGenerator json, CheckResult check) throws IOException {
        json.writeStartObject();
        at(json, "at_ns", check.atNanos());
        json.writeStringField("detail", check.detail());
        json.writeStringField("kind", word(check.kind()));
        json.writeStringField("name", check.name());
        json.writeStringField("outcome", word(check.outcome()));
        json.writeEndObject();
    }

    /** Without a value there was nothing to measure. */
    private static void measure(JsonGenerator json, Measure measure) throws IOException {
        json.writeStartObject();
        json.writeStringField("name", measure.name());
        json.writeStringField("unit", unit(measure.unit()));
        if (measure.value().isPresent()) {
            json.writeNumberField("value", measure.value().getAsDouble());
        }
        json.writeEndObject();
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

    private static void step(JsonGenerator json, StepOutcome step) throws IOException {
        json.writeStartObject();
        at(json, "at_ns", step.atNanos());
        json.writeStringField("detail", step.detail());
        json.writeBooleanField("drawn", step.isDrawn());
        json.writeStringField("outcome", word(step.ending()));
        json.writeStringField("step", step.step());
        json.writeEndObject();
    }

    private static void threshold(JsonGenerator json, ThresholdResult threshold)
            throws IOException {
        json.writeStartObject();
        at(json, "at_ns", threshold.atNanos());
        json.writeNumberField("from_ns", threshold.fromNanos());
        json.writeStringField("measured", threshold.measured());
        json.writeStringField("outcome", word(threshold.outcome()));
        json.writeStringField("step", threshold.step());
        json.writeStringField("threshold", threshold.threshold().text());
        json.writeNumberField("until_ns", threshold.untilNanos());
        if (threshold.value().isPresent()) {
            json.writeNumberField("value", threshold.value().getAsDouble());
        }
        json.writeEndObject();
    }

    private static void fault(JsonGenerator json, FaultWindow fault) throws IOException {
        json.writeStartObject();
        json.writeNumberField("from_ns", fault.fromNanos());
        at(json, "healed_ns", fault.healedNanos());
        json.writeStringField("label", fault.label());
        json.writeBooleanField("lasting", fault.lasting());
        json.writeStringField("step", fault.step());
        at(json, "until_ns", fault.untilNanos());
        json.writeStringField("verb", fault.action().verb());
        json.writeEndObject();
    }

    private static void phase(JsonGenerator json, Phase phase) throws IOException {
        json.writeStartObject();
        json.writeNumberField("from_ns", phase.fromNanos());
        json.writeStringField("name", phase.name());
        json.writeFieldName("operations");
        operations(json, phase.operations());
        json.writeNumberField("until_ns", phase.untilNanos());
        json.writeEndObject();
    }

    private static void series(JsonGenerator json, Series series) throws IOException {
        json.writeStartObject();
        json.writeNumberField("bucket_ns", series.bucketNanos());
        if (!series.cluster().isEmpty()) {
            json.writeStringField("cluster", series.cluster());
        }
        json.writeStringField("name", series.name());
        json.writeArrayFieldStart("points");
        for (Series.Point point : series.points()) {
            json.writeStartObject();
            json.writeNumberField("at_ns", point.atNanos());
            json.writeNumberField("count", point.count());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeNumberField("total", series.total());
        json.writeEndObject();
    }

    private static void use(JsonGenerator json, MachineUse use) throws IOException {
        json.writeStartObject();
        json.writeNumberField("disk_mean", rounded(use.disk().mean()));
        json.writeNumberField("disk_most", rounded(use.disk().most()));
        json.writeStringField("machine", use.machine());
        json.writeNumberField("processors_mean", rounded(use.processors().mean()));
        json.writeNumberField("processors_most", rounded(use.processors().most()));
        json.writeEndObject();
    }

    private static double rounded(double share) {
        return Math.round(share * 10_000) / 10_000.0;
    }

    private static void operations(JsonGenerator json, List<OperationTotal> totals)
            throws IOException {
        json.writeStartArray();
        for (OperationTotal total : totals) {
            json.writeStartObject();
            json.writeNumberField("failed", total.failed());
            json.writeStringField("load", total.load());
            json.writeNumberField("ok", total.ok());
            json.writeStringField("operation", total.operation());
            json.writeFieldName("response_ns");
            latency(json, total.response());
            json.writeFieldName("service_ns");
            latency(json, total.service());
            json.writeNumberField("unknown", total.unknown());
            json.writeNumberField("unanswered", total.unanswered());
            json.writeStringField("virtual_cluster", total.virtualCluster());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void latency(JsonGenerator json, LatencySummary latency) throws IOException {
        json.writeStartObject();
        json.writeNumberField("count", latency.count());
        json.writeNumberField("max", latency.maxNanos());
        json.writeNumberField("mean", latency.meanNanos());
        json.writeNumberField("min", latency.minNanos());
        json.writeNumberField("p50", latency.p50Nanos());
        json.writeNumberField("p90", latency.p90Nanos());
        json.writeNumberField("p95", latency.p95Nanos());
        json.writeNumberField("p99", latency.p99Nanos());
        json.writeNumberField("p999", latency.p999Nanos());
        json.writeEndObject();
    }

    private static void at(JsonGenerator json, String name, OptionalLong nanos) throws IOException {
        if (nanos.isPresent()) {
            json.writeNumberField(name, nanos.getAsLong());
        }
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
