package io.biplane.kernel.cpu;

import org.jspecify.annotations.NullMarked;

/**
 * Work that takes a fixed share of each core, modelled as processor sharing: it has no tasks, and
 * stretches those of others.
 */
@NullMarked
final class BackgroundWork {
    /** From 0 to below 1. */
    private double share;
    /** How many cores it runs on now. */
    private int cores;
    /** Its time on all cores together, up to {@link #countedAtNanos}. */
    private long countedNanos;

    private long countedAtNanos;

    void share(double newShare, long nowNanos) {
        if (!(newShare >= 0 && newShare < 1)) {
            throw new IllegalArgumentException(
                    "the background's share must be at least 0 and below 1, is " + newShare);
        }
        runsOn(cores, nowNanos);
        share = newShare;
    }

    void runsOn(int coreCount, long nowNanos) {
        countedNanos = busyNanos(nowNanos);
        countedAtNanos = nowNanos;
        cores = coreCount;
    }

    /** Its time on all cores together, since the machine was made. */
    long busyNanos(long nowNanos) {
        return countedNanos + partOf(cores * (nowNanos - countedAtNanos));
    }

    /** How much it takes of some time on a core. */
    long partOf(long nanos) {
        return (long) (nanos * share);
    }

    /** How many times as long other work holds a core. */
    double stretch() {
        return 1 / (1 - share);
    }
}
