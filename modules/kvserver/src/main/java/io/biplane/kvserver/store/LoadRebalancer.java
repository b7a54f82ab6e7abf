package io.biplane.kvserver.store;

import io.biplane.base.id.NodeId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kvserver.allocator.Allocator;
import io.biplane.kvserver.allocator.LeaseAllocator;
import io.biplane.kvserver.allocator.LoadBalance;
import io.biplane.kvserver.allocator.ReplicaChange;
import io.biplane.kvserver.allocator.StoreDescriptor;
import io.biplane.kvserver.allocator.StorePool;
import io.biplane.kvserver.load.Objective;
import io.biplane.kvserver.replica.Replica;
import io.biplane.kvserver.spanconfig.SpanConfigs;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingNames;
import io.biplane.settings.registry.SettingScope;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Moves the busiest ranges off a store whose load is well above the mean. It transfers leases. If
 * that is not enough, it gives an idle node a replica, and the lease in a later pass.
 */
@NullMarked
final class LoadRebalancer {
    private static final Setting<String> MODE =
            Setting.word(SettingNames.LOAD_REBALANCING, SettingScope.SYSTEM_ONLY);
    private static final Setting<Duration> INTERVAL =
            Setting.duration(SettingNames.LOAD_REBALANCING_INTERVAL, SettingScope.SYSTEM_ONLY);

    /**
     * A load below this counts as none, in requests or CPU milliseconds per second. Quiet stores
     * then gossip nothing about it. Our choice.
     */
    private static final int NOTABLE_LOAD = 25;

    private final StoreSetup setup;
    private final Replicas replicas;
    private final Allocation allocation;
    private final ReplicateQueue replicateQueue;

    /** When the last pass left nothing to follow up, or when the process started. */
    private long settledAtNanos;

    LoadRebalancer(
            StoreSetup setup,
            Replicas replicas,
            Allocation allocation,
            ReplicateQueue replicateQueue) {
        this.setup = setup;
        this.replicas = replicas;
        this.allocation = allocation;
        this.replicateQueue = replicateQueue;
        this.settledAtNanos = setup.services().monotonicNanos();
    }

    /** The store's load as other stores learn it. */
    int publishedLoad() {
        int load = (int) replicas.loads().total();
        return load < NOTABLE_LOAD ? 0 : load;
    }

    /**
     * Whether the range is placed by its load, so that rebalancing by counts must leave it alone.
     */
    boolean places(RangeDescriptor range) {
        return isOn() && replicas.loads().of(range.id()) >= NOTABLE_LOAD;
    }

    private boolean isOn() {
        return !setup.views().settings().value(MODE).equals("off");
    }

    /**
     * Makes a pass if one is due. Called in this store's turns, while no replica is being moved.
     */
    void run(SpanConfigs configs, StorePool pool, long nowNanos) {
        LiveSettings settings = setup.views().settings();
        if (nowNanos - settledAtNanos < settings.value(INTERVAL).toNanos()) {
            return;
        }
        if (isOn() && publishedLoad() > 0 && pool.store(setup.self()).isAvailable()) {
            LoadBalance balance = balance(pool);
            List<RangeDescriptor> kept = transferLeases(configs, pool, balance);
            if (!settings.value(MODE).equals("leases")
                    && moveReplica(kept, configs, pool, balance, nowNanos)) {
                return;
            }
        }
        settledAtNanos = nowNanos;
    }

    private LoadBalance balance(StorePool pool) {
        TreeMap<NodeId, Double> loads = new TreeMap<>();
        for (StoreDescriptor store : pool.stores().values()) {
            if (store.isAvailable()) {
                loads.put(store.node(), (double) setup.views().stores().load(store.node()));
            }
        }
        LiveSettings settings = setup.views().settings();
        return new LoadBalance(
                setup.self(), loads, Objective.of(settings).rebalanceThreshold(settings));
    }

    /** @return the ranges that could have moved and did not, the busiest first */
    private List<RangeDescriptor> transferLeases(
            SpanConfigs configs, StorePool pool, LoadBalance balance) {
        List<RangeDescriptor> busiestFirst = replicas.served().stream()
                .filter(range -> places(range)
                        && !allocation.isPinned(range)
                        && LeaseQueue.isSettled(range, configs))
                .sorted(Comparator.comparingDouble(this::load).reversed())
                .toList();
        List<RangeDescriptor> kept = new ArrayList<>();
        for (RangeDescriptor range : busiestFirst) {
            NodeId target = new LeaseAllocator(pool, range, configs.of(range), setup.self())
                    .best(node -> (long) balance.load(node));
            if (balance.isWorthMoving(load(range), target)) {
                balance.onMoved(load(range), target);
                replicas.tell(range.id(), new Replica.TransferLease(target));
            } else {
                kept.add(range);
            }
        }
        return kept;
    }

    private boolean moveReplica(
            List<RangeDescriptor> ranges,
            SpanConfigs configs,
            StorePool pool,
            LoadBalance balance,
            long nowNanos) {
        for (RangeDescriptor range : ranges) {
            Allocator allocator = new Allocator(pool, range, configs.of(range));
            Optional<ReplicaChange> move = allocator
                    .towardsLessLoad(setup.self(), balance::load)
                    .filter(change ->
                            balance.isWorthMoving(load(range), change.add().orElseThrow()));
            if (move.isPresent()
                    && !allocator.needsRepair()
                    && replicateQueue.offer(range.id(), move.get(), nowNanos)) {
                return true;
            }
        }
        return false;
    }

    private double load(RangeDescriptor range) {
        return replicas.loads().of(range.id());
    }
}
