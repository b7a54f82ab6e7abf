package io.biplane.sql.scalar;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.registry.Types;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.PrimitiveIterator;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** Functions that split, join and rewrite text. Source: PostgreSQL 15 manual §9.4. */
@NullMarked
final class TextFunctions {
    private TextFunctions() {}

    static List<Function> all() {
        Kind text = Kind.STRING;
        SqlType texts = SqlType.of(Types.arrayOf(text).orElseThrow());
        RegularExpression.LastPattern last = new RegularExpression.LastPattern();
        Function.Metered replace = (a, steps) -> replace(
                last,
                (String) a[0],
                (String) a[1],
                (String) a[2],
                a.length > 3 ? (String) a[3] : "",
                steps);
        Function.Metered extract = (a, steps) ->
                extract(last.compiled((String) a[1], Pattern.DOTALL).matcher((String) a[0], steps));
        return List.of(
                Function.strict("ascii", List.of(text), SqlType.INT8, a ->
                        (long) ((String) a[0]).codePoints().findFirst().orElse(0)),
                of("chr", List.of(Kind.INT8), a -> character((Long) a[0])),
                of("initcap", List.of(text), a -> capitalized((String) a[0])),
                of(
                        "translate",
                        List.of(text, text, text),
                        a -> translated((String) a[0], (String) a[1], (String) a[2])),
                of("to_hex", List.of(Kind.INT8), a -> Long.toHexString((Long) a[0])),
                of("regexp_extract", List.of(text, text), extract),
                of("substring", List.of(text, text), extract),
                of(
                        "split_part",
                        List.of(text, text, Kind.INT8),
                        a -> part((String) a[0], (String) a[1], (Long) a[2])),
                Function.lenient(
                        "string_to_array", List.of(text, text), texts, TextFunctions::toArray),
                Function.lenient(
                        "string_to_array",
                        List.of(text, text, text),
                        texts,
                        TextFunctions::toArray),
                of("regexp_replace", List.of(text, text, text), replace),
                of("regexp_replace", List.of(text, text, text, text), replace));
    }

    private static Function of(String name, List<Kind> kinds, Function.Body body) {
        return Function.strict(name, kinds, SqlType.STRING, body);
    }

    private static String character(long point) {
        if (point < 1
                || point > Character.MAX_CODE_POINT
                || Character.getType((int) point) == Character.SURROGATE) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE, "no character has the code point " + point);
        }
        return Character.toString((int) point);
    }

    /** A word is a run of letters and digits. */
    private static String capitalized(String text) {
        int[] points = text.codePoints().toArray();
        for (int i = 0; i < points.length; i++) {
            boolean isInWord = i > 0 && Character.isLetterOrDigit(points[i - 1]);
            points[i] =
                    isInWord ? Character.toLowerCase(points[i]) : Character.toUpperCase(points[i]);
        }
        return new String(points, 0, points.length);
    }

    /** A character of {@code from} without a counterpart in {@code to} is removed. */
    private static String translated(String text, String from, String to) {
        TreeMap<Integer, String> counterparts = new TreeMap<>();
        PrimitiveIterator.OfInt next = to.codePoints().iterator();
        from.codePoints()
                .forEachOrdered(point -> counterparts.putIfAbsent(
                        point, next.hasNext() ? Character.toString(next.nextInt()) : ""));
        StringBuilder translated = new StringBuilder();
        text.codePoints()
                .forEachOrdered(point -> translated.append(
                        counterparts.getOrDefault(point, Character.toString(point))));
        return translated.toString();
    }

    /** The first group of the first match, or the match if there are no groups. */
    private static Object extract(Matcher matcher) {
        String found = matcher.find() ? matcher.group(Math.min(1, matcher.groupCount())) : null;
        return found == null ? Null.NULL : found;
    }

    /** A negative number counts from the end. */
    private static String part(String text, String delimiter, long number) {
        if (number == 0) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE, "field position must not be zero");
        }
        List<String> parts = split(text, delimiter);
        long index = number > 0 ? number - 1 : parts.size() + number;
        return index >= 0 && index < parts.size() ? parts.get((int) index) : "";
    }

    private static List<String> split(String text, String delimiter) {
        int[] points = text.codePoints().toArray();
        int[] sought = delimiter.codePoints().toArray();
        TextSearch search = new TextSearch(sought);
        List<String> parts = new ArrayList<>();
        int from = 0;
        int at = sought.length == 0 ? -1 : search.find(points, 0, points.length);
        while (at >= 0) {
            parts.add(new String(points, from, at - from));
            from = at + sought.length;
            at = search.find(points, from, points.length);
        }
        parts.add(new String(points, from, points.length - from));
        return parts;
    }

    /** A NULL delimiter splits into characters. Parts that equal a third argument become NULL. */
    private static Object toArray(Object[] arguments) {
        if (!(arguments[0] instanceof String text)) {
            return Null.NULL;
        }
        List<String> parts = arguments[1] instanceof String delimiter && !text.isEmpty()
                ? split(text, delimiter)
                : text.codePoints().mapToObj(Character::toString).toList();
        return new SqlArray(parts.stream()
                .<Object>map(part ->
                        arguments.length > 2 && part.equals(arguments[2]) ? Null.NULL : part)
                .toList());
    }

    /** {@code concat_ws}, which leaves NULLs out. */
    static Object separated(Object[] arguments) {
        if (!(arguments[0] instanceof String separator)) {
            return Null.NULL;
        }
        StringJoiner joined = new StringJoiner(separator);
        for (int i = 1; i < arguments.length; i++) {
            if (arguments[i] instanceof String text) {
                DataErrors.checkLength(joined.add(text).length());
            }
        }
        return joined.toString();
    }

    private static String replace(
            RegularExpression.LastPattern last,
            String text,
            String pattern,
            String by,
            String options,
            LongConsumer steps) {
        Matcher matcher = last.compiled(pattern, flags(options)).matcher(text, steps);
        StringBuilder replaced = new StringBuilder();
        int copied = 0;
        int from = 0;
        while (from <= text.length() && matcher.find(from)) {
            replaced.append(text, copied, matcher.start());
            substitute(by, matcher, replaced);
            steps.accept(by.length());
            copied = matcher.end();
            boolean isEmpty = matcher.start() == copied;
            if (!options.contains("g") || isEmpty && copied == text.length()) {
                break;
            }
            from = isEmpty ? text.offsetByCodePoints(copied, 1) : copied;
        }
        return replaced.append(text, copied, text.length()).toString();
    }

    private static int flags(String options) {
        int anyCase = 0;
        int lines = Pattern.DOTALL;
        for (char option : options.toCharArray()) {
            switch (option) {
                case 'g' -> {}
                case 'i' -> anyCase = Pattern.CASE_INSENSITIVE;
                case 'c' -> anyCase = 0;
                case 'n', 'm' -> lines = Pattern.MULTILINE;
                case 's' -> lines = Pattern.DOTALL;
                case 'b', 'e', 'p', 'q', 't', 'w', 'x' ->
                    throw SqlError.unsupported(
                                    "regular expression option " + option,
                                    "Use c, g, i, m, n or s.",
                                    0)
                            .toException();
                default ->
                    throw new SqlException(
                            SqlState.INVALID_PARAMETER_VALUE,
                            "invalid regular expression option: \"" + option + "\"");
            }
        }
        return anyCase | lines;
    }

    /** A backslash before 1 to 9 stands for that group, before an ampersand for the match. */
    private static void substitute(String by, Matcher match, StringBuilder out) {
        int at = 0;
        while (at < by.length()) {
            char c = by.charAt(at++);
            int group = c == '\\' && at < by.length() ? "&123456789".indexOf(by.charAt(at)) : -1;
            if (group < 0) {
                out.append(c);
                at += c == '\\' && by.startsWith("\\", at) ? 1 : 0;
            } else {
                at++;
                out.append(
                        group > match.groupCount() ? "" : Objects.toString(match.group(group), ""));
            }
            DataErrors.checkLength(out.length());
        }
    }
}
