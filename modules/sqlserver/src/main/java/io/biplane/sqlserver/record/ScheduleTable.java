package io.biplane.sqlserver.record;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.admin.Cron;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.types.Bytes;
import io.biplane.sql.types.KeyEncoding;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** {@code system.scheduled_jobs} of one virtual cluster. It lies in the range of its jobs. */
@NullMarked
public final class ScheduleTable {
    /** Source: CockroachDB {@code keys.ScheduledJobsTableID}. */
    private static final long TABLE_ID = 37;

    private static final long FORMAT = 1;

    /** In place of the time of the next run. */
    private static final long PAUSED = -1;

    private final TenantId tenant;
    private final StoredTable stored;
    private final JobQueue queue;

    public ScheduleTable(TenantId tenant) {
        this.tenant = tenant;
        this.queue = new JobQueue(tenant);
        this.stored = SystemRows.table(
                tenant,
                TABLE_ID,
                "scheduled_jobs",
                1,
                SystemRows.number("id"),
                SystemRows.number("format"),
                SystemRows.text("label"),
                SystemRows.text("job_type"),
                SystemRows.text("command"),
                SystemRows.text("recurrence"),
                SystemRows.text("on_previous_running"),
                SystemRows.number("partner_id"),
                SystemRows.text("owner"),
                SystemRows.number("created_at"),
                SystemRows.number("next_run_at"),
                SystemRows.text("state"),
                SystemRows.number("last_job_id"),
                SystemRows.bytes("payload"));
    }

    /** All rows. */
    public static Span span(TenantId tenant) {
        return KeyEncoding.tableSpan(TenantKeys.prefix(tenant), TABLE_ID);
    }

    public Promise<Optional<ScheduleRecord>> find(KvTransaction transaction, long id) {
        return transaction
                .get(List.of(key(id)))
                .map(values -> values.get(0).map(value -> read(key(id), value)));
    }

    public ScheduleRecord read(Key key, byte[] value) {
        Object[] row = stored.row(key, value);
        SystemRows.checkFormat(stored, row[1], FORMAT);
        long nextRunAtNanos = (Long) row[10];
        // The policy for failures follows that for overlaps, unless it is the default.
        String[] policies = ((String) row[6]).split(",", -1);
        return new ScheduleRecord(
                (Long) row[0],
                new ScheduleSpec(
                        (String) row[2],
                        (String) row[3],
                        (String) row[4],
                        Cron.parse((String) row[5]),
                        ScheduleSpec.Overlap.valueOf(policies[0]),
                        (Long) row[7],
                        policies.length > 1
                                ? ScheduleSpec.OnFailure.valueOf(policies[1])
                                : ScheduleSpec.OnFailure.RESCHEDULE),
                (String) row[8],
                (Long) row[9],
                nextRunAtNanos == PAUSED ? OptionalLong.empty() : OptionalLong.of(nextRunAtNanos),
                (String) row[11],
                (Long) row[12],
                ((Bytes) row[13]).array());
    }

    public void insert(KvTransaction transaction, ScheduleRecord schedule) {
        transaction.insert(key(schedule.id()), value(schedule));
        queue.replace(transaction, Optional.empty(), JobQueue.ScheduleEntry.of(schedule));
    }

    /** Replaces the row that {@code transaction} has read as {@code before}. */
    public void update(KvTransaction transaction, ScheduleRecord before, ScheduleRecord after) {
        transaction.put(key(after.id()), value(after));
        queue.replace(
                transaction, JobQueue.ScheduleEntry.of(before), JobQueue.ScheduleEntry.of(after));
    }

    public void delete(KvTransaction transaction, ScheduleRecord schedule) {
        transaction.delete(key(schedule.id()));
        queue.replace(transaction, JobQueue.ScheduleEntry.of(schedule), Optional.empty());
    }

    private Key key(long id) {
        return KeyEncoding.int8PrimaryKey(TenantKeys.prefix(tenant), TABLE_ID, id);
    }

    private byte[] value(ScheduleRecord schedule) {
        ScheduleSpec spec = schedule.spec();
        return stored.value(new Object[] {
            schedule.id(),
            FORMAT,
            spec.label(),
            spec.jobType(),
            spec.command(),
            spec.recurrence().toString(),
            spec.onPreviousRunning().name()
                    + (spec.onFailure() == ScheduleSpec.OnFailure.RESCHEDULE
                            ? ""
                            : "," + spec.onFailure()),
            spec.partnerId(),
            schedule.owner(),
            schedule.createdAtNanos(),
            schedule.nextRunAtNanos().orElse(PAUSED),
            schedule.state(),
            schedule.lastJobId(),
            Bytes.wrap(schedule.payload())
        });
    }
}
