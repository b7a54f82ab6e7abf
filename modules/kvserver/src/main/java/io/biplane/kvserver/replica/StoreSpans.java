package io.biplane.kvserver.replica;

import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.RangeDescriptor;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.TreeMap;

/**
 * Which replica owns which keys in a store's engine. Owners never overlap, so a replica may clear
 * or replace its own span without harm to another. Shared by the store's replicas, like the engine.
 *
 * <p>A replica that has not applied a split still owns both halves. A snapshot of the right half is
 * dropped until the left replica has caught up or left. Source: CockroachDB
 * {@code checkSnapshotOverlapLocked}.
 */
@NullMarked
public final class StoreSpans {
    /**
     * @param isStored false while the span is only reserved for a snapshot that is not installed
     *     yet
     */
    private record Owner(RangeId range, Span span, boolean isStored) {}

    private final TreeMap<RangeId, Owner> byRange = new TreeMap<>();
    private final TreeMap<Key, Owner> byStart = new TreeMap<>();

    /** Records that the engine holds the range with this span. */
    public void hold(RangeDescriptor range) {
        put(new Owner(range.id(), range.span(), true));
    }

    /** Whether the engine holds a state of the range. */
    public boolean holds(RangeId range) {
        Owner owner = byRange.get(range);
        return owner != null && owner.isStored();
    }

    /** Frees the range's span, whether it was held or reserved. */
    public void release(RangeId range) {
        Owner owner = byRange.remove(range);
        if (owner != null) {
            byStart.remove(owner.span().start());
        }
    }

    /**
     * Reserves a span for the first snapshot of a replica.
     *
     * @return the range that is in the way, in which case nothing is reserved. It is the same range
     *     if a split has just created its state
     */
    Optional<RangeId> reserve(RangeDescriptor range) {
        if (holds(range.id())) {
            return Optional.of(range.id());
        }
        Span span = range.span();
        for (Owner other : byStart.headMap(span.end(), false).descendingMap().values()) {
            if (!other.span().overlaps(span)) {
                break;
            }
            if (!other.range().equals(range.id())) {
                return Optional.of(other.range());
            }
        }
        // An earlier snapshot may still be installed first; it ends at the same key or a later one.
        Owner earlier = byRange.get(range.id());
        if (earlier == null || !earlier.span().contains(span)) {
            put(new Owner(range.id(), span, false));
        }
        return Optional.empty();
    }

    /** Frees a reservation whose snapshot Raft has ignored. */
    void cancelReservation(RangeId range) {
        if (!holds(range)) {
            release(range);
        }
    }

    private void put(Owner owner) {
        release(owner.range());
        byRange.put(owner.range(), owner);
        byStart.put(owner.span().start(), owner);
    }
}
