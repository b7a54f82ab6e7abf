package io.biplane.sql.ast;

import java.util.List;
import java.util.Optional;

/** A scalar expression as written. */
public sealed interface Expr {
    /** 1-based position of the token an error message should point at. */
    int position();

    /** A value that stands in the text. */
    sealed interface Literal extends Expr {}

    record NullLiteral(int position) implements Literal {}

    record BoolLiteral(boolean value, int position) implements Literal {}

    /** Digits only; may exceed 64 bits, then it is a decimal. */
    record IntegerLiteral(String digits, int position) implements Literal {}

    record DecimalLiteral(String text, int position) implements Literal {}

    /** {@code value} has its escapes resolved. */
    record StringLiteral(String value, int position) implements Literal {}

    /** {@code hexDigits} in lower case, an even number of them. */
    record BytesLiteral(String hexDigits, int position) implements Literal {}

    /** {@code qualifiers} end with the table, after its database or schema or both. */
    record ColumnName(List<String> qualifiers, String column, int position) implements Expr {}

    /** {@code $number}, from 1. */
    record Placeholder(int number, int position) implements Expr {}

    /** DEFAULT as a value of INSERT or UPDATE. */
    record Default(int position) implements Expr {}

    record Unary(UnaryOperator operator, Expr operand, int position) implements Expr {}

    record Binary(BinaryOperator operator, Expr left, Expr right, int position) implements Expr {}

    /** {@code operand IS [NOT] NULL | TRUE | FALSE | UNKNOWN}. */
    record IsTest(Expr operand, TruthTest test, boolean isNegated, int position) implements Expr {}

    record IsDistinct(Expr left, Expr right, boolean isNegated, int position) implements Expr {}

    record Between(Range range, boolean isNegated, boolean isSymmetric, int position)
            implements Expr {}

    /** The three operands of BETWEEN. */
    record Range(Expr operand, Expr low, Expr high) {}

    record InList(Expr operand, List<Expr> items, boolean isNegated, int position)
            implements Expr {}

    record Like(
            Expr operand, Expr pattern, boolean isCaseInsensitive, boolean isNegated, int position)
            implements Expr {}

    /** {@code isStar} for {@code count(*)}; then there are no arguments. */
    record FunctionCall(
            String name, List<Expr> arguments, boolean isStar, boolean isDistinct, int position)
            implements Expr {}

    record Case(Optional<Expr> operand, List<When> whens, Optional<Expr> otherwise, int position)
            implements Expr {}

    record When(Expr condition, Expr result) {}

    /** @param isAnnotation for {@code :::}, which says what type the operand has */
    record Cast(Expr operand, TypeName type, boolean isAnnotation, int position) implements Expr {
        public Cast(Expr operand, TypeName type, int position) {
            this(operand, type, false, position);
        }
    }

    /** {@code (SELECT …)} as a value: one column, at most one row. */
    record Subquery(Statement.Select query, int position) implements Expr {}

    record Exists(Statement.Select query, int position) implements Expr {}

    /** {@code (a, b)} or {@code ROW(a)}. */
    record Row(List<Expr> items, int position) implements Expr {}

    /** {@code ARRAY[…]}. */
    record ArrayLiteral(List<Expr> elements, int position) implements Expr {}

    /** {@code array[index]}. */
    record Subscript(Expr array, Expr index, int position) implements Expr {}

    /** {@code array[low:high]}. */
    record Slice(Expr array, Optional<Expr> low, Optional<Expr> high, int position)
            implements Expr {}

    /** {@code (record).name}. */
    record Field(Expr record, String name, int position) implements Expr {}

    /** {@code ARRAY(SELECT …)}. */
    record ArrayQuery(Statement.Select query, int position) implements Expr {}

    /**
     * {@code operand operator ANY | ALL (…)}. IN over a query is {@code = ANY}, NOT IN is {@code <>
     * ALL}. Source: SQL:2016 part 2, 8.4.
     */
    record Quantified(
            BinaryOperator operator, Expr operand, boolean isAll, Quantity over, int position)
            implements Expr {}

    /** What ANY and ALL range over. */
    sealed interface Quantity {}

    record QueryQuantity(Statement.Select query) implements Quantity {}

    record ArrayQuantity(Expr array) implements Quantity {}

    record Collate(Expr operand, String collation, int position) implements Expr {}

    /** An aggregate over the rows that satisfy {@code filter}, in an order. */
    record Aggregated(FunctionCall call, List<Query.Sort> order, Optional<Expr> filter)
            implements Expr {
        /** The aggregates whose order is written as WITHIN GROUP. */
        public static final List<String> WITHIN_GROUP =
                List.of("mode", "percentile_cont", "percentile_disc");

        public boolean isWithinGroup() {
            return WITHIN_GROUP.contains(call.name()) && !order.isEmpty();
        }

        @Override
        public int position() {
            return call.position();
        }
    }

    /** {@code call OVER (…)}; {@code call} is a {@link FunctionCall} or an {@link Aggregated}. */
    record Windowed(
            Expr call, List<Expr> partition, List<Query.Sort> order, WindowFrame<Expr> frame)
            implements Expr {
        @Override
        public int position() {
            return call.position();
        }
    }

    /**
     * A type as written.
     *
     * @param name in lower case; {@code "char"} keeps its quotes, because CHAR is another type
     * @param arguments its numbers in parentheses
     * @param isArray whether it is the type of arrays of such values
     */
    record TypeName(String name, List<Integer> arguments, boolean isArray, int position) {}

    /** Unary operators. */
    enum UnaryOperator {
        NOT,
        MINUS,
        PLUS,
        COMPLEMENT
    }

    /** What IS asks. */
    enum TruthTest {
        NULL,
        TRUE,
        FALSE,
        UNKNOWN
    }

    /** Binary operators, with their spelling. */
    enum BinaryOperator {
        OR("OR"),
        AND("AND"),
        EQ("="),
        NE("<>"),
        LT("<"),
        LE("<="),
        GT(">"),
        GE(">="),
        CONCAT("||"),
        /** Regular expressions. */
        MATCH("~"),
        NOT_MATCH("!~"),
        MATCH_ANY_CASE("~*"),
        NOT_MATCH_ANY_CASE("!~*"),
        ADD("+"),
        SUBTRACT("-"),
        MULTIPLY("*"),
        DIVIDE("/"),
        FLOOR_DIVIDE("//"),
        MODULO("%"),
        BIT_AND("&"),
        BIT_OR("|"),
        POWER("^"),
        JSON_GET("->"),
        JSON_GET_TEXT("->>"),
        JSON_PATH("#>"),
        JSON_PATH_TEXT("#>>"),
        JSON_REMOVE_PATH("#-"),
        CONTAINS("@>"),
        CONTAINED("<@"),
        HAS_KEY("?"),
        HAS_ANY_KEY("?|"),
        HAS_ALL_KEYS("?&"),
        BIT_XOR("#"),
        SHIFT_LEFT("<<"),
        SHIFT_RIGHT(">>"),
        OVERLAPS("&&"),
        WITHIN_NETWORK("<<="),
        AROUND_NETWORK(">>="),
        /** Only before ANY and ALL; otherwise there is {@link Like}. */
        LIKE("LIKE"),
        NOT_LIKE("NOT LIKE"),
        ILIKE("ILIKE"),
        NOT_ILIKE("NOT ILIKE");

        private final String symbol;

        BinaryOperator(String symbol) {
            this.symbol = symbol;
        }

        public String symbol() {
            return symbol;
        }

        public boolean isMatch() {
            return ordinal() >= MATCH.ordinal() && ordinal() <= NOT_MATCH_ANY_CASE.ordinal();
        }

        public boolean isLike() {
            return ordinal() >= LIKE.ordinal();
        }

        public boolean isComparison() {
            return ordinal() >= EQ.ordinal() && ordinal() <= GE.ordinal();
        }
    }
}
