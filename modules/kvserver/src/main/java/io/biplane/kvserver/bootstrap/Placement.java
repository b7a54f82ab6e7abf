package io.biplane.kvserver.bootstrap;

import io.biplane.base.id.NodeId;
import io.biplane.kv.address.Locality;
import io.biplane.kvserver.bootstrap.BootstrapPlan.Candidate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * Which nodes get a range's replicas: each the place that has the least in common with those before
 * it, region first, then zone; ranges take turns, so that replicas and preferred leaseholders are
 * spread evenly. Source: the diversity score of CockroachDB's allocator.
 */
final class Placement {
    /** In such an order that neighbours stand as far apart as can be. */
    private final List<Candidate> ring;

    Placement(List<Candidate> nodes) {
        List<Candidate> byId = new ArrayList<>(nodes);
        byId.sort(Comparator.comparing(Candidate::node));
        this.ring = interleaved(byId, 0);
    }

    /**
     * Nodes for one range, the preferred leaseholder first.
     *
     * @param turn which range it is: the next one begins with the next node
     * @param wanted how many replicas it should have; fewer nodes give the largest odd number they
     *     allow
     */
    List<NodeId> choose(int turn, int wanted) {
        int count = Math.max(1, Math.min(wanted, SpanConfigs.mostVoters(ring.size())));
        List<NodeId> chosen = new ArrayList<>(count);
        List<Locality> taken = new ArrayList<>(count);
        while (chosen.size() < count) {
            Candidate best = null;
            for (int i = 0; i < ring.size(); i++) {
                Candidate next = ring.get((turn + i) % ring.size());
                boolean isBetter = best == null
                        || next.place().tiersSharedWith(taken)
                                < best.place().tiersSharedWith(taken);
                if (isBetter && !chosen.contains(next.node())) {
                    best = next;
                }
            }
            chosen.add(best.node());
            taken.add(best.place());
        }
        return chosen;
    }

    /** One node of each region in turn, and within a region one of each zone. */
    private static List<Candidate> interleaved(List<Candidate> nodes, int tier) {
        if (nodes.stream().noneMatch(node -> node.place().tiers().size() > tier)) {
            return nodes;
        }
        TreeMap<String, List<Candidate>> byPlace = new TreeMap<>();
        for (Candidate node : nodes) {
            List<Locality.Tier> tiers = node.place().tiers();
            String place = tiers.size() > tier ? tiers.get(tier).value() : "";
            byPlace.computeIfAbsent(place, first -> new ArrayList<>()).add(node);
        }
        byPlace.replaceAll((place, within) -> interleaved(within, tier + 1));
        List<Candidate> order = new ArrayList<>(nodes.size());
        for (int turn = 0; order.size() < nodes.size(); turn++) {
            for (List<Candidate> within : byPlace.values()) {
                if (turn < within.size()) {
                    order.add(within.get(turn));
                }
            }
        }
        return order;
    }
}
