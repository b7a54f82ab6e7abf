package io.biplane.kvserver.allocator;

import io.biplane.base.id.NodeId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kvserver.change.NodeState;
import io.biplane.settings.zone.SpanConfig;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/** Chooses the next change of one range's replicas. */
public final class Allocator {
    /** Source: CockroachDB {@code minRangeRebalanceThreshold}. */
    private static final int EXCESS_REPLICAS_MIN = 2;

    private final StorePool pool;
    private final RangeDescriptor range;
    private final SpanConfig config;
    private final List<StoreDescriptor> members;

    /** One replica in place of another, and how well the range fits then. */
    private record Swap(StoreDescriptor from, StoreDescriptor to, Fit fit) {
        ReplicaChange change() {
            return ReplicaChange.move(from.node(), to.node());
        }

        /** The larger it is, the more the swap evens out replica counts. */
        int gap() {
            return replicas(from) - replicas(to);
        }
    }

    public Allocator(StorePool pool, RangeDescriptor range, SpanConfig config) {
        this.pool = pool;
        this.range = range;
        this.config = config;
        this.members = pool.of(range);
    }

    /**
     * The voters that a range needs: those that are wanted, or with fewer nodes the largest odd
     * number that they allow. Source: CockroachDB {@code GetNeededVoters}.
     */
    public static int neededVoters(int wanted, int nodes) {
        if (nodes >= wanted) {
            return wanted;
        }
        return nodes % 2 == 1 ? nodes : nodes - 1;
    }

    // ---- repairs

    /** Whether a replica is on a node that is dead or leaves the cluster. */
    public boolean hasReplicaToReplace() {
        return members.stream().anyMatch(StoreDescriptor::isDeadOrLeaving);
    }

    /** Whether the range is not as its configuration says, be there a {@link #repair} or not. */
    public boolean needsRepair() {
        return hasReplicaToReplace()
                || lacksVoter()
                || hasSurplus()
                || fit(members).unmet() > 0;
    }

    /**
     * The most urgent change that is possible, for a range that is not amid one.
     *
     * @param holder the leaseholder, which is removed last
     * @param tried nodes that were to get a replica, once for each attempt that failed
     */
    public Optional<ReplicaChange> repair(NodeId holder, List<NodeId> tried) {

        if (hasSurplus()) {
            return Optional.of(
                    new ReplicaChange(Optional.empty(), Optional.of(leastNeeded(holder))));
        }
        // Those that still vote come last.
        for (StoreDescriptor gone : members.stream()
                .filter(StoreDescriptor::isDeadOrLeaving)
                .sorted(Comparator.comparing(StoreDescriptor::isLive))
                .toList()) {
            Optional<NodeId> target = target(without(gone), tried);
            if (target.isPresent() || isSpared(gone)) {
                return Optional.of(new ReplicaChange(target, Optional.of(gone.node())));
            }
        }
        Optional<NodeId> added = lacksVoter() ? target(members, tried) : Optional.empty();
        if (added.isPresent()) {
            return Optional.of(new ReplicaChange(added, Optional.empty()));
        }

        long unmet = fit(members).unmet();
        return unmet == 0
                ? Optional.empty()
                : swaps().stream()
                        .filter(swap -> swap.fit().unmet() < unmet)
                        .min(Comparator.comparing(Swap::fit)
                                .thenComparing(swap -> swap.from().isAvailable())
                                .thenComparingInt(swap ->
                                        Collections.frequency(tried, swap.to().node()))
                                .thenComparing(swap -> swap.from().node().equals(holder))
                                .thenComparingInt(swap -> -swap.gap()))
                        .map(Swap::change);
    }

    /**
     * An odd number grows only as far as nodes are available, so that it is not left even. Source:
     * CockroachDB {@code CheckAvoidsFragileQuorum}.
     */
    private boolean lacksVoter() {
        boolean isEven = members.size() % 2 == 0;
        long nodes = pool.staying().stream()
                .map(pool::store)
                .filter(store -> isEven || store.isAvailable())
                .filter(store -> range.isOn(store.node()) || isAllowed(store))
                .count();
        return members.size() < neededVoters(config.numReplicas(), (int) nodes);
    }

    /** The configuration wants fewer voters, or nodes have left the range an even number. */
    private boolean hasSurplus() {
        int needed = Math.max(
                Math.min(config.numReplicas(), RangeDescriptor.VOTERS_MIN),
                neededVoters(config.numReplicas(), pool.staying().size()));
        return members.size() > needed
                && members.stream().allMatch(store -> pool.staying().contains(store.node()));
    }

    /**
     * A voter that is down, since the quorum may need a suspect one; then another unavailable one,
     * then the one without which the range fits best, then the fullest.
     */
    private NodeId leastNeeded(NodeId holder) {
        return members.stream()
                .min(Comparator.<StoreDescriptor, Boolean>comparing(
                                store -> store.isLive() && store.isConnected()
                                        || store.node().equals(holder))
                        .thenComparing(
                                store -> store.isAvailable() || store.node().equals(holder))
                        .thenComparingLong(store -> fit(without(store)).unmet())
                        .thenComparingInt(store -> leaseRank(without(store)))
                        .thenComparing(store -> store.node().equals(holder))
                        .thenComparing(store -> fit(without(store)))
                        .thenComparingInt(store -> -replicas(store))
                        .thenComparing(StoreDescriptor::node))
                .orElseThrow()
                .node();
    }

    /**
     * Whether the range goes on without the replica of a node that leaves, as no other could ever
     * take it, or the others are as many as it needs with the nodes that stay. Those that stay need
     * a quorum that is live. Source: CockroachDB {@code GetNeededVoters}.
     */
    private boolean isSpared(StoreDescriptor leaving) {
        List<NodeId> staying = pool.staying();
        List<StoreDescriptor> others = without(leaving);
        long live = others.stream().filter(StoreDescriptor::isLive).count();
        boolean areAllTaken =
                others.stream().map(StoreDescriptor::node).toList().containsAll(staying);
        return !staying.contains(leaving.node())
                && (areAllTaken
                        || others.size() >= neededVoters(config.numReplicas(), staying.size()))
                && staying.size() >= RangeDescriptor.VOTERS_MIN
                && 2 * live > others.size();
    }

    /**
     * The best store beside those that are kept: by fit, then one with a connection, the one that
     * was tried least, the emptiest, the lowest id.
     */
    private Optional<NodeId> target(List<StoreDescriptor> kept, List<NodeId> tried) {
        return candidates().stream()
                .min(Comparator.<StoreDescriptor, Fit>comparing(store -> fit(with(kept, store)))
                        .thenComparing(store -> !store.isConnected())
                        .thenComparingInt(store -> Collections.frequency(tried, store.node()))
                        .thenComparingInt(Allocator::replicas))
                .map(StoreDescriptor::node);
    }

    // ---- optional moves

    /**
     * A move that spreads the replicas over more localities, or evens out replica counts.
     *
     * @param threshold the share by which a store's count may differ from the mean
     */
    public Optional<ReplicaChange> rebalance(double threshold) {
        Fit present = fit(members);
        List<Swap> swaps = optionalSwaps();
        List<Swap> equal =
                swaps.stream().filter(swap -> swap.fit().equals(present)).toList();
        return swaps.stream()
                .filter(swap ->
                        swap.fit().compareTo(present) < 0 || isUneven(swap, equal, threshold))
                .min(Comparator.comparing(Swap::fit).thenComparingInt(swap -> -swap.gap()))
                .map(Swap::change);
    }

    /**
     * Whether the source is overfull, or is above the mean while the target is underfull. The mean
     * is that of the stores which could have this replica without a loss of fit.
     */
    private static boolean isUneven(Swap swap, List<Swap> equal, double threshold) {
        if (swap.gap() < 2) {
            return false;
        }
        List<StoreDescriptor> comparable = new ArrayList<>(List.of(swap.from()));
        equal.stream()
                .filter(other -> other.from().node().equals(swap.from().node()))
                .forEach(other -> comparable.add(other.to()));
        if (comparable.stream().anyMatch(store -> store.replicas().isEmpty())) {
            return false;
        }
        double mean =
                comparable.stream().mapToInt(Allocator::replicas).average().orElseThrow();
        return Balance.isUneven(
                replicas(swap.from()),
                replicas(swap.to()),
                mean,
                Math.max(mean * threshold, EXCESS_REPLICAS_MIN));
    }

    /**
     * A move towards a random placement that fits no worse.
     *
     * @param rank orders the nodes at random. With the same order the moves end, whichever
     *     leaseholder makes them
     */
    public Optional<ReplicaChange> scatter(ToLongFunction<NodeId> rank) {
        Fit present = fit(members);
        return optionalSwaps().stream()
                .filter(swap -> swap.fit().compareTo(present) < 0
                        || rank.applyAsLong(swap.to().node())
                                < rank.applyAsLong(swap.from().node()))
                .min(Comparator.comparing(Swap::fit)
                        .thenComparingLong(swap -> rank.applyAsLong(swap.to().node()))
                        .thenComparing(
                                swap -> rank.applyAsLong(swap.from().node()),
                                Comparator.reverseOrder()))
                .map(Swap::change);
    }

    /**
     * Moves a follower's replica to the least loaded node that could take the lease afterwards.
     *
     * @param holder the leaseholder, whose replica stays
     */
    public Optional<ReplicaChange> towardsLessLoad(NodeId holder, ToDoubleFunction<NodeId> load) {
        int bestRank = leaseRank(members);
        return optionalSwaps().stream()
                .filter(swap -> !swap.from().node().equals(holder)
                        && leaseRank(List.of(swap.to())) <= bestRank)
                .min(Comparator.<Swap>comparingDouble(
                                swap -> load.applyAsDouble(swap.to().node()))
                        .thenComparing(Swap::fit)
                        .thenComparingDouble(
                                swap -> -load.applyAsDouble(swap.from().node())))
                .map(Swap::change);
    }

    /** Swaps that cost neither fit nor a lease preference. A range with any trouble makes none. */
    private List<Swap> optionalSwaps() {
        if (range.isChanging() || !members.stream().allMatch(StoreDescriptor::isAvailable)) {
            return List.of();
        }
        Fit present = fit(members);
        int leaseRank = leaseRank(members);
        return swaps().stream()
                .filter(swap -> swap.fit().compareTo(present) <= 0
                        && leaseRank(with(without(swap.from()), swap.to())) <= leaseRank)
                .toList();
    }

    // ---- parts

    private List<Swap> swaps() {
        List<StoreDescriptor> targets =
                candidates().stream().filter(StoreDescriptor::isAvailable).toList();
        List<Swap> swaps = new ArrayList<>();
        for (StoreDescriptor from : members) {
            List<StoreDescriptor> kept = without(from);
            targets.forEach(to -> swaps.add(new Swap(from, to, fit(with(kept, to)))));
        }
        return swaps;
    }

    /** The live stores that have no replica and may have one, by id. */
    private List<StoreDescriptor> candidates() {
        return pool.stores().values().stream()
                .filter(store -> store.state() == NodeState.LIVE && !range.isOn(store.node()))
                .filter(this::isAllowed)
                .toList();
    }

    /**
     * A range stays short of replicas rather than use a store that its constraints exclude. Source:
     * CockroachDB {@code allocateConstraintsCheck}.
     */
    private boolean isAllowed(StoreDescriptor store) {
        long counted = config.countedReplicas();
        return config.constraints().isEmpty()
                || (counted > 0 && counted < config.numReplicas())
                || config.constraints().stream().anyMatch(store::satisfies);
    }

    private Fit fit(List<StoreDescriptor> stores) {
        return Fit.of(stores, config);
    }

    private int leaseRank(List<StoreDescriptor> stores) {
        return LeaseAllocator.bestRank(stores, config);
    }

    private List<StoreDescriptor> without(StoreDescriptor gone) {
        return members.stream()
                .filter(store -> !store.node().equals(gone.node()))
                .toList();
    }

    private static List<StoreDescriptor> with(List<StoreDescriptor> stores, StoreDescriptor more) {
        List<StoreDescriptor> all = new ArrayList<>(stores);
        all.add(more);
        return all;
    }

    private static int replicas(StoreDescriptor store) {
        return store.replicas().orElse(0);
    }
}
