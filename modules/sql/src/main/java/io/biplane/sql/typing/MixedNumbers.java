package io.biplane.sql.typing;

import io.biplane.sql.ast.Expr;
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
public final class MixedNumbers {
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

    /**
     * Fails with 22023 if {@code value} divides an integer and a literal, and is assigned to an
     * integer. CockroachDB chooses among the literal's possible types by the wanted result, and no
     * division returns an integer. Source: the failures that django-cockroachdb 5.2 expects.
     */
    public static void checkQuotient(Expr expr, Scalar value, Kind target) {
        if (INTEGERS.contains(target)
                && expr instanceof Expr.Binary division
                && division.operator() == Expr.BinaryOperator.DIVIDE
                && (division.left() instanceof Expr.IntegerLiteral
                        || division.right() instanceof Expr.IntegerLiteral)
                && value instanceof Scalar.Call call
                && hasFixedType(call)
                && call.arguments().stream()
                        .allMatch(side -> INTEGERS.contains(side.type().kind()))) {
            throw SqlError.of(
                            SqlState.INVALID_PARAMETER_VALUE,
                            "unsupported binary operator: <int> / <int> (desired <int>)")
                    .at(division.position())
                    .hint("Use // for integer division, or round with a cast, as in (n / 2)::INT.")
                    .toException();
        }
    }

    static void checkArguments(Expr.FunctionCall call, List<Scalar> arguments) {
        switch (call.name()) {
            case "greatest", "least" -> checkExtreme(call.name(), arguments, call.position());
            case "coalesce" -> {
                if (isCertainDecimal(arguments.getFirst())) {
                    call.arguments().forEach(MixedNumbers::checkDefault);
                }
            }
            default -> {}
        }
    }

    /**
     * Arithmetic on integer literals does not become a DECIMAL. Source: CockroachDB issue 73587.
     */
    private static void checkDefault(Expr expr) {
        if (expr instanceof Expr.Binary binary
                && List.of("+", "-", "*").contains(binary.operator().symbol())
                && binary.left() instanceof Expr.IntegerLiteral
                && binary.right() instanceof Expr.IntegerLiteral) {
            throw SqlError.of(
                            SqlState.INVALID_PARAMETER_VALUE,
                            "incompatible COALESCE expressions: unsupported binary operator: <int> "
                                    + binary.operator().symbol() + " <int> (desired <decimal>)")
                    .at(binary.position())
                    .hint("Write the result as one number, or cast it to DECIMAL.")
                    .toException();
        }
    }

    private static boolean isCertainDecimal(Scalar scalar) {
        return scalar.type().kind().isDecimal()
                && (scalar instanceof Scalar.Column || scalar instanceof Scalar.AggregateResult);
    }

    private static void checkExtreme(String function, List<Scalar> arguments, int position) {
        if (arguments.stream().anyMatch(one -> FLOATS.contains(one.type().kind()))
                && arguments.stream().anyMatch(MixedNumbers::isCertainDecimal)) {
            throw SqlError.of(
                            SqlState.INVALID_PARAMETER_VALUE,
                            function
                                    + "(): expected all arguments to be of type float, found type decimal")
                    .at(position)
                    .hint("Cast one side, as in " + function + "(price::FLOAT, rating).")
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
