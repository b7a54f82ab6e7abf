package io.biplane.kvserver.lock;

import io.biplane.base.id.RangeId;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Carries locks from a range that has split to the new range's replica on the same store. */
public final class SplitLocks {
    private final Map<RangeId, LockTable> tables = new TreeMap<>();

    public void put(RangeId right, LockTable table) {
        tables.put(right, table);
    }

    public Optional<LockTable> take(RangeId right) {
        return Optional.ofNullable(tables.remove(right));
    }
}
