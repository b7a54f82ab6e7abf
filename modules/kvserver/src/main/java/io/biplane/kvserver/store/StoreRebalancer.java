package io.biplane.kvserver.store;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kvserver.allocator.Allocator;
import io.biplane.kvserver.allocator.ReplicaChange;
import io.biplane.kvserver.allocator.StoreDescriptor;
import io.biplane.kvserver.allocator.StorePool;
import io.biplane.kvserver.gossip.StoreCapacities;
import io.biplane.kvserver.gossip.StoreCapacity;
import io.biplane.kvserver.spanconfig.SpanConfigs;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The store's round of once a second: it publishes its counts and load, splits hot and oversized
 * ranges, runs the lease queue, and moves a range if that evens out load, improves diversity or
 * evens out replica counts.
 *
 * <p>Stores take turns at moving replicas, one second each. Gossiped counts are a second or two
 * old, so stores that all moved at once would overfill a new node and then have to empty it again.
 */
@NullMarked
final class StoreRebalancer implements StoreQueue {
    private static final Setting<Double> THRESHOLD =
            Setting.fraction("kv.allocator.range_rebalance_threshold", SettingScope.SYSTEM_ONLY);

    /** Source: CockroachDB's scanner waits no longer between two ranges. */
    private static final long INTERVAL_NANOS = 1_000_000_000L;

    /**
     * A range with padding stands for dozens. It is not moved for an imbalance that a job causes
     * while it splits and scatters its empty ranges. Our choice: longer than that takes.
     */
    private static final long PADDED_DELAY_NANOS = 120 * INTERVAL_NANOS;

    private final StoreSetup setup;
    private final Replicas replicas;
    private final Allocation allocation;
    private final ReplicateQueue replicateQueue;
    private final LeaseQueue leaseQueue;
    private final LoadRebalancer byLoad;
    private final AutomaticSplits splits;

    /** {@code Long.MAX_VALUE} until the store has started its replicas. */
    private long dueNanos = Long.MAX_VALUE;

    /** The inputs of the last search that found no move. It is not repeated while they hold. */
    private Optional<Inputs> balanced = Optional.empty();

    /** Since when each search has found a move of a range with padding. */
    private long unevenSinceNanos = Long.MAX_VALUE;

    private record Inputs(
            SpanConfigs configs, StorePool pool, double threshold, long servedVersion) {}

    StoreRebalancer(
            StoreSetup setup,
            Replicas replicas,
            Allocation allocation,
            ReplicateQueue replicateQueue,
            AutomaticSplits splits) {
        this.setup = setup;
        this.replicas = replicas;
        this.allocation = allocation;
        this.replicateQueue = replicateQueue;
        this.splits = splits;
        this.byLoad = new LoadRebalancer(setup, replicas, allocation, replicateQueue);
        this.leaseQueue = new LeaseQueue(setup, replicas, allocation, byLoad::places);
    }

    /** Sets the first round of this process. */
    void begin(long nowNanos) {
        dueNanos = nowNanos + setup.services().firstRoundNanos("lease-queue", INTERVAL_NANOS);
    }

    @Override
    public long dueNanos() {
        return dueNanos;
    }

    @Override
    public void run(long nowNanos) {
        dueNanos = nowNanos + INTERVAL_NANOS;
        replicas.loads()
                .endInterval(range -> replicas.find(range)
                        .filter(Hosted::holdsLease)
                        .flatMap(Hosted::descriptor));
        report();
        if (setup.views().liveness().current().isDraining(setup.self())) {
            return;
        }
        allocation.configs().ifPresent(configs -> {
            StorePool pool = allocation.pool();
            splits.run(configs);
            leaseQueue.run(configs, pool);
            if (isTurn(pool) && replicateQueue.isIdle()) {
                byLoad.run(configs, pool, nowNanos);
            }
            if (isTurn(pool) && replicateQueue.isIdle()) {
                double threshold = setup.views().settings().value(THRESHOLD);
                rebalance(new Inputs(configs, pool, threshold, replicas.servedVersion()), nowNanos);
            }
        });
    }

    private void report() {
        StoreCapacities stores = setup.views().stores();
        int load = byLoad.publishedLoad();
        if (!stores.leases(setup.self()).equals(OptionalInt.of(replicas.leases()))
                || !stores.replicas(setup.self()).equals(OptionalInt.of(replicas.unpinned()))
                || stores.load(setup.self()) != load) {
            Timestamp now = setup.views().clock().peek();
            stores.learn(new StoreCapacity(
                    setup.self(), now, replicas.leases(), replicas.unpinned(), load));
        }
    }

    private boolean isTurn(StorePool pool) {
        List<NodeId> live = pool.stores().values().stream()
                .filter(StoreDescriptor::isLive)
                .map(StoreDescriptor::node)
                .toList();
        long second = setup.views().clock().peek().wallNanos() / INTERVAL_NANOS;
        return !live.isEmpty() && live.get(Math.floorMod(second, live.size())).equals(setup.self());
    }

    private void rebalance(Inputs inputs, long nowNanos) {
        if (balanced.equals(Optional.of(inputs))) {
            return;
        }
        balanced = Optional.of(inputs);
        long sinceNanos = Math.min(unevenSinceNanos, nowNanos);
        unevenSinceNanos = Long.MAX_VALUE;
        for (RangeDescriptor range : replicas.served()) {
            if (allocation.isPinned(range)
                    || inputs.configs().firstBorder(range.span()).isPresent()) {
                continue;
            }
            Allocator allocator =
                    new Allocator(inputs.pool(), range, inputs.configs().of(range));
            if (allocator.needsRepair()) {

                continue;
            }
            Optional<ReplicaChange> move = allocator.rebalance(inputs.threshold());
            if (move.isPresent()) {
                balanced = Optional.empty();
                if (setup.engine().firstPadding(range.span()).isPresent()) {
                    unevenSinceNanos = sinceNanos;
                    if (nowNanos - sinceNanos < PADDED_DELAY_NANOS) {
                        continue;
                    }
                }
                if (!byLoad.places(range)
                        && replicateQueue.offer(range.id(), move.get(), nowNanos)) {
                    return;
                }
            }
        }
    }
}
