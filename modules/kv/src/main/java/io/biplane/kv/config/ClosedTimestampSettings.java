package io.biplane.kv.config;

import io.biplane.base.key.Timestamp;
import io.biplane.settings.kv.Nanos;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;

/** The settings of closed timestamps. Source: docs/reference/operations.md §1. */
@NullMarked
public final class ClosedTimestampSettings {
    /** How far a closed timestamp trails the leaseholder's clock. */
    public static final Setting<Duration> TARGET_DURATION =
            Setting.duration("kv.closed_timestamp.target_duration", SettingScope.SYSTEM_VISIBLE);

    /** How often idle ranges close a timestamp; 0 for never. */
    public static final Setting<Duration> SIDE_TRANSPORT_INTERVAL = Setting.duration(
            "kv.closed_timestamp.side_transport_interval", SettingScope.SYSTEM_VISIBLE);

    /** Replaces the computed lead of global ranges; 0 for off. */
    private static final Setting<Duration> LEAD_OVERRIDE = Setting.duration(
            "kv.closed_timestamp.lead_for_global_reads_override", SettingScope.SYSTEM_VISIBLE);

    /** The longest round trip that the lead allows for. */
    private static final long ROUND_TRIP_NANOS = 150 * Nanos.MILLIS;

    private ClosedTimestampSettings() {}

    /**
     * The time at or below which no new write lands, also on a range that publishes no closed
     * timestamp. A {@link #TARGET_DURATION} of 0 pushes nothing.
     */
    public static Timestamp writeFloor(Timestamp now, Duration target) {
        return target.isZero()
                ? Timestamp.ZERO
                : Timestamp.of(Math.max(0, now.wallNanos() - target.toNanos()));
    }

    /**
     * How far ahead of its clock a global range closes timestamps: a reader's uncertainty, a
     * buffer, and the time that Raft or the side transport takes to a follower. It is 800 ms by
     * default. Source: cockroachdb/cockroach#142721.
     */
    public static long leadNanos(LiveSettings settings, long maxOffsetNanos) {
        long override = settings.value(LEAD_OVERRIDE).toNanos();
        long byRaft = ROUND_TRIP_NANOS * 3 / 2 + 20 * Nanos.MILLIS;
        long bySideTransport =
                ROUND_TRIP_NANOS / 2 + settings.value(SIDE_TRANSPORT_INTERVAL).toNanos();
        return override > 0
                ? override
                : maxOffsetNanos + 25 * Nanos.MILLIS + Math.max(byRaft, bySideTransport);
    }
}
