package io.biplane.recovery.backup;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.recovery.collection.BackupCollection;
import io.biplane.recovery.format.Counts;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.bulk.ProtectedTimestamps;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.job.JobContext;
import io.biplane.sqlserver.job.JobEnd;
import io.biplane.sqlserver.job.ScheduledJobType;
import io.biplane.sqlserver.record.JobProgress;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobStatus;
import io.biplane.sqlserver.record.ScheduleRecord;
import io.biplane.sqlserver.system.Transactions;
import io.biplane.sqlserver.transaction.KvPort;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The job type of BACKUP. */
public final class BackupJob implements ScheduledJobType {
    public static final String NAME = "BACKUP";

    @Override
    public String name() {
        return NAME;
    }

    /** What a job that has succeeded wrote. */
    public static Counts counts(JobRecord job) {
        return BackupState.of(job).orElseThrow().counts();
    }

    @Override
    public Promise<JobEnd> resume(JobContext job) {
        if (isInherited(job)) {
            return Promise.failed(SqlError.of(
                            SqlState.UNCATEGORIZED,
                            "cannot resume a backup that was started before a failover")
                    .hint("Take a new full backup."));
        }
        BackupPlan plan = BackupPlan.of(job.record());
        return BackupCollection.open(plan.uri(), job.control())
                .flatMap(collection -> state(job, plan, collection)
                        .flatMap(state -> new BackupRun(job, plan, collection, state)
                                .run()
                                .<JobEnd>map(done -> new JobEnd.Succeeded(
                                        state.result().encode(),
                                        transaction -> finish(job, transaction, plan, state)))))
                .recover(SqlError.class, error -> Promise.failed(withHint(error, plan)));
    }

    /**
     * The last backup of each chain that has grown since its collection's latest full backup. An
     * incremental finds by that row that the chain is this cluster's.
     */
    @Override
    public Set<Long> stillNeeded(List<JobRecord> jobs) {
        TreeMap<String, TreeMap<String, JobRecord>> lastByChain = new TreeMap<>();
        jobs.stream()
                .filter(job -> job.status() == JobStatus.SUCCEEDED)
                .sorted(Comparator.comparing(job -> BackupPlan.of(job).end()))
                .forEach(job -> {
                    BackupPlan plan = BackupPlan.of(job);
                    TreeMap<String, JobRecord> chains =
                            lastByChain.computeIfAbsent(plan.uri(), _ -> new TreeMap<>());
                    if (plan.full().isEmpty()) {
                        chains.clear();
                        chains.put(BackupState.of(job).orElseThrow().folder(), job);
                    } else {
                        chains.put(plan.full(), job);
                    }
                });
        return lastByChain.values().stream()
                .flatMap(chains -> chains.values().stream())
                .map(JobRecord::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether replication brought the job here. Its folder then belongs to the source's job. */
    private static boolean isInherited(JobContext job) {
        return job.control().server().record().replication().prior().stream()
                .anyMatch(prior -> job.record().createdAtNanos() <= prior.asOf().wallNanos());
    }

    private static Promise<?> finish(
            JobContext job, KvTransaction transaction, BackupPlan plan, BackupState state) {
        return new ScheduledBackups(job.control())
                .onSuccess(transaction, job.record().spec().scheduleId(), plan, state.folder())
                .flatMap(done -> release(job, transaction));
    }

    @Override
    public Promise<?> createJob(
            ControlContext context,
            KvTransaction transaction,
            ScheduleRecord schedule,
            long jobId) {
        return new ScheduledBackups(context).createJob(transaction, schedule, jobId);
    }

    private static Promise<BackupState> state(
            JobContext job, BackupPlan plan, BackupCollection collection) {
        return BackupState.of(job.record())
                .map(Promise::ready)
                .orElseGet(() -> collection
                        .claimFolder(plan.full(), plan.end())
                        .map(BackupState::new)
                        .flatMap(state -> job.checkpoint(new JobProgress(0, "", state.encode()))
                                .map(saved -> state)));
    }

    private static SqlError withHint(SqlError error, BackupPlan plan) {
        return KvPort.isBeforeGcThreshold(error) && !plan.start().isZero()
                ? error.hint("The changes since the previous backup are no longer complete. Take a"
                        + " full backup, and then incrementals more often than gc.ttlseconds.")
                : error;
    }

    /**
     * Files that cannot be deleted are left: without a manifest, nothing reads them. All files stay
     * if the manifest may have been sent, because it can arrive after any look at the folder.
     */
    @Override
    public Promise<Unit> revert(JobContext job) {
        ControlContext context = job.control();
        Optional<BackupState> state = BackupState.of(job.record());
        return Transactions.run(
                        context.kv(),
                        transaction -> new ScheduledBackups(context)
                                .onFailure(transaction, job.record().spec().scheduleId(), job.id())
                                .andThen(() -> release(job, transaction)))
                .flatMap(released ->
                        state.isEmpty() || state.get().isCompleting() || isInherited(job)
                                ? Promise.done()
                                : BackupCollection.open(
                                                BackupPlan.of(job.record()).uri(), context)
                                        .flatMap(collection ->
                                                collection.discard(state.get().folder()))
                                        .recover(SqlError.class, error -> Promise.done()));
    }

    private static Promise<Unit> release(JobContext job, KvTransaction transaction) {
        ProtectedTimestamps.release(transaction, job.control().server().tenant(), job.id());
        return Promise.done();
    }

    @Override
    public boolean isTransient(SqlError error, int failures) {
        return BackupCollection.isTransient(error, failures);
    }
}
