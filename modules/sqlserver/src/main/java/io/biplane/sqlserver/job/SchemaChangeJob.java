package io.biplane.sqlserver.job;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.ddl.SchemaChanger;
import io.biplane.sql.error.SqlError;

/** Runs a {@link SchemaChanger} as a job. Its progress is the cursor of the backfill. */
public final class SchemaChangeJob implements JobType {
    private final long rowNanos;

    /** @param rowNanos CPU time of decoding or encoding a row */
    public SchemaChangeJob(long rowNanos) {
        this.rowNanos = rowNanos;
    }

    @Override
    public String name() {
        return SchemaChangeJobs.JOB_TYPE;
    }

    @Override
    public Promise<JobEnd> resume(JobContext job) {
        SchemaChanger changer = changer(job);
        return (SchemaChangeJobs.Payload.of(job.record()).isRollback()
                        ? changer.revert()
                        : changer.run())
                .<JobEnd>map(done -> new JobEnd.Succeeded(new byte[0]))
                // A job's row has no room for a detail, which names the offending key.
                .recover(
                        SqlError.class,
                        error -> Promise.failed(
                                error.detail().isEmpty()
                                        ? error
                                        : SqlError.of(
                                                        error.state(),
                                                        error.message() + ": " + error.detail())
                                                .hint(error.hint())));
    }

    @Override
    public Promise<Unit> revert(JobContext job) {
        return changer(job).revert();
    }

    private SchemaChanger changer(JobContext job) {
        return new SchemaChanger(
                job.control().server().catalogStore(),
                new JobHost(job, rowNanos),
                SchemaChangeJobs.Payload.of(job.record()).tableId(),
                job.id());
    }
}
