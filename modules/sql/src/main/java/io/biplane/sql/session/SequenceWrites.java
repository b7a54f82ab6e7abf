package io.biplane.sql.session;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.key.Span;
import io.biplane.sql.catalog.SequenceState;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.ddl.SequenceRows;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.CountingTransaction;
import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.StatementResources;
import io.biplane.sql.exec.TxnOptions;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Reads and changes the rows of sequences. Each change is a transaction of its own that locks the
 * row, so concurrent callers queue and never fail. A change with an unknown outcome is repeated:
 * that may skip values, but cannot hand one out twice.
 *
 * <p>A transaction that has created or altered a sequence has buffered its row. It changes the row
 * in that buffer, as in CockroachDB, because the sequence may never be committed.
 */
@NullMarked
final class SequenceWrites {
    /** Our choice. Only lost replies and aborted lock holders cause a retry. */
    private static final int ATTEMPTS_MAX = 100;

    private final KvConnection connection;
    private final StatementResources resources;

    /** The transaction that waits for a row's lock. */
    private Optional<KvTransaction> waiting = Optional.empty();

    private boolean isAbandoned;

    SequenceWrites(KvConnection connection, StatementResources resources) {
        this.connection = connection;
        this.resources = resources;
    }

    static boolean isBufferedBy(KvTransaction own, StoredTable sequence) {
        return own.buffersValueIn(Span.of(SequenceState.key(sequence)));
    }

    /**
     * Takes at least one and at most {@code count} values; 2200H if none is left.
     *
     * @param first applied to the row before
     */
    Promise<SequenceRows.Reserved> reserve(
            KvTransaction own,
            StoredTable sequence,
            UnaryOperator<SequenceState> first,
            int count) {
        return SequenceRows.reserve(
                sequence,
                count,
                take -> change(own, sequence, stored -> take.apply(first.apply(stored))));
    }

    /** Replaces the row by what {@code change} makes of it, and returns that. */
    Promise<SequenceState> change(
            KvTransaction own, StoredTable sequence, UnaryOperator<SequenceState> change) {
        return isBufferedBy(own, sequence)
                ? SequenceRows.change(own, sequence, change)
                : Async.retry(
                        1 + ATTEMPTS_MAX,
                        SqlError.class,
                        this::isTransient,
                        number -> attempt(sequence, change, number - 1));
    }

    private boolean isTransient(SqlError error) {
        return !isAbandoned
                && (error.isRetryable() || error.state() == SqlState.STATEMENT_COMPLETION_UNKNOWN);
    }

    private Promise<SequenceState> attempt(
            StoredTable sequence, UnaryOperator<SequenceState> change, int number) {
        KvTransaction kv = new CountingTransaction(
                connection.begin(TxnOptions.implicit(false, number)), resources);
        waiting = Optional.of(kv);
        return SequenceRows.change(kv, sequence, change)
                .recover(SqlError.class, error -> {
                    endWait();
                    return Promise.failed(error);
                })
                .flatMap(state -> {
                    waiting = Optional.empty();
                    return resources.cancellation().orCancelled(kv.commit()).map(result -> {
                        TransactionScope.error(result).ifPresent(error -> {
                            throw error.toException();
                        });
                        return state;
                    });
                });
    }

    private void endWait() {
        waiting.ifPresent(KvTransaction::rollback);
        waiting = Optional.empty();
    }

    boolean isAbandoned() {
        return isAbandoned;
    }

    /** The session has ended: gives up its place in the queue for a lock. */
    void abandon() {
        isAbandoned = true;
        waiting.ifPresent(KvTransaction::cancelWaits);
    }
}
