package io.biplane.recovery.standby;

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

/**
 * One attempt of an ingestion job, until the failover is due. It plans and runs flows one after
 * another, and meanwhile sends heartbeats and watches the job's row. None of these waits for
 * another, so a silent source does not delay a failover. Source: docs/reference/replication.md §3
 * and §8.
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

    private static final Duration FIRST_DELAY = Duration.ofMillis(100);
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(15);

    private final JobContext job;
    private final ControlContext context;
    private final IngestionPlan plan;
    private final StoredFrontier progress;

    /** The latest flow, which may have ended. */
    private Optional<IngestionFlow> flow = Optional.empty();

    /** Flows that have failed since a span last advanced. */
    private int failureCount;

    StreamRun(JobContext job) {
        this.job = job;
        this.context = job.control();
        this.plan = IngestionPlan.of(job.record());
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
        heartbeat();
        startFlow();
        return progress.ended();
    }

    private boolean isOver() {
        return progress.ended().isComplete();
    }

    private <T> T value(Setting<T> setting) {
        return setting.in(context.server().settings());
    }

    private void every(Setting<Duration> interval, Runnable action) {
        job.sleep(Collections.max(List.of(value(interval), INTERVAL_MIN))).then(woken -> {
            if (!isOver()) {
                action.run();
                every(interval, action);
            }
        });
    }

    private SourceClient source() {
        return new SourceClient(
                context, SourceUri.parse(plan.sourceUri()), progress.stored().sourceAddresses());
    }

    // ---- flows

    private void startFlow() {
        if (isOver()) {
            return;
        }
        source().plan(plan.streamId())
                .flatMap(source ->
                        prepare(source).flatMap(ready -> IngestionFlow.place(context, source)))
                .flatMap(this::runFlow)
                .onComplete(outcome -> {
                    if (outcome instanceof Promise.Failure<?> failure) {
                        onFailure(SqlError.from(failure.error()));
                    } else {
                        replan();
                    }
                });
    }

    private void replan() {
        if (!isOver()) {
            job.services().measured(new ReplicationMeasurement.Replanned());
            startFlow();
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

    private void onFailure(SqlError error) {
        flow = Optional.empty();
        Promise<IngestionState> saved = progress.save(state -> state.withError(error.message()));
        if (SourceClient.isStreamLost(error) || failureCount >= RETRIES_MAX) {
            failureCount = 0;
            // The checkpoint after a pause fails, and so ends the attempt.
            saved.flatMap(state -> pause())
                    .flatMap(requested -> progress.save(state -> state))
                    .then(resumed -> retryAfter(LONGEST_DELAY));
        } else {
            Duration delay = FIRST_DELAY.multipliedBy(1L << failureCount++);
            saved.then(state -> retryAfter(Collections.min(List.of(delay, LONGEST_DELAY))));
        }
    }

    private void retryAfter(Duration delay) {
        job.sleep(delay).then(woken -> replan());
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

    // ---- periodic work; a failure is left to the next round

    private void pollFailoverTime() {
        Transactions.run(
                        context.kv(),
                        transaction -> new Jobs(context).table().get(transaction, job.id()))
                .then(row -> progress.saveIfReached(IngestionState.of(row).failoverTime()));
    }

    /** It carries the stored time, from which a new attempt would read the source's history. */
    private void heartbeat() {
        source().heartbeat(plan.streamId(), progress.stored().retainedTime()).then(status -> {
            if (!status.isActive()) {
                // The next plan fails with the reason.
                flow.ifPresent(IngestionFlow::stop);
            }
        });
    }

    private void replanIfMoved() {
        double threshold = value(REPLAN_THRESHOLD);
        if (threshold > 0) {
            flow.ifPresent(running -> source().plan(plan.streamId())
                    .flatMap(source -> IngestionFlow.place(context, source))
                    .then(next -> {
                        if (running.placement().changeTo(next) >= threshold) {
                            running.stop();
                        }
                    }));
        }
    }

    private void replanIfLagging() {
        Duration threshold = value(LAG_THRESHOLD);
        flow.filter(running -> !threshold.isZero()
                        && running.placement().spread(progress.frontier()).compareTo(threshold) > 0)
                .ifPresent(IngestionFlow::stop);
    }
}
