package io.biplane.sqlserver.job;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.keys.SpanConfigKeys;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.bulk.ProtectedTimestamps;
import io.biplane.sqlserver.record.DroppedObject;
import io.biplane.sqlserver.record.JobProgress;
import io.biplane.sqlserver.system.Transactions;
import io.biplane.sqlserver.zone.ZoneTable;
import io.biplane.sqlserver.zone.ZoneTree;

import java.time.Duration;

/**
 * Clears the data of a dropped index, table, database or virtual cluster. The ranges decide when:
 * each clears its part once its GC threshold has passed the drop. That honours
 * {@code gc.ttlseconds} and protected timestamps, so the job only asks from time to time. Its
 * progress is the time of the drop.
 */
public final class GcJob implements JobType {
    /**
     * A SQL server that has not heard of the drop can write until its descriptor lease ends, which
     * takes 40 s at most.
     */
    private static final Duration FIRST_WAIT = Duration.ofSeconds(45);

    /** A later wait is this share of the time since the drop. Our choice. */
    private static final int AGE_PER_WAIT = 4;

    /** Source: CockroachDB {@code gcjob.MaxSQLGCInterval}. */
    private static final Duration WAIT_MAX = Duration.ofMinutes(5);

    private static final String WAITING = "waiting for MVCC GC";
    private static final int FORMAT = 1;

    @Override
    public String name() {
        return DroppedObject.JOB_TYPE;
    }

    @Override
    public Promise<JobEnd> resume(JobContext job) {
        DroppedObject dropped =
                DroppedObject.of(job.record().spec(), job.control().server().tenant());
        if (dropped.isImmediate()) {
            return job.control()
                    .bulk()
                    .clearTenant(dropped.tenant())
                    .map(done -> succeeded(dropped));
        }
        Timestamp now = job.control().server().clock().now();
        if (job.record().progress().state().length == 0) {
            // The job's row was committed with the drop and has been read, so the clock is past it.
            return releaseProtections(job, dropped)
                    .map(done -> waiting(now, now.wallNanos() + FIRST_WAIT.toNanos()));
        }
        Timestamp droppedAt = droppedAt(job.record().progress());
        long ageNanos = now.wallNanos() - droppedAt.wallNanos();
        if (ageNanos < FIRST_WAIT.toNanos()) {
            return Promise.ready(waiting(droppedAt, droppedAt.wallNanos() + FIRST_WAIT.toNanos()));
        }
        return clear(job, dropped, droppedAt)
                .map(isCleared -> isCleared
                        ? succeeded(dropped)
                        : waiting(
                                droppedAt,
                                now.wallNanos()
                                        + Math.min(ageNanos / AGE_PER_WAIT, WAIT_MAX.toNanos())));
    }

    /** Whether all spans are cleared. Tables of one database may have different TTLs. */
    private static Promise<Boolean> clear(
            JobContext job, DroppedObject dropped, Timestamp droppedAt) {
        if (dropped.isTenant()) {
            return job.control().bulk().clearTenantIfCollected(dropped.tenant(), droppedAt);
        }
        return Async.fold(
                dropped.spans(),
                true,
                (areCleared, span) -> job.control()
                        .bulk()
                        .clearIfCollected(span, droppedAt)
                        .map(isCleared -> areCleared && isCleared));
    }

    /** The jobs and schedules of a dropped virtual cluster never run again to release theirs. */
    private static Promise<?> releaseProtections(JobContext job, DroppedObject dropped) {
        return dropped.isTenant()
                ? Transactions.run(
                        job.control().kv(),
                        transaction ->
                                deleteAll(transaction, ProtectedTimestamps.table(dropped.tenant())))
                : Promise.done();
    }

    private static JobEnd waiting(Timestamp droppedAt, long untilNanos) {
        byte[] state = new ByteWriter(16).varint(FORMAT).timestamp(droppedAt).toBytes();
        return new JobEnd.Suspended(untilNanos, new JobProgress(0, WAITING, state));
    }

    private static Timestamp droppedAt(JobProgress progress) {
        ByteReader in = new ByteReader(progress.state());
        in.version(FORMAT);
        return in.timestamp();
    }

    /** The configuration that governed the data goes with it. */
    private static JobEnd succeeded(DroppedObject dropped) {
        return new JobEnd.Succeeded(new byte[0], transaction -> {
            if (dropped.isTenant()) {
                return deleteAll(
                        transaction, SpanConfigKeys.records(TenantKeys.span(dropped.tenant())));
            }
            if (dropped.index() == 0) {
                ZoneTable zones = new ZoneTable(dropped.tenant());
                dropped.tables()
                        .forEach(table -> zones.delete(transaction, ZoneTree.ofDropped(table)));
            }
            return Promise.done();
        });
    }

    private static Promise<?> deleteAll(KvTransaction transaction, Span span) {
        return Transactions.scan(transaction, span)
                .then(rows -> rows.forEach(row -> transaction.delete(row.key())));
    }

    /** Never called: the job cannot be canceled, and no error is permanent. */
    @Override
    public Promise<Unit> revert(JobContext job) {
        return Promise.done();
    }

    @Override
    public boolean isTransient(SqlError error, int failures) {
        return true;
    }
}
