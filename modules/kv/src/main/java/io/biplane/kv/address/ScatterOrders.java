package io.biplane.kv.address;

import io.biplane.base.id.NodeId;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Orders of the nodes for scattering a series of ranges. Each range goes to the first nodes of its
 * order that its zone allows. Over the series, every node and every pair of nodes gets an even
 * share. Random placement gives that only to thousands of ranges.
 */
@NullMarked
public final class ScatterOrders {
    /** The default number of replicas. Evenness is kept for heads of each multiple of it. */
    private static final int STEP = 3;

    private final List<NodeId> nodes;
    private final List<Locality> places;

    /** By head and two nodes, how many orders have had both in that head. */
    private final int[][][] together;

    /** By node, how many orders it has begun. The first node gets the lease. */
    private final int[] led;

    public ScatterOrders(List<NodeId> nodes, Function<NodeId, Locality> placeOf) {
        this.nodes = nodes;
        this.places = nodes.stream().map(placeOf).toList();
        this.together = new int[Math.ceilDiv(nodes.size(), STEP)][nodes.size()][nodes.size()];
        this.led = new int[nodes.size()];
    }

    /** The order for the next range. */
    public List<NodeId> next() {
        List<Integer> order = new ArrayList<>();
        while (order.size() < nodes.size()) {
            order.add(following(order));
        }
        led[order.getFirst()]++;
        for (int head = 0; head < together.length; head++) {
            List<Integer> members = order.subList(0, Math.min(order.size(), STEP * (head + 1)));
            for (int one : members) {
                for (int other : members) {
                    together[head][one][other]++;
                }
            }
        }
        return order.stream().map(nodes::get).toList();
    }

    private int following(List<Integer> order) {
        int[][] counts = together[order.size() / STEP];
        List<Locality> taken = order.stream().map(places::get).toList();
        return IntStream.range(0, nodes.size())
                .boxed()
                .filter(node -> !order.contains(node))
                .min(Comparator.<Integer>comparingLong(
                                node -> places.get(node).tiersSharedWith(taken))
                        .thenComparingInt(node -> order.stream()
                                .mapToInt(one -> counts[one][node])
                                .sum())
                        .thenComparingInt(node -> counts[node][node])
                        .thenComparingInt(node -> order.isEmpty() ? led[node] : 0))
                .orElseThrow();
    }
}
