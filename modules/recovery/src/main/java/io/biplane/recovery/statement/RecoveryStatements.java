package io.biplane.recovery.statement;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.recovery.changefeed.ChangefeedStatements;
import io.biplane.recovery.source.ReplicatedSpans;
import io.biplane.recovery.source.SourceClient;
import io.biplane.recovery.source.SourceUri;
import io.biplane.recovery.standby.ReplicationStatements;
import io.biplane.recovery.storage.ExternalConnections;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.admin.RecoveryPort;
import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.ast.ChangefeedStatement;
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
        return switch (statement) {
            case BackupStatement backup -> BackupStatements.columns(backup);
            case CreateSchedule _ -> ScheduleCreation.COLUMNS;
            case ChangefeedStatement changefeed -> ChangefeedStatements.columns(changefeed);
            case ConnectionStatement connection -> ExternalConnections.columns(connection);
            case ReplicationStatement replication ->
                new ReplicationStatements(context).columns(replication);
        };
    }

    @Override
    public Promise<ControlReply> run(RecoveryStatement statement, Session session) {
        return switch (statement) {
            case BackupStatement backup -> new BackupStatements(context).run(backup, session);
            case CreateSchedule create ->
                new ScheduleCreation(context, create, session.path()).run();
            case ChangefeedStatement changefeed ->
                new ChangefeedStatements(context).run(changefeed, session);
            case ConnectionStatement connection ->
                new ExternalConnections(context).run(connection, this::ping);
            case ReplicationStatement replication ->
                new ReplicationStatements(context).run(replication, session);
        };
    }

    private Promise<?> ping(String uri) {
        return new SourceClient(context, SourceUri.parse(uri), List.of()).ping();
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
