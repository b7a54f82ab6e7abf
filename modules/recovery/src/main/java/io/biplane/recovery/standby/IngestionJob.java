package io.biplane.recovery.standby;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.TenantId;
import io.biplane.recovery.failover.Failback;
import io.biplane.recovery.failover.Failover;
import io.biplane.recovery.ingestion.IngestionPlan;
import io.biplane.recovery.ingestion.IngestionState;
import io.biplane.recovery.ingestion.Ingestions;
import io.biplane.recovery.ingestion.Phase;
import io.biplane.recovery.source.SourceClient;
import io.biplane.recovery.source.SourceUri;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.bulk.ProtectedTimestamps;
import io.biplane.sqlserver.change.ReplicationMeasurement;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.control.TenantData;
import io.biplane.sqlserver.job.JobContext;
import io.biplane.sqlserver.job.JobEnd;
import io.biplane.sqlserver.job.JobType;

/**
 * The job that keeps a standby's virtual cluster a copy of its source, until a failover ends it.
 */
public final class IngestionJob implements JobType {
    @Override
    public String name() {
        return Ingestions.JOB_TYPE;
    }

    @Override
    public Promise<JobEnd> resume(JobContext job) {
        IngestionState state = IngestionState.of(job.record());
        if (!state.replicatedTime().isZero()) {
            job.services()
                    .measured(new ReplicationMeasurement.Replicated(
                            job.id(), state.replicatedTime().wallNanos()));
        }
        return advance(job);
    }

    /** Runs what the stored state calls for. Only a stream needs the source. */
    private static Promise<JobEnd> advance(JobContext job) {
        IngestionState state = IngestionState.of(job.record());
        if (state.phase() == Phase.FAILING_OVER) {
            return new Failover(job).run();
        }
        Promise<?> step;
        if (state.isFailoverDue()) {
            step = Failover.begin(job);
        } else if (state.phase() == Phase.INITIALIZING
                && IngestionPlan.of(job.record()).isFailback()) {
            step = Failback.reset(job);
        } else {
            step = new StreamRun(job).run();
        }
        return step.flatMap(done -> advance(job));
    }

    /** The virtual cluster stays in the state {@code add}, so it can only be dropped. */
    @Override
    public Promise<Unit> revert(JobContext job) {
        IngestionPlan plan = IngestionPlan.of(job.record());
        ControlContext context = job.control();
        SourceClient source = new SourceClient(
                context,
                SourceUri.parse(plan.sourceUri()),
                IngestionState.of(job.record()).sourceAddresses());
        return TenantData.dropReader(context, plan.destination())
                .flatMap(dropped -> StreamSetup.release(context, source, plan.streamId()))
                .flatMap(released -> context.bulk().fence(plan.destination(), plan.epoch() + 1))
                .flatMap(fenced -> job.checkpoint(
                        transaction -> detach(transaction, job.id(), plan),
                        detached -> job.record().progress()));
    }

    private static Promise<Unit> detach(KvTransaction transaction, long id, IngestionPlan plan) {
        return TenantData.find(
                        transaction, new TenantSpec.ById(plan.destination().value()))
                .map(row -> {
                    ProtectedTimestamps.release(transaction, TenantId.SYSTEM, id);
                    TenantData.put(transaction, row.with(row.replication().withIngestionJob(0)));
                    return Unit.UNIT;
                });
    }

    /** A failed job would give up the standby's data, so no error is permanent. */
    @Override
    public boolean isTransient(SqlError error, int failures) {
        return true;
    }
}
