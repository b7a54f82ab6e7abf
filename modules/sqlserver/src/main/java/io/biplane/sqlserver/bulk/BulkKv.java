package io.biplane.sqlserver.bulk;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Sleeper;
import io.biplane.base.async.Unit;
import io.biplane.base.id.TenantId;
import io.biplane.base.invariant.Invariant;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.feed.Frontier;
import io.biplane.kv.keys.KeyPrinter;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.transaction.KvPort;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Exports, ingests, reverts and clears spans of any number of ranges, a page at a time. The system
 * cluster may name any span, and a virtual cluster only its own.
 */
public final class BulkKv {
    /** A page that keeps a replica busy for about a millisecond. Our choice. */
    public static final int PAGE_BYTES = 128 * 1024;

    /** Our choice. The KV client has retried for its whole patience before each one fails. */
    private static final int ATTEMPTS_MAX = 3;

    /**
     * The versions above {@code after} and at or below {@code upTo}, deletes included. Both bounds
     * must be at or above the GC threshold, unless {@code after} is zero.
     *
     * @param allRevisions all of them rather than the newest of each key
     */
    public record Window(Timestamp after, Timestamp upTo, boolean allRevisions) {
        /** The rows that a read at that time sees, without deletes. */
        public static Window at(Timestamp time) {
            return new Window(Timestamp.ZERO, time, false);
        }
    }

    /**
     * A part of an export, from one range.
     *
     * @param versions keys ascending, and the newest version of a key first; may be empty
     * @param covered the keys for which the page is complete
     * @param resume the rest of the span
     * @param gcThreshold versions that were overwritten before it may be missing
     */
    public record Page(
            List<KeyVersion> versions,
            Span covered,
            Optional<Span> resume,
            Timestamp gcThreshold) {}

    private final KvPort kv;

    public BulkKv(KvPort kv) {
        this.kv = kv;
    }

    /** Whether an operation failed because a range did not answer, so that it may be repeated. */
    public static boolean isTransient(SqlError error) {
        return KvPort.isUnavailable(error)
                || error.state() == SqlState.STATEMENT_COMPLETION_UNKNOWN;
    }

    /** The first page of a span. No write can appear in it at or below the window's end later. */
    public Promise<Page> exportPage(Span span, Window window, int maxBytes) {
        KvRequest.Export export =
                new KvRequest.Export(span, window.after(), window.allRevisions(), maxBytes);
        return send(() -> kv.export(export, window.upTo())).map(response -> {
            KvResponse.Versions page = (KvResponse.Versions) response;
            return new Page(
                    page.versions(),
                    new Span(span.start(), page.resume().orElse(span.end())),
                    page.resume().map(key -> new Span(key, span.end())),
                    page.gcThreshold());
        });
    }

    /** Passes all pages of a span to {@code consumer} in order, and waits for it after each. */
    public Promise<Unit> export(Span span, Window window, Function<Page, Promise<?>> consumer) {
        return Async.pages(
                span,
                rest -> exportPage(rest, window, PAGE_BYTES)
                        .flatMap(page -> consumer.apply(page).map(_ -> page.resume())));
    }

    /** Opens a rangefeed that delivers the versions of each span above the span's own time. */
    public RangeFeed feed(List<Frontier.Entry> spans, Sleeper timers) {
        return new RangeFeed(kv, timers, spans);
    }

    public Promise<Long> fingerprint(Span span, Window window, Fingerprint.Mode mode) {
        Fingerprint fingerprint = new Fingerprint(mode);
        return export(span, window, page -> {
                    page.versions().forEach(fingerprint::add);
                    return Promise.done();
                })
                .map(done -> fingerprint.value());
    }

    /**
     * Writes new keys at the present time, so that a later incremental backup includes them. A key
     * that has the same value is skipped; one with any other version fails with 23505.
     *
     * @param versions keys strictly ascending; their timestamps are ignored
     */
    public Promise<Unit> ingest(List<KeyVersion> versions) {
        return ingest(versions, page -> write(new KvRequest.Ingest(page, false), 0));
    }

    /**
     * Writes versions at their own timestamps, which only the system cluster may do. Another value
     * at the same key and timestamp fails with 23505.
     *
     * @param versions in the order of an export
     * @param epoch fails if a range is fenced at a higher one
     */
    public Promise<Unit> ingestHistory(List<KeyVersion> versions, long epoch) {
        return ingest(versions, page -> write(new KvRequest.Ingest(page, true), epoch));
    }

    private static Promise<Unit> ingest(
            List<KeyVersion> all, Function<List<KeyVersion>, Promise<Optional<Key>>> writer) {
        return all.isEmpty()
                ? Promise.done()
                : Async.pages(0, from -> ingestPage(all, from, writer));
    }

    private static Promise<Optional<Integer>> ingestPage(
            List<KeyVersion> all,
            int from,
            Function<List<KeyVersion>, Promise<Optional<Key>>> writer) {
        int to = from;
        for (long bytes = 0; to < all.size() && bytes < PAGE_BYTES; to++) {
            bytes += all.get(to).bytes();
        }
        List<KeyVersion> page = all.subList(from, to);
        return writer.apply(page).map(resume -> {
            int done = resume.isEmpty()
                    ? page.size()
                    : (int) page.stream()
                            .takeWhile(version -> version.key().compareTo(resume.get()) < 0)
                            .count();
            return Optional.of(from + done).filter(next -> next < all.size());
        });
    }

    /**
     * Fences all ranges of a virtual cluster. When it completes, none of its own writes, no ingest
     * of history and no revert with a lower epoch can take effect. It may be repeated or come late.
     */
    public Promise<Unit> fence(TenantId tenant, long epoch) {
        Invariant.check(!tenant.isSystem(), "the system cluster is to be fenced");
        return fence(TenantKeys.span(tenant), epoch);
    }

    /** The same for the ranges of a part of its keys. */
    public Promise<Unit> fence(Span part, long epoch) {
        return Async.pages(
                part,
                span -> write(new KvRequest.Fence(span, epoch), 0)
                        .map(resume -> resume.map(key -> new Span(key, span.end()))));
    }

    /** Whether an ingest or a revert failed because of a higher fence, which is permanent. */
    public static boolean isFenced(SqlError error) {
        return error.message().startsWith(KvRequest.Fence.REFUSAL);
    }

    /**
     * Removes the versions above {@code to} from the first page of a span. Fails if {@code to} is
     * below the GC threshold, or if the range is fenced above {@code epoch}.
     *
     * @param historyFrom reads of earlier times fail afterwards; may be zero
     * @return the rest of the span
     */
    public Promise<Optional<Span>> revertPage(
            Span span, Timestamp to, Timestamp historyFrom, long epoch) {
        return write(new KvRequest.Revert(span, to, historyFrom), epoch)
                .map(resume -> resume.map(key -> new Span(key, span.end())));
    }

    /**
     * Reverts a whole span to before its first version. Unlike {@link #clear}, a fence stops it.
     */
    public Promise<Unit> removeAll(Span span, long epoch) {
        return Async.pages(span, rest -> revertPage(rest, Timestamp.ZERO, Timestamp.ZERO, epoch));
    }

    /** Removes a span with its history at once. For data that no reader has seen. */
    public Promise<Unit> clear(Span span) {
        return clearFrom(span, Timestamp.ZERO, false).unit();
    }

    /**
     * Removes dropped data from the ranges whose GC threshold has reached {@code droppedAt}. It
     * therefore honours the TTL and protected timestamps, and no read of the past misses a row.
     *
     * @return false if a range has not got there yet
     */
    public Promise<Boolean> clearIfCollected(Span span, Timestamp droppedAt) {
        return clearFrom(span, droppedAt, false);
    }

    /**
     * The same for a dropped virtual cluster. Reads of its past then fail, and so does a rangefeed,
     * which would otherwise empty a standby.
     */
    public Promise<Boolean> clearTenantIfCollected(TenantId tenant, Timestamp droppedAt) {
        Invariant.check(!tenant.isSystem(), "the system cluster is to be cleared");
        return clearFrom(TenantKeys.span(tenant), droppedAt, true);
    }

    /** Removes a virtual cluster's data at once, even if protected. Reads of its past then fail. */
    public Promise<Unit> clearTenant(TenantId tenant) {
        Invariant.check(!tenant.isSystem(), "the system cluster is to be cleared");
        return clearFrom(TenantKeys.span(tenant), Timestamp.ZERO, true).unit();
    }

    private Promise<Boolean> clearFrom(
            Span span, Timestamp collectedUpTo, boolean raisesThreshold) {
        return Async.loop(
                span,
                rest -> write(new KvRequest.Clear(rest, collectedUpTo, raisesThreshold), 0)
                        .map(resume -> resume.isEmpty() || resume.get().equals(rest.start())
                                ? Async.end(resume.isEmpty())
                                : Async.again(new Span(resume.get(), rest.end()))));
    }

    private Promise<Optional<Key>> write(KvRequest request, long epoch) {
        return send(() -> kv.sendWithEpoch(request, epoch))
                .map(response -> ((KvResponse.Progress) response).resume());
    }

    private static Promise<KvResponse> send(Supplier<Promise<BatchReply>> request) {
        return Async.retry(
                ATTEMPTS_MAX,
                SqlError.class,
                BulkKv::isTransient,
                _ -> request.get().map(BulkKv::response));
    }

    private static KvResponse response(BatchReply reply) {
        if (reply instanceof BatchReply.ConditionFailed failed) {
            throw new SqlException(
                    SqlState.UNIQUE_VIOLATION,
                    "ingested key collides with an existing one: "
                            + KeyPrinter.print(failed.key()));
        }
        return KvPort.responses(reply).get(0);
    }
}
