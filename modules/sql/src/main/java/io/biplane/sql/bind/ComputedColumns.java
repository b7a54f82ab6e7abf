package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.style.TextSettings;
import io.biplane.sql.typing.Parameters;
import io.biplane.sql.typing.UserTypes;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.stream.IntStream;

/** The expressions of computed columns, which descriptors store as canonical text. */
@NullMarked
public final class ComputedColumns {
    private ComputedColumns() {}

    /** The value of a computed column, over a row of its table. */
    public static Scalar bind(TableDescriptor table, int ordinal) {
        ColumnDescriptor column = table.column(ordinal);
        return bind(
                table,
                column,
                ChangeBinder.parse(column.computed().orElseThrow().sql()),
                new Parameters(0, List.of()));
    }

    private static Scalar bind(
            TableDescriptor table, ColumnDescriptor column, Expr expr, Parameters parameters) {
        ExprBinder exprs = binder(table, parameters);
        return exprs.coercion().assign(exprs.bind(expr), column, expr.position());
    }

    private static ExprBinder binder(TableDescriptor table, Parameters parameters) {
        parameters.useTypes(UserTypes.among(
                table.columns().stream().map(ColumnDescriptor::type).toList()));
        return new ExprBinder(
                Scope.ofStored(table), parameters, AggregateCollector.none("computed columns"));
    }

    /** The type of the column that holds an index expression. */
    public static SqlType typeOf(Expr expr, TableDescriptor table, TextSettings settings) {
        SqlType type = binder(table, new Parameters(0, List.of(), settings))
                .bind(expr)
                .type()
                .base();
        return type.kind() == Kind.UNKNOWN ? SqlType.STRING : type;
    }

    /**
     * The text to store; 42703, 42804, 42P16 or 0A000 if {@code expr} cannot compute the column.
     */
    public static String text(
            Expr expr, TableDescriptor table, ColumnDescriptor column, TextSettings settings) {
        String sql = CheckExpressions.unqualified(StoredExpressions.text(
                expr, settings, (one, parameters) -> bind(table, column, one, parameters)));
        Scalar stored = bind(table, column, ChangeBinder.parse(sql), new Parameters(0, List.of()));
        // Casts of constants are folded, so their dependence on the session shows only in the
        // value.
        if (Scalars.any(stored, Binder::isMutable)
                || !stored.equals(
                        bind(table, column, expr, new Parameters(0, List.of(), settings)))) {
            throw SqlError.of(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            "volatile and context-dependent operators are not allowed in a computed column or index expression")
                    .at(Positions.start(expr))
                    .hint("Use only the row's columns, constants and immutable functions.")
                    .toException();
        }
        for (int input : inputs(table, stored)) {
            if (table.column(input).isComputed()) {
                throw new SqlException(
                        SqlState.INVALID_TABLE_DEFINITION,
                        "a computed column or index expression cannot reference the computed column \""
                                + table.column(input).name() + "\"",
                        Positions.start(expr));
            }
        }
        return sql;
    }

    /** Positions of the columns that {@code value} reads, ascending. */
    public static List<Integer> inputs(TableDescriptor table, Scalar value) {
        return IntStream.range(0, table.columns().size())
                .filter(ordinal -> Scalars.any(
                        value,
                        node -> node instanceof Scalar.Column column && column.index() == ordinal))
                .boxed()
                .toList();
    }

    /** Positions of the public computed columns that read the column at {@code ordinal}. */
    public static List<Integer> readers(TableDescriptor table, int ordinal) {
        return IntStream.range(0, table.columns().size())
                .filter(other -> table.column(other).isComputed()
                        && table.column(other).isPublic()
                        && inputs(table, bind(table, other)).contains(ordinal))
                .boxed()
                .toList();
    }

    /** {@code assigned} and the columns that may change with them; none if nothing is assigned. */
    static List<Integer> mayChangeWith(TableDescriptor table, List<Integer> assigned) {
        return assigned.isEmpty()
                ? assigned
                : IntStream.range(0, table.columns().size())
                        .filter(ordinal -> assigned.contains(ordinal)
                                || table.column(ordinal).isComputed()
                                || table.column(ordinal).onUpdateSql().isPresent())
                        .boxed()
                        .toList();
    }

    /** Fails with 55000 if a statement gives a value for a computed column. */
    static void checkWritable(ColumnDescriptor column, int position) {
        if (column.isComputed()) {
            throw SqlError.of(
                            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                            "cannot write directly to computed column \"" + column.name() + "\"")
                    .at(position)
                    .hint("Leave the column out, or write DEFAULT.")
                    .toException();
        }
    }
}
