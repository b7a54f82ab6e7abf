package io.biplane.sql.ddl;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.bind.ComputedColumns;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Computed;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.scalar.KeyFunctions;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.style.TextSettings;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The computed columns that indexes bring with them: one for each expression, and the shard of a
 * hash-sharded index. Pure. Source of the names and of the shard's expression: CockroachDB's SHOW
 * CREATE.
 */
@NullMarked
final class HiddenKeyColumns {
    private HiddenKeyColumns() {}

    /** {@code table} with a last column that holds {@code expr}. */
    static TableDescriptor withExpression(TableDescriptor table, Expr expr, TextSettings settings) {
        ColumnDescriptor column = hidden(
                table,
                "crdb_internal_idx_expr",
                ComputedColumns.typeOf(expr, table, settings),
                expr.position());
        return table.withColumn(column.withComputed(Optional.of(new Computed(
                Computed.Form.INDEX_EXPRESSION,
                ComputedColumns.text(expr, table, column, settings)))));
    }

    /** {@code table} with a shard column over {@code inputs}, unless it has one. */
    static TableDescriptor withShard(
            TableDescriptor table, List<Integer> inputs, int bucketCount, int position) {
        if (shard(table, inputs, bucketCount).isPresent()) {
            return table;
        }
        if (inputs.stream().map(table::column).anyMatch(ColumnDescriptor::isComputed)) {
            throw SqlError.unsupported(
                            "a hash-sharded index on a computed column or an expression",
                            "Leave out USING HASH.",
                            position)
                    .toException();
        }
        List<String> names = inputs.stream()
                .map(ordinal -> table.column(ordinal).name())
                .sorted()
                .toList();
        String sql = "mod(fnv32(md5(" + KeyFunctions.DATUMS_TO_BYTES + "("
                + names.stream().map(Unparser::name).collect(Collectors.joining(", ")) + "))), "
                + bucketCount + ")";
        return table.withColumn(hidden(
                        table,
                        "crdb_internal_" + String.join("_", names) + "_shard_" + bucketCount,
                        SqlType.INT8,
                        position)
                .withNullable(false)
                .withComputed(Optional.of(new Computed(Computed.Form.VIRTUAL, sql))));
    }

    /**
     * The position of the shard column. It is found by its expression, since SHOW CREATE declares
     * it.
     */
    static Optional<Integer> shard(TableDescriptor table, List<Integer> inputs, int bucketCount) {
        return IntStream.range(0, table.columns().size())
                .boxed()
                .filter(ordinal -> bucketCount(table, ordinal) == bucketCount
                        && ComputedColumns.inputs(table, ComputedColumns.bind(table, ordinal))
                                .equals(inputs.stream().sorted().toList()))
                .findFirst();
    }

    /**
     * 0 unless the column is a shard column. Older releases of CockroachDB leave out {@code md5}.
     */
    private static long bucketCount(TableDescriptor table, int ordinal) {
        ColumnDescriptor column = table.column(ordinal);
        if (!column.isNamed() || !column.isHidden() || !column.isComputed()) {
            return 0;
        }
        Scalar value = ComputedColumns.bind(table, ordinal);
        List<Scalar> mod =
                arguments(value instanceof Scalar.Cast cast ? cast.operand() : value, "mod");
        if (mod.isEmpty()
                || !(mod.getLast() instanceof Scalar.Constant count)
                || !(count.value() instanceof Long buckets)) {
            return 0;
        }
        List<Scalar> hashed = arguments(mod.getFirst(), "fnv32").stream()
                .map(one -> arguments(one, "md5").stream().findFirst().orElse(one))
                .flatMap(one -> arguments(one, KeyFunctions.DATUMS_TO_BYTES).stream())
                .toList();
        return !hashed.isEmpty() && hashed.stream().allMatch(Scalar.Column.class::isInstance)
                ? buckets
                : 0;
    }

    /** None unless {@code scalar} is a call of {@code function}. */
    private static List<Scalar> arguments(Scalar scalar, String function) {
        return scalar instanceof Scalar.Call call && call.function().name().equals(function)
                ? call.arguments()
                : List.of();
    }

    /** Whether the column goes away with the last index that has it. */
    static boolean isOfIndex(TableDescriptor table, int ordinal) {
        return table.column(ordinal).isIndexExpression() || bucketCount(table, ordinal) > 0;
    }

    /**
     * Positions of the public ones among {@code ordinals} that no public index or constraint has.
     */
    static List<Integer> unused(TableDescriptor table, List<Integer> ordinals) {
        return ordinals.stream()
                .filter(ordinal -> table.column(ordinal).isPublic()
                        && !table.isKeyColumn(ordinal)
                        && isOfIndex(table, ordinal)
                        && table.indexes().stream()
                                .noneMatch(index ->
                                        index.isReadable() && index.ordinals().contains(ordinal))
                        && table.constraints().all().stream()
                                .noneMatch(one -> one.columnIds()
                                        .contains(table.column(ordinal).id())))
                .toList();
    }

    private static ColumnDescriptor hidden(
            TableDescriptor table, String stem, SqlType type, int position) {
        TableDefinitions.checkColumnCount(table.columns().size() + 1, position);
        List<String> taken =
                table.columns().stream().map(ColumnDescriptor::name).toList();
        String name = stem;
        for (int number = 1; taken.contains(name); number++) {
            name = stem + "_" + number;
        }
        return new ColumnDescriptor(table.nextColumnId(), name, type, true, true, Optional.empty());
    }
}
