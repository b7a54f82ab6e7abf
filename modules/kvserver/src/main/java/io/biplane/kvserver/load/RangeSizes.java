package io.biplane.kvserver.load;

import io.biplane.base.codec.DeclaredLength;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.storage.engine.Engine;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the ranges that have outgrown their {@code range_max_bytes}. Measuring a range is linear in
 * its size, so it is repeated only when the writes since could have taken the range over its limit.
 */
public final class RangeSizes {
    /** A range that was not split is measured again after it has grown by this part. Our choice. */
    private static final int GROWTH_DIVISOR = 16;

    private static final class Measured {
        final Span span;
        final long maxBytes;
        final Optional<Key> splitKey;

        /** What may still be written before the next measurement. */
        long slackBytes;

        Measured(Span span, long maxBytes, Optional<Key> splitKey, long slackBytes) {
            this.span = span;
            this.maxBytes = maxBytes;
            this.splitKey = splitKey;
            this.slackBytes = slackBytes;
        }
    }

    private final Engine engine;
    private final TreeMap<RangeId, Measured> byRange = new TreeMap<>();

    public RangeSizes(Engine engine) {
        this.engine = engine;
    }

    /** Counts a write that the leaseholder has proposed. */
    public void record(RangeId range, long bytes) {
        Measured known = byRange.get(range);
        if (known != null) {
            known.slackBytes -= bytes;
        }
    }

    /** Forgets a range whose lease is elsewhere, since its writes are not counted here. */
    public void forget(RangeId range) {
        byRange.remove(range);
    }

    /** Where to split a range that is too large. The key stays the same until the range changes. */
    public Optional<Key> splitKey(RangeDescriptor range, long maxBytes) {
        Measured known = byRange.get(range.id());
        if (known == null
                || !known.span.equals(range.span())
                || known.maxBytes != maxBytes
                || (known.splitKey.isEmpty() && known.slackBytes < 0)) {
            known = measure(range.span(), maxBytes);
            byRange.put(range.id(), known);
        }
        return known.splitKey;
    }

    private Measured measure(Span span, long maxBytes) {
        long bytes = bytes(span);
        return new Measured(
                span,
                maxBytes,
                bytes > maxBytes ? middle(span).filter(key -> !isPreloaded(key)) : Optional.empty(),
                Math.max(maxBytes - bytes, bytes / GROWTH_DIVISOR));
    }

    /** If the middle lies in a catalog, which stays whole, the user tables are split off. */
    private Optional<Key> middle(Span span) {
        return engine.middleKey(span).flatMap(middle -> {
            if (TenantKeys.isSplittable(middle)) {
                return Optional.of(middle);
            }
            return Optional.of(TenantKeys.table(
                            TenantKeys.owner(middle), TenantKeys.FIRST_USER_TABLE_ID))
                    .filter(key -> span.contains(key) && bytes(new Span(key, span.end())) > 0);
        });
    }

    /** A terabyte in ranges of the usual size would cost a run thousands of Raft groups. */
    private boolean isPreloaded(Key key) {
        return engine.export(List.of(Span.of(key)), List.of()).versions().stream()
                .anyMatch(version -> DeclaredLength.isPreloaded(version.value()));
    }

    private long bytes(Span span) {
        return engine.statistics(span, Timestamp.MAX).totalBytes();
    }
}
