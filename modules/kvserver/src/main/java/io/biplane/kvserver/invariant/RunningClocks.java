package io.biplane.kvserver.invariant;

import io.biplane.base.key.Timestamp;

import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What the wall clocks of the nodes that run are worth at an instant. Who may serve depends on
 * clocks, and the modelled system promises it only for clocks that keep the max offset.
 */
public final class RunningClocks {
    private final Supplier<long[]> wallNanos;
    private final long maxOffsetNanos;
    private final LongSupplier nowNanos;

    /**
     * The clocks of one cluster.
     *
     * @param wallNanos readings of the clocks of all nodes that run at this instant, in
     *     nanoseconds, in any order
     * @param maxOffsetNanos how far any two of them may be apart, in nanoseconds
     * @param nowNanos the simulation's time
     */
    public RunningClocks(Supplier<long[]> wallNanos, long maxOffsetNanos, LongSupplier nowNanos) {
        this.nowNanos = nowNanos;
        this.wallNanos = wallNanos;
        this.maxOffsetNanos = maxOffsetNanos;
    }

    /** Clocks that always read the same. */
    public static RunningClocks alwaysAlike() {
        return new RunningClocks(() -> new long[0], Long.MAX_VALUE, () -> 0);
    }

    long nowNanos() {
        return nowNanos.getAsLong();
    }

    /** Whether any two clocks are within the max offset of each other. */
    public boolean keepLimit() {
        long[] readings = wallNanos.get();
        if (readings.length == 0) {
            return true;
        }
        long lowest = readings[0];
        long highest = readings[0];
        for (long reading : readings) {
            lowest = Math.min(lowest, reading);
            highest = Math.max(highest, reading);
        }
        return highest - lowest <= maxOffsetNanos;
    }

    /**
     * Whether a time is further in the future than a clock within the limit could have read: ahead
     * of the lower median of the clocks by more than the max offset. It outlives the wrong clock it
     * came from. A synthetic time is meant to be ahead, so it counts only while a clock is wrong.
     */
    public boolean isBeyond(Timestamp at) {
        if (at.isSynthetic()) {
            return !keepLimit();
        }
        long[] readings = wallNanos.get();
        int beyond = 0;
        for (long reading : readings) {
            beyond += at.wallNanos() - reading > maxOffsetNanos ? 1 : 0;
        }
        // So many are behind that the lower median is one of them.
        return beyond > (readings.length - 1) / 2;
    }
}
