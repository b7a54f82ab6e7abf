package io.biplane.sql.types.time;

import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.TimestampText;

import org.jspecify.annotations.NullMarked;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.IsoFields;

/** {@code extract}: a field as a DECIMAL, with the scale that PostgreSQL 15 gives it. */
@NullMarked
public final class Extraction {
    private static final int MICRO_DIGITS = 6;
    private static final int DAY_SECONDS = 86_400;
    /** Of 365.25 days, as an interval's epoch counts a year. */
    private static final long YEAR_SECONDS = 31_557_600;

    private Extraction() {}

    /** @param zone in which a TIMESTAMPTZ is looked at */
    public static Object of(TimeField field, Kind kind, Object value, ZoneId zone) {
        if (value instanceof Interval interval) {
            return ofInterval(field, interval);
        }
        if (kind == TimeKind.TIME) {
            if (field == TimeField.EPOCH) {
                return BigDecimal.valueOf((Long) value, MICRO_DIGITS);
            }
            if (field.isOfClock()) {
                return ofClock(field, (Long) value);
            }
            throw field.unsupported(kind);
        }
        boolean isDate = kind == DateKind.DATE;
        if (isDate && field.isOfClock() || field.isOfZone() && !kind.isInstant()) {
            throw field.unsupported(kind);
        }
        long micros = (Long) (isDate ? DateKind.toTimestamp(value) : value);
        if (TimestampText.isInfinite(micros)) {
            return switch (field) {
                case YEAR, DECADE, CENTURY, MILLENNIUM, ISOYEAR, JULIAN, EPOCH ->
                    micros * Double.POSITIVE_INFINITY;
                default -> Null.NULL;
            };
        }
        if (field == TimeField.EPOCH) {
            BigDecimal seconds = BigDecimal.valueOf(micros, MICRO_DIGITS)
                    .add(BigDecimal.valueOf(TimestampText.EPOCH_MICROS, MICRO_DIGITS));
            return isDate ? seconds.setScale(0, RoundingMode.UNNECESSARY) : seconds;
        }
        long local = kind.isInstant() ? TimestampText.toLocal(micros, zone) : micros;
        return field.isOfClock()
                ? ofClock(field, Math.floorMod(local, Interval.DAY_MICROS))
                : BigDecimal.valueOf(
                        ofDay(field, kind, Timestamps.calendar(local), local - micros));
    }

    private static BigDecimal ofClock(TimeField field, long micros) {
        long ofMinute = micros % Clock.MINUTE_MICROS;
        return switch (field) {
            case MICROSECOND -> BigDecimal.valueOf(ofMinute);
            case MILLISECOND -> BigDecimal.valueOf(ofMinute, 3);
            case SECOND -> BigDecimal.valueOf(ofMinute, MICRO_DIGITS);
            case MINUTE -> BigDecimal.valueOf(micros / Clock.MINUTE_MICROS % 60);
            default -> BigDecimal.valueOf(micros / Clock.HOUR_MICROS);
        };
    }

    private static long ofDay(TimeField field, Kind kind, LocalDateTime day, long offsetMicros) {
        return switch (field) {
            case DAY -> day.getDayOfMonth();
            case WEEK -> day.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
            case MONTH -> day.getMonthValue();
            case QUARTER -> day.get(IsoFields.QUARTER_OF_YEAR);
            case YEAR -> period(day.getYear(), 1);
            case DECADE -> Math.floorDiv(day.getYear(), 10);
            case CENTURY -> period(day.getYear(), 100);
            case MILLENNIUM -> period(day.getYear(), 1_000);
            case DOW -> day.getDayOfWeek().getValue() % 7;
            case DOY -> day.getDayOfYear();
            case ISODOW -> day.getDayOfWeek().getValue();
            case ISOYEAR -> period(day.get(IsoFields.WEEK_BASED_YEAR), 1);
            case TIMEZONE -> offsetMicros / Clock.SECOND_MICROS;
            case TIMEZONE_HOUR -> offsetMicros / Clock.HOUR_MICROS;
            case TIMEZONE_MINUTE -> offsetMicros / Clock.MINUTE_MICROS % 60;
            default -> throw field.unsupported(kind);
        };
    }

    /** The number of the year, century or millennium; there is none with the number 0. */
    private static int period(int year, int length) {
        return Math.floorDiv(year - 1, length) + (year > 0 ? 1 : 0);
    }

    private static BigDecimal ofInterval(TimeField field, Interval interval) {
        if (field.isOfClock()) {
            return ofClock(field, interval.micros());
        }
        int months = interval.months();
        return switch (field) {
            case DAY -> BigDecimal.valueOf(interval.days());
            case MONTH -> BigDecimal.valueOf(months % 12);
            case QUARTER -> BigDecimal.valueOf(months % 12 / 3 + 1);
            case EPOCH -> {
                long days = (long) (months % 12) * Interval.MONTH_DAYS + interval.days();
                yield BigDecimal.valueOf(YEAR_SECONDS * (months / 12) + days * DAY_SECONDS)
                        .add(BigDecimal.valueOf(interval.micros(), MICRO_DIGITS));
            }
            default -> BigDecimal.valueOf(months / field.months(IntervalKind.INTERVAL));
        };
    }
}
