package io.biplane.sql.types.time;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.types.style.TextSettings.IntervalForm;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Intervals as text: {@code 1 year 2 mons 3 days 04:05:06}, written so; read in this form, in ISO's
 * {@code P1Y2M3DT4H5M6S}, in the other forms of {@link IntervalForms} and with other units. Source:
 * PostgreSQL 15 manual §8.5.4 and §8.5.5.
 */
final class IntervalText {
    private static final Pattern PART = Pattern.compile(
            "(?<sign>[+-])?(?:(?<hours>\\d+):(?<minutes>\\d{2})(?::(?<seconds>\\d{2}(?:\\.\\d+)?))?"
                    + "|(?<years>\\d+)-(?<months>0?\\d|1[01])"
                    + "|(?<number>\\d+(?:\\.\\d*)?|\\.\\d+) ?(?<unit>[a-z]+)?)(?: +|$)");
    /** A text whose only sign is a leading minus. */
    private static final Pattern ONE_MINUS = Pattern.compile("-(?!.* [+-]).*");

    private static final Pattern ISO_PART =
            Pattern.compile("(?<time>T)?(?<number>-?\\d+(?:\\.\\d+)?)(?<unit>[YMWDHS])");

    /** Of a text, whose reading takes quadratic time. Source: the buffer of {@code interval_in}. */
    private static final int LENGTH_MAX = 256;

    /** What a unit adds to. */
    private enum Field {
        MONTHS,
        DAYS,
        MICROS
    }

    private record Unit(Field field, long size) {}

    private static final Map<String, Unit> UNITS = units();

    private IntervalText() {}

    private static Map<String, Unit> units() {
        Map<String, Unit> units = new TreeMap<>();
        add(units, Field.MICROS, 1, "microsecond", "us", "usec");
        add(units, Field.MICROS, 1_000, "millisecond", "ms", "msec");
        add(units, Field.MICROS, Clock.SECOND_MICROS, "second", "s", "sec");
        add(units, Field.MICROS, Clock.MINUTE_MICROS, "minute", "m", "min");
        add(units, Field.MICROS, Clock.HOUR_MICROS, "hour", "h", "hr");
        add(units, Field.DAYS, 1, "day", "d");
        add(units, Field.DAYS, 7, "week", "w");
        add(units, Field.MONTHS, 1, "month", "mon");
        add(units, Field.MONTHS, 12, "year", "y", "yr");
        add(units, Field.MONTHS, 120, "decade", "dec");
        add(units, Field.MONTHS, 1_200, "century", "c", "cent", "centurie");
        return units;
    }

    private static void add(Map<String, Unit> units, Field field, long size, String... names) {
        for (String name : names) {
            units.put(name, new Unit(field, size));
            if (name.length() > 1) {
                units.put(name + "s", new Unit(field, size));
            }
        }
    }

    /**
     * In style {@code sql_standard} a leading minus applies to all fields, unless another has a
     * sign.
     */
    static Interval parse(String text, IntervalForm style) {
        String form = text.strip();
        if (form.length() > LENGTH_MAX) {
            throw DataErrors.invalidText("interval", text);
        }
        try {
            Sum sum = new Sum();
            boolean isRead = form.startsWith("P")
                    ? readIso(form.substring(1), sum)
                    : read(form.toLowerCase(Locale.ROOT).replaceFirst("^@ *", ""), style, sum);
            if (!isRead) {
                throw DataErrors.invalidText("interval", text);
            }
            return sum.interval();
        } catch (ArithmeticException tooLong) {
            throw DataErrors.outOfRange("interval field value");
        }
    }

    private static boolean read(String text, IntervalForm style, Sum sum) {
        boolean isAllNegative =
                style == IntervalForm.SQL_STANDARD && ONE_MINUS.matcher(text).matches();
        boolean isBackwards = text.endsWith(" ago");
        String parts = isBackwards ? text.substring(0, text.length() - 4) : text;
        Matcher matcher = PART.matcher(parts);
        int end = 0;
        while (end < parts.length()) {
            if (!matcher.region(end, parts.length()).lookingAt()
                    || !addPart(matcher, isAllNegative, parts.substring(matcher.end()), sum)) {
                return false;
            }
            end = matcher.end();
        }
        if (isBackwards) {
            sum.negate();
        }
        return end > 0;
    }

    private static boolean addPart(Matcher part, boolean isAllNegative, String rest, Sum sum) {
        boolean isNegative = isAllNegative || "-".equals(part.group("sign"));
        if (part.group("years") != null) {
            BigDecimal months = new BigDecimal(part.group("years"))
                    .multiply(BigDecimal.valueOf(12))
                    .add(new BigDecimal(part.group("months")));
            sum.add(Field.MONTHS, isNegative ? months.negate() : months);
            return true;
        }
        if (part.group("hours") != null) {
            String seconds = part.group("seconds") == null ? "0" : part.group("seconds");
            BigDecimal micros = new BigDecimal(part.group("hours"))
                    .multiply(BigDecimal.valueOf(60))
                    .add(new BigDecimal(part.group("minutes")))
                    .multiply(BigDecimal.valueOf(60))
                    .add(new BigDecimal(seconds))
                    .multiply(BigDecimal.valueOf(Clock.SECOND_MICROS));
            sum.add(Field.MICROS, isNegative ? micros.negate() : micros);
            return true;
        }
        String name = part.group("unit") == null ? impliedUnit(rest) : part.group("unit");
        Unit unit = UNITS.get(name);
        if (unit == null) {
            return false;
        }
        BigDecimal size =
                new BigDecimal(part.group("number")).multiply(BigDecimal.valueOf(unit.size()));
        sum.add(unit.field(), isNegative ? size.negate() : size);
        return true;
    }

    /** Of a number without one: seconds at the end, days before a time, else none. */
    private static String impliedUnit(String rest) {
        if (rest.isEmpty()) {
            return "second";
        }
        Matcher next = PART.matcher(rest);
        return next.lookingAt() && next.group("hours") != null ? "day" : "";
    }

    private static boolean readIso(String text, Sum sum) {
        Matcher matcher = ISO_PART.matcher(text);
        int end = 0;
        boolean isTime = false;
        while (end < text.length()) {
            if (!matcher.region(end, text.length()).lookingAt()) {
                return false;
            }
            isTime |= matcher.group("time") != null;
            String letter = matcher.group("unit").toLowerCase(Locale.ROOT);
            Unit unit = UNITS.get(letter.equals("m") && !isTime ? "mon" : letter);
            sum.add(
                    unit.field(),
                    new BigDecimal(matcher.group("number"))
                            .multiply(BigDecimal.valueOf(unit.size())));
            end = matcher.end();
        }
        return end > 0;
    }

    /** What has been read so far, by field. */
    private static final class Sum {
        private final BigDecimal[] parts = {BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ZERO};

        void add(Field field, BigDecimal size) {
            parts[field.ordinal()] = parts[field.ordinal()].add(size);
        }

        void negate() {
            for (int i = 0; i < parts.length; i++) {
                parts[i] = parts[i].negate();
            }
        }

        Interval interval() {
            return Interval.of(parts[0], parts[1], parts[2]);
        }
    }

    /** Behind a negative part, a positive one shows its sign. Source: {@code EncodeInterval}. */
    static String format(Interval interval) {
        StringBuilder text = new StringBuilder();
        boolean isBehindNegative = append(text, interval.months() / 12, "year", false);
        isBehindNegative = append(text, interval.months() % 12, "mon", isBehindNegative);
        isBehindNegative = append(text, interval.days(), "day", isBehindNegative);
        long micros = interval.micros();
        if (text.isEmpty() || micros != 0) {
            text.append(text.isEmpty() ? "" : " ");
            text.append(micros < 0 ? "-" : isBehindNegative ? "+" : "");
            text.append(Clock.format(Math.abs(micros)));
        }
        return text.toString();
    }

    private static boolean append(
            StringBuilder text, int number, String unit, boolean isBehindNegative) {
        if (number == 0) {
            return isBehindNegative;
        }
        text.append(text.isEmpty() ? "" : " ")
                .append(isBehindNegative && number > 0 ? "+" : "")
                .append(number)
                .append(' ')
                .append(unit)
                .append(number == 1 ? "" : "s");
        return number < 0;
    }
}
