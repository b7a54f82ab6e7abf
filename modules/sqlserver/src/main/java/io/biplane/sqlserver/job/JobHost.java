package io.biplane.sqlserver.job;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Timestamp;
import io.biplane.sql.admin.DroppedData;
import io.biplane.sql.admin.TableRelease;
import io.biplane.sql.ddl.ChangeHost;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sql.exec.TxnPriority;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sqlserver.record.JobProgress;
import io.biplane.sqlserver.system.LeaseHolders;

import java.util.Optional;
import java.util.function.Function;

/** What a job that passes over the rows of a table works with. */
class JobHost implements ChangeHost {
    /** Tries of a read. Our choice: its uncertainty ends within a few. */
    private static final int READS_MAX = 100;

    private final JobContext job;
    private final long rowNanos;

    /** @param rowNanos CPU time of decoding or encoding a row */
    JobHost(JobContext job, long rowNanos) {
        this.rowNanos = rowNanos;
        this.job = job;
    }

    @Override
    public Promise<Unit> step(Progress progress, Function<KvTransaction, Promise<Unit>> writes) {
        JobProgress next =
                new JobProgress(progress.fraction(), progress.status(), progress.cursor());
        return job.write(
                writes,
                (row, done) ->
                        progress.isPublished() ? row.with(next).notCancelable() : row.with(next));
    }

    @Override
    public byte[] cursor() {
        return job.record().progress().state();
    }

    @Override
    public boolean isPublished() {
        return !job.record().spec().isCancelable();
    }

    @Override
    public <T> Promise<T> write(TxnPriority priority, Function<KvTransaction, Promise<T>> body) {
        KvTransaction transaction = job.kv().begin(TxnOptions.EXPLICIT);
        transaction.setPriority(priority);
        return inBackground(transaction, body);
    }

    @Override
    public <T> Promise<T> read(Function<KvTransaction, Promise<T>> body) {
        Optional<Timestamp> uncertainTo = Optional.of(job.kv().uncertainTo());
        return Async.retry(
                READS_MAX + 1,
                SqlError.class,
                SqlError::isRetryable,
                attempt -> inBackground(
                        job.kv().begin(new TxnOptions(true, true, attempt - 1, uncertainTo)),
                        body));
    }

    private <T> Promise<T> inBackground(
            KvTransaction transaction, Function<KvTransaction, Promise<T>> body) {
        job.kv().setBackground(true);
        Promise<T> result = transaction.commitAfter(body);
        result.onComplete(outcome -> job.kv().setBackground(false));
        return result;
    }

    @Override
    public Promise<Unit> awaitLeases(TableRelease tables) {
        return LeaseHolders.await(job.control(), tables);
    }

    @Override
    public Promise<Unit> work(int rows) {
        return job.work(rows * rowNanos);
    }

    @Override
    public EvalContext eval() {
        return SchemaChangeJob.eval(job.control().server(), job.record().createdAtNanos());
    }

    @Override
    public DroppedData dropped() {
        return new GcJobs(job.control());
    }
}
