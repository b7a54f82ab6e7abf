package io.biplane.recovery.statement;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Span;
import io.biplane.recovery.source.ReplicatedSpans;
import io.biplane.recovery.source.SourceClient;
import io.biplane.recovery.source.SourceUri;
import io.biplane.recovery.standby.ReplicationStatements;
import io.biplane.recovery.storage.ExternalConnections;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.admin.RecoveryPort;
import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.ast.ConnectionStatement;
import io.biplane.sql.ast.CreateSchedule;
import io.biplane.sql.ast.RecoveryStatement;
import io.biplane.sql.ast.ReplicationStatement;
import io.biplane.sqlserver.context.ControlContext;

import java.util.List;

/** Passes each statement of one session to the class that runs it. */
public final class RecoveryStatements implements RecoveryPort {
    private final ControlContext context;

    public RecoveryStatements(ControlContext context) {
        this.context = context;
    }

    @Override
    public List<ControlReply.Column> columns(RecoveryStatement statement) {
        if (statement instanceof BackupStatement backup) {
            return BackupStatements.columns(backup);
        }
        if (statement instanceof CreateSchedule) {
            return ScheduleCreation.COLUMNS;
        }
        if (statement instanceof ConnectionStatement connection) {
            return ExternalConnections.columns(connection);
        }
        if (statement instanceof ReplicationStatement replication) {
            return new ReplicationStatements(context).columns(replication);
        }
        throw InvariantViolation.noCase(statement);
    }

    @Override
    public Promise<ControlReply> run(RecoveryStatement statement, Session session) {
        if (statement instanceof BackupStatement backup) {
            return new BackupStatements(context).run(backup, session);
        }
        if (statement instanceof CreateSchedule create) {
            return new ScheduleCreation(context, create, session.path()).run();
        }
        if (statement instanceof ConnectionStatement connection) {
            return new ExternalConnections(context)
                    .run(
                            connection,
                            uri -> new SourceClient(context, SourceUri.parse(uri), List.of())
                                    .ping());
        }
        if (statement instanceof ReplicationStatement replication) {
            return new ReplicationStatements(context).run(replication, session);
        }
        throw InvariantViolation.noCase(statement);
    }

    @Override
    public List<Span> replicatedSpans(TenantId tenant) {
        return ReplicatedSpans.of(tenant);
    }

    @Override
    public Promise<String> replicationStatus(long ingestionJob) {
        return new ReplicationStatements(context).status(ingestionJob);
    }
}
