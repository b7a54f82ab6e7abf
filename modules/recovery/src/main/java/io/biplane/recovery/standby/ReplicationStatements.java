package io.biplane.recovery.standby;

import io.biplane.recovery.ingestion.Ingestions;
import io.biplane.recovery.ingestion.StreamOptions;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.admin.RecoveryPort;
import io.biplane.sql.ast.ReplicationStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.Promise;
import io.biplane.sqlserver.control.ControlContext;
import io.biplane.sqlserver.control.Jobs;
import io.biplane.sqlserver.control.Transactions;

import java.util.List;

/** Checks who may run a statement on replication, and passes it to the class that runs it. */
public final class ReplicationStatements {
    private final ControlContext context;

    public ReplicationStatements(ControlContext context) {
        this.context = context;
    }

    public List<ControlReply.Column> columns(ReplicationStatement statement) {
        if (statement instanceof ReplicationStatement.Show show) {
            return new StatusRows(context, show).describe();
        }
        return List.of();
    }

    public Promise<ControlReply> run(ReplicationStatement statement, RecoveryPort.Session session) {
        if (!context.server().tenant().isSystem()) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "only the system tenant can " + action(statement) + " other tenants");
        }
        statement.check();
        return dispatch(statement, session);
    }

    /** The {@code data_state} of a virtual cluster into which a job replicates. */
    public Promise<String> status(long ingestionJob) {
        return Transactions.run(
                        context.kv(),
                        transaction -> new Jobs(context).table().get(transaction, ingestionJob))
                .map(job -> Ingestions.status(job).word(context.server().binary()));
    }

    private static String action(ReplicationStatement statement) {
        if (statement instanceof ReplicationStatement.Create) {
            return "create";
        }
        return statement.isChange() ? "alter" : "show";
    }

    private Promise<ControlReply> dispatch(
            ReplicationStatement statement, RecoveryPort.Session session) {
        if (statement instanceof ReplicationStatement.Show show) {
            return new StatusRows(context, show).read();
        }
        if (statement instanceof ReplicationStatement.Pause) {
            return new StreamControl(context, statement.target()).pause();
        }
        if (statement instanceof ReplicationStatement.Resume) {
            return new StreamControl(context, statement.target()).resume();
        }
        if (statement instanceof ReplicationStatement.SetOptions set) {
            return new StreamControl(context, set.target())
                    .set(StreamOptions.of(set.options(), session));
        }
        throw SqlError.unsupported(
                        statement.tag(), "Use BACKUP and RESTORE to copy a virtual cluster.", 1)
                .toException();
    }
}
