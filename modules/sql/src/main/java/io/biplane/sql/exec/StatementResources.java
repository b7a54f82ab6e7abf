package io.biplane.sql.exec;

import io.biplane.base.async.Promise;
import io.biplane.sql.error.SqlError;

/**
 * What one statement, or a flow on its behalf, works with.
 *
 * @param work counts what is done
 * @param memory counts what is held
 * @param cancellation ends it early
 * @param batchRows most rows that operators hand on at once, at least 1
 * @param slice lets others have their turn
 */
public record StatementResources(
        WorkCounters work,
        MemoryMonitor memory,
        Cancellation cancellation,
        int batchRows,
        TimeSlice slice) {
    /** Our choice: as the largest page of a scan. */
    public static final int BATCH_ROWS = 4_096;
    /** Source: CockroachDB setting {@code sql.distsql.temp_storage.workmem}. */
    public static final long MEMORY_BYTES = 64L << 20;

    /** Of a statement whose thread has nothing else to do. */
    public StatementResources(
            WorkCounters work, MemoryMonitor memory, Cancellation cancellation, int batchRows) {
        this(work, memory, cancellation, batchRows, new TimeSlice(TimeSlice.Yielding.NEVER));
    }

    /** Of a flow that runs for another server, within {@code memory}. */
    public static StatementResources flow(
            WorkCounters work, MemoryMonitor memory, TimeSlice.Yielding yielding) {
        return new StatementResources(
                work,
                memory.child("flow", MEMORY_BYTES),
                new Cancellation(),
                BATCH_ROWS,
                new TimeSlice(yielding));
    }

    /**
     * Ends the time slice, and as many more as the work so far fills; then, and unless the
     * statement was cancelled, it goes on.
     */
    public Promise<Long> takeTurns() {
        return cancellation
                .orCancelled(slice.end())
                .flatMap(turn -> slice.isOver() ? takeTurns() : Promise.ready(turn));
    }

    /** The outcome of {@code run}, also a failure, once the last of its work has taken its time. */
    public <T> Promise<T> paid(Promise<T> run) {
        if (run.isComplete() && !slice.isOver()) {
            return run;
        }
        return run.recover(SqlError.class, error -> afterTurns(Promise.failed(error)))
                .flatMap(value -> afterTurns(Promise.ready(value)));
    }

    private <T> Promise<T> afterTurns(Promise<T> outcome) {
        return slice.isOver() ? takeTurns().flatMap(_ -> outcome) : outcome;
    }

    /** The same, with what is done counted in {@code other}. */
    public StatementResources counting(WorkCounters other) {
        return new StatementResources(other, memory, cancellation, batchRows, slice);
    }
}
