package io.biplane.runner.expect;

import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.expect.Scope;
import io.biplane.scenario.expect.Threshold;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.VerbFacts.Course;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.measure.Silences;
import io.biplane.testbed.result.FaultWindow;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Turns the scopes of a scenario into stretches of the run that happened. */
public final class Windows {
    /** Our choice. */
    private static final long RATE_NANOS_MIN = 1_000_000_000L;

    private final Scenario scenario;
    private final List<FaultWindow> faults;
    /** Without marks, which do not shorten what is measured behind another step. */
    private final List<FaultWindow> acts;

    private final WarmUps warmUps;
    private final long endNanos;

    /** The windows of a run that has ended at {@code endNanos}. */
    public Windows(Scenario scenario, List<FaultWindow> faults, WarmUps warmUps, long endNanos) {
        this.scenario = scenario;
        this.faults = List.copyOf(faults);
        this.acts = faults.stream().filter(fault -> !fault.isMark()).toList();
        this.warmUps = warmUps;
        this.endNanos = endNanos;
    }

    /** A stretch and the step it belongs to; no step for the whole run. */
    record Named(String step, Samples.Window window) {}

    long endNanos() {
        return endNanos;
    }

    /** Whether the run would be compared with itself, and is no control that is meant to be. */
    boolean lacksSteps() {
        return faults.isEmpty() && scenario.omitted().steps().isEmpty();
    }

    /** The windows that a bound's scope means; empty when none of its steps fired. */
    List<Named> of(Threshold threshold) {
        Scope.Window scope = threshold.scope().window();
        Metric metric = threshold.metric();
        if (scope instanceof Scope.Whole) {
            return List.of(new Named("", new Samples.Window(0, endNanos)));
        }
        if (scope instanceof Scope.During during) {
            return windowsOf(
                    faultsOf(during.step()).stream(),
                    fault -> new Samples.Window(fault.fromNanos(), endOf(fault)));
        }
        if (scope instanceof Scope.Within within) {
            return windowsOf(
                    faultsOf(within.step()).stream(),
                    fault -> new Samples.Window(
                            endOf(fault) + within.limitNanos(), nextAfter(fault)));
        }
        if (scope instanceof Scope.Before before) {
            return before.step().isEmpty()
                    ? List.of(new Named("", beforeAll(metric)))
                    : windowsOf(
                            faultsOf(before.step().get()).stream().limit(1),
                            fault -> warm(metric, fault.fromNanos()));
        }
        Scope.After after = (Scope.After) scope;
        return after.step().isEmpty()
                ? List.of(new Named("", new Samples.Window(lastEnd(), endNanos)))
                : windowsOf(
                        faultsOf(after.step().get()).stream()
                                .max(Comparator.comparingLong(this::endOf))
                                .stream(),
                        fault -> new Samples.Window(endOf(fault), endNanos));
    }

    /**
     * Extends a window to the end of the outage that is under way when it closes, so that the
     * outage counts in full. An outage that never ends extends it to the end of the run.
     */
    Samples.Window withLastOutage(Samples.Window window, Samples samples, String operation) {
        long untilNanos = window.untilNanos();
        long lastAnswerNanos = samples.lastAcknowledgedNanos(operation);
        for (Silences.Silence gap :
                samples.gaps(operation, new Samples.Window(window.fromNanos(), endNanos))) {
            boolean hasEnded = gap.untilNanos() <= lastAnswerNanos;
            if (gap.fromNanos() < window.untilNanos() && !isOfLaterStep(gap, window, samples)) {
                untilNanos = Math.max(untilNanos, hasEnded ? gap.untilNanos() : endNanos);
            }
        }
        return new Samples.Window(window.fromNanos(), untilNanos);
    }

    /**
     * A step catches the operations that are under way, so its outage begins slightly before it
     * fires. The step that fires nearest to the outage's start, within a second, is its cause,
     * unless clients were already failing or waiting unusually long.
     */
    private boolean isOfLaterStep(Silences.Silence gap, Samples.Window window, Samples samples) {
        return acts.stream()
                .map(FaultWindow::fromNanos)
                .min(Comparator.comparingLong(atNanos -> Math.abs(atNanos - gap.fromNanos())))
                .filter(atNanos -> atNanos >= window.untilNanos()
                        && atNanos - gap.fromNanos() < Silences.OUTAGE_NANOS_MIN
                        && samples.wasUnremarkableAt(gap, atNanos))
                .isPresent();
    }

    /** Whether any step that a scope names has fired. */
    boolean hasFired(Scope.Window scope) {
        return scope.reference().map(name -> !faultsOf(name).isEmpty()).orElse(false);
    }

    /** From the end of the warm-up until the first step fired; empty when that fired earlier. */
    private Samples.Window beforeAll(Metric metric) {
        return warm(
                metric, faults.stream().mapToLong(FaultWindow::fromNanos).min().orElse(endNanos));
    }

    private Samples.Window warm(Metric metric, long untilNanos) {
        return new Samples.Window(
                Math.min(warmUps.ofNanos(metric, untilNanos), untilNanos), untilNanos);
    }

    /** What {@code Nx before} compares a metric with: of a load, only while that runs. */
    Samples.Window before(Metric metric) {
        return loaded(metric, beforeAll(metric));
    }

    /**
     * What rates and counts are spread over: the part of a window in which the load runs, or all of
     * it if that is less than a second, in which one operation more or less would decide.
     */
    Samples.Window loadedIfAny(Metric metric, Samples.Window window) {
        return metric instanceof Metric.OfLoad ofLoad
                ? loadedIfAny(scenario.load(ofLoad.load()).orElseThrow(), window)
                : window;
    }

    /** Whether a load's count or rate is of a part of a window that is too short for a ratio. */
    boolean isBarelyLoaded(Metric metric, Samples.Window window) {
        Samples.Window loaded = loaded(metric, window);
        return (metric.unit() == Metric.Unit.COUNT || metric.unit() == Metric.Unit.RATE)
                && loaded.fromNanos() < loaded.untilNanos()
                && !loadedIfAny(metric, window).equals(loaded);
    }

    /** Whether a metric's load begins only when the first step has fired. */
    boolean beginsLate(Metric metric) {
        return metric instanceof Metric.OfLoad ofLoad
                && scenario.load(ofLoad.load()).orElseThrow().arrivals().fromNanos()
                        >= Math.max(1, beforeAll(metric).untilNanos());
    }

    static Samples.Window loadedIfAny(LoadSpec load, Samples.Window window) {
        Samples.Window loaded = loaded(load, window);
        return loaded.untilNanos() - loaded.fromNanos() >= RATE_NANOS_MIN ? loaded : window;
    }

    /** The part of a window in which operations of a metric's load are due; it may be empty. */
    private Samples.Window loaded(Metric metric, Samples.Window window) {
        if (!(metric instanceof Metric.OfLoad ofLoad)) {
            return window;
        }
        return loaded(scenario.load(ofLoad.load()).orElseThrow(), window);
    }

    private static Samples.Window loaded(LoadSpec load, Samples.Window window) {
        long untilNanos = Math.min(window.untilNanos(), load.arrivals().untilNanos());
        long fromNanos = Math.max(window.fromNanos(), load.arrivals().fromNanos());
        return new Samples.Window(Math.min(fromNanos, untilNanos), untilNanos);
    }

    /** The fault windows of the steps a reference means. */
    List<FaultWindow> faultsOf(String reference) {
        List<String> ids =
                scenario.steps(reference).stream().map(TimelineStep::id).toList();
        return faults.stream().filter(fault -> ids.contains(fault.step())).toList();
    }

    private static List<Named> windowsOf(
            Stream<FaultWindow> firings, Function<FaultWindow, Samples.Window> windowOf) {
        return firings.map(fault -> new Named(fault.step(), windowOf.apply(fault)))
                .filter(named -> named.window().fromNanos() < named.window().untilNanos())
                .toList();
    }

    private long endOf(FaultWindow fault) {
        return isUnended(fault) ? endNanos : fault.endNanos(endNanos);
    }

    /** Whether a step that takes time, or a statement, was not over when the run was. */
    boolean isUnended(FaultWindow fault) {
        return fault.untilNanos().isEmpty()
                && (fault.lasting()
                        || scenario.steps(fault.step()).stream()
                                .anyMatch(
                                        step -> step.verb().facts().course() == Course.STATEMENT));
    }

    /**
     * A step that fires as another one ends may be what has ended it, unless it is a fault or waits
     * for that.
     */
    private long nextAfter(FaultWindow fault) {
        long end = endOf(fault);
        return acts.stream()
                .filter(next -> next.fromNanos() > end
                        || next.fromNanos() == end
                                && end > fault.fromNanos()
                                && (next.action().isFault() || waitsFor(next, fault)))
                .mapToLong(FaultWindow::fromNanos)
                .min()
                .orElse(endNanos);
    }

    private boolean waitsFor(FaultWindow next, FaultWindow fault) {
        return scenario.steps(next.step()).stream()
                .anyMatch(step -> step.trigger() instanceof StepTrigger.After after
                        && faultsOf(after.stepId()).contains(fault));
    }

    private long lastEnd() {
        return (acts.isEmpty() ? faults : acts)
                .stream().mapToLong(this::endOf).max().orElse(0);
    }
}
