package io.biplane.kvserver.store;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kvserver.allocator.LeaseAllocator;
import io.biplane.kvserver.allocator.StorePool;
import io.biplane.kvserver.replica.Replica;
import io.biplane.kvserver.spanconfig.SpanConfigs;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;

import java.util.function.Predicate;

/**
 * Moves leases to the nodes that their zones prefer. It also hands one lease a second to a node
 * that holds fewer, so that a node that came back gets its share again. Source: CockroachDB's lease
 * queue.
 */
final class LeaseQueue {
    private static final Setting<Double> THRESHOLD =
            Setting.fraction("kv.allocator.lease_rebalance_threshold", SettingScope.SYSTEM_ONLY);

    private final StoreSetup setup;
    private final Replicas replicas;
    private final Allocation allocation;
    private final Predicate<RangeDescriptor> isPlacedByLoad;

    /** Looked at last; the next one follows it in order of ids. */
    private RangeId last = new RangeId(1);

    LeaseQueue(
            StoreSetup setup,
            Replicas replicas,
            Allocation allocation,
            Predicate<RangeDescriptor> isPlacedByLoad) {
        this.setup = setup;
        this.replicas = replicas;
        this.allocation = allocation;
        this.isPlacedByLoad = isPlacedByLoad;
    }

    /** Called once a second. */
    void run(SpanConfigs configs, StorePool pool) {
        if (configs.hasLeasePreferences()) {
            replicas.served().forEach(range -> followPreferences(range, configs, pool));
        }
        if (replicas.leases() > LeaseAllocator.EXCESS_LEASES_MIN) {
            replicas.servedAfter(last).ifPresent(range -> rebalance(range, configs, pool));
        }
    }

    private void followPreferences(RangeDescriptor range, SpanConfigs configs, StorePool pool) {
        if (!configs.of(range).leasePreferences().isEmpty() && isSettled(range, configs)) {
            LeaseAllocator allocator =
                    new LeaseAllocator(pool, range, configs.of(range), setup.self());
            if (!allocator.isHolderPreferred()) {
                transfer(
                        range,
                        allocator.best(
                                node -> setup.views().stores().leases(node).orElse(0)));
            }
        }
    }

    private void rebalance(RangeDescriptor range, SpanConfigs configs, StorePool pool) {
        last = range.id();
        LeaseAllocator allocator = new LeaseAllocator(pool, range, configs.of(range), setup.self());
        if (allocator.isHolderPreferred()
                && isSettled(range, configs)
                && !allocation.isPinned(range)
                && !isPlacedByLoad.test(range)) {
            allocator
                    .rebalance(
                            setup.views().stores()::leases,
                            setup.views().settings().value(THRESHOLD))
                    .ifPresent(to -> transfer(range, to));
        }
    }

    /** A transfer would abort a change of replicas, or follow the zone of half the range. */
    static boolean isSettled(RangeDescriptor range, SpanConfigs configs) {
        return !range.isChanging() && configs.firstBorder(range.span()).isEmpty();
    }

    private void transfer(RangeDescriptor range, NodeId to) {
        replicas.tell(range.id(), new Replica.TransferLease(to));
    }
}
