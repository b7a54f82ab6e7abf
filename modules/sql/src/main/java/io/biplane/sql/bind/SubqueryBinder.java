package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Aggregate;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalar.Form;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.typing.ArrayForms;

import java.util.ArrayList;
import java.util.List;

/** Binds the queries within expressions of one scope. */
final class SubqueryBinder {
    private final Scope scope;
    private final BindingContext context;

    SubqueryBinder(Scope scope, BindingContext context) {
        this.scope = scope;
        this.context = context;
    }

    /** Whether {@code binary} compares a row of values with the one row of a query. */
    static boolean comparesRow(Expr.Binary binary) {
        return binary.operator().isComparison()
                && binary.left() instanceof Expr.Row
                && binary.right() instanceof Expr.Subquery;
    }

    /** @param exprs binder of the expressions around the query */
    Scalar bind(Expr expr, ExprBinder exprs) {
        Frame frame = new Frame(scope);
        if (expr instanceof Expr.Exists exists) {
            BoundStatement.Select query = query(exists.query(), frame, exists.position());
            return new Scalar.Subquery(Form.EXISTS, query.rel(), frame.arguments(), SqlType.BOOL);
        }
        if (expr instanceof Expr.Subquery value) {
            BoundStatement.Select query = oneColumn(value.query(), frame, value.position());
            SqlType type = query.outputs().get(0).type();
            return new Scalar.Subquery(Form.VALUE, query.rel(), frame.arguments(), type);
        }
        if (expr instanceof Expr.Quantified quantified
                && quantified.over() instanceof Expr.QueryQuantity over) {
            Rel tests = compared(
                    quantified.operator(),
                    quantified.operand(),
                    over.query(),
                    quantified.position(),
                    frame,
                    exprs);
            return new Scalar.Subquery(
                    quantified.isAll() ? Form.ALL : Form.ANY,
                    tests,
                    frame.arguments(),
                    SqlType.BOOL);
        }
        if (expr instanceof Expr.Binary binary && binary.right() instanceof Expr.Subquery row) {
            Rel test = compared(
                    binary.operator(), binary.left(), row.query(), binary.position(), frame, exprs);
            return new Scalar.Subquery(Form.VALUE, test, frame.arguments(), SqlType.BOOL);
        }
        return array((Expr.ArrayQuery) expr, frame);
    }

    /** All values of the column, in the query's order; of no rows, an empty array. */
    private Scalar array(Expr.ArrayQuery array, Frame frame) {
        BoundStatement.Select query = oneColumn(array.query(), frame, array.position());
        BoundStatement.Output output = query.outputs().get(0);
        SqlType type = ArrayForms.arrayOf(output.type().kind(), array.position());
        Aggregate all = Aggregate.of(
                        "array_agg", new Scalar.Column(0, output.type().base(), output.name()))
                .orElseThrow();
        Scalar collected = new Scalar.Column(0, type, "array");
        Rel one = new Rel.Project(
                new Rel.Group(query.rel(), List.of(), List.of(all)),
                List.of(new Scalar.Coalesce(
                        List.of(collected, new Scalar.Constant(SqlArray.EMPTY, type)))));
        return new Scalar.Subquery(Form.VALUE, one, frame.arguments(), type);
    }

    /**
     * The comparison is computed within the query, which so becomes a column of conditions; the
     * operand is passed in.
     */
    private Rel compared(
            Expr.BinaryOperator operator,
            Expr operand,
            Statement.Select select,
            int position,
            Frame frame,
            ExprBinder exprs) {
        List<Scalar> values =
                exprs.bind(operand instanceof Expr.Row row ? row.items() : List.of(operand));
        BoundStatement.Select query = query(select, frame, position);
        if (query.outputs().size() != values.size()) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "subquery has too " + (query.outputs().size() > values.size() ? "many" : "few")
                            + " columns",
                    position);
        }
        List<Scalar> passed = new ArrayList<>();
        List<Scalar> columns = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
            BoundStatement.Output output = query.outputs().get(i);
            columns.add(new Scalar.Column(i, output.type(), output.name()));
            passed.add(frame.pass(exprs.coercion()
                    .implicit(values.get(i), output.type(), position)
                    .orElse(values.get(i))));
        }
        return new Rel.Project(
                query.rel(),
                List.of(new RowBinder(exprs).compare(operator, passed, columns, position)));
    }

    private BoundStatement.Select oneColumn(Statement.Select select, Frame frame, int position) {
        BoundStatement.Select query = query(select, frame, position);
        if (query.outputs().size() != 1) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR, "subquery must return only one column", position);
        }
        return query;
    }

    private BoundStatement.Select query(Statement.Select select, Frame frame, int position) {
        return new QueryBinder(context.within(frame).deeper(position)).bind(select);
    }
}
