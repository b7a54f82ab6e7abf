package io.biplane.runner.driven;

import io.biplane.testbed.cluster.SimCluster;

/** Leads a run from its zero to its end. */
@FunctionalInterface
public interface Driver {
    /** Lets the run go on to the scenario's horizon. */
    Driver TO_HORIZON = DrivenRun::runToHorizon;

    /**
     * Lets time pass, and does to the clusters what it likes between. When it returns, the loads
     * end and the run is judged; what it throws ends the run as a crash.
     */
    void drive(DrivenRun run);

    /**
     * Whether wall clocks show midnight at the run's zero, so that an application's timestamps read
     * like the run's instants. The clusters then idle a few seconds longer before the zero.
     */
    default boolean startsAtMidnight() {
        return false;
    }

    /** Prepares a cluster before it boots. */
    default void beforeBoot(SimCluster cluster) {}
}
