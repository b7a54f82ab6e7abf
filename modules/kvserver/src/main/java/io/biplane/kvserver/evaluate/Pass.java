package io.biplane.kvserver.evaluate;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KnownRows;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.ScanLimits;
import io.biplane.storage.engine.ScanResult;
import io.biplane.storage.engine.Version;
import io.biplane.storage.engine.WriteBatch;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One batch on its way through its requests, in order: what it has answered, seen and written so
 * far. Lives for one evaluation.
 */
final class Pass {
    /** A scan's page ends here. Our choice: a quarter of a second of a disk's time. */
    private static final long SCAN_BYTES_MAX = 32L << 20;

    private final Engine engine;
    private final Timestamp readAt;
    private final Timestamp uncertainTo;
    /** A refresh fails on versions up to here: the batch's time, or any if it writes now. */
    private final Timestamp refreshTo;

    /** The batch's own writes; empty for a delete. Later requests of the batch see them. */
    private final TreeMap<Key, Optional<byte[]>> written = new TreeMap<>();

    private final List<KvResponse> responses = new ArrayList<>();
    private final List<Span> seen = new ArrayList<>();
    private final List<Span> checked = new ArrayList<>();

    Pass(Engine engine, Timestamp readAt, Timestamp uncertainTo, Timestamp refreshTo) {
        this.engine = engine;
        this.readAt = readAt;
        this.uncertainTo = uncertainTo;
        this.refreshTo = refreshTo;
    }

    List<KvResponse> responses() {
        return responses;
    }

    /** Spans read at the read time. */
    List<Span> seen() {
        return seen;
    }

    /** Spans whose newest state the batch relied on. */
    List<Span> checked() {
        return checked;
    }

    /** The batch's writes; empty for a delete. */
    Map<Key, Optional<byte[]>> written() {
        return written;
    }

    WriteBatch.Builder effect(Timestamp writeAt) {
        WriteBatch.Builder effect = WriteBatch.builder();
        written.forEach((key, value) -> {
            if (value.isPresent()) {
                effect.put(key, writeAt, value.get());
            } else {
                effect.delete(key, writeAt);
            }
        });
        return effect;
    }

    /** Does one request; the failure ends the batch. */
    Optional<BatchReply> run(KvRequest request) {
        return switch (request) {
            case KvRequest.Get(Key key) -> get(key);
            case KvRequest.Scan scan -> scan(scan);
            case KvRequest.Refresh refresh -> refresh(refresh);
            case KvRequest.Put(Key key, byte[] value) -> put(key, Optional.of(value));
            case KvRequest.Delete(Key key) -> put(key, Optional.empty());
            case KvRequest.PutIfAbsent(Key key, byte[] value) -> putIf(key, null, value);
            case KvRequest.ConditionalPut(Key key, byte[] expected, byte[] value) ->
                putIf(key, expected, value);
            case KvRequest.Admin _,
                    KvRequest.RangeStats _,
                    KvRequest.OfTxn _,
                    KvRequest.OfLocks _,
                    KvRequest.Paged _ ->
                throw new InvariantViolation(
                        "a request that must be alone is evaluated with others");
        };
    }

    /** @param expected null if the key must have no value */
    private Optional<BatchReply> putIf(Key key, byte @Nullable [] expected, byte[] value) {
        Optional<byte[]> actual = newest(key);
        return Arrays.equals(actual.orElse(null), expected)
                ? put(key, Optional.of(value))
                : Optional.of(new BatchReply.ConditionFailed(
                        key,
                        actual,
                        engine.newestTimestamp(key)
                                .filter(Timestamp::isSynthetic)
                                .orElse(Timestamp.ZERO)));
    }

    private Optional<BatchReply> done(KvResponse response) {
        responses.add(response);
        return Optional.empty();
    }

    private Optional<BatchReply> put(Key key, Optional<byte[]> value) {
        written.put(key, value);
        return done(KvResponse.Done.INSTANCE);
    }

    /** What a conditional write compares with: the newest state, whatever the read time. */
    private Optional<byte[]> newest(Key key) {
        checked.add(Span.of(key));
        if (written.containsKey(key)) {
            return written.get(key);
        }
        return engine.newest(key).filter(found -> !found.tombstone()).map(Version::value);
    }

    private Optional<BatchReply> get(Key key) {
        if (written.containsKey(key)) {
            return done(new KvResponse.Value(written.get(key)));
        }
        if (uncertainTo.isAfter(readAt) && engine.changed(key, readAt, uncertainTo)) {
            return Optional.of(new BatchReply.Uncertain(versionTime(key)));
        }
        seen.add(Span.of(key));
        return done(new KvResponse.Value(engine.get(key, readAt).map(Version::value)));
    }

    private Timestamp versionTime(Key key) {
        return engine.versionAt(key, uncertainTo)
                .map(Version::at)
                .orElseThrow(() -> new InvariantViolation("a changed key without a version"));
    }

    private Optional<BatchReply> scan(KvRequest.Scan scan) {
        Span span = scan.span();
        NavigableMap<Key, Optional<byte[]>> own =
                written.subMap(span.start(), true, span.end(), false);
        Optional<KvResponse> delta = scan.known().flatMap(known -> delta(span, known));
        if (delta.isPresent()) {
            return onScanned(span, delta.get());
        }
        ScanLimits limits = new ScanLimits((long) scan.maxRows() + own.size(), SCAN_BYTES_MAX);
        ScanResult found = scan.reverse()
                ? engine.scanReverse(span, readAt, limits)
                : engine.scan(span, readAt, limits);
        KvResponse.Rows rows = ScanMerge.merge(scan, found, own);
        return onScanned(ScanMerge.scanned(scan, rows), rows);
    }

    private Optional<KvResponse> delta(Span span, KnownRows known) {
        return engine.delta(span, known.at(), known.digest(), readAt).map(delta -> {
            List<KvResponse.Row> rows = new ArrayList<>();
            List<Key> removed = new ArrayList<>();
            for (Version version : delta.versions()) {
                if (version.tombstone()) {
                    removed.add(version.key());
                } else {
                    rows.add(new KvResponse.Row(version.key(), version.value()));
                }
            }
            return new KvResponse.Delta(rows, removed, new KnownRows(readAt, delta.digest()));
        });
    }

    private Optional<BatchReply> onScanned(Span scanned, KvResponse rows) {
        if (uncertainTo.isAfter(readAt)) {
            Optional<Key> changed = engine.firstChanged(scanned, readAt, uncertainTo);
            if (changed.isPresent()) {
                return Optional.of(new BatchReply.Uncertain(versionTime(changed.get())));
            }
        }
        seen.add(scanned);
        return done(rows);
    }

    private Optional<BatchReply> refresh(KvRequest.Refresh refresh) {

        if (!refreshTo.isAfter(refresh.since())) {
            return done(KvResponse.Done.INSTANCE); // the transaction was not pushed
        }
        Optional<Key> changed = engine.firstChanged(refresh.span(), refresh.since(), refreshTo);
        if (changed.isPresent()) {
            Timestamp at = engine.newestTimestamp(changed.get()).orElse(Timestamp.ZERO);
            return Optional.of(new BatchReply.RefreshFailed(changed.get(), at));
        }
        checked.add(refresh.span());
        return done(KvResponse.Done.INSTANCE);
    }
}
