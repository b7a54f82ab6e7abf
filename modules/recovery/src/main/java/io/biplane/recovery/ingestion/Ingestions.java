package io.biplane.recovery.ingestion;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.change.ReplicationChange;
import io.biplane.recovery.change.ReplicationStatus;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.bulk.ProtectedTimestamps;
import io.biplane.sqlserver.change.ReplicationMeasurement;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.control.TenantData;
import io.biplane.sqlserver.job.JobContext;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.JobProgress;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobSpec;
import io.biplane.sqlserver.record.JobStatus;
import io.biplane.sqlserver.record.TenantRecord;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The rows of the streams into this cluster. Statements and the job both change a stream's state,
 * so every change is applied to the stored state within one transaction.
 */
public final class Ingestions {
    /** As {@code job_type} in SHOW JOBS. */
    public static final String JOB_TYPE = "REPLICATION STREAM INGESTION";

    /** A stream's rows as one transaction has read them. */
    public record Stream(
            TenantRecord tenant, JobRecord job, IngestionPlan plan, IngestionState state) {}

    private record Step(JobRecord before, IngestionState next) {}

    private final ControlContext context;
    private final Jobs jobs;

    public Ingestions(ControlContext context) {
        this.context = context;
        this.jobs = new Jobs(context);
    }

    /** The status of an unfinished job. */
    public static ReplicationStatus status(JobRecord job) {
        return status(job.status(), IngestionState.of(job));
    }

    private static ReplicationStatus status(JobStatus job, IngestionState state) {
        if (job == JobStatus.PAUSED || job == JobStatus.PAUSE_REQUESTED) {
            return state.error().isEmpty() ? ReplicationStatus.PAUSED : ReplicationStatus.ERROR;
        }
        if (state.phase() != Phase.FAILING_OVER && !state.failoverTime().isZero()) {
            return ReplicationStatus.PENDING_FAILOVER;
        }
        return switch (state.phase()) {
            case INITIALIZING -> ReplicationStatus.INITIALIZING;
            case CREATING_SPLITS -> ReplicationStatus.CREATING_SPLITS;
            case INITIAL_SCAN -> ReplicationStatus.INITIAL_SCAN;
            case REPLICATING -> ReplicationStatus.REPLICATING;
            case FAILING_OVER -> ReplicationStatus.FAILING_OVER;
        };
    }

    /** The stream into a virtual cluster; fails if there is none, or if it is being canceled. */
    public Promise<Stream> find(KvTransaction transaction, TenantSpec spec) {
        return TenantData.find(transaction, spec).flatMap(tenant -> {
            if (!tenant.replication().hasIngestionJob()) {
                return Promise.failed(noStream(tenant));
            }
            return read(transaction, tenant).then(stream -> {
                JobRecord job = stream.job();
                if (job.status() == JobStatus.CANCEL_REQUESTED || job.error().isPresent()) {
                    throw noStream(tenant).toException();
                }
            });
        });
    }

    /** The stream of a row that names an ingestion job. */
    public Promise<Stream> read(KvTransaction transaction, TenantRecord tenant) {
        return jobs.table()
                .get(transaction, tenant.replication().ingestionJob())
                .map(job -> new Stream(tenant, job, IngestionPlan.of(job), IngestionState.of(job)));
    }

    private static SqlError noStream(TenantRecord tenant) {
        return SqlError.of(
                        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                        "tenant \"" + tenant.name() + "\" (" + tenant.id().value()
                                + ") does not have an active replication consumer job")
                .hint("Run it on the standby. SHOW VIRTUAL CLUSTERS WITH REPLICATION STATUS lists"
                        + " the streams into a cluster.");
    }

    /**
     * Buffers a new job with its protected timestamp, and puts the virtual cluster into the state
     * {@code add}. Call {@link #created} after the commit.
     */
    public void create(
            KvTransaction transaction,
            long id,
            TenantRecord row,
            IngestionPlan plan,
            IngestionState state,
            String description) {
        jobs.create(
                transaction,
                id,
                new JobSpec(JOB_TYPE, description, plan.encode()),
                progress(JobStatus.RUNNING, state));
        protect(transaction, id, plan, state.retainedTime());
        TenantData.put(
                transaction,
                row.withDataState(DataState.ADD).with(row.replication().withIngestionJob(id)));
    }

    /** Reports a committed {@link #create}, and starts the job. */
    public void created(long id, TenantId destination) {
        services()
                .emit(new ReplicationChange.StatusChanged(
                        destination, id, ReplicationStatus.INITIALIZING));
        jobs.notifyServers();
    }

    /**
     * Buffers a statement's change, and returns the new row. Call {@link #changed} after the
     * commit.
     */
    public JobRecord update(
            KvTransaction transaction, Stream stream, IngestionState next, JobStatus status) {
        JobRecord job = stream.job();
        JobRecord moved = status == job.status() ? job : job.in(status);
        return jobs.update(transaction, job, moved.with(progress(status, next)));
    }

    /** Reports a committed {@link #update}. */
    public void changed(JobRecord before, JobRecord after) {
        if (before.status() != after.status()) {
            jobs.emitStatus(after);
        }
        emitChanges(before, after);
        jobs.notifyServers();
    }

    /**
     * Stores a change of the job's own, and returns the new state. It fails if the job was paused,
     * canceled or adopted.
     *
     * @param change is applied to the stored state, possibly several times
     */
    public static Promise<IngestionState> checkpoint(
            JobContext job, UnaryOperator<IngestionState> change) {
        Ingestions ingestions = new Ingestions(job.control());
        return job.checkpoint(
                        transaction -> ingestions.step(transaction, job.id(), change),
                        step -> progress(JobStatus.RUNNING, step.next()))
                .then(step -> ingestions.emitChanges(step.before(), job.record()))
                .map(Step::next);
    }

    private Promise<Step> step(
            KvTransaction transaction, long id, UnaryOperator<IngestionState> change) {
        return jobs.table().get(transaction, id).map(stored -> {
            IngestionState before = IngestionState.of(stored);
            IngestionState next = change.apply(before);
            if (!next.retainedTime().equals(before.retainedTime())) {
                protect(transaction, id, IngestionPlan.of(stored), next.retainedTime());
            }
            return new Step(stored, next);
        });
    }

    private static void protect(
            KvTransaction transaction, long id, IngestionPlan plan, Timestamp retained) {
        ProtectedTimestamps.protect(
                transaction,
                TenantId.SYSTEM,
                id,
                retained,
                List.of(TenantKeys.span(plan.destination())));
    }

    private static JobProgress progress(JobStatus job, IngestionState state) {
        String error = job == JobStatus.RUNNING ? "; retrying after: " : ": ";
        return new JobProgress(
                0,
                status(job, state).word() + (state.error().isEmpty() ? "" : error + state.error()),
                state.encode());
    }

    private void emitChanges(JobRecord before, JobRecord after) {
        TenantId destination = IngestionPlan.of(after).destination();
        Timestamp replicated = IngestionState.of(after).replicatedTime();
        if (replicated.isAfter(IngestionState.of(before).replicatedTime())) {
            services().emit(new ReplicationChange.Replicated(destination, after.id(), replicated));
            services()
                    .measured(new ReplicationMeasurement.Replicated(
                            after.id(), replicated.wallNanos()));
        }
        ReplicationStatus status = status(after);
        if (status != status(before)) {
            services().emit(new ReplicationChange.StatusChanged(destination, after.id(), status));
        }
    }

    private HostServices services() {
        return context.server().services();
    }
}
