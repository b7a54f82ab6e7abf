package io.biplane.sql.change;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.Partition;
import io.biplane.sql.catalog.Reference;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.types.KeyWriter;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The child's side of a foreign key. It finds the rows that reference given values, in the index
 * that begins with most of the key's columns. Without such an index it scans the table, once for
 * all the values.
 */
@NullMarked
final class ReferencingRows {
    /** Our choice: a request stays in the tens of kilobytes. */
    private static final int SPANS_MAX = 256;

    /** Rows in one reply. Our choice: as the largest page of a query's scan. */
    private static final int ROWS_MAX = 4_096;

    private final List<Integer> ordinals;
    private final StoredIndex index;

    ReferencingRows(Reference reference, StoredTable child) {
        this.ordinals = reference.childOrdinals();
        StoredIndex best = child.primary();
        for (int i = 0; i < child.secondary().size(); i++) {
            IndexDescriptor described = child.descriptor().indexes().get(i);
            StoredIndex other = child.secondary().get(i);
            if (described.isReadable()
                    && !described.options().isInverted()
                    && described.predicateSql().isEmpty()
                    && ordinals.stream().allMatch(other::holds)
                    && prefixLength(other, ordinals) > prefixLength(best, ordinals)) {
                best = other;
            }
        }
        this.index = best;
    }

    /** How many key columns after the region and the shard are the foreign key's. */
    private static int prefixLength(StoredIndex index, List<Integer> ordinals) {
        int end = index.firstSearched();
        while (end < index.keyLength() && ordinals.contains(index.keyOrdinal(end))) {
            end++;
        }
        return end - index.firstSearched();
    }

    /**
     * Where the rows with these values are.
     *
     * @param at the positions in each of {@code rows} of the foreign key's values, none of them
     *     NULL
     */
    List<Span> spans(Collection<Object[]> rows, List<Integer> at) {
        int length = prefixLength(index, ordinals);
        TreeSet<Key> prefixes = new TreeSet<>();
        int first = index.firstSearched();
        int end = length == 0 ? 0 : first + length;
        for (long shard = 0;
                shard < (length == 0 ? 1 : Math.max(1, index.bucketCount()));
                shard++) {
            for (Object[] row : rows) {
                for (Key partition : partitions(row, at)) {
                    KeyWriter writer = new KeyWriter(partition);
                    for (int i = index.firstInPartition(); i < end; i++) {
                        index.append(
                                writer,
                                i,
                                i < first
                                        ? shard
                                        : row[at.get(ordinals.indexOf(index.keyOrdinal(i)))]);
                    }
                    prefixes.add(writer.toKey());
                }
            }
        }
        return prefixes.stream()
                .map(prefix -> new Span(prefix, prefix.prefixEnd()))
                .toList();
    }

    /** The prefixes of all partitions, or of the one whose region is part of the foreign key. */
    private List<Key> partitions(Object[] row, List<Integer> at) {
        int region = ordinals.indexOf(index.keyOrdinal(0));
        return index.partitions().isEmpty()
                ? List.of(index.prefix())
                : index.partitions().stream()
                        .filter(one -> region < 0 || one.region().equals(row[at.get(region)]))
                        .map(Partition::prefix)
                        .toList();
    }

    /**
     * Passes every entry in the spans to {@code action}, as a row with at least the foreign key and
     * the primary key. The caller filters them.
     */
    Promise<Unit> scan(List<Span> spans, KvTransaction transaction, Consumer<Object[]> action) {
        ArrayDeque<Span> left = new ArrayDeque<>(spans);
        return Async.during(() -> !left.isEmpty(), () -> scanSome(left, transaction, action));
    }

    private Promise<?> scanSome(
            ArrayDeque<Span> left, KvTransaction transaction, Consumer<Object[]> action) {
        List<Span> batch = new ArrayList<>();
        while (!left.isEmpty() && batch.size() < SPANS_MAX) {
            batch.add(left.remove());
        }
        return transaction.search(batch, ROWS_MAX / batch.size()).then(pages -> {
            for (ScanPage page : pages) {
                page.rows().forEach(pair -> action.accept(index.row(pair.key(), pair.value())));
                page.resume().ifPresent(left::add);
            }
        });
    }
}
