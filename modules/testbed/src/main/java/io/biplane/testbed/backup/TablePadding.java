package io.biplane.testbed.backup;

import io.biplane.base.codec.DeclaredLength;
import io.biplane.base.key.Key;
import io.biplane.base.key.Padding;
import io.biplane.base.key.Span;
import io.biplane.sql.catalog.Partition;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.change.IndexSizes;
import io.biplane.storage.engine.Version;
import io.biplane.testbed.cluster.StoredTables;

import org.jspecify.annotations.NullMarked;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The {@link Padding} that gives a table its declared size. Indexes share the size as they share
 * the real rows' bytes, and the partitions of an index share it evenly. Each range's padding lies
 * between real entries, so that a range that is lost takes its part of the rows along.
 */
@NullMarked
public final class TablePadding {
    /** Our choice: a transfer of a range then has several parts to overlap. */
    private static final int PAIRS_PER_RANGE_MIN = 8;

    private final StoredTables stores;
    private final double rangeBytes;
    private final List<Key> splits = new ArrayList<>();
    private final List<Key> firstKeys = new ArrayList<>();
    private final List<Version> pairs = new ArrayList<>();

    /** @param rangeBytes what a range should hold; each partition of an index gets at least one */
    public TablePadding(StoredTables stores, StoredTable table, long bytes, double rangeBytes) {
        this.stores = stores;
        this.rangeBytes = rangeBytes;
        List<Double> relative = IndexSizes.relative(
                table,
                stores.values(table.primary().span()).entrySet().stream()
                        .limit(IndexSizes.SAMPLE_ROWS)
                        .map(row -> table.row(row.getKey(), row.getValue()))
                        .toList());
        double primaryBytes =
                bytes / (1 + relative.stream().mapToDouble(size -> size).sum());
        add(table.primary(), primaryBytes);
        for (int i = 0; i < relative.size(); i++) {
            if (relative.get(i) > 0) {
                add(table.secondary().get(i), primaryBytes * relative.get(i));
            }
        }
    }

    private void add(StoredIndex index, double bytes) {
        List<Span> parts = index.partitions().isEmpty()
                ? List.of(index.span())
                : index.partitions().stream().map(Partition::span).toList();
        parts.forEach(part -> add(part, bytes / parts.size()));
    }

    private void add(Span part, double bytes) {
        List<Key> entries = List.copyOf(stores.values(part).keySet());
        int ranges = (int) Math.max(1, Math.round(bytes / rangeBytes));
        int count = (int)
                Math.max(PAIRS_PER_RANGE_MIN, Math.ceil(bytes / ranges / DeclaredLength.BYTES_MAX));
        byte[] value = DeclaredLength.preloadedFiller(
                        (int) Math.max(DeclaredLength.FILLER_BYTES, bytes / ranges / count))
                .getBytes(StandardCharsets.US_ASCII);
        for (int range = 0; range < ranges; range++) {
            Key anchor =
                    entries.isEmpty() ? part.start() : entries.get(range * entries.size() / ranges);
            int group = firstKeys.size();
            firstKeys.add(Padding.key(anchor, group, 0));
            splits.add(range == 0 ? part.start() : firstKeys.getLast());
            for (int number = 0; number < count; number++) {
                pairs.add(Version.of(
                        Padding.key(anchor, group, number), PreloadedTable.WRITTEN_AT, value));
            }
        }
    }

    /** Where its ranges begin. */
    public List<Key> splits() {
        return splits;
    }

    /** The first key of padding in each of its ranges. */
    public List<Key> firstKeys() {
        return firstKeys;
    }

    /** Keys ascending. */
    public List<Version> pairs() {
        return pairs.stream().sorted(Comparator.comparing(Version::key)).toList();
    }
}
