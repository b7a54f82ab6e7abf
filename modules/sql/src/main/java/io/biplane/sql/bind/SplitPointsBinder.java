package io.biplane.sql.bind;

import io.biplane.base.key.Key;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Binds the query of SPLIT AT and UNSPLIT AT to the types of an index's key columns. Source of the
 * errors: CockroachDB {@code optbuilder/alter_table.go}.
 */
@NullMarked
final class SplitPointsBinder {
    /** Integer literals are INT8, so they are narrowed for other key columns. */
    private static final List<Kind> INTEGERS = List.of(Kind.INT2, Kind.INT4, Kind.INT8);

    private final BindingContext context;
    private final Statement.SplitPoints points;
    private final StoredIndex index;
    private final ExprBinder exprs;

    SplitPointsBinder(BindingContext context, Statement.SplitPoints points) {
        this.context = context;
        this.points = points;
        this.index = context.index(points.relation()).stored(Key.MIN);
        this.exprs = new ExprBinder(Scope.EMPTY, context, AggregateCollector.none("SPLIT AT"));
    }

    BoundStatement.Select bind() {
        Statement.Select rows = points.rows();
        BoundStatement.Select source = rows.body() instanceof Query.Values values
                        && rows.equals(new Statement.Select(List.of(), values, Query.Ordering.NONE))
                ? values(values.rows())
                : new QueryBinder(context).bind(rows);
        checkWidth(source.outputs().size());
        List<Scalar> columns = new ArrayList<>();
        List<Output> outputs = new ArrayList<>();
        for (Output output : source.outputs()) {
            int i = columns.size();
            columns.add(keyValue(
                    new Scalar.Column(i, output.type(), output.name()), i, points.position()));
            outputs.add(output(i));
        }
        columns.add(points.expiration()
                .map(this::expiration)
                .orElse(new Scalar.Constant(Null.NULL, SqlType.TIMESTAMPTZ)));
        outputs.add(new Output("expiration", SqlType.TIMESTAMPTZ));
        return new BoundStatement.Select(new Rel.Project(source.rel(), columns), outputs);
    }

    /** Literals and placeholders take the type of their key column. */
    private BoundStatement.Select values(List<List<Expr>> rows) {
        ValuesBinder.checkWidth(rows);
        int width = rows.get(0).size();
        checkWidth(width);
        List<List<Scalar>> bound = new ArrayList<>();
        for (List<Expr> row : rows) {
            bound.add(IntStream.range(0, width)
                    .mapToObj(
                            i -> keyValue(exprs.bind(row.get(i)), i, row.get(i).position()))
                    .toList());
        }
        return new BoundStatement.Select(
                new Rel.Values(bound),
                IntStream.range(0, width).mapToObj(this::output).toList());
    }

    private void checkWidth(int width) {
        if (width > index.keyLength()) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "too many columns in SPLIT AT data: the key of " + index + " has "
                            + index.keyLength(),
                    points.position());
        }
    }

    private Output output(int keyColumn) {
        ColumnDescriptor column = index.table().column(index.keyOrdinal(keyColumn));
        return new Output(column.name(), column.type().base());
    }

    private Scalar keyValue(Scalar value, int keyColumn, int position) {
        Output key = output(keyColumn);
        Kind found = value.type().kind();
        if (INTEGERS.contains(found) && INTEGERS.contains(key.type().kind())) {
            return exprs.coercion().cast(value, key.type(), position, position);
        }
        return exprs.coercion()
                .implicit(value, key.type(), position)
                .orElseThrow(() -> new SqlException(
                        SqlState.SYNTAX_ERROR,
                        "SPLIT AT data column " + (keyColumn + 1) + " (" + key.name()
                                + ") must be of type " + key.type().kind().sqlName() + ", not type "
                                + found.sqlName(),
                        position));
    }

    private Scalar expiration(Expr expr) {
        Scalar time = exprs.bind(expr);
        return exprs.coercion()
                .implicit(time, SqlType.TIMESTAMPTZ, expr.position())
                .orElseThrow(() -> SqlError.of(
                                SqlState.DATATYPE_MISMATCH,
                                "argument of WITH EXPIRATION must be a timestamp, not type "
                                        + time.type().kind().sqlName())
                        .at(expr.position())
                        .hint("Write for example now() + INTERVAL '1 hour'.")
                        .toException());
    }
}
