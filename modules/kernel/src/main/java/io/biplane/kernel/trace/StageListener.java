package io.biplane.kernel.trace;

import org.jspecify.annotations.NullMarked;

/**
 * Receives the stages that layers report in every run. A {@link RequestTracer} also receives those
 * that are too costly for that. Called on the simulation's thread; must not change the simulation.
 */
@NullMarked
@FunctionalInterface
public interface StageListener {
    /** The arguments are those of {@link RequestTracer#reached}, without the task's CPU time. */
    void reached(long atNanos, String host, Stage stage, Object request, Object about);
}
