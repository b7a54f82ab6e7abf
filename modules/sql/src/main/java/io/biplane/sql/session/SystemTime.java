package io.biplane.sql.session;

import io.biplane.base.key.Timestamp;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.TimestampText;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.style.TextStyle;
import io.biplane.sql.types.time.Interval;

import org.jspecify.annotations.NullMarked;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Hybrid clock readings as SQL values. Source: CockroachDB {@code asof.DatumToHLC} and
 * {@code eval.TimestampToDecimal}.
 */
@NullMarked
public final class SystemTime {
    /** Digits of the logical part, after the point. */
    private static final int LOGICAL_DIGITS = 10;

    private static final long NANOS_PER_MICRO = 1_000;

    private SystemTime() {}

    /** Nanoseconds since 1970, with the logical part as the fraction. */
    public static BigDecimal decimal(Timestamp at) {
        return BigDecimal.valueOf(at.wallNanos())
                .add(BigDecimal.valueOf(at.logical(), LOGICAL_DIGITS));
    }

    /** The inverse of {@link #decimal}. */
    static Timestamp of(BigDecimal nanos) {
        BigDecimal wall = nanos.setScale(0, RoundingMode.FLOOR);
        BigDecimal logical = nanos.subtract(wall).movePointRight(LOGICAL_DIGITS);
        return new Timestamp(wall.longValueExact(), logical.intValueExact());
    }

    /** A TIMESTAMP value, rounded down. */
    public static long timestamp(Timestamp at) {
        return Math.floorDiv(at.wallNanos(), NANOS_PER_MICRO) - TimestampText.EPOCH_MICROS;
    }

    /**
     * The time that a value of {@code AS OF SYSTEM TIME} means.
     *
     * @param now to which an interval is added
     */
    static Timestamp of(Object value, Kind kind, Timestamp now, TextStyle style) {
        Timestamp at;
        try {
            at = convert(value, kind, now, style);
        } catch (ArithmeticException | DateTimeException tooLarge) {
            throw invalid("value is out of range");
        }
        if (!at.isAfter(Timestamp.ZERO)) {
            throw invalid(
                    at.isZero()
                            ? "zero timestamp is invalid"
                            : "timestamp before 1970-01-01T00:00:00Z is invalid");
        }
        return at;
    }

    /** A number, timestamp or interval means the same as its text. */
    private static Timestamp convert(Object value, Kind kind, Timestamp now, TextStyle style) {
        if (value == Null.NULL) {
            throw invalid("expected timestamp, decimal, or interval, got NULL");
        }
        String text = kind.format(value);
        Optional<Object> decimal = parse(text, Kind.DECIMAL, style);
        if (decimal.isPresent()) {
            if (!(decimal.get() instanceof BigDecimal nanos)) {
                throw invalid("value is out of range");
            }
            return of(nanos);
        }
        Optional<Object> micros = parse(text, Kind.TIMESTAMPTZ, style);
        if (micros.isPresent()) {
            return Timestamp.of(Math.multiplyExact(
                    Math.addExact((Long) micros.get(), TimestampText.EPOCH_MICROS),
                    NANOS_PER_MICRO));
        }
        return parse(text, Types.named("interval").orElseThrow(), style)
                .map(interval -> plus(now, (Interval) interval))
                .orElseThrow(() -> invalid("value is neither timestamp, decimal, nor interval"));
    }

    private static Optional<Object> parse(String text, Kind form, TextStyle style) {
        try {
            return Optional.of(form.parse(text, style));
        } catch (SqlException anotherForm) {
            return Optional.empty();
        }
    }

    private static Timestamp plus(Timestamp now, Interval interval) {
        Instant sum = Instant.EPOCH
                .plusNanos(now.wallNanos())
                .atOffset(ZoneOffset.UTC)
                .plusMonths(interval.months())
                .plusDays(interval.days())
                .plus(interval.micros(), ChronoUnit.MICROS)
                .toInstant();
        return new Timestamp(ChronoUnit.NANOS.between(Instant.EPOCH, sum), now.logical());
    }

    /** CockroachDB gives these errors no code of their own. */
    static SqlException invalid(String reason) {
        return SqlError.of(SqlState.UNCATEGORIZED, "AS OF SYSTEM TIME: " + reason)
                .hint(
                        "Give a time in the past, such as '-10s', '2026-01-01 00:00:05', or a value of"
                                + " cluster_logical_timestamp().")
                .toException();
    }
}
