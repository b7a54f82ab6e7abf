package io.biplane.sql.scalar;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;

/**
 * Computes the volatile operands of a condition once, although it has them in several places, as
 * BETWEEN and comparisons of rows do. The arguments of {@link #CONDITION} are the condition and
 * then those operands. The condition refers to them by calls of {@link #reference}.
 */
@NullMarked
public final class SharedOperands {
    /** Never applied. It is volatile so that a reference is not folded. */
    private static final Function.Volatile REPLACED = (arguments, session) -> {
        throw new InvariantViolation("a shared operand outside its condition");
    };

    public static final Function CONDITION =
            Function.lenient("with_operands", List.of(), SqlType.BOOL, REPLACED);

    private static final String REFERENCE = "shared_operand";

    private final List<Scalar> operands = new ArrayList<>();

    /** Its argument is the number of an operand, from 0. */
    public static Function reference(Kind kind) {
        return Function.lenient(REFERENCE, List.of(kind), SqlType.of(kind), REPLACED);
    }

    /** What stands for {@code operand} in the condition. */
    public Scalar share(Scalar operand) {
        if (!Scalars.any(operand, Scalars::isVolatile)) {
            return operand;
        }
        Scalar number = new Scalar.Constant((long) operands.size(), SqlType.INT8);
        operands.add(operand);
        return new Scalar.Call(reference(operand.type().kind()), List.of(number));
    }

    public List<Scalar> share(List<Scalar> values) {
        return values.stream().map(this::share).toList();
    }

    /** {@code condition} with the operands that it refers to. */
    public Scalar around(Scalar condition) {
        if (operands.isEmpty()) {
            return condition;
        }
        List<Scalar> arguments = new ArrayList<>(operands);
        arguments.add(0, condition);
        return new Scalar.Call(CONDITION, arguments);
    }

    /** The condition reads a row that has the operands' values before the input's columns. */
    static Evaluator evaluator(List<Scalar> arguments) {
        Evaluator[] shared = Evaluator.of(arguments.subList(1, arguments.size()));
        Evaluator condition =
                Evaluator.of(resolved(Scalars.shift(arguments.get(0), shared.length)));
        return (row, context) -> {
            Object[] values = new Object[shared.length + row.length];
            for (int i = 0; i < shared.length; i++) {
                values[i] = shared[i].evaluate(row, context);
            }
            System.arraycopy(row, 0, values, shared.length, row.length);
            return condition.evaluate(values, context);
        };
    }

    private static Scalar resolved(Scalar scalar) {
        if (scalar instanceof Scalar.Call call && call.function().name().equals(REFERENCE)) {
            long number = (Long) ((Scalar.Constant) call.arguments().get(0)).value();
            return new Scalar.Column((int) number, call.type(), REFERENCE);
        }
        if (scalar instanceof Scalar.Call call && call.function().equals(CONDITION)) {
            // The references in a nested condition are its own.
            List<Scalar> arguments = new ArrayList<>(call.arguments());
            arguments.subList(1, arguments.size()).replaceAll(SharedOperands::resolved);
            return new Scalar.Call(CONDITION, arguments);
        }
        return Scalars.mapChildren(scalar, SharedOperands::resolved);
    }
}
