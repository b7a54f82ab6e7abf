package io.biplane.recovery.statement;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Timestamp;
import io.biplane.recovery.backup.BackupJob;
import io.biplane.recovery.backup.BackupPlanner;
import io.biplane.recovery.collection.BackupCollection;
import io.biplane.recovery.format.Counts;
import io.biplane.recovery.restore.RestoreJob;
import io.biplane.recovery.restore.RestorePlanner;
import io.biplane.recovery.storage.ImplicitAccess;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.admin.RecoveryPort;
import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.privilege.SystemPrivilege;
import io.biplane.sql.types.SqlType;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.control.SystemPrivileges;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.system.Transactions;

import java.util.List;

/** Runs BACKUP and RESTORE: starts the job and, unless it is detached, waits for its result. */
final class BackupStatements {
    private static final List<ControlReply.Column> DETACHED_COLUMNS =
            List.of(new ControlReply.Column("job_id", SqlType.INT8));

    /** Source: docs/reference/operations.md §5. */
    private static final List<ControlReply.Column> COLUMNS = List.of(
            new ControlReply.Column("job_id", SqlType.INT8),
            new ControlReply.Column("status", SqlType.STRING),
            new ControlReply.Column("fraction_completed", SqlType.FLOAT8),
            new ControlReply.Column("rows", SqlType.INT8),
            new ControlReply.Column("index_entries", SqlType.INT8),
            new ControlReply.Column("bytes", SqlType.INT8));

    private final ControlContext context;
    private final Jobs jobs;

    BackupStatements(ControlContext context) {
        this.context = context;
        this.jobs = new Jobs(context);
    }

    static List<ControlReply.Column> columns(BackupStatement statement) {
        return switch (statement) {
            case BackupStatement.Backup backup -> backup.isDetached() ? DETACHED_COLUMNS : COLUMNS;
            case BackupStatement.Restore restore ->
                restore.isDetached() ? DETACHED_COLUMNS : COLUMNS;
            case BackupStatement.ShowBackups _ -> BackupListing.PATHS;
            case BackupStatement.ShowBackup _ -> BackupListing.OBJECTS;
        };
    }

    Promise<ControlReply> run(BackupStatement statement, RecoveryPort.Session session) {
        return switch (statement) {
            case BackupStatement.Backup backup -> backup(backup, session);
            case BackupStatement.Restore restore -> restore(restore, session);
            case BackupStatement.ShowBackups(String collection) ->
                listed(collection).flatMap(BackupListing::paths);
            case BackupStatement.ShowBackup show ->
                listed(show.collection())
                        .flatMap(collection -> BackupListing.objects(collection, show));
        };
    }

    /** Whoever may take or restore backups may list them. */
    private Promise<BackupCollection> listed(String collection) {
        return SystemPrivileges.has(context, SystemPrivilege.RESTORE)
                .flatMap(may -> may
                        ? Promise.done()
                        : SystemPrivileges.require(context, SystemPrivilege.BACKUP))
                .andThen(() -> ImplicitAccess.check(collection, context))
                .flatMap(allowed -> BackupCollection.open(collection, context));
    }

    private Promise<ControlReply> backup(
            BackupStatement.Backup statement, RecoveryPort.Session session) {
        Timestamp end = statement
                .asOf()
                .map(session::pastTime)
                .orElseGet(context.server().clock()::now);
        BackupPlanner planner = new BackupPlanner(context);
        long id = jobs.newId();
        return planner.plan(statement, session.path(), end)
                .flatMap(planned ->
                        Transactions.runIn(session.transaction(), context.kv(), transaction -> {
                            planner.create(transaction, id, planned, 0);
                            return Promise.done();
                        }))
                .then(created -> jobs.notifyServers())
                .flatMap(created -> statement.isDetached()
                        ? Promise.ready(detached(id))
                        : jobs.await(id).map(job -> result(job, BackupJob.counts(job))));
    }

    private Promise<ControlReply> restore(
            BackupStatement.Restore statement, RecoveryPort.Session session) {
        long id = jobs.newId();
        // The system's rows hold a new virtual cluster, and the operator's settings.
        CoordinatorPort.Request refresh =
                context.server().tenant().isSystem() && statement.targets().isCluster()
                        ? CoordinatorPort.RefreshSystem.INSTANCE
                        : CoordinatorPort.RefreshOwn.INSTANCE;
        return new RestorePlanner(context, statement, session.transaction())
                .start(id, session.path(), statement.asOf().map(session::anyTime))
                .then(created -> jobs.notifyServers())
                .flatMap(created -> statement.isDetached()
                        ? Promise.ready(detached(id))
                        : jobs.await(id)
                                .flatMap(job -> context.coordinator()
                                        .ask(refresh)
                                        .map(refreshed -> result(job, RestoreJob.counts(job)))));
    }

    private static ControlReply detached(long id) {
        return new ControlReply.Rows(DETACHED_COLUMNS, List.<Object[]>of(new Object[] {id}));
    }

    private static ControlReply result(JobRecord job, Counts counts) {
        Object[] row = {
            job.id(), job.status().word(), 1.0, counts.rows(), counts.indexEntries(), counts.bytes()
        };
        return new ControlReply.Rows(COLUMNS, List.<Object[]>of(row));
    }
}
