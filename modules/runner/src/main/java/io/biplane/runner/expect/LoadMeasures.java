package io.biplane.runner.expect;

import io.biplane.runner.api.Measure;
import io.biplane.scenario.expect.Coverage;
import io.biplane.scenario.expect.LoadMetric;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.result.OperationTotal;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Values of metrics: one in a window, as thresholds ask, or all there are over a whole run. */
public final class LoadMeasures {
    /** Of all others a small value is the good one. */
    private static final Set<LoadMetric> GOOD_WHEN_LARGE =
            EnumSet.of(LoadMetric.OPERATIONS, LoadMetric.THROUGHPUT, LoadMetric.AVAILABILITY);

    private LoadMeasures() {}

    /**
     * Every metric that {@code expect} knows by a word: those of each load and of each of its
     * operations and regions, then how often each kind of event happened.
     *
     * @param eventCounts by kind of state change, from the run's zero on
     */
    public static List<Measure> ofRun(
            Scenario scenario,
            List<Samples> loads,
            ToLongFunction<String> eventCounts,
            long endNanos) {
        Samples.Window whole = new Samples.Window(0, endNanos);
        List<Measure> measures = new ArrayList<>();
        for (Samples samples : loads) {
            LoadSpec load = scenario.load(samples.load()).orElseThrow();
            Samples.Window loaded = Windows.loadedIfAny(load, whole);
            addAll(measures, load, samples, Optional.empty(), whole, loaded);
            samples.operations()
                    .forEach(operation ->
                            addAll(measures, load, samples, Optional.of(operation), whole, loaded));
            List<String> regions = load.distinctRegions();
            if (regions.size() > 1) {
                regions.forEach(region ->
                        addAll(measures, load, samples, Optional.of(region), whole, loaded));
            }
        }
        for (Coverage.Word word : Coverage.Word.values()) {
            measures.add(new Measure(
                    word.word(),
                    Metric.Unit.COUNT,
                    OptionalDouble.of(eventCounts.applyAsLong(word.stateChange())),
                    Measure.Good.SMALL));
        }
        return measures;
    }

    /**
     * A metric of a load that is still running. An operation that has no answer yet is no error,
     * and counts for durations with the time that it has waited.
     */
    public static OptionalDouble soFar(
            Metric.OfLoad metric, LoadSpec load, Loads loads, Samples.Window window) {
        Samples samples = metric.unit() == Metric.Unit.DURATION
                ? loads.samplesWithWaiting(metric.load()).withWaitsFrom(window.fromNanos())
                : loads.load(metric.load()).samples().withErrorsFrom(window.fromNanos());
        return value(
                load,
                metric.metric(),
                samples.total(metric.operation().orElse(""), window),
                samples,
                window);
    }

    private static void addAll(
            List<Measure> measures,
            LoadSpec load,
            Samples samples,
            Optional<String> operation,
            Samples.Window window,
            Samples.Window loaded) {
        OperationTotal total = samples.total(operation.orElse(""), window);
        // The time to recover runs from a step, so a whole run has none.
        for (LoadMetric metric : EnumSet.complementOf(EnumSet.of(LoadMetric.TIME_TO_RECOVER))) {
            measures.add(new Measure(
                    new Metric.OfLoad(samples.load(), operation, metric).text(),
                    metric.unit(),
                    value(
                            load,
                            metric,
                            total,
                            samples,
                            metric == LoadMetric.THROUGHPUT ? loaded : window),
                    GOOD_WHEN_LARGE.contains(metric) ? Measure.Good.LARGE : Measure.Good.SMALL));
        }
    }

    /** A metric of what is summed up in {@code total}, for the same window. */
    public static OptionalDouble value(
            LoadSpec load,
            LoadMetric metric,
            OperationTotal total,
            Samples samples,
            Samples.Window window) {
        long ended = total.ok() + total.errors();
        long timed = total.response().count();
        long nanos = window.untilNanos() - window.fromNanos();
        return switch (metric) {
            case ERRORS -> some(ended, total.errors());
            case REFUSED -> some(ended, total.refused());
            case UNKNOWN -> some(ended, total.unknown());
            case RETRIES -> some(ended, samples.retries(total.operation(), window));
            case OPERATIONS -> OptionalDouble.of(total.ok());
            case THROUGHPUT ->
                nanos > 0
                        ? OptionalDouble.of(
                                samples.acknowledged(total.operation(), window) * 1e9 / nanos)
                        : OptionalDouble.empty();
            case MEAN -> some(timed, total.response().meanNanos());
            case P50 -> some(timed, total.response().p50Nanos());
            case P90 -> some(timed, total.response().p90Nanos());
            case P95 -> some(timed, total.response().p95Nanos());
            case P99 -> some(timed, total.response().p99Nanos());
            case P999 -> some(timed, total.response().p999Nanos());
            case MAX -> some(timed, total.response().maxNanos());
            case SERVICE_P99 -> some(total.service().count(), total.service().p99Nanos());
            case UNAVAILABLE -> {
                // Clients of a closed load that wait all the time begin nothing.
                long gapNanos = samples.longestGap(total.operation(), window).nanos();
                yield some(ended + gapNanos, gapNanos);
            }
            case AVAILABILITY -> {
                long met = load.sloNanos()
                        .map(slo -> new Slo(slo).met(samples, total.operation(), window))
                        .orElse(total.ok());
                yield some(ended, ended == 0 ? 0 : 100.0 * met / ended);
            }
            case TIME_TO_RECOVER ->
                recovery(load, samples, total.operation(), window).stream()
                        .mapToDouble(Slo.Recovery::nanos)
                        .findFirst();
        };
    }

    /** From the start of a window; empty if the load has no objective or had nothing due. */
    static Optional<Slo.Recovery> recovery(
            LoadSpec load, Samples samples, String operation, Samples.Window window) {
        return load.sloNanos()
                .flatMap(slo -> new Slo(slo).recovery(samples, operation, window.fromNanos()));
    }

    private static OptionalDouble some(long data, double value) {
        return data == 0 ? OptionalDouble.empty() : OptionalDouble.of(value);
    }
}
