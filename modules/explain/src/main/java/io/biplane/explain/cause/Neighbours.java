package io.biplane.explain.cause;

import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Cause.Kind;
import io.biplane.testbed.detail.RawSample;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the noisy neighbour: another load that has kept the processors of a cluster busy.
 *
 * @param samples every operation that ended
 */
record Neighbours(RunFacts facts, List<RawSample> samples) {
    /** Of the operations under way in its cluster, a load that is named has so many. Our choice. */
    private static final double SHARE_MIN = 0.9;

    /** Fewer at a time make no queue for processors, whatever their share. Our choice. */
    private static final long OPERATIONS_MIN = 20;

    /**
     * The causes of a load's wait, and behind them the load that had nearly all operations under
     * way, if they end with processors and no step of the timeline is to blame. Operations count by
     * their time: many that are soon over are nobody's burden.
     */
    List<Cause> behind(List<Cause> chain, String load, long from, long until) {
        if (chain.isEmpty()
                || chain.get(chain.size() - 1).kind() != Kind.PROCESSOR
                || chain.stream().anyMatch(cause -> cause.kind() == Kind.STEP)) {
            return chain;
        }
        Map<String, Double> underWay = new TreeMap<>();
        for (RawSample one : samples) {
            long nanos = Math.min(until, one.doneAtNanos()) - Math.max(from, one.dueAtNanos());
            if (nanos > 0) {
                underWay.merge(one.load(), (double) nanos / (until - from), Double::sum);
            }
        }
        underWay.keySet().removeIf(other -> !clusterOf(other).equals(clusterOf(load)));
        double all = underWay.values().stream().reduce(0.0, Double::sum);
        List<Cause> noisy = underWay.entrySet().stream()
                .filter(other -> !other.getKey().equals(load))
                .filter(other -> other.getValue() >= Math.max(OPERATIONS_MIN, all * SHARE_MIN))
                .map(other -> new Cause(
                        Kind.PROCESSOR,
                        from,
                        "the load " + other.getKey() + ", of " + facts.addressOf(other.getKey())
                                + ", had " + Math.round(other.getValue()) + " of the "
                                + Math.round(all)
                                + " operations that were under way at a time"))
                .toList();
        return Chains.inTurn(chain, noisy);
    }

    private String clusterOf(String load) {
        return SimClusters.nameIn(facts.addressOf(load));
    }
}
