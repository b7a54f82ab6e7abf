package io.biplane.kvserver.bootstrap;

import io.biplane.base.id.NodeId;
import io.biplane.kv.address.Locality;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kvserver.allocator.Allocator;
import io.biplane.kvserver.allocator.ReplicaChange;
import io.biplane.kvserver.allocator.StoreDescriptor;
import io.biplane.kvserver.allocator.StorePool;
import io.biplane.kvserver.bootstrap.BootstrapPlan.Candidate;
import io.biplane.kvserver.change.NodeState;
import io.biplane.settings.zone.SpanConfig;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Which nodes get a range's replicas: each the place that has the least in common with those before
 * it, region first, then zone; ranges take turns, so that replicas and preferred leaseholders are
 * spread evenly. Source: the diversity score of CockroachDB's allocator.
 */
final class Placement {
    /** The default of {@code kv.allocator.range_rebalance_threshold}. */
    private static final double THRESHOLD = 0.05;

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
        int count = Math.max(1, Allocator.neededVoters(wanted, ring.size()));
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

    /**
     * Makes the moves that the stores would make, so that a new cluster makes none. Taking turns
     * leaves counts uneven when there are few ranges, or localities of different sizes.
     *
     * @return the same ranges; a replica that has moved keeps its position
     */
    List<RangeDescriptor> balanced(
            List<RangeDescriptor> ranges, Predicate<RangeDescriptor> isPinned) {
        List<RangeDescriptor> placed = new ArrayList<>(ranges);
        TreeMap<NodeId, Integer> counts = new TreeMap<>();
        ranges.stream()
                .filter(isPinned.negate())
                .flatMap(range -> range.replicas().stream())
                .forEach(replica -> counts.merge(replica.node(), 1, Integer::sum));
        StorePool pool = pool(counts);
        int unmoved = 0;
        for (int i = 0; unmoved < placed.size(); i = (i + 1) % placed.size()) {
            RangeDescriptor range = placed.get(i);
            SpanConfig config = SpanConfig.of(range.replicas().size(), Long.MAX_VALUE);
            Optional<ReplicaChange> move = isPinned.test(range)
                    ? Optional.empty()
                    : new Allocator(pool, range, config).rebalance(THRESHOLD);
            unmoved = move.isEmpty() ? unmoved + 1 : 0;
            if (move.isPresent()) {
                NodeId from = move.get().remove().orElseThrow();
                NodeId to = move.get().add().orElseThrow();
                placed.set(i, moved(range, from, to));
                counts.merge(from, -1, Integer::sum);
                counts.merge(to, 1, Integer::sum);
                pool = pool(counts);
            }
        }
        return placed;
    }

    private StorePool pool(Map<NodeId, Integer> counts) {
        TreeMap<NodeId, StoreDescriptor> stores = new TreeMap<>();
        for (Candidate node : ring) {
            OptionalInt replicas = OptionalInt.of(counts.getOrDefault(node.node(), 0));
            stores.put(
                    node.node(),
                    new StoreDescriptor(
                            node.node(), node.place(), NodeState.LIVE, true, true, replicas));
        }
        return new StorePool(stores, List.copyOf(stores.keySet()));
    }

    private static RangeDescriptor moved(RangeDescriptor range, NodeId from, NodeId to) {
        List<ReplicaDescriptor> replicas = range.replicas().stream()
                .map(replica -> replica.node().equals(from)
                        ? new ReplicaDescriptor(to, replica.replicaId(), replica.type())
                        : replica)
                .toList();
        return new RangeDescriptor(
                range.id(), range.span(), range.generation(), replicas, range.nextReplicaId());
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
