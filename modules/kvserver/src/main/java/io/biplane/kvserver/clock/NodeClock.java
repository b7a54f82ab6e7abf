package io.biplane.kvserver.clock;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.id.NodeId;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.Disk;
import io.biplane.kernel.host.Transport;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.clock.RemoteClocks.Standing;
import io.biplane.kvserver.log.DiskFailure;
import io.biplane.settings.kv.ClockText;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;

import java.time.Duration;
import java.util.Optional;

/**
 * Watches a node's clock for the life of its process: has a new process wait until its readings are
 * above those of the one before, measures the peers' clocks, keeps the persisted bound ahead, and
 * tells when the process has to end.
 *
 * <pre>
 *   start ──► waiting for the wall clock ──► (persisting the first bound) ──► Ready ──► watching
 *                        └───────────────────────── Unreliable ◄────────────────────────────┘
 * </pre>
 *
 * <p>Pings and their answers carry wall clocks, not hybrid ones, and pass no {@code ClockDoor}:
 * they are there to tell how far off a clock is.
 */
public final class NodeClock extends AbstractBehavior<NodeClock.Command> {
    /** Name under which peers reach it. */
    public static final String SERVICE = "clock";

    /**
     * The bound is so many intervals ahead when it is persisted. Source: CockroachDB
     * {@code periodicallyPersistHLCUpperBound}.
     */
    private static final int BOUND_INTERVALS = 3;

    /** The bound is persisted so often; 0 for never. */
    private static final Setting<Duration> BOUND_INTERVAL =
            Setting.duration("server.clock.persist_upper_bound_interval", SettingScope.APPLICATION);

    /** Whether a clock that was set forward by half the max offset ends its node. */
    private static final Setting<Boolean> FORWARD_JUMP_CHECK =
            Setting.bool("server.clock.forward_jump_check.enabled", SettingScope.APPLICATION);

    /** What it understands. */
    public sealed interface Command {}

    /** Keep the bound fresh so often from now on; 0 ends that. */
    @TraceName("clock.persist-every")
    private record PersistEvery(long nanos) implements Command {}

    /**
     * A peer's ping.
     *
     * @param address where to answer, if nobody has yet; else empty. Of a node that has joined or
     *     moved with a wrong clock all gossip is refused, and with it its address
     */
    @TraceName("clock.ping")
    record Ping(NodeId from, long number, long sentAtNanos, String address)
            implements Command, WireMessage {}

    /** A peer's answer, with what the ping had and the peer's wall clock. */
    @TraceName("clock.pong")
    record Pong(NodeId from, long number, long sentAtNanos, long wallNanos)
            implements Command, WireMessage {}

    @TraceName("clock.peer-gone")
    private record PeerGone(Transport.PeerLost peer) implements Command {}

    @TraceName("clock.bound-synced")
    private record BoundSynced(long boundNanos, Disk.SyncOutcome outcome) implements Command {}

    @TraceName("clock.beyond-bound")
    private record BeyondBound(long wallNanos) implements Command {}

    @TraceName("clock.timer")
    private enum Timer implements Command {
        /** Look at the wall clock again: is the wait over? */
        WAIT,
        /** Ping everybody. */
        PING,
        /** Persist the next bound. */
        PERSIST,
        /** Somebody's timestamp was refused: is it this node's clock? */
        LOOK,
        /** The peers that were asked again have had their time. */
        CONFIRM
    }

    /** What it tells the process. */
    public sealed interface News {}

    /** Readings are above those of the process before: everything else may start. */
    @TraceName("clock.ready")
    public enum Ready implements News {
        INSTANCE
    }

    /** The process must end at once. The text is the modelled system's. */
    @TraceName("clock.unreliable")
    public record Unreliable(String reason) implements News {}

    private final NodeClockSetup setup;
    private final TimerScheduler<Command> timers;
    private final ClockRecord kept;
    private final RemoteClocks remote;
    private final ForwardJump jump;
    /** How often a new bound of the clock is persisted; 0 for never. */
    private long persistIntervalNanos;

    /**
     * Wall time that has to be passed before this process may begin; {@code Long.MIN_VALUE} on a
     * disk where none ran before.
     */
    private final long beginAfterNanos;

    /** Whether the trace has been told that this process waits. */
    private boolean isWaiting;

    /** Whether the process was told to begin; said once, never taken back. */
    private boolean isReady;

    /** What the last look found: too few peers agree with this node's clock. Each look sets it. */
    private boolean isUnreliable;

    /**
     * Whether a look or a report is on its way, so that a flood of refusals asks for one. The look
     * resets it.
     */
    private boolean isAlarmed;

    private NodeClock(
            ActorContext<Command> context, TimerScheduler<Command> timers, NodeClockSetup setup) {
        super(context);
        this.setup = setup;
        this.timers = timers;
        this.kept = ClockRecord.in(setup.services().disk().records());
        this.remote = new RemoteClocks(
                setup.config().clocks().toleratedNanos(),
                setup.config().routing().sendTimeoutNanos());
        this.jump = new ForwardJump(setup.clock().wallNanos(), setup.services().monotonicNanos());
        this.persistIntervalNanos = setup.settings().value(BOUND_INTERVAL).toNanos();
        ActorRef<Command> self = context.getSelf();
        setup.settings()
                .onChange(BOUND_INTERVAL, every -> self.tell(new PersistEvery(every.toNanos())));
        this.beginAfterNanos = beginAfterNanos();
        kept.write(kept.boundNanos());
        setup.clock().alarms(alarms(self));
        setup.services()
                .transport()
                .onPeerLost(
                        SERVICE, context.messageAdapter(Transport.PeerLost.class, PeerGone::new));
        long periodNanos = setup.config().routing().probeNanos();
        // Nodes do not ping in step: the rounds after the first come at a drawn instant.
        long firstNanos = setup.services().random("clock").nextLong(periodNanos);
        timers.startTimerWithFixedDelay(
                Timer.PING,
                Timer.PING,
                Duration.ofNanos(firstNanos),
                Duration.ofNanos(periodNanos));
        pingAll();
        onWait();
    }

    /** The watch of a node; binds itself as service {@value #SERVICE}. */
    public static Behavior<Command> create(NodeClockSetup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            setup.services().transport().bind(SERVICE, context.getSelf());
            return new NodeClock(context, timers, setup);
        }));
    }

    private HybridClock.Alarms alarms(ActorRef<Command> self) {
        return new HybridClock.Alarms() {
            @Override
            public void refused() {
                if (!isAlarmed) {
                    isAlarmed = true;
                    self.tell(Timer.LOOK);
                }
            }

            @Override
            public void beyondBound(long wallNanos) {
                if (!isAlarmed) {
                    isAlarmed = true;
                    self.tell(new BeyondBound(wallNanos));
                }
            }

            @Override
            public void jumpedBack(long byNanos) {
                setup.services().emit(new KvServerChange.ClockJumpedBack(byNanos));
            }
        };
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(Ping.class, this::onPing)
                .onMessage(Pong.class, this::onPong)
                .onMessage(PeerGone.class, this::onPeerGone)
                .onMessage(PersistEvery.class, this::onPersistEvery)
                .onMessage(BoundSynced.class, this::onBoundSynced)
                .onMessage(BeyondBound.class, this::onBeyondBound)
                .onMessageEquals(Timer.WAIT, this::onWait)
                .onMessageEquals(Timer.PING, this::onPingTimer)
                .onMessageEquals(Timer.PERSIST, this::onPersist)
                .onMessageEquals(Timer.LOOK, this::onLook)
                .onMessageEquals(Timer.CONFIRM, this::onConfirm)
                .build();
    }

    // ---- the start

    /**
     * A process that never ran has nothing to stay above. Else its clock may have been driven by
     * others' fast clocks, by up to the max offset, unless a bound says how far it got.
     */
    private long beginAfterNanos() {
        if (!kept.hasRun()) {
            return Long.MIN_VALUE;
        }
        return kept.boundNanos() != 0
                ? kept.boundNanos()
                : setup.clock().wallNanos() + setup.config().maxOffsetNanos();
    }

    private Behavior<Command> onWait() {
        long wallNanos = setup.clock().wallNanos();
        if (wallNanos <= beginAfterNanos) {
            if (!isWaiting) {
                isWaiting = true;
                setup.services()
                        .emit(new KvServerChange.ClockWaitBegun(
                                kept.boundNanos() != 0, beginAfterNanos - wallNanos));
            }
            // The clock may be set while we wait, and may not run true: look again at each ping.
            long patienceNanos = Math.min(
                    beginAfterNanos + 1 - wallNanos, setup.config().routing().probeNanos());
            timers.startSingleTimer(Timer.WAIT, Timer.WAIT, Duration.ofNanos(patienceNanos));
            return this;
        }
        boolean hasWaited = beginAfterNanos != Long.MIN_VALUE;
        if (hasWaited && judge(standing())) {
            return this;
        }
        if (persistIntervalNanos > 0) {
            onPersist();
        } else {
            becomeReady();
        }
        return this;
    }

    private void becomeReady() {
        if (!isReady) {
            isReady = true;
            setup.listener().tell(Ready.INSTANCE);
        }
    }

    // ---- the persisted bound

    private Behavior<Command> onPersistEvery(PersistEvery order) {
        if (order.nanos() == persistIntervalNanos) {
            return this;
        }
        persistIntervalNanos = order.nanos();
        if (persistIntervalNanos > 0) {
            return onPersist();
        }
        timers.cancel(Timer.PERSIST);
        setup.clock().bound(Long.MAX_VALUE);
        kept.write(0);
        return this;
    }

    private Behavior<Command> onPersist() {
        long boundNanos = Math.max(
                kept.boundNanos(),
                setup.clock().peek().wallNanos() + BOUND_INTERVALS * persistIntervalNanos);
        Disk disk = setup.services().disk();
        kept.write(boundNanos);
        ActorRef<Command> self = getContext().getSelf();
        disk.sync(outcome -> self.tell(new BoundSynced(boundNanos, outcome)));
        timers.startSingleTimer(
                Timer.PERSIST, Timer.PERSIST, Duration.ofNanos(persistIntervalNanos));
        return this;
    }

    private Behavior<Command> onBoundSynced(BoundSynced synced) {
        DiskFailure.requireSynced(synced.outcome(), "the bound of the clock");
        if (persistIntervalNanos > 0) {
            setup.clock().bound(synced.boundNanos());
            becomeReady();
        }
        return this;
    }

    private Behavior<Command> onBeyondBound(BeyondBound beyond) {
        setup.listener()
                .tell(new Unreliable("wall time " + beyond.wallNanos()
                        + " is not allowed to be greater than upper bound of "
                        + kept.boundNanos()));
        return this;
    }

    // ---- the peers' clocks

    private Behavior<Command> onPingTimer() {
        if (!hasJumped()) {
            boolean isTakenUp = look();
            endHungConnections();
            if (!isTakenUp) {
                pingAll();
            }
        }
        return this;
    }

    /**
     * Pings are the RPC layer's heartbeats, too: a connection on which one has no answer in time is
     * closed, so that all that waits for an answer over it fails. Source: CockroachDB
     * {@code rpc/heartbeat.go}.
     */
    private void endHungConnections() {
        long nowNanos = setup.services().monotonicNanos();
        followMoves(nowNanos);
        // A connection is one with an address, and nothing tells that it is over but its pings.
        remote.takeHungAddresses(nowNanos).forEach(setup.services().transport()::disconnect);
        for (NodeId peer : remote.hung(nowNanos)) {
            setup.nodes().address(peer).ifPresent(setup.services().transport()::disconnect);
        }
    }

    private void followMoves(long nowNanos) {
        for (NodeId peer : setup.nodes().peers()) {
            setup.nodes().address(peer).ifPresent(address -> remote.isAt(peer, address, nowNanos));
        }
    }

    /** Whether the process has to end because its clock was set forward; tells so. */
    private boolean hasJumped() {
        Optional<String> text = jump.look(
                        setup.clock().wallNanos(),
                        setup.services().monotonicNanos(),
                        setup.config().maxOffsetNanos() / 2)
                .filter(found -> setup.settings().value(FORWARD_JUMP_CHECK));
        text.ifPresent(found -> setup.listener().tell(new Unreliable(found)));
        return text.isPresent();
    }

    private void pingAll() {
        long nowNanos = setup.services().monotonicNanos();
        followMoves(nowNanos);
        for (NodeId peer : setup.nodes().peers()) {
            long number = remote.ping(peer, nowNanos);
            String address =
                    number == 1 || remote.wasAnswered() ? "" : setup.services().hostName();
            Ping ping = new Ping(setup.self(), number, nowNanos, address);
            setup.nodes().send(peer, SERVICE, ping);
        }
    }

    private Behavior<Command> onPing(Ping ping) {
        Pong pong = new Pong(
                setup.self(), ping.number(), ping.sentAtNanos(), setup.clock().wallNanos());
        if (ping.address().isEmpty()) {
            setup.nodes().send(ping.from(), SERVICE, pong);
        } else {
            setup.nodes().answer(ping.from(), ping.address(), SERVICE, pong);
        }
        return this;
    }

    private Behavior<Command> onPong(Pong pong) {
        remote.answered(
                pong.from(),
                pong.number(),
                pong.sentAtNanos(),
                pong.wallNanos(),
                setup.services().monotonicNanos());
        return timers.isTimerActive(Timer.CONFIRM) && remote.isAnswered() ? onConfirm() : this;
    }

    private Behavior<Command> onPeerGone(PeerGone gone) {
        setup.nodes().nodeAt(gone.peer().host()).ifPresent(remote::lost);
        return this;
    }

    private Behavior<Command> onLook() {
        isAlarmed = false;
        look();
        return this;
    }

    private Behavior<Command> onConfirm() {
        timers.cancel(Timer.CONFIRM);
        judge(remote.confirmed(setup.clock().wallNanos(), setup.services().monotonicNanos()));
        return this;
    }

    /**
     * Whether the process ends, or pings are on their way. A clock that seems off is held against
     * new answers first: all clocks may have been set alike, as for a leap second.
     */
    private boolean look() {
        Standing standing = standing();
        if (isUnreliable || !standing.isUnreliable()) {
            return judge(standing);
        }
        if (!timers.isTimerActive(Timer.CONFIRM)) {
            pingAll();
            timers.startSingleTimer(
                    Timer.CONFIRM,
                    Timer.CONFIRM,
                    Duration.ofNanos(setup.config().clocks().toleratedNanos()));
        }
        return true;
    }

    private Standing standing() {
        return remote.standing(setup.clock().wallNanos(), setup.services().monotonicNanos());
    }

    /** Whether the process has to end; tells so. */
    private boolean judge(Standing standing) {
        boolean wasUnreliable = isUnreliable;
        isUnreliable = standing.isUnreliable();
        if (!isUnreliable) {
            return false;
        }
        String text = "clock synchronization error: this node is more than "
                + ClockText.duration(setup.config().clocks().toleratedNanos())
                + " away from at least half of the known nodes (" + standing.within() + " of "
                + standing.measured() + " are within the offset)";
        if (!setup.config().clocks().endsProcess()) {
            if (!wasUnreliable) {
                setup.services().emit(new KvServerChange.ClockUnreliable(text));
            }
            return false;
        }
        setup.listener().tell(new Unreliable(text));
        return true;
    }
}
