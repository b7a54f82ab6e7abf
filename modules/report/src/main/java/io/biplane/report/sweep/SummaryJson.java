package io.biplane.report.sweep;

import com.fasterxml.jackson.core.JsonGenerator;

import io.biplane.report.export.Exported;
import io.biplane.report.export.JsonText;
import io.biplane.report.page.JsonReport;
import io.biplane.runner.sweep.MeasureDistribution;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Share;
import io.biplane.runner.sweep.Sweep;
import io.biplane.runner.sweep.VariantStatistics;
import io.biplane.runner.sweep.VariantStatistics.OfExpectation;
import io.biplane.runner.sweep.VariantStatistics.OfMeasure;

import java.io.IOException;
import java.util.List;
import java.util.Locale;

/**
 * {@code summary.json}: how runs ended, distributions of every measure and threshold. Keys are
 * sorted.
 */
final class SummaryJson {
    /** Grows when a key changes its meaning or goes away. */
    private static final int FORMAT = 1;

    private final JsonGenerator json;

    private SummaryJson(JsonGenerator json) {
        this.json = json;
    }

    static String of(Sweep sweep) {
        return JsonText.of(json -> new SummaryJson(json).write(sweep));
    }

    private void write(Sweep sweep) throws IOException {
        json.writeStartObject();
        json.writeStringField("build", sweep.header().buildId());
        json.writeNumberField("format", FORMAT);
        json.writeStringField("name", sweep.header().first().name());
        json.writeArrayFieldStart("not_passed");
        for (SeedRun run : sweep.runs()) {
            if (run.ending() != SeedRun.Ending.PASSED) {
                run(sweep, run);
            }
        }
        json.writeEndArray();
        json.writeStringField("scenario", sweep.header().first().heading().title());
        json.writeStringField("seeds", sweep.seeds());
        json.writeNumberField("seeds_finished", sweep.runs().size());
        seeds("seeds_given_up", sweep.inSwarm().givenUp());
        seeds("seeds_vacuous", sweep.inSwarm().vacuous());
        json.writeNumberField("seeds_wanted", sweep.seedCount());
        expectations("stops", sweep.stops());
        json.writeArrayFieldStart("variants");
        for (VariantStatistics variant : sweep.variants()) {
            variant(sweep, variant);
        }
        json.writeEndArray();
        json.writeStringField("verdict", sweep.verdict().toLowerCase(Locale.ROOT));
        json.writeObjectFieldStart("verdicts");
        for (SeedRun.Ending ending : SeedRun.Ending.values()) {
            json.writeFieldName(word(ending));
            share(sweep.share(ending));
        }
        json.writeEndObject();
        if (sweep.worst().isPresent()) {
            json.writeFieldName("worst");
            run(sweep, sweep.worst().get());
        }
        json.writeEndObject();
    }

    private void run(Sweep sweep, SeedRun run) throws IOException {
        json.writeStartObject();
        if (run.isStopped()) {
            json.writeStringField("crash", run.crash());
            json.writeNullField("longest_outage_ns");
        } else {
            number("longest_outage_ns", run.outageNanos());
        }
        json.writeStringField("replay", sweep.replayCommand(run.seed()));
        json.writeNumberField("seed", run.seed());
        json.writeStringField("verdict", word(run.ending()));
        json.writeEndObject();
    }

    private void variant(Sweep sweep, VariantStatistics variant) throws IOException {
        json.writeStartObject();
        expectations("checks", variant.checks());
        json.writeArrayFieldStart("measures");
        for (OfMeasure measure : variant.measures()) {
            json.writeStartObject();
            distribution(measure.distribution());
            json.writeStringField("name", measure.name());
            json.writeStringField("unit", JsonReport.unit(measure.unit()));
            json.writeEndObject();
        }
        json.writeEndArray();
        expectations("stops", sweep.stops(variant.label()));
        expectations("thresholds", variant.thresholds());
        json.writeStringField("variant", variant.label());
        json.writeEndObject();
    }

    private void expectations(String name, List<OfExpectation> expectations) throws IOException {
        json.writeArrayFieldStart(name);
        for (OfExpectation expectation : expectations) {
            json.writeStartObject();
            json.writeFieldName("broken");
            share(expectation.share());
            seeds("broken_seeds", expectation.broken());
            if (expectation.values().isPresent()) {
                distribution(expectation.values().get().distribution());
            }
            json.writeStringField("name", expectation.name());
            if (expectation.values().isPresent()) {
                VariantStatistics.Values values = expectation.values().get();
                json.writeStringField(
                        "unit", values.isRatio() ? "ratio" : JsonReport.unit(values.unit()));
            }
            seeds("unknown_seeds", expectation.unknown());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private void distribution(MeasureDistribution distribution) throws IOException {
        json.writeObjectFieldStart("distribution");
        json.writeNumberField("count", distribution.points().size());
        number("max", distribution.max().value());
        number("min", distribution.min().value());
        number("p50", distribution.percentile(50).value());
        number("p90", distribution.percentile(90).value());
        number("p99", distribution.percentile(99).value());
        json.writeNumberField("worst_seed", distribution.worst().seed());
        json.writeEndObject();
    }

    private void seeds(String name, List<Long> seeds) throws IOException {
        json.writeFieldName(name);
        json.writeArray(seeds.stream().mapToLong(Long::longValue).toArray(), 0, seeds.size());
    }

    private void share(Share share) throws IOException {
        json.writeStartObject();
        json.writeNumberField("count", share.count());
        json.writeNumberField("of", share.total());
        json.writeArrayFieldStart("wilson_95");
        json.writeRawValue(String.format(Locale.ROOT, "%.6f", share.low()));
        json.writeRawValue(String.format(Locale.ROOT, "%.6f", share.high()));
        json.writeEndArray();
        json.writeEndObject();
    }

    private void number(String name, double value) throws IOException {
        json.writeFieldName(name);
        json.writeRawValue(Exported.number(value));
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
