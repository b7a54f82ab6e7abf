package io.biplane.runner.expect;

import io.biplane.runner.api.Measure;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.scenario.expect.Bound;
import io.biplane.scenario.expect.Coverage;
import io.biplane.scenario.expect.LoadMetric;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.expect.Scope;
import io.biplane.scenario.expect.Threshold;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.VerbFacts.Role;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Outcome;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.LongBinaryOperator;
import java.util.function.LongUnaryOperator;

/** Measures each threshold of a scenario in each window its scope means. */
public final class ThresholdEvaluator {
    private static final String IN_WARM_UP = "the warm-up was not over when the step fired";

    private static final Set<LoadMetric> OF_ERRORS =
            EnumSet.of(LoadMetric.ERRORS, LoadMetric.UNKNOWN, LoadMetric.AVAILABILITY);

    private final Scenario scenario;
    private final Windows windows;
    private final List<StepOutcome> steps;
    private final List<Samples> loads;
    private final EventCounts events;
    private final StreamMeasures streams;
    private final FeedMeasures feeds;
    private final SortedMap<Long, Integer> rangesWithoutQuorum;
    private final LongBinaryOperator underreplicatedNanos;
    private final LongUnaryOperator rangesLost;

    private final long endNanos;

    /** How often a kind of state change happened in [from, until). */
    @FunctionalInterface
    public interface EventCounts {
        long between(String kind, long fromNanos, long untilNanos);
    }

    /**
     * Over one run.
     *
     * @param rangesWithoutQuorum by the time of each sample
     * @param underreplicatedNanos between two instants
     * @param rangesLost before an instant
     */
    public ThresholdEvaluator(
            Scenario scenario,
            List<StepOutcome> steps,
            List<Samples> loads,
            EventCounts events,
            StreamMeasures streams,
            FeedMeasures feeds,
            SortedMap<Long, Integer> rangesWithoutQuorum,
            LongBinaryOperator underreplicatedNanos,
            LongUnaryOperator rangesLost,
            Windows windows) {
        this.rangesLost = rangesLost;
        this.rangesWithoutQuorum = rangesWithoutQuorum;
        this.underreplicatedNanos = underreplicatedNanos;
        this.streams = streams;
        this.feeds = feeds;
        this.scenario = scenario;
        this.windows = windows;
        this.steps = List.copyOf(steps);
        this.loads = List.copyOf(loads);
        this.events = events;

        this.endNanos = windows.endNanos();
    }

    /** One result a threshold and window, in file order. */
    public List<ThresholdResult> evaluate(List<Threshold> thresholds) {
        List<ThresholdResult> results = new ArrayList<>();
        for (Threshold threshold : thresholds) {
            List<Windows.Named> found = windows.of(threshold);
            if (found.isEmpty()) {
                results.add(new ThresholdResult(
                        threshold,
                        "",
                        Outcome.UNKNOWN,
                        whyNoWindow(threshold.scope().window()),
                        OptionalDouble.empty(),
                        0,
                        0,
                        OptionalLong.empty(),
                        OptionalDouble.empty()));
            }
            for (Windows.Named window : found) {
                results.add(evaluate(threshold, window));
            }
        }
        return results;
    }

    private ThresholdResult evaluate(Threshold threshold, Windows.Named named) {
        Optional<FaultWindow> unended = unended(threshold, named);
        if (unended.isPresent()) {
            return notOver(threshold, named, endNanos - unended.get().fromNanos());
        }
        Windows.Named measured = withLastOutage(threshold, named);
        OptionalDouble value = measure(threshold, measured);
        if (value.isEmpty()) {
            return unmeasured(threshold, named);
        }
        return lacksCalm(threshold)
                ? withoutCalm(threshold, named, value.getAsDouble())
                : judge(threshold, measured, value.getAsDouble());
    }

    /** The window in which a bound is measured: only that of {@code unavailable} may be longer. */
    private Windows.Named withLastOutage(Threshold threshold, Windows.Named named) {
        Samples.Window window = named.window();
        if (!(threshold.metric() instanceof Metric.OfLoad metric)
                || metric.metric() != LoadMetric.UNAVAILABLE) {
            return named;
        }
        return samplesOf(metric, threshold, window)
                .map(samples -> new Windows.Named(
                        named.step(),
                        windows.withLastOutage(
                                window, samples, metric.operation().orElse(""))))
                .orElse(named);
    }

    private ThresholdResult judge(Threshold threshold, Windows.Named named, double value) {
        Outcome outcome = Outcome.UNKNOWN;
        String measured = "nothing to compare with before the first step";
        OptionalDouble compared = OptionalDouble.empty();
        OptionalDouble base = OptionalDouble.empty();
        if (threshold.bound() instanceof Bound.Absolute absolute) {
            compared = OptionalDouble.of(value);
            outcome = held(absolute.comparison().holds(value, absolute.limit()));
            measured = Measure.text(threshold.metric().unit(), value)
                    + leftOut(threshold, named.window())
                    + passedOver(threshold)
                    + (outcome == Outcome.BROKEN
                                    && isOnlyCutOff(threshold, absolute, named.window())
                            ? ThresholdResult.RUN_ENDED_FIRST
                            : "");
        } else if (windows.lacksSteps()) {
            measured = "no step has fired, so nothing came before one; a 'mark' would do";
        } else if (threshold.bound() instanceof Bound.TimesBefore times) {
            base = before(threshold, named.window());
            if (base.orElse(0) > 0 && windows.isBarelyLoaded(threshold.metric(), named.window())) {
                measured = Measure.text(threshold.metric().unit(), value)
                        + ", but the load runs for less than a second of that time";
            } else if (base.isPresent() && base.getAsDouble() > 0) {
                double ratio = value / base.getAsDouble();
                compared = OptionalDouble.of(ratio);
                outcome = held(times.comparison().holds(ratio, times.factor()));
                measured = String.format(
                                Locale.ROOT,
                                "%.2fx before (%s, was %s)",
                                ratio,
                                Measure.text(threshold.metric().unit(), value),
                                Measure.text(threshold.metric().unit(), base.getAsDouble()))
                        + passedOver(threshold);
            } else if (base.isPresent() && value > 0) {
                // More than any multiple of nothing.
                outcome = held(times.comparison().holds(Double.POSITIVE_INFINITY, times.factor()));
                measured = Measure.text(threshold.metric().unit(), value) + ", was 0 before";
            }
        }
        // It would have taken longer, by how much nobody knows.
        Optional<String> doubt = (outcome == Outcome.HELD) != isLower(threshold)
                ? doubt(threshold, named, value, compared)
                : Optional.empty();
        if (doubt.isEmpty() && outcome == Outcome.HELD && mayStillFail(threshold, named)) {
            doubt = Optional.of("its step did not finish");
        }
        return new ThresholdResult(
                threshold,
                named.step(),
                doubt.isPresent() ? Outcome.UNKNOWN : outcome,
                measured + doubt.map(why -> ", but " + why).orElse(""),
                compared,
                named.window().fromNanos(),
                named.window().untilNanos(),
                outcome == Outcome.UNKNOWN
                        ? OptionalLong.empty()
                        : whereWorst(threshold, named.window()),
                base);
    }

    /**
     * Whether a bound is on the course of an operator's step that the run's end cut off, or of a
     * rollout that failed. A fault may be meant to stay, and a count or a time that has reached its
     * lower bound keeps it.
     */
    private boolean mayStillFail(Threshold threshold, Windows.Named named) {
        Metric.Unit unit = threshold.metric().unit();
        return threshold.scope().window() instanceof Scope.During
                && !(isLower(threshold)
                        && (unit == Metric.Unit.COUNT || unit == Metric.Unit.DURATION))
                && windows.faultsOf(named.step()).stream()
                        .anyMatch(step -> !step.action().isFault()
                                && !step.action().heals()
                                && (windows.isUnended(step) || isFailedRollout(step)));
    }

    private boolean isFailedRollout(FaultWindow fired) {
        return scenario.steps(fired.step()).stream()
                        .anyMatch(step -> step.verb() instanceof ProcessVerb.Rollout)
                && steps.stream()
                        .anyMatch(step -> step.step().equals(fired.step())
                                && step.ending() == StepOutcome.Ending.IN_PART);
    }

    private boolean lacksCalm(Threshold threshold) {
        if (!(threshold.bound() instanceof Bound.TimesBefore) || windows.lacksSteps()) {
            return false;
        }
        Samples.Window calm = windows.before(threshold.metric());
        return calm.fromNanos() >= calm.untilNanos();
    }

    /** It is in doubt: the step that has left no time before it may be the one that does harm. */
    private ThresholdResult withoutCalm(Threshold threshold, Windows.Named named, double value) {
        return new ThresholdResult(
                threshold,
                named.step(),
                Outcome.UNKNOWN,
                Measure.text(threshold.metric().unit(), value)
                        + ", and nothing to compare with: the first step fired before "
                        + (windows.beginsLate(threshold.metric())
                                ? "the load began"
                                : "the warm-up was over"),
                OptionalDouble.empty(),
                named.window().fromNanos(),
                named.window().untilNanos(),
                OptionalLong.of(named.window().fromNanos()),
                OptionalDouble.empty());
    }

    /** A latency has no value either if all operations were refused. */
    private ThresholdResult unmeasured(Threshold threshold, Windows.Named named) {
        Samples.Window window = named.window();
        Optional<Doubts> doubts = doubts(threshold, window);
        Optional<String> refusals = doubts.flatMap(Doubts::refusals);
        return new ThresholdResult(
                threshold,
                named.step(),
                Outcome.UNKNOWN,
                refusals.orElse(whyUnmeasured(threshold, window)),
                OptionalDouble.empty(),
                window.fromNanos(),
                window.untilNanos(),
                refusals.isPresent() ? OptionalLong.of(window.fromNanos()) : OptionalLong.empty(),
                OptionalDouble.empty());
    }

    /**
     * Why a time that keeps an upper bound, or misses a lower one, does not show that.
     *
     * @param compared the value, or its ratio to the one before
     */
    private Optional<String> doubt(
            Threshold threshold, Windows.Named named, double value, OptionalDouble compared) {
        Bound bound = threshold.bound();
        if (threshold.metric() instanceof Metric.OfStream metric) {
            return streams.doubt(metric, named.window());
        }
        if (threshold.metric() instanceof Metric.OfFeeds metric) {
            return feeds.doubt(metric, named.window());
        }
        if (threshold.metric() instanceof Metric.OfLoad metric
                && metric.metric() == LoadMetric.TIME_TO_RECOVER) {
            return samplesOf(metric, threshold, named.window())
                    .flatMap(samples -> LoadMeasures.recovery(
                            scenario.load(metric.load()).orElseThrow(),
                            samples,
                            metric.operation().orElse(""),
                            named.window()))
                    .filter(recovery -> !recovery.isFinal())
                    .map(_ -> "the load still missed its slo when it ended");
        }
        return cutShort(threshold, named)
                .or(() -> doubts(threshold, named.window())
                        .filter(doubts -> value > 0 && compared.isPresent())
                        .flatMap(doubts -> doubts.about(
                                value,
                                longer -> bound.comparison()
                                                .holds(
                                                        longer * (compared.getAsDouble() / value),
                                                        bound.limit())
                                        != isLower(threshold))));
    }

    /** Empty unless the bound is one on a time of a load. */
    private Optional<Doubts> doubts(Threshold threshold, Samples.Window window) {
        if (!(threshold.metric() instanceof Metric.OfLoad metric)
                || metric.unit() != Metric.Unit.DURATION) {
            return Optional.empty();
        }
        LoadSpec load = scenario.load(metric.load()).orElseThrow();
        return samplesOf(metric, threshold)
                .map(all -> new Doubts(
                        load,
                        metric,
                        all.withWaitsFrom(window.fromNanos()),
                        all,
                        window,
                        endNanos));
    }

    private String whyNoWindow(Scope.Window scope) {
        if (!windows.hasFired(scope)) {
            return "its step never happened";
        }
        return scope instanceof Scope.Before ? IN_WARM_UP : "its step left no time to measure";
    }

    private String whyUnmeasured(Threshold threshold, Samples.Window window) {
        if (window.fromNanos() < window.untilNanos()) {
            if (threshold.metric() instanceof Metric.OfFeeds metric) {
                return feeds.whyUnmeasured(metric, window);
            }
            return threshold.metric() instanceof Metric.OfStream metric
                    ? streams.whyUnmeasured(metric)
                    : threshold.metric() instanceof Metric.RangesWithoutQuorum
                            ? "no sample falls into this time; one is taken each second"
                            : "no operations";
        }
        return threshold.scope().window() instanceof Scope.Before
                ? IN_WARM_UP
                : "the steps left no time to measure";
    }

    /** Whether a bound would hold without the operations that the run's end has cut off. */
    private boolean isOnlyCutOff(Threshold threshold, Bound.Absolute bound, Samples.Window window) {
        if (!(threshold.metric() instanceof Metric.OfLoad metric)
                || !OF_ERRORS.contains(metric.metric())) {
            return false;
        }
        LoadSpec load = scenario.load(metric.load()).orElseThrow();
        return samplesOf(metric, threshold, window)
                .map(all -> all.withoutCutOff(endNanos, load.timeoutNanos()))
                .filter(rest -> LoadMeasures.value(
                                load,
                                metric.metric(),
                                rest.total(metric.operation().orElse(""), window),
                                rest,
                                window)
                        .stream()
                        .allMatch(value -> bound.comparison().holds(value, bound.limit())))
                .isPresent();
    }

    /** A count is that of as long a time as the window has, of a load while that runs. */
    private OptionalDouble before(Threshold threshold, Samples.Window window) {
        Samples.Window calm = windows.before(threshold.metric());
        Samples.Window now = windows.loadedIfAny(threshold.metric(), window);
        boolean isCount = threshold.metric().unit() == Metric.Unit.COUNT;
        // Divided last, so that a whole number stays one.
        return measure(threshold, new Windows.Named("", calm)).stream()
                .map(value -> isCount
                        ? value
                                * (now.untilNanos() - now.fromNanos())
                                / (calm.untilNanos() - calm.fromNanos())
                        : value)
                .findFirst();
    }

    /** The step whose duration is bounded and which was not over when the run was. */
    private Optional<FaultWindow> unended(Threshold threshold, Windows.Named named) {
        return threshold.metric() instanceof Metric.StepDuration
                ? windows.faultsOf(named.step()).stream()
                        .filter(windows::isUnended)
                        .findFirst()
                : Optional.empty();
    }

    /**
     * A step that the run's end cut off took at least so long: that breaks an upper bound, and may
     * meet a lower one.
     */
    private static ThresholdResult notOver(
            Threshold threshold, Windows.Named named, long atLeastNanos) {
        Bound.Comparison comparison = threshold.bound().comparison();
        boolean isMet = threshold.bound() instanceof Bound.Absolute absolute
                && comparison.holds(atLeastNanos, absolute.limit());
        Outcome outcome =
                !isLower(threshold) ? Outcome.BROKEN : isMet ? Outcome.HELD : Outcome.UNKNOWN;
        return new ThresholdResult(
                threshold,
                named.step(),
                outcome,
                "not over after " + Measure.text(Metric.Unit.DURATION, atLeastNanos),
                OptionalDouble.of(atLeastNanos),
                named.window().fromNanos(),
                named.window().untilNanos(),
                OptionalLong.of(named.window().fromNanos()),
                OptionalDouble.empty());
    }

    private static boolean isLower(Threshold threshold) {
        Bound.Comparison comparison = threshold.bound().comparison();
        return comparison == Bound.Comparison.MORE || comparison == Bound.Comparison.AT_LEAST;
    }

    /**
     * What ended the drain, the start or the statement whose duration is bounded, before that was
     * done.
     */
    private Optional<String> cutShort(Threshold threshold, Windows.Named named) {
        if (!(threshold.metric() instanceof Metric.StepDuration)) {
            return Optional.empty();
        }
        List<String> ids = scenario.steps(named.step()).stream()
                .filter(step -> step.verb().facts().role() == Role.DRAIN
                        || step.verb() instanceof ProcessVerb.Restart)
                .map(TimelineStep::id)
                .toList();
        List<String> all =
                scenario.steps(named.step()).stream().map(TimelineStep::id).toList();
        return steps.stream()
                .filter(step -> step.ending() == StepOutcome.Ending.OVERLAPPED
                                && ids.contains(step.step())
                        || step.ending() == StepOutcome.Ending.UNKNOWN && all.contains(step.step()))
                .map(StepOutcome::detail)
                .findFirst();
    }

    private static Outcome held(boolean holds) {
        return holds ? Outcome.HELD : Outcome.BROKEN;
    }

    private OptionalDouble measure(Threshold threshold, Windows.Named named) {
        Metric metric = threshold.metric();
        Samples.Window window = named.window();
        if (window.fromNanos() >= window.untilNanos()) {
            // That nothing happened in no time says nothing.
            return OptionalDouble.empty();
        }
        if (metric instanceof Metric.OfEvents counted) {
            // A drain is over at the instant of that event, which is still its own.
            long late = counted.stateChange().equals(Coverage.Word.DRAINED.stateChange()) ? 1 : 0;
            return OptionalDouble.of(events.between(
                    counted.stateChange(), window.fromNanos() + late, window.untilNanos() + late));
        }
        if (metric instanceof Metric.RangesWithoutQuorum) {
            return rangesWithoutQuorum
                    .subMap(window.fromNanos(), window.untilNanos())
                    .values()
                    .stream()
                    .mapToDouble(Integer::doubleValue)
                    .max();
        }
        if (metric instanceof Metric.RangesLost) {
            return OptionalDouble.of(rangesLost.applyAsLong(window.untilNanos()));
        }
        if (metric instanceof Metric.UnderreplicatedTime) {
            return OptionalDouble.of(
                    underreplicatedNanos.applyAsLong(window.fromNanos(), window.untilNanos()));
        }
        if (metric instanceof Metric.OfStream ofStream) {
            return streams.value(ofStream, window);
        }
        if (metric instanceof Metric.OfFeeds ofFeeds) {
            return feeds.value(ofFeeds, window);
        }
        if (metric instanceof Metric.StepDuration) {
            return windows.faultsOf(named.step()).stream()
                    .filter(fault -> fault.untilNanos().isPresent())
                    .mapToDouble(fault -> fault.untilNanos().getAsLong() - fault.fromNanos())
                    .max();
        }
        Metric.OfLoad ofLoad = (Metric.OfLoad) metric;
        Optional<Samples> samples = samplesOf(ofLoad, threshold, window);
        if (samples.isEmpty()) {
            // The load runs in another virtual cluster, so this one has no operations of it.
            return ofLoad.metric().isKnownOfNone() ? OptionalDouble.of(0) : OptionalDouble.empty();
        }
        boolean isRate = ofLoad.metric() == LoadMetric.THROUGHPUT;
        return LoadMeasures.value(
                scenario.load(ofLoad.load()).orElseThrow(),
                ofLoad.metric(),
                samples.get().total(ofLoad.operation().orElse(""), window),
                samples.get(),
                isRate ? windows.loadedIfAny(metric, window) : window);
    }

    /** Service times are those of what was sent; how much never was has to be said beside them. */
    private String leftOut(Threshold threshold, Samples.Window window) {
        if (!(threshold.metric() instanceof Metric.OfLoad metric)
                || metric.metric() != LoadMetric.SERVICE_P99) {
            return "";
        }
        long never = samplesOf(metric, threshold, window)
                .map(samples -> samples.neverSent(metric.operation().orElse(""), window))
                .orElse(0L);
        return never == 0 ? "" : ", without " + never + " operations that were never sent";
    }

    /** A bound on a repeated step says nothing of firings that the next one followed too soon. */
    private String passedOver(Threshold threshold) {
        Scope.Window scope = threshold.scope().window();
        int fired = scope.reference().map(step -> windows.faultsOf(step).size()).orElse(0);
        int unmeasured = fired - windows.of(threshold).size();
        return unmeasured <= 0 || scope instanceof Scope.Before || scope instanceof Scope.After
                ? ""
                : "; " + unmeasured + " of " + fired + " firings left no time to measure";
    }

    /** Whether a load lives where a bound's {@code for} says, or that says nothing. */
    static boolean covers(Threshold threshold, Samples load, List<ClusterSpec> clusters) {
        return threshold.scope().virtualCluster().stream()
                .allMatch(place -> ClusterSpec.isServedBy(clusters, load.virtualCluster(), place));
    }

    private Optional<Samples> samplesOf(
            Metric.OfLoad metric, Threshold threshold, Samples.Window window) {
        return samplesOf(metric, threshold)
                .map(samples -> metric.unit() == Metric.Unit.DURATION
                        ? samples.withWaitsFrom(window.fromNanos())
                        : samples.withErrorsFrom(window.fromNanos()));
    }

    private Optional<Samples> samplesOf(Metric.OfLoad metric, Threshold threshold) {
        return loads.stream()
                .filter(samples -> samples.load().equals(metric.load()))
                .filter(samples -> covers(threshold, samples, scenario.clusters()))
                .findFirst();
    }

    private OptionalLong whereWorst(Threshold threshold, Samples.Window window) {
        if (!(threshold.metric() instanceof Metric.OfLoad metric)) {
            return OptionalLong.empty();
        }
        Optional<Samples> samples = samplesOf(metric, threshold, window);
        if (samples.isEmpty()) {
            return OptionalLong.empty();
        }
        String operation = metric.operation().orElse("");
        if (metric.metric() == LoadMetric.UNAVAILABLE) {
            return OptionalLong.of(samples.get().longestGap(operation, window).fromNanos());
        }
        if (metric.metric().unit() == Metric.Unit.DURATION) {
            return OptionalLong.of(samples.get().slowestDueAt(operation, window));
        }
        long firstError = samples.get().firstErrorDueAt(operation, window);
        return firstError < 0 || firstError > endNanos
                ? OptionalLong.empty()
                : OptionalLong.of(firstError);
    }
}
