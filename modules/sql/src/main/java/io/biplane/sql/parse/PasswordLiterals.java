package io.biplane.sql.parse;

import io.biplane.sql.error.SqlException;

import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.Interval;
import org.jspecify.annotations.NullMarked;

import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Replaces the passwords of {@code CREATE} and {@code ALTER USER} or {@code ROLE} in a script.
 *
 * <p>It works on tokens, because a statement that does not parse can hold a real password too.
 */
@NullMarked
final class PasswordLiterals {
    /** Stands for a malformed password. The parser rejects it and quotes it in the error. */
    static final String MALFORMED = "password_must_be_a_string_in_single_quotes";

    private static final Pattern KEYWORD = Pattern.compile("password", Pattern.CASE_INSENSITIVE);

    private PasswordLiterals() {}

    /**
     * Replaces each password literal. A malformed one has no known end, so the script is cut there
     * and remains a syntax error.
     *
     * @param substitute maps a password to the value that replaces it
     */
    static Secrets.Replaced replace(String sql, UnaryOperator<String> substitute) {
        if (!KEYWORD.matcher(sql).find()) {
            return new Secrets.Replaced(sql, false);
        }
        CharStream text = CharStreams.fromString(sql);
        BiplaneSqlLexer lexer = new BiplaneSqlLexer(text);
        lexer.removeErrorListeners();
        StringBuilder replaced = new StringBuilder();
        int copied = 0;
        boolean hasParameter = false;
        Position position = new Position();
        for (Token token = lexer.nextToken();
                token.getType() != Token.EOF;
                token = lexer.nextToken()) {
            boolean isPassword = position.isPassword(token.getType());
            if (isPassword && token.getType() == BiplaneSqlLexer.PLACEHOLDER) {
                hasParameter = true;
            } else if (isPassword) {
                replaced.append(text.getText(Interval.of(copied, token.getStartIndex() - 1)));
                String literal = literal(token, substitute);
                replaced.append(literal);
                if (literal.equals(MALFORMED)) {
                    return new Secrets.Replaced(replaced.toString(), hasParameter);
                }
                copied = token.getStopIndex() + 1;
            }
            position.advance(token.getType());
        }
        replaced.append(text.getText(Interval.of(copied, text.size() - 1)));
        return new Secrets.Replaced(replaced.toString(), hasParameter);
    }

    private static String literal(Token token, UnaryOperator<String> substitute) {
        if (!isString(token.getType())) {
            return MALFORMED;
        }
        try {
            return "'" + substitute.apply(Names.string(token)).replace("'", "''") + "'";
        } catch (SqlException invalidEscape) {
            return MALFORMED;
        }
    }

    static boolean isString(int type) {
        return type == BiplaneSqlLexer.STRING_LITERAL || type == BiplaneSqlLexer.ESCAPE_STRING;
    }

    /** Where the next token stands, by the types of the tokens before it. */
    private static final class Position {
        private boolean isInUserStatement;
        private int last = Token.INVALID_TYPE;
        private int beforeLast = Token.INVALID_TYPE;

        void advance(int type) {
            if (type == BiplaneSqlLexer.SEMICOLON) {
                isInUserStatement = false;
            } else if (last == BiplaneSqlLexer.CREATE || last == BiplaneSqlLexer.ALTER) {
                isInUserStatement |= isUserOrRole(type);
            }
            beforeLast = last;
            last = type;
        }

        boolean isPassword(int type) {
            if (!isInUserStatement || last != BiplaneSqlLexer.PASSWORD) {
                return false;
            }
            // A user may be called "password".
            boolean mayFollowName = type == BiplaneSqlLexer.WITH
                    || type == BiplaneSqlLexer.PASSWORD
                    || type == BiplaneSqlLexer.LOGIN
                    || type == BiplaneSqlLexer.NOLOGIN;
            boolean isAfterName = isUserOrRole(beforeLast) || beforeLast == BiplaneSqlLexer.EXISTS;
            return type != BiplaneSqlLexer.NULL
                    && type != BiplaneSqlLexer.SEMICOLON
                    && !(isAfterName && mayFollowName);
        }

        private static boolean isUserOrRole(int type) {
            return type == BiplaneSqlLexer.USER || type == BiplaneSqlLexer.ROLE;
        }
    }
}
