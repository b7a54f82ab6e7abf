package io.biplane.kvserver.store;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kvserver.allocator.Allocator;
import io.biplane.kvserver.allocator.ReplicaChange;
import io.biplane.kvserver.allocator.StorePool;
import io.biplane.kvserver.replica.Replica;
import io.biplane.kvserver.replica.ReplicaStatus;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Changes the replicas of the ranges whose lease and leadership are here, one range at a time. The
 * {@link Allocator} says what a range needs; this class decides when, and which range comes first.
 * Source: CockroachDB {@code replicate_queue.go}.
 *
 * <p>Ranges whose zone sets {@code num_voters} take their places side by side, limited by the
 * snapshots that the store can send. That is our choice: a multi-region schema has a range per
 * index and region, and a run would otherwise spend most of its time on placing them. The replicas
 * of dead and leaving nodes are still replaced one at a time.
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

    /** Ranges that are placed side by side. Our choice. */
    private static final int PLACING_MAX = 32;

    private final StoreSetup setup;
    private final Replicas replicas;
    private final Allocation allocation;

    /** Ranges whose change came to nothing, and when they are tried again. */
    private final TreeMap<RangeId, Long> pausedUntilNanos = new TreeMap<>();

    /** Ranges whose turn has run out, in that order: they come behind all others. */
    private final Set<RangeId> overdue = new LinkedHashSet<>();

    /** Nodes that were to get a replica of a range, once for each try, until it is repaired. */
    private final TreeMap<RangeId, List<NodeId>> tried = new TreeMap<>();

    /** Ranges that are being moved on request; the queue leaves them alone meanwhile. */
    private final Set<RangeId> reserved = new TreeSet<>();

    /** The one range whose replicas are being changed; the next waits for its end. */
    private Optional<Order> underWay = Optional.empty();

    /** The ranges that are being changed beside that one. */
    private final Set<RangeId> placing = new TreeSet<>();

    /** When the ranges are looked through next; {@code Long.MAX_VALUE} before the first start. */
    private long dueNanos = Long.MAX_VALUE;

    /**
     * Non-voters ask all their peers, and the queue runs after each change, so they ask only once
     * per interval.
     */
    private long nonVotersDueNanos;

    private record Order(RangeId range, long sinceNanos) {}

    private record Repair(RangeId range, ReplicaChange change) {}

    ReplicateQueue(StoreSetup setup, Replicas replicas, Allocation allocation) {
        this.setup = setup;
        this.replicas = replicas;
        this.allocation = allocation;
    }

    private long intervalNanos() {
        return setup.settings().config().replication().queueIntervalNanos();
    }

    /** Sets the first look of this process. */
    void begin(long nowNanos) {
        dueNanos = nowNanos + setup.services().firstRoundNanos("replicate-queue", intervalNanos());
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
        if (placing.remove(range)) {
            if (!isDone) {
                pausedUntilNanos.put(range, nowNanos + NOTICE_NANOS);
            }
            dueNanos = nowNanos;
        } else if (isChanging(range)) {
            if (!isDone) {
                pausedUntilNanos.put(range, nowNanos + intervalNanos());
            }
            underWay = Optional.empty();
            dueNanos = nowNanos;
        }
    }

    /** Looks soon. Source: CockroachDB {@code makeOnNodeDecommissioningCallback}, at once. */
    void onNodeLeaves(long nowNanos) {
        lookSoon(nowNanos);
    }

    /** Looks at once, also at the ranges whose last change failed. */
    void onConfigsChanged(long nowNanos) {
        pausedUntilNanos.clear();
        dueNanos = nowNanos;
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
                && (!(before.holdsLease() && before.isLeader()) || isSplitOff(before, status))
                && status.descriptor()
                        .filter(range -> needsRepair(range, allocation.pool()))
                        .isPresent();
        if (hasCome) {
            dueNanos = nowNanos;
        }
        return hasCome;
    }

    /** Whether a split has just left a range with one zone, which sets {@code num_voters}. */
    private boolean isSplitOff(Hosted before, ReplicaStatus status) {
        return !before.descriptor()
                        .map(RangeDescriptor::span)
                        .equals(status.descriptor().map(RangeDescriptor::span))
                && status.descriptor()
                        .filter(range -> isPlacedInParallel(range, allocation::pool))
                        .isPresent();
    }

    private boolean isPlacedInParallel(RangeDescriptor range, Supplier<StorePool> pool) {
        return allocation
                .configs()
                .filter(configs -> configs.of(range).numVoters().isPresent()
                        && !new Allocator(pool.get(), range, configs.of(range))
                                .hasReplicaToReplace())
                .isPresent();
    }

    private boolean needsRepair(RangeDescriptor range, StorePool pool) {
        return range.isChanging()
                || allocation
                        .configs()
                        .filter(configs ->
                                new Allocator(pool, range, configs.of(range)).needsRepair())
                        .isPresent();
    }

    boolean isIdle() {
        return underWay.isEmpty() && placing.isEmpty();
    }

    /** Whether this queue's change of the range is under way. */
    boolean isChanging(RangeId range) {
        return placing.contains(range) || underWay.map(Order::range).equals(Optional.of(range));
    }

    void reserve(RangeId range) {
        reserved.add(range);
    }

    void release(RangeId range) {
        reserved.remove(range);
    }

    /** Begins a change that is no repair, unless the range has to wait. Only while it is idle. */
    boolean offer(RangeId range, ReplicaChange change, long nowNanos) {
        if (mustWait(range)) {
            return false;
        }
        order(range, change, nowNanos);
        return true;
    }

    private boolean mustWait(RangeId range) {
        return pausedUntilNanos.containsKey(range)
                || reserved.contains(range)
                || placing.contains(range);
    }

    /**
     * Repairs, and has replicas that know no leader ask whether they still belong to their ranges.
     */
    @Override
    public void run(long nowNanos) {
        dueNanos = nowNanos + intervalNanos();
        scan(nowNanos);
        boolean withNonVoters = nowNanos >= nonVotersDueNanos;
        if (withNonVoters) {
            nonVotersDueNanos = nowNanos + intervalNanos();
        }
        replicas.checkMemberships(withNonVoters);
    }

    /** Orders the most urgent repair; of equal ones, that whose turn it is. */
    private void scan(long nowNanos) {
        pausedUntilNanos.values().removeIf(until -> until <= nowNanos);
        placing.retainAll(replicas.byRange().keySet());
        StorePool pool = allocation.pool();
        replicas.served().stream()
                .filter(range -> isPlacedInParallel(range, () -> pool))
                .forEach(range -> place(range, pool, nowNanos));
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
        List<Repair> repairs = new ArrayList<>();
        for (RangeId range : inTurn) {
            Optional<RangeDescriptor> served = replicas.byRange().get(range).served();
            if (served.isEmpty()
                    || mustWait(range)
                    || isPlacedInParallel(served.get(), () -> pool)) {
                continue;
            }
            Optional<ReplicaChange> repair = repair(served.get(), pool);
            if (repair.isPresent()) {
                repairs.add(new Repair(range, repair.get()));
                continue;
            }
            tried.remove(range);
            if (needsRepair(served.get(), pool)) {
                lookSoon(nowNanos); // for a node to join or come back, as from a purgatory
            }
        }
        repairs.stream()
                .min(urgency(pool))
                .ifPresent(first -> order(first.range(), first.change(), nowNanos));
    }

    private void place(RangeDescriptor range, StorePool pool, long nowNanos) {
        if (isChanging(range.id()) || placing.size() >= PLACING_MAX) {
            return; // the end of a change brings the next look
        }
        Optional<ReplicaChange> repair =
                mustWait(range.id()) ? Optional.empty() : repair(range, pool);
        if (repair.isPresent()) {
            placing.add(range.id());
            send(range.id(), repair.get());
        } else if (needsRepair(range, pool)) {
            lookSoon(nowNanos);
        } else {
            tried.remove(range.id());
        }
    }

    /** A range that is about to be split waits, since each half may want other replicas. */
    private Optional<ReplicaChange> repair(RangeDescriptor range, StorePool pool) {
        if (range.isChanging()) {
            return Optional.of(ReplicaChange.FINISH);
        }
        return allocation.configs().flatMap(configs -> {
            Allocator allocator = new Allocator(pool, range, configs.of(range));
            return configs.firstBorder(range.span()).isEmpty() || allocator.hasReplicaToReplace()
                    ? allocator.repair(setup.self(), tried.getOrDefault(range.id(), List.of()))
                    : Optional.empty();
        });
    }

    /**
     * A repair whose new replica is to be on a node without a connection comes behind all others. A
     * replica that still votes can wait for those that do not. Source: CockroachDB
     * {@code AllocatorAction.Priority}.
     */
    private Comparator<Repair> urgency(StorePool pool) {
        return Comparator.<Repair, Boolean>comparing(
                        repair -> !repair.change().add().map(setup::isConnected).orElse(true))
                .thenComparing(repair -> overdue.contains(repair.range()))
                .thenComparing(repair -> !overdue.contains(repair.range())
                        && repair.change()
                                .remove()
                                .filter(node -> pool.store(node).isLive())
                                .isPresent());
    }

    private void order(RangeId range, ReplicaChange change, long nowNanos) {
        underWay = Optional.of(new Order(range, nowNanos));
        send(range, change);
    }

    private void send(RangeId range, ReplicaChange change) {
        change.add()
                .ifPresent(node ->
                        tried.computeIfAbsent(range, first -> new ArrayList<>()).add(node));
        replicas.byRange().get(range).ref().tell(new Replica.ChangeReplicas(change));
    }
}
