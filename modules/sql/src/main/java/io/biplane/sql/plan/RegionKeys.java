package io.biplane.sql.plan;

import io.biplane.sql.bind.ComputedColumns;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.plan.KeyConstraint.Alternatives;
import io.biplane.sql.rewrite.FallibleConditions;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.Null;
import io.biplane.sql.typing.Coercion;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the partitions that can have an entry whose region a statement does not give. */
@NullMarked
public final class RegionKeys {
    /** Most combinations of values whose regions are computed. Our choice. */
    private static final int COMPUTED_MAX = 1_000;

    private RegionKeys() {}

    /**
     * Whether the region is computed from other key columns of the index, so that equal values are
     * in one partition.
     */
    public static boolean followsFromKey(StoredIndex index, DerivedColumns derived) {
        return derived.computed().stream()
                .anyMatch(set -> set.ordinal() == index.keyOrdinal(0)
                        && ComputedColumns.inputs(index.table(), set.value()).stream()
                                .allMatch(input -> decides(index, input)
                                        && IntStream.range(index.firstSearched(), index.keyLength())
                                                .anyMatch(i -> index.keyOrdinal(i) == input)));
    }

    /** Values that are equal and differ, such as 1.0 and 1.00, may give different regions. */
    private static boolean decides(StoredIndex index, int input) {
        return !index.table().column(input).type().kind().hasEqualVariants();
    }

    /** The values of a computed region, if the conditions give all that it is computed from. */
    static Optional<Alternatives> computed(StoredIndex index, List<Scalar> conjuncts) {
        if (!index.table().column(index.keyOrdinal(0)).isComputed()) {
            return Optional.empty();
        }
        Scalar region = ComputedColumns.bind(index.table(), index.keyOrdinal(0));
        // A search for a value that no row can have must find nothing, and raise no error.
        if (FallibleConditions.canFail(region, 0)) {
            return Optional.empty();
        }
        List<Scalar> regions = List.of(region);
        for (int input : ComputedColumns.inputs(index.table(), region)) {
            Optional<Alternatives> given = conjuncts.stream()
                    .flatMap(one -> ConstraintFinder.equality(one, input).stream())
                    .filter(values -> !values.hasNull() && decides(index, input))
                    .findFirst();
            if (given.isEmpty() || regions.size() * given.get().count() > COMPUTED_MAX) {
                return Optional.empty();
            }
            regions = regions.stream()
                    .flatMap(each ->
                            given.get().scalars().stream().map(value -> with(each, input, value)))
                    .toList();
        }
        return Optional.of(Alternatives.of(regions.stream().distinct().toList()));
    }

    /**
     * The regions that the conditions on nothing but the region allow; empty if that is all. One
     * that depends on a parameter is NULL when it is not allowed.
     */
    static Optional<Alternatives> allowed(StoredIndex index, List<Scalar> conjuncts) {
        int ordinal = index.keyOrdinal(0);
        List<Scalar> all = all(index).scalars();
        List<Scalar> tests = conjuncts.stream()
                .filter(one -> !Scalars.isRowIndependent(one)
                        && Scalars.isRowIndependent(with(one, ordinal, all.getFirst())))
                .toList();
        if (tests.isEmpty()) {
            return Optional.empty();
        }
        List<Scalar> allowed = new ArrayList<>();
        for (Scalar region : all) {
            Scalar test = with(Scalars.conjunction(tests), ordinal, region);
            if (!(test instanceof Scalar.Constant constant)) {
                allowed.add(new Scalar.Choice(
                        List.of(test),
                        List.of(region),
                        new Scalar.Constant(Null.NULL, region.type())));
            } else if (constant.value().equals(true)) {
                allowed.add(region);
            }
        }
        return allowed.equals(all) ? Optional.empty() : Optional.of(Alternatives.of(allowed));
    }

    static Alternatives all(StoredIndex index) {
        ColumnDescriptor column = index.table().column(index.keyOrdinal(0));
        return Alternatives.of(index.partitions().stream()
                .<Scalar>map(one -> new Scalar.Constant(one.region(), column.type()))
                .toList());
    }

    /** {@code scalar} with a value in place of a column, folded as far as that allows. */
    private static Scalar with(Scalar scalar, int ordinal, Scalar value) {
        return scalar instanceof Scalar.Column column && column.index() == ordinal
                ? value
                : Coercion.fold(Scalars.mapChildren(scalar, child -> with(child, ordinal, value)));
    }
}
