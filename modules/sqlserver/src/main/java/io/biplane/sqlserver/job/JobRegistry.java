package io.biplane.sqlserver.job;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;

import io.biplane.base.async.Promise;
import io.biplane.base.id.NodeId;
import io.biplane.base.invariant.Invariant;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.change.ServerMeasurement;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.InstanceRecord;
import io.biplane.sqlserver.record.JobClaim;
import io.biplane.sqlserver.record.JobQueue;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.system.Transactions;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One SQL server's part in running jobs: it claims them, starts and interrupts their attempts, and
 * records failures. The server's poll only suggests what to do. A transaction on the job's row
 * decides, and one that fails is left to the next poll. Source: CockroachDB {@code jobs.Registry}.
 */
public final class JobRegistry {
    /** Jobs of other nodes taken per poll. Source: CockroachDB {@code maxAdoptionsPerLoop}. */
    private static final int ADOPTIONS_MAX = 10;

    private final ActorContext<?> actor;
    private final ControlContext context;
    private final Jobs jobs;
    private final JobRunner.Setup runners;
    private final List<JobType> types;
    private final ActorRef<JobRunner.Stopped> stopped;

    /** The attempts that run here, by job id. */
    private final TreeMap<Long, Attempt> attempts = new TreeMap<>();

    /** The jobs for which a transaction of this registry is under way. */
    private final TreeSet<Long> deciding = new TreeSet<>();

    /** Whether the server has stopped working on jobs, for good. */
    private boolean isClosed;

    private record Attempt(JobRecord claimed, ActorRef<JobRunner.Command> runner) {}

    private record Failure(JobClaim claim, SqlError error) {}

    private record Change(JobRecord before, JobRecord after) {}

    /**
     * @param actor the SQL server's, which becomes the parent of the attempts
     * @param context the SQL server's own
     * @param stopped leads to {@link #onStopped}
     */
    public JobRegistry(
            ActorContext<?> actor,
            ControlContext context,
            JobRunner.Setup runners,
            List<JobType> types,
            ActorRef<JobRunner.Stopped> stopped) {
        this.actor = actor;
        this.context = context;
        this.jobs = new Jobs(context);
        this.runners = runners;
        this.types = types;
        this.stopped = stopped;
    }

    /**
     * The server has polled its rows.
     *
     * @param due the entries of the job queue that are due, oldest first
     * @param isDraining then it takes only the jobs that its own sessions have created
     */
    public void onPoll(
            List<JobQueue.JobEntry> due,
            SortedMap<NodeId, InstanceRecord> instances,
            boolean isDraining) {
        TreeMap<Long, Attempt> superseded = new TreeMap<>(attempts);
        int adoptionsLeft = isDraining ? 0 : ADOPTIONS_MAX;
        for (JobQueue.JobEntry entry : due) {
            Attempt attempt = attempts.get(entry.id());
            Optional<NodeId> coordinator = entry.claim().coordinator();
            if (attempt != null) {
                if (mayContinue(attempt.claimed(), entry)) {
                    superseded.remove(entry.id());
                }
            } else if (coordinator.equals(Optional.of(self()))) {
                decide(entry.id(), Optional.empty());
            } else if (adoptionsLeft > 0 && !isLive(coordinator.map(instances::get))) {
                adoptionsLeft--;
                decide(entry.id(), Optional.empty());
            }
        }
        superseded.values().forEach(attempt -> attempt.runner().tell(JobRunner.Interrupt.INSTANCE));
    }

    /** A poll that began before the claim shows an earlier run. */
    private static boolean mayContinue(JobRecord claimed, JobQueue.JobEntry entry) {
        return entry.claim().run() < claimed.claim().run()
                || entry.claim().equals(claimed.claim()) && entry.status() == claimed.status();
    }

    private boolean isLive(Optional<InstanceRecord> instance) {
        return instance.isPresent() && instance.get().expiresAtNanos() > jobs.nowNanos();
    }

    public void onStopped(JobRunner.Stopped end) {
        JobClaim claim =
                Objects.requireNonNull(attempts.remove(end.id())).claimed().claim();
        context.server()
                .services()
                .measured(new ServerMeasurement.JobAttemptEnded(context.server().name(), end.id()));
        end.failure().ifPresent(error -> decide(end.id(), Optional.of(new Failure(claim, error))));
    }

    /** Stops all attempts. Other servers adopt the jobs once this one has given up its row. */
    public void close() {
        isClosed = true;
        attempts.values().forEach(attempt -> actor.stop(attempt.runner()));
    }

    private void decide(long id, Optional<Failure> failure) {
        if (isClosed || !deciding.add(id)) {
            return;
        }
        Transactions.run(
                        context.kv(),
                        transaction -> jobs.table()
                                .get(transaction, id)
                                .flatMap(job -> next(transaction, job, failure)
                                        .map(next -> next.map(after -> new Change(
                                                job, jobs.update(transaction, job, after))))))
                .onComplete(outcome -> {
                    deciding.remove(id);
                    if (outcome instanceof Promise.Success<Optional<Change>> committed) {
                        committed
                                .value()
                                .ifPresent(change -> onCommitted(change, failure.isPresent()));
                    }
                });
    }

    /** The job's next row; empty if this server must leave it alone. */
    private Promise<Optional<JobRecord>> next(
            KvTransaction transaction, JobRecord job, Optional<Failure> failure) {
        if (!job.status().isActive()
                || job.dueAtNanos() > jobs.nowNanos()
                || type(job).isEmpty()) {
            return Promise.ready(Optional.empty());
        }
        if (failure.isPresent()) {
            return Promise.ready(failure.filter(own -> own.claim().equals(job.claim()))
                    .map(own -> JobRules.afterFailure(
                            job, type(job).orElseThrow(), own.error(), jobs.nowNanos()))
                    .map(next -> next.claim().coordinator().isPresent()
                            ? JobRules.taken(next, self())
                            : next));
        }
        return isClaimedElsewhere(transaction, job)
                .map(isClaimed ->
                        isClaimed ? Optional.empty() : Optional.of(JobRules.taken(job, self())));
    }

    /** A claim of this node without an attempt here is that of an earlier server, or a new job. */
    private Promise<Boolean> isClaimedElsewhere(KvTransaction transaction, JobRecord job) {
        return job.claim()
                .coordinator()
                .filter(node -> !node.equals(self()))
                .map(node -> transaction
                        .get(List.of(SystemTables.sqlInstance(context.server().tenant(), node)))
                        .map(rows -> isLive(rows.get(0).map(InstanceRecord::decode))))
                .orElseGet(() -> Promise.ready(false));
    }

    private void onCommitted(Change change, boolean followsOwnAttempt) {
        JobRecord job = change.after();
        if (job.status() != change.before().status()) {
            jobs.emitStatus(job);
        }
        if (isClosed || job.claim().coordinator().isEmpty()) {
            return;
        }
        String cluster = context.server().name();
        JobClaim before = change.before().claim();
        before.coordinator()
                .filter(node -> !followsOwnAttempt && (before.run() > 0 || !node.equals(self())))
                .ifPresent(node -> context.server()
                        .services()
                        .emit(new SqlServerChange.JobAdopted(
                                cluster, job.id(), job.spec().type(), node)));
        context.server()
                .services()
                .emit(new SqlServerChange.JobStarted(
                        cluster, job.id(), job.spec().type(), self()));
        ActorRef<JobRunner.Command> runner = actor.spawn(
                JobRunner.create(runners, type(job).orElseThrow(), job, stopped),
                "job-" + job.id() + "-" + job.claim().run());
        Invariant.check(
                attempts.put(job.id(), new Attempt(job, runner)) == null,
                () -> "two attempts at job " + job.id() + " on " + self());
    }

    private Optional<JobType> type(JobRecord job) {
        return types.stream()
                .filter(type -> type.name().equals(job.spec().type()))
                .findFirst();
    }

    private NodeId self() {
        return context.server().nodes().self();
    }
}
