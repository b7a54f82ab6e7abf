package io.biplane.sql.types.time;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.TimestampText;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/** Timestamps as dates and times of the calendar, and {@code age}. */
@NullMarked
public final class Timestamps {
    private static final long EPOCH_SECONDS = TimestampText.EPOCH_MICROS / Clock.SECOND_MICROS;
    private static final int NANOS_PER_MICRO = 1_000;

    private Timestamps() {}

    /** Of a finite timestamp. */
    static LocalDateTime calendar(long micros) {
        return LocalDateTime.ofEpochSecond(
                Math.floorDiv(micros, Clock.SECOND_MICROS) + EPOCH_SECONDS,
                (int) Math.floorMod(micros, Clock.SECOND_MICROS) * NANOS_PER_MICRO,
                ZoneOffset.UTC);
    }

    static long midnight(LocalDate day) {
        return (Long) DateKind.toTimestamp(
                day.toEpochDay() - EPOCH_SECONDS / Duration.ofDays(1).toSeconds());
    }

    static void checkFinite(long left, long right) {
        if (TimestampText.isInfinite(left) || TimestampText.isInfinite(right)) {
            throw new SqlException(
                    SqlState.DATETIME_OVERFLOW, "cannot subtract infinite timestamps");
        }
    }

    /**
     * The difference field by field; days are borrowed from the month of the earlier timestamp.
     * Source: PostgreSQL 15 manual §9.9.
     */
    public static Interval age(long left, long right) {
        checkFinite(left, right);
        if (left < right) {
            return age(right, left).negated();
        }
        LocalDateTime later = calendar(left);
        LocalDateTime earlier = calendar(right);
        long micros = Math.floorMod(left, Interval.DAY_MICROS)
                - Math.floorMod(right, Interval.DAY_MICROS);
        int days = later.getDayOfMonth() - earlier.getDayOfMonth();
        int months = (later.getYear() - earlier.getYear()) * 12
                + later.getMonthValue()
                - earlier.getMonthValue();
        if (micros < 0) {
            micros += Interval.DAY_MICROS;
            days--;
        }
        if (days < 0) {
            days += earlier.toLocalDate().lengthOfMonth();
            months--;
        }
        return new Interval(months, days, micros);
    }
}
