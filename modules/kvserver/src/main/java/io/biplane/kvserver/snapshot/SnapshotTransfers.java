package io.biplane.kvserver.snapshot;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.host.Transport;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.clock.ClockDoor;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kv.config.KvCostModel;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.message.RaftMessage;
import io.biplane.settings.kv.KvConfig;
import io.biplane.settings.registry.ByteSize;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingNames;
import io.biplane.settings.registry.SettingScope;
import io.biplane.storage.engine.SpanSnapshot;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Brings snapshots of this node's ranges to other nodes, and takes in what other nodes bring: the
 * actor around {@link SnapshotSender} and {@link SnapshotReceiver}. Child of the store, which gets
 * what arrives.
 */
public final class SnapshotTransfers extends AbstractBehavior<SnapshotTransfers.Command> {
    /** Name under which those of other nodes reach it. */
    public static final String SERVICE = "snapshots";

    /** What it understands. */
    public sealed interface Command {}

    /**
     * Bring a snapshot to a follower.
     *
     * @param to the follower's node
     * @param message Raft's, with a {@code SnapshotData}
     * @param replyTo told {@link Ended} once, unless the order is cancelled
     */
    @TraceName("snapshot.send")
    public record Send(
            RangeId range, NodeId to, RaftMessage.InstallSnapshot message, ActorRef<Ended> replyTo)
            implements Command {}

    /** The replica of this range has no use for its orders any more. */
    @TraceName("snapshot.cancel")
    public record Cancel(RangeId range) implements Command {}

    @TraceName("snapshot.received")
    private record Received(Parcel parcel) implements Command {}

    @TraceName("snapshot.peer-gone")
    private record PeerGone(Transport.PeerLost peer) implements Command {}

    @TraceName("snapshot.tick")
    private enum Tick implements Command {
        INSTANCE
    }

    @TraceName("snapshot.disk-done")
    private enum DiskDone implements Command {
        INSTANCE
    }

    /**
     * How an order ended.
     *
     * @param follower whose snapshot
     * @param node where the follower lives
     * @param isDelivered whether the node has it all; if not, {@code detail} says why
     */
    @TraceName("snapshot.ended")
    public record Ended(ReplicaId follower, NodeId node, boolean isDelivered, String detail) {}

    /** A snapshot for a replica of this node, whole. */
    @TraceName("snapshot.arrived")
    public record Arrived(NodeId from, RangeId range, RaftMessage.InstallSnapshot message) {}

    /** What it works with. */
    public record Setup(
            AddressBook nodes,
            HostServices services,
            HybridClock clock,
            KvConfig config,
            LiveSettings settings,
            KvCostModel costs,
            ActorRef<Arrived> arrivals) {
        NodeId self() {
            return nodes.self();
        }
    }

    /** How fast a node sends, all transfers together. */
    private static final Setting<ByteSize> RATE =
            Setting.bytes(SettingNames.SNAPSHOT_RATE, SettingScope.SYSTEM_ONLY);

    private final Setup setup;
    private final TimerScheduler<Command> timers;
    private final ClockDoor door;
    private final SnapshotLimits limits;
    private final SnapshotSender sender;
    private final SnapshotReceiver receiver;
    /** Parts on their way to or from the disk, in order; the first is under way. */
    private final ArrayDeque<OnDisk> line = new ArrayDeque<>();
    /** When the timer fires; {@code Long.MAX_VALUE} when it is not set. */
    private long alarmAtNanos = Long.MAX_VALUE;

    /** A part that the disk moves, and what happens then. */
    private record OnDisk(SnapshotMessage.Part part, Runnable then) {}

    private SnapshotTransfers(
            ActorContext<Command> context, TimerScheduler<Command> timers, Setup setup) {
        super(context);
        this.setup = setup;
        this.timers = timers;
        this.limits = SnapshotLimits.of(setup.config(), rate());
        HostServices services = setup.services();
        this.door = new ClockDoor(setup.clock(), services::emit, SERVICE);
        this.sender = new SnapshotSender(setup.nodes().process(), limits);
        this.receiver = new SnapshotReceiver(limits, services.disk()::hasRoomFor);
        services.transport().bind(SERVICE, context.messageAdapter(Parcel.class, Received::new));
        services.transport()
                .onPeerLost(
                        SERVICE, context.messageAdapter(Transport.PeerLost.class, PeerGone::new));
    }

    /** The snapshot transfers of a node. */
    public static Behavior<Command> create(Setup setup) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new SnapshotTransfers(context, timers, setup)));
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(Send.class, order -> after(() -> sender.add(order)))
                .onMessage(Cancel.class, cancel -> after(() -> sender.cancel(cancel.range())))
                .onMessage(Received.class, received -> after(() -> onParcel(received.parcel())))
                .onMessage(PeerGone.class, gone -> after(() -> onPeerLost(gone.peer())))
                .onMessageEquals(Tick.INSTANCE, this::onTick)
                .onMessageEquals(DiskDone.INSTANCE, () -> after(this::onDiskDone))
                .build();
    }

    private Behavior<Command> onTick() {
        alarmAtNanos = Long.MAX_VALUE;
        return after(() -> receiver.tick(nowNanos()));
    }

    private long nowNanos() {
        return setup.services().monotonicNanos();
    }

    private void onParcel(Parcel parcel) {
        setup.services().charge(setup.costs().rpcNanos());
        if (!parcel.to().equals(setup.self())) {
            return; // for the node that had this address before
        }
        if (!door.admits(parcel.sentAt(), parcel.from())) {
            return; // the sender gives the snapshot up when nothing is answered
        }
        SnapshotMessage message = parcel.message();
        if (message.id().from().equals(setup.self())) {
            sender.onReply(message, nowNanos());
        } else {
            receiver.onMessage(message, nowNanos());
        }
    }

    /**
     * Goes on when the disk has read a part, or taken it in. One after the other, so that parts
     * keep their order.
     */
    private void onDisk(SnapshotMessage.Part part, Runnable then) {
        chargeFor(part.content());
        line.add(new OnDisk(part, then));
        if (line.size() == 1) {
            moveFirst();
        }
    }

    private void moveFirst() {
        ActorRef<Command> self = getContext().getSelf();
        long bytes = line.peek().part().content().bytes();
        setup.services().disk().transfer(bytes, () -> self.tell(DiskDone.INSTANCE));
    }

    private void onDiskDone() {
        line.poll().then().run();
        while (!line.isEmpty() && !isUnderWay(line.peek().part().id())) {
            line.poll();
        }
        if (!line.isEmpty()) {
            moveFirst();
        }
    }

    private boolean isUnderWay(TransferId id) {
        return sender.isUnderWay(id) || receiver.isUnderWay(id);
    }

    /** Reading rows, or taking them in, costs what a scan's rows cost. */
    private void chargeFor(SpanSnapshot content) {
        int records = content.versions().size() + content.locals().size();
        setup.services().charge(records * setup.costs().rowNanos());
    }

    private void onPeerLost(Transport.PeerLost peer) {

        setup.nodes().nodeAt(peer.host()).ifPresent(node -> {
            sender.onPeerLost(node, nowNanos());
            receiver.onPeerLost(node, nowNanos());
        });
    }

    private long rate() {
        return setup.settings().value(RATE).count();
    }

    private Behavior<Command> after(Runnable work) {
        sender.limits(limits.withRate(rate()));
        work.run();
        sender.tick(nowNanos());
        List<SnapshotOutput> outputs = new ArrayList<>(receiver.take());
        outputs.addAll(sender.take());
        outputs.forEach(this::carryOut);
        setAlarm();
        return this;
    }

    private void carryOut(SnapshotOutput output) {
        switch (output) {
            case SnapshotOutput.Tell tell -> send(tell);
            case SnapshotOutput.Read(var part) ->
                onDisk(part, () -> sender.onRead(part, nowNanos()));
            case SnapshotOutput.Write(var part) ->
                onDisk(part, () -> receiver.onWritten(part.id(), nowNanos()));
            case SnapshotOutput.End(var order, var ended) -> order.replyTo().tell(ended);
            case SnapshotOutput.Arrive(var arrived) -> setup.arrivals().tell(arrived);
        }
    }

    private void send(SnapshotOutput.Tell tell) {
        setup.services().charge(setup.costs().rpcNanos());
        setup.nodes()
                .send(
                        tell.node(),
                        SERVICE,
                        new Parcel(setup.self(), tell.node(), setup.clock().now(), tell.message()));
    }

    /** Sets the timer to the next deadline, unless it fires earlier anyway. */
    private void setAlarm() {
        long due = Math.min(sender.deadlineNanos(), receiver.deadlineNanos());
        if (due < alarmAtNanos) {
            alarmAtNanos = due;
            long delayNanos = Math.max(0, due - nowNanos());
            timers.startSingleTimer(Tick.INSTANCE, Tick.INSTANCE, Duration.ofNanos(delayNanos));
        }
    }
}
