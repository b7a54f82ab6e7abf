package io.biplane.runner.driven;

import io.biplane.runner.api.StepOutcome;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.RangeRef;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.result.FaultWindow;

import java.util.List;
import java.util.Optional;

/** A run, as who leads it has it. Methods are control: to be called by the driver alone. */
public interface DrivenRun {
    /** What runs. */
    Scenario scenario();

    /** Since the run's zero. */
    long nowNanos();

    /** Lets time pass. It stops short when the user interrupts. */
    void runUntil(long atNanos);

    /** Lets time pass until the horizon; with {@code horizon: auto}, until the steps have ended. */
    void runToHorizon();

    /**
     * Begins a step that the file does not have. It fires when its trigger says so, at once if its
     * time has gone by.
     *
     * @param step of a scenario with the same clusters, with an id that no other step has
     */
    void begin(TimelineStep step);

    /** A step, by its id, that comes to this fails no strict run; reports still tell of it. */
    void excuse(String step, StepOutcome.Ending ending);

    /** When a step began and was over, by its id; empty while it has not begun. */
    default Optional<FaultWindow> window(String step) {
        return windows().stream().filter(window -> window.step().equals(step)).findFirst();
    }

    /** Those of all steps that have begun, in that order; made anew with each call. */
    List<FaultWindow> windows();

    /** Whether a step, by its id, waits for a node to have a role; none does for over 10 s. */
    boolean waitsForRole(String step);

    /** Whether a step, by its id, still keeps a node down or drained: a heal would start that. */
    boolean keepsNode(String step);

    /**
     * Whether a step, by its id, has left anything that a heal would end: a fault, or a node that
     * it {@link #keepsNode keeps}.
     */
    boolean isInForce(String step);

    /** The nodes that are meant now, by name; empty when nobody has a role that is named. */
    List<String> nodes(List<Target> targets);

    /** Whether a node that is up, and not paused, may serve a range under its lease now. */
    boolean isServed(RangeRef range);

    /** How often a kind of state change was seen since the run's zero. */
    long count(String kind);

    /** The clusters; to change them otherwise than by {@link #begin} is in no report. */
    SimClusters clusters();

    /** What the clients do. */
    Loads loads();
}
