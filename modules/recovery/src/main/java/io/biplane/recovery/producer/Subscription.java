package io.biplane.recovery.producer;

import io.biplane.base.async.Problem;
import io.biplane.base.async.Promise;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.feed.FeedEvents;
import io.biplane.kv.feed.Frontier;
import io.biplane.recovery.source.PartitionBatch;
import io.biplane.recovery.source.PullReply;
import io.biplane.recovery.source.SourceRequest;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.context.ControlContext;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The source's end of one partition's stream. It reads ahead up to the standby's credit, and holds
 * each pull until the credit is used up or a checkpoint is due.
 */
final class Subscription {
    private static final Setting<Duration> CHECKPOINT_INTERVAL = Setting.duration(
            "physical_replication.producer.min_checkpoint_frequency", SettingScope.APPLICATION);

    private record Pull(Promise<PullReply> reply, long arrivedAtNanos) {}

    private final ControlContext context;
    private final HostServices services;
    private final PartitionReader reader;
    private final Outbox outbox;
    /** No checkpoint waits for the interval until one has passed this time. */
    private final Timestamp resumedAt;

    private Optional<Pull> pull = Optional.empty();
    private Optional<SqlError> failure = Optional.empty();
    private long pullCount;
    private int creditBytes;
    private boolean isReading;
    /** Whether a scanned page has been read since the last reply. */
    private boolean hasScanned;
    /** The partition's resolved time when the last checkpoint was sent. */
    private Timestamp checkpointed;

    private long checkpointAtNanos;
    /** When the last pull arrived, or else the subscription began. */
    private long heardAtNanos;
    /** When the earliest pending timer fires; in the past if there is none. */
    private long wakeAtNanos;

    Subscription(ControlContext context, SourceRequest.Subscribe request) {
        this.context = context;
        this.services = context.server().services();
        this.reader = new PartitionReader(context, request.start(), request.spans());
        this.outbox = new Outbox(request.spans());
        this.resumedAt = reader.resolved().max(request.start());
        this.checkpointed = resumedAt;
        this.heardAtNanos = services.monotonicNanos();
        this.checkpointAtNanos = heardAtNanos;
    }

    long heardAtNanos() {
        return heardAtNanos;
    }

    Promise<PullReply> pull(SourceRequest.Pull request) {
        if (request.sequence() != pullCount++ || pull.isPresent()) {
            end(SqlError.of(SqlState.CONNECTION_FAILURE, "a batch of the stream was lost"));
        }
        if (failure.isPresent()) {
            return Promise.failed(failure.get());
        }
        Promise<PullReply> reply = Promise.pending();
        heardAtNanos = services.monotonicNanos();
        creditBytes = request.creditBytes();
        pull = Optional.of(new Pull(reply, heardAtNanos));
        advance();
        return reply;
    }

    /** Stops reading, and fails the pending pull and all later ones. */
    void end(SqlError reason) {
        if (failure.isEmpty()) {
            failure = Optional.of(reason);
            reader.close();
            Optional<Pull> pending = pull;
            pull = Optional.empty();
            pending.ifPresent(held -> held.reply().fail(reason));
        }
    }

    private void advance() {
        pull.ifPresent(this::replyIfDue);
        if (failure.isEmpty() && !isReading && outbox.sizeBytes() < creditBytes) {
            read();
        }
    }

    private void read() {
        isReading = true;
        boolean isScan = reader.resolved().isZero();
        reader.next().onComplete(outcome -> {
            isReading = false;
            switch (outcome) {
                case Promise.Success(FeedEvents events) -> {
                    outbox.add(events.versions(), events.resolved());
                    hasScanned |= isScan;
                    advance();
                }
                case Promise.Failure(Problem error) -> end(SqlError.from(error));
            }
        });
    }

    private void replyIfDue(Pull held) {
        long nowNanos = services.monotonicNanos();
        long checkpointDueAtNanos = checkpointDueAtNanos();
        long dueAtNanos = Math.min(
                checkpointDueAtNanos, held.arrivedAtNanos() + PullReply.HOLD_MAX.toNanos());
        if (nowNanos < dueAtNanos && outbox.sizeBytes() < creditBytes) {
            wakeAt(dueAtNanos, nowNanos);
            return;
        }
        List<KeyVersion> versions = outbox.take(creditBytes);
        List<Frontier.Entry> resolved =
                nowNanos >= checkpointDueAtNanos ? checkpoint(nowNanos) : List.of();
        PartitionBatch batch = new PartitionBatch(versions, resolved, services.wallNanos());
        services.charge(batch.cpuNanos());
        pull = Optional.empty();
        held.reply().complete(new PullReply(nowNanos - held.arrivedAtNanos(), batch));
    }

    private long checkpointDueAtNanos() {
        if (hasScanned) {
            return 0;
        }
        if (!reader.resolved().isAfter(checkpointed)) {
            return Long.MAX_VALUE;
        }
        long intervalNanos = CHECKPOINT_INTERVAL.in(context.server().settings()).toNanos();
        return checkpointed.equals(resumedAt)
                ? 0
                : checkpointAtNanos + Math.min(intervalNanos, Long.MAX_VALUE - checkpointAtNanos);
    }

    /** A checkpoint stays due until the outbox has caught up with what was read. */
    private List<Frontier.Entry> checkpoint(long nowNanos) {
        hasScanned &= outbox.sizeBytes() > 0;
        Timestamp sent = outbox.min();
        if (sent.isAfter(checkpointed)) {
            checkpointed = sent;
            checkpointAtNanos = nowNanos;
        }
        return outbox.resolved();
    }

    private void wakeAt(long atNanos, long nowNanos) {
        if (wakeAtNanos <= nowNanos || atNanos < wakeAtNanos) {
            wakeAtNanos = atNanos;
            context.timers()
                    .sleep(Duration.ofNanos(atNanos - nowNanos))
                    .then(woken -> advance())
                    .detach();
        }
    }
}
