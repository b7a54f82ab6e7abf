package io.biplane.sql.session;

import io.biplane.base.async.Promise;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.KvSavepoint;
import io.biplane.sql.exec.TxnPriority;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.variable.SessionVariables;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * Runs SAVEPOINT, RELEASE and ROLLBACK TO. The savepoint {@code cockroach_restart} stands for the
 * whole transaction: RELEASE commits it, and ROLLBACK TO begins it again. Sources: PostgreSQL 15
 * manual, page SAVEPOINT; CockroachDB "Advanced Client-Side Transaction Retries".
 */
@NullMarked
final class SavepointStatements {
    private static final String RESTART = "cockroach_restart";
    /** Our choice: each holds a copy of the tables that the transaction has read. */
    private static final int SAVEPOINTS_MAX = 10_000;

    /** @param kv empty where no single writes are undone: for a restart, and in the past */
    record Saved(
            String name,
            Optional<KvSavepoint> kv,
            TransactionScope.Mark mark,
            Runnable variables,
            Runnable events,
            Runnable cursors) {}

    private final TransactionScope transaction;
    private final SessionVariables variables;
    private final SessionEvents events;
    private final KvConnection connection;
    private final StatementRunner runner;
    private final Cursors cursors;

    SavepointStatements(
            TransactionScope transaction,
            SessionVariables variables,
            SessionEvents events,
            KvConnection connection,
            StatementRunner runner,
            Cursors cursors) {
        this.cursors = cursors;
        this.transaction = transaction;
        this.variables = variables;
        this.events = events;
        this.connection = connection;
        this.runner = runner;
    }

    Promise<StatementResult> run(Statement.Savepoint statement, WorkCounters work) {
        if (transaction.open().isEmpty() || transaction.isOfBatch()) {
            throw new SqlException(
                    SqlState.NO_ACTIVE_TRANSACTION,
                    statement.action().text() + " can only be used in transaction blocks");
        }
        Name name = statement.name();
        Promise<String> tag = switch (statement.action()) {
            case CREATE -> Promise.ready(create(name));
            case RELEASE -> release(find(name), work);
            case ROLL_BACK -> Promise.ready(rollBackTo(find(name)));
        };
        return tag.map(done -> StatementResult.done(done, work));
    }

    private String create(Name name) {
        List<Saved> savepoints = transaction.savepoints();
        boolean isRestart = name.text().equals(RESTART);
        if (isRestart) {
            if (transaction.hasRunStatements()
                    || savepoints.stream().anyMatch(saved -> !saved.name().equals(RESTART))) {
                throw new SqlException(
                        SqlState.SYNTAX_ERROR,
                        "SAVEPOINT \"" + RESTART
                                + "\" needs to be the first statement in a transaction",
                        name.position());
            }
            // Some clients declare it again with each attempt.
            releaseFrom(0);
        }
        if (savepoints.size() == SAVEPOINTS_MAX) {
            throw SqlError.of(
                            SqlState.CONFIGURATION_LIMIT_EXCEEDED,
                            "a transaction can have at most " + SAVEPOINTS_MAX + " savepoints")
                    .hint("Use RELEASE SAVEPOINT for those that are no longer needed.")
                    .toException();
        }
        Optional<KvSavepoint> kv = isRestart || transaction.past().isPresent()
                ? Optional.empty()
                : transaction.open().map(open -> open.kv().savepoint());
        savepoints.add(new Saved(
                name.text(),
                kv,
                transaction.mark(),
                variables.savepoint(),
                events.savepoint(),
                cursors.savepoint()));
        return "SAVEPOINT";
    }

    /** The index of the newest savepoint of that name. */
    private int find(Name name) {
        for (int i = transaction.savepoints().size() - 1; i >= 0; i--) {
            if (transaction.savepoints().get(i).name().equals(name.text())) {
                return i;
            }
        }
        throw new SqlException(
                SqlState.INVALID_SAVEPOINT,
                "savepoint \"" + name.text() + "\" does not exist",
                name.position());
    }

    private Promise<String> release(int index, WorkCounters work) {
        if (!transaction.savepoints().get(index).name().equals(RESTART)) {
            releaseFrom(index);
            return Promise.ready("RELEASE");
        }
        // The savepoint stays, so that the client can return to it if the commit fails.
        releaseFrom(index + 1);
        return runner.commitOpen(work).map(result -> {
            transaction.committed();
            return "RELEASE";
        });
    }

    private void releaseFrom(int index) {
        List<Saved> released =
                transaction.savepoints().subList(index, transaction.savepoints().size());
        released.forEach(saved -> saved.kv().ifPresent(KvSavepoint::release));
        released.clear();
    }

    private String rollBackTo(int index) {
        Saved saved = transaction.savepoints().get(index);
        boolean isRestart = saved.name().equals(RESTART);
        if (!isRestart && !transaction.canResume()) {
            throw TransactionScope.restart(
                            "TransactionAbortedError(ABORT_REASON_ABORTED_RECORD_FOUND): cannot roll back to a savepoint")
                    .toException();
        }
        if (!isRestart
                && transaction.priority() == TxnPriority.HIGH
                && transaction.hasChangedCatalog()) {
            throw Unsupported.SAVEPOINT_AFTER_DDL.at(0).toException();
        }
        if (isRestart) {
            transaction.beginAgain(connection);
        } else if (transaction.past().isEmpty()) {
            saved.kv().ifPresent(KvSavepoint::rollBack);
        }
        releaseFrom(index + 1);
        transaction.restore(saved.mark());
        saved.variables().run();
        saved.events().run();
        saved.cursors().run();
        return "ROLLBACK";
    }
}
