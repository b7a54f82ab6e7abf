package io.biplane.sql.scalar;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * Rewrites the pattern of LIKE … ESCAPE for plain LIKE, and that of SIMILAR TO as a regular
 * expression. A constant pattern is rewritten once, so the planner still finds its prefix. Source:
 * PostgreSQL 15 manual §9.7.1 and §9.7.2.
 */
@NullMarked
final class PatternEscapes {
    private static final int NONE = -1;

    private PatternEscapes() {}

    static List<Function> all() {
        List<Kind> two = List.of(Kind.STRING, Kind.STRING);
        return List.of(
                Function.strict(
                        "like_escape", two, SqlType.STRING, a -> like((String) a[0], escape(a[1]))),
                Function.strict(
                        "similar_to_escape",
                        List.of(Kind.STRING),
                        SqlType.STRING,
                        a -> similar((String) a[0], '\\')),
                Function.strict(
                        "similar_to_escape",
                        two,
                        SqlType.STRING,
                        a -> similar((String) a[0], escape(a[1]))));
    }

    private static int escape(Object argument) {
        String text = (String) argument;
        if (text.codePointCount(0, text.length()) > 1) {
            throw SqlError.of(SqlState.INVALID_ESCAPE_SEQUENCE, "invalid escape string")
                    .hint("The escape string must be empty or one character.")
                    .toException();
        }
        return text.isEmpty() ? NONE : text.codePointAt(0);
    }

    /** Only wildcards and backslashes keep an escape, because ILIKE changes the case of letters. */
    private static String like(String pattern, int escape) {
        StringBuilder out = new StringBuilder();
        boolean isEscaped = false;
        for (int c : pattern.codePoints().toArray()) {
            boolean isEscape = c == escape && !isEscaped;
            if (!isEscape) {
                out.append(c == '\\' || isEscaped && (c == '%' || c == '_') ? "\\" : "")
                        .appendCodePoint(c);
            }
            isEscaped = isEscape;
        }
        if (isEscaped) {
            throw new SqlException(
                    SqlState.INVALID_ESCAPE_SEQUENCE,
                    "LIKE pattern must not end with escape character");
        }
        return out.toString();
    }

    private static String similar(String pattern, int escape) {
        StringBuilder out = new StringBuilder("^(?:");
        boolean isEscaped = false;
        int bracketDepth = 0;
        for (int c : pattern.codePoints().toArray()) {
            String text = Character.toString(c);
            if (isEscaped) {
                // An escaped double quote only marks a part for substring. A letter names a class.
                out.append(
                        c == '"' && bracketDepth == 0
                                ? ""
                                : c > '~' || c == escape && Character.isLetterOrDigit(c)
                                        ? text
                                        : "\\" + text);
                isEscaped = false;
            } else if (c == escape) {
                isEscaped = true;
            } else if (bracketDepth > 0) {
                out.append(c == '\\' ? "\\\\" : text);
                bracketDepth += c == ']'
                        ? -1
                        : c == ':' && out.charAt(out.length() - 2) == '[' && bracketDepth == 1
                                ? 1
                                : 0;
            } else {
                bracketDepth = c == '[' ? 1 : 0;
                out.append(
                        switch (c) {
                            case '%' -> ".*";
                            case '_' -> ".";
                            case '(' -> "(?:";
                            case '\\', '.', '^', '$' -> "\\" + text;
                            default -> text;
                        });
            }
        }
        return out.append(")$").toString();
    }
}
