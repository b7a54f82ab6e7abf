package io.biplane.kvserver.store;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;

import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kv.clock.ClockDoor;
import io.biplane.kv.server.KvServerProtocol;
import io.biplane.kvserver.apply.RangeState;
import io.biplane.kvserver.bootstrap.RangeSeed;
import io.biplane.kvserver.closed.ReceivedUpdates;
import io.biplane.kvserver.command.RangeRecords;
import io.biplane.kvserver.load.RangeLoads;
import io.biplane.kvserver.load.RangeSizes;
import io.biplane.kvserver.lock.SplitLocks;
import io.biplane.kvserver.log.LogActor;
import io.biplane.kvserver.log.LogEraser;
import io.biplane.kvserver.member.Members;
import io.biplane.kvserver.replica.Replica;
import io.biplane.kvserver.replica.ReplicaContext;
import io.biplane.kvserver.replica.ReplicaExecutor;
import io.biplane.kvserver.replica.ReplicaNode;
import io.biplane.kvserver.replica.ReplicaNotice;
import io.biplane.kvserver.replica.ReplicaOrigin;
import io.biplane.kvserver.replica.ReplicaStatus;
import io.biplane.kvserver.replica.StoreSpans;
import io.biplane.kvserver.snapshot.SnapshotTransfers;
import io.biplane.raft.ReplicaId;
import io.biplane.storage.engine.LocalRecord;
import io.biplane.storage.engine.WriteBatch;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The replicas of a store: starts them, knows them, buries them. Part of the store's actor. */
final class Replicas {
    static final String NAME_PREFIX = "range-";
    private static final String ERASER_PREFIX = "eraser-";
    private static final byte[] PRESENT = {1};

    private final ActorContext<Store.Command> context;
    private final StoreSetup setup;
    private final ReplicaNode node;
    private final TreeMap<RangeId, Hosted> hosted = new TreeMap<>();

    /** Ranges whose replica here was a learner at the last look. */
    private final Set<RangeId> learners = new TreeSet<>();
    /** Of how many ranges this node holds the lease, as far as its replicas have reported. */
    private int leases;

    /** The ranges here that rebalancing leaves alone. */
    private final Set<RangeId> pinned = new TreeSet<>();

    /** Grows whenever {@link #served} changes. */
    private long servedVersion;

    Replicas(
            ActorContext<Store.Command> context,
            StoreSetup setup,
            ActorRef<ReplicaNotice> notices,
            ActorRef<SnapshotTransfers.Command> snapshots,
            ReplicaNode.RaftSender sender,
            ClockDoor door) {
        this.context = context;
        this.setup = setup;
        this.node = new ReplicaNode(
                setup.ids(),
                setup.services(),
                setup.engine(),
                new StoreSpans(),
                new SplitLocks(),
                new ReceivedUpdates(),
                new RangeLoads(setup.services(), setup.views().settings()),
                new RangeSizes(setup.engine()),
                setup.views(),
                setup.settings(),
                new ReplicaNode.Ports(
                        notices,
                        snapshots,
                        sender,
                        door,
                        setup::isConnected,
                        setup.ports().liveness(),
                        setup.observer()));
        setup.observer().storeStarted(setup.self());
    }

    ReceivedUpdates closedTimestamps() {
        return node.closed();
    }

    RangeLoads loads() {
        return node.loads();
    }

    RangeSizes sizes() {
        return node.sizes();
    }

    Map<RangeId, Hosted> byRange() {
        return hosted;
    }

    /** Of how many ranges this node holds the lease. */
    int leases() {
        return leases;
    }

    /** How many replicas count for rebalancing. */
    int unpinned() {
        return hosted.size() - pinned.size();
    }

    /** The ranges that this node leads and serves, by id. */
    List<RangeDescriptor> served() {
        return served(hosted).toList();
    }

    long servedVersion() {
        return servedVersion;
    }

    /** The range after another, in a circle, that this node leads and serves. */
    Optional<RangeDescriptor> servedAfter(RangeId last) {
        return served(hosted.tailMap(last, false))
                .findFirst()
                .or(() -> served(hosted.headMap(last, true)).findFirst());
    }

    private static Stream<RangeDescriptor> served(Map<RangeId, Hosted> some) {
        return some.values().stream().flatMap(known -> known.served().stream());
    }

    Collection<Hosted> all() {
        return hosted.values();
    }

    // ---- starting

    /** Starts what the disk holds, and goes on burying what had left. */
    void startAll() {
        for (LocalRecord record : setup.engine().locals(RangeRecords.allJournals())) {
            RangeId range = RangeRecords.rangeOf(record.key());
            eraseIfSettled(range, RangeRecords.replicaOf(record.key()));
        }
        for (RangeState state : Bootstrap.states(setup.engine(), setup.views().newestFormat())) {
            RangeDescriptor descriptor = state.descriptor();
            if (descriptor.isOn(setup.self())) {
                startOwn(descriptor, ReplicaOrigin.STORED);
            } else {
                // It has applied its own removal, and the process ended before the rows went.
                bury(descriptor.id(), descriptor.nextReplicaId());
            }
        }
        checkMemberships(true);
    }

    /**
     * Lets the replicas that know no leader ask whether they still belong to their ranges; and
     * those that are learners for the second time in a row, as they never campaign and so never
     * forget theirs.
     *
     * @param withNonVoters whether non-voters count as learners this time
     */
    void checkMemberships(boolean withNonVoters) {
        Set<RangeId> wereLearners = new TreeSet<>(learners);
        learners.clear();
        for (Hosted known : hosted.values()) {
            boolean hasLeader = known.status()
                    .filter(status -> status.part().leader().isPresent())
                    .isPresent();
            Optional<RangeId> asLearner = known.descriptor()
                    .filter(range -> !range.hasVoterOn(setup.self()))
                    .map(RangeDescriptor::id);
            asLearner.ifPresent(learners::add);
            boolean staysLearner = asLearner.filter(wereLearners::contains).isPresent()
                    && (withNonVoters
                            || known.descriptor()
                                    .filter(range -> range.hasNonVoterOn(setup.self()))
                                    .isEmpty());
            if ((!hasLeader || staysLearner) && known.goneBelow().isEmpty()) {
                known.ref().tell(Replica.CheckMembership.INSTANCE);
            }
        }
    }

    /**
     * Starts this node's share of the plan, for the first time; preferred leaseholders campaign.
     */
    void startPlanned() {
        for (RangeSeed seed : setup.cluster().plan().on(setup.self())) {
            startOwn(
                    seed.descriptor(),
                    seed.preferredLeaseholder().equals(setup.self())
                            ? ReplicaOrigin.PLANNED_LEASEHOLDER
                            : ReplicaOrigin.STORED);
        }
    }

    private void startOwn(RangeDescriptor descriptor, ReplicaOrigin origin) {
        node.spans().hold(descriptor);
        noteIfPinned(descriptor);
        setup.observer().holds(setup.self(), descriptor);
        Members.on(descriptor, setup.self())
                .ifPresent(own -> start(descriptor.id(), own.replicaId(), origin));
    }

    /**
     * Starts the new range of a split that is durable, or initializes the replica that a leader has
     * started already.
     *
     * @return false if this store's replica has left the new range
     */
    boolean startRightHalf(RangeDescriptor right, ReplicaOrigin origin) {
        RangeId range = right.id();
        Optional<ReplicaDescriptor> own = Members.on(right, setup.self());
        if (own.isEmpty()
                || isGone(range)
                || !node.spans().holds(range)
                || own.get().replicaId() < settledBelow(range)) {
            return false;
        }
        Hosted joining = hosted.get(range);
        if (joining == null) {
            start(range, own.get().replicaId(), origin);
        } else if (joining.replicaId() == own.get().replicaId()) {
            joining.ref().tell(new Replica.Initialize(origin));
        } else {
            return false;
        }
        return true;
    }

    private void start(RangeId range, long replicaId, ReplicaOrigin origin) {
        Key journal = RangeRecords.journal(range, replicaId);
        if (setup.engine().local(journal).isEmpty()) {
            setup.engine().apply(WriteBatch.builder().putLocal(journal, PRESENT).build());
        }
        ActorRef<Replica.Command> ref = context.spawn(
                Replica.create(new ReplicaContext(range, node), ReplicaId.of(replicaId), origin),
                Store.replicaName(range));
        context.watch(ref);
        hosted.put(range, new Hosted(ref, replicaId, Optional.empty(), Optional.empty()));
    }

    /**
     * A leader speaks to a replica that should be here: starts it, unless it is one that has left.
     */
    Optional<Hosted> startJoining(RangeId range, long replicaId) {
        // A range that is stored and not started is the right half of a split that is being synced.
        if (replicaId < settledBelow(range) || node.spans().holds(range)) {
            return Optional.empty();
        }
        settleFormer(range, replicaId);
        start(range, replicaId, ReplicaOrigin.JOINING);
        return Optional.of(hosted.get(range));
    }

    /**
     * One that was called here before and never got its snapshot has left, if the range has given
     * out a later id.
     */
    private void settleFormer(RangeId range, long replicaId) {
        boolean hadFormer = setup.engine().locals(RangeRecords.journals(range)).stream()
                .anyMatch(record -> RangeRecords.replicaOf(record.key()) < replicaId);
        if (hadFormer) {
            setup.engine().apply(settle(WriteBatch.builder(), range, replicaId).build());
            eraseSettled(range);
        }
    }

    private static WriteBatch.Builder settle(WriteBatch.Builder batch, RangeId range, long below) {
        return batch.putLocal(
                RangeRecords.tombstone(range), new ByteWriter(8).i64(below).toBytes());
    }

    private long settledBelow(RangeId range) {
        return RangeRecords.settledBelow(setup.engine(), range);
    }

    // ---- knowing

    /** The replica of a range, if there is one that has not left. */
    Optional<Hosted> find(RangeId range) {
        return Optional.ofNullable(hosted.get(range))
                .filter(known -> known.goneBelow().isEmpty());
    }

    /** Whether a replica of the range is on its way out. */
    boolean isGone(RangeId range) {
        return hosted.containsKey(range) && find(range).isEmpty();
    }

    void tell(RangeId range, Replica.Command command) {
        find(range).ifPresent(known -> known.ref().tell(command));
    }

    void onStatus(ReplicaStatus status) {
        hosted.computeIfPresent(status.range(), (range, known) -> {
            leases += (status.holdsLease() ? 1 : 0) - (known.holdsLease() ? 1 : 0);
            Hosted next = known.with(status);
            if (!status.holdsLease()) {
                node.sizes().forget(range);
            }
            servedVersion += next.served().equals(known.served()) ? 0 : 1;
            if (known.descriptor().isEmpty()) {
                status.descriptor().ifPresent(this::noteIfPinned);
            }
            return next;
        });
    }

    private void noteIfPinned(RangeDescriptor range) {
        if (setup.settings().placement().isPinned(range)) {
            pinned.add(range.id());
        }
    }

    /** Tells the kv-server how to reach a replica. */
    void announce(RangeDescriptor descriptor) {
        find(descriptor.id())
                .ifPresent(known -> setup.ports()
                        .kvServer()
                        .tell(new KvServerProtocol.ReplicaAvailable(
                                descriptor, new ReplicaExecutor(known.ref(), setup.services()))));
    }

    void setDraining(boolean isDraining) {
        hosted.values().forEach(known -> known.ref().tell(new Replica.SetDraining(isDraining)));
    }

    // ---- burying

    void onGone(RangeId range, long nextReplicaId) {
        Hosted left = hosted.get(range).gone(nextReplicaId);
        hosted.put(range, left);
        setup.ports()
                .kvServer()
                .tell(new KvServerProtocol.ReplicaGone(
                        range, () -> left.ref().tell(Replica.Stop.INSTANCE)));
    }

    /** A replica has stopped: what it held is wiped, and its id is remembered as settled. */
    void onStopped(String actorName) {
        RangeId range = new RangeId(Long.parseLong(actorName.substring(NAME_PREFIX.length())));
        Hosted left = hosted.remove(range);
        leases -= left.holdsLease() ? 1 : 0;
        pinned.remove(range);
        node.sizes().forget(range);
        bury(range, left.goneBelow().orElseThrow());
    }

    private void bury(RangeId range, long nextReplicaId) {
        WriteBatch.Builder batch = WriteBatch.builder();
        RangeState.load(setup.engine(), range, setup.views().newestFormat())
                .ifPresent(state -> batch.clear(state.descriptor().span()));
        batch.clearLocals(RangeRecords.all(range));
        settle(batch, range, nextReplicaId);
        setup.engine().apply(batch.build());
        node.spans().release(range);
        setup.observer().released(setup.self(), range);
        eraseSettled(range);
    }

    /** Deletes the journals of the range's replicas that have left for good. */
    private void eraseSettled(RangeId range) {
        for (LocalRecord record : setup.engine().locals(RangeRecords.journals(range))) {
            eraseIfSettled(range, RangeRecords.replicaOf(record.key()));
        }
    }

    /**
     * The record of a journal is there from its first sync until after its last event is gone, so
     * an erasure that the end of the process cut short is begun again at the next start.
     */
    private void eraseIfSettled(RangeId range, long replicaId) {
        String eraser = ERASER_PREFIX + range.value() + "-" + replicaId;
        // One that is under way already erases all there is; its record goes last.
        if (replicaId < settledBelow(range) && context.getChild(eraser).isEmpty()) {
            context.spawn(
                    LogEraser.create(
                            LogActor.name(range, replicaId),
                            setup.engine()::sync,
                            () -> setup.engine()
                                    .apply(WriteBatch.builder()
                                            .removeLocal(RangeRecords.journal(range, replicaId))
                                            .build())),
                    eraser);
        }
    }
}
