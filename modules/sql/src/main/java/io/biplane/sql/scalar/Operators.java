package io.biplane.sql.scalar;

import io.biplane.sql.ast.Expr.BinaryOperator;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.OperatorSignature;
import io.biplane.sql.types.SqlType;

import java.util.List;

/** Operators as functions: those that every kind has, and those that kinds bring along. */
public final class Operators {
    public static final Function NOT =
            Function.prefix("NOT", List.of(Kind.BOOL), SqlType.BOOL, a -> !(Boolean) a[0]);

    public static final Function IS_NULL =
            Function.lenient("is_null", List.of(), SqlType.BOOL, a -> a[0] == Null.NULL);

    public static final Function IS_TRUE = Function.lenient(
            "is_true", List.of(Kind.BOOL), SqlType.BOOL, a -> Boolean.TRUE.equals(a[0]));

    public static final Function IS_FALSE = Function.lenient(
            "is_false", List.of(Kind.BOOL), SqlType.BOOL, a -> Boolean.FALSE.equals(a[0]));

    private Operators() {}

    /** {@code operator}, a comparison, of two values of {@code kind}. */
    public static Function comparison(BinaryOperator operator, Kind kind) {
        OperatorSignature.Body body = switch (operator) {
            case EQ -> (a, b) -> kind.compare(a, b) == 0;
            case NE -> (a, b) -> kind.compare(a, b) != 0;
            case LT -> (a, b) -> kind.compare(a, b) < 0;
            case LE -> (a, b) -> kind.compare(a, b) <= 0;
            case GT -> (a, b) -> kind.compare(a, b) > 0;
            default -> (a, b) -> kind.compare(a, b) >= 0;
        };
        return Function.infix(operator.symbol(), List.of(kind), SqlType.BOOL, body);
    }

    /** {@code IS DISTINCT FROM}: NULL is a value like others. */
    public static Function isDistinct(Kind kind) {
        return Function.lenient(
                "is_distinct",
                List.of(kind),
                SqlType.BOOL,
                a -> a[0] == Null.NULL || a[1] == Null.NULL
                        ? a[0] != a[1]
                        : kind.compare(a[0], a[1]) != 0);
    }

    /** An operator that a kind brought along. */
    public static Function of(OperatorSignature operator) {
        SqlType result = SqlType.of(operator.result());
        if (operator.left().isPresent()) {
            List<Kind> kinds = List.of(operator.left().get(), operator.right());
            if (!operator.isStrict()) {
                OperatorSignature.Body body = operator.body();
                return Function.lenientInfix(
                        operator.symbol(), kinds, result, a -> body.apply(a[0], a[1]));
            }
            Function plain = Function.infix(operator.symbol(), kinds, result, operator.body());
            return operator.body() instanceof OperatorSignature.Zoned zoned
                    ? plain.inSession((a, session) ->
                            zoned.apply(a[0], a[1], session.style().settings().zone()))
                    : plain;
        }
        OperatorSignature.Body body = operator.body();
        return Function.prefix(
                operator.symbol(), List.of(operator.right()), result, a -> body.apply(a[0], a[0]));
    }
}
