package io.biplane.kvserver.store;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.Disk.SyncOutcome;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.clock.ClockDoor;
import io.biplane.kv.config.ClosedTimestampSettings;
import io.biplane.kv.route.KvClient;
import io.biplane.kvserver.allocator.ReplicaChange;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.closed.ClosedUpdate;
import io.biplane.kvserver.evaluate.ProtectionLookup;
import io.biplane.kvserver.lease.LeaseCore;
import io.biplane.kvserver.log.DiskFailure;
import io.biplane.kvserver.replica.Replica;
import io.biplane.kvserver.replica.ReplicaNotice;
import io.biplane.kvserver.replica.ReplicaStatus;
import io.biplane.kvserver.snapshot.SnapshotTransfers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * One node's store: parent of its replicas, their transport, their alarm clock.
 *
 * <p>Bound as service {@value #SERVICE}. Appends and their replies travel directly between
 * replicas; one packet per peer and flush carries all groups' other messages; one timer a node
 * serves all groups' deadlines; a group that sleeps costs nothing here. A replica that fails fails
 * the store, and with it the node.
 */
public final class Store extends AbstractBehavior<Store.Command> {
    /** Name under which peers' stores reach it. */
    public static final String SERVICE = "raft";

    /** What the actor of a range's replica is called, below its store. */
    public static String replicaName(RangeId range) {
        return Replicas.NAME_PREFIX + range.value();
    }

    /** What it understands. */
    public sealed interface Command {}

    /**
     * One pass of a drain: gives all leases and leaderships away as far as possible, answers when
     * none is left or the time is up. The node counts as draining from then on.
     */
    @TraceName("store.transfer-all-leases")
    public record TransferAllLeases(long passNanos, ActorRef<DrainProgress> replyTo)
            implements Command {}

    /** Ends what {@link TransferAllLeases} began: the node may take leases again. */
    @TraceName("store.stop-draining")
    public enum StopDraining implements Command {
        INSTANCE
    }

    /** Hand a range's lease over, if it is here. */
    @TraceName("store.transfer-lease")
    public record TransferLease(RangeId range, NodeId to) implements Command {}

    /** Hand a group's leadership over, if it is here and the lease is not. */
    @TraceName("store.transfer-leadership")
    public record TransferLeadership(RangeId range, NodeId to) implements Command {}

    /** Add and remove replicas of a range, if its lease and leadership are here. */
    @TraceName("store.change-replicas")
    public record ChangeReplicas(RangeId range, Optional<NodeId> add, Optional<NodeId> remove)
            implements Command {}

    /** Asks what the store knows of its replicas. */
    @TraceName("store.status")
    public record Status(ActorRef<StoreStatus> replyTo) implements Command {}

    /** Ranges whose lease or leadership is still here. */
    @TraceName("store.drain-progress")
    public record DrainProgress(int remaining) {}

    @TraceName("store.from-replica")
    private record FromReplica(ReplicaNotice notice) implements Command {}

    @TraceName("store.received")
    private record Received(RaftEnvelope envelope) implements Command {}

    @TraceName("store.closed-timestamps-received")
    private record ClosedReceived(ClosedUpdate update) implements Command {}

    @TraceName("store.side-transport-interval-changed")
    private enum SideTransportIntervalChanged implements Command {
        INSTANCE
    }

    @TraceName("store.snapshot-arrived")
    private record SnapshotArrived(SnapshotTransfers.Arrived snapshot) implements Command {}

    /** An addressing record was written, or not. */
    @TraceName("store.record-answered")
    private record RecordAnswered(BatchAnswer answer) implements Command {}

    @TraceName("store.bootstrapped")
    private record Bootstrapped(SyncOutcome outcome) implements Command {}

    @TraceName("store.split-synced")
    private record SplitSynced(ReplicaNotice.SplitApplied split, SyncOutcome outcome)
            implements Command {}

    @TraceName("store.flush")
    private enum Flush implements Command {
        INSTANCE
    }

    @TraceName("store.alarm")
    private enum Alarm implements Command {
        INSTANCE
    }

    /**
     * What matters has changed for replicas that depend on these nodes, or that have members on
     * those.
     */
    @TraceName("store.peers-changed")
    private record PeersChanged(TreeSet<NodeId> dependedOn, TreeSet<NodeId> supporters)
            implements Command {}

    /** The version or a setting has changed by which ranges get their kind of lease. */
    @TraceName("store.lease-kinds-changed")
    private enum LeaseKindsChanged implements Command {
        INSTANCE
    }

    /** The node has read the span configs for the first time, or they have changed. */
    @TraceName("store.span-configs-changed")
    private enum SpanConfigsChanged implements Command {
        INSTANCE
    }

    /** A node has begun to leave the cluster. */
    @TraceName("store.node-leaves")
    private enum NodeLeaves implements Command {
        INSTANCE
    }

    private final StoreSetup setup;
    private final TimerScheduler<Command> timers;
    private final Replicas replicas;
    private final RaftTransport transport;
    private final ClockDoor door;
    private final Deadlines deadlines;
    private final PeerExpiry peers;
    private final Addressing addressing;
    private final ReplicateQueue replicateQueue;
    private final StoreRebalancer rebalancer;
    private final Relocations relocations;
    private final Drain drain;
    private final Splits splits;
    private final SideTransport sideTransport;
    /** All that falls due by time, in the order in which what is due at one instant is run. */
    private final List<StoreQueue> queues;
    /** When the one timer fires; {@code Long.MAX_VALUE} when it is not set. */
    private long alarmAtNanos = Long.MAX_VALUE;
    /**
     * While the first boot's state is on its way to the disk; what peers say then is lost, as to a
     * closed port.
     */
    private boolean isBootstrapping;

    private Store(ActorContext<Command> context, TimerScheduler<Command> timers, StoreSetup setup) {
        super(context);
        this.setup = setup;
        this.timers = timers;
        ActorRef<ReplicaNotice> notices =
                context.messageAdapter(ReplicaNotice.class, FromReplica::new);
        ActorRef<Command> self = context.getSelf();
        this.door = new ClockDoor(setup.views().clock(), setup.services()::emit, SERVICE);
        this.transport = new RaftTransport(setup, self, () -> self.tell(Flush.INSTANCE));
        this.replicas =
                new Replicas(context, setup, notices, snapshots(context), transport::add, door);
        this.addressing = new Addressing(
                setup, context.messageAdapter(BatchAnswer.class, RecordAnswered::new));
        this.deadlines = new Deadlines(range -> replicas.tell(range, Replica.Tick.INSTANCE));
        this.peers = new PeerExpiry(setup, replicas);
        Allocation allocation = new Allocation(setup);
        this.replicateQueue = new ReplicateQueue(setup, replicas, allocation);
        this.rebalancer = new StoreRebalancer(
                setup,
                replicas,
                allocation,
                replicateQueue,
                new AutomaticSplits(setup, replicas, key -> SplitQueue.offer(context, setup, key)));
        this.relocations = new Relocations(setup, replicas, allocation, replicateQueue);
        this.drain = new Drain(setup, replicas);
        this.splits = new Splits(context, setup, replicas, transport, addressing);
        this.sideTransport = new SideTransport(setup, replicas);
        this.queues = List.of(
                deadlines,
                peers,
                replicateQueue,
                rebalancer,
                relocations,
                drain,
                addressing,
                sideTransport);
    }

    private ActorRef<SnapshotTransfers.Command> snapshots(ActorContext<Command> context) {
        ActorRef<SnapshotTransfers.Command> snapshots = context.spawn(
                SnapshotTransfers.create(new SnapshotTransfers.Setup(
                        setup.cluster().nodes(),
                        setup.services(),
                        setup.views().clock(),
                        setup.settings().config(),
                        setup.views().settings(),
                        setup.settings().costs(),
                        context.messageAdapter(
                                SnapshotTransfers.Arrived.class, SnapshotArrived::new))),
                "snapshots");
        context.watch(snapshots);
        return snapshots;
    }

    /**
     * The store of a node; starts all replicas its disk holds, or its share of the bootstrap plan.
     */
    public static Behavior<Command> create(StoreSetup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            Store store = new Store(context, timers, setup);
            store.begin();
            return store;
        }));
    }

    private void begin() {
        ActorRef<Command> self = getContext().getSelf();
        setup.services().transport().route(SERVICE, RaftEnvelope.class, envelope -> {
            if (!transport.deliverDirectly(envelope, replicas)) {
                self.tell(new Received(envelope));
            }
        });
        setup.services()
                .transport()
                .route(
                        SideTransport.SERVICE,
                        ClosedUpdate.class,
                        update -> self.tell(new ClosedReceived(update)));
        setup.views()
                .settings()
                .onChange(
                        ClosedTimestampSettings.SIDE_TRANSPORT_INTERVAL,
                        interval -> self.tell(SideTransportIntervalChanged.INSTANCE));
        tellOfPeers(self);
        setup.views().version().onChange(version -> self.tell(LeaseKindsChanged.INSTANCE));
        setup.views()
                .settings()
                .onChange(LeaseCore.FORTIFIED, share -> self.tell(LeaseKindsChanged.INSTANCE));
        setup.views()
                .settings()
                .onChange(LeaseCore.EXPIRATION_ONLY, only -> self.tell(LeaseKindsChanged.INSTANCE));
        setup.views().spanConfigs().onChange(configs -> self.tell(SpanConfigsChanged.INSTANCE));
        replicateQueue.begin(now());
        if (Bootstrap.isDone(setup.engine())) {
            replicas.startAll();
            rebalancer.begin(now());
            setAlarm();
        } else {
            isBootstrapping = true;
            Bootstrap.write(setup.engine(), setup.cluster().plan(), setup.self());
            setup.engine().sync(outcome -> self.tell(new Bootstrapped(outcome)));
        }
    }

    /**
     * Views change often and matter seldom, so they are compared where they are set; what was seen
     * there is a memory of its own, apart from the store's.
     */
    private void tellOfPeers(ActorRef<Command> self) {
        PeerMarks seen = new PeerMarks();
        long maxOffsetNanos = setup.settings().config().maxOffsetNanos();
        setup.views().liveness().onChange(view -> {
            Timestamp now = hybridNow();
            TreeSet<NodeId> news = seen.newsOfLiveness(view, now);
            news.addAll(seen.renewedLate(view, setup.self(), now, maxOffsetNanos));
            if (!news.isEmpty()) {
                self.tell(new PeersChanged(news, new TreeSet<>()));
            }
            if (seen.isLeavingNews(view)) {
                self.tell(NodeLeaves.INSTANCE);
            }
        });
        setup.views().support().onChange(view -> {
            TreeSet<NodeId> given = seen.newsOfGiven(view);
            TreeSet<NodeId> received = seen.newsOfReceived(view);
            if (!given.isEmpty() || !received.isEmpty()) {
                self.tell(new PeersChanged(given, received));
            }
        });
    }

    private long now() {
        return setup.services().monotonicNanos();
    }

    private Timestamp hybridNow() {
        return setup.views().clock().peek();
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(FromReplica.class, this::onNotice)
                .onMessage(Received.class, this::onReceived)
                .onMessage(ClosedReceived.class, this::onClosedReceived)
                .onMessageEquals(SideTransportIntervalChanged.INSTANCE, this::wakeSideTransport)
                .onMessage(SnapshotArrived.class, this::onSnapshotArrived)
                .onMessageEquals(Flush.INSTANCE, this::onFlush)
                .onMessageEquals(Alarm.INSTANCE, this::onAlarm)
                .onMessage(PeersChanged.class, this::onPeersChanged)
                .onMessageEquals(LeaseKindsChanged.INSTANCE, this::onLeaseKindsChanged)
                .onMessageEquals(NodeLeaves.INSTANCE, this::onNodeLeaves)
                .onMessageEquals(SpanConfigsChanged.INSTANCE, this::onSpanConfigsChanged)
                .onMessage(Bootstrapped.class, this::onBootstrapped)
                .onMessage(SplitSynced.class, this::onSplitSynced)
                .onMessage(RecordAnswered.class, this::onRecordAnswered)
                .onMessage(TransferAllLeases.class, this::onTransferAllLeases)
                .onMessageEquals(StopDraining.INSTANCE, this::onStopDraining)
                .onMessage(TransferLease.class, this::onTransferLease)
                .onMessage(TransferLeadership.class, this::onTransferLeadership)
                .onMessage(ChangeReplicas.class, this::onChangeReplicas)
                .onMessage(Status.class, this::onStatus)
                .onSignal(ChildFailed.class, this::onReplicaFailed)
                .onSignal(Terminated.class, this::onReplicaStopped)
                .build();
    }

    // ---- life of replicas

    private Behavior<Command> onBootstrapped(Bootstrapped bootstrapped) {
        if (bootstrapped.outcome() != SyncOutcome.SYNCED) {
            throw new DiskFailure("the first sync of the engine failed");
        }
        isBootstrapping = false;
        replicas.startPlanned();
        rebalancer.begin(now());
        setAlarm();
        return this;
    }

    private Behavior<Command> onSplitSynced(SplitSynced synced) {
        if (synced.outcome() != SyncOutcome.SYNCED) {
            throw new DiskFailure("the engine's sync failed");
        }
        splits.onSynced(synced.split());
        return this;
    }

    private Behavior<Command> onReplicaFailed(ChildFailed failed) {
        throw new DiskFailure(
                "a part of this store failed: " + failed.getRef().path().name(), failed.getCause());
    }

    private Behavior<Command> onReplicaStopped(Terminated terminated) {
        replicas.onStopped(terminated.getRef().path().name());
        return this;
    }

    // ---- notices

    private Behavior<Command> onNotice(FromReplica message) {
        ReplicaNotice notice = message.notice();
        switch (notice) {
            case ReplicaNotice.DeadlineSet deadline -> onDeadline(deadline);
            case ReplicaNotice.StatusChanged changed -> onStatusChanged(changed.status());
            case ReplicaNotice.Available available -> {
                replicas.announce(available.descriptor());
                splits.onSettled(available.range());
            }
            case ReplicaNotice.Closing closing -> {
                sideTransport.add(closing.range(), closing.replica());
                wakeSideTransport();
            }
            case ReplicaNotice.RangeIdWanted _ -> splits.allocateId(notice.range());
            case ReplicaNotice.ProtectionsWanted wanted -> {
                BatchRequest lookup = setup.systemBatch(ProtectionLookup.requests(wanted.span()));
                setup.ports().client().tell(new KvClient.Send(lookup, 0, wanted.replyTo()));
            }
            case ReplicaNotice.PushWanted wanted -> setup.ports().client().tell(wanted.push());
            case ReplicaNotice.SplitApplied split -> {
                ActorRef<Command> self = getContext().getSelf();
                splits.onApplied(split, outcome -> self.tell(new SplitSynced(split, outcome)));
            }
            case ReplicaNotice.SplitEnforced enforced -> splits.onEnforced(enforced.descriptor());
            case ReplicaNotice.SnapshotBlocked blocked -> splits.onBlocking(blocked.blocker());
            case ReplicaNotice.Gone gone -> {
                deadlines.set(gone.range(), Long.MAX_VALUE);
                addressing.release(gone.range());
                sideTransport.remove(gone.range());
                splits.onSettled(gone.range());
                replicas.onGone(gone.range(), gone.nextReplicaId());
                replicateQueue.onEnded(gone.range(), true, now());
                relocations.onEnded(gone.range());
                setAlarm();
            }
            case ReplicaNotice.ReplicasChanged ended -> {
                replicateQueue.onEnded(ended.range(), ended.isDone(), now());
                relocations.onEnded(ended.range());
                setAlarm();
            }
            case ReplicaNotice.RelocationAdmitted admitted -> {
                relocations.add(admitted.range(), admitted.execute(), now());
                setAlarm();
            }
            case ReplicaNotice.TransferRefused refused -> {
                // Who asked looks again at who has it, and may ask again; others want to know why.
                setup.services()
                        .emit(new KvServerChange.TransferRefused(
                                refused.range(), refused.to(), refused.reason()));
            }
        }
        return this;
    }

    private void onDeadline(ReplicaNotice.DeadlineSet deadline) {
        if (!replicas.isGone(deadline.range())) {
            deadlines.set(deadline.range(), deadline.atNanos());
            setAlarm();
        }
    }

    private void onStatusChanged(ReplicaStatus status) {
        if (replicateQueue.wakes(status, now())) {
            setAlarm();
        }
        replicas.onStatus(status);
        if (status.holdsLease() && !sideTransport.isEmpty()) {
            wakeSideTransport();
        }
        if (status.holdsLease() && status.descriptor().isPresent()) {
            addressing.update(status.descriptor().get());
            SplitQueue.offer(getContext(), setup, status.descriptor().get());
        } else {
            addressing.release(status.range());
        }
        drain.endPassIfDone();
    }

    private Behavior<Command> onRecordAnswered(RecordAnswered answered) {
        addressing.onAnswer(answered.answer(), now());
        setAlarm();
        return this;
    }

    // ---- transport

    private Behavior<Command> onFlush() {
        transport.flush(envelope -> getContext().getSelf().tell(new Received(envelope)));
        return this;
    }

    private Behavior<Command> onReceived(Received received) {
        if (isBootstrapping) {
            return this; // else a peer's word would start a planned replica as a newcomer
        }
        RaftEnvelope envelope = received.envelope();
        setup.services().charge(setup.settings().costs().rpcNanos());
        if (!door.admits(envelope.sentAt(), envelope.from())) {
            return this; // lost, as on the way: Raft asks and tells again
        }
        transport.deliver(envelope, replicas);
        return this;
    }

    private Behavior<Command> onClosedReceived(ClosedReceived received) {
        sideTransport.onUpdate(received.update());
        return this;
    }

    private Behavior<Command> wakeSideTransport() {
        sideTransport.wake(now());
        setAlarm();
        return this;
    }

    private Behavior<Command> onSnapshotArrived(SnapshotArrived arrived) {
        if (!isBootstrapping) {
            transport.deliver(arrived.snapshot(), replicas);
        }
        return this;
    }

    // ---- time

    /**
     * Sets the one timer to the earliest of all deadlines, if it is not set to something earlier
     * already.
     */
    private void setAlarm() {
        long earliest = Long.MAX_VALUE;
        for (StoreQueue queue : queues) {
            earliest = Math.min(earliest, queue.dueNanos());
        }
        if (earliest < alarmAtNanos) {
            alarmAtNanos = earliest;
            long delayNanos = Math.max(0, earliest - now());
            timers.startSingleTimer(Alarm.INSTANCE, Alarm.INSTANCE, Duration.ofNanos(delayNanos));
        }
    }

    private Behavior<Command> onAlarm() {
        alarmAtNanos = Long.MAX_VALUE;
        long nowNanos = now();
        for (StoreQueue queue : queues) {
            if (nowNanos >= queue.dueNanos()) {
                queue.run(nowNanos);
            }
        }
        setAlarm();
        return this;
    }

    // ---- views

    private Behavior<Command> onPeersChanged(PeersChanged news) {
        peers.alert(news.dependedOn(), news.supporters());
        peers.run(now());
        setAlarm();
        return this;
    }

    private Behavior<Command> onLeaseKindsChanged() {
        replicas.all().forEach(hosted -> hosted.ref().tell(Replica.LookAgain.INSTANCE));
        return this;
    }

    private Behavior<Command> onSpanConfigsChanged() {
        for (Hosted hosted : replicas.all()) {
            if (hosted.holdsLease()) {
                hosted.descriptor()
                        .ifPresent(range -> SplitQueue.offer(getContext(), setup, range));
            }
        }
        replicateQueue.onConfigsChanged(now());
        setAlarm();
        return this;
    }

    private Behavior<Command> onNodeLeaves() {
        replicateQueue.onNodeLeaves(now());
        setAlarm();
        return this;
    }

    // ---- orders

    private Behavior<Command> onTransferAllLeases(TransferAllLeases order) {
        drain.begin(now() + order.passNanos(), order.replyTo());
        setAlarm();
        return this;
    }

    private Behavior<Command> onStopDraining() {
        drain.stop();
        return this;
    }

    private Behavior<Command> onTransferLease(TransferLease order) {
        replicas.tell(order.range(), new Replica.TransferLease(order.to()));
        return this;
    }

    private Behavior<Command> onTransferLeadership(TransferLeadership order) {
        replicas.tell(order.range(), new Replica.TransferLeadership(order.to()));
        return this;
    }

    private Behavior<Command> onChangeReplicas(ChangeReplicas order) {
        replicas.tell(
                order.range(),
                new Replica.ChangeReplicas(new ReplicaChange(order.add(), order.remove())));
        return this;
    }

    private Behavior<Command> onStatus(Status query) {
        query.replyTo().tell(status());
        return this;
    }

    private StoreStatus status() {
        List<ReplicaStatus> statuses = new ArrayList<>();
        replicas.all().forEach(hosted -> hosted.status().ifPresent(statuses::add));
        return new StoreStatus(drain.isDraining(), statuses);
    }
}
