package io.biplane.sqlserver.job;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.Cores;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.sql.error.SqlError;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorClient;
import io.biplane.sqlserver.context.ServerView;
import io.biplane.sqlserver.record.JobProgress;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobStatus;
import io.biplane.sqlserver.timer.Timers;
import io.biplane.sqlserver.transaction.KvPort;

import java.util.Optional;

/**
 * One attempt to resume or revert a claimed job. It commits the attempt's success itself, and
 * reports a failure to the registry.
 */
public final class JobRunner extends AbstractBehavior<JobRunner.Command> {
    /** What all attempts on a SQL server are made from. */
    public record Setup(
            KvPort.Setup kv, ActorRef<CoordinatorClient.Question> coordinator, ServerView server) {}

    sealed interface Command {}

    /** The poll shows that the job was paused, canceled or adopted. */
    @TraceName("job.interrupt")
    enum Interrupt implements Command {
        INSTANCE
    }

    @TraceName("job.kv-answered")
    record KvAnswered(BatchAnswer answer) implements Command {}

    @TraceName("job.operator-answered")
    record CoordinatorAnswered(CoordinatorClient.Answer answer) implements Command {}

    @TraceName("job.wake")
    record Wake(long id) implements Command {}

    /** The attempt is over, and none of its KV requests is outstanding. */
    @TraceName("job.stopped")
    public record Stopped(long id, Optional<SqlError> failure) {}

    private final KvPort kv;
    private final CoordinatorClient coordinator;
    private final Timers timers;
    private final JobContext job;
    private final ActorRef<Stopped> registry;

    /** Whether the job's own code has returned, and only the last commit is left. */
    private boolean isCommitting;

    /** Present once the attempt is over. */
    private Optional<Stopped> outcome = Optional.empty();

    private JobRunner(
            ActorContext<Command> context,
            TimerScheduler<Command> scheduler,
            Setup setup,
            JobRecord claimed,
            ActorRef<Stopped> registry) {
        super(context);
        this.registry = registry;
        setup.kv().runActorAs(setup.server().services(), Cores.Lane.GATED);
        this.kv =
                new KvPort(setup.kv(), context.messageAdapter(BatchAnswer.class, KvAnswered::new));
        this.coordinator = new CoordinatorClient(
                kv.tenant(),
                setup.coordinator(),
                context.messageAdapter(CoordinatorClient.Answer.class, CoordinatorAnswered::new));
        this.timers = Timers.of(scheduler, Wake::new);
        this.job = new JobContext(
                ControlContext.of(claimed.user(), kv, coordinator, setup.server(), timers),
                kv,
                claimed);
    }

    static Behavior<Command> create(
            Setup setup, JobType type, JobRecord claimed, ActorRef<Stopped> registry) {
        return Behaviors.setup(context -> Behaviors.withTimers(scheduler ->
                new JobRunner(context, scheduler, setup, claimed, registry).start(type)));
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(
                        KvAnswered.class, answered -> after(() -> kv.onAnswer(answered.answer())))
                .onMessage(
                        CoordinatorAnswered.class,
                        answered -> after(() -> coordinator.onAnswer(answered.answer())))
                .onMessage(Wake.class, wake -> after(() -> timers.onWake(wake.id())))
                .onMessageEquals(Interrupt.INSTANCE, () -> after(this::onInterrupt))
                .build();
    }

    private Behavior<Command> start(JobType type) {
        return after(() -> Promise.ready(job.record().status())
                .flatMap(status -> status == JobStatus.REVERTING
                        ? type.revert(job).flatMap(done -> commitReverted())
                        : type.resume(job).flatMap(this::commit))
                .onComplete(end -> stop(
                        end instanceof Promise.Failure<?> failure
                                ? Optional.of(SqlError.from(failure.error()))
                                : Optional.empty())));
    }

    private Promise<Unit> commit(JobEnd end) {
        isCommitting = true;
        return switch (end) {
            case JobEnd.Suspended(long untilNanos, JobProgress progress) ->
                job.write(
                        transaction -> Promise.done(),
                        (row, done) -> row.suspended(untilNanos, progress, 0));
            case JobEnd.Paused(JobProgress progress) ->
                job.write(_ -> Promise.done(), (row, _) -> row.with(progress).in(JobStatus.PAUSED))
                        .then(_ -> new Jobs(job.control()).emitStatus(job.record()));
            case JobEnd.Succeeded(byte[] result, var writes) ->
                job.write(
                                transaction -> writes.apply(transaction).unit(),
                                (row, done) -> row.with(new JobProgress(1, "", result))
                                        .in(JobStatus.SUCCEEDED))
                        .then(done -> new Jobs(job.control()).emitStatus(job.record()));
        };
    }

    private Promise<Unit> commitReverted() {
        isCommitting = true;
        boolean isCanceled = job.record().error().equals(Optional.of(JobRecord.CANCELED));
        return job.write(
                        transaction -> Promise.done(),
                        (row, done) -> row.with(row.progress().withRunningStatus(""))
                                .in(isCanceled ? JobStatus.CANCELED : JobStatus.FAILED))
                .then(done -> new Jobs(job.control()).emitStatus(job.record()));
    }

    /** The last commit checks the claim itself, and the poll may show that very commit. */
    private void onInterrupt() {
        if (!isCommitting) {
            stop(Optional.of(JobContext.SUPERSEDED));
        }
    }

    private void stop(Optional<SqlError> failure) {
        outcome = Optional.of(new Stopped(job.id(), failure));
    }

    private Behavior<Command> after(Runnable step) {
        step.run();
        return outcome.map(stopped -> stopping(stopped, kv.outstanding())).orElse(this);
    }

    /** Waits out the attempt's requests, so that none takes effect after the job's clean-up. */
    private Behavior<Command> stopping(Stopped stopped, int outstanding) {
        if (outstanding == 0) {
            registry.tell(stopped);
            return Behaviors.stopped();
        }
        return Behaviors.receiveMessage(message -> message instanceof KvAnswered
                ? stopping(stopped, outstanding - 1)
                : Behaviors.same());
    }
}
