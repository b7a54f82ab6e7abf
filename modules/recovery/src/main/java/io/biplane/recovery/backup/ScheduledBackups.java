package io.biplane.recovery.backup;

import io.biplane.base.async.Promise;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sqlserver.bulk.ProtectedTimestamps;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.record.ScheduleRecord;
import io.biplane.sqlserver.record.ScheduleSpec;
import io.biplane.sqlserver.record.ScheduleTable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Starts the backups of schedules, and records their success.
 *
 * <p>A schedule of incrementals is the partner of one of full backups. It appends to the last full
 * backup that its partner completed, and protects the end time of that chain, from which its next
 * backup needs all changes. Source: CockroachDB {@code schedule_pts_chaining.go}.
 */
public final class ScheduledBackups {
    private final ControlContext context;
    private final ScheduleTable table;

    /**
     * A schedule's payload. Its command is the BACKUP statement.
     *
     * @param path in which unqualified tables are looked up
     * @param full the folder that incrementals append to; empty before the first full backup, and
     *     for a schedule of full backups
     */
    private record Payload(SearchPath path, String full) {
        private static final int FORMAT = 1;

        static Payload of(ScheduleRecord schedule) {
            ByteReader in = new ByteReader(schedule.payload());
            in.version(FORMAT);
            String database = in.text();
            String full = in.text();
            List<String> schemas = new ArrayList<>();
            while (!in.atEnd()) {
                schemas.add(in.text());
            }
            return new Payload(
                    schemas.isEmpty() ? SearchPath.of(database) : new SearchPath(database, schemas),
                    full);
        }

        byte[] encode() {
            ByteWriter out =
                    new ByteWriter(64).varint(FORMAT).text(path.database()).text(full);
            path.schemas().forEach(out::text);
            return out.toBytes();
        }
    }

    ScheduledBackups(ControlContext context) {
        this.context = context;
        this.table = new ScheduleTable(context.server().tenant());
    }

    /** The payload of a new schedule. */
    public static byte[] payload(SearchPath path) {
        return new Payload(path, "").encode();
    }

    Promise<?> createJob(KvTransaction transaction, ScheduleRecord schedule, long jobId) {
        BackupStatement.Backup command = (BackupStatement.Backup)
                SqlParser.parse(schedule.spec().command()).statement();
        Payload payload = Payload.of(schedule);
        if (command.subdirectory().isPresent() && payload.full().isEmpty()) {
            throw new SqlException(
                    SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                    "no full backup of this schedule has completed");
        }
        BackupPlanner planner = new BackupPlanner(context);
        return planner.plan(
                        command.into(
                                command.subdirectory().map(latest -> payload.full()),
                                command.collection()),
                        payload.path(),
                        context.server().clock().now())
                .then(planned -> planner.create(transaction, jobId, planned, schedule.id()));
    }

    /**
     * Moves the schedule's protection, in the transaction that releases the job's own. The schedule
     * may have been dropped.
     *
     * @param folder of the backup that has succeeded
     */
    Promise<?> onSuccess(
            KvTransaction transaction, long scheduleId, BackupPlan plan, String folder) {
        if (scheduleId == 0) {
            return Promise.done();
        }
        Promise<Optional<ScheduleRecord>> own = table.find(transaction, scheduleId);
        if (!plan.full().isEmpty()) {
            // A full backup may have started a new chain meanwhile, at an earlier time.
            return own.then(found -> found.filter(
                            schedule -> Payload.of(schedule).full().equals(plan.full()))
                    .ifPresent(schedule -> protect(transaction, schedule, plan)));
        }
        return own.flatMap(found -> table.find(
                        transaction,
                        found.map(schedule -> schedule.spec().partnerId()).orElse(0L)))
                .then(partner -> partner.ifPresent(
                        incrementals -> startChain(transaction, incrementals, plan, folder)));
    }

    /** Applies {@code on_execution_failure}. The schedule may have been dropped or paused. */
    Promise<?> onFailure(KvTransaction transaction, long scheduleId, long jobId) {
        if (scheduleId == 0) {
            return Promise.done();
        }
        return table.find(transaction, scheduleId)
                .then(found -> found.filter(schedule -> schedule.lastJobId() == jobId
                                && !schedule.isPaused()
                                && schedule.spec().onFailure() != ScheduleSpec.OnFailure.RESCHEDULE)
                        .ifPresent(schedule -> table.update(
                                transaction,
                                schedule,
                                schedule.failed(
                                        new Jobs(context).nowNanos(),
                                        "job " + jobId + " failed"))));
    }

    private void startChain(
            KvTransaction transaction,
            ScheduleRecord incrementals,
            BackupPlan plan,
            String folder) {
        Payload before = Payload.of(incrementals);
        ScheduleRecord next = incrementals.withPayload(new Payload(before.path(), folder).encode());
        boolean isWaiting = before.full().isEmpty() && incrementals.isPaused();
        table.update(
                transaction,
                incrementals,
                isWaiting ? next.advanced(new Jobs(context).nowNanos(), "") : next);
        protect(transaction, incrementals, plan);
    }

    private void protect(KvTransaction transaction, ScheduleRecord incrementals, BackupPlan plan) {
        ProtectedTimestamps.protect(
                transaction,
                context.server().tenant(),
                incrementals.id(),
                plan.end(),
                plan.spans());
    }
}
