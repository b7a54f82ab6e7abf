package io.biplane.sql.scalar;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.OperatorSignature;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.TimestampText;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.style.TextStyle;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Computes a value from a row. Made once per plan by {@link #of}, shared, without state. */
@FunctionalInterface
public interface Evaluator {
    Object evaluate(Object[] row, EvalContext context);

    /** Whether a condition holds: true, not NULL and not false. */
    default boolean isTrue(Object[] row, EvalContext context) {
        return evaluate(row, context) == Boolean.TRUE;
    }

    /** Evaluators for all of {@code scalars}. */
    static Evaluator[] of(List<Scalar> scalars) {
        // A stream would double the stack that a deeply nested call needs.
        Evaluator[] all = new Evaluator[scalars.size()];
        for (int i = 0; i < all.length; i++) {
            all[i] = of(scalars.get(i));
        }
        return all;
    }

    /** The evaluator of {@code scalar}. */
    static Evaluator of(Scalar scalar) {
        return switch (scalar) {
            case Scalar.Constant constant -> {
                Object value = canonical(constant.value());
                yield (row, context) -> value;
            }
            case Scalar.Column column -> {
                int index = column.index();
                yield (row, context) -> row[index];
            }
            case Scalar.Parameter parameter -> {
                int index = parameter.index();
                yield (row, context) -> context.parameters()[index];
            }
            case Scalar.Argument argument -> {
                int index = argument.index();
                yield (row, context) -> context.arguments()[index];
            }
            case Scalar.Call call -> call(call);
            case Scalar.Cast cast -> cast(cast);
            case Scalar.And(Scalar left, Scalar right) -> and(of(left), of(right));
            case Scalar.Or(Scalar left, Scalar right) -> or(of(left), of(right));
            case Scalar.Choice choice -> choice(choice);
            case Scalar.Coalesce(List<Scalar> items) -> coalesce(of(items));
            case Scalar.InList(Scalar operand, List<Scalar> items) ->
                in(of(operand), of(items), operand.type().kind());
            case Scalar.Now _ -> (row, context) -> context.nowMicros();
            case Scalar.RowId _ -> (row, context) -> context.rowIds().getAsLong();
            case Scalar.Subquery _,
                    Scalar.WindowCall _,
                    Scalar.SetResult _,
                    Scalar.AggregateResult _ ->
                throw new InvariantViolation("no evaluator for " + scalar);
        };
    }

    /** Booleans are compared by identity here, so they have to be the two canonical objects. */
    private static Object canonical(Object value) {
        return value instanceof Boolean bool ? (bool ? Boolean.TRUE : Boolean.FALSE) : value;
    }

    private static Evaluator call(Scalar.Call call) {
        if (call.function().equals(SharedOperands.CONDITION)) {
            return SharedOperands.evaluator(call.arguments());
        }
        Evaluator[] arguments = of(call.arguments());
        Function.Body body = call.function().body();
        if (body instanceof Function.Pair pair) {
            return binary(arguments[0], arguments[1], pair.binary());
        }
        if (body instanceof SimpleCase choice) {
            return choice.evaluator(arguments);
        }
        boolean isStrict = call.function().isStrict();
        boolean isOfSession = body instanceof Function.OfSession;
        boolean isMetered = body instanceof Function.Metered;
        return (row, context) -> {
            Object[] values = new Object[arguments.length];
            long size = 0;
            for (int i = 0; i < arguments.length; i++) {
                values[i] = arguments[i].evaluate(row, context);
                if (isStrict && values[i] == Null.NULL) {
                    return Null.NULL;
                }
                size = Steps.together(size, values[i]);
            }
            Object result = isOfSession
                    ? ((Function.OfSession) body).apply(values, context.session())
                    : isMetered
                            ? ((Function.Metered) body).apply(values, context.steps())
                            : body.apply(values);
            return charged(result, size, context);
        };
    }

    private static Object charged(Object result, long argumentSteps, EvalContext context) {
        long steps = argumentSteps + Steps.of(result);
        if (steps > 0) {
            context.steps().accept(steps);
        }
        return result;
    }

    private static Evaluator binary(Evaluator left, Evaluator right, OperatorSignature.Body body) {
        return (row, context) -> {
            Object a = left.evaluate(row, context);
            if (a == Null.NULL) {
                return Null.NULL;
            }
            Object b = right.evaluate(row, context);
            return b == Null.NULL
                    ? Null.NULL
                    : charged(body.apply(a, b), Steps.of(a) + Steps.of(b), context);
        };
    }

    private static Evaluator cast(Scalar.Cast cast) {
        Evaluator operand = of(cast.operand());
        SqlType to = cast.type();
        boolean isAssignment = cast.isAssignment();
        Kind from = cast.operand().type().kind();
        if (isStyled(from, to.kind())) {
            return (row, context) -> {
                Object value = operand.evaluate(row, context);
                if (value == Null.NULL) {
                    return value;
                }
                TextStyle style = context.session().style();
                String text = from.isStyled() ? from.format(value, style) : from.toText(value);
                Object read = to.kind().fit(to.kind().parse(text, style), to, isAssignment);
                return charged(read, text.length(), context);
            };
        }
        Optional<Scalar> ofElements = ofElements(cast);
        if (ofElements.isPresent()) {
            Evaluator one = of(ofElements.get());
            return (row, context) -> operand.evaluate(row, context) instanceof SqlArray array
                    ? new SqlArray(array.elements().stream()
                            .map(element -> one.evaluate(new Object[] {element}, context))
                            .toList())
                    : Null.NULL;
        }
        if (isLocal(from, to.kind())) {
            Evaluator moved = local(operand, from, to.kind());
            return (row, context) -> {
                Object value = moved.evaluate(row, context);
                return value == Null.NULL ? value : to.kind().fit(value, to, isAssignment);
            };
        }
        UnaryOperator<Object> conversion = Types.conversion(from, to.kind())
                .orElseThrow(() -> new InvariantViolation("no cast from " + from + " to " + to))
                .function();
        return (row, context) -> {
            Object value = operand.evaluate(row, context);
            return value == Null.NULL
                    ? value
                    : charged(
                            canonical(to.kind().fit(conversion.apply(value), to, isAssignment)),
                            Steps.of(value),
                            context);
        };
    }

    /**
     * Whether what a cast or call gives depends on the session, even if all below are constants.
     */
    static boolean isOfSession(Scalar scalar) {
        if (!(scalar instanceof Scalar.Cast cast)) {
            return scalar instanceof Scalar.Call call
                    && call.function().body() instanceof Function.OfSession;
        }
        Kind from = cast.operand().type().kind();
        Kind to = cast.type().kind();
        return isStyled(from, to) || isLocal(from, to) || ofElements(cast).isPresent();
    }

    /**
     * What a cast between arrays does to an element, the only column of its row; empty unless that
     * depends on the session.
     */
    private static Optional<Scalar> ofElements(Scalar.Cast cast) {
        Optional<Kind> to = cast.type().kind().element().filter(kind -> !kind.isNamed());
        return cast.operand()
                .type()
                .kind()
                .element()
                .filter(from -> !from.isNamed() && to.isPresent())
                .<Scalar>map(from -> new Scalar.Cast(
                        new Scalar.Column(0, SqlType.of(from), "element"),
                        new SqlType(
                                to.orElseThrow(),
                                cast.type().width(),
                                cast.type().scale()),
                        cast.isAssignment()))
                .filter(Evaluator::isOfSession);
    }

    /** Whether a conversion is between an instant and what clocks or calendars show. */
    private static boolean isLocal(Kind from, Kind to) {
        boolean isBetweenTimes = from.category() == Kind.Category.DATETIME
                && to.category() == Kind.Category.DATETIME;
        return isBetweenTimes && from.isInstant() != to.isInstant();
    }

    /** Conversions of kinds know no zone but UTC: the time is moved before or behind them. */
    private static Evaluator local(Evaluator operand, Kind from, Kind to) {
        UnaryOperator<Object> conversion =
                Types.conversion(from, to).orElseThrow().function();
        return (row, context) -> {
            Object value = operand.evaluate(row, context);
            if (value == Null.NULL) {
                return value;
            }
            ZoneId zone = context.session().style().settings().zone();
            if (zone.equals(ZoneOffset.UTC)) {
                return conversion.apply(value);
            }
            return from.isInstant()
                    ? conversion.apply(TimestampText.toLocal((Long) value, zone))
                    : TimestampText.ofLocal((Long) conversion.apply(value), zone);
        };
    }

    /** Whether a conversion is one by text that depends on the session. */
    private static boolean isStyled(Kind from, Kind to) {
        return from.isStyled() && to.category() == Kind.Category.STRING
                || to.isReadByStyle()
                        && (from.category() == Kind.Category.STRING || from == Kind.UNKNOWN);
    }

    private static Evaluator and(Evaluator left, Evaluator right) {
        return (row, context) -> {
            Object a = left.evaluate(row, context);
            if (a == Boolean.FALSE) {
                return a;
            }
            Object b = right.evaluate(row, context);
            return b == Boolean.TRUE ? a : b == Boolean.FALSE ? b : Null.NULL;
        };
    }

    private static Evaluator or(Evaluator left, Evaluator right) {
        return (row, context) -> {
            Object a = left.evaluate(row, context);
            if (a == Boolean.TRUE) {
                return a;
            }
            Object b = right.evaluate(row, context);
            return b == Boolean.FALSE ? a : b == Boolean.TRUE ? b : Null.NULL;
        };
    }

    private static Evaluator choice(Scalar.Choice choice) {
        Evaluator[] conditions = of(choice.conditions());
        Evaluator[] results = of(choice.results());
        Evaluator otherwise = of(choice.otherwise());
        return (row, context) -> {
            for (int i = 0; i < conditions.length; i++) {
                if (conditions[i].isTrue(row, context)) {
                    return results[i].evaluate(row, context);
                }
            }
            return otherwise.evaluate(row, context);
        };
    }

    private static Evaluator coalesce(Evaluator[] items) {
        return (row, context) -> {
            for (Evaluator item : items) {
                Object value = item.evaluate(row, context);
                if (value != Null.NULL) {
                    return value;
                }
            }
            return Null.NULL;
        };
    }

    private static Evaluator in(Evaluator operand, Evaluator[] items, Kind kind) {
        return (row, context) -> {
            Object value = operand.evaluate(row, context);
            if (value == Null.NULL) {
                return value;
            }
            boolean hasNull = false;
            for (Evaluator item : items) {
                Object candidate = item.evaluate(row, context);
                if (candidate == Null.NULL) {
                    hasNull = true;
                } else if (Datums.compare(kind, value, candidate) == 0) {
                    return Boolean.TRUE;
                }
            }
            return hasNull ? Null.NULL : Boolean.FALSE;
        };
    }
}
