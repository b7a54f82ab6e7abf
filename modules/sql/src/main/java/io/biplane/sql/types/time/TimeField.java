package io.biplane.sql.types.time;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/**
 * What {@code extract} and {@code date_trunc} can be asked for. Source: PostgreSQL 15 manual
 * §9.9.1.
 */
@NullMarked
public enum TimeField {
    MICROSECOND("us", "usec", "usecs"),
    MILLISECOND("ms", "msec", "msecs"),
    SECOND("s", "sec", "secs"),
    MINUTE("m", "min", "mins"),
    HOUR("h", "hr", "hrs"),
    DAY("d"),
    WEEK("w"),
    MONTH("mon", "mons"),
    QUARTER("qtr"),
    YEAR("y", "yr", "yrs"),
    DECADE("dec", "decs"),
    CENTURY("c", "cent", "centuries"),
    MILLENNIUM("mil", "mils", "millennia"),
    DOW("dayofweek"),
    DOY("dayofyear"),
    EPOCH,
    ISODOW,
    ISOYEAR,
    JULIAN,
    TIMEZONE,
    TIMEZONE_HOUR,
    TIMEZONE_MINUTE;

    private static final TreeMap<String, TimeField> BY_NAME =
            new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    static {
        for (TimeField field : values()) {
            BY_NAME.put(field.name(), field);
            BY_NAME.put(field.name() + "s", field);
            field.otherNames.forEach(name -> BY_NAME.put(name, field));
        }
    }

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> otherNames;

    TimeField(String... otherNames) {
        this.otherNames = List.of(otherNames);
    }

    /** The field called {@code name}; 22023 if there is none. */
    public static TimeField named(String name) {
        TimeField field = BY_NAME.get(name);
        if (field == null) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE, "unit \"" + name + "\" not recognized");
        }
        return field;
    }

    /** Whether it is an hour or less. */
    boolean isOfClock() {
        return compareTo(HOUR) <= 0;
    }

    boolean isOfZone() {
        return compareTo(TIMEZONE) >= 0;
    }

    /** The length of a field of the clock. */
    long micros() {
        return switch (this) {
            case MICROSECOND -> 1;
            case MILLISECOND -> 1_000;
            case SECOND -> Clock.SECOND_MICROS;
            case MINUTE -> Clock.MINUTE_MICROS;
            default -> Clock.HOUR_MICROS;
        };
    }

    /** The length of a month or a multiple of it; 0A000 for other fields of {@code kind}. */
    int months(Kind kind) {
        return switch (this) {
            case MONTH -> 1;
            case QUARTER -> 3;
            case YEAR -> 12;
            case DECADE -> 120;
            case CENTURY -> 1_200;
            case MILLENNIUM -> 12_000;
            default -> throw unsupported(kind);
        };
    }

    SqlException unsupported(Kind kind) {
        return SqlError.unsupported(
                        "unit \"" + name().toLowerCase(Locale.ROOT) + "\" of type "
                                + kind.standardName(),
                        "Use another unit, or cast the value to a type that has this one.",
                        0)
                .toException();
    }
}
