package io.biplane.recovery.changefeed;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Timestamp;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.context.ControlContext;

import java.time.Duration;
import java.util.List;

/** Reads a part of a segment on one node, and sends it to the sink when its coordinator asks. */
final class Aggregator {
    /** A step replies after this long without a batch. Our choice. */
    static final Duration WAIT_MAX = Duration.ofSeconds(5);

    private static final SqlError NO_BATCH = SqlError.of(SqlState.QUERY_CANCELED, "no batch yet");

    private final ControlContext context;
    private final long job;
    private final Sink sink;
    private final ChangeReader reader;

    /** The batch that is being read, or that waits for the next step. */
    private Promise<ChangeReader.Batch> reading;

    /** The last batch that the sink has acknowledged, without its messages. */
    private ChangeReader.Batch flushed = new ChangeReader.Batch(List.of(), Timestamp.ZERO, false);

    private long steppedAtNanos;

    Aggregator(ControlContext context, long job, FeedPlan plan, Segment part) {
        this.context = context;
        this.job = job;
        this.sink = plan.sink();
        this.reader = new ChangeReader(context, plan, part);
        this.reading = reader.next();
    }

    /**
     * Sends the batch that is ready, or else waits for one. The reply has messages only if they are
     * for a client.
     */
    Promise<ChangeReader.Batch> step() {
        steppedAtNanos = context.server().services().monotonicNanos();
        if (reading.isComplete()) {
            return reading.flatMap(this::flush);
        }
        // The coordinator may be gone by the end of the wait, so messages need another step.
        return Async.within(WAIT_MAX, context.timers(), reading, () -> NO_BATCH)
                .flatMap(
                        batch -> batch.messages().isEmpty() ? flush(batch) : Promise.ready(flushed))
                .recover(
                        SqlError.class,
                        error -> error.equals(NO_BATCH)
                                ? Promise.ready(flushed)
                                : Promise.failed(error));
    }

    private Promise<ChangeReader.Batch> flush(ChangeReader.Batch batch) {
        Promise<Unit> acknowledged = batch.messages().isEmpty()
                ? Promise.done()
                : sink.send(context, job, batch.messages());
        return acknowledged.map(_ -> {
            flushed = new ChangeReader.Batch(List.of(), batch.resolved(), batch.isLast());
            if (!batch.isLast()) {
                reading = reader.next();
            }
            return sink.kind() == Sink.Kind.CLIENT ? batch : flushed;
        });
    }

    long steppedAtNanos() {
        return steppedAtNanos;
    }

    void close() {
        reader.close();
    }
}
