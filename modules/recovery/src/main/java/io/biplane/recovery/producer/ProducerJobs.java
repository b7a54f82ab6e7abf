package io.biplane.recovery.producer;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.source.SourceClient;
import io.biplane.recovery.source.StreamStatus;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.bulk.ProtectedTimestamps;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.JobProgress;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobSpec;
import io.biplane.sqlserver.record.JobStatus;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.system.Transactions;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The rows of producer jobs and of their protected timestamps, in the system cluster. Source of the
 * errors: CockroachDB {@code crosscluster/producer}.
 */
public final class ProducerJobs {
    public static final String TYPE = "REPLICATION STREAM PRODUCER";

    private final ControlContext context;
    private final Jobs jobs;

    public ProducerJobs(ControlContext context) {
        this.context = context;
        this.jobs = new Jobs(context);
    }

    /**
     * Buffers a job without a standby. It protects a virtual cluster's history from a time on, and
     * succeeds after {@code window}.
     */
    public void create(
            KvTransaction transaction,
            long jobId,
            TenantRecord tenant,
            Timestamp from,
            Duration window) {
        insert(
                transaction,
                jobId,
                tenant,
                ProducerState.first(tenant.id(), from, window, true, jobs.nowNanos()));
    }

    /** Buffers the job of a stream, which fails after {@code window} without a heartbeat. */
    void createStream(
            KvTransaction transaction,
            long jobId,
            TenantRecord tenant,
            Timestamp from,
            Duration window) {
        insert(
                transaction,
                jobId,
                tenant,
                ProducerState.first(tenant.id(), from, window, false, jobs.nowNanos()));
    }

    private void insert(
            KvTransaction transaction, long id, TenantRecord tenant, ProducerState state) {
        String description = "History Retention for Physical Replication of " + tenant.name();
        jobs.create(transaction, id, new JobSpec(TYPE, description, state.encode()));
        protect(transaction, id, state);
    }

    /** The protected time of each producer job of a virtual cluster that still protects it. */
    public Promise<List<Timestamp>> retained(KvTransaction transaction, TenantId tenant) {
        return live(transaction, tenant)
                .map(found -> found.stream()
                        .map(job -> ProducerState.of(job).protectedAt())
                        .toList());
    }

    /** Changes the window of those jobs, and counts it from the present. */
    public Promise<?> setWindow(KvTransaction transaction, TenantId tenant, Duration window) {
        return live(transaction, tenant)
                .then(found -> found.forEach(job -> store(
                        transaction, job, ProducerState.of(job).renewed(window, jobs.nowNanos()))));
    }

    private Promise<List<JobRecord>> live(KvTransaction transaction, TenantId tenant) {
        return jobs.all(transaction)
                .map(all -> all.stream()
                        .filter(job -> isProducer(job) && !isEnding(job))
                        .filter(job -> ProducerState.of(job).tenant().equals(tenant))
                        .toList());
    }

    /** The virtual cluster of a stream that may be served. */
    Promise<TenantId> tenantOf(long id) {
        return Transactions.run(context.kv(), transaction -> active(transaction, id))
                .map(job -> ProducerState.of(job).tenant());
    }

    /** The job of a stream that may be served. Any other fails with the reason. */
    private Promise<JobRecord> active(KvTransaction transaction, long id) {
        return find(transaction, id).flatMap(found -> {
            JobRecord job =
                    found.orElseThrow(() -> lost("replication stream " + id + " does not exist"));
            ProducerState state = ProducerState.of(job);
            if (isEnding(job) || state.isCompleted()) {
                throw lost(job.error()
                        .filter(error -> !error.equals(JobRecord.CANCELED))
                        .map(SqlError::message)
                        .orElse("replication stream " + id
                                + (state.isCompleted() ? " has completed" : " was canceled")));
            }
            if (job.status() != JobStatus.RUNNING) {
                throw SqlError.of(
                                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                                "replication job " + id + " must be running (is "
                                        + job.status().word() + ")")
                        .hint("Run RESUME JOB " + id + " on the source.")
                        .toException();
            }
            return requireTenant(
                            transaction, state.tenant(), row -> row.dataState() == DataState.READY)
                    .then(row -> checkHistory(row, job))
                    .map(row -> job);
        });
    }

    /** A failback removes versions that a stream from before it may have sent. */
    private static void checkHistory(TenantRecord tenant, JobRecord job) {
        if (tenant.replication()
                .prior()
                .filter(prior -> prior.activatedAt().wallNanos() > job.createdAtNanos())
                .isPresent()) {
            throw lost("the history of source tenant " + tenant.id().value()
                    + " was rewritten by a failback");
        }
    }

    /** Fails as a lost stream if the virtual cluster's row is missing or unfit. */
    static Promise<TenantRecord> requireTenant(
            KvTransaction transaction, TenantId id, Predicate<TenantRecord> isFit) {
        return transaction
                .get(List.of(SystemTables.tenant(id)))
                .map(values -> values.get(0)
                        .map(value -> TenantRecord.decode(id, value))
                        .filter(isFit)
                        .orElseThrow(() ->
                                lost("source tenant " + id.value() + " is no longer online")));
    }

    Promise<StreamStatus> heartbeat(long id, Timestamp retained) {
        return Transactions.run(
                        context.kv(),
                        transaction -> active(transaction, id).map(job -> {
                            ProducerState state = ProducerState.of(job).protecting(retained);
                            store(transaction, job, state.renewed(state.window(), jobs.nowNanos()));
                            protect(transaction, id, state);
                            return StreamStatus.ACTIVE;
                        }))
                .recover(
                        SqlError.class,
                        error -> SourceClient.isStreamLost(error)
                                ? Promise.ready(new StreamStatus(false, error.message()))
                                : Promise.failed(error));
    }

    Promise<?> complete(long id, boolean isSuccessful) {
        return Transactions.run(
                        context.kv(),
                        transaction -> find(transaction, id)
                                .map(found -> found.flatMap(
                                        job -> complete(transaction, job, isSuccessful))))
                .then(canceled -> canceled.ifPresent(job -> {
                    jobs.emitStatus(job);
                    jobs.notifyServers();
                }));
    }

    /** Returns the job if it was canceled. */
    private Optional<JobRecord> complete(
            KvTransaction transaction, JobRecord job, boolean isSuccessful) {
        ProducerState state = ProducerState.of(job);
        if (isEnding(job) || state.isCompleted()) {
            return Optional.empty();
        }
        if (isSuccessful) {
            store(transaction, job, state.completed().renewed(state.window(), jobs.nowNanos()));
            return Optional.empty();
        }
        return Optional.of(jobs.update(transaction, job, job.in(JobStatus.CANCEL_REQUESTED)));
    }

    private Promise<Optional<JobRecord>> find(KvTransaction transaction, long id) {
        return jobs.table().find(transaction, id).map(job -> job.filter(ProducerJobs::isProducer));
    }

    private static boolean isProducer(JobRecord job) {
        return job.spec().type().equals(TYPE);
    }

    private static boolean isEnding(JobRecord job) {
        return job.status().isFinished()
                || job.status() == JobStatus.CANCEL_REQUESTED
                || job.error().isPresent();
    }

    private void store(KvTransaction transaction, JobRecord job, ProducerState state) {
        String status = state.isCompleted() ? "retaining history for a failback" : "";
        jobs.update(transaction, job, job.with(new JobProgress(0, status, state.encode())));
    }

    private static void protect(KvTransaction transaction, long id, ProducerState state) {
        ProtectedTimestamps.protect(
                transaction,
                TenantId.SYSTEM,
                id,
                state.protectedAt(),
                List.of(TenantKeys.tables(state.tenant())));
    }

    /** An error for which {@link SourceClient#isStreamLost} holds. */
    static SqlException lost(String message) {
        return new SqlException(SqlState.INVALID_PARAMETER_VALUE, message);
    }
}
