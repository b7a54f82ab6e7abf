package io.biplane.sqlserver.job;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.kernel.host.HostServices;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.JobProgress;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.system.Transactions;
import io.biplane.sqlserver.transaction.KvPort;

import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * What one attempt at a job works with. Once the attempt has failed or was interrupted, its pending
 * promises never complete.
 */
public final class JobContext {
    /** Ends an attempt that may not go on. The job's row decides what follows. */
    static final SqlError SUPERSEDED = SqlError.of(
            SqlState.UNCATEGORIZED, "the job was paused, canceled or adopted by another node");

    private final ControlContext control;
    private final KvPort kv;
    private final Jobs jobs;

    /** The row as this attempt claimed it or last wrote it. */
    private JobRecord record;

    /** The latest write of the row. The next one waits for it, and fails if it does. */
    private Promise<?> lastWrite = Promise.done();

    JobContext(ControlContext control, KvPort kv, JobRecord claimed) {
        this.control = control;
        this.kv = kv;
        this.jobs = new Jobs(control);
        this.record = claimed;
    }

    public long id() {
        return record.id();
    }

    /** The job as of its last checkpoint. */
    public JobRecord record() {
        return record;
    }

    /** The attempt's own context, in the name of the job's creator. */
    public ControlContext control() {
        return control;
    }

    public KvPort kv() {
        return kv;
    }

    public HostServices services() {
        return control.server().services();
    }

    /** Charges CPU time, and continues in a later message so that other work can interleave. */
    public Promise<Unit> work(long cpuNanos) {
        services().charge(cpuNanos);
        return sleep(Duration.ZERO);
    }

    public Promise<Unit> sleep(Duration delay) {
        return control.timers().sleep(delay);
    }

    /**
     * Stores progress. It fails if the job was paused, canceled or adopted, and the caller must let
     * any failure end the attempt. Checkpoints are applied in the order of the calls.
     */
    public Promise<Unit> checkpoint(JobProgress progress) {
        return checkpoint(transaction -> Promise.done(), done -> progress);
    }

    /**
     * The same, in one transaction with {@code writes}, which may run several times and may use
     * only the range of the system tables.
     */
    public <T> Promise<T> checkpoint(
            Function<KvTransaction, Promise<T>> writes, Function<T, JobProgress> progress) {
        return write(writes, (job, value) -> job.with(progress.apply(value)));
    }

    private record Written<T>(JobRecord job, T value) {}

    /** Changes the row, provided that its claim and status are still those of this attempt. */
    <T> Promise<T> write(
            Function<KvTransaction, Promise<T>> writes,
            BiFunction<JobRecord, T, JobRecord> change) {
        Function<KvTransaction, Promise<Written<T>>> body = transaction -> jobs.table()
                .get(transaction, id())
                .then(this::checkClaim)
                .flatMap(stored -> writes.apply(transaction)
                        .map(value -> new Written<>(
                                jobs.update(transaction, stored, change.apply(stored, value)),
                                value)));
        Promise<T> written = lastWrite
                .flatMap(previous -> Transactions.run(control.kv(), body))
                .then(done -> record = done.job())
                .map(Written::value);
        lastWrite = written;
        return written;
    }

    private void checkClaim(JobRecord stored) {
        if (!stored.claim().equals(record.claim())) {
            services()
                    .emit(new SqlServerChange.JobCheckpointRefused(
                            control.server().name(), id(), record.spec().type()));
            throw SUPERSEDED.toException();
        }
        if (stored.status() != record.status()) {
            throw SUPERSEDED.toException();
        }
    }
}
