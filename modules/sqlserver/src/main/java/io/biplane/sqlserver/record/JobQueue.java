package io.biplane.sqlserver.record;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.types.KeyEncoding;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * An index of the active jobs and schedules by the time at which they are due. It is written in the
 * transaction that writes their rows.
 *
 * <p>The table directly precedes {@code system.sql_instances}, and its keys descend by time. So the
 * scan with which a SQL server polls its peers also covers the entries that are due, and no others.
 */
@NullMarked
public final class JobQueue {
    private static final long TABLE_ID = 45;
    private static final long FORMAT = 1;

    /** In place of a job's status. */
    private static final String SCHEDULE = "SCHEDULE";

    private final StoredTable stored;

    public sealed interface Entry {
        long dueAtNanos();
    }

    /** A schedule that is not paused. */
    public record ScheduleEntry(long dueAtNanos, long id) implements Entry {
        static Optional<ScheduleEntry> of(ScheduleRecord schedule) {
            return schedule.isPaused()
                    ? Optional.empty()
                    : Optional.of(new ScheduleEntry(
                            schedule.nextRunAtNanos().getAsLong(), schedule.id()));
        }
    }

    /** What a SQL server needs to decide whether to read a job's row. */
    public record JobEntry(long dueAtNanos, long id, JobStatus status, JobClaim claim)
            implements Entry {
        static Optional<JobEntry> of(JobRecord job) {
            return Optional.of(new JobEntry(job.dueAtNanos(), job.id(), job.status(), job.claim()))
                    .filter(entry -> entry.status().isActive());
        }
    }

    public JobQueue(TenantId tenant) {
        this.stored = SystemRows.table(
                tenant,
                TABLE_ID,
                "job_queue",
                2,
                SystemRows.number("negated_due_at"),
                SystemRows.number("id"),
                SystemRows.number("format"),
                SystemRows.text("status"),
                SystemRows.number("coordinator"),
                SystemRows.number("run"));
    }

    /** All entries. */
    public static Span span(TenantId tenant) {
        return KeyEncoding.tableSpan(TenantKeys.prefix(tenant), TABLE_ID);
    }

    /** The first key of the entries that are due by a time. */
    public static Key dueBy(TenantId tenant, long nowNanos) {
        return KeyEncoding.int8PrimaryKey(TenantKeys.prefix(tenant), TABLE_ID, -nowNanos);
    }

    public Entry read(Key key, byte[] value) {
        Object[] row = stored.row(key, value);
        SystemRows.checkFormat(stored, row[2], FORMAT);
        if (row[3].equals(SCHEDULE)) {
            return new ScheduleEntry(-(Long) row[0], (Long) row[1]);
        }
        return new JobEntry(
                -(Long) row[0],
                (Long) row[1],
                JobStatus.valueOf((String) row[3]),
                claim(row[4], row[5]));
    }

    /** The claim in two columns; node 0 stands for none. */
    static JobClaim claim(Object coordinator, Object run) {
        int node = ((Long) coordinator).intValue();
        return new JobClaim(
                node == 0 ? Optional.empty() : Optional.of(new NodeId(node)), (Long) run);
    }

    static long coordinator(JobClaim claim) {
        return claim.coordinator().map(NodeId::value).orElse(0);
    }

    void replace(
            KvTransaction transaction,
            Optional<? extends Entry> before,
            Optional<? extends Entry> after) {
        if (!before.equals(after)) {
            before.ifPresent(entry -> transaction.delete(stored.key(row(entry))));
            after.map(JobQueue::row)
                    .ifPresent(row -> transaction.put(stored.key(row), stored.value(row)));
        }
    }

    private static Object[] row(Entry entry) {
        return switch (entry) {
            case JobEntry(long dueAtNanos, long id, JobStatus status, JobClaim claim) ->
                new Object[] {
                    -dueAtNanos, id, FORMAT, status.name(), coordinator(claim), claim.run()
                };
            case ScheduleEntry(long dueAtNanos, long id) ->
                new Object[] {-dueAtNanos, id, FORMAT, SCHEDULE, 0L, 0L};
        };
    }
}
