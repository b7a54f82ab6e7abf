package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.SqlType;

import java.util.ArrayList;
import java.util.List;

/** Binds window functions, and moves their calls out of a select list into a relation below it. */
final class WindowBinder {
    /** Those whose result is a row's place. Source: PostgreSQL 15 manual §9.22. */
    private static final List<String> PLACES = List.of("row_number", "rank", "dense_rank");

    /** Those whose result is an argument's value in another row. */
    private static final List<String> VALUES = List.of("lag", "lead", "first_value", "last_value");

    private WindowBinder() {}

    static Scalar bind(Expr.Windowed windowed, ExprBinder exprs) {
        if (!(windowed.call() instanceof Expr.FunctionCall call)
                || !PLACES.contains(call.name()) && !VALUES.contains(call.name())) {
            throw Unsupported.OTHER_WINDOW_FUNCTION.at(windowed.position()).toException();
        }
        List<Scalar> arguments = exprs.bind(call.arguments());
        arguments.forEach(argument -> checkPlain(argument, windowed.position()));
        boolean isPlace = PLACES.contains(call.name());
        if (arguments.size() != (isPlace ? 0 : 1)) {
            throw FunctionBinder.undefined(call, arguments);
        }
        List<Scalar.WindowOrder> order = new ArrayList<>();
        for (Query.Sort key : windowed.order()) {
            Scalar value = exprs.bind(key.expr());
            checkPlain(value, windowed.position());
            order.add(new Scalar.WindowOrder(
                    value, key.isDescending(), key.isNullsFirst().orElse(!key.isDescending())));
        }
        List<Scalar> partition = exprs.bind(windowed.partition());
        partition.forEach(key -> checkPlain(key, windowed.position()));

        return new Scalar.WindowCall(
                call.name(),
                arguments,
                partition,
                order,
                isPlace ? SqlType.INT8 : arguments.get(0).type());
    }

    private static void checkPlain(Scalar part, int position) {
        reject(part, "window functions", position);
        AggregateCollector.rejectSets(part, "window", position);
    }

    /** 42P20 if there is a call where rows are still being chosen. */
    static void reject(Scalar scalar, String clause, int position) {
        if (Scalars.any(scalar, node -> node instanceof Scalar.WindowCall)) {
            throw new SqlException(
                    SqlState.WINDOWING_ERROR,
                    "window functions are not allowed in " + clause,
                    position);
        }
    }

    /** {@code rel} with the results of all calls in {@code columns}, which become columns of it. */
    static Rel extract(Rel rel, List<Scalar> columns) {
        List<Scalar.WindowCall> calls = new ArrayList<>();
        int width = Rels.types(rel).size();
        columns.replaceAll(column -> replaced(column, calls, width));
        return calls.isEmpty() ? rel : new Rel.Window(rel, calls);
    }

    private static Scalar replaced(Scalar scalar, List<Scalar.WindowCall> calls, int width) {
        if (scalar instanceof Scalar.WindowCall call) {
            calls.add(call);
            return new Scalar.Column(width + calls.size() - 1, call.type(), Scalars.text(call));
        }
        return Scalars.mapChildren(scalar, child -> replaced(child, calls, width));
    }
}
