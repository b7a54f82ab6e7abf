package io.biplane.sql.exec;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.error.SqlError;

import java.util.ArrayList;
import java.util.List;

/**
 * What bounds the statement that a session runs: how much memory it may take, and whether it was
 * cancelled. State: both, of the latest statement, and the changes that have no outcome yet.
 */
public final class StatementBounds {
    private final MemoryMonitor session;
    private final int batchRows;
    private final TimeSlice slice;
    private final TimeSlice.Yielding yielding;
    private final List<Promise<?>> changes = new ArrayList<>();
    private MemoryMonitor memory;
    private Cancellation cancellation = new Cancellation();

    /** Of a new session, which is bounded by {@code server} alone. */
    public StatementBounds(MemoryMonitor server, int batchRows, TimeSlice.Yielding yielding) {
        this.session = server.child("session", Long.MAX_VALUE);
        this.batchRows = batchRows;
        this.slice = new TimeSlice(yielding);
        this.yielding = yielding;
        this.memory = session;
    }

    /** A statement begins that may hold {@code budgetBytes}; a timeout of 0 is none. */
    public void begin(long budgetBytes, long timeoutNanos) {
        memory = session.child("statement", budgetBytes);
        cancellation = new Cancellation();
        slice.begin(timeoutNanos);
    }

    /** The statement is over, and its result handed on. */
    public void end() {
        memory.close();
    }

    /** The session is over. */
    public void close() {
        memory.close();
        session.close();
    }

    public void cancel(SqlError reason) {
        cancellation.cancel(reason);
    }

    /**
     * The statement waits for a change of several steps, which goes on if it is cancelled.
     *
     * @see Cancellation#orUnknown
     */
    public <T> Promise<T> awaitChange(String what, Promise<T> change) {
        changes.add(change);
        change.onComplete(outcome -> changes.remove(change));
        return cancellation.orUnknown(what, change);
    }

    /** Whether a change of this statement or an earlier one goes on. */
    public boolean isChanging() {
        return !changes.isEmpty();
    }

    /** Waits without using the CPU, unless the statement is cancelled first. */
    public Promise<Unit> sleep(long nanos) {
        return nanos == 0 ? Promise.done() : cancellation.orCancelled(yielding.sleep(nanos));
    }

    /** An account for rows that outlast their statement. */
    public HeldRows heldBySession() {
        return new HeldRows(session);
    }

    public Cancellation cancellation() {
        return cancellation;
    }

    public StatementResources resources(WorkCounters work) {
        return new StatementResources(work, memory, cancellation, batchRows, slice);
    }
}
