package io.biplane.sql.admin;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * When a schedule recurs, in UTC: five crontab fields, a word such as {@code @daily}, or
 * {@code @every} and a duration. Source: crontab(5), and CockroachDB's page on CREATE SCHEDULE.
 */
@NullMarked
public final class Cron {
    private static final String EVERY = "@every ";
    private static final Pattern DURATION =
            Pattern.compile("(?:(\\d{1,5})h)?(?:(\\d{1,5})m)?(?:(\\d{1,5})s)?");
    private static final Pattern ITEM =
            Pattern.compile("(?:[*?]|(\\w+)(?:-(\\w+))?)(?:/([1-9]\\d?))?");

    /** The longest gap between two leap days. */
    private static final int YEARS_SEARCHED = 8;

    private enum Field {
        MINUTE(0, 59),
        HOUR(0, 23),
        DAY(1, 31),
        MONTH(
                1, 12, "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov",
                "dec"),
        WEEKDAY(0, 6, "sun", "mon", "tue", "wed", "thu", "fri", "sat");

        private final int min;
        private final int max;
        private final String names;

        Field(int min, int max, String... names) {
            this.min = min;
            this.max = max;
            this.names = String.join(" ", names);
        }
    }

    private final String text;

    /** Zero unless it is {@code @every}. */
    private final Duration every;

    /** The values that each {@link Field} allows; empty for {@code @every}. */
    private final List<BitSet> fields;

    /** Whether both day fields are restricted, so that a day needs to match only one. */
    private final boolean isEitherDay;

    private Cron(String text, Duration every, List<BitSet> fields, boolean isEitherDay) {
        this.text = text;
        this.every = every;
        this.fields = fields;
        this.isEitherDay = isEitherDay;
    }

    /** Fails with 22023 unless the text is a valid expression. */
    public static Cron parse(String text) {
        String written = text.strip().toLowerCase(Locale.ROOT);
        if (written.startsWith(EVERY)) {
            return new Cron(
                    text,
                    duration(text, written.substring(EVERY.length()).strip()),
                    List.of(),
                    false);
        }
        List<String> words =
                Pattern.compile("\\s+").splitAsStream(expanded(written)).toList();
        if (words.size() != Field.values().length) {
            throw invalid(text, "expected exactly 5 fields, found " + words.size());
        }
        return new Cron(
                text,
                Duration.ZERO,
                Stream.of(Field.values())
                        .map(field -> values(text, field, words.get(field.ordinal())))
                        .toList(),
                Stream.of(Field.DAY, Field.WEEKDAY)
                        .noneMatch(field -> words.get(field.ordinal()).matches("[*?]")));
    }

    private static String expanded(String word) {
        return switch (word) {
            case "@hourly" -> "0 * * * *";
            case "@daily", "@midnight" -> "0 0 * * *";
            case "@weekly" -> "0 0 * * 0";
            case "@monthly" -> "0 0 1 * *";
            case "@yearly", "@annually" -> "0 0 1 1 *";
            default -> word;
        };
    }

    private static Duration duration(String text, String written) {
        Matcher parts = DURATION.matcher(written);
        Duration duration = parts.matches()
                ? Duration.ofHours(number(parts.group(1), 0))
                        .plusMinutes(number(parts.group(2), 0))
                        .plusSeconds(number(parts.group(3), 0))
                : Duration.ZERO;
        if (duration.isZero()) {
            throw invalid(text, "expected a duration of at least 1s, such as 1h30m");
        }
        return duration;
    }

    private static int number(@Nullable String digits, int otherwise) {
        return digits == null ? otherwise : Integer.parseInt(digits);
    }

    private static BitSet values(String text, Field field, String word) {
        BitSet values = new BitSet();
        for (String item : word.split(",", -1)) {
            Matcher parts = ITEM.matcher(item);
            if (!parts.matches()) {
                throw invalid(text, "\"" + item + "\" is no value, range or step");
            }
            int first = parts.group(1) == null ? field.min : value(text, field, parts.group(1));
            boolean isOpen = parts.group(1) == null || parts.group(3) != null;
            int last = parts.group(2) != null
                    ? value(text, field, parts.group(2))
                    : isOpen ? field.max : first;
            if (first > last) {
                throw invalid(text, "the range " + item + " ends before it begins");
            }
            for (int value = first; value <= last; value += number(parts.group(3), 1)) {
                values.set(value);
            }
        }
        return values;
    }

    private static int value(String text, Field field, String word) {
        int value = word.matches("\\d{1,2}")
                ? Integer.parseInt(word)
                : field.min + List.of(field.names.split(" ", -1)).indexOf(word);
        if (value < field.min || value > field.max) {
            throw invalid(
                    text,
                    "the " + field.name().toLowerCase(Locale.ROOT) + " " + word + " is not between "
                            + field.min + " and " + field.max);
        }
        return value;
    }

    private static SqlException invalid(String text, String problem) {
        return SqlError.of(
                        SqlState.INVALID_PARAMETER_VALUE,
                        "error parsing schedule expression \"" + text + "\": " + problem)
                .hint(
                        "Write minute, hour, day, month and weekday as in '*/15 * * * *', or '@daily', or '@every 30s'.")
                .toException();
    }

    /** The first time after {@code afterNanos}. Fails with 22023 for a day such as 30 February. */
    public long nextNanos(long afterNanos) {
        Instant after = Instant.EPOCH.plusNanos(afterNanos);
        Instant next = every.isZero()
                ? nextMatch(after)
                : after.truncatedTo(ChronoUnit.SECONDS).plus(every);
        return Duration.between(Instant.EPOCH, next).toNanos();
    }

    private Instant nextMatch(Instant after) {
        LocalDateTime time = LocalDateTime.ofInstant(after, ZoneOffset.UTC)
                .truncatedTo(ChronoUnit.MINUTES)
                .plusMinutes(1);
        for (LocalDateTime end = time.plusYears(YEARS_SEARCHED); time.isBefore(end); ) {
            if (!matchesDate(time)) {
                time = time.truncatedTo(ChronoUnit.DAYS).plusDays(1);
            } else if (allows(Field.HOUR, time.getHour())
                    && allows(Field.MINUTE, time.getMinute())) {
                return time.toInstant(ZoneOffset.UTC);
            } else {
                time = time.plusMinutes(1);
            }
        }
        throw invalid(text, "there is no such date");
    }

    private boolean matchesDate(LocalDateTime time) {
        boolean isDay = allows(Field.DAY, time.getDayOfMonth());
        boolean isWeekday = allows(Field.WEEKDAY, time.getDayOfWeek().getValue() % 7);
        return allows(Field.MONTH, time.getMonthValue())
                && (isEitherDay ? isDay || isWeekday : isDay && isWeekday);
    }

    private boolean allows(Field field, int value) {
        return fields.get(field.ordinal()).get(value);
    }

    /** The time between the next two runs. */
    public Duration period(long nowNanos) {
        long nextNanos = nextNanos(nowNanos);
        return Duration.ofNanos(nextNanos(nextNanos) - nextNanos);
    }

    /** As it was written. */
    @Override
    public String toString() {
        return text;
    }
}
