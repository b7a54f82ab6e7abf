package io.biplane.kvserver.store;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.address.Locality;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kvserver.bootstrap.SpanConfigs;
import io.biplane.kvserver.change.NodeState;
import io.biplane.kvserver.liveness.LivenessView;
import io.biplane.kvserver.replica.Replica;
import io.biplane.kvserver.replica.ReplicaStatus;
import io.biplane.settings.kv.KvConfig;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Replaces replicas on nodes that are dead by liveness or leave the cluster, adds those that a
 * range lacks, takes away one that makes their number even, and finishes membership changes left
 * half done, for the ranges whose lease and leadership are here; one range at a time. Source:
 * CockroachDB {@code replicate_queue.go}.
 */
final class ReplicateQueue implements StoreQueue {
    /**
     * A range holds up the others for so long at most. Source: CockroachDB
     * {@code kv.queue.process.guaranteed_time_budget}.
     */
    private static final long TURN_NANOS = 60_000_000_000L;

    /**
     * A node that begins to leave, or that a repair waits for, is seen to within so long. Our
     * choice.
     */
    private static final long NOTICE_NANOS = 1_000_000_000L;

    private final StoreSetup setup;
    private final Replicas replicas;
    /** Ranges whose change came to nothing, and when they are tried again. */
    private final TreeMap<RangeId, Long> pausedUntilNanos = new TreeMap<>();

    /** Ranges whose turn has run out, in that order: they come behind all others. */
    private final Set<RangeId> overdue = new LinkedHashSet<>();

    /** Nodes that were to get a replica of a range, once for each try, until it is repaired. */
    private final TreeMap<RangeId, List<NodeId>> tried = new TreeMap<>();

    /** The one range whose replicas are being changed; the next waits for its end. */
    private Optional<Order> underWay = Optional.empty();
    /** When the ranges are looked through next; {@code Long.MAX_VALUE} before the first start. */
    private long dueNanos = Long.MAX_VALUE;

    private record Order(RangeId range, long sinceNanos) {}

    private record Repair(RangeId range, Replica.ChangeReplicas change) {}

    ReplicateQueue(StoreSetup setup, Replicas replicas) {
        this.setup = setup;
        this.replicas = replicas;
    }

    private KvConfig config() {
        return setup.settings().config();
    }

    /** Sets the first look of this process. */
    void begin(long nowNanos) {
        long periodNanos = config().replication().queueIntervalNanos();
        dueNanos = nowNanos + setup.services().firstRoundNanos("replicate-queue", periodNanos);
    }

    private void schedule(long nowNanos) {
        dueNanos = nowNanos + config().replication().queueIntervalNanos();
    }

    @Override
    public long dueNanos() {
        return dueNanos;
    }

    /**
     * A change has ended: the next one may begin. One that came to nothing is not tried again at
     * once.
     */
    void onEnded(RangeId range, boolean isDone, long nowNanos) {
        overdue.remove(range);
        if (underWay.map(Order::range).equals(Optional.of(range))) {
            if (!isDone) {
                pausedUntilNanos.put(range, nowNanos + config().replication().queueIntervalNanos());
            }
            underWay = Optional.empty();
            dueNanos = nowNanos;
        }
    }

    /** Looks soon. Source: CockroachDB {@code makeOnNodeDecommissioningCallback}, at once. */
    void onNodeLeaves(long nowNanos) {
        lookSoon(nowNanos);
    }

    private void lookSoon(long nowNanos) {
        dueNanos = Math.min(dueNanos, nowNanos + NOTICE_NANOS);
    }

    /**
     * Looks at once, and says so, if a range that needs a repair has just come here: who is to
     * leave one hands lease and leadership on, and leaves the steps that are left to their next
     * holder. To be asked before the store takes the status.
     */
    boolean wakes(ReplicaStatus status, long nowNanos) {
        if (!status.holdsLease() || !status.isLeader() || underWay.isPresent()) {
            return false;
        }
        Hosted before = replicas.byRange().get(status.range());
        boolean hasCome = before != null
                && !(before.holdsLease() && before.isLeader())
                && status.descriptor().filter(this::needsRepair).isPresent();
        if (hasCome) {
            dueNanos = nowNanos;
        }
        return hasCome;
    }

    private boolean needsRepair(RangeDescriptor descriptor) {
        LivenessView liveness = setup.views().liveness().current();
        return descriptor.isChanging()
                || isEven(descriptor)
                        && (lacks(descriptor, liveness) || hasSurplus(descriptor, liveness))
                || !toReplace(descriptor, liveness).isEmpty();
    }

    /** Such a group bears no more failures than a smaller one, and has more nodes that may fail. */
    private static boolean isEven(RangeDescriptor descriptor) {
        return descriptor.replicas().size() % 2 == 0;
    }

    private int needed(RangeDescriptor descriptor, List<NodeId> nodes) {
        return setup.settings().spans().neededVoters(descriptor, nodes.size());
    }

    /**
     * Repairs, and has replicas that know no leader ask whether they still belong to their ranges.
     */
    @Override
    public void run(long nowNanos) {
        schedule(nowNanos);
        scan(nowNanos);
        replicas.checkMemberships();
    }

    /** Orders the most urgent repair; of equal ones, that whose turn it is. */
    private void scan(long nowNanos) {
        pausedUntilNanos.values().removeIf(until -> until <= nowNanos);
        if (underWay.filter(order -> nowNanos - order.sinceNanos() < TURN_NANOS).isPresent()) {
            return;
        }
        underWay.map(Order::range).ifPresent(range -> {
            overdue.remove(range);
            overdue.add(range);
        });
        overdue.retainAll(replicas.byRange().keySet());
        tried.keySet().retainAll(replicas.byRange().keySet());
        List<RangeId> inTurn = new ArrayList<>(replicas.byRange().keySet());
        inTurn.removeAll(overdue);
        inTurn.addAll(overdue);
        LivenessView liveness = setup.views().liveness().current();
        TreeMap<NodeId, Integer> counts = replicas.replicaCounts();
        List<Repair> repairs = new ArrayList<>();
        for (RangeId range : inTurn) {
            Hosted hosted = replicas.byRange().get(range);
            if (!hosted.holdsLease()
                    || !hosted.isLeader()
                    || hosted.descriptor().isEmpty()
                    || pausedUntilNanos.containsKey(range)) {
                continue;
            }
            RangeDescriptor descriptor = hosted.descriptor().get();
            Optional<Replica.ChangeReplicas> repair = repair(descriptor, liveness, counts);
            if (repair.isPresent()) {
                repairs.add(new Repair(range, repair.get()));
                continue;
            }
            tried.remove(range);
            if (needsRepair(descriptor)) {
                lookSoon(nowNanos); // for a node to join or come back, as from a purgatory
            }
        }
        repairs.stream()
                .min(urgency(liveness))
                .ifPresent(first -> order(first.range(), first.change(), nowNanos));
    }

    /**
     * A repair whose new replica is to be on a node without a connection comes behind all others. A
     * replica that still votes can wait for those that do not. Source: CockroachDB
     * {@code AllocatorAction.Priority}.
     */
    private Comparator<Repair> urgency(LivenessView liveness) {
        return Comparator.<Repair, Boolean>comparing(
                        repair -> !repair.change().add().map(setup::isConnected).orElse(true))
                .thenComparing(repair -> overdue.contains(repair.range()))
                .thenComparing(repair -> !overdue.contains(repair.range())
                        && repair.change()
                                .remove()
                                .filter(node -> isLive(liveness, node))
                                .isPresent());
    }

    private void order(RangeId range, Replica.ChangeReplicas repair, long nowNanos) {
        underWay = Optional.of(new Order(range, nowNanos));
        repair.add()
                .ifPresent(node ->
                        tried.computeIfAbsent(range, first -> new ArrayList<>()).add(node));
        replicas.byRange().get(range).ref().tell(repair);
    }

    private Optional<Replica.ChangeReplicas> repair(
            RangeDescriptor descriptor, LivenessView liveness, TreeMap<NodeId, Integer> counts) {
        if (descriptor.isChanging()) {
            return Optional.of(new Replica.ChangeReplicas(Optional.empty(), Optional.empty()));
        }
        for (NodeId node : toReplace(descriptor, liveness)) {
            Optional<NodeId> target = target(descriptor, Optional.of(node), liveness, counts);
            if (target.isPresent() || isSpared(descriptor, node, liveness)) {
                return Optional.of(new Replica.ChangeReplicas(target, Optional.of(node)));
            }
        }
        if (lacks(descriptor, liveness)) {
            return target(descriptor, Optional.empty(), liveness, counts)
                    .map(node -> new Replica.ChangeReplicas(Optional.of(node), Optional.empty()));
        }
        return Optional.of(descriptor)
                .filter(range -> hasSurplus(range, liveness))
                .flatMap(range -> leastNeeded(range, liveness, counts))
                .map(node -> new Replica.ChangeReplicas(Optional.empty(), Optional.of(node)));
    }

    /**
     * Whether a range is to get a voter. An odd number grows only as far as nodes are there at
     * present, so that it is not left even. Source: CockroachDB {@code CheckAvoidsFragileQuorum}.
     */
    private boolean lacks(RangeDescriptor descriptor, LivenessView liveness) {
        List<NodeId> nodes = liveness.active().stream()
                .filter(node -> isEven(descriptor) || isThere(liveness, node))
                .toList();
        return descriptor.replicas().size() < needed(descriptor, nodes);
    }

    /** A node whose machine was wiped is live by its record for some seconds more. */
    private boolean isThere(LivenessView liveness, NodeId node) {
        return state(liveness, node) == NodeState.LIVE
                && (node.equals(setup.self()) || setup.isConnected(node));
    }

    /** Whether nodes have left a range an even number of voters, of which it needs one less. */
    private boolean hasSurplus(RangeDescriptor descriptor, LivenessView liveness) {
        List<NodeId> staying = liveness.active();
        return isEven(descriptor)
                && descriptor.replicas().size()
                        > Math.max(RangeDescriptor.VOTERS_MIN, needed(descriptor, staying))
                && descriptor.replicas().stream()
                        .allMatch(replica -> staying.contains(replica.node()));
    }

    /**
     * Another voter than this one: one that is not there, then the one that has the most in common
     * with the others' places, then the fullest, then the lowest id.
     */
    private Optional<NodeId> leastNeeded(
            RangeDescriptor descriptor, LivenessView liveness, TreeMap<NodeId, Integer> counts) {
        return descriptor.replicas().stream()
                .map(ReplicaDescriptor::node)
                .filter(node -> !node.equals(setup.self()))
                .sorted()
                .max(Comparator.<NodeId, Boolean>comparing(node -> !isThere(liveness, node))
                        .thenComparingLong(node ->
                                place(node).tiersSharedWith(places(descriptor, Optional.of(node))))
                        .thenComparingInt(node -> counts.getOrDefault(node, 0)));
    }

    private List<Locality> places(RangeDescriptor descriptor, Optional<NodeId> without) {
        return descriptor.replicas().stream()
                .map(ReplicaDescriptor::node)
                .filter(node -> !without.equals(Optional.of(node)))
                .map(this::place)
                .toList();
    }

    /** The living nodes that have no replica of a range, by id. */
    private List<NodeId> free(RangeDescriptor descriptor, LivenessView liveness) {
        return liveness.records().keySet().stream()
                .filter(node -> !descriptor.isOn(node) && state(liveness, node) == NodeState.LIVE)
                .toList();
    }

    /** The nodes of a range that are dead or leave; those that still vote come last. */
    private List<NodeId> toReplace(RangeDescriptor descriptor, LivenessView liveness) {
        List<NodeId> nodes = new ArrayList<>();
        for (ReplicaDescriptor replica : descriptor.replicas()) {
            NodeState state = state(liveness, replica.node());
            if (state == NodeState.DEAD
                    || state == NodeState.DECOMMISSIONING
                    || state == NodeState.DECOMMISSIONED) {
                nodes.add(replica.node());
            }
        }
        nodes.sort(Comparator.comparing(node -> isLive(liveness, node)));
        return nodes;
    }

    private boolean isLive(LivenessView liveness, NodeId node) {
        return liveness.isLive(node, setup.views().clock().peek());
    }

    /**
     * Whether a range goes on without the replica of a node that leaves, as no other could ever
     * take it, or the others are as many as it needs with the nodes that stay. Those that stay need
     * a quorum that is live. Source: CockroachDB {@code GetNeededVoters}.
     */
    private boolean isSpared(RangeDescriptor descriptor, NodeId leaving, LivenessView liveness) {
        List<NodeId> staying = liveness.active();
        List<NodeId> others = descriptor.replicas().stream()
                .map(ReplicaDescriptor::node)
                .filter(node -> !node.equals(leaving))
                .toList();
        long live = others.stream().filter(node -> isLive(liveness, node)).count();
        int neededMax = SpanConfigs.mostVoters(staying.size());
        return !staying.contains(leaving)
                && (others.containsAll(staying) || others.size() >= neededMax)
                && staying.size() >= RangeDescriptor.VOTERS_MIN
                && 2 * live > others.size();
    }

    private NodeState state(LivenessView liveness, NodeId node) {
        Timestamp now = setup.views().clock().peek();
        return liveness.state(node, now, setup.views().settings());
    }

    /**
     * A living node without a replica: where it has the least in common with the others' places,
     * then one that this node has a connection with, then the one that was tried least, then the
     * emptiest, then the lowest id.
     */
    private Optional<NodeId> target(
            RangeDescriptor descriptor,
            Optional<NodeId> leaving,
            LivenessView liveness,
            TreeMap<NodeId, Integer> counts) {
        List<Locality> taken = places(descriptor, leaving);
        List<NodeId> failed = tried.getOrDefault(descriptor.id(), List.of());
        Optional<NodeId> best = Optional.empty();
        long bestScore = Long.MAX_VALUE;
        for (NodeId node : free(descriptor, liveness)) {
            long score = (place(node).tiersSharedWith(taken) << 48)
                    + (setup.isConnected(node) ? 0 : 1L << 47)
                    + ((long) Collections.frequency(failed, node) << 24)
                    + counts.getOrDefault(node, 0);
            if (score < bestScore) {
                best = Optional.of(node);
                bestScore = score;
            }
        }
        return best;
    }

    private Locality place(NodeId node) {
        return setup.cluster().nodes().locality(node);
    }
}
