package io.biplane.sql.scalar;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Bytes;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.OperatorSignature;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/** The scalar functions, by name, with their overloads. Greatest and least are built per kind. */
public final class Builtins {
    /**
     * One overload.
     *
     * @param parameters kinds of the arguments; the last one repeats if {@code isVariadic}, and
     *     takes all that can be text
     */
    public record Overload(List<Kind> parameters, boolean isVariadic, Function function) {}

    private static final TreeMap<String, List<Overload>> BY_NAME = new TreeMap<>();

    static {
        text();
        system();
        numbers();
        bytes();
        Stream.of(
                        TextFunctions.all(),
                        BytesFunctions.all(),
                        TimeFunctions.all(),
                        JsonFunctions.all(),
                        KeyFunctions.all(),
                        MathFunctions.all(),
                        InetFunctions.all(),
                        PatternEscapes.all(),
                        VolatileFunctions.all())
                .flatMap(List::stream)
                .forEach(Builtins::add);
    }

    private Builtins() {}

    /** The overloads of {@code name}, empty if there is no such function. */
    public static List<Overload> overloads(String name) {
        List<Overload> own = BY_NAME.getOrDefault(name, List.of());
        return own.isEmpty() ? SessionFunctions.overloads(name) : own;
    }

    /** All names, in order, for documentation. */
    public static List<String> names() {
        return new ArrayList<>(BY_NAME.keySet());
    }

    private static void add(String name, SqlType result, List<Kind> kinds, Function.Body body) {
        add(Function.strict(name, kinds, result, body));
    }

    private static void add(Function function) {
        BY_NAME.computeIfAbsent(function.name(), name -> new ArrayList<>())
                .add(new Overload(function.kinds(), false, function));
    }

    /** What is the same for every virtual cluster. */
    private static void system() {
        SqlType name = SqlType.of(Types.named("name").orElseThrow());
        add("getdatabaseencoding", name, List.of(), a -> "UTF8");
    }

    private static void text() {
        List<Kind> one = List.of(Kind.STRING);
        List<Kind> two = List.of(Kind.STRING, Kind.STRING);
        add("length", SqlType.INT8, one, a -> (long) codePoints(a[0]));
        add("char_length", SqlType.INT8, one, a -> (long) codePoints(a[0]));
        add("character_length", SqlType.INT8, one, a -> (long) codePoints(a[0]));
        add("bit_length", SqlType.INT8, one, a -> (long) Byte.SIZE * utf8(a[0]).length);
        add("octet_length", SqlType.INT8, one, a -> (long) utf8(a[0]).length);
        add("upper", SqlType.STRING, one, a -> mapped(string(a[0]), Character::toUpperCase));
        add("lower", SqlType.STRING, one, a -> lower(string(a[0])));
        add(
                "reverse",
                SqlType.STRING,
                one,
                a -> new StringBuilder(string(a[0])).reverse().toString());
        add("ltrim", SqlType.STRING, one, a -> trim(string(a[0]), " ", true, false));
        add("rtrim", SqlType.STRING, one, a -> trim(string(a[0]), " ", false, true));
        add("btrim", SqlType.STRING, one, a -> trim(string(a[0]), " ", true, true));
        add("ltrim", SqlType.STRING, two, a -> trim(string(a[0]), string(a[1]), true, false));
        add("rtrim", SqlType.STRING, two, a -> trim(string(a[0]), string(a[1]), false, true));
        add("btrim", SqlType.STRING, two, a -> trim(string(a[0]), string(a[1]), true, true));
        add("strpos", SqlType.INT8, two, a -> position(string(a[0]), string(a[1])));
        add("position", SqlType.INT8, two, a -> position(string(a[0]), string(a[1])));
        add("starts_with", SqlType.BOOL, two, a -> string(a[0]).startsWith(string(a[1])));
        parts();
        add("quote_literal", SqlType.STRING, one, a -> quoted(string(a[0])));
        Function nullable = Function.lenient(
                "quote_nullable",
                one,
                SqlType.STRING,
                a -> a[0] == Null.NULL ? "NULL" : quoted(string(a[0])));
        BY_NAME.put("quote_nullable", List.of(new Overload(one, false, nullable)));
        Function format = Function.lenient("format", one, SqlType.STRING, TextFormat::format);
        BY_NAME.put("format", List.of(new Overload(one, true, format)));
        Function concat = Function.lenient("concat", one, SqlType.STRING, Builtins::concat);
        BY_NAME.put("concat", List.of(new Overload(one, true, concat)));
        Function separated =
                Function.lenient("concat_ws", one, SqlType.STRING, TextFunctions::separated);
        BY_NAME.put("concat_ws", List.of(new Overload(one, true, separated)));
    }

    /** Functions that take parts out of a text, or fill it up. */
    private static void parts() {
        List<Kind> textAndInt = List.of(Kind.STRING, Kind.INT8);
        add("left", SqlType.STRING, textAndInt, a -> left(string(a[0]), (Long) a[1]));
        add("right", SqlType.STRING, textAndInt, a -> right(string(a[0]), (Long) a[1]));
        add("repeat", SqlType.STRING, textAndInt, a -> repeat(string(a[0]), (Long) a[1]));
        add(
                "substring",
                SqlType.STRING,
                textAndInt,
                a -> substring(string(a[0]), (Long) a[1], Long.MAX_VALUE));
        List<Kind> textAndInts = List.of(Kind.STRING, Kind.INT8, Kind.INT8);
        add(
                "substring",
                SqlType.STRING,
                textAndInts,
                a -> substring(string(a[0]), (Long) a[1], length((Long) a[2])));
        add(
                "substr",
                SqlType.STRING,
                textAndInt,
                a -> substring(string(a[0]), (Long) a[1], Long.MAX_VALUE));
        add(
                "substr",
                SqlType.STRING,
                textAndInts,
                a -> substring(string(a[0]), (Long) a[1], length((Long) a[2])));
        List<Kind> padding = List.of(Kind.STRING, Kind.INT8, Kind.STRING);
        add("lpad", SqlType.STRING, textAndInt, a -> pad(string(a[0]), (Long) a[1], " ", true));
        add(
                "lpad",
                SqlType.STRING,
                padding,
                a -> pad(string(a[0]), (Long) a[1], string(a[2]), true));
        add("rpad", SqlType.STRING, textAndInt, a -> pad(string(a[0]), (Long) a[1], " ", false));
        add(
                "rpad",
                SqlType.STRING,
                padding,
                a -> pad(string(a[0]), (Long) a[1], string(a[2]), false));
        add(
                "overlay",
                SqlType.STRING,
                List.of(Kind.STRING, Kind.STRING, Kind.INT8),
                a -> overlay(string(a[0]), string(a[1]), (Long) a[2], codePoints(a[1])));
        add(
                "overlay",
                SqlType.STRING,
                List.of(Kind.STRING, Kind.STRING, Kind.INT8, Kind.INT8),
                a -> overlay(string(a[0]), string(a[1]), (Long) a[2], (Long) a[3]));
        List<Kind> three = List.of(Kind.STRING, Kind.STRING, Kind.STRING);
        add(
                "replace",
                SqlType.STRING,
                three,
                a -> replace(string(a[0]), string(a[1]), string(a[2])));
    }

    private static void numbers() {
        List<Kind> integer = List.of(Kind.INT8);
        List<Kind> real = List.of(Kind.FLOAT8);
        List<Kind> decimal = List.of(Kind.DECIMAL);
        add("abs", SqlType.INT8, integer, a -> absolute((Long) a[0]));
        add("abs", SqlType.FLOAT8, real, a -> Math.abs((Double) a[0]));
        add(
                "abs",
                SqlType.DECIMAL,
                decimal,
                a -> a[0] instanceof BigDecimal number
                        ? number.abs()
                        : (Object) Math.abs((Double) a[0]));
        add("sign", SqlType.INT8, integer, a -> (long) Long.signum((Long) a[0]));
        add("floor", SqlType.FLOAT8, real, a -> Math.floor((Double) a[0]));
        add("floor", SqlType.DECIMAL, decimal, a -> round(a[0], 0, RoundingMode.FLOOR));
        add("ceil", SqlType.FLOAT8, real, a -> Math.ceil((Double) a[0]));
        add("ceil", SqlType.DECIMAL, decimal, a -> round(a[0], 0, RoundingMode.CEILING));
        add(
                "trunc",
                SqlType.FLOAT8,
                real,
                a -> (Double) a[0] < 0 ? Math.ceil((Double) a[0]) : Math.floor((Double) a[0]));
        add("trunc", SqlType.DECIMAL, decimal, a -> round(a[0], 0, RoundingMode.DOWN));
        add(
                "trunc",
                SqlType.DECIMAL,
                List.of(Kind.DECIMAL, Kind.INT8),
                a -> round(a[0], (Long) a[1], RoundingMode.DOWN));
        add("round", SqlType.FLOAT8, real, a -> Math.rint((Double) a[0]));
        add("round", SqlType.DECIMAL, decimal, a -> round(a[0], 0, RoundingMode.HALF_UP));
        add(
                "round",
                SqlType.DECIMAL,
                List.of(Kind.DECIMAL, Kind.INT8),
                a -> round(a[0], (Long) a[1], RoundingMode.HALF_UP));
        add("ceiling", SqlType.FLOAT8, real, a -> Math.ceil((Double) a[0]));
        add("ceiling", SqlType.DECIMAL, decimal, a -> round(a[0], 0, RoundingMode.CEILING));
        for (Kind kind : List.of(Kind.INT8, Kind.DECIMAL, Kind.FLOAT8)) {
            ofOperator("mod", "%", kind);
            ofOperator("div", "//", kind);
        }
    }

    private static void ofOperator(String name, String symbol, Kind kind) {
        OperatorSignature.Body body =
                Types.infix(symbol, kind, kind).orElseThrow().body();
        add(name, SqlType.of(kind), List.of(kind, kind), a -> body.apply(a[0], a[1]));
    }

    private static void bytes() {
        add(
                "bit_length",
                SqlType.INT8,
                List.of(Kind.BYTES),
                a -> (long) Byte.SIZE * ((Bytes) a[0]).array().length);
        add("length", SqlType.INT8, List.of(Kind.BYTES), a -> (long) ((Bytes) a[0]).array().length);
        add("octet_length", SqlType.INT8, List.of(Kind.BYTES), a ->
                (long) ((Bytes) a[0]).array().length);
    }

    /**
     * {@code greatest} (sign 1) or {@code least} (sign -1) of any number of values; NULLs are left
     * out.
     */
    public static Function extreme(Kind kind, int sign) {
        String name = sign > 0 ? "greatest" : "least";
        return Function.lenient(name, List.of(kind), SqlType.of(kind), a -> {
            Object best = Null.NULL;
            for (Object value : a) {
                if (value != Null.NULL
                        && (best == Null.NULL || Datums.compare(kind, value, best) * sign > 0)) {
                    best = value;
                }
            }
            return best;
        });
    }

    /** {@code nullif}: NULL if both are equal. */
    public static Function nullIf(Kind kind) {
        return Function.lenient("nullif", List.of(kind), SqlType.of(kind), a -> {
            boolean isEqual =
                    a[0] != Null.NULL && a[1] != Null.NULL && Datums.compare(kind, a[0], a[1]) == 0;
            return isEqual ? Null.NULL : a[0];
        });
    }

    /** A literal that means {@code text}. Source: PostgreSQL's {@code quote_literal}. */
    static String quoted(String text) {
        String plain = "'" + text.replace("'", "''") + "'";
        return text.contains("\\") ? "E" + plain.replace("\\", "\\\\") : plain;
    }

    private static String string(Object value) {
        return (String) value;
    }

    private static int codePoints(Object value) {
        return string(value).codePointCount(0, string(value).length());
    }

    private static byte[] utf8(Object value) {
        return string(value).getBytes(StandardCharsets.UTF_8);
    }

    private static Object concat(Object[] values) {
        StringBuilder joined = new StringBuilder();
        for (Object value : values) {
            joined.append(value == Null.NULL ? "" : value);
            DataErrors.checkLength(joined.length());
        }
        return joined.toString();
    }

    static String lower(String text) {
        return mapped(text, Character::toLowerCase);
    }

    /**
     * Each code point by itself, as Go's {@code strings.ToLower} does for CockroachDB. The methods
     * of {@code String} take quadratic time for letters that become several or look around them.
     */
    private static String mapped(String text, IntUnaryOperator letter) {
        int[] points = text.codePoints().map(letter).toArray();
        return new String(points, 0, points.length);
    }

    private static String trim(String text, String characters, boolean isLeft, boolean isRight) {
        BitSet trimmed = new BitSet();
        characters.codePoints().forEach(trimmed::set);
        int start = 0;
        int end = text.length();
        while (isLeft && start < end && trimmed.get(text.codePointAt(start))) {
            start = text.offsetByCodePoints(start, 1);
        }
        while (isRight && end > start && trimmed.get(text.codePointBefore(end))) {
            end = text.offsetByCodePoints(end, -1);
        }
        return text.substring(start, end);
    }

    private static Long position(String text, String part) {
        int[] points = text.codePoints().toArray();
        return new TextSearch(part.codePoints().toArray()).find(points, 0, points.length) + 1L;
    }

    private static long length(long length) {
        if (length < 0) {
            throw new SqlException(
                    SqlState.SUBSTRING_ERROR, "negative substring length not allowed");
        }
        return length;
    }

    /** Positions count from 1; a start before 1 eats into the length. Source: PostgreSQL. */
    private static String substring(String text, long start, long length) {
        int count = codePoints(text);
        long end = length == Long.MAX_VALUE || start > Long.MAX_VALUE - length
                ? Long.MAX_VALUE
                : start + length;
        int from = (int) Math.min(Math.max(start - 1, 0), count);
        int to = (int) Math.min(Math.max(end - 1, from), count);
        return text.substring(text.offsetByCodePoints(0, from), text.offsetByCodePoints(0, to));
    }

    private static String overlay(String text, String by, long start, long length) {
        if (start < 1) {
            throw new SqlException(
                    SqlState.SUBSTRING_ERROR,
                    "non-positive substring length not allowed: " + start);
        }
        DataErrors.checkLength((long) text.length() + by.length());
        long rest = Math.min(start, Integer.MAX_VALUE)
                + Math.clamp(length, Integer.MIN_VALUE, Integer.MAX_VALUE);
        return substring(text, 1, start - 1) + by + substring(text, rest, Long.MAX_VALUE);
    }

    /** A negative count leaves out as many at the other end. */
    private static String left(String text, long count) {
        long kept = count < 0 ? Math.max(0, codePoints(text) + count) : count;
        return substring(text, 1, kept);
    }

    private static String right(String text, long count) {
        int length = codePoints(text);
        long kept = count < 0 ? Math.max(0, length + count) : Math.min(count, length);
        return substring(text, length - kept + 1, kept);
    }

    private static String repeat(String text, long count) {
        if (count <= 0) {
            return "";
        }
        DataErrors.checkLength(count);
        DataErrors.checkLength(text.length() * count);
        return text.repeat((int) count);
    }

    private static String replace(String text, String part, String by) {
        if (part.isEmpty()) {
            return text;
        }
        int[] points = text.codePoints().toArray();
        int[] sought = part.codePoints().toArray();
        TextSearch search = new TextSearch(sought);
        StringBuilder replaced = new StringBuilder();
        int from = 0;
        int at = search.find(points, from, points.length);
        while (at >= 0) {
            DataErrors.checkLength((long) replaced.length() + at - from + by.length());
            replaced.append(new String(points, from, at - from)).append(by);
            from = at + sought.length;
            at = search.find(points, from, points.length);
        }
        replaced.append(new String(points, from, points.length - from));
        DataErrors.checkLength(replaced.length());
        return replaced.toString();
    }

    private static String pad(String text, long length, String filler, boolean isLeft) {
        DataErrors.checkLength(length);
        int missing = (int) Math.max(0, length) - codePoints(text);
        if (missing <= 0) {
            return substring(text, 1, Math.max(0, length));
        }
        if (filler.isEmpty()) {
            return text;
        }
        String repeated = filler.repeat(missing / codePoints(filler) + 1);
        String padding = substring(repeated, 1, missing);
        return isLeft ? padding + text : text + padding;
    }

    private static Long absolute(long value) {
        if (value == Long.MIN_VALUE) {
            throw DataErrors.outOfRange("integer");
        }
        return Math.abs(value);
    }

    private static Object round(Object number, long digits, RoundingMode mode) {
        if (!(number instanceof BigDecimal value)) {
            return number;
        }
        int scale = (int) Math.max(-2_000, Math.min(2_000, digits));
        BigDecimal rounded = value.setScale(scale, mode);
        return scale < 0 ? rounded.setScale(0) : rounded;
    }
}
