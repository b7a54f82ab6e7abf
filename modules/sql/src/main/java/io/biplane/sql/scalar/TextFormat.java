package io.biplane.sql.scalar;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Null;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Function {@code format}. Source: PostgreSQL 15 manual §9.4.1. */
final class TextFormat {
    /** Position, a minus sign for the left, width, kind. */
    private static final Pattern SPECIFIER = Pattern.compile("%(?:(\\d+)\\$)?(-?)(\\d*)(.?)");

    private TextFormat() {}

    /** @param arguments the format, then the values that it names, as text */
    static Object format(Object[] arguments) {
        if (arguments[0] == Null.NULL) {
            return Null.NULL;
        }
        Matcher matcher = SPECIFIER.matcher((String) arguments[0]);
        StringBuilder text = new StringBuilder();
        int next = 1;
        while (matcher.find()) {
            String value = "%";
            if (!matcher.group(4).equals("%")) {
                int index = matcher.group(1) == null ? next : number(matcher.group(1));
                if (index < 1 || index >= arguments.length) {
                    throw invalid("too few arguments for format()");
                }
                value = value(matcher.group(4), arguments[index]);
                next = index + 1;
            }
            matcher.appendReplacement(text, Matcher.quoteReplacement(padded(value, matcher)));
            DataErrors.checkLength(text.length());
        }
        return matcher.appendTail(text).toString();
    }

    private static String value(String kind, Object argument) {
        return switch (kind) {
            case "s" -> argument == Null.NULL ? "" : (String) argument;
            case "L" -> argument == Null.NULL ? "NULL" : Builtins.quoted((String) argument);
            case "I" -> {
                if (argument == Null.NULL) {
                    throw new SqlException(
                            SqlState.NULL_VALUE_NOT_ALLOWED,
                            "null values cannot be formatted as an SQL identifier");
                }
                yield PostgresKeywords.quoted((String) argument);
            }
            case "" -> throw invalid("unterminated format() type specifier");
            default -> throw invalid("unrecognized format() type specifier \"" + kind + "\"");
        };
    }

    private static String padded(String value, Matcher matcher) {
        if (matcher.group(3).isEmpty()) {
            return value;
        }
        int width = number(matcher.group(3));
        DataErrors.checkLength(width);
        int missing = width - value.length();
        String blanks = " ".repeat(Math.max(0, missing));
        return matcher.group(2).isEmpty() ? blanks + value : value + blanks;
    }

    private static int number(String digits) {
        try {
            return Integer.parseInt(digits);
        } catch (NumberFormatException tooLarge) {
            throw DataErrors.outOfRange("number is");
        }
    }

    private static SqlException invalid(String message) {
        return new SqlException(SqlState.INVALID_PARAMETER_VALUE, message);
    }
}
