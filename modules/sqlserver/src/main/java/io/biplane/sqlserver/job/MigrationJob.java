package io.biplane.sqlserver.job;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.sql.error.SqlError;
import io.biplane.sqlserver.record.JobProgress;
import io.biplane.sqlserver.system.LiveInstances;

import java.time.Duration;

/**
 * One migration of a finalization. It succeeds once its rows are written and every node that serves
 * the virtual cluster has answered, so a dead node holds the finalization up.
 */
public final class MigrationJob implements JobType {
    /** Our choice. */
    private static final Duration ASK_INTERVAL = Duration.ofSeconds(1);

    private static final JobProgress WRITTEN = new JobProgress(0.5, "", new byte[0]);

    @Override
    public String name() {
        return Migrations.JOB_TYPE;
    }

    @Override
    public Promise<JobEnd> resume(JobContext job) {
        Migrations.Task task = Migrations.Task.of(job.record().spec());
        TenantId tenant = job.control().server().tenant();
        return job.checkpoint(
                        transaction ->
                                task.migration().apply(transaction, tenant).unit(),
                        done -> WRITTEN)
                .flatMap(written -> awaitNodes(job, task.to()))
                .map(done -> new JobEnd.Succeeded(new byte[0]));
    }

    private static Promise<Unit> awaitNodes(JobContext job, ClusterVersion to) {
        return Async.loop(
                to,
                _ -> LiveInstances.obstacle(job.control(), to)
                        .flatMap(obstacle -> obstacle.isEmpty()
                                ? Promise.ready(Async.end(Unit.UNIT))
                                : show(job, "waiting: " + obstacle.get())
                                        .andThen(() -> job.sleep(ASK_INTERVAL))
                                        .map(_ -> Async.again(to))));
    }

    private static Promise<Unit> show(JobContext job, String status) {
        return job.record().progress().runningStatus().equals(status)
                ? Promise.done()
                : job.checkpoint(WRITTEN.withRunningStatus(status));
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
