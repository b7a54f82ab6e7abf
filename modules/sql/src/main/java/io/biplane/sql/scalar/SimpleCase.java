package io.biplane.sql.scalar;

import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.function.IntFunction;

/**
 * {@code CASE x WHEN …} that computes x once. Other operands are repeated in a
 * {@link Scalar.Choice}, which a volatile one must not be. The arguments are x, the result of ELSE,
 * and then values and results in turn.
 */
@NullMarked
public record SimpleCase(Kind operand) implements Function.Body {
    public static Function of(Kind operand, Kind result) {
        return Function.lenient(
                "simple_case",
                List.of(operand, result),
                SqlType.of(result),
                new SimpleCase(operand));
    }

    @Override
    public Object apply(Object[] arguments) {
        return choose(index -> arguments[index], arguments.length);
    }

    /** Computes no argument that is not needed. */
    Evaluator evaluator(Evaluator[] arguments) {
        return (row, context) ->
                choose(index -> arguments[index].evaluate(row, context), arguments.length);
    }

    private Object choose(IntFunction<Object> argument, int count) {
        Object value = argument.apply(0);
        for (int i = 2; i < count && value != Null.NULL; i += 2) {
            Object candidate = argument.apply(i);
            if (candidate != Null.NULL && operand.compare(value, candidate) == 0) {
                return argument.apply(i + 1);
            }
        }
        return argument.apply(1);
    }
}
