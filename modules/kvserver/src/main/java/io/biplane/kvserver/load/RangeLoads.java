package io.biplane.kvserver.load;

import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The load of each range that a store has served recently. */
public final class RangeLoads {
    private static final Setting<Boolean> SPLITS =
            Setting.bool("kv.range_split.by_load.enabled", SettingScope.SYSTEM_ONLY);

    private final HostServices services;
    private final LiveSettings settings;
    private final TreeMap<RangeId, RangeLoad> byRange = new TreeMap<>();

    public RangeLoads(HostServices services, LiveSettings settings) {
        this.services = services;
        this.settings = settings;
    }

    /**
     * Counts a batch that was evaluated under the range's lease.
     *
     * @param workNanos its CPU time at nominal speed
     */
    public void record(RangeDescriptor range, BatchRequest batch, long workNanos) {
        RangeLoad load = byRange.get(range.id());
        if (load == null) {
            load = new RangeLoad(range.span(), Objective.of(settings), services.monotonicNanos());
            byRange.put(range.id(), load);
        }
        load.record(batch.requests(), services.cpuTimeNanos(workNanos));
    }

    /**
     * Turns the counts into rates, and forgets the ranges that have split, left or become idle.
     * Called once a second.
     *
     * @param served a range's descriptor, if this store has its lease
     */
    public void endInterval(Function<RangeId, Optional<RangeDescriptor>> served) {
        Objective objective = Objective.of(settings);
        double threshold = settings.value(SPLITS)
                ? objective.splitThreshold(settings)
                : Double.POSITIVE_INFINITY;
        byRange.entrySet()
                .removeIf(entry -> entry.getValue().isIdle()
                        || served.apply(entry.getKey())
                                .filter(range -> entry.getValue().measures(range.span(), objective))
                                .isEmpty());
        for (RangeLoad load : byRange.values()) {
            load.endInterval(
                    services.monotonicNanos(), threshold, () -> services.random("load-split"));
        }
    }

    /** In the unit of the {@link Objective}. */
    public double of(RangeId range) {
        RangeLoad load = byRange.get(range);
        return load == null ? 0 : load.mean();
    }

    /** The store's load, in the unit of the {@link Objective}. */
    public double total() {
        return byRange.values().stream().mapToDouble(RangeLoad::mean).sum();
    }

    /** The keys at which hot ranges should split. */
    public List<Key> splitKeys() {
        return byRange.values().stream()
                .flatMap(load -> load.splitKey().stream())
                .toList();
    }
}
