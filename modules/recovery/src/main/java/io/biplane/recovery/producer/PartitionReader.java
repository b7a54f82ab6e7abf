package io.biplane.recovery.producer;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.feed.FeedEvents;
import io.biplane.kv.feed.Frontier;
import io.biplane.sql.error.SqlError;
import io.biplane.sqlserver.bulk.BulkKv;
import io.biplane.sqlserver.bulk.RangeFeed;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.transaction.KvPort;

import java.util.List;

/** Reads a partition: the initial scan of the spans that need it, then a rangefeed of all. */
final class PartitionReader {
    private final ControlContext context;
    private final Timestamp start;
    /** The time up to which each span has been read; zero until it is scanned. */
    private final Frontier read;

    /** Open during the scan too: a range with a feed records a clear of rows that were scanned. */
    private final RangeFeed feed;

    PartitionReader(ControlContext context, Timestamp start, List<Frontier.Entry> spans) {
        this.context = context;
        this.start = start;
        this.read = new Frontier(spans);
        this.feed = context.bulk()
                .feed(read.entries().stream().map(this::afterScan).toList(), context.timers());
    }

    private Frontier.Entry afterScan(Frontier.Entry entry) {
        return entry.at().isZero() ? new Frontier.Entry(entry.span(), start) : entry;
    }

    /** The time up to which all spans have been read; zero during the initial scan. */
    Timestamp resolved() {
        return read.min();
    }

    /** One call at a time. */
    Promise<FeedEvents> next() {
        return (resolved().isZero() ? scan() : feed.next())
                .then(events ->
                        events.resolved().forEach(entry -> read.forward(entry.span(), entry.at())))
                .recover(
                        SqlError.class,
                        error -> Promise.failed(
                                isHistoryGone(error)
                                        ? ProducerJobs.lost(error.message()).error()
                                        : error));
    }

    private Promise<FeedEvents> scan() {
        Span unscanned = read.entries().stream()
                .filter(entry -> entry.at().isZero())
                .findFirst()
                .orElseThrow()
                .span();
        return context.bulk()
                .exportPage(unscanned, BulkKv.Window.at(start), BulkKv.PAGE_BYTES)
                .map(page -> new FeedEvents(
                        page.versions(), List.of(new Frontier.Entry(page.covered(), start))));
    }

    private static boolean isHistoryGone(SqlError error) {
        return KvPort.isBeforeGcThreshold(error)
                || error.message().contains("MVCC history mutation");
    }

    void close() {
        feed.close();
    }
}
