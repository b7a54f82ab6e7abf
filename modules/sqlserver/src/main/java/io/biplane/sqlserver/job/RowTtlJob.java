package io.biplane.sqlserver.job;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sql.catalog.RowTtl;
import io.biplane.sql.change.ExpiredRows;
import io.biplane.sql.ddl.CatalogStore;
import io.biplane.sql.ddl.ChangeHost;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.TxnPriority;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.JobProgress;
import io.biplane.sqlserver.record.JobSpec;
import io.biplane.sqlserver.record.ScheduleRecord;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;

/**
 * Deletes the rows of one table that had expired when the job was created. It scans the primary
 * index page by page, and deletes in transactions that check each row again. Its progress is the
 * position of the scan. Source: CockroachDB "Batch Delete Expired Data with Row-Level TTL".
 */
@NullMarked
public final class RowTtlJob implements ScheduledJobType {
    public static final String JOB_TYPE = "ROW LEVEL TTL";

    private static final Setting<Boolean> ENABLED =
            Setting.bool("sql.ttl.job.enabled", SettingScope.APPLICATION);
    private static final Setting<Long> SELECT_BATCH_SIZE =
            Setting.integer("sql.ttl.default_select_batch_size", SettingScope.APPLICATION);
    private static final Setting<Long> DELETE_BATCH_SIZE =
            Setting.integer("sql.ttl.default_delete_batch_size", SettingScope.APPLICATION);
    private static final Setting<Long> SELECT_RATE_LIMIT =
            Setting.integer("sql.ttl.default_select_rate_limit", SettingScope.APPLICATION);
    private static final Setting<Long> DELETE_RATE_LIMIT =
            Setting.integer("sql.ttl.default_delete_rate_limit", SettingScope.APPLICATION);

    /** Tries of a deletion, after which the job resumes later with a new catalog. Our choice. */
    private static final int DELETES_MAX = 5;

    private static final int CURSOR_FORMAT = 1;

    private final long rowNanos;

    /** @param rowNanos CPU time of decoding or encoding a row */
    public RowTtlJob(long rowNanos) {
        this.rowNanos = rowNanos;
    }

    @Override
    public String name() {
        return JOB_TYPE;
    }

    @Override
    public Promise<?> createJob(
            ControlContext context,
            KvTransaction transaction,
            ScheduleRecord schedule,
            long jobId) {
        JobSpec spec = new JobSpec(
                JOB_TYPE, schedule.spec().label(), schedule.payload(), true, schedule.id());
        new Jobs(context).create(transaction, jobId, spec);
        return Promise.done();
    }

    @Override
    public Promise<JobEnd> resume(JobContext job) {
        Key prefix = TenantKeys.prefix(job.control().server().tenant());
        ChangeHost host = new JobHost(job, rowNanos);
        return host.read(new CatalogStore(prefix)::load)
                .flatMap(catalog -> catalog.table(
                                TtlSchedules.tableId(job.record().spec().payload()))
                        .flatMap(RowTtl::of)
                        .map(ttl -> new Pass(
                                        job,
                                        host,
                                        ttl,
                                        new ExpiredRows(prefix, catalog, ttl, host.eval()))
                                .run())
                        .orElseGet(new TtlSchedules(job.control())::reconcile))
                .map(_ -> new JobEnd.Succeeded(new byte[0]));
    }

    /** Deleted rows stay deleted. */
    @Override
    public Promise<Unit> revert(JobContext job) {
        return Promise.done();
    }

    /** One attempt's way through the table. */
    private record Pass(JobContext job, ChangeHost host, RowTtl ttl, ExpiredRows expired) {
        Promise<Unit> run() {
            if (ttl.isPaused()) {
                throw new SqlException(
                        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                        "ttl jobs on table " + ttl.table().name() + " are currently paused");
            }
            return Async.pages(new Span(start(), expired.primary().span().end()), this::page);
        }

        /** A cursor is void once the table has another primary index. */
        private Key start() {
            Key first = expired.primary().prefix();
            if (host.cursor().length == 0) {
                return first;
            }
            ByteReader in = new ByteReader(host.cursor());
            in.version(CURSOR_FORMAT);
            return in.varint() == ttl.table().primaryIndexId()
                    ? first.append(in.varBytes())
                    : first;
        }

        /** Without the tenant's prefix, because a replicated job continues under another one. */
        private Promise<Unit> checkpoint(Span rest) {
            byte[] next = rest.start().bytes();
            byte[] cursor = new ByteWriter(32)
                    .u8(CURSOR_FORMAT)
                    .varint(ttl.table().primaryIndexId())
                    .varBytes(Arrays.copyOfRange(
                            next, expired.primary().prefix().length(), next.length))
                    .toBytes();
            return job.checkpoint(new JobProgress(0, "deleting expired rows", cursor));
        }

        private Promise<Optional<Span>> page(Span rest) {
            checkEnabled();
            int rows = size(RowTtl.SELECT_BATCH_SIZE, SELECT_BATCH_SIZE);
            return host.read(transaction -> transaction.scan(rest, rows, false))
                    .flatMap(page -> host.work(page.rows().size())
                            .andThen(() -> deleteAll(expired.among(page)))
                            .andThen(() ->
                                    page.resume().map(this::checkpoint).orElseGet(Promise::done))
                            .map(_ -> page.resume()));
        }

        private void checkEnabled() {
            if (!ENABLED.in(job.control().server().settings())) {
                throw new SqlException(
                        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                        "ttl jobs are currently disabled by CLUSTER SETTING sql.ttl.job.enabled");
            }
        }

        /** The select rate counts the expired rows that a page yields. */
        private Promise<Unit> deleteAll(List<Key> keys) {
            List<List<Key>> batches = keys.stream()
                    .gather(Gatherers.windowFixed(Math.clamp(
                            keys.size(), 1, size(RowTtl.DELETE_BATCH_SIZE, DELETE_BATCH_SIZE))))
                    .toList();
            return Async.each(batches, this::delete)
                    .andThen(() -> pace(keys.size(), RowTtl.SELECT_RATE_LIMIT, SELECT_RATE_LIMIT));
        }

        /** The first try yields to clients. */
        private Promise<Unit> delete(List<Key> keys) {
            checkEnabled();
            return Async.retry(
                            DELETES_MAX,
                            SqlError.class,
                            SqlError::isRetryable,
                            attempt -> host.write(
                                    attempt == 1 ? TxnPriority.LOW : TxnPriority.NORMAL,
                                    transaction -> expired.delete(keys, transaction)))
                    .flatMap(rows -> host.work(rows)
                            .andThen(
                                    () -> pace(rows, RowTtl.DELETE_RATE_LIMIT, DELETE_RATE_LIMIT)));
        }

        /** Waits for the time that a limit in rows per second allots to that many; 0 is none. */
        private Promise<Unit> pace(int rows, String parameter, Setting<Long> usual) {
            long perSecond = value(parameter, usual);
            return perSecond <= 0 || rows == 0
                    ? Promise.done()
                    : job.sleep(Duration.ofSeconds(rows).dividedBy(perSecond));
        }

        private int size(String parameter, Setting<Long> usual) {
            return Math.clamp(value(parameter, usual), 1, Integer.MAX_VALUE);
        }

        private long value(String parameter, Setting<Long> usual) {
            return ttl.number(parameter)
                    .orElseGet(() -> usual.in(job.control().server().settings()));
        }
    }
}
