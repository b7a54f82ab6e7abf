package io.biplane.sql.plan;

import io.biplane.sql.bind.ComputedColumns;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lets a query use an index whose key has computed columns. An expression in a condition is
 * replaced by the column that holds it. A shard is computed from the values that the query gives
 * for its inputs; without them, every shard is read.
 */
@NullMarked
final class ComputedKeys {
    private ComputedKeys() {}

    /** {@code conditions} with the index's computed key columns in place of their expressions. */
    static List<Scalar> rewritten(StoredIndex index, List<Scalar> conditions) {
        List<Scalar> result = conditions;
        for (int i = index.firstDeclared(); i < index.keyLength(); i++) {
            int ordinal = index.keyOrdinal(i);
            ColumnDescriptor column = index.table().column(ordinal);
            if (!column.isComputed()) {
                continue;
            }
            Scalar value = PartialIndexes.nameless(ComputedColumns.bind(index.table(), ordinal));
            if (!Scalars.isRowIndependent(value)
                    && value.type().kind().equals(column.type().kind())) {
                Scalar held = new Scalar.Column(ordinal, value.type(), column.name());
                result = result.stream()
                        .map(condition -> replaced(condition, value, held))
                        .toList();
            }
        }
        return result;
    }

    private static Scalar replaced(Scalar scalar, Scalar value, Scalar held) {
        return scalar.getClass() == value.getClass()
                        && PartialIndexes.nameless(scalar).equals(value)
                ? held
                : Scalars.mapChildren(scalar, child -> replaced(child, value, held));
    }

    /** The shard of a hash-sharded index, over a row of its table. */
    static Scalar shard(StoredIndex index) {
        return ComputedColumns.bind(index.table(), index.keyOrdinal(index.firstInPartition()));
    }

    /** {@code shard} over {@code values}, which are those of the key columns after it. */
    private static Scalar over(Scalar shard, StoredIndex index, List<Scalar> values) {
        if (!(shard instanceof Scalar.Column column)) {
            return Scalars.mapChildren(shard, child -> over(child, index, values));
        }
        int position = index.firstSearched();
        while (index.keyOrdinal(position) != column.index()) {
            position++;
        }
        return values.get(position - index.firstSearched());
    }

    /**
     * Puts the shard before a constraint on the key columns after it.
     *
     * @return empty if that takes more than {@code spansMax} spans
     */
    static Optional<KeyConstraint> sharded(
            StoredIndex index, Scalar shard, KeyConstraint rest, int spansMax) {
        int inputCount = ComputedColumns.inputs(index.table(), shard).size();
        List<KeyConstraint.Alternatives> equalities = rest.equalities();
        if (equalities.size() < inputCount
                || equalities.stream().anyMatch(one -> one.hasNull() || one.count() == 0)) {
            List<Scalar> all = IntStream.range(0, index.bucketCount())
                    .<Scalar>mapToObj(bucket -> new Scalar.Constant((long) bucket, SqlType.INT8))
                    .toList();
            return Optional.of(behind(List.of(all), rest, 0))
                    .filter(spans -> spans.spanCount() <= spansMax);
        }
        List<List<Scalar>> tuples = List.of(List.of());
        for (KeyConstraint.Alternatives column : equalities.subList(0, inputCount)) {
            tuples = tuples.stream()
                    .flatMap(tuple -> column.scalars().stream()
                            .map(value -> Stream.concat(tuple.stream(), Stream.of(value))
                                    .toList()))
                    .toList();
        }
        return Optional.of(KeyConstraint.anyOf(tuples.stream()
                .map(tuple -> behind(
                        Stream.concat(Stream.of(over(shard, index, tuple)), tuple.stream())
                                .map(List::of)
                                .toList(),
                        rest,
                        inputCount))
                .toList()));
    }

    /** {@code rest} with {@code first} in place of its first {@code skipped} equalities. */
    private static KeyConstraint behind(List<List<Scalar>> first, KeyConstraint rest, int skipped) {
        return new KeyConstraint(
                Stream.concat(
                                first.stream().map(KeyConstraint.Alternatives::of),
                                rest.equalities().stream().skip(skipped))
                        .toList(),
                rest.low(),
                rest.high());
    }
}
