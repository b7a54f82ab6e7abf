package io.biplane.sql.scalar;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.TimestampText;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.style.TimeZones;
import io.biplane.sql.types.time.Extraction;
import io.biplane.sql.types.time.Interval;
import io.biplane.sql.types.time.Strftime;
import io.biplane.sql.types.time.TimeField;
import io.biplane.sql.types.time.TimePattern;
import io.biplane.sql.types.time.Timestamps;
import io.biplane.sql.types.time.Truncation;

import org.jspecify.annotations.NullMarked;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The overloads of the functions of dates and times. TIMESTAMPTZ comes first: a DATE becomes one.
 */
@NullMarked
final class TimeFunctions {
    private static final Kind INTERVAL = Types.named("interval").orElseThrow();
    private static final Kind DATE = Types.named("date").orElseThrow();
    private static final Kind TIME = Types.named("time").orElseThrow();

    /** From 4714 BC, as in PostgreSQL, to where microseconds since 1970 fill 64 bits. */
    private static final long UNIX_SECONDS_MIN = -210_866_803_200L;

    private static final long UNIX_SECONDS_MAX = Long.MAX_VALUE / 1_000_000;

    /** A body that is told the zone in which its timestamps are looked at. */
    private interface InZone {
        Object apply(Object[] arguments, ZoneId zone);
    }

    private final List<Function> all = new ArrayList<>();

    private TimeFunctions() {}

    static List<Function> all() {
        TimeFunctions functions = new TimeFunctions();
        List.of(Kind.TIMESTAMPTZ, Kind.TIMESTAMP).forEach(functions::ofTimestamps);
        List.of(Kind.TIMESTAMPTZ, Kind.TIMESTAMP, DATE, TIME, INTERVAL).forEach(functions::extract);
        functions.others();
        return functions.all;
    }

    private void ofTimestamps(Kind kind) {
        add(
                "date_trunc",
                kind,
                List.of(Kind.STRING, kind),
                (a, zone) -> Truncation.of(field(a), (Long) a[1], zone));
        add(
                "to_char",
                Kind.STRING,
                List.of(kind, Kind.STRING),
                (a, zone) -> TimePattern.format(local(a[0], zone), (String) a[1]));
        add(
                "experimental_strftime",
                Kind.STRING,
                List.of(kind, Kind.STRING),
                (a, zone) -> Strftime.format((Long) a[0], zone, (String) a[1]));
        add(
                "age",
                INTERVAL,
                List.of(kind, kind),
                (a, zone) -> Timestamps.age(local(a[0], zone), local(a[1], zone)));
        for (Kind zone : List.of(Kind.STRING, INTERVAL)) {
            SqlType result = kind.isInstant() ? SqlType.TIMESTAMP : SqlType.TIMESTAMPTZ;
            all.add(Function.strict(
                    "timezone",
                    List.of(zone, kind),
                    result,
                    a -> kind.isInstant()
                            ? local(a[1], zone(a[0]))
                            : TimestampText.ofLocal((Long) a[1], zone(a[0]))));
        }
    }

    private void extract(Kind kind) {
        List<Kind> kinds = List.of(Kind.STRING, kind);
        add("extract", Kind.DECIMAL, kinds, (a, zone) -> Extraction.of(field(a), kind, a[1], zone));
        // As in PostgreSQL, date_part takes a DATE as the TIMESTAMP of its midnight.
        Kind seenAs = kind == DATE ? Kind.TIMESTAMP : kind;
        UnaryOperator<Object> seen =
                Types.conversion(kind, seenAs).orElseThrow().function();
        add("date_part", Kind.FLOAT8, kinds, (a, zone) -> {
            Object part = Extraction.of(field(a), seenAs, seen.apply(a[1]), zone);
            return part instanceof Number number ? number.doubleValue() : part;
        });
    }

    private void others() {
        add(
                "to_timestamp",
                Kind.TIMESTAMPTZ,
                List.of(Kind.FLOAT8),
                (a, zone) -> ofUnixSeconds((Double) a[0]));
        add(
                "date_trunc",
                INTERVAL,
                List.of(Kind.STRING, INTERVAL),
                (a, zone) -> Truncation.of(field(a), (Interval) a[1]));
        all.add(Function.strict(
                "date_trunc",
                List.of(Kind.STRING, Kind.TIMESTAMPTZ, Kind.STRING),
                SqlType.TIMESTAMPTZ,
                a -> Truncation.of(field(a), (Long) a[1], zone(a[2]))));
        add(
                "to_char",
                Kind.STRING,
                List.of(INTERVAL, Kind.STRING),
                (a, zone) -> TimePattern.format((Interval) a[0], (String) a[1]));
        add("to_char", Kind.STRING, List.of(Kind.FLOAT8, Kind.STRING), (a, zone) -> {
            throw SqlError.unsupported(
                            "to_char of a number", "Use round, lpad and a cast to STRING.", 0)
                    .toException();
        });
    }

    /** Only functions of a TIMESTAMPTZ depend on the session's zone. */
    private void add(String name, Kind result, List<Kind> kinds, InZone body) {
        Function plain = Function.strict(
                name, kinds, SqlType.of(result), a -> body.apply(a, ZoneOffset.UTC));
        all.add(
                kinds.contains(Kind.TIMESTAMPTZ)
                        ? plain.inSession((a, session) ->
                                body.apply(a, session.style().settings().zone()))
                        : plain);
    }

    private static long ofUnixSeconds(double seconds) {
        if (Double.isInfinite(seconds)) {
            return seconds > 0 ? Long.MAX_VALUE : Long.MIN_VALUE;
        }
        if (Double.isNaN(seconds) || seconds < UNIX_SECONDS_MIN || seconds > UNIX_SECONDS_MAX) {
            throw new SqlException(SqlState.DATETIME_OVERFLOW, "timestamp out of range");
        }
        return new BigDecimal(seconds)
                        .movePointRight(6)
                        .setScale(0, RoundingMode.HALF_EVEN)
                        .longValue()
                - TimestampText.EPOCH_MICROS;
    }

    private static TimeField field(Object[] arguments) {
        return TimeField.named((String) arguments[0]);
    }

    private static long local(Object micros, ZoneId zone) {
        return TimestampText.toLocal((Long) micros, zone);
    }

    /** By its name, or by an interval east of Greenwich. */
    private static ZoneId zone(Object zone) {
        if (!(zone instanceof Interval east)) {
            return TimeZones.ofArgument((String) zone);
        }
        long seconds = Duration.of(east.micros(), ChronoUnit.MICROS).toSeconds();
        if (east.months() != 0
                || east.days() != 0
                || Math.abs(seconds) > ZoneOffset.MAX.getTotalSeconds()) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "interval time zone \"" + east + "\" must be at most 18 hours");
        }
        return ZoneOffset.ofTotalSeconds((int) seconds);
    }
}
