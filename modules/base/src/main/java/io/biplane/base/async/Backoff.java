package io.biplane.base.async;

import io.biplane.base.invariant.Invariant;

import java.time.Duration;

/** Pauses between attempts, which double from the first to the longest. */
public record Backoff(long firstNanos, long longestNanos) {
    /** The next attempt starts at once. */
    public static final Backoff NONE = new Backoff(0, 0);

    public Backoff {
        Invariant.check(firstNanos >= 0 && longestNanos >= 0, "a pause is not negative");
    }

    public static Backoff of(Duration first, Duration longest) {
        return new Backoff(first.toNanos(), longest.toNanos());
    }

    /** The pause after so many failures in a row, counted from 1. */
    public long nanosAfter(int failures) {
        int doublings = Math.max(0, failures - 1);
        if (firstNanos != 0 && doublings >= Long.numberOfLeadingZeros(firstNanos)) {
            return longestNanos;
        }
        return Math.min(firstNanos << doublings, longestNanos);
    }

    /** The pause after so many failures in a row, counted from 1. */
    public Duration after(int failures) {
        return Duration.ofNanos(nanosAfter(failures));
    }
}
