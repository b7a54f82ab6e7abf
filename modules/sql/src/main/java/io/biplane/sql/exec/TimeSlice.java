package io.biplane.sql.exec;

/**
 * How much a statement has computed since it last waited for others. One that computes for long
 * without waiting, such as a huge {@code generate_series}, would keep its thread from everybody
 * else, and its own cancellation from itself; so operators ask here between batches whether it is
 * the others' turn. State: the rows since then.
 */
public final class TimeSlice {
    /**
     * Rows of a slice, each counted by every operator it passes. Our choice: some milliseconds, and
     * more than what statements of ordinary size handle.
     */
    public static final long ROWS = 65_536;

    private final Yielding yielding;
    private long rows;

    /** Lets others have their turn. */
    public interface Yielding {
        /** For callers whose thread has nothing else to do. */
        Yielding NEVER = rows -> Promise.ready(rows);

        /**
         * Complete when it is the statement's turn again.
         *
         * @param rows what it has computed, to be charged for
         */
        Promise<Long> yield(long rows);

        /** Complete after so much virtual time; at once for callers that have no clock. */
        default Promise<Boolean> sleep(long nanos) {
            return Promise.ready(true);
        }
    }

    public TimeSlice(Yielding yielding) {
        this.yielding = yielding;
    }

    /** So many rows have been computed. */
    public void add(long count) {
        rows += count;
    }

    /** The statement waits for somebody else: others have their turn anyway. */
    public void waits() {
        rows = 0;
    }

    public boolean isOver() {
        return rows >= ROWS;
    }

    /** Ends the slice; the result is complete when the next one begins. */
    public Promise<Long> end() {
        long computed = rows;
        rows = 0;
        return yielding.yield(computed);
    }
}
