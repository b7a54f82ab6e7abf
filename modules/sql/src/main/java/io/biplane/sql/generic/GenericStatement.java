package io.biplane.sql.generic;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Expr.BinaryOperator;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.parse.ParsedStatement;
import io.biplane.sql.types.SqlType;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * What texts have in common that differ only in the digits of integers, each of which a query's
 * WHERE compares with a column. Immutable.
 *
 * <p>Such texts have the same {@link #key}. No token of the grammar tells one digit from another,
 * so they have the same tokens at the same places and the same syntax tree but for those integers.
 */
public final class GenericStatement {
    /** Longest text that is looked at. Our choice: longer ones hold rows to be inserted. */
    private static final int TEXT_MAX = 1_000;
    /** Digits that surely are an INT8. */
    private static final int DIGITS_MAX = 18;

    private final ParsedStatement first;
    private final Statement.Select select;
    private final List<Expr.IntegerLiteral> literals;

    private GenericStatement(
            ParsedStatement first, Statement.Select select, List<Expr.IntegerLiteral> literals) {
        this.first = first;
        this.select = select;
        this.literals = literals;
    }

    /** {@code text} with a 0 for each digit outside of words; empty for one that is too long. */
    public static Optional<String> key(String text) {
        if (text.length() > TEXT_MAX) {
            return Optional.empty();
        }
        char[] characters = text.toCharArray();
        clear(characters);
        return Optional.of(new String(characters));
    }

    /** Puts a 0 for each digit outside of words; how many there are. */
    private static int clear(char[] characters) {
        int count = 0;
        boolean isInWord = false;
        for (int i = 0; i < characters.length; i++) {
            char character = characters[i];
            if (character < '0' || character > '9') {
                isInWord = isOfWord(character);
            } else if (!isInWord) {
                characters[i] = '0';
                count++;
            }
        }
        return count;
    }

    /** As the grammar has it, of identifiers and placeholders. */
    private static boolean isOfWord(char character) {
        return character >= 'a' && character <= 'z'
                || character >= 'A' && character <= 'Z'
                || character == '_'
                || character == '$'
                || character >= 0x80;
    }

    /**
     * What {@code text} has in common with others of its key; empty if it has digits elsewhere than
     * in integers that are compared with columns, where they may mean anything.
     */
    public static Optional<GenericStatement> of(String text, ParsedStatement parsed) {
        if (!(parsed.statement() instanceof Statement.Select select)
                || !(select.body() instanceof Query.Block block)
                || block.where().isEmpty()
                || parsed.placeholderCount() > 0
                || !parsed.shown().isEmpty()
                || text.codePointCount(0, text.length()) < text.length()) {
            return Optional.empty();
        }
        List<Expr.IntegerLiteral> literals = new ArrayList<>();
        collect(block.where().get(), literals);
        int digits = 0;
        for (Expr.IntegerLiteral literal : literals) {
            if (literal.digits().length() > DIGITS_MAX) {
                return Optional.empty();
            }
            digits += literal.digits().length();
        }
        return digits > 0 && digits == clear(text.toCharArray())
                ? Optional.of(new GenericStatement(
                        parsed, select, Collections.unmodifiableList(literals)))
                : Optional.empty();
    }

    private static void collect(Expr condition, List<Expr.IntegerLiteral> literals) {
        if (!(condition instanceof Expr.Binary binary)) {
            return;
        }
        if (binary.operator() == BinaryOperator.AND) {
            collect(binary.left(), literals);
            collect(binary.right(), literals);
        } else if (binary.operator().isComparison()) {
            if (binary.left() instanceof Expr.ColumnName
                    && binary.right() instanceof Expr.IntegerLiteral literal) {
                literals.add(literal);
            } else if (binary.right() instanceof Expr.ColumnName
                    && binary.left() instanceof Expr.IntegerLiteral literal) {
                literals.add(literal);
            }
        }
    }

    /** What the parser makes of {@code text}, whose key is this statement's. */
    public ParsedStatement parsed(String text) {
        List<Expr> others = new ArrayList<>(literals.size());
        for (Expr.IntegerLiteral literal : literals) {
            others.add(new Expr.IntegerLiteral(digits(literal, text), literal.position()));
        }
        return new ParsedStatement(
                with(others),
                first.tokenCount(),
                first.placeholderCount(),
                first.fingerprint(),
                first.shown());
    }

    /** The integers of {@code text} as values of {@link #types}. */
    public Object[] values(String text) {
        Object[] values = new Object[literals.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = Long.parseLong(digits(literals.get(i), text));
        }
        return values;
    }

    /** The statement with placeholders for its integers, from the left. */
    public Statement.Select parameterized() {
        List<Expr> placeholders = new ArrayList<>(literals.size());
        for (Expr.IntegerLiteral literal : literals) {
            placeholders.add(new Expr.Placeholder(placeholders.size() + 1, literal.position()));
        }
        return with(placeholders);
    }

    /** Types of those placeholders. */
    public List<SqlType> types() {
        return Collections.nCopies(literals.size(), SqlType.INT8);
    }

    private static String digits(Expr.IntegerLiteral literal, String text) {
        int begin = literal.position() - 1;
        return text.substring(begin, begin + literal.digits().length());
    }

    private Statement.Select with(List<Expr> others) {
        Query.Block block = (Query.Block) select.body();
        return new Statement.Select(
                select.with(),
                new Query.Block(
                        block.projection(),
                        block.from(),
                        block.asOf(),
                        block.where().map(condition -> with(condition, others)),
                        block.grouping(),
                        block.position()),
                select.ordering());
    }

    /** {@code expr} with {@code others} in place of the literals, which are told by identity. */
    private Expr with(Expr expr, List<Expr> others) {
        if (expr instanceof Expr.Binary binary) {
            return new Expr.Binary(
                    binary.operator(),
                    with(binary.left(), others),
                    with(binary.right(), others),
                    binary.position());
        }
        for (int i = 0; i < others.size(); i++) {
            if (literals.get(i) == expr) {
                return others.get(i);
            }
        }
        return expr;
    }
}
