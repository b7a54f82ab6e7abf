package io.biplane.sql.session;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.Cancellation;
import io.biplane.sql.variable.SessionVariables;

import org.jspecify.annotations.NullMarked;

/**
 * {@code transaction_timeout}: it cancels the statement that runs when an explicit transaction's
 * time is up, or the next one, and does nothing in between. Source: CockroachDB "Session
 * Variables".
 */
@NullMarked
final class TransactionDeadline {
    private static final SqlError TIMED_OUT = SqlError.of(
            SqlState.QUERY_CANCELED, "query execution canceled due to transaction timeout");

    private final TransactionScope transaction;
    private final SessionVariables variables;
    private final SessionEnvironment environment;
    private long startMicros;
    /** Whether the running statement's limit is the transaction's. */
    private boolean isBinding;

    TransactionDeadline(
            TransactionScope transaction,
            SessionVariables variables,
            SessionEnvironment environment) {
        this.transaction = transaction;
        this.variables = variables;
        this.environment = environment;
    }

    void statementBegins(long nowMicros) {
        if (transaction.state() == SessionState.IDLE) {
            startMicros = nowMicros;
        }
        isBinding = statementMillis() != variables.statementTimeoutMillis();
    }

    /** How long the next statement may run, 0 for ever. */
    long statementMillis() {
        long own = variables.statementTimeoutMillis();
        if (!applies()) {
            return own;
        }
        long left = Math.max(1, leftMillis());
        return own == 0 ? left : Math.min(own, left);
    }

    /** Fails with 57014 if the time is up. */
    void check() {
        if (applies() && leftMillis() <= 0) {
            throw TIMED_OUT.toException();
        }
    }

    /** A statement's error, with the name of the limit that has ended it. */
    SqlError explain(SqlError error) {
        return isBinding && error.message().equals(Cancellation.TIMED_OUT.message())
                ? TIMED_OUT
                : error;
    }

    private boolean applies() {
        return variables.transactionTimeoutMillis() > 0
                && transaction.state() == SessionState.IN_TRANSACTION
                && !transaction.isOfBatch()
                && !transaction.isCommitted();
    }

    private long leftMillis() {
        return variables.transactionTimeoutMillis()
                - (environment.nowMicros() - startMicros) / 1_000;
    }
}
