package io.biplane.sql.typing;

import io.biplane.sql.ast.Expr.BinaryOperator;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.scalar.Function;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.registry.Types;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** What can be written with arrays, over operands that are bound. */
public final class ArrayForms {
    private final Coercion coercion;

    public ArrayForms(Coercion coercion) {
        this.coercion = coercion;
    }

    /** {@code ARRAY[…]} of operands of one type, at least one. */
    public static Scalar literal(List<Scalar> elements, int position) {
        Kind element = elements.get(0).type().kind();
        Function function = literal(arrayOf(element, position));
        return Coercion.fold(new Scalar.Call(function, elements));
    }

    /** What makes an array of its arguments. */
    public static Function literal(SqlType array) {
        return Function.lenient(
                "array",
                List.of(array.kind()),
                array,
                values -> new SqlArray(Arrays.asList(values)));
    }

    /** {@code ARRAY[]}, whose type nothing tells. */
    public static SqlException emptyLiteral(int position) {
        return SqlError.of(SqlState.INDETERMINATE_DATATYPE, "cannot determine type of empty array")
                .at(position)
                .hint("Explicitly cast to the desired type, for example ARRAY[]::INT8[].")
                .toException();
    }

    /** The type of arrays of {@code element}; 42704 if there is none. */
    public static SqlType arrayOf(Kind element, int position) {
        return Types.arrayOf(element)
                .map(SqlType::of)
                .orElseThrow(() -> new SqlException(
                        SqlState.UNDEFINED_OBJECT,
                        "could not find array type for data type " + element.sqlName(),
                        position));
    }

    /** {@code array[index]}: NULL outside. */
    public Scalar subscript(Scalar array, Scalar index, int arrayPosition, int position) {
        Kind kind = array.type().kind();
        if (kind.element().isEmpty()) {
            throw new SqlException(
                    SqlState.DATATYPE_MISMATCH,
                    "cannot subscript type " + kind.sqlName()
                            + " because it does not support subscripting",
                    arrayPosition);
        }
        Scalar number = coercion.implicit(index, SqlType.INT8, position)
                .orElseThrow(() -> new SqlException(
                        SqlState.DATATYPE_MISMATCH,
                        "array subscript must have type int8",
                        position));
        return Coercion.fold(new Scalar.Call(subscript(kind), List.of(array, number)));
    }

    /** What takes an element of a {@code kind} of arrays by its number. */
    static Function subscript(Kind kind) {
        return Function.strict(
                "subscript",
                List.of(kind),
                SqlType.of(kind.element().orElseThrow()),
                values -> kind.at(values[0], (Long) values[1]));
    }

    /** A comparison with all elements of an array. */
    public record Quantifier(BinaryOperator operator, boolean isAll, int position) {}

    /** {@code array}; if it has no type yet, as an array of what {@code operand} is. */
    public Scalar settled(Scalar array, Scalar operand, int position) {
        if (array.type().kind() != Kind.UNKNOWN) {
            return array;
        }
        Kind kind = operand.type().kind() == Kind.UNKNOWN
                ? Kind.STRING
                : operand.type().kind();
        return coercion.implicit(array, arrayOf(kind.general(), position), position)
                .orElse(array);
    }

    /** {@code operand operator ANY | ALL (elements)}. */
    public Scalar quantified(Quantifier quantifier, Scalar operand, Scalar elements) {
        int position = quantifier.position();
        Kind element = elements.type()
                .kind()
                .element()
                .orElseThrow(() -> new SqlException(
                        SqlState.WRONG_OBJECT_TYPE,
                        "op ANY/ALL (array) requires array on right side",
                        position));
        Scalar value = operand.type().kind() == Kind.UNKNOWN
                ? coercion.implicit(operand, SqlType.of(element), position).orElse(operand)
                : operand;
        Function function =
                quantified(quantifier, value.type().kind(), elements.type().kind());
        return coercion.folded(new Scalar.Call(function, List.of(value, elements)));
    }

    /** What compares a value with all elements of an array; 42883 if nothing compares them. */
    Function quantified(Quantifier quantifier, Kind value, Kind array) {
        Scalar test = coercion.operator(
                quantifier.operator(),
                new Scalar.Column(0, SqlType.of(value), "operand"),
                new Scalar.Column(1, SqlType.of(array.element().orElseThrow()), "element"),
                quantifier.position());
        Evaluator evaluator = Evaluator.of(test);
        boolean isAll = quantifier.isAll();
        Function.Metered body =
                (values, steps) -> test(evaluator, isAll, values, EvalContext.NONE.metered(steps));
        Function plain = Function.lenientInfix(
                quantifier.operator().symbol() + (isAll ? " ALL" : " ANY"),
                List.of(value, array),
                SqlType.BOOL,
                body);
        return Scalars.any(test, Evaluator::isOfSession)
                ? plain.inSession((values, session) ->
                        test(evaluator, isAll, values, EvalContext.of(session)))
                : plain;
    }

    /** The OR or the AND of all tests; of none, false or true, even for a NULL operand. */
    private static Object test(
            Evaluator evaluator, boolean isAll, Object[] values, EvalContext context) {
        if (values[1] == Null.NULL) {
            return Null.NULL;
        }
        boolean hasNull = false;
        for (Object element : ((SqlArray) values[1]).elements()) {
            Object result = evaluator.evaluate(new Object[] {values[0], element}, context);
            hasNull |= result == Null.NULL;
            if (result != Null.NULL && (Boolean) result != isAll) {
                return result;
            }
        }
        return hasNull ? Null.NULL : isAll;
    }

    /** The values of {@code array} if it is known: {@code = ANY} of it is IN over them. */
    public static List<Scalar> constants(Scalar array) {
        List<Scalar> constants = new ArrayList<>();
        if (array instanceof Scalar.Constant constant
                && constant.value() instanceof SqlArray known) {
            SqlType type = SqlType.of(constant.type().kind().element().orElseThrow());
            known.elements().forEach(value -> constants.add(new Scalar.Constant(value, type)));
        }
        return constants;
    }
}
