package io.biplane.sqlserver.job;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.sql.ast.JobStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.types.Null;
import io.biplane.sqlserver.bulk.ProtectedTimestamps;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.ScheduleRecord;
import io.biplane.sqlserver.record.ScheduleSpec;
import io.biplane.sqlserver.record.ScheduleTable;
import io.biplane.sqlserver.system.Transactions;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** Lists, pauses, resumes and drops the schedules of a virtual cluster. */
@NullMarked
public final class Schedules {
    private final ControlContext context;
    private final ScheduleTable table;
    private final Jobs jobs;

    public Schedules(ControlContext context) {
        this.context = context;
        this.table = new ScheduleTable(context.server().tenant());
        this.jobs = new Jobs(context);
    }

    public ScheduleTable table() {
        return table;
    }

    /** All schedules, by id. */
    public Promise<List<ScheduleRecord>> all(KvTransaction transaction) {
        return all(transaction, context.server().tenant());
    }

    /** Those of any virtual cluster whose keys the transaction may read. */
    public static Promise<List<ScheduleRecord>> all(KvTransaction transaction, TenantId owner) {
        ScheduleTable table = new ScheduleTable(owner);
        return Transactions.scan(transaction, ScheduleTable.span(owner))
                .map(rows -> rows.stream()
                        .map(row -> table.read(row.key(), row.value()))
                        .toList());
    }

    /** The rows of SHOW SCHEDULES. */
    public Promise<List<Object[]>> rows() {
        return Transactions.run(
                context.kv(),
                transaction -> all(transaction)
                        .flatMap(schedules -> jobs.all(transaction)
                                .map(started -> schedules.stream()
                                        .map(schedule -> row(schedule, started))
                                        .toList())));
    }

    private static Object[] row(ScheduleRecord schedule, List<JobRecord> jobs) {
        ScheduleSpec spec = schedule.spec();
        return new Object[] {
            schedule.id(),
            spec.label(),
            schedule.isPaused() ? "PAUSED" : "ACTIVE",
            nextRun(schedule),
            schedule.state().isEmpty() ? Null.NULL : schedule.state(),
            spec.recurrence().toString(),
            jobs.stream()
                    .filter(job -> job.spec().scheduleId() == schedule.id()
                            && !job.status().isFinished())
                    .count(),
            schedule.owner(),
            RowCodec.timestamp(schedule.createdAtNanos()),
            spec.onPreviousRunning().name(),
            // CockroachDB's word for trying again at the next scheduled time.
            "RETRY_SCHED",
            spec.command()
        };
    }

    /** The time of the next run as a value of TIMESTAMPTZ; NULL while the schedule is paused. */
    public static Object nextRun(ScheduleRecord schedule) {
        return schedule.isPaused()
                ? Null.NULL
                : RowCodec.timestamp(schedule.nextRunAtNanos().getAsLong());
    }

    /** Returns how many of the schedules exist. Their running jobs are not affected. */
    public Promise<Integer> control(JobStatement.ScheduleCommand command, List<Long> ids) {
        return Transactions.run(
                context.kv(),
                transaction -> all(transaction).map(all -> {
                    List<ScheduleRecord> named = all.stream()
                            .filter(schedule -> ids.contains(schedule.id()))
                            .toList();
                    switch (command) {
                        case PAUSE ->
                            named.forEach(schedule ->
                                    table.update(transaction, schedule, schedule.paused()));
                        case RESUME ->
                            named.stream()
                                    .filter(ScheduleRecord::isPaused)
                                    .forEach(schedule -> table.update(
                                            transaction,
                                            schedule,
                                            schedule.advanced(jobs.nowNanos(), "")));
                        case DROP ->
                            all.stream()
                                    .filter(schedule -> named.stream()
                                            .anyMatch(one -> one.id() == schedule.id()
                                                    || one.spec().partnerId() == schedule.id()))
                                    .forEach(schedule -> drop(transaction, schedule));
                    }
                    return named.size();
                }));
    }

    private void drop(KvTransaction transaction, ScheduleRecord schedule) {
        if (TtlSchedules.isTtl(schedule)) {
            throw SqlError.of(
                            SqlState.INVALID_PARAMETER_VALUE,
                            "cannot drop a row level TTL schedule")
                    .hint("Use ALTER TABLE ... RESET (ttl), or pause the schedule.")
                    .toException();
        }
        table.delete(transaction, schedule);
        ProtectedTimestamps.release(transaction, context.server().tenant(), schedule.id());
    }
}
