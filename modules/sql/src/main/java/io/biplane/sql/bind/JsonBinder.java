package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Expr.BinaryOperator;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.scalar.JsonFunctions;
import io.biplane.sql.scalar.RowFunctions;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.typing.ArrayForms;
import io.biplane.sql.typing.Coercion;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;

/** Binds the JSON functions that take values of any type. */
@NullMarked
final class JsonBinder {
    private final ExprBinder exprs;

    JsonBinder(ExprBinder exprs) {
        this.exprs = exprs;
    }

    static boolean isAggregate(String name) {
        return name.equals("json_agg") || name.equals("jsonb_agg");
    }

    /** The operand of {@code jsonb_agg} with a FILTER, which is NULL only in rejected rows. */
    static Scalar neverNull(Scalar json) {
        return new Scalar.Coalesce(List.of(
                json,
                new Scalar.Constant(
                        JsonFunctions.JSONB.kind().parse("null"), JsonFunctions.JSONB)));
    }

    /** {@code jsonb_extract_path(j, a, b)} is {@code j #> ARRAY[a, b]}. */
    Scalar path(Expr.FunctionCall call) {
        List<Scalar> given = exprs.bind(call.arguments());
        List<Scalar> typed = new ArrayList<>();
        for (Scalar one : given) {
            typed.add(exprs.coercion()
                    .implicit(
                            one,
                            typed.isEmpty() ? JsonFunctions.JSONB : SqlType.STRING,
                            call.position())
                    .orElseThrow(() -> FunctionBinder.undefined(call, given)));
        }
        if (typed.isEmpty()) {
            throw FunctionBinder.undefined(call, given);
        }
        Scalar steps = new Scalar.Call(
                ArrayForms.literal(SqlType.of(Types.arrayOf(Kind.STRING).orElseThrow())),
                List.copyOf(typed.subList(1, typed.size())));
        return exprs.operator(
                call.name().endsWith("_text")
                        ? BinaryOperator.JSON_PATH_TEXT
                        : BinaryOperator.JSON_PATH,
                typed.getFirst(),
                Coercion.fold(steps),
                call.position());
    }

    /** {@code array_to_json}, which takes only arrays. */
    Scalar ofArray(Expr.FunctionCall call) {
        List<Scalar> given = exprs.bind(call.arguments());
        if (given.size() != 1 || given.getFirst().type().kind().element().isEmpty()) {
            throw FunctionBinder.undefined(call, given);
        }
        return json(given.getFirst(), call.position());
    }

    Scalar conversion(Expr.FunctionCall call) {
        if (call.arguments().size() != 1) {
            throw FunctionBinder.undefined(call, exprs.bind(call.arguments()));
        }
        return json(call.arguments().get(0));
    }

    Scalar array(Expr.FunctionCall call) {
        return new Scalar.Call(
                JsonFunctions.BUILD_ARRAY,
                call.arguments().stream().map(this::json).toList());
    }

    Scalar object(Expr.FunctionCall call) {
        if (call.arguments().size() % 2 != 0) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "argument list must have even number of elements",
                    call.position());
        }
        List<Scalar> arguments = new ArrayList<>();
        for (Expr argument : call.arguments()) {
            arguments.add(arguments.size() % 2 == 0 ? key(argument) : json(argument));
        }
        return new Scalar.Call(JsonFunctions.BUILD_OBJECT, arguments);
    }

    private Scalar key(Expr expr) {
        Scalar key = exprs.bind(expr);
        Kind kind = key.type().kind();
        if (kind == JsonFunctions.JSONB.kind()
                || RowFunctions.isRow(kind)
                || kind.element().isPresent()) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "key value must be scalar, not array, composite, or json",
                    expr.position());
        }
        // A timestamp is written as in a value.
        Scalar text = kind.category() == Kind.Category.DATETIME
                ? exprs.operator(
                        BinaryOperator.JSON_GET_TEXT,
                        json(key, 0),
                        new Scalar.Constant(0L, SqlType.INT8),
                        0)
                : key;
        return exprs.coercion().cast(text, SqlType.STRING, expr.position(), expr.position());
    }

    /** {@code row_to_json}, which takes only rows. */
    Scalar row(Expr.FunctionCall call) {
        if (call.arguments().size() != 1
                || exprs.wholeRow(call.arguments().getFirst()).isEmpty()) {
            List<Scalar> arguments = exprs.bind(call.arguments());
            if (arguments.size() != 1
                    || !RowFunctions.isRow(arguments.getFirst().type().kind())) {
                throw FunctionBinder.undefined(call, arguments);
            }
            return json(arguments.getFirst(), call.position());
        }
        return conversion(call);
    }

    /** The name of a table stands for an object with its columns. */
    Scalar json(Expr expr) {
        List<Scalar> members = new ArrayList<>();
        for (Scalar.Column column : exprs.wholeRow(expr)) {
            members.add(new Scalar.Constant(column.name(), SqlType.STRING));
            members.add(json(column, expr.position()));
        }
        return members.isEmpty()
                ? json(exprs.bind(expr), expr.position())
                : new Scalar.Call(JsonFunctions.BUILD_OBJECT, members);
    }

    /** A literal or placeholder without a type is text. */
    private Scalar json(Scalar value, int position) {
        Kind kind = value.type().kind();
        if (kind == JsonFunctions.JSONB.kind()) {
            return value;
        }
        Scalar typed = kind == Kind.UNKNOWN || kind.isNamed() && kind.element().isEmpty()
                ? exprs.coercion().cast(value, SqlType.STRING, position, position)
                : value;
        return Coercion.fold(
                new Scalar.Call(JsonFunctions.conversion(typed.type().kind()), List.of(typed)));
    }
}
