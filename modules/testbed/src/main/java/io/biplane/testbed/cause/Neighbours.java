package io.biplane.testbed.cause;

import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Cause.Kind;
import io.biplane.testbed.detail.RawSample;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the noisy neighbour: another load that has kept the machines of a cluster busy.
 *
 * @param samples every operation that ended
 */
record Neighbours(RunFacts facts, List<RawSample> samples) {
    /** Of the operations in its cluster, a load that is named has had so many. Our choice. */
    private static final double SHARE_MIN = 0.9;

    /** Fewer keep no machine busy, whatever their share. Our choice. */
    private static final long OPERATIONS_MIN = 20;

    /**
     * The causes of a load's wait, and behind them the load that had nearly all operations under
     * way, if they end with processors or a disk and no step of the timeline is to blame.
     */
    List<Cause> behind(List<Cause> chain, String load, long from, long until) {
        if (chain.isEmpty() || chain.stream().anyMatch(cause -> cause.kind() == Kind.STEP)) {
            return chain;
        }
        Kind last = chain.get(chain.size() - 1).kind();
        if (last != Kind.PROCESSOR && last != Kind.DISK) {
            return chain;
        }
        Map<String, Long> counts = new TreeMap<>();
        samples.stream()
                .filter(one -> one.dueAtNanos() < until && one.doneAtNanos() > from)
                .forEach(one -> counts.merge(one.load(), 1L, Long::sum));
        counts.keySet().removeIf(other -> !clusterOf(other).equals(clusterOf(load)));
        long all = counts.values().stream().mapToLong(Long::longValue).sum();
        List<Cause> noisy = counts.entrySet().stream()
                .filter(other -> !other.getKey().equals(load))
                .filter(other -> other.getValue() >= Math.max(OPERATIONS_MIN, all * SHARE_MIN))
                .map(other -> new Cause(
                        last,
                        from,
                        "the load " + other.getKey() + ", of " + facts.addressOf(other.getKey())
                                + ", had " + other.getValue() + " of the " + all
                                + " operations that were under way meanwhile"))
                .toList();
        return Chains.inTurn(chain, noisy);
    }

    private String clusterOf(String load) {
        return SimClusters.nameIn(facts.addressOf(load));
    }
}
