package io.biplane.recovery.standby;

import io.biplane.base.async.Problem;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.feed.Frontier;
import io.biplane.recovery.ingestion.IngestionState;
import io.biplane.recovery.ingestion.Ingestions;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sqlserver.job.JobContext;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The coordinator's frontier, and the job's state as it was last stored. Source: CockroachDB
 * {@code streamIngestionFrontier}.
 */
final class StoredFrontier {
    private static final Setting<Duration> CHECKPOINT_INTERVAL = Setting.duration(
            "physical_replication.consumer.job_checkpoint_frequency", SettingScope.SYSTEM_ONLY);

    private final JobContext job;
    private final Consumer<Timestamp> onReplicated;

    /** What the processors have made durable, which is at least what is stored. */
    private final Frontier frontier;

    /** Completes when the stored state calls for the failover. Fails with a checkpoint. */
    private final Promise<Unit> ended = Promise.pending();

    private IngestionState stored;

    /** Whether the checkpoint interval has not yet passed since the last advance was stored. */
    private boolean isResting;

    /** Whether an advance waits for the end of that interval. */
    private boolean isUnsaved;

    /** @param onReplicated receives each replicated time once it is stored */
    StoredFrontier(JobContext job, Consumer<Timestamp> onReplicated) {
        this.onReplicated = onReplicated;
        this.job = job;
        this.stored = IngestionState.of(job.record());
        this.frontier = new Frontier(stored.frontier());
    }

    Frontier frontier() {
        return frontier;
    }

    IngestionState stored() {
        return stored;
    }

    Promise<Unit> ended() {
        return ended;
    }

    /** Takes a processor's report, and returns whether any span has advanced. */
    boolean forward(Frontier durable) {
        List<Frontier.Entry> before = frontier.entries();
        Timestamp minBefore = frontier.min();
        durable.entries().forEach(entry -> frontier.forward(entry.span(), entry.at()));
        boolean hasAdvanced = !frontier.entries().equals(before);
        // During the initial scan, each scanned span is work that a restart should not repeat.
        isUnsaved |= minBefore.isZero() ? hasAdvanced : frontier.min().isAfter(minBefore);
        saveIfDue();
        saveIfReached(stored.failoverTime());
        return hasAdvanced;
    }

    private void saveIfDue() {
        if (isUnsaved && !isResting) {
            isUnsaved = false;
            isResting = true;
            save(state -> state.withError("")).detach();
            job.sleep(CHECKPOINT_INTERVAL.in(job.control().server().settings()))
                    .then(woken -> {
                        isResting = false;
                        saveIfDue();
                    })
                    .detach();
        }
    }

    /** A failover does not wait for the checkpoint interval. */
    void saveIfReached(Timestamp failoverTime) {
        if (!failoverTime.isZero() && !failoverTime.isAfter(frontier.min())) {
            save(state -> state).detach();
        }
    }

    /**
     * Stores the frontier with a change. The result never fails, and never completes once
     * {@link #ended} has.
     */
    Promise<IngestionState> save(UnaryOperator<IngestionState> change) {
        Promise<IngestionState> saved = Promise.pending();
        if (ended.isComplete()) {
            return saved;
        }
        Ingestions.checkpoint(job, state -> change.apply(state).advancedTo(frontier))
                .onComplete(outcome -> {
                    if (ended.isComplete()) {
                        return;
                    }
                    switch (outcome) {
                        case Promise.Success(IngestionState state) -> onSaved(state, saved);
                        case Promise.Failure(Problem error) -> ended.fail(error);
                    }
                });
        return saved;
    }

    private void onSaved(IngestionState state, Promise<IngestionState> saved) {
        boolean hasAdvanced = state.replicatedTime().isAfter(stored.replicatedTime());
        stored = state;
        if (hasAdvanced) {
            onReplicated.accept(stored.replicatedTime());
        }
        if (stored.isFailoverDue()) {
            ended.complete(Unit.UNIT);
        } else {
            saved.complete(stored);
        }
    }
}
