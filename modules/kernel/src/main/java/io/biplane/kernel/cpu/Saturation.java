package io.biplane.kernel.cpu;

import org.jspecify.annotations.NullMarked;

/** Tracks for how long all cores of a machine have been busy. */
@NullMarked
final class Saturation {
    /** Shorter bursts are served first in, first out. Our choice. */
    private static final long OVERLOAD_NANOS = 2_000_000L;

    private boolean isFull;
    private long fullSinceNanos;
    private long freedAtNanos = -1;

    /** A core that is freed and taken again in the same instant has not been idle. */
    void update(boolean allBusy, long nowNanos) {
        if (allBusy && !isFull && nowNanos != freedAtNanos) {
            fullSinceNanos = nowNanos;
        } else if (!allBusy && isFull) {
            freedAtNanos = nowNanos;
        }
        isFull = allBusy;
    }

    boolean isOverloaded(long nowNanos) {
        return (isFull || nowNanos == freedAtNanos) && nowNanos - fullSinceNanos >= OVERLOAD_NANOS;
    }
}
