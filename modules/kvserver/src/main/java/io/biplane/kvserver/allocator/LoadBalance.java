package io.biplane.kvserver.allocator;

import io.biplane.base.id.NodeId;

import org.jspecify.annotations.NullMarked;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides which moves even out the load of stores. It counts each move that it is notified of, so
 * that one store can shed several ranges without overloading another. Source: CockroachDB
 * {@code store_rebalancer.go}.
 */
@NullMarked
public final class LoadBalance {
    /**
     * Smaller differences are not worth a move, in requests or CPU milliseconds per second. Source:
     * CockroachDB {@code MinQPSThresholdDifference} and {@code MinCPUThresholdDifference}.
     */
    private static final double DIFFERENCE_MIN = 100;

    private final NodeId self;
    private final TreeMap<NodeId, Double> loads;
    private final double limit;

    /**
     * @param loads of the available stores, {@code self} among them
     * @param threshold the share by which a store's load may exceed the mean
     */
    public LoadBalance(NodeId self, SortedMap<NodeId, Double> loads, double threshold) {
        this.self = self;
        this.loads = new TreeMap<>(loads);
        double mean =
                loads.values().stream().mapToDouble(load -> load).average().orElse(0);
        this.limit = mean + Math.max(mean * threshold, DIFFERENCE_MIN);
    }

    public double load(NodeId node) {
        return loads.getOrDefault(node, Double.POSITIVE_INFINITY);
    }

    /**
     * Whether this store is overloaded, and would still be busier without the range than the target
     * is now. A store's only hot range therefore stays: it would overload any other store as well.
     */
    public boolean isWorthMoving(double rangeLoad, NodeId target) {
        double own = load(self);
        return own > limit && own - rangeLoad - load(target) >= DIFFERENCE_MIN;
    }

    public void onMoved(double rangeLoad, NodeId target) {
        loads.merge(self, -rangeLoad, Double::sum);
        loads.merge(target, rangeLoad, Double::sum);
    }
}
