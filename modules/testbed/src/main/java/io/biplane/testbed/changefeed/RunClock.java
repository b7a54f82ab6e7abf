package io.biplane.testbed.changefeed;

import io.biplane.base.key.Timestamp;

import java.util.Locale;

/**
 * Converts to the times of a run, which count from its zero.
 *
 * @param zeroWallNanos what a true clock showed at the zero
 * @param endNanos of the run, since its zero
 */
record RunClock(long zeroNanos, long zeroWallNanos, long endNanos) {
    long of(long simulationNanos) {
        return simulationNanos - zeroNanos;
    }

    long of(Timestamp time) {
        return time.wallNanos() - zeroWallNanos;
    }

    static String text(long sinceZeroNanos) {
        return String.format(Locale.ROOT, "%.3fs", sinceZeroNanos / 1e9);
    }
}
