package io.biplane.testbed.detail;

/**
 * One operation from when it was due to its end.
 *
 * @param load name of the load
 * @param operation such as {@code read}
 * @param dueAtNanos when it was due
 * @param responseNanos from then until its end
 * @param ending how it ended
 * @param ranges which it used
 * @param wasSent false if its client was busy or had no connection until its end
 * @param region of its client; empty if that has none
 */
public record RawSample(
        String load,
        String operation,
        long dueAtNanos,
        long responseNanos,
        Ending ending,
        RangeUse ranges,
        boolean wasSent,
        String region) {
    /** One that was sent. */
    public RawSample(
            String load,
            String operation,
            long dueAtNanos,
            long responseNanos,
            Ending ending,
            RangeUse ranges) {
        this(load, operation, dueAtNanos, responseNanos, ending, ranges, true, "");
    }

    /** One that reached no range. */
    public RawSample(
            String load, String operation, long dueAtNanos, long responseNanos, Ending ending) {
        this(load, operation, dueAtNanos, responseNanos, ending, RangeUse.NONE);
    }

    /** How an operation ended, as its client knows; Jepsen's words. */
    public enum Ending {
        OK,
        FAIL,
        INFO
    }

    /** As a history has it: an operation that was never sent has failed, even without an answer. */
    public Ending outcome() {
        return wasSent ? ending : Ending.FAIL;
    }

    /** When it ended. */
    public long doneAtNanos() {
        return dueAtNanos + responseNanos;
    }
}
