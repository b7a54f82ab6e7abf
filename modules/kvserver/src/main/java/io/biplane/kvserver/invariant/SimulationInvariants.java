package io.biplane.kvserver.invariant;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.invariant.Invariant;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.Lease;
import io.biplane.kv.api.LeaseKind;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kv.keys.KeyPrinter;
import io.biplane.kvserver.apply.AppliedEntry;
import io.biplane.kvserver.apply.ApplyOutcome;
import io.biplane.kvserver.apply.RangeState;
import io.biplane.kvserver.command.ProposalId;
import io.biplane.kvserver.command.ReplicatedCommand;
import io.biplane.kvserver.command.Trigger;
import io.biplane.kvserver.liveness.LivenessView;
import io.biplane.kvserver.liveness.StoreLiveness;
import io.biplane.kvserver.liveness.SupportView;
import io.biplane.kvserver.replica.ReplicaObserver;
import io.biplane.kvserver.spanconfig.SpanConfigs;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.port.RaftObserver;
import io.biplane.storage.engine.Version;
import io.biplane.storage.engine.WriteBatch;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Watches all replicas of one simulation; throws {@link InvariantViolation} at the event that
 * breaks a property.
 */
public final class SimulationInvariants implements ReplicaObserver {
    private Optional<SpanConfigs> spanConfigs = Optional.empty();

    /**
     * One of so many requests has a look at the range's other replicas: who comes back to an old
     * lease does so without any event that would tell.
     */
    private static final int SERVED_A_LOOK = 8;

    private final Predicate<NodeId> isRunning;
    private final RunningClocks clocks;
    private final TreeMap<RangeId, RangeWatch> ranges = new TreeMap<>();
    /** Nodes whose drain is done, until their processes end. */
    private final TreeSet<NodeId> drained = new TreeSet<>();

    /** Nodes whose disks may forget. */
    private final TreeSet<NodeId> distrusted = new TreeSet<>();

    private final TreeMap<NodeId, DisjointReplicas> stores = new TreeMap<>();

    /** The ranges that splits have created, by start key. */
    private final TreeMap<Key, RangeId> rightHalves = new TreeMap<>();

    private final SupportIsKept support = new SupportIsKept();

    private Consumer<WriteBatch> onCommit = batch -> {};

    private long checkCount;

    /** Of the times at which two replicas would have served while clocks were too far apart. */
    private Optional<BeyondLimit> beyondLimit = Optional.empty();

    private Optional<DifferentRows> differentRows = Optional.empty();

    /**
     * A range that two replicas served, or would have, while clocks were too far apart.
     *
     * @param told what happened, by what the range is called
     * @param atNanos when, in the simulation's time
     * @param count of all such breaks, of which this is the first
     */
    public record BeyondLimit(
            RangeId range, UnaryOperator<String> told, long atNanos, long count) {}

    /**
     * Replicas that have applied the same entries and hold other rows.
     *
     * @param atNanos when they were compared, in the simulation's time; they have parted before
     */
    public record DifferentRows(String told, long atNanos) {}

    /**
     * A watch that has seen nothing yet.
     *
     * @param isRunning whether a node's process runs: the last words of a dead one do not count
     * @param clocks what the running nodes' clocks are worth: while they do not keep the limit, the
     *     modelled system does not promise that one replica serves at a time, and such a break is
     *     counted instead of ending the run
     */
    public SimulationInvariants(Predicate<NodeId> isRunning, RunningClocks clocks) {
        this.isRunning = isRunning;
        this.clocks = clocks;
    }

    /**
     * Of a node that says that its drain is done: it serves and leads no range that has another
     * voter, and nobody who has heard of its drain gives it a lease. It may take one itself: when
     * nobody else of a range is left that could lead, a drained node does. Source: CockroachDB
     * {@code requestLeaseLocked}, which lets a draining store take a lease when it leads.
     */
    public void drained(NodeId node) {
        drained.add(node);
        for (Map.Entry<RangeId, RangeWatch> entry : ranges.entrySet()) {
            ServingProbe probe = entry.getValue().probes.get(node);
            if (probe == null || probe.isOnlyVoter()) {
                continue;
            }
            if (serves(entry.getKey(), node)) {
                throw new InvariantViolation(
                        node + " has drained, and would serve " + entry.getKey());
            }
            if (probe.leads()) {
                throw new InvariantViolation(node + " has drained, and leads " + entry.getKey());
            }
        }
    }

    /**
     * The node's process has ended: the next one is not drained, and has no replica until it has
     * started one. What those of the last remember may no longer be on the disk.
     */
    public void ended(NodeId node) {
        drained.remove(node);
        ranges.values().forEach(watch -> watch.probes.remove(node));
    }

    /** A watch over nodes whose clocks are always within the limit. */
    public SimulationInvariants(Predicate<NodeId> isRunning) {
        this(isRunning, RunningClocks.alwaysAlike());
    }

    /** How often more than one replica served or would have, while clocks were beyond the limit. */
    public long beyondLimitCount() {
        return beyondLimit.map(BeyondLimit::count).orElse(0L);
    }

    /** The first such break; empty when there was none. */
    public Optional<BeyondLimit> beyondLimit() {
        return beyondLimit;
    }

    /**
     * Who serves when depends on clocks: a break of that is a bug only while they keep the limit.
     */
    private void breaksServing(RangeId range, UnaryOperator<String> told) {
        if (clocks.keepLimit()) {
            throw new InvariantViolation(told.apply(range.toString()));
        }
        breaksBeyondLimit(range, told);
    }

    private void breaksBeyondLimit(RangeId range, UnaryOperator<String> told) {
        BeyondLimit first = beyondLimit.orElse(new BeyondLimit(range, told, clocks.nowNanos(), 0));
        beyondLimit = Optional.of(
                new BeyondLimit(first.range(), first.told(), first.atNanos(), first.count() + 1));
    }

    private RangeWatch watch(RangeId range) {
        return ranges.computeIfAbsent(range, id -> new RangeWatch());
    }

    /** Checks made so far; a run that checked nothing proves nothing. */
    public long checkCount() {
        return checkCount;
    }

    /** Whether a replica has called durable all that its range has committed so far. */
    public boolean holdsAllCommitted(RangeId range, long replicaId) {
        return watch(range).raft.holdsAllCommitted(new ReplicaId(replicaId));
    }

    /**
     * The range as it is now, wherever that was applied first; empty while it is as it was when the
     * cluster began.
     */
    public Optional<RangeDescriptor> changedDescriptor(RangeId range) {
        return Optional.ofNullable(ranges.get(range)).flatMap(watch -> watch.descriptor);
    }

    /** Whether a node's replica would serve the range at this instant. */
    public boolean serves(RangeId range, NodeId node) {
        RangeWatch watch = ranges.get(range);
        ServingProbe probe = watch == null ? null : watch.probes.get(node);
        return probe != null && isRunning.test(node) && probe.servesUnderSequence() != 0;
    }

    /**
     * The node's disk may lose what it has called durable: from now on, whatever its replicas find
     * there is believed.
     */
    public void distrustDisk(NodeId node) {
        distrusted.add(node);
    }

    /** Whether {@link #distrustDisk} was told of the node. */
    public boolean isDiskDistrusted(NodeId node) {
        return distrusted.contains(node);
    }

    /** A store's promise of support has arrived at a peer. */
    public void promised(StoreLiveness.Promise promise, NodeId peer) {
        if (!distrusted.contains(promise.from())) {
            support.arrives(promise, peer);
        }
    }

    @Override
    public void lacks(NodeId node, String finding) {
        Invariant.check(distrusted.contains(node), () -> finding);
    }

    @Override
    public void supports(NodeId node, SupportView view, HybridClock clock) {
        if (!distrusted.contains(node)) {
            support.shows(node, view, clock);
        }
    }

    @Override
    public RaftObserver raft(RangeId range, NodeId node, ReplicaId replica) {
        RangeWatch watch = watch(range);
        watch.raft.crashed(replica);
        watch.replicas.put(node, replica);
        if (distrusted.contains(node)) {
            watch.raft.forgive(replica);
        }
        return watch.raft.observerFor(replica);
    }

    @Override
    public void started(RangeId range, NodeId node, ServingProbe probe) {
        RangeWatch watch = watch(range);
        watch.probes.put(node, probe);
        watch.lives.merge(node, 1L, Long::sum);
        // Where it stands is known again with the first lease it applies.
        watch.sequences.remove(node);
    }

    @Override
    public void gone(RangeId range, NodeId node) {
        RangeWatch watch = watch(range);
        watch.probes.remove(node);
        watch.replicas.remove(node);
        watch.sequences.remove(node);
    }

    @Override
    public void applied(RangeId range, NodeId node, AppliedEntry entry) {
        RangeWatch watch = watch(range);
        checkDigest(range, watch, node, entry.entry().index(), entry.digest());
        if (entry.outcome() != ApplyOutcome.EFFECTIVE) {
            return;
        }
        ReplicatedCommand command = entry.command().orElseThrow();
        Long inForce = watch.sequences.get(node);
        if (inForce != null && command.leaseSequence() != inForce) {
            throw new InvariantViolation(node + " applies " + command + " to " + range + " at "
                    + entry.entry().index() + ", where lease " + inForce
                    + " is in force");
        }
        watch.closed
                .lateWrite(entry.entry().index(), command)
                .ifPresent(late -> writesLate(range, watch, node, late));
        if (entry.entry().index() > watch.effectiveIndex) {
            watch.effectiveIndex = entry.entry().index();
            onCommit.accept(command.batch());
        }
        switch (command.trigger()) {
            case Trigger.None _ -> {}
            case Trigger.NewDescriptor(var descriptor) -> {
                watch.sees(descriptor);
                watch.reconfigured.add(command.leaseSequence());
            }
            case Trigger.EnforceSplit(var descriptor) -> watch.sees(descriptor);
            case Trigger.Split split -> {
                if (!split.right()
                        .id()
                        .equals(rightHalves.get(split.right().span().start()))) {
                    onFirstApplied(split, watch, entry.entry().index());
                }
            }
            case Trigger.NewLease(Lease lease) -> {
                watch.sequences.put(node, lease.sequence());
                boolean isHandedOver = command.id().node() != lease.holder().value();
                beginsLease(range, watch, lease, isHandedOver);
            }
        }
    }

    /**
     * A lease may be served under from its first application on, requests or not: nobody else may
     * serve then.
     *
     * @param isHandedOver whether the holder before has proposed it
     */
    private void beginsLease(RangeId range, RangeWatch watch, Lease lease, boolean isHandedOver) {
        if (lease.sequence() > watch.begunSequence) {
            watch.begunSequence = lease.sequence();
            watch.begunBeyondLimit = !clocks.keepLimit() || clocks.isBeyond(lease.start());
            checkCount++;
            if (isHandedOver
                    && drained.contains(lease.holder())
                    && !watch.unaware.contains(lease.sequence())) {
                throw new InvariantViolation(lease.holder() + " has drained, and gets lease "
                        + lease.sequence() + " of " + range);
            }
            checkAlone(range, watch, lease.holder(), " may serve ", lease.sequence());
        }
    }

    /** The halves tile the range's span, and the new range inherits what was served of its keys. */
    private void onFirstApplied(Trigger.Split split, RangeWatch left, long index) {
        checkCount++;
        RangeDescriptor before = left.descriptor.orElseThrow();
        RangeWatch right = watch(split.right().id());
        Key at = split.right().span().start();
        if (right.descriptor.isPresent()
                || !split.left().span().equals(new Span(before.span().start(), at))
                || !split.right().span().end().equals(before.span().end())) {
            throw new InvariantViolation("descriptors do not tile the keyspace after " + before.id()
                    + " is split into " + split.right().id() + " at " + KeyPrinter.print(at));
        }
        rightHalves.put(at, split.right().id());
        left.sees(split.left());
        right.sees(split.right());
        // Like an acknowledged write: a replica that has not applied the split must not serve.
        left.acknowledgedIndex = Math.max(left.acknowledgedIndex, index);
        right.closed.closes(left.closed.closed());
        right.servedAt = left.servedAt;
        right.servedBeyondLimit = left.servedBeyondLimit;
        right.begunSequence = split.rightLease().sequence();
        right.begunBeyondLimit =
                !clocks.keepLimit() || clocks.isBeyond(split.rightLease().start());
    }

    /** The ranges that splits have created, as they are now, in key order. */
    public List<RangeDescriptor> rightHalves() {
        return rightHalves.values().stream()
                .map(range -> watch(range).descriptor.orElseThrow())
                .toList();
    }

    @Override
    public void closes(RangeId range, Timestamp closed) {
        if (!clocks.isBeyond(closed)) {
            watch(range).closed.closes(closed);
        }
    }

    @Override
    public void ingestsHistory(RangeId range, ProposalId proposal) {
        watch(range).closed.exempt(proposal);
    }

    private void writesLate(RangeId range, RangeWatch watch, NodeId node, Version late) {
        Timestamp closed = watch.closed.closed();
        UnaryOperator<String> told = name -> node + " applies a write at " + late.at() + " to "
                + name + ", which has closed " + closed;
        if (watch.begunBeyondLimit) {
            breaksBeyondLimit(range, told);
        } else {
            breaksServing(range, told);
        }
    }

    @Override
    public void configured(SpanConfigs configs) {
        spanConfigs = Optional.of(configs);
    }

    /** What a node has read last; empty before the first read. */
    public Optional<SpanConfigs> spanConfigs() {
        return spanConfigs;
    }

    @Override
    public void storeStarted(NodeId node) {
        stores.remove(node);
    }

    @Override
    public void holds(NodeId node, RangeDescriptor range) {
        stores.computeIfAbsent(node, DisjointReplicas::new).holds(range);
        if (range.generation() == 1) {
            watch(range.id()).sees(range);
        }
    }

    @Override
    public void released(NodeId node, RangeId range) {
        stores.computeIfAbsent(node, DisjointReplicas::new).release(range);
    }

    @Override
    public void handsOver(RangeId range, Lease next, LivenessView known) {
        if (!known.isDraining(next.holder())) {
            watch(range).unaware.add(next.sequence());
        }
    }

    @Override
    public void restored(RangeId range, NodeId node, RangeState state) {
        RangeWatch watch = watch(range);
        checkDigest(range, watch, node, state.applied().index(), state.applied().digest());
        watch.sequences.put(node, state.leaseSequence());
        watch.sees(state.descriptor());
    }

    private void checkDigest(
            RangeId range, RangeWatch watch, NodeId node, long index, long digest) {
        checkCount++;
        if (!watch.applied.agrees(index, digest)) {
            throw new InvariantViolation(
                    node + " has applied another history of " + range + " up to " + index);
        }
    }

    @Override
    public void serves(NodeId node, RangeState state, Timestamp at) {
        checkCount++;
        RangeId range = state.descriptor().id();
        RangeWatch watch = watch(range);
        Lease lease = state.lease().orElseThrow();
        if (state.applied().index() < watch.acknowledgedIndex) {
            long acknowledged = watch.acknowledgedIndex;
            breaksServing(
                    range,
                    name -> node + " serves " + name + " at " + state.applied().index()
                            + ", but a write at " + acknowledged + " was acknowledged");
            return;
        }
        if (lease.sequence() > watch.servedSequence) {
            beginsToServe(range, watch, node, lease);
        } else if (lease.sequence() < watch.servedSequence || !node.equals(watch.server)) {
            String before = watch.server + " served under " + watch.servedSequence;
            breaksServing(
                    range,
                    name -> node + " serves " + name + " under lease " + lease.sequence()
                            + " after " + before);
            return;
        } else if (watch.lives.get(node) != watch.serverLife) {
            throw new InvariantViolation(node + " serves " + range + " under lease "
                    + lease.sequence() + " of its previous incarnation");
        }
        if (checkCount % SERVED_A_LOOK == 0) {
            checkAlone(range, watch, node, " serves ", lease.sequence());
        }
        if (lease.kind() == LeaseKind.LEADER) {
            checkFortified(watch, node, state);
        }
        if (clocks.isBeyond(at)) {
            watch.servedBeyondLimit = watch.servedBeyondLimit.max(at);
        } else {
            watch.servedAt = watch.servedAt.max(at);
        }
    }

    /**
     * A leader lease rests on promises: while it is served under, the voters that are free to elect
     * another leader are no quorum. They are asked themselves, not the leader. Whether they do
     * elect one in time for a client to notice is a matter of luck.
     *
     * <p>Once members have changed, promises of earlier ones count too; that is left to the other
     * checks.
     */
    private void checkFortified(RangeWatch watch, NodeId leader, RangeState state) {
        int voters = 0;
        int free = 0;
        for (ReplicaDescriptor replica : state.descriptor().votersAndLearners()) {
            if (replica.type() != ReplicaDescriptor.Type.VOTER) {
                return;
            }
            voters++;
            NodeId node = replica.node();
            ServingProbe probe = node.equals(leader) ? null : watch.probes.get(node);
            if (probe != null && probe.isFreeToVote() && !distrusted.contains(node)) {
                free++;
            }
        }
        if (2 * free > voters && !watch.reconfigured.contains(state.leaseSequence())) {
            breaksServing(
                    state.descriptor().id(),
                    name -> leader + " serves " + name
                            + " under a leader lease while a quorum is free to elect another leader");
        }
    }

    private void beginsToServe(RangeId range, RangeWatch watch, NodeId node, Lease lease) {
        if (!node.equals(watch.server)) {
            checkStart(range, watch, node, lease);
        }
        watch.servedSequence = lease.sequence();
        watch.server = node;
        watch.serverLife = watch.lives.get(node);
        checkAlone(range, watch, node, " begins to serve ", lease.sequence());
    }

    /**
     * A lease begins after all that was served before it. Times of a wrong clock stay with the
     * range when the clock is right again: what was served at one, or a lease that was begun by
     * one, is no bug of who serves now.
     */
    private void checkStart(RangeId range, RangeWatch watch, NodeId node, Lease lease) {
        Timestamp highest = watch.servedAt.max(watch.servedBeyondLimit);
        if (lease.start().isAfter(highest)) {
            return;
        }
        String before = (watch.server == null ? "the range it was split from" : watch.server)
                + " has served up to " + highest;
        UnaryOperator<String> told = name -> node + " serves " + name + " under a lease from "
                + lease.start() + ", but " + before;
        boolean ofWrongClock = lease.start().isAfter(watch.servedAt)
                || watch.begunBeyondLimit && lease.sequence() == watch.begunSequence;
        if (ofWrongClock) {
            breaksBeyondLimit(range, told);
        } else {
            breaksServing(range, told);
        }
    }

    private void checkAlone(
            RangeId range, RangeWatch watch, NodeId server, String does, long lease) {
        for (Map.Entry<NodeId, ServingProbe> other : watch.probes.entrySet()) {
            if (other.getKey().equals(server) || !isRunning.test(other.getKey())) {
                continue;
            }
            long sequence = other.getValue().servesUnderSequence();
            if (sequence != 0) {
                breaksServing(
                        range,
                        name -> server + does + name + " under lease " + lease + " while "
                                + other.getKey() + " would serve under " + sequence);
            }
        }
    }

    /**
     * Replicas that have applied the same entries and hold other rows: the first found. Reads all
     * that is stored, so it is asked seldom: when faults are healed, and at the end. What was found
     * once stays found.
     */
    public Optional<DifferentRows> differentRows() {
        differentRows = differentRows.or(() ->
                contents().difference().map(told -> new DifferentRows(told, clocks.nowNanos())));
        return differentRows;
    }

    /** Whether a hybrid clock is still ahead by a wrong time, for which others refuse its node. */
    public boolean isAnyClockAhead() {
        return ranges.values().stream()
                .flatMap(watch -> watch.probes.values().stream())
                .anyMatch(probe -> clocks.isBeyond(probe.now()));
    }

    /** Adds a listener that gets each command's batch once, when the first replica applies it. */
    public void onCommit(Consumer<WriteBatch> listener) {
        onCommit = onCommit.andThen(listener);
    }

    /** What the replicas hold. */
    public ReplicaContents contents() {
        return new ReplicaContents(ranges, isRunning);
    }

    @Override
    public void acknowledges(RangeId range, NodeId node, long index) {
        RangeWatch watch = watch(range);
        watch.acknowledgedIndex = Math.max(watch.acknowledgedIndex, index);
    }

    /**
     * Looks at all ranges at this instant: at most one replica of each would serve. Linear in the
     * replicas.
     */
    public void sweep() {
        for (Map.Entry<RangeId, RangeWatch> entry : ranges.entrySet()) {
            checkCount++;
            NodeId found = null;
            for (Map.Entry<NodeId, ServingProbe> probe : entry.getValue().probes.entrySet()) {
                if (!isRunning.test(probe.getKey())
                        || probe.getValue().servesUnderSequence() == 0) {
                    continue;
                }
                if (found != null) {
                    String both = found + " and " + probe.getKey();
                    breaksServing(entry.getKey(), name -> both + " would both serve " + name);
                }
                found = probe.getKey();
            }
        }
    }
}
