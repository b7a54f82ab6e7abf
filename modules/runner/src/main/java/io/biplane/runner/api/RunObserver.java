package io.biplane.runner.api;

import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.StateChange;
import io.biplane.scenario.model.Scenario;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Tick;

/**
 * Told what happens while a run goes on; called on the thread that runs the simulation, between
 * events, by one thread at a time. It must not change anything the run can see. Times are virtual.
 *
 * <p>Legal sequence: {@code runStarted (variantStarted simulationMade booted (tick | stepFired |
 * stepHealed | stepCompleted | note | change | operation)* simulated variantEnded)*}, variant after
 * variant in the header's order, also when they run at the same time; {@code progress} of any
 * variant may come in between.
 */
public interface RunObserver {
    /** Nobody listens. */
    RunObserver NONE = new RunObserver() {};

    /** Before anything is built. */
    default void runStarted(RunHeader header) {}

    /** A variant's cluster is about to boot. */
    default void variantStarted(Scenario scenario) {}

    /**
     * The variant's world is made, and nothing has happened in it. Whoever wants to read its trace
     * from the first event on listens to it from here.
     */
    default void simulationMade(Scenario scenario, Simulation simulation) {}

    /** The variant's actor systems have started; its cluster is not ready yet. */
    default void booted(Scenario scenario) {}

    /** An interval of the running table is over; one call an operation. */
    default void tick(Tick tick) {}

    /** A step fired; its window is still open. */
    default void stepFired(FaultWindow window) {}

    /** A step's fault is lifted; the step is complete when nodes that it has ended serve again. */
    default void stepHealed(long atNanos, FaultWindow window) {}

    /** A lasting step is complete or was healed. */
    default void stepCompleted(FaultWindow window) {}

    /** Something worth a line: a refusal as expected, a phase of a drain. */
    default void note(long atNanos, String text) {}

    /** Modelled state changed, from the run's zero on; many a second. */
    default void change(long atNanos, String host, StateChange change) {}

    /** A client has its answer, or will have none; from the run's zero on. */
    default void operation(String client, RawSample operation) {}

    /**
     * How far a variant is; called at the run's zero and about every 100 ms of virtual time from
     * there, negative while the cluster is set up.
     */
    default void progress(Scenario scenario, long atNanos) {}

    /** A variant's simulated time is over, the final reads too; what was seen is judged next. */
    default void simulated(Scenario scenario) {}

    /** A variant is over. */
    default void variantEnded(VariantResult result) {}
}
