package io.biplane.recovery.processor;

import io.biplane.base.async.Problem;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.feed.Frontier;
import io.biplane.recovery.format.Counts;
import io.biplane.recovery.ingestion.IngestionPlan;
import io.biplane.recovery.source.PartitionBatch;
import io.biplane.recovery.source.PartitionStream;
import io.biplane.recovery.source.ReplicatedSpans;
import io.biplane.recovery.source.SourceClient;
import io.biplane.recovery.source.SourceUri;
import io.biplane.settings.registry.ByteSize;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.change.ReplicationMeasurement;
import io.biplane.sqlserver.context.ControlContext;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Ingests one partition. It fills one buffer while it flushes another, and stops reading when the
 * first is full. Source: CockroachDB {@code streamIngestionProcessor}.
 */
final class Processor {
    /** A pull is answered after this long even without progress. Our choice. */
    static final Duration PULL_WAIT = Duration.ofSeconds(15);

    /** How late a pull or its answer may be before the other side gives up. Our choice. */
    static final Duration PULL_GRACE = Duration.ofSeconds(5);

    static final SqlError STOPPED =
            SqlError.of(SqlState.CONNECTION_FAILURE, "the processor has stopped");

    private static final Setting<Duration> FLUSH_INTERVAL = Setting.duration(
            "physical_replication.consumer.minimum_flush_interval", SettingScope.SYSTEM_ONLY);

    private static final Setting<ByteSize> BUFFER_SIZE =
            Setting.bytes("physical_replication.consumer.kv_buffer_size", SettingScope.SYSTEM_ONLY);

    private final ControlContext context;
    private final HostServices services;
    private final IngestionPlan plan;
    private final PartitionStream stream;

    /** In the source's keys. */
    private final Frontier durable;

    private IngestBuffer filling = new IngestBuffer();

    /** The buffers that have had an event, which is the number of the latest. */
    private long bufferCount;

    private boolean isReading;
    private boolean isFlushing;

    /** Whether {@link #durable} has changed since the last pull was answered. */
    private boolean hasNews;

    /** The pull that waits for news. */
    private Optional<Promise<Frontier>> waiting = Optional.empty();

    /** The monotonic time by which a live coordinator will have pulled again. */
    private long abandonedAtNanos = Long.MAX_VALUE;

    /** Why it has stopped; empty while it runs. */
    private Optional<SqlError> failure = Optional.empty();

    private Processor(ControlContext context, ProcessorSpec spec) {
        this.context = context;
        this.services = context.server().services();
        this.plan = spec.plan();
        this.durable = new Frontier(spec.spans());
        this.stream = new SourceClient(context, SourceUri.parse(plan.sourceUri()), List.of())
                .subscribe(plan.streamId(), spec.sourceAddress(), plan.start(), spec.spans());
    }

    static Processor start(ControlContext context, ProcessorSpec spec) {
        Processor processor = new Processor(context, spec);
        processor.advance();
        return processor;
    }

    /** The durable frontier, as soon as it has changed. One call at a time. */
    Promise<Frontier> pull() {
        if (failure.isPresent()) {
            return Promise.failed(failure.get());
        }
        abandonedAtNanos =
                services.monotonicNanos() + PULL_WAIT.plus(PULL_GRACE).toNanos();
        Promise<Frontier> answer = Promise.pending();
        waiting = Optional.of(answer);
        if (hasNews) {
            answerPull();
        } else {
            context.timers()
                    .sleep(PULL_WAIT)
                    .then(woken -> {
                        if (!answer.isComplete()) {
                            answerPull();
                        }
                    })
                    .detach();
        }
        return answer;
    }

    private void answerPull() {
        waiting.ifPresent(answer -> {
            waiting = Optional.empty();
            hasNews = false;
            abandonedAtNanos = services.monotonicNanos() + PULL_GRACE.toNanos();
            answer.complete(durable);
        });
    }

    /** Drops the buffered events. A flush under way still finishes, and is not reported. */
    void stop(SqlError reason) {
        if (failure.isEmpty()) {
            failure = Optional.of(reason);
            filling = new IngestBuffer();
            stream.close();
            waiting.ifPresent(answer -> answer.fail(reason));
            waiting = Optional.empty();
        }
    }

    /** Stops if the coordinator no longer pulls, and returns whether that is so. */
    boolean stopIfAbandoned() {
        boolean isAbandoned = services.monotonicNanos() > abandonedAtNanos;
        if (isAbandoned) {
            stop(STOPPED);
        }
        return isAbandoned;
    }

    /** Starts the flush and the read that are possible. */
    private void advance() {
        if (stopIfAbandoned() || failure.isPresent()) {
            return;
        }
        if (!isFlushing && (filling.isDue() || isFull())) {
            IngestBuffer full = filling;
            filling = new IngestBuffer();
            isFlushing = true;
            whenDone(flush(full), flushed -> onFlushed(full));
        }
        if (!isReading && !isFull()) {
            isReading = true;
            whenDone(stream.next(), this::onBatch);
        }
    }

    private boolean isFull() {
        return !filling.isEmpty()
                && filling.bytes()
                        >= BUFFER_SIZE.in(context.server().settings()).count();
    }

    private <T> void whenDone(Promise<T> step, Consumer<T> next) {
        step.onComplete(outcome -> {
            switch (outcome) {
                case Promise.Failure<T>(Problem error) -> stop(SqlError.from(error));
                case Promise.Success<T>(T value) -> {
                    if (failure.isEmpty()) {
                        next.accept(value);
                        advance();
                    }
                }
            }
        });
    }

    private void onBatch(PartitionBatch batch) {
        isReading = false;
        IngestBuffer buffer = filling;
        boolean wasEmpty = buffer.isEmpty();
        for (KeyVersion version : batch.versions()) {
            Key key =
                    ReplicatedSpans.rewrite(version.key(), plan.sourceTenant(), plan.destination());
            buffer.add(new KeyVersion(key, version.at(), version.value()));
        }
        batch.resolved().forEach(buffer::add);
        if (!batch.versions().isEmpty()) {
            services.measured(
                    new ReplicationMeasurement.Admitted(oldestAgeNanos(batch.versions())));
        }
        if (!batch.resolved().isEmpty()) {
            services.measured(new ReplicationMeasurement.Resolved());
        }
        if (wasEmpty && !buffer.isEmpty()) {
            Duration interval = FLUSH_INTERVAL.in(context.server().settings());
            // By number, so that the timer does not keep a flushed buffer in memory.
            long number = ++bufferCount;
            whenDone(context.timers().sleep(interval), woken -> {
                if (number == bufferCount && !filling.isEmpty()) {
                    filling.markDue();
                }
            });
        }
    }

    /**
     * The source's clock may be ahead of this cluster's by any amount. A range cannot take a
     * version from its future, and a failover to such a time would hide committed rows from the
     * first reads. So a flush waits for the local clock.
     */
    private Promise<Unit> flush(IngestBuffer buffer) {
        long aheadNanos =
                buffer.newest().wallNanos() - context.server().clock().peek().wallNanos();
        if (aheadNanos >= 0) {
            return context.timers()
                    .sleep(Duration.ofNanos(aheadNanos + 1))
                    .flatMap(woken -> stopIfAbandoned() || failure.isPresent()
                            ? Promise.failed(STOPPED)
                            : flush(buffer));
        }
        List<KeyVersion> versions = buffer.versions();
        if (versions.isEmpty()) {
            return Promise.done();
        }
        services.charge(new Counts(versions.size(), 0, buffer.bytes()).cpuNanos());
        long startNanos = services.monotonicNanos();
        Promise<?> written = context.bulk().ingestHistory(versions, plan.epoch());
        return written.map(done -> {
            services.measured(new ReplicationMeasurement.Flushed(
                    plan.streamId(),
                    versions.size(),
                    buffer.bytes(),
                    services.monotonicNanos() - startNanos,
                    oldestAgeNanos(versions)));
            return Unit.UNIT;
        });
    }

    private long oldestAgeNanos(List<KeyVersion> versions) {
        long oldestNanos = versions.stream()
                .mapToLong(version -> version.at().wallNanos())
                .min()
                .orElseThrow();
        return context.server().clock().watch().wallNanos() - oldestNanos;
    }

    private void onFlushed(IngestBuffer buffer) {
        isFlushing = false;
        buffer.resolved().forEach(entry -> durable.forward(entry.span(), entry.at()));
        if (!buffer.resolved().isEmpty()) {
            hasNews = true;
            answerPull();
        }
    }
}
