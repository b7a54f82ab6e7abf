package io.biplane.sql.scalar;

import io.biplane.sql.ast.Expr.BinaryOperator;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.OperatorSignature;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.TimestampText;
import io.biplane.sql.types.time.Interval;
import io.biplane.sql.types.time.IntervalKind;

import java.time.ZoneId;
import java.util.List;
import java.util.function.BiFunction;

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
            return operator.result().isInstant() && kinds.contains(IntervalKind.INTERVAL)
                    ? plain.inSession((a, session) ->
                            moved(operator, a, session.style().settings().zone()))
                    : plain;
        }
        OperatorSignature.Body body = operator.body();
        return Function.prefix(
                operator.symbol(), List.of(operator.right()), result, a -> body.apply(a[0], a[0]));
    }

    /**
     * An instant and an interval: months and days are those of the zone's calendar, and need not
     * have 24 hours. Source: PostgreSQL 15 manual §9.9.
     */
    private static Object moved(OperatorSignature operator, Object[] operands, ZoneId zone) {
        boolean isIntervalFirst = operands[0] instanceof Interval;
        Interval by = (Interval) operands[isIntervalFirst ? 0 : 1];
        BiFunction<Long, Interval, Long> move = (time, part) -> (Long)
                (isIntervalFirst
                        ? operator.body().apply(part, time)
                        : operator.body().apply(time, part));
        long instant = (Long) operands[isIntervalFirst ? 1 : 0];
        for (Interval part :
                List.of(new Interval(by.months(), 0, 0), new Interval(0, by.days(), 0))) {
            if (part.months() != 0 || part.days() != 0) {
                instant = TimestampText.ofLocal(
                        move.apply(TimestampText.toLocal(instant, zone), part), zone);
            }
        }
        return move.apply(instant, new Interval(0, 0, by.micros()));
    }
}
