package io.biplane.kvserver.spanconfig;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.SpanConfigKeys;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.settings.zone.SpanConfig;
import io.biplane.settings.zone.ZoneConfig;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The configuration of every key. A record applies up to the next record or the end of its virtual
 * cluster; keys without one have the defaults.
 *
 * @param defaults also supplies the fields that a record does not set
 * @param byStart the records
 * @param isCoalesced if false, each record of an application virtual cluster starts a range
 */
public record SpanConfigs(
        SpanConfig defaults, NavigableMap<Key, SpanConfig> byStart, boolean isCoalesced) {
    private static final Setting<Boolean> COALESCING = Setting.bool(
            "spanconfig.range_coalescing.application.enabled", SettingScope.SYSTEM_ONLY);

    public SpanConfigs {
        byStart = Collections.unmodifiableNavigableMap(new TreeMap<>(byStart));
    }

    public SpanConfigs(SpanConfig defaults, NavigableMap<Key, SpanConfig> byStart) {
        this(defaults, byStart, true);
    }

    /** @param records all rows of {@link SpanConfigKeys#ALL} */
    public static SpanConfigs of(SpanConfig defaults, List<KvResponse.Row> records) {
        TreeMap<Key, SpanConfig> byStart = new TreeMap<>();
        for (KvResponse.Row row : records) {
            byStart.put(
                    SpanConfigKeys.start(row.key()), defaults.with(ZoneConfig.read(row.value())));
        }
        return new SpanConfigs(defaults, byStart);
    }

    /** The same records under the system's settings; this object if they change nothing. */
    public SpanConfigs under(SettingsSnapshot settings) {
        boolean isEnabled = COALESCING.in(settings);
        return isEnabled == isCoalesced ? this : new SpanConfigs(defaults, byStart, isEnabled);
    }

    /** Whether a virtual cluster's neighbouring spans with equal configurations share a range. */
    public boolean coalesces(TenantId tenant) {
        return isCoalesced || tenant.isSystem();
    }

    public SpanConfig at(Key key) {
        return applied(byStart.floorEntry(key), key);
    }

    /** The configuration of a range that {@linkplain #firstBorder needs no split}. */
    public SpanConfig of(RangeDescriptor range) {
        return at(range.span().start());
    }

    private SpanConfig applied(Map.@Nullable Entry<Key, SpanConfig> record, Key key) {
        return record != null && record.getKey().compareTo(TenantKeys.prefixOf(key)) >= 0
                ? record.getValue()
                : defaults;
    }

    /**
     * Whether a range is to start at the key: its record differs from the one before, or is not
     * coalesced.
     */
    public boolean isBorder(Key key) {
        SpanConfig config = byStart.get(key);
        return config != null
                && TenantKeys.isSplittable(key)
                && !(coalesces(TenantKeys.owner(key))
                        && config.equals(applied(byStart.lowerEntry(key), key)));
    }

    /** The first key at which a range with this span has to be split. */
    public Optional<Key> firstBorder(Span span) {
        return within(span).keySet().stream().filter(this::isBorder).findFirst();
    }

    /**
     * The key at which a range with this span is split next. Among zones with {@code num_voters} it
     * is the middle border, so that both halves go on splitting side by side.
     */
    public Optional<Key> nextSplit(Span span) {
        List<Key> borders =
                within(span).keySet().stream().filter(this::isBorder).toList();
        return borders.stream().anyMatch(key -> at(key).numVoters().isPresent())
                ? Optional.of(borders.get(borders.size() / 2))
                : borders.stream().findFirst();
    }

    /** The longest TTL in the span, so that a range loses nothing while it waits for its split. */
    public long gcTtlNanos(Span span) {
        long longest = at(span.start()).gcTtlNanos();
        for (SpanConfig config : within(span).values()) {
            longest = Math.max(longest, config.gcTtlNanos());
        }
        return longest;
    }

    /** The least {@code range_max_bytes} of any span. */
    public long rangeMaxBytesMin() {
        return byStart.values().stream()
                .mapToLong(SpanConfig::rangeMaxBytes)
                .reduce(defaults.rangeMaxBytes(), Math::min);
    }

    public boolean hasLeasePreferences() {
        return byStart.values().stream()
                .anyMatch(config -> !config.leasePreferences().isEmpty());
    }

    private NavigableMap<Key, SpanConfig> within(Span span) {
        return byStart.subMap(span.start(), false, span.end(), false);
    }
}
