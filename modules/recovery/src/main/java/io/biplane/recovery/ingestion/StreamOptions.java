package io.biplane.recovery.ingestion;

import io.biplane.sql.admin.RecoveryPort;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.ReplicationStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.time.Interval;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** The values of a statement's replication options. */
public record StreamOptions(
        Optional<Duration> retention, Optional<Duration> expirationWindow, boolean hasReader) {
    /** Source: docs/reference/cockroachdb-replication.md §4. */
    private static final Interval LONGEST = new Interval(0, 0, Integer.MAX_VALUE * 1_000_000L);

    private static final Interval ZERO = new Interval(0, 0, 0);

    /** As intervals are compared. */
    private static final long DAYS_PER_MONTH = 30;

    public static StreamOptions of(
            ReplicationStatement.Options written, RecoveryPort.Session session) {
        return new StreamOptions(
                written.retention().map(value -> duration("RETENTION", value, session)),
                written.expirationWindow().map(value -> expirationWindow(value, session)),
                written.hasReader());
    }

    public static Duration expirationWindow(Expr value, RecoveryPort.Session session) {
        return duration("EXPIRATION WINDOW", value, session);
    }

    private static Duration duration(String option, Expr written, RecoveryPort.Session session) {
        Object value =
                session.constant(written, SqlType.of(Types.named("interval").orElseThrow()));
        if (!(value instanceof Interval interval)
                || interval.compareTo(ZERO) < 0
                || interval.compareTo(LONGEST) > 0) {
            throw SqlError.of(
                            SqlState.INVALID_PARAMETER_VALUE,
                            option + " should result in a number of seconds between 0 and "
                                    + Integer.MAX_VALUE)
                    .at(written.position())
                    .hint("Write an interval, such as " + option + " = '4h'.")
                    .toException();
        }
        return Duration.ofDays(interval.months() * DAYS_PER_MONTH + interval.days())
                .plus(interval.micros(), ChronoUnit.MICROS);
    }

    /** The retention of a new stream. */
    public Duration retentionOrDefault() {
        return retention.orElse(IngestionState.DEFAULT_RETENTION);
    }
}
