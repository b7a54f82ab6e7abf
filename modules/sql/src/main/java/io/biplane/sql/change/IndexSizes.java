package io.biplane.sql.change;

import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.plan.PartialIndexes;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluator;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.stream.IntStream;

/** Estimates the sizes of a table's secondary indexes, for dividing its declared size. */
@NullMarked
public final class IndexSizes {
    /** How many of a table's first rows are measured. Our choice. */
    public static final int SAMPLE_ROWS = 100;

    private IndexSizes() {}

    /**
     * For each secondary index, its size over that of the primary one, from 0 to 1.
     *
     * @param sample some rows; without any, the indexes' columns are counted
     */
    public static List<Double> relative(StoredTable table, List<Object[]> sample) {
        double primary =
                sample.isEmpty() ? columns(table.primary()) : bytes(table.primary(), sample);
        return IntStream.range(0, table.secondary().size())
                .mapToObj(index -> Math.min(1, size(table, index, sample) / primary))
                .toList();
    }

    private static long size(StoredTable table, int number, List<Object[]> sample) {
        StoredIndex index = table.secondary().get(number);
        if (sample.isEmpty()) {
            boolean isInverted =
                    table.descriptor().indexes().get(number).options().isInverted();
            return isInverted ? 0 : columns(index);
        }
        List<Evaluator> predicate = PartialIndexes.of(table.descriptor()).stream()
                .filter(partial -> partial.index() == number)
                .map(partial -> Evaluator.of(partial.predicate()))
                .toList();
        return bytes(
                index,
                sample.stream()
                        .filter(row -> predicate.stream()
                                .allMatch(test -> test.isTrue(row, EvalContext.NONE)))
                        .toList());
    }

    private static long columns(StoredIndex index) {
        return IntStream.range(0, index.table().columns().size())
                .filter(index::holds)
                .count();
    }

    private static long bytes(StoredIndex index, List<Object[]> rows) {
        return rows.stream()
                .mapToLong(row -> index.key(row).length() + index.value(row).length)
                .sum();
    }
}
