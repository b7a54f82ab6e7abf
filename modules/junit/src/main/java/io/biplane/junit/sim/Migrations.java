package io.biplane.junit.sim;

import io.biplane.testbed.cluster.SimCluster;

import org.jspecify.annotations.NullMarked;

/**
 * What one run does about the migrations of its application's start. A framework reports each step
 * that it could leave out, such as one call of Flyway, on the thread that runs the step.
 */
@NullMarked
public interface Migrations {
    /** All steps run. */
    Migrations ALL = new Migrations() {};

    /** Those of the calling thread's run. */
    static Migrations current() {
        return RunningTest.here().migrations();
    }

    default void beforeBoot(SimCluster cluster) {}

    /**
     * A step begins.
     *
     * @param runsAtEachStart whether it has no history table, so that the application may rely on
     *     the session variables that it sets
     * @return false if the cluster already has its writes, and the step must be left out
     */
    default boolean begin(boolean runsAtEachStart) {
        return true;
    }

    /** The step has ended, or has been left out. */
    default void end() {}

    /** The application has started, and the test's instance exists. Later steps all run. */
    default void started() {}
}
