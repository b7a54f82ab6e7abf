package io.biplane.sql.typing;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.Kind;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * CockroachDB has no arithmetic between a FLOAT and an INT or DECIMAL. A constant or placeholder
 * takes the type that the operator needs, but a column does not. Source: its page "Scalar
 * Expressions", on typing rules.
 */
@NullMarked
final class MixedNumbers {
    private static final List<Kind> FLOATS = List.of(Kind.FLOAT8, Kind.FLOAT4);
    private static final List<Kind> INTEGERS = List.of(Kind.INT8, Kind.INT4, Kind.INT2);

    private MixedNumbers() {}

    /** Fails with 22023. */
    static void check(String symbol, Scalar left, Scalar right, int position) {
        if (isMixed(left, right) || isMixed(right, left)) {
            throw SqlError.of(
                            SqlState.INVALID_PARAMETER_VALUE,
                            "unsupported binary operator: <" + name(left) + "> " + symbol + " <"
                                    + name(right) + ">")
                    .at(position)
                    .hint("Cast one side, as in quantity::FLOAT " + symbol + " weight.")
                    .toException();
        }
    }

    /** Only a DECIMAL column is certain, because some functions return FLOAT in CockroachDB. */
    private static boolean isMixed(Scalar inexact, Scalar exact) {
        Kind kind = exact.type().kind();
        return FLOATS.contains(inexact.type().kind())
                && (kind.isDecimal()
                        ? exact instanceof Scalar.Column
                        : INTEGERS.contains(kind) && hasFixedType(exact));
    }

    private static boolean hasFixedType(Scalar scalar) {
        if (scalar instanceof Scalar.Call call) {
            return call.arguments().stream().anyMatch(MixedNumbers::hasFixedType);
        }
        if (scalar instanceof Scalar.Coalesce(List<Scalar> items)) {
            return items.stream().anyMatch(MixedNumbers::hasFixedType);
        }
        return scalar instanceof Scalar.Cast cast
                ? hasFixedType(cast.operand())
                : scalar instanceof Scalar.Column
                        || scalar instanceof Scalar.Argument
                        || scalar instanceof Scalar.AggregateResult;
    }

    private static String name(Scalar operand) {
        Kind kind = operand.type().kind();
        return FLOATS.contains(kind) ? "float" : INTEGERS.contains(kind) ? "int" : "decimal";
    }
}
