package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.WindowFrame;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.scalar.Aggregate;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;

import java.util.ArrayList;
import java.util.List;

/** Binds window functions, and moves their calls out of a select list into a relation below it. */
final class WindowBinder {
    private final Expr.Windowed windowed;
    private final ExprBinder exprs;
    private final Expr.FunctionCall call;

    private WindowBinder(Expr.Windowed windowed, ExprBinder exprs) {
        this.windowed = windowed;
        this.exprs = exprs;
        this.call = windowed.call() instanceof Expr.Aggregated aggregated
                ? aggregated.call()
                : (Expr.FunctionCall) windowed.call();
    }

    /** Source: PostgreSQL 15 manual, "Window Functions". */
    static Scalar bind(Expr.Windowed windowed, ExprBinder exprs) {
        WindowBinder binder = new WindowBinder(windowed, exprs);
        return Types.isAggregate(binder.call.name())
                        || Expr.Aggregated.WITHIN_GROUP.contains(binder.call.name())
                ? binder.aggregate()
                : binder.function();
    }

    private Scalar aggregate() {
        if (call.isDistinct()
                || windowed.call() instanceof Expr.Aggregated aggregated
                        && !aggregated.order().isEmpty()) {
            throw Unsupported.WINDOW_AGGREGATE
                    .at(call.position(), call.isDistinct() ? "DISTINCT" : "ORDER BY")
                    .toException();
        }
        AggregateCollector own = AggregateCollector.ofWindow();
        FunctionBinder functions = new FunctionBinder(exprs, exprs.coercion(), own);
        Scalar result = windowed.call() instanceof Expr.Aggregated aggregated
                ? functions.bind(aggregated)
                : functions.bind(call);
        return overWindow(result, own.aggregates());
    }

    /** The result may be an expression over the aggregate, as for {@code string_agg}. */
    private Scalar overWindow(Scalar result, List<Aggregate> aggregates) {
        if (result instanceof Scalar.AggregateResult found) {
            Aggregate aggregate = aggregates.get(found.index());
            return over(
                    aggregate.signature().name(),
                    aggregate.operand().stream().toList(),
                    aggregate.type());
        }
        return Scalars.mapChildren(result, child -> overWindow(child, aggregates));
    }

    private Scalar function() {
        if (!(windowed.call() instanceof Expr.FunctionCall) || call.isDistinct() || call.isStar()) {
            throw new SqlException(
                    SqlState.WRONG_OBJECT_TYPE,
                    call.name() + " is not an aggregate function",
                    call.position());
        }
        List<Scalar> given = exprs.bind(call.arguments());
        return switch (call.name()) {
            case "row_number", "rank", "dense_rank" ->
                over(call.name(), counted(given, 0, 0), SqlType.INT8);
            case "percent_rank", "cume_dist" ->
                over(call.name(), counted(given, 0, 0), SqlType.FLOAT8);
            case "ntile" ->
                over(call.name(), List.of(integer(counted(given, 1, 1), 0)), SqlType.INT8);
            case "first_value", "last_value" -> ofAnotherRow(counted(given, 1, 1));
            case "nth_value" -> ofAnotherRow(counted(given, 2, 2));
            case "lag", "lead" -> ofAnotherRow(counted(given, 1, 3));
            default ->
                throw new SqlException(
                        SqlState.WRONG_OBJECT_TYPE,
                        "OVER specified, but " + call.name()
                                + " is not a window function nor an aggregate function",
                        call.position());
        };
    }

    /** @param given a value, then perhaps a number of rows and a default */
    private Scalar ofAnotherRow(List<Scalar> given) {
        List<Scalar> arguments = new ArrayList<>(exprs.sameType(
                given.size() == 3 ? List.of(given.get(0), given.get(2)) : given.subList(0, 1),
                call.name(),
                call.position()));
        if (given.size() > 1) {
            arguments.add(1, integer(given, 1));
        }
        return over(call.name(), arguments, arguments.get(0).type());
    }

    private List<Scalar> counted(List<Scalar> given, int min, int max) {
        if (given.size() < min || given.size() > max) {
            throw FunctionBinder.undefined(call, given);
        }
        return given;
    }

    private Scalar integer(List<Scalar> given, int index) {
        return exprs.coercion()
                .implicit(given.get(index), SqlType.INT8, call.position())
                .orElseThrow(() -> FunctionBinder.undefined(call, given));
    }

    private Scalar over(String name, List<Scalar> arguments, SqlType type) {
        List<Scalar.WindowOrder> order = new ArrayList<>();
        for (Query.Sort key : windowed.order()) {
            order.add(new Scalar.WindowOrder(
                    exprs.bind(key.expr()),
                    key.isDescending(),
                    key.isNullsFirst().orElse(!key.isDescending())));
        }
        WindowFrame<Scalar> frame =
                new WindowFrameBinder(exprs, order, call.position()).bind(windowed.frame());
        Scalar bound = new Scalar.WindowCall(
                name, arguments, exprs.bind(windowed.partition()), order, frame, type);
        Scalars.children(bound).forEach(part -> checkPlain(part, call.position()));
        return bound;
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
