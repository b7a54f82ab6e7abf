package io.biplane.runner.expect;

import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.measure.Silences.Silence;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A load's service level objective: an operation meets it if it succeeds within the latency.
 *
 * @param latencyNanos from when the operation was due
 */
@NullMarked
record Slo(long latencyNanos) {
    private static final long SECOND_NANOS = 1_000_000_000L;

    /**
     * A second meets the objective if this share of its operations do. Our choice, as for a p99.
     */
    private static final int PERCENT_MIN = 99;

    /**
     * How long a load took to recover.
     *
     * @param nanos until the end of the last second that missed the objective; 0 if none did
     * @param isFinal false if that was the load's last second, so that it may take longer
     */
    record Recovery(long nanos, boolean isFinal) {}

    /** The operations that were due in one second. */
    private record Second(long count, long met) {
        Second plus(Second other) {
            return new Second(count + other.count, met + other.met);
        }

        boolean isMissed() {
            return 100 * met < PERCENT_MIN * count;
        }
    }

    /** How many of the operations that count in a window met the objective. */
    long met(Samples samples, String operation, Samples.Window window) {
        long[] met = {0};
        samples.forEach(
                operation,
                window,
                (_, dueAt, doneAt, outcome) -> met[0] += met(dueAt, doneAt, outcome));
        return met[0];
    }

    private int met(long dueAt, long doneAt, Samples.Outcome outcome) {
        return outcome == Samples.Outcome.OK && doneAt - dueAt <= latencyNanos ? 1 : 0;
    }

    /**
     * Looks at all seconds from an instant to the end of the run; empty if nothing was due or
     * waited for.
     */
    Optional<Recovery> recovery(Samples samples, String operation, long fromNanos) {
        TreeMap<Long, Second> seconds = new TreeMap<>();
        samples.forEach(
                operation,
                new Samples.Window(fromNanos, Long.MAX_VALUE),
                (_, dueAt, doneAt, outcome) -> seconds.merge(
                        Math.max(0, dueAt - fromNanos) / SECOND_NANOS,
                        new Second(1, met(dueAt, doneAt, outcome)),
                        Second::plus));
        long waitedUntil =
                Math.ceilDiv(lastWaitEnd(samples, operation, fromNanos) - fromNanos, SECOND_NANOS);
        if (seconds.isEmpty() && waitedUntil == 0) {
            return Optional.empty();
        }
        long missedUntil = seconds.descendingMap().entrySet().stream()
                .filter(second -> second.getValue().isMissed())
                .mapToLong(second -> second.getKey() + 1)
                .findFirst()
                .orElse(0);
        long until = Math.max(missedUntil, waitedUntil);
        return Optional.of(new Recovery(until * SECOND_NANOS, seconds.ceilingKey(until) != null));
    }

    /**
     * The end of the last wait that outlasts both the objective and a second. Such a wait misses
     * every second that it spans, even if little is due in them: an outage of any load does, and so
     * does the wait of one client of a closed load.
     */
    private long lastWaitEnd(Samples samples, String operation, long fromNanos) {
        Samples.Window rest = new Samples.Window(fromNanos, Long.MAX_VALUE);
        List<Silence> waits = new ArrayList<>(samples.gaps(operation, rest));
        if (samples.isClosed()) {
            samples.forEach(
                    operation,
                    rest,
                    (_, dueAt, doneAt, _) -> waits.add(new Silence(dueAt, doneAt)));
        }
        return waits.stream()
                .filter(wait -> wait.isOutage() && wait.nanos() > latencyNanos)
                .mapToLong(Silence::untilNanos)
                .reduce(fromNanos, Math::max);
    }
}
