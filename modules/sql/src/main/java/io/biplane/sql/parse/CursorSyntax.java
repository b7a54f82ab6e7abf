package io.biplane.sql.parse;

import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.Statement.Direction;
import io.biplane.sql.error.Unsupported;

import org.jspecify.annotations.NullMarked;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;

/** DECLARE, FETCH, MOVE and CLOSE, from parse trees and to canonical text. */
@NullMarked
final class CursorSyntax {
    private CursorSyntax() {}

    static Statement build(BiplaneSqlParser.CursorStatementContext context, ExprBuilder exprs) {
        Query.Name cursor = Names.name(context.cursor);
        if (context.CLOSE() != null) {
            return new Statement.Close(cursor);
        }
        if (context.DECLARE() == null) {
            return fetch(context, cursor);
        }
        checkOptions(context.words);
        if (context.hold != null) {
            RangeBuilder.expect("hold", context.hold);
        }
        Statement.Select query = exprs.queries().select(context.select());
        if (!query.ordering().locking().isEmpty()) {
            throw Unsupported.LOCKING_CURSOR
                    .at(query.ordering().locking().getFirst().position())
                    .toException();
        }
        return new Statement.Declare(cursor, context.WITH() != null, query);
    }

    private static void checkOptions(List<BiplaneSqlParser.NameContext> words) {
        for (int i = 0; i < words.size(); i++) {
            BiplaneSqlParser.NameContext word = words.get(i);
            switch (Names.text(word)) {
                case "insensitive", "asensitive" -> {}
                case "no" ->
                    RangeBuilder.expect("scroll", words.get(Math.min(++i, words.size() - 1)));
                case "scroll", "binary" ->
                    throw Unsupported.CURSOR_OPTION
                            .at(Names.position(word), Names.text(word).toUpperCase(Locale.ROOT))
                            .toException();
                default -> throw SqlParser.syntaxError(word.getStart());
            }
        }
    }

    /** Backward directions are kept as negative counts, which a cursor rejects when they run. */
    private static Statement fetch(
            BiplaneSqlParser.CursorStatementContext context, Query.Name cursor) {
        String word = context.direction == null ? "forward" : Names.text(context.direction);
        boolean hasNumber = context.INTEGER() != null;
        boolean fits = switch (word) {
            case "forward", "backward" -> true;
            case "absolute", "relative" -> hasNumber;
            case "next", "prior", "first", "last" -> !hasNumber && context.ALL() == null;
            default -> false;
        };
        if (!fits) {
            throw SqlParser.syntaxError(context.direction.getStart());
        }
        long count = hasNumber
                ? new BigInteger(context.INTEGER().getText())
                        .min(BigInteger.valueOf(Long.MAX_VALUE))
                        .longValue()
                : context.ALL() != null ? Long.MAX_VALUE : 1;
        boolean isBackward =
                List.of("backward", "prior", "last").contains(word) != (context.MINUS() != null);
        Direction direction = switch (word) {
            case "absolute", "first", "last" -> Direction.ABSOLUTE;
            case "relative" -> Direction.RELATIVE;
            default -> Direction.FORWARD;
        };
        return new Statement.Fetch(
                cursor, context.MOVE() != null, direction, isBackward ? -count : count);
    }

    static String unparse(Statement.OnCursor statement) {
        String cursor = Unparser.name(statement.cursor().text());
        return switch (statement) {
            case Statement.Declare declare ->
                "DECLARE " + cursor + " CURSOR" + (declare.isHeld() ? " WITH HOLD" : "") + " FOR "
                        + QueryUnparser.unparse(declare.query());
            case Statement.Fetch fetch ->
                (fetch.isMove() ? "MOVE " : "FETCH ") + fetch.direction() + " " + fetch.count()
                        + " FROM " + cursor;
            case Statement.Close _ -> "CLOSE " + cursor;
        };
    }
}
