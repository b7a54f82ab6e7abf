package io.biplane.kvserver.replica;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.feed.FeedSettings;
import io.biplane.kv.keys.KeyPrinter;
import io.biplane.kvserver.apply.RangeState;
import io.biplane.kvserver.command.ReplicatedCommand;
import io.biplane.kvserver.command.Trigger;
import io.biplane.kvserver.evaluate.Intent;
import io.biplane.kvserver.evaluate.Intents;
import io.biplane.kvserver.feed.Registration;
import io.biplane.settings.kv.Nanos;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The rangefeed registrations of one replica, and the requests that wait for their next pages. A
 * request that has waited is admitted again like a new one, so only a leaseholder answers it.
 */
@NullMarked
final class RangeFeeds {

    /** How often an idle range sends its resolved timestamp. */
    private static final Setting<Duration> REFRESH_INTERVAL = Setting.duration(
            "kv.rangefeed.closed_timestamp_refresh_interval", SettingScope.SYSTEM_VISIBLE);

    /** Stands in for a shorter interval or 0. Source: the side transport's default interval. */
    private static final long REFRESH_NANOS_MIN = 200 * Nanos.MILLIS;

    /** A registration without a request for so long is dropped. Our choice. */
    private static final long ABANDONED_NANOS = 60 * Nanos.SECONDS;

    /**
     * The same amid a catch-up scan, whose progress would be lost. On a narrow link, a page waits
     * behind those of all other ranges. Our choice; CockroachDB waits while the stream is open.
     */
    private static final long ABANDONED_SCAN_NANOS = 3_600 * Nanos.SECONDS;

    /** A registration between two pages. */
    private static final class Stream {
        private final Registration registration;
        private final long refreshAtNanos;
        private Optional<Replica.Execute> waiting = Optional.empty();

        Stream(Registration registration, long refreshAtNanos) {
            this.registration = registration;
            this.refreshAtNanos = refreshAtNanos;
        }

        boolean isDue(long nowNanos) {
            return registration.hasNews() || refreshAtNanos <= nowNanos;
        }

        long deadlineNanos() {
            long patienceNanos = registration.isScanning() ? ABANDONED_SCAN_NANOS : ABANDONED_NANOS;
            return waiting.isPresent() ? refreshAtNanos : refreshAtNanos + patienceNanos;
        }
    }

    private final ReplicaContext context;
    private final Closer closer;
    private final PinnedLocks pins;

    /** By the cursor of the last page. */
    private final TreeMap<TxnId, Stream> streams = new TreeMap<>();

    /** Requests whose registrations were dropped. */
    private final List<Replica.Execute> orphans = new ArrayList<>();

    RangeFeeds(ReplicaContext context, Closer closer, PinnedLocks pins) {
        this.pins = pins;
        this.context = context;
        this.closer = closer;
    }

    /** The answer to a request; empty if it waits here for its page. */
    Optional<BatchReply> evaluate(
            Replica.Execute execute, KvRequest.Feed feed, RangeState state, Requests.Host host) {
        if (!context.node().views().settings().value(FeedSettings.ENABLED)) {
            return Optional.of(
                    new BatchReply.Rejected("rangefeeds require the " + FeedSettings.ENABLED.name()
                            + " setting. Run SET CLUSTER SETTING " + FeedSettings.ENABLED.name()
                            + " = true in the system cluster"));
        }
        closer.start(host);
        Span range = state.descriptor().span();
        Optional<Key> beyond =
                range.contains(feed.span()) ? Optional.empty() : Optional.of(range.end());
        Span span = new Span(feed.span().start(), beyond.orElse(feed.span().end()));
        // Only the span was authorized, so the cursor must be one of that span.
        Optional<Stream> known = feed.cursor()
                .flatMap(cursor -> Optional.ofNullable(streams.get(cursor)))
                .filter(stream -> stream.registration.span().equals(span));
        if (known.isPresent()) {
            Stream stream = known.get();
            // The sender has given up on an earlier copy of this request.
            stream.waiting.ifPresent(earlier -> earlier.replyTo()
                    .tell(BatchAnswer.of(
                            earlier.requestId(),
                            new BatchReply.Unavailable("the request was repeated"))));
            if (!stream.isDue(context.nowNanos())) {
                stream.waiting = Optional.of(execute);
                return Optional.empty();
            }
            streams.remove(feed.cursor().orElseThrow());
        }
        Registration registration = known.map(stream -> stream.registration)
                .orElseGet(() -> new Registration(span, feed.after()));
        return Optional.of(
                failure(registration, feed, state).orElseGet(() -> page(registration, beyond)));
    }

    private static Optional<BatchReply> failure(
            Registration registration, KvRequest.Feed feed, RangeState state) {
        if ((registration.isCatchingUp() || registration.isHistoryChanged())
                && state.gcThreshold().isAfter(feed.after())) {
            return Optional.of(new BatchReply.BeforeGcThreshold(feed.after(), state.gcThreshold()));
        }
        return registration.isHistoryChanged()
                ? Optional.of(new BatchReply.Rejected("unexpected MVCC history mutation in span "
                        + KeyPrinter.print(registration.span())))
                : Optional.empty();
    }

    private BatchReply page(Registration registration, Optional<Key> beyond) {
        NodeViews views = context.node().views();
        Registration.Page page =
                registration.next(context.engine(), resolvable(registration.span()));
        TxnId cursor = context.node().ids().nextTxn();
        long refreshNanos = Math.max(
                REFRESH_NANOS_MIN, views.settings().value(REFRESH_INTERVAL).toNanos());
        streams.put(cursor, new Stream(registration, context.nowNanos() + refreshNanos));
        return new BatchReply.Ok(
                List.of(new KvResponse.FeedPage(
                        page.versions(), page.resolved(), beyond, cursor, page.keysRead())),
                views.clock().now());
    }

    /**
     * The closed timestamp, or less if a pinned lock or an intent below it may still become a
     * version. Such an intent is pushed, because its coordinator may be dead.
     */
    private Timestamp resolvable(Span span) {
        Timestamp closed = pins.resolvable(span, closedUpToNow());
        List<Intent> late = new Intents(context.engine(), context.range())
                .in(span).stream()
                        .filter(intent -> !intent.at().isAfter(closed))
                        .toList();
        Pushes.pushHolders(context, late, holder -> false);
        return late.stream()
                .map(intent -> Timestamp.of(intent.at().wallNanos() - 1))
                .min(Comparator.naturalOrder())
                .orElse(closed);
    }

    /** A consumer reads and fails over at resolved times, so they must not lie in the future. */
    private Timestamp closedUpToNow() {
        Timestamp closed = closer.closed();
        return closed.isSynthetic()
                ? Timestamp.of(closed.min(context.node().views().clock().peek()).wallNanos())
                : closed;
    }

    void onApplied(ReplicatedCommand command) {
        if (streams.isEmpty()) {
            return;
        }
        streams.values().forEach(stream -> stream.registration.onApplied(command.batch()));
        if (command.trigger() instanceof Trigger.Split split) {
            dropOutside(split.left().span());
        }
    }

    void onSnapshot(RangeState state) {
        streams.values().forEach(stream -> stream.registration.onGap());
        dropOutside(state.descriptor().span());
    }

    private void dropOutside(Span range) {
        for (Iterator<Stream> all = streams.values().iterator(); all.hasNext(); ) {
            Stream stream = all.next();
            if (!range.contains(stream.registration.span())) {
                stream.waiting.ifPresent(orphans::add);
                all.remove();
            }
        }
    }

    /** Ends the wait of the requests that have a page to get, or of all if the lease has gone. */
    List<Replica.Execute> takeDue(boolean holdsLease) {
        long nowNanos = context.nowNanos();
        List<Replica.Execute> due = new ArrayList<>(orphans);
        orphans.clear();
        streams.values()
                .removeIf(stream -> stream.waiting.isEmpty() && stream.deadlineNanos() <= nowNanos);
        for (Stream stream : streams.values()) {
            if (!holdsLease || stream.isDue(nowNanos)) {
                stream.waiting.ifPresent(due::add);
                stream.waiting = Optional.empty();
            }
        }
        return due;
    }

    boolean isEmpty() {
        return streams.isEmpty() && orphans.isEmpty();
    }

    long deadlineNanos() {
        long deadline = Long.MAX_VALUE;
        for (Stream stream : streams.values()) {
            deadline = Math.min(deadline, stream.deadlineNanos());
        }
        return deadline;
    }
}
