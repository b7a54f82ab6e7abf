package io.biplane.recovery.failover;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Timestamp;
import io.biplane.recovery.change.ReplicationChange;
import io.biplane.recovery.ingestion.IngestionPlan;
import io.biplane.recovery.ingestion.IngestionState;
import io.biplane.recovery.ingestion.Ingestions;
import io.biplane.recovery.ingestion.Phase;
import io.biplane.recovery.ingestion.ReplicatedZones;
import io.biplane.recovery.producer.ProducerJobs;
import io.biplane.recovery.source.SourceClient;
import io.biplane.recovery.source.SourceUri;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.bulk.ProtectedTimestamps;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.control.TenantData;
import io.biplane.sqlserver.job.JobContext;
import io.biplane.sqlserver.job.JobEnd;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.job.Schedules;
import io.biplane.sqlserver.job.TtlSchedules;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.ScheduleRecord;
import io.biplane.sqlserver.record.ScheduleTable;
import io.biplane.sqlserver.record.TenantReplication;
import io.biplane.sqlserver.system.Transactions;

import java.time.Duration;
import java.util.List;

/**
 * The last phase of an ingestion job: it turns the copy into a virtual cluster that can be started.
 * Any attempt may repeat any step.
 */
public final class Failover {
    /**
     * How long a failback needs no initial scan. Source: docs/reference/cockroachdb-replication.md
     * §5.
     */
    private static final Duration FAILBACK_WINDOW = Duration.ofHours(24);

    private final JobContext job;
    private final ControlContext context;
    private final IngestionPlan plan;
    private final IngestionState state;

    /** For a job in the phase {@link Phase#FAILING_OVER}. */
    public Failover(JobContext job) {
        this.job = job;
        this.context = job.control();
        this.plan = IngestionPlan.of(job.record());
        this.state = IngestionState.of(job.record());
    }

    /**
     * Makes the failover time final, unless a statement has moved it beyond the replicated time.
     */
    public static Promise<IngestionState> begin(JobContext job) {
        return Ingestions.checkpoint(
                        job,
                        stored -> stored.isFailoverDue()
                                ? stored.withPhase(Phase.FAILING_OVER)
                                        .withReverted(List.of())
                                        .withError("")
                                : stored)
                .then(next -> {
                    if (next.phase() == Phase.FAILING_OVER) {
                        job.services()
                                .emit(new ReplicationChange.FailoverStarted(
                                        IngestionPlan.of(job.record()).destination(),
                                        job.id(),
                                        next.failoverTime()));
                    }
                });
    }

    public Promise<JobEnd> run() {
        completeProducer();
        long retentionJob = new Jobs(context).newId();
        // The reader's time may lie above the failover time.
        return TenantData.dropReader(context, plan.destination())
                .flatMap(dropped -> Reversion.fence(context, plan.destination(), plan.epoch() + 1))
                .flatMap(fenced -> new Reversion(job, state.failoverTime(), plan.epoch() + 1).run())
                .flatMap(reverted -> new ReplicatedZones(context, plan.destination())
                        .applyAsOf(state.failoverTime()))
                .flatMap(applied -> awaitClocks())
                .flatMap(passed -> Transactions.run(context.kv(), this::pauseSchedules))
                .map(paused -> new JobEnd.Succeeded(
                        job.record().progress().state(),
                        transaction -> activate(transaction, retentionJob)));
    }

    private void completeProducer() {
        new SourceClient(context, SourceUri.parse(plan.sourceUri()), state.sourceAddresses())
                .complete(plan.streamId(), true)
                .ignoreFailure("a producer that is not reached expires by itself");
    }

    /**
     * Waits until every node's clock has passed the failover time, which the source's clock may put
     * in the future. A read below it would miss rows, and a failback would miss a write below it.
     */
    private Promise<Unit> awaitClocks() {
        return Async.during(
                () -> aheadNanos() >= 0, () -> job.sleep(Duration.ofNanos(aheadNanos() + 1)));
    }

    private long aheadNanos() {
        long slowestNanos = job.services().wallNanos() - job.kv().maxOffsetNanos();
        return state.failoverTime().wallNanos() - slowestNanos;
    }

    /**
     * The source may still run the same backup schedules into the same collections. The data state
     * is checked after the rows are read, so a late attempt fails here or at its commit.
     */
    private Promise<Unit> pauseSchedules(KvTransaction transaction) {
        return Schedules.all(transaction, plan.destination())
                .flatMap(schedules -> Transactions.run(
                                context.kv(),
                                reads -> TenantData.findAdded(reads, plan.destination()))
                        .map(row -> {
                            // A failback that followed may have put it into the same state again.
                            if (row.replication().ingestionJob() == job.id()) {
                                schedules.stream()
                                        .filter(schedule -> !TtlSchedules.isTtl(schedule))
                                        .forEach(schedule -> pause(transaction, schedule));
                            }
                            return Unit.UNIT;
                        }));
    }

    /** No incremental continues the schedule's chain, so its history needs no protection. */
    private void pause(KvTransaction transaction, ScheduleRecord schedule) {
        new ScheduleTable(plan.destination())
                .update(
                        transaction,
                        schedule,
                        schedule.dueAt(0, "paused by a failover").paused());
        ProtectedTimestamps.release(transaction, plan.destination(), schedule.id());
    }

    /** The retention job's protection replaces the stream's in the commit that ends this job. */
    private Promise<?> activate(KvTransaction transaction, long retentionJob) {
        return TenantData.findAdded(transaction, plan.destination()).then(row -> {
            Timestamp now = context.server().clock().now();
            TenantReplication.Prior prior = new TenantReplication.Prior(
                    plan.sourceCluster(), plan.sourceTenant(), state.failoverTime(), now);
            TenantData.put(
                    transaction,
                    row.withDataState(DataState.READY)
                            .withEpoch(plan.epoch() + 2)
                            .with(row.replication().withIngestionJob(0).withPrior(prior)));
            new ProducerJobs(context)
                    .create(transaction, retentionJob, row, state.failoverTime(), FAILBACK_WINDOW);
            ProtectedTimestamps.release(transaction, TenantId.SYSTEM, job.id());
        });
    }
}
