package io.biplane.kvserver.allocator;

import io.biplane.base.id.NodeId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kvserver.allocator.ReplicaChange.Kind;
import io.biplane.kvserver.change.NodeState;
import io.biplane.settings.zone.Conjunction;
import io.biplane.settings.zone.SpanConfig;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/** Chooses the next change of one range's replicas. */
public final class Allocator {
    /** Source: CockroachDB {@code minRangeRebalanceThreshold}. */
    private static final int EXCESS_REPLICAS_MIN = 2;

    private final StorePool pool;
    private final RangeDescriptor range;
    private final SpanConfig config;
    private final Layout layout;
    private final List<StoreDescriptor> voters;
    private final Fit.Wants ofVoters;
    private final Fit.Wants ofAll;

    /** One replica in the role of another, and how well the range fits then. */
    private record Swap(
            StoreDescriptor from, StoreDescriptor to, Kind kind, Layout after, Fit fit) {
        ReplicaChange change() {
            return new ReplicaChange(Optional.of(to.node()), Optional.of(from.node()), kind);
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
        this.layout = Layout.of(range, pool);
        this.voters = layout.voters();
        this.ofVoters = new Fit.Wants(config.voterConstraints());
        this.ofAll = new Fit.Wants(config.constraints());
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
        return layout.all().stream().anyMatch(StoreDescriptor::isDeadOrLeaving);
    }

    /** Whether the range is not as its configuration says, be there a {@link #repair} or not. */
    public boolean needsRepair() {
        return hasReplicaToReplace()
                || lacksVoter()
                || hasSurplus()
                || lacksNonVoter()
                || hasSurplusNonVoter()
                || !fit(layout).meetsConstraints()
                || !spreadingSwaps().isEmpty();
    }

    /**
     * The most urgent change that is possible, for a range that is not amid one. Voters come first.
     *
     * @param holder the leaseholder, which is removed last
     * @param tried nodes that were to get a replica, once for each attempt that failed
     */
    public Optional<ReplicaChange> repair(NodeId holder, List<NodeId> tried) {
        Fit present = fit(layout);
        return repairVoters(holder, tried)
                .or(() -> present.unmetVoters() == 0
                        ? Optional.empty()
                        : best(
                                swaps(false, fit -> fit.unmetVoters() < present.unmetVoters()),
                                holder,
                                tried))
                .or(() -> repairNonVoters(tried))
                .or(() -> present.meetsConstraints()
                        ? Optional.empty()
                        : best(
                                swaps(true, fit -> Fit.BY_CONSTRAINTS.compare(fit, present) < 0),
                                holder,
                                tried))
                .or(() -> best(spreadingSwaps(), holder, tried));
    }

    private Optional<ReplicaChange> repairVoters(NodeId holder, List<NodeId> tried) {
        if (hasSurplus()) {
            StoreDescriptor spare = leastNeeded(holder);
            return Optional.of(new ReplicaChange(
                    Optional.empty(),
                    Optional.of(spare.node()),
                    mayDemote(spare) ? Kind.DEMOTION : Kind.VOTER));
        }
        // Those that still vote come last.
        for (StoreDescriptor gone : voters.stream()
                .filter(StoreDescriptor::isDeadOrLeaving)
                .sorted(Comparator.comparing(StoreDescriptor::isLive))
                .toList()) {
            Optional<NodeId> target =
                    target(voterCandidates(), layout.without(gone)::withVoter, tried);
            if (target.isPresent() || isSpared(gone)) {
                return Optional.of(new ReplicaChange(target, Optional.of(gone.node())));
            }
        }
        return lacksVoter()
                ? target(voterCandidates(), layout::withVoter, tried)
                        .map(node -> new ReplicaChange(Optional.of(node), Optional.empty()))
                : Optional.empty();
    }

    private Optional<ReplicaChange> repairNonVoters(List<NodeId> tried) {
        if (hasSurplusNonVoter()) {
            Optional<NodeId> spare = layout.nonVoters().stream()
                    .min(Comparator.comparing(StoreDescriptor::isAvailable)
                            .thenComparing(store -> fit(layout.without(store)))
                            .thenComparingInt(store -> -replicas(store)))
                    .map(StoreDescriptor::node);
            return Optional.of(new ReplicaChange(Optional.empty(), spare, Kind.NON_VOTER));
        }
        for (StoreDescriptor gone : layout.nonVoters()) {
            if (gone.isDeadOrLeaving()) {
                Optional<NodeId> target =
                        target(nonVoterCandidates(), layout.without(gone)::withNonVoter, tried);
                boolean isSpared = !pool.staying().contains(gone.node())
                        && pool.staying().stream().allMatch(range::isOn);
                if (target.isPresent() || isSpared) {
                    return Optional.of(
                            new ReplicaChange(target, Optional.of(gone.node()), Kind.NON_VOTER));
                }
            }
        }
        return lacksNonVoter()
                ? target(nonVoterCandidates(), layout::withNonVoter, tried)
                        .map(node -> new ReplicaChange(
                                Optional.of(node), Optional.empty(), Kind.NON_VOTER))
                : Optional.empty();
    }

    private Optional<ReplicaChange> best(List<Swap> swaps, NodeId holder, List<NodeId> tried) {
        return swaps.stream()
                .min(Comparator.comparing(Swap::fit)
                        .thenComparing(swap -> swap.from().isAvailable())
                        .thenComparingInt(
                                swap -> Collections.frequency(tried, swap.to().node()))
                        .thenComparing(swap -> swap.from().node().equals(holder))
                        .thenComparingInt(swap -> -swap.gap()))
                .map(Swap::change);
    }

    /**
     * Swaps that spread the voters further. A zone with {@code num_voters} relies on that to
     * survive a region, so they do not wait for the store's turn at rebalancing.
     */
    private List<Swap> spreadingSwaps() {
        if (config.numVoters().isEmpty()) {
            return List.of();
        }
        Fit present = fit(layout);
        return optionalSwaps().stream()
                .filter(swap -> Fit.BY_SURVIVAL.compare(swap.fit(), present) < 0)
                .toList();
    }

    private boolean lacksNonVoter() {
        return layout.nonVoters().size() < config.nonVoters()
                && pool.staying().stream()
                        .anyMatch(node -> !range.isOn(node) && isAllowed(pool.store(node)));
    }

    private boolean hasSurplusNonVoter() {
        return layout.nonVoters().size() > config.nonVoters();
    }

    /** Whether a voter that gives up its vote can be one of the non-voters that are missing. */
    private boolean mayDemote(StoreDescriptor voter) {
        return layout.nonVoters().size() < config.nonVoters()
                && voter.isAvailable()
                && isAllowed(voter);
    }

    /**
     * An odd number grows only as far as nodes are available, so that it is not left even. Source:
     * CockroachDB {@code CheckAvoidsFragileQuorum}.
     */
    private boolean lacksVoter() {
        boolean isEven = voters.size() % 2 == 0;
        long nodes = pool.staying().stream()
                .map(pool::store)
                .filter(store -> isEven || store.isAvailable())
                .filter(store -> range.hasVoterOn(store.node()) || mayVote(store))
                .count();
        return voters.size() < neededVoters(config.voters(), (int) nodes);
    }

    /** The configuration wants fewer voters, or nodes have left the range an even number. */
    private boolean hasSurplus() {
        int needed = Math.max(
                Math.min(config.voters(), RangeDescriptor.VOTERS_MIN),
                neededVoters(config.voters(), pool.staying().size()));
        return voters.size() > needed
                && voters.stream().allMatch(store -> pool.staying().contains(store.node()));
    }

    /**
     * A voter that is down, since the quorum may need a suspect one; then another unavailable one,
     * then the one without which the range fits best, then the fullest.
     */
    private StoreDescriptor leastNeeded(NodeId holder) {
        return voters.stream()
                .min(Comparator.<StoreDescriptor, Boolean>comparing(
                                store -> store.isLive() && store.isConnected()
                                        || store.node().equals(holder))
                        .thenComparing(
                                store -> store.isAvailable() || store.node().equals(holder))
                        .thenComparing(store -> fit(layout.without(store)), Fit.BY_CONSTRAINTS)
                        .thenComparingInt(
                                store -> leaseRank(layout.without(store).voters()))
                        .thenComparing(store -> store.node().equals(holder))
                        .thenComparing(store -> fit(layout.without(store)))
                        .thenComparingInt(store -> -replicas(store))
                        .thenComparing(StoreDescriptor::node))
                .orElseThrow();
    }

    /**
     * Whether the range goes on without the replica of a node that leaves, as no other could ever
     * take it, or the others are as many as it needs with the nodes that stay. Those that stay need
     * a quorum that is live. Source: CockroachDB {@code GetNeededVoters}.
     */
    private boolean isSpared(StoreDescriptor leaving) {
        List<NodeId> staying = pool.staying();
        List<StoreDescriptor> others = layout.without(leaving).voters();
        long live = others.stream().filter(StoreDescriptor::isLive).count();
        boolean areAllTaken =
                others.stream().map(StoreDescriptor::node).toList().containsAll(staying);
        return !staying.contains(leaving.node())
                && (areAllTaken || others.size() >= neededVoters(config.voters(), staying.size()))
                && staying.size() >= RangeDescriptor.VOTERS_MIN
                && 2 * live > others.size();
    }

    /**
     * The best candidate: by fit, then one with a connection, the one that was tried least, the
     * emptiest, the lowest id.
     */
    private Optional<NodeId> target(
            List<StoreDescriptor> candidates,
            Function<StoreDescriptor, Layout> with,
            List<NodeId> tried) {
        return candidates.stream()
                .min(Comparator.<StoreDescriptor, Fit>comparing(store -> fit(with.apply(store)))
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
        Fit present = fit(layout);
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
        Fit present = fit(layout);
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
        int bestRank = leaseRank(voters);
        return optionalSwaps().stream()
                .filter(swap -> swap.kind() == Kind.VOTER
                        && !swap.from().node().equals(holder)
                        && leaseRank(List.of(swap.to())) <= bestRank)
                .min(Comparator.<Swap>comparingDouble(
                                swap -> load.applyAsDouble(swap.to().node()))
                        .thenComparing(Swap::fit)
                        .thenComparingDouble(
                                swap -> -load.applyAsDouble(swap.from().node())))
                .map(Swap::change);
    }

    /**
     * Swaps that cost neither fit nor a lease preference. A demotion evens out no counts, so it has
     * to improve the fit. A range with any trouble makes none.
     */
    private List<Swap> optionalSwaps() {
        if (range.isChanging() || !layout.all().stream().allMatch(StoreDescriptor::isAvailable)) {
            return List.of();
        }
        Fit present = fit(layout);
        int leaseRank = leaseRank(voters);
        return swaps(true, fit -> fit.compareTo(present) <= 0).stream()
                .filter(swap -> leaseRank(swap.after().voters()) <= leaseRank)
                .filter(swap -> swap.kind() != Kind.DEMOTION || swap.fit().compareTo(present) < 0)
                .toList();
    }

    // ---- parts

    /** @param ofNonVoters whether non-voters may move too */
    private List<Swap> swaps(boolean ofNonVoters, Predicate<Fit> isWanted) {
        List<Swap> swaps = new ArrayList<>();
        List<StoreDescriptor> targets = voterCandidates();
        for (StoreDescriptor from : voters) {
            for (StoreDescriptor to : targets) {
                boolean isPromotion = range.isOn(to.node());
                // A voter that is down is not kept, and the promoted non-voter is replaced later.
                boolean exchanges = isPromotion && from.isAvailable() && isAllowed(from);
                if (!exchanges) {
                    swaps.add(swap(from, to, Kind.VOTER));
                }
                if (exchanges || mayDemote(from)) {
                    swaps.add(swap(from, to, Kind.DEMOTION));
                }
            }
        }
        List<StoreDescriptor> others =
                ofNonVoters && !layout.nonVoters().isEmpty() ? nonVoterCandidates() : List.of();
        for (StoreDescriptor from : layout.nonVoters()) {
            others.forEach(to -> swaps.add(swap(from, to, Kind.NON_VOTER)));
        }
        swaps.removeIf(swap -> !swap.to().isAvailable() || !isWanted.test(swap.fit()));
        return swaps;
    }

    private Swap swap(StoreDescriptor from, StoreDescriptor to, Kind kind) {
        Layout after = switch (kind) {
            case VOTER -> layout.without(from).withVoter(to);
            case DEMOTION -> layout.withNonVoter(from).withVoter(to);
            case NON_VOTER -> layout.without(from).withNonVoter(to);
        };
        return new Swap(from, to, kind, after, fit(after));
    }

    /** The live stores that may have a voter and have none, by id. Non-voters are among them. */
    private List<StoreDescriptor> voterCandidates() {
        return pool.stores().values().stream()
                .filter(store -> store.state() == NodeState.LIVE && mayVote(store))
                .filter(store -> !range.isOn(store.node()) || range.hasNonVoterOn(store.node()))
                .toList();
    }

    /** The live stores that have no replica and may have one, by id. */
    private List<StoreDescriptor> nonVoterCandidates() {
        return pool.stores().values().stream()
                .filter(store -> store.state() == NodeState.LIVE && !range.isOn(store.node()))
                .filter(this::isAllowed)
                .toList();
    }

    private boolean isAllowed(StoreDescriptor store) {
        return allows(config.constraints(), config.countedReplicas(), config.numReplicas(), store);
    }

    private boolean mayVote(StoreDescriptor store) {
        return isAllowed(store)
                && allows(
                        config.voterConstraints(), config.countedVoters(), config.voters(), store);
    }

    /**
     * A range stays short of replicas rather than use a store that its constraints exclude. Source:
     * CockroachDB {@code allocateConstraintsCheck}.
     */
    private static boolean allows(
            List<Conjunction> constraints, long counted, int wanted, StoreDescriptor store) {
        return constraints.isEmpty()
                || (counted > 0 && counted < wanted)
                || constraints.stream().anyMatch(store::satisfies);
    }

    private Fit fit(Layout candidate) {
        return Fit.of(candidate, ofVoters, ofAll);
    }

    private int leaseRank(List<StoreDescriptor> stores) {
        return LeaseAllocator.bestRank(stores, config);
    }

    private static int replicas(StoreDescriptor store) {
        return store.replicas().orElse(0);
    }
}
