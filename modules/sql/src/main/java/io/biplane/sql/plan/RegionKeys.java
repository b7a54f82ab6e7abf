package io.biplane.sql.plan;

import io.biplane.sql.bind.ComputedColumns;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.plan.KeyConstraint.Alternatives;
import io.biplane.sql.rewrite.FallibleConditions;
import io.biplane.sql.scalar.Scalar;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.stream.IntStream;

/** Finds the partitions that can have an entry whose region a statement does not give. */
@NullMarked
public final class RegionKeys {
    private RegionKeys() {}

    /**
     * Whether the region is computed from other key columns of the index, so that equal values are
     * in one partition.
     */
    public static boolean followsFromKey(StoredIndex index, DerivedColumns derived) {
        return derived.computed().stream()
                .anyMatch(set -> set.ordinal() == index.keyOrdinal(0)
                        && isOverFirst(
                                index.keyLength() - index.firstSearched(), index, set.value()));
    }

    /** Values that are equal and differ, such as 1.0 and 1.00, may give different regions. */
    private static boolean isOverFirst(int count, StoredIndex index, Scalar region) {
        return ComputedColumns.inputs(index.table(), region).stream()
                .allMatch(input -> !index.table().column(input).type().kind().hasEqualVariants()
                        && IntStream.range(0, count)
                                .anyMatch(
                                        i -> index.keyOrdinal(index.firstSearched() + i) == input));
    }

    /** @param arm a constraint on the key columns after the region */
    static Alternatives possible(StoredIndex index, KeyConstraint arm) {
        ColumnDescriptor column = index.table().column(index.keyOrdinal(0));
        List<Scalar> given = arm.equalities().stream()
                .skip(index.firstSearched() - 1)
                .takeWhile(one -> one.isSingle() && !one.hasNull())
                .map(one -> one.scalars().getFirst())
                .toList();
        if (column.isComputed()) {
            Scalar region = ComputedColumns.bind(index.table(), index.keyOrdinal(0));
            // A search for a value that no row can have must find nothing, and raise no error.
            if (isOverFirst(given.size(), index, region)
                    && !FallibleConditions.canFail(region, 0)) {
                return Alternatives.of(List.of(ComputedKeys.over(region, index, given)));
            }
        }
        return Alternatives.of(index.partitions().stream()
                .<Scalar>map(one -> new Scalar.Constant(one.region(), column.type()))
                .toList());
    }
}
