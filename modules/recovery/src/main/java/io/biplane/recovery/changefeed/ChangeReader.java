package io.biplane.recovery.changefeed;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.base.key.Padding;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kv.feed.FeedEvents;
import io.biplane.kv.feed.Frontier;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sqlserver.bulk.BulkKv;
import io.biplane.sqlserver.bulk.RangeFeed;
import io.biplane.sqlserver.context.ControlContext;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Turns a part of a segment into messages: its scans first, then its rangefeed. */
final class ChangeReader {
    /** CPU time of encoding a row. Our choice. */
    private static final long ROW_NANOS = 10_000;

    /**
     * The wait before each look at the rangefeed, so that changes share a read of the descriptors
     * and a request to the sink. Our choice.
     */
    private static final Duration LINGER = Duration.ofMillis(250);

    /**
     * @param resolved all versions up to it are in this batch or an earlier one; zero during a scan
     * @param isLast whether the segment ends at {@code resolved}
     */
    record Batch(List<FeedMessage> messages, Timestamp resolved, boolean isLast) {}

    private final ControlContext context;
    private final FeedPlan plan;
    private final Segment segment;
    private final boolean hasDiff;
    private final SchemaHistory history;
    private final EarlierVersions earlier;
    private final Frontier frontier;
    private final List<Span> unscanned = new ArrayList<>();

    /** By the start of the table's span. */
    private final TreeMap<Key, FeedPlan.Target> targets = new TreeMap<>();

    /** The last one used, by table id. */
    private final TreeMap<Long, Encoding> encodings = new TreeMap<>();

    private Optional<RangeFeed> feed = Optional.empty();

    private record Encoding(long version, RowEncoding rows) {}

    ChangeReader(ControlContext context, FeedPlan plan, Segment segment) {
        this.context = context;
        this.plan = plan;
        this.segment = segment;
        this.hasDiff = plan.options().hasDiff();
        this.history = new SchemaHistory(context, plan);
        this.earlier = new EarlierVersions(context.kv());
        this.frontier = Frontier.of(segment.spans(), segment.from());
        Key prefix = TenantKeys.prefix(context.server().tenant());
        plan.targets()
                .forEach(target ->
                        targets.put(KeyEncoding.tablePrefix(prefix, target.id()), target));
        segment.spans().stream()
                .filter(span ->
                        segment.scans().stream().anyMatch(scan -> scan.span().overlaps(span)))
                .forEach(unscanned::add);
    }

    /** One call at a time, and none after a failure or the last batch. */
    Promise<Batch> next() {
        return history.readUpTo(segment.from())
                .andThen(() -> history.readUpTo(segment.shapeAt()))
                .andThen(() -> !unscanned.isEmpty()
                        ? scan()
                        : last().isAfter(segment.from())
                                ? follow()
                                : Promise.ready(batch(List.of())));
    }

    void close() {
        feed.ifPresent(RangeFeed::close);
    }

    /** The end of the segment, as far as the schema is known. */
    private Timestamp last() {
        return history.eventAfter(segment.shapeAt())
                .map(Timestamp::previous)
                .orElse(Timestamp.MAX)
                .min(plan.last());
    }

    private Batch batch(List<FeedMessage> messages) {
        context.server().services().charge(ROW_NANOS * messages.size());
        Timestamp resolved = frontier.min().min(history.known()).min(last());
        return unscanned.isEmpty()
                ? new Batch(messages, resolved, resolved.equals(last()))
                : new Batch(messages, Timestamp.ZERO, false);
    }

    private Promise<Batch> scan() {
        Timestamp at = segment.shapeAt();
        return context.bulk()
                .exportPage(unscanned.getFirst(), BulkKv.Window.at(at), BulkKv.PAGE_BYTES)
                .map(page -> {
                    unscanned.removeFirst();
                    page.resume().ifPresent(unscanned::addFirst);
                    return batch(page.versions().stream()
                            .filter(row -> !Padding.isKey(row.key()))
                            .flatMap(row -> encode(
                                    FeedMessage.Kind.SCAN,
                                    new KeyVersion(row.key(), at, row.value()),
                                    row.value().filter(_ -> hasDiff && !segment.isInitial()))
                                    .stream())
                            .toList());
                });
    }

    private Promise<Batch> follow() {
        RangeFeed open =
                feed.orElseGet(() -> context.bulk().feed(frontier.entries(), context.timers()));
        feed = Optional.of(open);
        return context.timers()
                .sleep(LINGER)
                .andThen(open::next)
                .flatMap(events -> readSchema(events).andThen(() -> encode(events)));
    }

    /** The versions of a global table lie in the future, where the schema is not settled yet. */
    private Promise<Unit> readSchema(FeedEvents events) {
        HybridClock clock = context.server().clock();
        Timestamp newest = events.versions().stream()
                .map(KeyVersion::at)
                .reduce(Timestamp.ZERO, Timestamp::max);
        return Async.during(
                        () -> newest.isAfter(clock.now()),
                        () -> context.timers()
                                .sleep(Duration.ofNanos(Math.max(
                                                0,
                                                newest.wallNanos()
                                                        - clock.peek().wallNanos())
                                        + 1)))
                .andThen(() -> history.readUpTo(clock.now()));
    }

    private Promise<Batch> encode(FeedEvents events) {
        Timestamp resolved = frontier.min().min(history.known());
        Timestamp last = last();
        List<KeyVersion> versions = events.versions().stream()
                .filter(version -> !Padding.isKey(version.key())
                        && version.at().isAfter(resolved)
                        && !version.at().isAfter(last))
                .sorted(Comparator.comparing(KeyVersion::at))
                .toList();
        return (hasDiff ? earlier.add(versions, resolved) : Promise.done()).map(_ -> {
            events.resolved()
                    .forEach(entry ->
                            frontier.forward(entry.span(), entry.at().min(history.known())));
            return batch(versions.stream()
                    .flatMap(version -> encode(
                            version.value().isPresent()
                                    ? FeedMessage.Kind.WRITE
                                    : FeedMessage.Kind.DELETE,
                            version,
                            hasDiff ? earlier.before(version) : Optional.empty())
                            .stream())
                    .toList());
        });
    }

    private Optional<FeedMessage> encode(
            FeedMessage.Kind kind, KeyVersion version, Optional<byte[]> before) {
        FeedPlan.Target target = targets.floorEntry(version.key()).getValue();
        try {
            Optional<String> old = before.map(
                    value -> encodingBefore(target, version.at()).json(version.key(), value));
            return encoding(target, version.at()).message(kind, target.topic(), version, old);
        } catch (SqlException failure) {
            throw FeedErrors.terminal(failure.error().message());
        }
    }

    /** A key cannot be read by the descriptor of another primary index. */
    private RowEncoding encodingBefore(FeedPlan.Target target, Timestamp at) {
        boolean isSameKey = history.descriptor(target, at.previous()).primaryIndexId()
                == history.descriptor(target, at).primaryIndexId();
        return encoding(target, isSameKey ? at.previous() : at);
    }

    private RowEncoding encoding(FeedPlan.Target target, Timestamp at) {
        long version = history.descriptor(target, at).version();
        Encoding known = encodings.get(target.id());
        if (known == null || known.version() != version) {
            known = new Encoding(version, new RowEncoding(history.table(target, at), plan));
            encodings.put(target.id(), known);
        }
        return known.rows();
    }
}
