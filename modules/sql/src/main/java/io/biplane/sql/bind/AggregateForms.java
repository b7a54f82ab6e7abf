package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.scalar.Function;
import io.biplane.sql.scalar.OrderedSets;
import io.biplane.sql.scalar.RowFunctions;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Moments;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Brings the arguments of an aggregate call to the one operand that an accumulator takes. */
@NullMarked
final class AggregateForms {
    private final ExprBinder exprs;

    AggregateForms(ExprBinder exprs) {
        this.exprs = exprs;
    }

    /** Two arguments become a row or a JSON object. */
    Scalar operand(Expr.FunctionCall call) {
        boolean isOfObjects = call.name().endsWith("_object_agg");
        boolean isOfPairs = Moments.takesPairs(call.name());
        if (call.isStar() || call.arguments().size() != (isOfObjects || isOfPairs ? 2 : 1)) {
            throw FunctionBinder.undefined(call, exprs.bind(call.arguments()));
        }
        if (isOfObjects) {
            return new JsonBinder(exprs).object(call);
        }
        if (JsonBinder.isAggregate(call.name())) {
            return new JsonBinder(exprs).json(call.arguments().getFirst());
        }
        List<Scalar> given = exprs.bind(call.arguments());
        if (isOfPairs) {
            return new Scalar.Call(
                    RowFunctions.row(List.of(Kind.FLOAT8, Kind.FLOAT8)),
                    given.stream().map(one -> as(one, Kind.FLOAT8, call)).toList());
        }
        return typed(given.getFirst(), call);
    }

    /** NULL in the rows that {@code filter} rejects. */
    Scalar filtered(Scalar operand, Optional<Expr> filter) {
        return filter.<Scalar>map(condition -> new Scalar.Choice(
                        List.of(exprs.condition(condition, "FILTER")),
                        List.of(operand),
                        new Scalar.Constant(Null.NULL, operand.type())))
                .orElse(operand);
    }

    /** What the {@code array_agg} of an aggregate with WITHIN GROUP collects. */
    Scalar sorted(Expr.Aggregated aggregated) {
        Expr.FunctionCall call = aggregated.call();
        if (aggregated.order().size() != 1 || call.isDistinct() || call.isStar()) {
            throw FunctionBinder.undefined(call, exprs.bind(call.arguments()));
        }
        Scalar value = typed(exprs.bind(aggregated.order().getFirst().expr()), call);
        return call.name().equals("percentile_cont")
                        && Types.isImplicit(value.type().kind(), Kind.FLOAT8)
                ? exprs.coercion().cast(value, SqlType.FLOAT8, call.position(), call.position())
                : value;
    }

    /** The result of an aggregate with WITHIN GROUP, from that array. */
    Scalar ofSorted(Expr.Aggregated aggregated, Scalar collected) {
        Expr.FunctionCall call = aggregated.call();
        Query.Sort key = aggregated.order().getFirst();
        List<Scalar> arguments = new ArrayList<>(
                List.of(collected, new Scalar.Constant(key.isDescending(), SqlType.BOOL)));
        List<Scalar> given = exprs.bind(call.arguments());
        for (Scalar fraction : given) {
            boolean isArray = fraction.type().kind().element().isPresent();
            arguments.add(as(
                    fraction,
                    isArray ? Types.arrayOf(Kind.FLOAT8).orElseThrow() : Kind.FLOAT8,
                    call));
        }
        Function function = OrderedSets.find(
                        call.name(),
                        arguments.stream().map(one -> one.type().kind()).toList())
                .orElseThrow(() -> FunctionBinder.undefined(call, given));
        return new Scalar.Call(function, arguments);
    }

    private Scalar typed(Scalar value, Expr.FunctionCall call) {
        return value.type().kind() == Kind.UNKNOWN ? as(value, Kind.STRING, call) : value;
    }

    private Scalar as(Scalar value, Kind kind, Expr.FunctionCall call) {
        return exprs.coercion()
                .implicit(value, SqlType.of(kind), call.position())
                .orElseThrow(() -> FunctionBinder.undefined(call, exprs.bind(call.arguments())));
    }
}
