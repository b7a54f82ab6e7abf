package io.biplane.sqlserver.record;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.types.Bytes;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * {@code system.jobs} of one virtual cluster. It lies in the range of the catalog, so one
 * transaction can write a job, descriptors and protected timestamps.
 */
@NullMarked
public final class JobTable {
    /** Source: CockroachDB {@code keys.JobsTableID}. */
    private static final long TABLE_ID = 15;

    private static final long FORMAT = 1;

    private final TenantId tenant;
    private final StoredTable stored;
    private final JobQueue queue;

    public JobTable(TenantId tenant) {
        this.tenant = tenant;
        this.queue = new JobQueue(tenant);
        this.stored = SystemRows.table(
                tenant,
                TABLE_ID,
                "jobs",
                1,
                SystemRows.number("id"),
                SystemRows.number("format"),
                SystemRows.text("job_type"),
                SystemRows.text("description"),
                SystemRows.bytes("payload"),
                new SystemRows.Column("cancelable", SqlType.BOOL),
                SystemRows.number("schedule_id"),
                SystemRows.text("owner"),
                SystemRows.number("created_at"),
                SystemRows.number("modified_at"),
                SystemRows.text("status"),
                new SystemRows.Column("fraction_completed", SqlType.FLOAT8),
                SystemRows.text("running_status"),
                SystemRows.bytes("progress"),
                SystemRows.text("error_code"),
                SystemRows.text("error"),
                SystemRows.text("error_hint"),
                SystemRows.number("coordinator"),
                SystemRows.number("run"),
                SystemRows.number("due_at"),
                SystemRows.number("failures"));
    }

    /** The tables of the job framework. Their rows make sense in their own cluster only. */
    public static List<Span> spans(TenantId tenant) {
        return List.of(span(tenant), ScheduleTable.span(tenant), JobQueue.span(tenant));
    }

    /** All rows. */
    public static Span span(TenantId tenant) {
        return KeyEncoding.tableSpan(TenantKeys.prefix(tenant), TABLE_ID);
    }

    public Promise<Optional<JobRecord>> find(KvTransaction transaction, long id) {
        Key key = KeyEncoding.int8PrimaryKey(TenantKeys.prefix(tenant), TABLE_ID, id);
        return transaction
                .get(List.of(key))
                .map(values -> values.get(0).map(value -> read(key, value)));
    }

    /** The same for a job that must exist. Source of the error: {@code jobs.JobNotFoundError}. */
    public Promise<JobRecord> get(KvTransaction transaction, long id) {
        return find(transaction, id)
                .map(job -> job.orElseThrow(() -> SqlError.of(
                                SqlState.UNCATEGORIZED, "job with ID " + id + " does not exist")
                        .hint("SHOW JOBS lists the jobs of this virtual cluster.")
                        .toException()));
    }

    public JobRecord read(Key key, byte[] value) {
        Object[] row = stored.row(key, value);
        SystemRows.checkFormat(stored, row[1], FORMAT);
        return new JobRecord(
                (Long) row[0],
                new JobSpec(
                        (String) row[2],
                        (String) row[3],
                        ((Bytes) row[4]).array(),
                        (Boolean) row[5],
                        (Long) row[6]),
                (String) row[7],
                (Long) row[8],
                (Long) row[9],
                JobStatus.valueOf((String) row[10]),
                new JobProgress((Double) row[11], (String) row[12], ((Bytes) row[13]).array()),
                SqlState.of((String) row[14])
                        .map(state -> SqlError.of(state, (String) row[15]).hint((String) row[16])),
                JobQueue.claim(row[17], row[18]),
                (Long) row[19],
                ((Long) row[20]).intValue());
    }

    public void insert(KvTransaction transaction, JobRecord job) {
        Object[] row = row(job, job.createdAtNanos());
        transaction.insert(stored.key(row), stored.value(row));
        queue.replace(transaction, Optional.empty(), JobQueue.JobEntry.of(job));
    }

    /** Replaces the row that {@code transaction} has read as {@code before}. */
    public void update(
            KvTransaction transaction, JobRecord before, JobRecord after, long nowNanos) {
        Object[] row = row(after, nowNanos);
        transaction.put(stored.key(row), stored.value(row));
        queue.replace(transaction, JobQueue.JobEntry.of(before), JobQueue.JobEntry.of(after));
    }

    /** Deletes a finished job, which has no entry in the queue. */
    public void delete(KvTransaction transaction, JobRecord job) {
        transaction.delete(
                KeyEncoding.int8PrimaryKey(TenantKeys.prefix(tenant), TABLE_ID, job.id()));
    }

    private static Object[] row(JobRecord job, long modifiedAtNanos) {
        JobSpec spec = job.spec();
        JobProgress progress = job.progress();
        return new Object[] {
            job.id(),
            FORMAT,
            spec.type(),
            spec.description(),
            Bytes.wrap(spec.payload()),
            spec.isCancelable(),
            spec.scheduleId(),
            job.user(),
            job.createdAtNanos(),
            modifiedAtNanos,
            job.status().name(),
            progress.fraction(),
            progress.runningStatus(),
            Bytes.wrap(progress.state()),
            job.error().map(SqlError::code).orElse(""),
            job.error().map(SqlError::message).orElse(""),
            job.error().map(SqlError::hint).orElse(""),
            JobQueue.coordinator(job.claim()),
            job.claim().run(),
            job.dueAtNanos(),
            (long) job.failures()
        };
    }
}
