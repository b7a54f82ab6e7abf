package io.biplane.sql.typing;

import io.biplane.sql.ast.Expr.BinaryOperator;
import io.biplane.sql.ast.Expr.FunctionCall;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.scalar.Function;
import io.biplane.sql.scalar.LikePattern;
import io.biplane.sql.scalar.Operators;
import io.biplane.sql.scalar.RegularExpression;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.scalar.SessionFunctions;
import io.biplane.sql.scalar.SessionNeed;
import io.biplane.sql.scalar.Steps;
import io.biplane.sql.types.Conversion;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.OperatorSignature;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.types.registry.Types;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

/**
 * Operators, and the conversions that nobody asks for. Source: PostgreSQL 15 manual §10, with
 * CockroachDB's numeric rules.
 */
public final class Coercion {
    /** What folding a call may take beyond copying its arguments. Our choice. */
    private static final long FOLD_STEPS = 65_536;

    private final Parameters parameters;

    public Coercion(Parameters parameters) {
        this.parameters = parameters;
    }

    /** A call; notes what the function asks of the session. */
    public Scalar call(Function function, List<Scalar> arguments) {
        parameters.need(SessionFunctions.need(function));
        return new Scalar.Call(function, arguments);
    }

    /**
     * {@code scalar} as a value of {@code target}'s kind, if that is possible without being asked
     * for.
     */
    public Optional<Scalar> implicit(Scalar scalar, SqlType target, int position) {
        Kind from = scalar.type().kind();
        Kind to = target.kind();
        if (from == Kind.UNKNOWN) {
            return Optional.of(settle(scalar, target, position));
        }
        if (from == to) {
            return Optional.of(scalar);
        }
        return Types.conversion(from, to)
                .filter(conversion -> conversion.context() == Conversion.Context.IMPLICIT)
                .map(conversion -> conversion.isSame()
                        ? scalar
                        : folded(new Scalar.Cast(scalar, target.base(), false)));
    }

    /** A scalar without a type takes {@code target}'s. */
    private Scalar settle(Scalar scalar, SqlType target, int position) {
        if (target.kind() == Kind.UNKNOWN) {
            return scalar;
        }
        if (scalar instanceof Scalar.Parameter parameter) {
            return parameters.settle(parameter, target);
        }
        if (scalar instanceof Scalar.Constant constant) {
            if (constant.value() == Null.NULL) {
                return new Scalar.Constant(Null.NULL, target.base());
            }
            String text = (String) constant.value();
            if (target.kind().isNamed() && !text.matches("[0-9]+|-")) {
                return named(text, target.base());
            }
            try {
                Object value = target.kind().parse(text, parameters.literals());
                return new Scalar.Constant(value, target.base());
            } catch (SqlException malformed) {
                throw malformed.error().at(position).toException();
            }
        }
        return new Scalar.Cast(scalar, target.base(), false);
    }

    /** A name may mean something else each time: it is looked up when the statement runs. */
    private Scalar named(String name, SqlType target) {
        parameters.need(SessionNeed.CATALOG);
        return new Scalar.Cast(new Scalar.Constant(name, SqlType.STRING), target, false);
    }

    /** The cast computed now if its operand is a constant that means the same until it runs. */
    private Scalar folded(Scalar.Cast cast) {
        boolean isNamed =
                cast.operand().type().kind().isNamed() || cast.type().kind().isNamed();
        return isNamed || !Evaluator.isOfSession(cast)
                ? fold(cast)
                : fold(cast, EvalContext.of(parameters.constants()));
    }

    /** {@code CAST(operand AS target)}; 42846 if that makes no sense. */
    public Scalar cast(Scalar operand, SqlType target, int operandPosition, int position) {
        Scalar typed = operand.type().kind() == Kind.UNKNOWN
                ? implicit(operand, target.base(), operandPosition).orElse(operand)
                : operand;
        Kind from = typed.type().kind();
        if (Types.conversion(from, target.kind()).isEmpty()) {
            throw new SqlException(
                    SqlState.CANNOT_COERCE,
                    "invalid cast: " + from.sqlName() + " -> " + target.kind().sqlName(),
                    position);
        }
        if (from.isNamed() || target.kind().isNamed()) {
            parameters.need(SessionNeed.CATALOG);
        }
        return typed.type().equals(target) && target.width() == 0
                ? typed
                : folded(new Scalar.Cast(typed, target, false));
    }

    /** {@code scalar} where a condition is needed; 42804 if it is none. */
    public Scalar condition(Scalar scalar, String clause, int position) {
        Optional<Scalar> condition = implicit(scalar, SqlType.BOOL, position);
        return condition.orElseThrow(() -> new SqlException(
                SqlState.DATATYPE_MISMATCH,
                "argument of " + clause + " must be type bool, not type "
                        + scalar.type().kind().sqlName(),
                position));
    }

    /**
     * {@code left operator right} with both sides as the operator takes them; 42883 if none does.
     */
    public Scalar operator(BinaryOperator operator, Scalar left, Scalar right, int position) {
        return operator(operator, left, right, new Places(position, position, position));
    }

    /** Where an operator and its sides stand, for errors. */
    public record Places(int operator, int left, int right) {}

    public Scalar operator(BinaryOperator operator, Scalar left, Scalar right, Places places) {
        int position = places.operator();
        Kind a = left.type().kind();
        Kind b = right.type().kind();
        if (operator.isComparison()) {
            Kind common = Types.common(a, b).orElseThrow(() -> undefined(operator, a, b, position));
            Kind kind = common == Kind.UNKNOWN ? Kind.STRING : common;
            return fold(new Scalar.Call(
                    Operators.comparison(operator, kind),
                    List.of(as(left, kind, places.left()), as(right, kind, places.right()))));
        }
        if (operator.isLike() || operator.isMatch()) {
            return match(operator, left, right, position);
        }
        if (!parameters.isOfStoredText()) {
            MixedNumbers.check(operator.symbol(), left, right, position);
        }
        boolean isOpen = a == Kind.UNKNOWN && b == Kind.UNKNOWN;
        Optional<OperatorSignature> known =
                isOpen ? ofUntyped(operator) : Types.infix(operator.symbol(), a, b);
        if (known.isEmpty() && operator == BinaryOperator.CONCAT && areTexts(a, b)) {
            return operator(
                    operator, text(left, places.left()), text(right, places.right()), places);
        }
        OperatorSignature found = known.orElseThrow(() -> undefined(operator, a, b, position));
        return folded(new Scalar.Call(
                Operators.of(found),
                List.of(
                        as(left, found.left().orElseThrow(), places.left()),
                        as(right, found.right(), places.right()))));
    }

    /** Fails with 22023 if CockroachDB finds no common type for the arguments of {@code call}. */
    public void checkArguments(FunctionCall call, List<Scalar> arguments) {
        if (!parameters.isOfStoredText()) {
            MixedNumbers.checkArguments(call, arguments);
        }
    }

    /** What an operator means between two operands without a type. */
    private static Optional<OperatorSignature> ofUntyped(BinaryOperator operator) {
        Kind assumed = operator == BinaryOperator.CONCAT ? Kind.STRING : Kind.INT8;
        Kind json = Types.named("jsonb").orElseThrow();
        return Types.infix(operator.symbol(), assumed, assumed)
                .or(() -> Types.infix(operator.symbol(), json, Kind.UNKNOWN)
                        .filter(found -> found.right() != json));
    }

    private Scalar match(BinaryOperator operator, Scalar text, Scalar pattern, int position) {
        List<Scalar> sides = new ArrayList<>(2);
        for (Scalar side : List.of(text, pattern)) {
            sides.add(implicit(side, SqlType.STRING, position)
                    .orElseThrow(() -> undefined(
                            operator, text.type().kind(), pattern.type().kind(), position)));
        }
        Function function = operator.isLike()
                ? LikePattern.function(operator.symbol().endsWith("ILIKE"))
                : RegularExpression.function(operator);
        Scalar test = new Scalar.Call(function, sides);
        return operator.symbol().startsWith("NOT")
                ? new Scalar.Call(Operators.NOT, List.of(test))
                : test;
    }

    /** {@code ~ operand}; 42883 if it is no integer. */
    public Scalar complement(Scalar operand, int position) {
        Kind own = operand.type().kind();
        Kind kind = Types.named("inet").filter(own::equals).orElse(Kind.INT8);
        Scalar number = implicit(operand, SqlType.of(kind), position)
                .orElseThrow(() -> new SqlException(
                        SqlState.UNDEFINED_FUNCTION,
                        "unsupported unary operator on type "
                                + operand.type().kind().sqlName(),
                        position));
        return new Scalar.Call(
                Operators.of(Types.prefix("~", kind).orElseThrow()), List.of(number));
    }

    /** The call computed now if its arguments are constants, with the settings of the session. */
    Scalar folded(Scalar.Call call) {
        return fold(call, EvalContext.of(parameters.constants()));
    }

    private static boolean isText(Kind kind) {
        return kind.category() == Kind.Category.STRING || kind == Kind.UNKNOWN;
    }

    /**
     * Text goes together with everything but arrays of something else. Source: PostgreSQL's
     * {@code textanycat}.
     */
    private static boolean areTexts(Kind a, Kind b) {
        return a.element().isPresent() || b.element().isPresent()
                ? isText(a.element().orElse(a)) && isText(b.element().orElse(b))
                : isText(a) || isText(b);
    }

    private Scalar text(Scalar operand, int position) {
        boolean isArray = operand.type().kind().element().isPresent();
        return cast(
                operand,
                isArray ? SqlType.of(Types.arrayOf(Kind.STRING).orElseThrow()) : SqlType.STRING,
                position,
                position);
    }

    private Scalar as(Scalar operand, Kind kind, int position) {
        return implicit(operand, SqlType.of(kind), position).orElse(operand);
    }

    private static SqlException undefined(BinaryOperator operator, Kind a, Kind b, int position) {
        return new SqlException(
                SqlState.UNDEFINED_FUNCTION,
                "unsupported binary operator: <" + a.sqlName() + "> " + operator.symbol() + " <"
                        + b.sqlName() + ">",
                position);
    }

    /** {@code - operand}, or {@code operand} itself for a plus sign; 42883 if it has no sign. */
    public Scalar signed(Scalar operand, boolean isNegated, int position) {
        boolean isOpen = operand.type().kind() == Kind.UNKNOWN;
        Scalar number = isOpen ? as(operand, Kind.INT8, position) : operand;
        Kind kind = number.type().kind();
        OperatorSignature negation = Types.prefix("-", kind)
                .orElseThrow(() -> new SqlException(
                        SqlState.UNDEFINED_FUNCTION,
                        "unsupported unary operator on type " + kind.sqlName(),
                        position));
        return isNegated ? new Scalar.Call(Operators.of(negation), List.of(number)) : number;
    }

    /** {@code scalar} as a value to be stored in {@code column}; 42804 if it cannot be. */
    public Scalar assign(Scalar scalar, ColumnDescriptor column, int position) {
        Kind from = scalar.type().kind();
        Kind to = column.type().kind();
        Scalar value = scalar;
        if (from == Kind.UNKNOWN) {
            value = settle(scalar, column.type(), position);
            from = value.type().kind();
        } else if (EnumType.within(to).isPresent()
                && scalar instanceof Scalar.Choice choice
                && isOfLiterals(choice)) {
            return labels(choice, column.type(), position);
        }
        Optional<Conversion> conversion = Types.conversion(from, to)
                .filter(found -> found.context() != Conversion.Context.EXPLICIT);
        if (conversion.isEmpty()) {
            throw new SqlException(
                    SqlState.DATATYPE_MISMATCH,
                    "value type " + from.sqlName() + " doesn't match type " + to.sqlName()
                            + " of column \"" + column.name() + "\"",
                    position);
        }
        return conversion.get().isSame() && !to.isFitted(column.type())
                ? value
                : folded(new Scalar.Cast(value, column.type(), true));
    }

    private static boolean isOfLiterals(Scalar scalar) {
        return scalar instanceof Scalar.Choice choice
                ? choice.results().stream().allMatch(Coercion::isOfLiterals)
                        && isOfLiterals(choice.otherwise())
                : (scalar instanceof Scalar.Constant || scalar instanceof Scalar.Parameter)
                        && isText(scalar.type().kind());
    }

    /**
     * A CASE whose results are strings takes the type of the enum that it is assigned to, as in
     * CockroachDB.
     */
    private Scalar labels(Scalar scalar, SqlType target, int position) {
        return scalar instanceof Scalar.Choice choice
                ? new Scalar.Choice(
                        choice.conditions(),
                        choice.results().stream()
                                .map(result -> labels(result, target, position))
                                .toList(),
                        labels(choice.otherwise(), target, position))
                : cast(scalar, target, position, position);
    }

    /**
     * All of {@code items} brought to one kind; 42804 at the first that does not go with those
     * before it.
     *
     * @param places where the item with a number stands
     */
    public List<Scalar> sameType(List<Scalar> items, String what, IntUnaryOperator places) {
        SqlType type = SqlType.UNKNOWN;
        for (int i = 0; i < items.size(); i++) {
            SqlType previous = type;
            SqlType next = items.get(i).type();
            int position = places.applyAsInt(i);
            type = common(type, next)
                    .orElseThrow(() -> new SqlException(
                            SqlState.DATATYPE_MISMATCH,
                            what + " types " + previous.kind().sqlName() + " and "
                                    + next.kind().sqlName() + " cannot be matched",
                            position));
        }
        SqlType settled = type.kind() == Kind.UNKNOWN ? SqlType.STRING : type;
        List<Scalar> same = new ArrayList<>(items.size());
        for (int i = 0; i < items.size(); i++) {
            Scalar item = items.get(i);
            same.add(implicit(item, settled, places.applyAsInt(i)).orElse(item));
        }
        return same;
    }

    /** The type both sides can become: the more general one, or the side that has a type. */
    public static Optional<SqlType> common(SqlType left, SqlType right) {
        return Types.common(left.kind(), right.kind()).map(SqlType::of);
    }

    /**
     * {@code scalar} computed now if it has only constants below. One that fails is left as it is:
     * it may stand in a branch that never runs. So is a costly one, since planning can neither be
     * cancelled nor count memory.
     */
    public static Scalar fold(Scalar scalar) {
        return Evaluator.isOfSession(scalar) ? scalar : fold(scalar, EvalContext.NONE);
    }

    private static Scalar fold(Scalar scalar, EvalContext context) {
        List<Scalar> children = Scalars.children(scalar);
        if (children.isEmpty()
                || scalar instanceof Scalar.Subquery
                || scalar instanceof Scalar.WindowCall
                || !children.stream().allMatch(child -> child instanceof Scalar.Constant)) {
            return scalar;
        }
        long givenBytes = children.stream()
                .mapToLong(child -> Datums.bytesOf(((Scalar.Constant) child).value()))
                .sum();
        EvalContext bounded = context.metered(Steps.atMost(FOLD_STEPS + 2 * givenBytes));
        try {
            Object value = Evaluator.of(scalar).evaluate(new Object[0], bounded);
            return new Scalar.Constant(value, scalar.type());
        } catch (SqlException onlyWhenReached) {
            return scalar;
        }
    }
}
