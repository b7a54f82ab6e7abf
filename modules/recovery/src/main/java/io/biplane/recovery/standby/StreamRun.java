package io.biplane.recovery.standby;

import io.biplane.base.async.Async;
import io.biplane.base.async.Backoff;
import io.biplane.base.async.Problem;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.recovery.ingestion.IngestionPlan;
import io.biplane.recovery.ingestion.IngestionState;
import io.biplane.recovery.ingestion.Phase;
import io.biplane.recovery.ingestion.ReplicatedZones;
import io.biplane.recovery.source.SourceClient;
import io.biplane.recovery.source.SourceUri;
import io.biplane.recovery.source.StreamPlan;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.error.SqlError;
import io.biplane.sqlserver.change.ReplicationMeasurement;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.job.JobContext;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.system.Transactions;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One attempt of an ingestion job, until the failover is due. It plans and runs flows one after
 * another, and meanwhile sends heartbeats and watches the job's row. None of these waits for
 * another, so a silent source does not delay a failover. Source:
 * docs/reference/cockroachdb-replication.md §3 and §8.
 */
final class StreamRun {
    private static final Setting<Duration> HEARTBEAT_INTERVAL = Setting.duration(
            "physical_replication.consumer.heartbeat_frequency", SettingScope.SYSTEM_ONLY);

    private static final Setting<Duration> FAILOVER_POLL_INTERVAL = Setting.duration(
            "physical_replication.consumer.failover_signal_poll_interval",
            SettingScope.SYSTEM_ONLY);

    private static final Setting<Duration> REPLAN_INTERVAL = Setting.duration(
            "physical_replication.consumer.replan_flow_frequency", SettingScope.SYSTEM_ONLY);

    private static final Setting<Double> REPLAN_THRESHOLD = Setting.fraction(
            "physical_replication.consumer.replan_flow_threshold", SettingScope.SYSTEM_ONLY);

    private static final Setting<Duration> LAG_CHECK_INTERVAL =
            Setting.duration("stream_replication.lag_check_frequency", SettingScope.SYSTEM_ONLY);

    private static final Setting<Duration> LAG_THRESHOLD = Setting.duration(
            "physical_replication.consumer.node_lag_replanning_threshold",
            SettingScope.SYSTEM_ONLY);

    /** Keeps an interval of zero from spinning. Our choice. */
    private static final Duration INTERVAL_MIN = Duration.ofMillis(100);

    /** The delays double from the first to the longest, and add up to 205 s. */
    private static final int RETRIES_MAX = 20;

    private static final Duration LONGEST_DELAY = Duration.ofSeconds(15);
    private static final Backoff BACKOFF = Backoff.of(Duration.ofMillis(100), LONGEST_DELAY);

    private final JobContext job;
    private final ControlContext context;
    private final IngestionPlan plan;
    private final SourceUri uri;
    private final StoredFrontier progress;

    /** The latest flow, which may have ended. */
    private Optional<IngestionFlow> flow = Optional.empty();

    /** Flows that have failed since a span last advanced. */
    private int failureCount;

    StreamRun(JobContext job) {
        this.job = job;
        this.context = job.control();
        this.plan = IngestionPlan.of(job.record());
        this.uri = SourceUri.parse(plan.sourceUri());
        this.progress = new StoredFrontier(
                job, new ReplicatedZones(context, plan.destination())::onReplicated);
    }

    /** Completes when the failover is due. Fails if a checkpoint does, as after a pause. */
    Promise<Unit> run() {
        progress.ended().onComplete(outcome -> flow.ifPresent(IngestionFlow::stop));
        every(FAILOVER_POLL_INTERVAL, this::pollFailoverTime);
        every(HEARTBEAT_INTERVAL, this::heartbeat);
        every(REPLAN_INTERVAL, this::replanIfMoved);
        every(LAG_CHECK_INTERVAL, this::replanIfLagging);
        runRound(this::heartbeat);
        Async.during(() -> !isOver(), this::runOneFlow).detach();
        return progress.ended();
    }

    private boolean isOver() {
        return progress.ended().isComplete();
    }

    private <T> T value(Setting<T> setting) {
        return setting.in(context.server().settings());
    }

    /** Reads the interval again for each round, and does not wait for the round's end. */
    private void every(Setting<Duration> interval, Supplier<Promise<Unit>> round) {
        Async.during(() -> !isOver(), () -> sleep(interval).then(_ -> runRound(round)))
                .detach();
    }

    private Promise<Unit> sleep(Setting<Duration> interval) {
        return job.sleep(Collections.max(List.of(value(interval), INTERVAL_MIN)));
    }

    private void runRound(Supplier<Promise<Unit>> round) {
        if (!isOver()) {
            Promise.of(round).ignoreFailure("the next round tries again");
        }
    }

    private SourceClient source() {
        return new SourceClient(context, uri, progress.stored().sourceAddresses());
    }

    // ---- flows

    /** Completes when the next flow is due. */
    private Promise<Unit> runOneFlow() {
        return source().plan(plan.streamId())
                .flatMap(source ->
                        prepare(source).andThen(() -> IngestionFlow.place(context, source)))
                .flatMap(this::runFlow)
                .recover(Problem.class, error -> backOff(SqlError.from(error)))
                .then(_ -> countReplan());
    }

    private void countReplan() {
        if (!isOver()) {
            job.services().measured(new ReplicationMeasurement.Replanned());
        }
    }

    /** Stores the source's addresses, and makes the initial splits if they are not yet made. */
    private Promise<?> prepare(StreamPlan source) {
        IngestionState stored = progress.stored();
        if (stored.phase() == Phase.INITIAL_SCAN || stored.phase() == Phase.REPLICATING) {
            return stored.sourceAddresses().equals(source.addresses())
                    ? Promise.done()
                    : progress.save(state -> state.withSourceAddresses(source.addresses()));
        }
        return progress.save(state -> state.withSourceAddresses(source.addresses())
                        .withPhase(Phase.CREATING_SPLITS))
                .flatMap(saved -> InitialSplits.create(context, plan, source.splits()))
                .flatMap(split -> progress.save(state -> state.withPhase(Phase.INITIAL_SCAN)));
    }

    private Promise<Unit> runFlow(Placement placement) {
        if (isOver()) {
            return Promise.done();
        }
        IngestionFlow started = new IngestionFlow(placement, durable -> {
            if (progress.forward(durable)) {
                failureCount = 0;
            }
        });
        flow = Optional.of(started);
        return started.run(context, plan, progress.frontier());
    }

    private Promise<Unit> backOff(SqlError error) {
        flow = Optional.empty();
        Promise<IngestionState> saved = progress.save(state -> state.withError(error.message()));
        if (SourceClient.isStreamLost(error) || failureCount >= RETRIES_MAX) {
            failureCount = 0;
            // The checkpoint after a pause fails, and so ends the attempt.
            return saved.andThen(this::pause)
                    .andThen(() -> progress.save(state -> state))
                    .andThen(() -> job.sleep(LONGEST_DELAY));
        }
        Duration delay = BACKOFF.after(++failureCount);
        return saved.andThen(() -> job.sleep(delay));
    }

    /**
     * The job pauses rather than fails, so that a failover to the replicated time stays possible.
     */
    private Promise<Unit> pause() {
        return new StreamControl(context, new TenantSpec.ById(plan.destination().value()))
                .pauseAfterError(job.record().claim())
                .unit()
                .recover(SqlError.class, error -> Promise.done());
    }

    // ---- periodic work

    private Promise<Unit> pollFailoverTime() {
        return Transactions.run(
                        context.kv(),
                        transaction -> new Jobs(context).table().get(transaction, job.id()))
                .then(row -> progress.saveIfReached(IngestionState.of(row).failoverTime()))
                .unit();
    }

    /** It carries the stored time, from which a new attempt would read the source's history. */
    private Promise<Unit> heartbeat() {
        return source().heartbeat(plan.streamId(), progress.stored().retainedTime())
                .then(status -> {
                    if (!status.isActive()) {
                        // The next plan fails with the reason.
                        flow.ifPresent(IngestionFlow::stop);
                    }
                })
                .unit();
    }

    private Promise<Unit> replanIfMoved() {
        double threshold = value(REPLAN_THRESHOLD);
        if (threshold <= 0 || flow.isEmpty()) {
            return Promise.done();
        }
        IngestionFlow running = flow.get();
        return source().plan(plan.streamId())
                .flatMap(source -> IngestionFlow.place(context, source))
                .then(next -> {
                    if (running.placement().changeTo(next) >= threshold) {
                        running.stop();
                    }
                })
                .unit();
    }

    private Promise<Unit> replanIfLagging() {
        Duration threshold = value(LAG_THRESHOLD);
        flow.filter(running -> !threshold.isZero()
                        && running.placement().spread(progress.frontier()).compareTo(threshold) > 0)
                .ifPresent(IngestionFlow::stop);
        return Promise.done();
    }
}
