package io.biplane.runner.swarm;

import io.biplane.runner.api.VariantResult.AfterFaults;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.FaultBudget;
import io.biplane.scenario.timeline.Remedies;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.VerbFacts;
import io.biplane.scenario.timeline.VerbFacts.Cost;
import io.biplane.testbed.result.FaultWindow;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Tells for how long the steps of a run have tried its clusters. */
public final class Disturbances {
    private final Map<String, TimelineStep> steps = new TreeMap<>();
    private final List<FaultWindow> windows;
    private final List<FaultBudget.Quiet> quiet;
    private final long recoveryNanos;

    /** @param windows what the scenario's steps did, in the order they fired */
    public Disturbances(Scenario scenario, List<FaultWindow> windows) {
        scenario.timeline().forEach(step -> steps.put(step.id(), step));
        this.windows = List.copyOf(windows);
        this.recoveryNanos = AfterFaults.recoveryNanos(scenario);
        this.quiet = scenario.expectations().budget().quiet();
    }

    /** Whether it is of a fault, or of a step that {@link TimelineStep#disturbs}. */
    boolean has(FaultWindow window) {
        TimelineStep step = steps.get(window.step());
        return window.action().isFault() || step != null && step.disturbs();
    }

    /**
     * When the last fault was over in a run that ended at an instant, since zero; 0 without any. An
     * administrator's work may go on meanwhile: clients do not wait for it.
     */
    public long overAtNanos(long endNanos) {
        return windows.stream()
                .filter(window -> window.action().isFault())
                .mapToLong(window -> overAtNanos(whole(window), endNanos))
                .max()
                .orElse(0);
    }

    /** Nodes that have had all the time to come back, and have not, are no fault any more. */
    private long overAtNanos(FaultWindow fault, long endNanos) {
        long healedNanos = fault.healedNanos().orElse(endNanos);
        return fault.untilNanos().isEmpty() && endNanos - healedNanos > recoveryNanos
                ? healedNanos
                : fault.endNanos(endNanos);
    }

    /**
     * A kill without {@code for} is a moment, unless later steps or a quiet window start its nodes
     * again: then it lasts until the last of those steps is over, or the window begins.
     */
    FaultWindow whole(FaultWindow window) {
        if (!isMomentOfAnEnd(window)) {
            return window;
        }
        if (leavesOneDown(window) && untilQuiet(window).untilNanos().isPresent()) {
            return untilQuiet(window);
        }
        return window.machines().stream()
                .flatMap(machine -> start(window, machine).stream())
                .max(Comparator.comparingLong(start -> start.endNanos(Long.MAX_VALUE)))
                .map(start -> lastingUntil(window, start.untilNanos()))
                .orElse(window);
    }

    private Optional<FaultWindow> start(FaultWindow kill, String machine) {
        TimelineStep step = steps.get(kill.step());
        return windows.subList(windows.indexOf(kill) + 1, windows.size()).stream()
                .filter(later -> startsAgain(later, step, machine))
                .findFirst()
                .filter(start -> quiet.stream()
                        .map(FaultBudget.Quiet::fromNanos)
                        .noneMatch(at -> kill.fromNanos() < at && at <= start.fromNanos()));
    }

    /**
     * Some of the windows, where a kill without {@code for} lasts as long as one of its nodes is
     * down: until a step or a quiet window starts it, else to the end.
     */
    public List<FaultWindow> whileDown(List<FaultWindow> some) {
        return some.stream()
                .map(window -> leavesOneDown(window) ? untilQuiet(window) : whole(window))
                .toList();
    }

    private boolean leavesOneDown(FaultWindow window) {
        return isMomentOfAnEnd(window)
                && window.machines().stream()
                        .anyMatch(machine -> start(window, machine).isEmpty());
    }

    private FaultWindow untilQuiet(FaultWindow window) {
        return lastingUntil(
                window,
                quiet.stream()
                        .mapToLong(FaultBudget.Quiet::fromNanos)
                        .filter(at -> at > window.fromNanos())
                        .min());
    }

    private boolean isMomentOfAnEnd(FaultWindow window) {
        TimelineStep step = steps.get(window.step());
        return step != null && step.verb().effect() == VerbFacts.Effect.ENDS && !window.lasting();
    }

    private static FaultWindow lastingUntil(FaultWindow window, OptionalLong untilNanos) {
        return new FaultWindow(
                window.step(),
                window.action(),
                window.label(),
                window.sides(),
                true,
                window.fromNanos(),
                untilNanos,
                window.healedNanos());
    }

    private boolean startsAgain(FaultWindow later, TimelineStep kill, String machine) {
        TimelineStep step = steps.get(later.step());

        return step != null
                && (Remedies.names(step.verb(), kill)
                        || step.verb().cost() == Cost.NODES_IN_TURN
                                && later.machines().contains(machine));
    }
}
