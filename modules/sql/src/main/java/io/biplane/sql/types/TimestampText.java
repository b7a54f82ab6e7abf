package io.biplane.sql.types;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.types.style.DateText;
import io.biplane.sql.types.style.TextSettings;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Timestamps as text, ISO style: {@code 2026-11-23 13:05:00.25+00}. UTC is the only zone shown. */
public final class TimestampText {
    /** Microseconds from 1970-01-01 to 2000-01-01, the epoch of PostgreSQL's timestamps. */
    public static final long EPOCH_MICROS = 946_684_800_000_000L;

    private static final long MICROS_PER_SECOND = 1_000_000L;
    private static final Pattern FORM = Pattern.compile(
            "(\\d{4,6}-\\d{1,2}-\\d{1,2})"
                    + "(?:[ T]+(\\d{1,2}):(\\d{2})(?::(\\d{2})(?:\\.(\\d{1,9}))?)?)?"
                    + "\\s*(Z|UTC|[+-]\\d{1,2}(?::\\d{2}:\\d{2}|:?\\d{2})?)?( BC)?",
            Pattern.CASE_INSENSITIVE);

    private TimestampText() {}

    /** Whether {@code micros} stands for {@code infinity} or {@code -infinity}, as on the wire. */
    public static boolean isInfinite(long micros) {
        return micros == Long.MAX_VALUE || micros == Long.MIN_VALUE;
    }

    /** Microseconds since 2000-01-01; a zone in the text is honoured only if {@code isZoned}. */
    public static long parse(String text, boolean isZoned) {
        return parse(text, isZoned ? Optional.of(ZoneOffset.UTC) : Optional.empty());
    }

    /** The same for a time in {@code zone}, unless the text has one. */
    static long parse(String text, ZoneId zone) {
        return parse(text, Optional.of(zone));
    }

    private static long parse(String text, Optional<ZoneId> zone) {
        boolean isZoned = zone.isPresent();
        OptionalLong special = special(text);
        if (special.isPresent()) {
            return special.getAsLong();
        }
        Matcher matcher = FORM.matcher(text.strip());
        if (!matcher.matches()) {
            throw DataErrors.invalidText(isZoned ? "timestamptz" : "timestamp", text);
        }
        try {
            String[] day = matcher.group(1).split("-");
            int year = Integer.parseInt(day[0]);
            LocalDate date = LocalDate.of(
                    matcher.group(7) == null ? year : 1 - year,
                    Integer.parseInt(day[1]),
                    Integer.parseInt(day[2]));
            LocalTime time = LocalTime.of(
                    number(matcher.group(2)), number(matcher.group(3)), number(matcher.group(4)));
            LocalDateTime local = LocalDateTime.of(date, time);
            long seconds = local.toEpochSecond(ZoneOffset.UTC);
            if (isZoned) {
                seconds -= matcher.group(6) == null
                        ? offsetSeconds(local, zone.get())
                        : offsetSeconds(matcher.group(6));
            }
            return Math.multiplyExact(seconds, MICROS_PER_SECOND)
                    - EPOCH_MICROS
                    + micros(matcher.group(5));
        } catch (DateTimeException | ArithmeticException outOfRange) {
            throw DataErrors.fieldOutOfRange(text);
        }
    }

    /** The timestamp that {@code text} names by a word, if it does. */
    public static OptionalLong special(String text) {
        String word = text.strip();
        if (word.equalsIgnoreCase("epoch")) {
            return OptionalLong.of(-EPOCH_MICROS);
        }
        if (word.equalsIgnoreCase("infinity")) {
            return OptionalLong.of(Long.MAX_VALUE);
        }
        return word.equalsIgnoreCase("-infinity")
                ? OptionalLong.of(Long.MIN_VALUE)
                : OptionalLong.empty();
    }

    private static int number(String digits) {
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    private static long micros(String fraction) {
        if (fraction == null) {
            return 0;
        }
        String padded = (fraction + "00000000").substring(0, 9);
        return (Long.parseLong(padded) + 500) / 1_000;
    }

    private static long offsetSeconds(String zone) {
        if (Character.isLetter(zone.charAt(0))) {
            return 0;
        }
        String[] parts = zone.substring(1).split(":");
        // Local mean time, which zones have for early dates, is no whole number of minutes off.
        int rest = parts.length > 2 ? Integer.parseInt(parts[2]) : 0;
        String digits = parts.length > 1 ? parts[0] + parts[1] : parts[0];
        int hours = Integer.parseInt(
                digits.length() > 2 ? digits.substring(0, digits.length() - 2) : digits);
        int minutes =
                digits.length() > 2 ? Integer.parseInt(digits.substring(digits.length() - 2)) : 0;
        long seconds = hours * 3_600L + minutes * 60L + rest;
        return zone.charAt(0) == '-' ? -seconds : seconds;
    }

    /** As a session with {@code settings} is shown it. */
    static String format(long micros, boolean isZoned, TextSettings settings) {
        boolean isUtc = settings.zone().equals(ZoneOffset.UTC);
        if (isInfinite(micros) || settings.isIso() && (isUtc || !isZoned)) {
            return format(micros, isZoned);
        }
        long unixMicros = micros + EPOCH_MICROS;
        Instant instant = Instant.ofEpochSecond(
                Math.floorDiv(unixMicros, MICROS_PER_SECOND),
                Math.floorMod(unixMicros, MICROS_PER_SECOND) * 1_000);
        if (!isZoned) {
            return DateText.timestamp(LocalDateTime.ofInstant(instant, ZoneOffset.UTC), settings);
        }
        ZoneOffset offset = settings.zone().getRules().getOffset(instant);
        return DateText.timestamp(LocalDateTime.ofInstant(instant, offset), offset, settings);
    }

    /** Microseconds that a clock in {@code zone} shows at {@code micros}, as if it were UTC. */
    public static long toLocal(long micros, ZoneId zone) {
        if (isInfinite(micros)) {
            return micros;
        }
        Instant instant =
                Instant.ofEpochSecond(Math.floorDiv(micros + EPOCH_MICROS, MICROS_PER_SECOND));
        return micros + zone.getRules().getOffset(instant).getTotalSeconds() * MICROS_PER_SECOND;
    }

    /** The inverse of {@link #toLocal}. */
    public static long ofLocal(long micros, ZoneId zone) {
        if (isInfinite(micros)) {
            return micros;
        }
        LocalDateTime local = LocalDateTime.ofEpochSecond(
                Math.floorDiv(micros + EPOCH_MICROS, MICROS_PER_SECOND), 0, ZoneOffset.UTC);
        return micros - offsetSeconds(local, zone) * MICROS_PER_SECOND;
    }

    /** Of an hour that comes twice the second is meant. Source: PostgreSQL 15 manual §B.2. */
    private static int offsetSeconds(LocalDateTime local, ZoneId zone) {
        List<ZoneOffset> valid = zone.getRules().getValidOffsets(local);
        return (valid.size() > 1 ? valid.get(1) : zone.getRules().getOffset(local))
                .getTotalSeconds();
    }

    public static String format(long micros, boolean isZoned) {
        if (isInfinite(micros)) {
            return micros > 0 ? "infinity" : "-infinity";
        }
        long unixMicros = micros + EPOCH_MICROS;
        long seconds = Math.floorDiv(unixMicros, MICROS_PER_SECOND);
        long fraction = Math.floorMod(unixMicros, MICROS_PER_SECOND);
        LocalDateTime time = LocalDateTime.ofEpochSecond(seconds, 0, ZoneOffset.UTC);
        boolean isBeforeChrist = time.getYear() < 1;
        int year = isBeforeChrist ? 1 - time.getYear() : time.getYear();
        StringBuilder text = new StringBuilder();
        text.append(String.format(
                Locale.ROOT,
                "%04d-%02d-%02d %02d:%02d:%02d",
                year,
                time.getMonthValue(),
                time.getDayOfMonth(),
                time.getHour(),
                time.getMinute(),
                time.getSecond()));
        if (fraction != 0) {
            String digits = String.valueOf(MICROS_PER_SECOND + fraction).substring(1);
            text.append('.').append(digits.replaceAll("0+$", ""));
        }
        text.append(isZoned ? "+00" : "");
        return text.append(isBeforeChrist ? " BC" : "").toString();
    }
}
