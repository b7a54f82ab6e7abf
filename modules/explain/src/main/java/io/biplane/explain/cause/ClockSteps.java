package io.biplane.explain.cause;

import io.biplane.testbed.result.FaultWindow;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the timeline has done to one clock within a stretch. Steps add up, and may undo each other.
 *
 * @param steps those in force in the stretch, in order of time
 * @param atNanos the end of the stretch
 */
record ClockSteps(List<FaultWindow> steps, long atNanos) {
    /** A clock that is off by less ends no lease, unless others refuse it. Our choice. */
    private static final long SLIGHT_NANOS = 100_000_000L;

    /**
     * A drift weighs what it has gathered so much later: a node ends at the limit, before a fast
     * one has outgrown a harmless offset. Our choice.
     */
    private static final long AHEAD_NANOS = 1_000_000_000L;

    /** Whether neither one of them nor all together come to much. */
    boolean areSlight() {
        return isSlight(offsetNanos())
                && steps.stream().allMatch(step -> isSlight(step.clockOffsetNanos(atNanos)));
    }

    /** The step that has done most to where the clock stands; of equals the last. */
    Optional<FaultWindow> gravest() {
        Comparator<FaultWindow> bySize = Comparator.comparingLong((FaultWindow step) ->
                        Math.abs(step.clockOffsetNanos(atNanos + AHEAD_NANOS)))
                .thenComparingLong(FaultWindow::fromNanos);
        // Who asks of the very instant of a step has found that step before.
        return steps.stream()
                .filter(step -> step.fromNanos() == atNanos)
                .max(bySize)
                .or(() -> contributing().max(bySize));
    }

    /** Those that point where the clock stands, since it was last about right. */
    private Stream<FaultWindow> contributing() {
        long offset = offsetNanos();
        if (isSlight(offset)) {
            return steps.stream();
        }
        int since = steps.size();
        for (long before = offset; !isSlight(before); ) {
            before -= standingNanos(steps.get(--since));
        }
        return steps.stream()
                .skip(since)
                .filter(step -> Long.signum(standingNanos(step)) == Long.signum(offset));
    }

    private long offsetNanos() {
        return steps.stream().mapToLong(this::standingNanos).sum();
    }

    private long standingNanos(FaultWindow step) {
        return FaultWindows.isInForce(step, atNanos, atNanos) ? step.clockOffsetNanos(atNanos) : 0;
    }

    static boolean isSlight(long nanos) {
        return Math.abs(nanos) < SLIGHT_NANOS;
    }
}
