package io.biplane.clustered.worker;

import io.biplane.clustered.message.ToWorker;
import io.biplane.runner.swarm.SwarmRun;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Makes runs. Called by several threads at once. */
@FunctionalInterface
public interface Simulator {
    /**
     * Makes a run.
     *
     * @param isOver polled; gives the run up
     * @throws RuntimeException when runs of this order cannot be made here
     * @return its result, not confirmed; empty when it was given up before anything was broken
     */
    Optional<SwarmRun> run(ToWorker.Order order, ToWorker.Job job, BooleanSupplier isOver);
}
