package io.biplane.kvserver.evaluate;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.storage.engine.Changes;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.ScanLimits;
import io.biplane.storage.engine.Version;
import io.biplane.storage.engine.WriteBatch;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates one page of a {@link KvRequest.Paged} request: the part that lies in one range.
 *
 * <p>Source: CockroachDB's {@code Export}, {@code AddSSTable}, {@code RevertRange} and
 * {@code ClearRange} commands.
 */
@NullMarked
final class Pages {
    /** Keys that one page of an export examines. Our choice: 2 ms of the replica's time. */
    private static final int EXPORT_KEYS_MAX = 2_000;

    /** Our choice: the size of a page of an export. */
    private static final ScanLimits REVERT_PAGE = new ScanLimits(EXPORT_KEYS_MAX, 128 * 1024);

    private final Engine engine;
    private final KvRequest.Paged request;

    /** The request's span, up to the end of the range. */
    private final Span span;

    /** The end of the range, if the request goes beyond it. */
    private final Optional<Key> beyond;

    Pages(Engine engine, KvRequest.Paged request, Span range) {
        this.engine = engine;
        this.request = request;
        Span asked = request.span();
        this.beyond = range.contains(asked) ? Optional.empty() : Optional.of(range.end());
        this.span = new Span(asked.start(), beyond.orElse(asked.end()));
    }

    Span span() {
        return span;
    }

    KvResponse.Progress done() {
        return new KvResponse.Progress(beyond);
    }

    KvResponse.Versions export(KvRequest.Export export, Timestamp upTo, Timestamp gcThreshold) {
        Changes changes = engine.changes(
                span,
                export.after(),
                upTo,
                export.allRevisions(),
                new ScanLimits(EXPORT_KEYS_MAX, Math.max(1, export.maxBytes())));
        boolean wantsDeletes = export.allRevisions() || !export.after().isZero();
        List<KeyVersion> versions = new ArrayList<>(changes.versions().size());
        for (Version version : changes.versions()) {
            if (wantsDeletes || !version.tombstone()) {
                versions.add(new KeyVersion(version.key(), version.at(), valueOf(version)));
            }
        }
        return new KvResponse.Versions(
                versions, changes.resume().or(() -> beyond), gcThreshold, changes.keysRead());
    }

    /** Adds a delete of each live key to {@code effect}, for a page of keys. */
    KvResponse.Progress deleteAll(Timestamp at, WriteBatch.Builder effect) {
        Changes newest =
                engine.changes(span, Timestamp.ZERO, at, false, ScanLimits.rows(EXPORT_KEYS_MAX));
        newest.versions().stream()
                .filter(version -> !version.tombstone())
                .forEach(version -> effect.delete(version.key(), at));
        return new KvResponse.Progress(newest.resume().or(() -> beyond));
    }

    /** Adds the removal of a page of versions to {@code effect}. */
    KvResponse.Progress revert(KvRequest.Revert revert, WriteBatch.Builder effect) {
        Changes later = engine.changes(span, revert.to(), Timestamp.MAX, true, REVERT_PAGE);
        later.versions().forEach(version -> effect.remove(version.key(), version.at()));
        return new KvResponse.Progress(later.resume().or(() -> beyond));
    }

    /** The highest timestamp that the request brings with it, or zero. */
    Timestamp newestTimestamp() {
        Timestamp newest = Timestamp.ZERO;
        if (request instanceof KvRequest.Ingest ingest && ingest.keepsTimestamps()) {
            for (KeyVersion version : ingest.versions()) {
                newest = newest.max(version.at());
            }
        }
        return newest;
    }

    /**
     * Adds the versions that are missing to {@code effect}, or returns the first conflict. A delete
     * counts as another version, so a late repetition cannot bring back a row.
     */
    Optional<BatchReply> ingest(
            KvRequest.Ingest ingest, Timestamp writeAt, WriteBatch.Builder effect) {
        for (KeyVersion version : ingest.versions()) {
            Key key = version.key();
            if (!span.contains(key)) {
                break;
            }
            Timestamp at = ingest.keepsTimestamps() ? version.at() : writeAt;
            Optional<Version> present = ingest.keepsTimestamps()
                    ? engine.versionAt(key, at).filter(found -> found.at().equals(at))
                    : engine.newest(key);
            if (present.isEmpty()) {
                version.value()
                        .ifPresentOrElse(
                                value -> effect.put(key, at, value), () -> effect.delete(key, at));
            } else if (!Arrays.equals(
                    valueOf(present.get()).orElse(null), version.value().orElse(null))) {
                return Optional.of(new BatchReply.ConditionFailed(key, valueOf(present.get())));
            }
        }
        return Optional.empty();
    }

    private static Optional<byte[]> valueOf(Version version) {
        return version.tombstone() ? Optional.empty() : Optional.of(version.value());
    }
}
