package io.biplane.kvserver.allocator;

import io.biplane.base.id.NodeId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.settings.zone.SpanConfig;

import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Chooses the node that should hold one range's lease. */
public final class LeaseAllocator {
    /** Source: CockroachDB {@code LeaseRebalanceThresholdMin}. */
    public static final int EXCESS_LEASES_MIN = 5;

    private final NodeId holder;

    /** Of the holder and the live voters, those that satisfy the best preference that any does. */
    private final List<StoreDescriptor> preferred;

    public LeaseAllocator(StorePool pool, RangeDescriptor range, SpanConfig config, NodeId holder) {
        List<StoreDescriptor> eligible = range.replicas().stream()
                .filter(replica -> replica.type() == ReplicaDescriptor.Type.VOTER)
                .map(replica -> pool.store(replica.node()))
                .filter(store -> store.isAvailable() || store.node().equals(holder))
                .toList();
        int best = bestRank(eligible, config);
        this.holder = holder;
        this.preferred =
                eligible.stream().filter(store -> rank(store, config) == best).toList();
    }

    /** The position of the first preference that one of the stores satisfies; less is better. */
    static int bestRank(List<StoreDescriptor> stores, SpanConfig config) {
        int best = config.leasePreferences().size();
        for (StoreDescriptor store : stores) {
            best = Math.min(best, rank(store, config));
        }
        return best;
    }

    private static int rank(StoreDescriptor store, SpanConfig config) {
        int rank = 0;
        while (rank < config.leasePreferences().size()
                && !store.satisfies(config.leasePreferences().get(rank))) {
            rank++;
        }
        return rank;
    }

    /** Whether no available voter satisfies a better preference than the holder. */
    public boolean isHolderPreferred() {
        return preferred.stream().anyMatch(store -> store.node().equals(holder));
    }

    /** The preferred node that comes first by {@code rank}; it may be the holder. */
    public NodeId best(ToLongFunction<NodeId> rank) {
        return preferred.stream()
                .map(StoreDescriptor::node)
                .min(Comparator.comparingLong(rank))
                .orElse(holder);
    }

    /**
     * The preferred node with the fewest leases, if the holder has too many.
     *
     * @param leases of a node's whole store; a node that has not reported them is left out
     * @param threshold the share by which a store's count may differ from the mean
     */
    public Optional<NodeId> rebalance(Function<NodeId, OptionalInt> leases, double threshold) {
        IntSummaryStatistics counts = preferred.stream()
                .flatMapToInt(store -> leases.apply(store.node()).stream())
                .summaryStatistics();
        int own = leases.apply(holder).orElse(0);
        double excess = Math.max(counts.getAverage() * threshold, EXCESS_LEASES_MIN);
        return own > counts.getMin()
                        && Balance.isUneven(own, counts.getMin(), counts.getAverage(), excess)
                ? Optional.of(best(node -> leases.apply(node).orElse(Integer.MAX_VALUE)))
                : Optional.empty();
    }
}
