package io.biplane.sqlserver.job;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.ddl.ChangeHost;
import io.biplane.sql.ddl.SchemaChanger;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluators;
import io.biplane.sql.scalar.SessionInfo;
import io.biplane.sql.types.TimestampText;
import io.biplane.sqlserver.context.ServerView;

/** Runs a {@link SchemaChanger} as a job. Its progress is the cursor of the backfill. */
public final class SchemaChangeJob implements JobType {
    private final long rowNanos;

    private final Distributor distributor;

    /** Implements {@link ChangeHost#distribute} for a job. */
    public interface Distributor {
        Promise<Boolean> run(JobContext job, ChangeHost host, ChangeHost.Pass pass);
    }

    /** @param rowNanos CPU time of decoding or encoding a row */
    public SchemaChangeJob(long rowNanos, Distributor distributor) {
        this.rowNanos = rowNanos;
        this.distributor = distributor;
    }

    /** {@code now()} is the time of the statement, in every attempt and on every node. */
    public static EvalContext eval(ServerView server, long createdAtNanos) {
        return new EvalContext(
                new Object[0],
                createdAtNanos / 1_000 - TimestampText.EPOCH_MICROS,
                server::uniqueId,
                Evaluators.create(),
                new SessionInfo.Drawing(server.services().random("backfill")));
    }

    /** A job's row has no room for a detail, which names the offending key. */
    public static SqlError withDetail(SqlError error) {
        return error.detail().isEmpty()
                ? error
                : SqlError.of(error.state(), error.message() + ": " + error.detail())
                        .hint(error.hint());
    }

    /** Also if a node that works for the job is lost. */
    @Override
    public boolean isTransient(SqlError error, int failures) {
        return error.state() == SqlState.CONNECTION_FAILURE
                || JobType.super.isTransient(error, failures);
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
                .recover(SqlError.class, error -> Promise.failed(withDetail(error)));
    }

    @Override
    public Promise<Unit> revert(JobContext job) {
        return changer(job).revert();
    }

    private SchemaChanger changer(JobContext job) {
        return new SchemaChanger(
                job.control().server().catalogStore(),
                new JobHost(job, rowNanos) {
                    @Override
                    public Promise<Boolean> distribute(Pass pass) {
                        return distributor.run(job, this, pass);
                    }
                },
                SchemaChangeJobs.Payload.of(job.record()).tableId(),
                job.id());
    }
}
