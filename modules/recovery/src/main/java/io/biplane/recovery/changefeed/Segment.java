package io.biplane.recovery.changefeed;

import io.biplane.base.async.Promise;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.feed.Frontier;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sqlserver.context.ControlContext;

import java.util.ArrayList;
import java.util.List;

/**
 * A stretch of a feed, or an aggregator's part of it. It ends before the next schema change that is
 * an event, so the next one begins with that.
 *
 * @param from the versions above it are delivered
 * @param scans the spans whose rows are delivered first, all at one time
 */
record Segment(Timestamp from, List<Span> spans, List<Frontier.Entry> scans) {
    /**
     * What follows a checkpoint; a terminal error if the feed cannot pass a schema change.
     *
     * @param highWater zero if there is none
     */
    static Promise<Segment> after(ControlContext context, FeedPlan plan, Timestamp highWater) {
        Timestamp from = highWater.max(plan.start());
        // An initial scan has the shape of its own time, whatever follows.
        boolean isInitial = highWater.isZero() && plan.options().scan() != FeedOptions.Scan.NO;
        Timestamp shapeAt = isInitial ? from : from.next();
        SchemaHistory history = new SchemaHistory(context, plan);
        return history.readUpTo(from).andThen(() -> history.readUpTo(shapeAt)).map(_ -> {
            List<SchemaHistory.Event> events = isInitial ? List.of() : history.eventsAt(shapeAt);
            events.forEach(event -> check(event, plan, shapeAt));
            List<Span> spans = new ArrayList<>();
            List<Frontier.Entry> scans = new ArrayList<>();
            for (FeedPlan.Target target : plan.targets()) {
                StoredTable table = history.table(target, shapeAt);
                spans.add(table.primary().span());
                boolean isBackfilled =
                        plan.options().schemaPolicy() == FeedOptions.SchemaPolicy.BACKFILL
                                && SchemaHistory.changesRows(
                                        history.descriptor(target, from), table.descriptor());
                if (isInitial || isBackfilled) {
                    scans.add(new Frontier.Entry(table.primary().span(), shapeAt));
                }
            }
            return new Segment(from, spans, scans);
        });
    }

    private static void check(SchemaHistory.Event event, FeedPlan plan, Timestamp at) {
        String table = "\"" + event.before().name() + "\"";
        switch (event.kind()) {
            case DROPPED -> throw FeedErrors.terminal(table + " was dropped");
            case TRUNCATED -> throw FeedErrors.terminal(table + " was truncated");
            case COLUMNS, REKEYED -> {
                if (plan.options().schemaPolicy() == FeedOptions.SchemaPolicy.STOP) {
                    throw FeedErrors.terminal("schema change occurred at " + RowEncoding.text(at));
                }
            }
        }
    }

    /** The time at which the schema has the segment's shape. Events up to it lie behind. */
    Timestamp shapeAt() {
        return scans.isEmpty() ? from.next() : scans.getFirst().at();
    }

    /** Whether it begins with the feed's initial scan. */
    boolean isInitial() {
        return shapeAt().equals(from);
    }

    Segment part(List<Span> own) {
        return new Segment(from, own, scans);
    }

    void write(ByteWriter out) {
        out.timestamp(from)
                .list(spans, out::varSpan)
                .list(scans, scan -> out.varSpan(scan.span()).timestamp(scan.at()));
    }

    static Segment read(ByteReader in) {
        return new Segment(
                in.timestamp(),
                in.list(in::varSpan),
                in.list(() -> new Frontier.Entry(in.varSpan(), in.timestamp())));
    }
}
