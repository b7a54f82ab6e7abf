package io.biplane.kv.config;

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

    private ClosedTimestampSettings() {}
}
