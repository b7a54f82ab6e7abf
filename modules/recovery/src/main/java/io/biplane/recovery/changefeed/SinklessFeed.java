package io.biplane.recovery.changefeed;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.address.AddressBook;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.types.Bytes;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sqlserver.context.ControlContext;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A changefeed that streams to its client. The session coordinates one aggregator on its node. */
final class SinklessFeed {
    static final List<ControlReply.Column> COLUMNS = List.of(
            new ControlReply.Column("table", SqlType.STRING),
            new ControlReply.Column("key", SqlType.BYTES),
            new ControlReply.Column("value", SqlType.BYTES));

    private final ControlContext context;
    private final FeedPlan plan;
    private final FeedOptions options;

    private Optional<Supplier<Promise<ChangeReader.Batch>>> aggregator = Optional.empty();
    private Timestamp highWater = Timestamp.ZERO;
    private Timestamp announced = Timestamp.ZERO;

    SinklessFeed(ControlContext context, FeedPlan plan) {
        this.context = context;
        this.plan = plan;
        this.options = plan.options();
    }

    /** Waits for rows; none at the end of the feed. */
    Promise<List<Object[]>> next() {
        List<Object[]> rows = new ArrayList<>();
        return Async.during(
                        () -> rows.isEmpty() && plan.last().isAfter(highWater),
                        () -> step().then(batch -> add(batch, rows)))
                .map(_ -> rows);
    }

    private Promise<ChangeReader.Batch> step() {
        AddressBook nodes = context.server().nodes();
        return aggregator
                .map(Supplier::get)
                .orElseGet(() -> Segment.after(context, plan, highWater)
                        .map(segment -> AggregatorService.remote(
                                context,
                                nodes.address(nodes.self()).orElseThrow(),
                                0,
                                plan,
                                segment))
                        .then(started -> aggregator = Optional.of(started))
                        .flatMap(Supplier::get));
    }

    private void add(ChangeReader.Batch batch, List<Object[]> rows) {
        batch.messages()
                .forEach(message -> rows.add(
                        new Object[] {message.topic(), bytes(message.key()), bytes(message.value())
                        }));
        highWater = highWater.max(batch.resolved());
        if (batch.isLast()) {
            aggregator = Optional.empty();
        }
        long advanceNanos = highWater.wallNanos() - announced.wallNanos();
        boolean isDue = options.resolved()
                .filter(interval -> batch.isLast()
                        || advanceNanos
                                >= Math.max(
                                        interval.toNanos(),
                                        options.checkpointInterval().toNanos()))
                .isPresent();
        if (isDue && highWater.isAfter(announced)) {
            announced = highWater;
            rows.add(new Object[] {
                Null.NULL,
                Null.NULL,
                bytes(RowEncoding.resolved(options, "", highWater).value())
            });
        }
    }

    private static Object bytes(String text) {
        return text.isEmpty() ? Null.NULL : Bytes.wrap(text.getBytes(StandardCharsets.UTF_8));
    }
}
