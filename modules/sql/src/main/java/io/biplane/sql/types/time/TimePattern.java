package io.biplane.sql.types.time;

import io.biplane.sql.error.Unsupported;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.TimestampText;

import org.jspecify.annotations.NullMarked;

import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code to_char}, for the patterns YYYY, MM, DD, HH24, MI, SS and MS. Any other letter outside
 * double quotes is refused, since it may be a pattern of PostgreSQL's that would be copied as text.
 */
@NullMarked
public final class TimePattern {
    private static final List<String> FIELDS =
            List.of("YYYY", "MM", "DD", "HH24", "MI", "SS", "MS");

    /** DDD and SSSS are other patterns. */
    private static final Pattern FIELD = Pattern.compile(
            "YYYY|MM|DD(?!D)|HH24|MI|SS(?!SS)|MS|yyyy|mm|dd(?!d)|hh24|mi|ss(?!ss)|ms");

    private static final Pattern WORD = Pattern.compile("[A-Za-z]\\w{0,19}");

    private TimePattern() {}

    /** Of a timestamp without a zone; NULL for an infinite one. */
    public static Object format(long micros, String pattern) {
        if (TimestampText.isInfinite(micros)) {
            return Null.NULL;
        }
        LocalDateTime day = Timestamps.calendar(micros);
        int year = day.getYear() < 1 ? 1 - day.getYear() : day.getYear();
        return format(
                year,
                day.getMonthValue(),
                day.getDayOfMonth(),
                Math.floorMod(micros, Interval.DAY_MICROS),
                pattern);
    }

    public static Object format(Interval interval, String pattern) {
        return format(
                interval.months() / 12,
                interval.months() % 12,
                interval.days(),
                interval.micros(),
                pattern);
    }

    private static Object format(int year, int month, int day, long micros, String pattern) {
        List<String> values = List.of(
                signed(year, 4),
                signed(month, 2),
                String.format(Locale.ROOT, "%02d", day),
                signed(micros / Clock.HOUR_MICROS, 2),
                signed(micros / Clock.MINUTE_MICROS % 60, 2),
                signed(micros / Clock.SECOND_MICROS % 60, 2),
                String.format(Locale.ROOT, "%03d", micros % Clock.SECOND_MICROS / 1_000));
        StringBuilder text = new StringBuilder();
        Matcher field = FIELD.matcher(pattern);
        Matcher word = WORD.matcher(pattern);
        boolean isQuoted = false;
        int at = 0;
        while (at < pattern.length()) {
            char c = pattern.charAt(at);
            if (c == '\\'
                    && at + 1 < pattern.length()
                    && (isQuoted || pattern.charAt(at + 1) == '"')) {
                text.append(pattern.charAt(at + 1));
                at += 2;
            } else if (c == '"') {
                isQuoted = !isQuoted;
                at++;
            } else if (isQuoted || !word.region(at, pattern.length()).lookingAt()) {
                text.append(c);
                at++;
            } else if (field.region(at, pattern.length()).lookingAt()) {
                text.append(values.get(FIELDS.indexOf(field.group().toUpperCase(Locale.ROOT))));
                at = field.end();
            } else {
                throw Unsupported.FORMAT_PATTERN.at(0, word.group()).toException();
            }
        }
        return pattern.isEmpty() ? Null.NULL : text.toString();
    }

    private static String signed(long number, int digits) {
        return String.format(Locale.ROOT, "%0" + (number < 0 ? digits + 1 : digits) + "d", number);
    }
}
