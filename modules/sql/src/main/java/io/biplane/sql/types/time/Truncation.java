package io.biplane.sql.types.time;

import io.biplane.sql.types.Kind;
import io.biplane.sql.types.TimestampText;

import org.jspecify.annotations.NullMarked;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoField;

/** {@code date_trunc}. Source: PostgreSQL 15 manual §9.9.2. */
@NullMarked
public final class Truncation {
    private Truncation() {}

    /** The start of the field in {@code zone}; for an hour or less the offset stays. */
    public static long of(TimeField field, long micros, ZoneId zone) {
        if (TimestampText.isInfinite(micros)) {
            return micros;
        }
        long local = TimestampText.toLocal(micros, zone);
        if (field.isOfClock()) {
            return micros - Math.floorMod(local, field.micros());
        }
        LocalDate day = Timestamps.calendar(local).toLocalDate();
        LocalDate start = switch (field) {
            case DAY -> day;
            case WEEK -> day.with(DayOfWeek.MONDAY);
            default -> {
                // Centuries and millennia begin with a year 1, decades with a year 0.
                int first = field.compareTo(TimeField.DECADE) > 0 ? 12 : 0;
                long month = day.getLong(ChronoField.PROLEPTIC_MONTH) - first;
                yield day.withDayOfMonth(1)
                        .minusMonths(Math.floorMod(month, field.months(Kind.TIMESTAMP)));
            }
        };
        return TimestampText.ofLocal(Timestamps.midnight(start), zone);
    }

    /** Towards zero. */
    public static Interval of(TimeField field, Interval interval) {
        int months = interval.months();
        if (field.isOfClock() || field == TimeField.DAY) {
            long micros =
                    field.isOfClock() ? interval.micros() / field.micros() * field.micros() : 0;
            return new Interval(months, interval.days(), micros);
        }
        return new Interval(months - months % field.months(IntervalKind.INTERVAL), 0, 0);
    }
}
