package io.biplane.sql.parse;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.Interval;
import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Hides the literals of statements that do not parse, since any of them may be a secret. */
@NullMarked
final class UnparsedLiterals {

    private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$(?:[A-Za-z_]\\w*+)?\\$");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\d");

    private static final Pattern BEFORE_SECRET =
            Pattern.compile("(?i)(?:password|passphrase)\\s*+=?\\s*+$");

    /** How far from a token a keyword is looked for. */
    private static final int CONTEXT_CHARS = 32;

    private UnparsedLiterals() {}

    /** With {@link Secrets#MASK} for the content of each such literal. */
    static String mask(String script) {
        return replaceUnparsed(script, sql -> hide(sql, _ -> Secrets.MASK.length()));
    }

    /**
     * Keeps the length of each literal, so that the error's position fits the client's own text. A
     * statement that would parse afterwards is left alone: it must not run with other values. So is
     * one that would fail with another code, unless it mentions a secret.
     */
    static Secrets.Replaced overwrite(String script) {
        boolean[] hasParameter = {false};
        String replaced = replaceUnparsed(script, sql -> {
            hasParameter[0] |= PLACEHOLDER.matcher(sql).find();
            String hidden = hide(sql, length -> length);
            Optional<SqlState> failure = failure(hidden);
            return failure.isPresent()
                            && (Secrets.mentionsSecret(sql) || failure.equals(failure(sql)))
                    ? hidden
                    : sql;
        });
        return new Secrets.Replaced(replaced, hasParameter[0]);
    }

    /** A token as a syntax error may quote it. */
    static String shown(Token token) {
        return hidden(token, _ -> Secrets.MASK.length());
    }

    /** Whether the token is a value that lacks the single quotes. */
    static boolean isBareValue(Token token) {
        return switch (token.getType()) {
            case BiplaneSqlLexer.IDENTIFIER,
                    BiplaneSqlLexer.QUOTED_IDENTIFIER,
                    BiplaneSqlLexer.INTEGER,
                    BiplaneSqlLexer.NUMBER_WITH_JUNK -> true;
            default -> false;
        };
    }

    private static String replaceUnparsed(String script, UnaryOperator<String> replacement) {
        if (!mayHaveLiteral(script)) {
            return script;
        }
        StringBuilder replaced = new StringBuilder();
        int copied = 0;
        int copiedCodePoints = 0;
        for (SqlScript.Piece piece : SqlScript.split(script)) {
            String sql = piece.text();
            if (mayHaveLiteral(sql) && isUnparsed(sql)) {
                int start = script.offsetByCodePoints(copied, piece.offset() - copiedCodePoints);
                replaced.append(script, copied, start).append(replacement.apply(sql));
                copied = start + sql.length();
                copiedCodePoints = piece.offset() + sql.codePointCount(0, sql.length());
            }
        }
        return replaced.append(script, copied, script.length()).toString();
    }

    /** Spares most statements of an application a second parse. */
    private static boolean mayHaveLiteral(String sql) {
        return sql.indexOf('\'') >= 0
                || DOLLAR_QUOTE.matcher(sql).find()
                || Secrets.mentionsSecret(sql);
    }

    /** Other errors are about a value in a well-formed statement, and need to quote it. */
    private static boolean isUnparsed(String sql) {
        return failure(sql)
                .filter(state -> state == SqlState.SYNTAX_ERROR
                        || state == SqlState.FEATURE_NOT_SUPPORTED
                        || Secrets.mentionsSecret(sql))
                .isPresent();
    }

    private static Optional<SqlState> failure(String sql) {
        try {
            if (CopyStatement.parse(sql).isEmpty()) {
                SqlParser.parse(sql);
            }
            return Optional.empty();
        } catch (SqlException refused) {
            return Optional.of(refused.error().state());
        }
    }

    /** @param length maps the length of what is hidden to that of its mask */
    static String hide(String sql, IntUnaryOperator length) {
        CharStream text = CharStreams.fromString(sql);
        BiplaneSqlLexer lexer = new BiplaneSqlLexer(text);
        lexer.removeErrorListeners();
        StringBuilder hidden = new StringBuilder();
        int copied = 0;
        for (Token token : lexer.getAllTokens()) {
            int start = token.getStartIndex();
            hidden.append(text.getText(Interval.of(copied, start - 1)));
            hidden.append(hidden(token, length));
            copied = token.getStopIndex() + 1;
        }
        return hidden + text.getText(Interval.of(copied, text.size() - 1));
    }

    private static String hidden(Token token, IntUnaryOperator length) {
        String text = token.getText();
        int close = DollarQuotes.quoteLength(text);
        int open = close > 1 ? close : text.indexOf('\'') + 1;
        return switch (token.getType()) {
            case BiplaneSqlLexer.STRING_LITERAL,
                    BiplaneSqlLexer.ESCAPE_STRING,
                    BiplaneSqlLexer.BYTES_LITERAL,
                    BiplaneSqlLexer.HEX_LITERAL -> overwritten(text, open, close, "*", length);
            case BiplaneSqlLexer.UNTERMINATED_STRING -> overwritten(text, open, 0, "*", length);
            case BiplaneSqlLexer.UNTERMINATED_COMMENT -> overwritten(text, 2, 0, "*", length);
            // Misplaced double quotes can swallow literals.
            case BiplaneSqlLexer.UNTERMINATED_IDENTIFIER ->
                open > 0 || followsSecretWord(token) ? overwritten(text, 1, 0, "*", length) : text;
            case BiplaneSqlLexer.QUOTED_IDENTIFIER ->
                open > 0 || followsSecretWord(token) ? overwritten(text, 1, 1, "*", length) : text;
            default ->
                isBareValue(token)
                                && followsSecretWord(token)
                                && !text.equals(PasswordLiterals.MALFORMED)
                        ? overwritten(text, 0, 0, "x", length)
                        : text;
        };
    }

    private static boolean followsSecretWord(Token token) {
        int start = token.getStartIndex();
        Interval before = Interval.of(Math.max(0, start - CONTEXT_CHARS), start - 1);
        return BEFORE_SECRET.matcher(token.getInputStream().getText(before)).find();
    }

    /** Keeps the first {@code head} and the last {@code tail} characters. */
    private static String overwritten(
            String text, int head, int tail, String sign, IntUnaryOperator length) {
        int end = text.length() - tail;
        return text.substring(0, head)
                + sign.repeat(length.applyAsInt(text.codePointCount(head, end)))
                + text.substring(end);
    }
}
