package io.biplane.recovery.changefeed;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.bulk.ProtectedTimestamps;
import io.biplane.sqlserver.context.ServerView;
import io.biplane.sqlserver.job.JobContext;
import io.biplane.sqlserver.job.JobEnd;
import io.biplane.sqlserver.job.JobType;
import io.biplane.sqlserver.system.Transactions;

/** The job type of CREATE CHANGEFEED. */
public final class ChangefeedJob implements JobType {
    public static final String NAME = "CHANGEFEED";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Promise<JobEnd> resume(JobContext job) {
        FeedPlan plan = FeedPlan.decode(job.record().spec().payload());
        if (isInherited(job, plan)) {
            return Promise.failed(SqlError.of(
                            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                            "the changefeed was started before a failover or a restore, and cannot resume")
                    .hint("Create it again, with a cursor."));
        }
        return new FeedRun(job, plan)
                .run()
                .<JobEnd>map(_ -> new JobEnd.Succeeded(
                        job.record().progress().state(), transaction -> release(job, transaction)))
                .recover(
                        SqlError.class,
                        error -> FeedErrors.isTerminal(error)
                                        && plan.options().onError() == FeedOptions.OnError.PAUSE
                                ? Promise.ready(
                                        new JobEnd.Paused(
                                                job.record()
                                                        .progress()
                                                        .withRunningStatus(
                                                                "job failed (" + error.message()
                                                                        + ") but is being paused because of on_error=pause")))
                                : Promise.failed(error));
    }

    /** Whether the job is a copy. The original may still write to the sink. */
    private static boolean isInherited(JobContext job, FeedPlan plan) {
        ServerView server = job.control().server();
        return !plan.owner().equals(FeedPlan.ownerOf(server))
                || server.record().replication().prior().stream()
                        .anyMatch(prior ->
                                job.record().createdAtNanos() <= prior.asOf().wallNanos());
    }

    @Override
    public Promise<Unit> revert(JobContext job) {
        return Transactions.run(job.control().kv(), transaction -> release(job, transaction));
    }

    private static Promise<Unit> release(JobContext job, KvTransaction transaction) {
        ProtectedTimestamps.release(transaction, job.control().server().tenant(), job.id());
        return Promise.done();
    }
}
