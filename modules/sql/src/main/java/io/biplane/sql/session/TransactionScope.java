package io.biplane.sql.session;

import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.CommitResult;
import io.biplane.sql.exec.KvTransaction;

import java.util.Optional;

/**
 * The explicit transaction of a session. Its state: which of {@link SessionState} holds, the open
 * transaction, and the catalog as the transaction itself has changed it.
 */
final class TransactionScope {
    /**
     * An open transaction.
     *
     * @param startMicros what {@code now()} says throughout
     * @param isOfBatch whether no BEGIN opened it but several statements sent as one, and it ends
     *     with them
     */
    record Open(KvTransaction kv, boolean isReadOnly, long startMicros, boolean isOfBatch) {}

    /** @param hasReplaced whether more has happened than that tables were made */
    private record Changed(CatalogSnapshot catalog, boolean hasReplaced) {}

    private SessionState state = SessionState.IDLE;
    private Optional<Open> open = Optional.empty();
    /** Present after a schema change of this transaction. */
    private Optional<Changed> changed = Optional.empty();

    SessionState state() {
        return state;
    }

    Optional<Open> open() {
        return open;
    }

    Optional<CatalogSnapshot> changedCatalog() {
        return changed.map(Changed::catalog);
    }

    /** Whether the transaction has changed or dropped a descriptor. */
    boolean hasReplaced() {
        return changed.filter(Changed::hasReplaced).isPresent();
    }

    void catalogChanged(CatalogSnapshot catalog, boolean isReplacing) {
        changed = Optional.of(new Changed(catalog, isReplacing || hasReplaced()));
    }

    void begin(Open transaction) {
        open = Optional.of(transaction);
        state = SessionState.IN_TRANSACTION;
    }

    /** Whether the open transaction ends with its batch. */
    boolean isOfBatch() {
        return open.filter(Open::isOfBatch).isPresent();
    }

    /** BEGIN within a batch: its transaction stays open after it. */
    void keep() {
        open = open.map(of -> new Open(of.kv(), of.isReadOnly(), of.startMicros(), false));
    }

    /** From here on writes are refused; 25001 if they are and should not be. */
    void setReadOnly(boolean isReadOnly, int position) {
        if (!isReadOnly && open.filter(Open::isReadOnly).isPresent()) {
            throw new SqlException(
                    SqlState.ACTIVE_TRANSACTION,
                    "cannot set transaction read-write mode inside a read-only transaction",
                    position);
        }
        open = open.map(of -> new Open(of.kv(), isReadOnly, of.startMicros(), of.isOfBatch()));
    }

    /** The transaction is over, one way or the other. */
    void end() {
        open = Optional.empty();
        changed = Optional.empty();
        state = SessionState.IDLE;
    }

    /** A statement failed: inside a transaction nothing goes on before its end. */
    void statementFailed() {
        if (state == SessionState.IN_TRANSACTION) {
            open.ifPresent(transaction -> transaction.kv().rollback());
            state = SessionState.ABORTED;
        }
    }

    void rollback() {
        if (state == SessionState.IN_TRANSACTION) {
            open.ifPresent(transaction -> transaction.kv().rollback());
        }
        end();
    }

    void close() {
        rollback();
        state = SessionState.CLOSED;
    }

    /** Fails with 25P02 when only the end of the transaction is acceptable. */
    void checkUsable() {
        if (state == SessionState.ABORTED) {
            throw new SqlException(
                    SqlState.IN_FAILED_TRANSACTION,
                    "current transaction is aborted, commands ignored until end of"
                            + " transaction block");
        }
    }

    /** The error a client sees for a commit that did not commit; empty if it did. */
    static Optional<SqlError> error(CommitResult result) {
        if (result instanceof CommitResult.Conflict conflict) {
            return Optional.of(restart(conflict.reason()));
        }
        if (result instanceof CommitResult.GuardFailed) {
            return Optional.of(restart("the schema of a table has changed"));
        }
        if (result instanceof CommitResult.KeyExists) {
            return Optional.of(restart("a row with the same key was inserted meanwhile"));
        }
        if (result instanceof CommitResult.Refused refused) {
            return Optional.of(refused.error());
        }
        return Optional.empty();
    }

    /** 40001 as CockroachDB words it, so that clients' retry loops recognise it. */
    static SqlError restart(String reason) {
        return SqlError.of(SqlState.SERIALIZATION_FAILURE, "restart transaction: " + reason)
                .hint("Run the whole transaction again.");
    }
}
