package io.biplane.testbed.result;

import io.biplane.kernel.trace.TraceEvent;

import java.util.Optional;

/**
 * A close look at a stretch of a run, which ends where the stretch ends. Times are virtual, since
 * the run's zero.
 *
 * @param fromNanos from here on every event is told; later than {@code untilNanos}: none is
 * @param untilNanos the run ends here; behind its horizon it does not, but no more is told
 * @param reader is told
 * @param decisions is asked of each draw, those of the set-up too
 */
public record Inspection(
        long fromNanos, long untilNanos, Reader reader, Optional<Decided.Reader> decisions) {
    /** One of events alone. */
    public Inspection(long fromNanos, long untilNanos, Reader reader) {
        this(fromNanos, untilNanos, reader, Optional.empty());
    }

    /** One of decisions alone, to the run's end. */
    public static Inspection ofDecisions(Decided.Reader decisions) {
        return new Inspection(
                Long.MAX_VALUE, Long.MAX_VALUE, (at, number, event) -> {}, Optional.of(decisions));
    }

    /** Takes events, on the simulation's thread, as they happen; may take its time. */
    @FunctionalInterface
    public interface Reader {
        /**
         * Takes one event.
         *
         * @param number how many events of the queue were executed before it
         */
        void event(long atNanos, long number, TraceEvent event);
    }
}
