package io.biplane.sqlserver.job;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.TenantId;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.record.JobClaim;
import io.biplane.sqlserver.record.JobProgress;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobSpec;
import io.biplane.sqlserver.record.JobStatus;
import io.biplane.sqlserver.record.JobTable;
import io.biplane.sqlserver.system.Transactions;
import io.biplane.sqlserver.transaction.KvPort;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Creates the jobs of a virtual cluster, and waits for them. Any of its servers may run them. */
@NullMarked
public final class Jobs {
    /**
     * A waiting statement reads the row again after this share of the time it has waited. Our
     * choice: it overstates a job's duration by 3 % at most.
     */
    private static final long WAITED_PER_POLL = 32;

    private static final long POLL_NANOS_MIN = 5_000_000L;
    private static final long POLL_NANOS_MAX = 1_000_000_000L;

    private final ControlContext context;
    private final JobTable table;
    private final Runnable onWait;

    public Jobs(ControlContext context) {
        this(context, () -> {});
    }

    /** @param onWait is run before each pause of a statement that waits for a job */
    public Jobs(ControlContext context, Runnable onWait) {
        this.onWait = onWait;
        this.context = context;
        this.table = context.server().jobTable();
    }

    /** Whether an error says only that the cluster could not serve a request at the time. */
    public static boolean isTransient(SqlError error) {
        return error.isRetryable()
                || error.state() == SqlState.STATEMENT_COMPLETION_UNKNOWN
                || error.state() == SqlState.CONNECTION_EXCEPTION
                || KvPort.isUnavailable(error);
    }

    public JobTable table() {
        return table;
    }

    /** All jobs, by id. */
    public Promise<List<JobRecord>> all(KvTransaction transaction) {
        return all(transaction, context.server().tenant());
    }

    /** Those of any virtual cluster whose keys the transaction may read. */
    public static Promise<List<JobRecord>> all(KvTransaction transaction, TenantId owner) {
        JobTable table = new JobTable(owner);
        return Transactions.scan(transaction, JobTable.span(owner))
                .map(rows -> rows.stream()
                        .map(row -> table.read(row.key(), row.value()))
                        .toList());
    }

    /** An id for a job or a schedule. */
    public long newId() {
        return context.server().uniqueId();
    }

    /** Buffers a new job of the context's user. It starts on this node, if that stays up. */
    public void create(KvTransaction transaction, long id, JobSpec spec) {
        create(transaction, id, spec, JobProgress.NONE);
    }

    /** The same for a job that starts with progress. */
    public void create(KvTransaction transaction, long id, JobSpec spec, JobProgress progress) {
        long nowNanos = nowNanos();
        JobClaim reserved = new JobClaim(Optional.of(context.server().nodes().self()), 0);
        table.insert(
                transaction,
                new JobRecord(
                        id,
                        spec,
                        context.user(),
                        nowNanos,
                        nowNanos,
                        JobStatus.RUNNING,
                        progress,
                        Optional.empty(),
                        reserved,
                        0,
                        0));
    }

    /** Buffers a change of a job that {@code transaction} has read, and returns the new row. */
    public JobRecord update(KvTransaction transaction, JobRecord before, JobRecord after) {
        table.update(transaction, before, after, nowNanos());
        return after;
    }

    /** Has the SQL servers look at the jobs before their next poll. Call it after the commit. */
    public void notifyServers() {
        context.coordinator().ask(CoordinatorPort.RefreshOwn.INSTANCE).detach();
    }

    /** Records in the trace that a change of the job's status has been committed. */
    public void emitStatus(JobRecord job) {
        context.server()
                .services()
                .emit(new SqlServerChange.JobStatusChanged(
                        context.server().name(),
                        job.id(),
                        job.spec().type(),
                        job.status().word()));
    }

    /** The job once it has succeeded. Fails if it fails, is canceled or is paused. */
    public Promise<JobRecord> await(long id) {
        return await(id, status -> !status.isActive()).then(job -> {
            if (job.status() == JobStatus.PAUSED) {
                throw SqlError.of(
                                SqlState.UNCATEGORIZED,
                                "job " + id + " was paused before it completed")
                        .hint("RESUME JOB " + id + " continues it.")
                        .toException();
            }
            if (job.error().isPresent()) {
                throw job.error().get().toException();
            }
        });
    }

    /** Cancels a job, even a paused one, and returns it once it has finished in any way. */
    public Promise<JobRecord> cancel(long id) {
        return Transactions.run(
                        context.kv(),
                        transaction -> table.get(transaction, id)
                                .map(job -> job.status().isFinished()
                                                || job.status() == JobStatus.REVERTING
                                                || job.status() == JobStatus.CANCEL_REQUESTED
                                        ? Optional.<JobRecord>empty()
                                        : Optional.of(update(
                                                transaction,
                                                job,
                                                job.in(JobStatus.CANCEL_REQUESTED)))))
                .then(changed -> changed.ifPresent(this::emitStatus))
                .then(changed -> notifyServers())
                .flatMap(changed -> await(id, JobStatus::isFinished));
    }

    /** The job once it has a wanted status. */
    public Promise<JobRecord> await(long id, Predicate<JobStatus> isWanted) {
        long sinceNanos = context.server().services().monotonicNanos();
        return Async.loop(
                id,
                _ -> poll(id).flatMap(job ->
                        job.isPresent() && isWanted.test(job.get().status())
                                ? Promise.ready(Async.end(job.get()))
                                : pause(pollDelay(sinceNanos)).map(_ -> Async.again(id))));
    }

    /** The job, unless its row cannot be read at the moment. */
    private Promise<Optional<JobRecord>> poll(long id) {
        return Transactions.run(context.kv(), transaction -> table.get(transaction, id))
                .map(Optional::of)
                .recover(
                        SqlError.class,
                        error -> isTransient(error)
                                ? Promise.ready(Optional.empty())
                                : Promise.failed(error));
    }

    Promise<Unit> pause(Duration delay) {
        onWait.run();
        return context.timers().sleep(delay);
    }

    private Duration pollDelay(long sinceNanos) {
        long waitedNanos = context.server().services().monotonicNanos() - sinceNanos;
        return Duration.ofNanos(
                Math.max(POLL_NANOS_MIN, Math.min(POLL_NANOS_MAX, waitedNanos / WAITED_PER_POLL)));
    }

    /** The wall time of the node's hybrid clock. */
    public long nowNanos() {
        return context.server().clock().peek().wallNanos();
    }
}
