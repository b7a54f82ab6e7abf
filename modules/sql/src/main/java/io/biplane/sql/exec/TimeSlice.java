package io.biplane.sql.exec;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import java.util.function.LongConsumer;

/**
 * How much a statement has computed since it last waited for others. One that computes for long
 * without waiting, such as a huge {@code generate_series}, would keep its thread from everybody
 * else, and its own cancellation from itself; so operators ask here between batches whether it is
 * the others' turn. State: the rows since then, and the steps of functions that are not paid for.
 */
public final class TimeSlice implements LongConsumer {
    /**
     * Rows of a slice, each counted by every operator it passes. Our choice: some milliseconds, and
     * more than what statements of ordinary size handle.
     */
    public static final long ROWS = 65_536;

    /** A step of a function is about a nanosecond, and a computed row a hundred. */
    private static final long ROW_STEPS = 100;

    /**
     * Most work without a break, as in one call of a function: meanwhile the thread is nobody
     * else's. Our choice: three seconds.
     */
    private static final long STEPS_MAX = 3_000_000_000L;

    private final Yielding yielding;
    private long rows;
    private long steps;
    /** More steps than these outlast the statement's timeout. */
    private long timeoutSteps = Long.MAX_VALUE;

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
        default Promise<Unit> sleep(long nanos) {
            return Promise.done();
        }
    }

    public TimeSlice(Yielding yielding) {
        this.yielding = yielding;
    }

    /** A statement begins; {@code timeoutNanos} is 0 if it may take any time. */
    void begin(long timeoutNanos) {
        rows = 0;
        steps = 0;
        timeoutSteps = timeoutNanos == 0 ? Long.MAX_VALUE : timeoutNanos;
    }

    /**
     * A function has taken so many steps.
     *
     * @throws SqlException 57014 if the steps without a break outlast the statement's timeout;
     *     54001 if they take seconds
     */
    @Override
    public void accept(long count) {
        steps += count;
        if (steps > timeoutSteps) {
            throw Cancellation.TIMED_OUT.toException();
        }
        if (steps > STEPS_MAX) {
            throw SqlError.of(
                            SqlState.STATEMENT_TOO_COMPLEX,
                            "an expression needs more than 3 seconds of CPU time without a break")
                    .hint("Use shorter values or a simpler pattern.")
                    .toException();
        }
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
        return rows * ROW_STEPS + steps >= ROWS * ROW_STEPS;
    }

    /** Ends the slice; the result is complete when the next one begins, which may be over too. */
    public Promise<Long> end() {
        long paid = Math.min(steps, Math.max(0, 2 * ROWS - 1 - rows) * ROW_STEPS);
        long computed = rows + paid / ROW_STEPS;
        steps -= paid;
        rows = 0;
        return yielding.yield(computed);
    }
}
