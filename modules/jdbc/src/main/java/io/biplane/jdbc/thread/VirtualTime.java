package io.biplane.jdbc.thread;

import java.util.function.BooleanSupplier;

/** The clock of a run, and the means to advance it. */
public interface VirtualTime {
    /** Nanoseconds since the run's zero. */
    long nowNanos();

    /** The wall time at the run's zero, in nanoseconds since 1970. */
    long epochNanos();

    /**
     * Runs the simulation on the calling thread. It may return early, but must make progress.
     * Whatever it throws ends the run.
     *
     * @param limitNanos the latest instant to reach; later than now
     * @param isDone becomes true when an event may have ended a thread's wait
     */
    void advance(long limitNanos, BooleanSupplier isDone);
}
