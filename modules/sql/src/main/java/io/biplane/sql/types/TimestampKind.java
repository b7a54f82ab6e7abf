package io.biplane.sql.types;

import io.biplane.sql.types.style.TextStyle;

import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** TIMESTAMP and TIMESTAMPTZ: microseconds since 2000-01-01. The only zone shown is UTC. */
final class TimestampKind extends Kind.OfMicros {
    private static final LocalDateTime EPOCH = LocalDateTime.of(2000, 1, 1, 0, 0);

    private final String standardName;

    TimestampKind(Entry entry, String standardName) {
        super(entry);
        this.standardName = standardName;
    }

    private boolean isZoned() {
        return this == TIMESTAMPTZ;
    }

    @Override
    public String standardName() {
        return standardName;
    }

    @Override
    public Object parse(String text) {
        return TimestampText.parse(text, isZoned());
    }

    @Override
    public String format(Object value) {
        return TimestampText.format((Long) value, isZoned());
    }

    @Override
    public Object toJava(Object value) {
        // The infinities as pgjdbc maps them.
        if (value.equals(Long.MAX_VALUE)) {
            return isZoned() ? OffsetDateTime.MAX : LocalDateTime.MAX;
        }
        if (value.equals(Long.MIN_VALUE)) {
            return isZoned() ? OffsetDateTime.MIN : LocalDateTime.MIN;
        }
        LocalDateTime inUtc = EPOCH.plus((Long) value, ChronoUnit.MICROS);
        return isZoned() ? inUtc.atOffset(ZoneOffset.UTC) : inUtc;
    }

    @Override
    public boolean isInstant() {
        return isZoned();
    }

    @Override
    public boolean isStyled() {
        return true;
    }

    @Override
    public Object parse(String text, TextStyle style) {
        return isZoned()
                ? TimestampText.parse(text, style.settings().zone())
                : TimestampText.parse(text, false);
    }

    @Override
    public String format(Object value, TextStyle style) {
        return TimestampText.format((Long) value, isZoned(), style.settings());
    }

    /** The number stays, because the session's zone is UTC; but it prints otherwise. */
    @Override
    public List<Conversion> conversions() {
        return isZoned()
                ? List.of(new Conversion(
                        this, TIMESTAMP, Conversion.Context.ASSIGNMENT, value -> value))
                : List.of(new Conversion(
                        this, TIMESTAMPTZ, Conversion.Context.IMPLICIT, value -> value));
    }
}
