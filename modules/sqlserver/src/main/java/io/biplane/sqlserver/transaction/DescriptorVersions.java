package io.biplane.sqlserver.transaction;

import io.biplane.base.key.Key;
import io.biplane.kv.api.KvResponse.Row;
import io.biplane.sql.catalog.DescriptorCodec;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;

/**
 * The versions of descriptors, as one scan has read them. Immutable. Every SQL server makes one for
 * each phase of a schema change, so it searches the scan's rows and builds no index.
 */
@NullMarked
public final class DescriptorVersions {
    public static final DescriptorVersions NONE = new DescriptorVersions(List.of());

    private static final Comparator<Row> BY_KEY = Comparator.comparing(Row::key);

    private final List<Row> rows;

    /** Take precedence in {@link #of}. */
    private final SortedMap<Key, Long> kept;

    /** @param rows of descriptors, ordered by key */
    public DescriptorVersions(List<Row> rows) {
        this(List.copyOf(rows), Collections.emptySortedMap());
    }

    private DescriptorVersions(List<Row> rows, SortedMap<Key, Long> kept) {
        this.rows = rows;
        this.kept = kept;
    }

    /** As a transaction sees them that keeps older versions of some. */
    public DescriptorVersions keeping(SortedMap<Key, Long> versions) {
        return new DescriptorVersions(rows, versions);
    }

    /** Empty if there is no descriptor at {@code key}. */
    public OptionalLong of(Key key) {
        Long own = kept.get(key);
        if (own != null) {
            return OptionalLong.of(own);
        }
        int index = Collections.binarySearch(rows, new Row(key, new byte[0]), BY_KEY);
        return index < 0 ? OptionalLong.empty() : OptionalLong.of(version(rows.get(index)));
    }

    public DescriptorVersions without(List<Key> keys) {
        return keys.isEmpty()
                ? this
                : new DescriptorVersions(
                        rows.stream().filter(row -> !keys.contains(row.key())).toList());
    }

    /** The rows that {@code earlier} lacks, or has in another version. */
    public List<Row> changedSince(DescriptorVersions earlier) {
        List<Row> changed = new ArrayList<>();
        List<Row> old = earlier.rows;
        int next = 0;
        for (Row row : rows) {
            if (next < old.size() && old.get(next) == row) {
                next++;
                continue;
            }
            while (next < old.size() && old.get(next).key().compareTo(row.key()) < 0) {
                next++;
            }
            if (next < old.size() && isSame(old.get(next), row)) {
                next++;
            } else {
                changed.add(row);
            }
        }
        return changed;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DescriptorVersions that
                && rows.size() == that.rows.size()
                && changedSince(that).isEmpty();
    }

    @Override
    public int hashCode() {
        return rows.size();
    }

    private static boolean isSame(Row one, Row other) {
        return one.key().equals(other.key())
                && (one.value() == other.value() || version(one) == version(other));
    }

    private static long version(Row row) {
        return DescriptorCodec.version(row.value());
    }
}
