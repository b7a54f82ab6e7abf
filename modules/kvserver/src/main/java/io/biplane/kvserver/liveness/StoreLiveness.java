package io.biplane.kvserver.liveness;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.buggify.Buggify;
import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.Disk;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.clock.ClockDoor;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.change.LeaseMeasurement;
import io.biplane.kvserver.liveness.SupportView.Support;
import io.biplane.kvserver.log.DiskFailure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks all peers for support each second and gives them support, as {@link SupportCore} says. One
 * message a peer a second each way.
 *
 * <p>What must be durable is written at once and synced before it is asked for, answered or shown;
 * what comes in during a sync shares the next one. So a store whose disk hangs asks for nothing and
 * answers nothing: its peers take it for silent, and its leaders lose their support. Withdrawal is
 * looked for only when a promise can have run out, at instants of a 100 ms grid.
 *
 * <p>Source: CockroachDB {@code storeliveness/support_manager.go}.
 */
public final class StoreLiveness extends AbstractBehavior<StoreLiveness.Command> {
    /** Name under which peers reach it. */
    public static final String SERVICE = "store-liveness";

    /** What it understands. */
    public sealed interface Command {}

    /**
     * A peer asks for support.
     *
     * @param until in the peer's clock
     */
    @TraceName("store-liveness.beat")
    public record Beat(NodeId from, long epoch, Timestamp until, Timestamp sentAt)
            implements Command, WireMessage {}

    /** A peer's answer: what it promises now. */
    @TraceName("store-liveness.promise")
    public record Promise(NodeId from, Support support, Timestamp sentAt)
            implements Command, WireMessage {}

    @TraceName("store-liveness.synced")
    private record Synced(SupportCore covered, List<NodeId> toAnswer, Disk.SyncOutcome outcome)
            implements Command {}

    @TraceName("store-liveness.tick")
    private enum Tick implements Command {
        INSTANCE
    }

    @TraceName("store-liveness.check")
    private enum Check implements Command {
        INSTANCE
    }

    private final StoreLivenessSetup setup;
    private final TimerScheduler<Command> timers;
    private final ClockDoor door;

    /** No promise is withdrawn before: a store that was down cannot know who beat meanwhile. */
    private final Timestamp graceUntil;

    /**
     * Nor before this monotonic instant, by which the others have connected to a store that was
     * started again.
     */
    private final long reachedByNanos;

    /** The process before has asked for support until then: this one waits until that is over. */
    private final Timestamp askedBefore;

    /**
     * Who asked for support since the last sync began, in order, each once: answered when the
     * promise is durable.
     */
    private final List<NodeId> unanswered = new ArrayList<>();
    /**
     * What this store promised and was promised, ahead of the disk. Others see a promise of ours
     * only when it is durable, so {@code setup.view()} may lag behind.
     */
    private SupportCore core;
    /**
     * Whether a sync is under way; its outcome resets it, and begins the next one if {@link #core}
     * has moved on.
     */
    private boolean syncing;

    /**
     * What the disk is known to hold: no higher epoch and no later end is asked for. Nothing before
     * the first sync of this process.
     */
    private SupportCore durable = SupportCore.INITIAL;

    private StoreLiveness(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            StoreLivenessSetup setup) {
        super(context);
        this.setup = setup;
        this.timers = timers;
        this.door = new ClockDoor(setup.clock(), setup.services()::emit, SERVICE);
        this.graceUntil = setup.clock().peek().plusNanos(setup.timings().supportNanos());
        SupportCore before = SupportRecord.read(setup.services().disk().records());
        this.reachedByNanos = setup.services().monotonicNanos()
                + (before.equals(SupportCore.INITIAL) ? 0 : setup.reconnectNanos());
        this.core = before.restarted();
        this.askedBefore = core.askedUntil();
        show(core.view().given());
        save();
        scheduleCheck();
        long periodNanos = setup.timings().supportHeartbeatNanos();
        // Stores do not beat in step: the first one comes at a drawn instant.
        long firstNanos = setup.services().random("store-liveness").nextLong(periodNanos);
        timers.startTimerWithFixedDelay(
                Tick.INSTANCE,
                Tick.INSTANCE,
                Duration.ofNanos(firstNanos),
                Duration.ofNanos(periodNanos));
    }

    /** Store liveness of a node; binds itself as service {@value #SERVICE}. */
    public static Behavior<Command> create(StoreLivenessSetup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            setup.services().transport().bind(SERVICE, context.getSelf());
            return new StoreLiveness(context, timers, setup);
        }));
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(Beat.class, this::onBeat)
                .onMessage(Promise.class, this::onPromise)
                .onMessage(Synced.class, this::onSynced)
                .onMessage(Tick.class, tick -> onTick())
                .onMessage(Check.class, check -> onCheck())
                .build();
    }

    private Behavior<Command> onTick() {
        if (!setup.version().current().isAtLeast(ClusterVersion.LEADER_LEASES)) {
            return this;
        }
        Timestamp now = setup.clock().now();
        if (now.isAfter(askedBefore) && !Buggify.at(BuggifyPoint.SUPPORT_ASKED_LATE)) {
            core = core.asking(now.plusNanos(setup.timings().supportNanos()));
            save();
        }
        return this;
    }

    /** Asks for what the disk now holds. */
    private void ask() {
        Timestamp now = setup.clock().now();
        for (NodeId peer : setup.nodes().peers()) {
            long epoch = core.epochFor(peer);
            if (epoch <= durable.epoch()) {
                Beat beat = new Beat(setup.self(), epoch, durable.askedUntil(), now);
                setup.nodes().send(peer, SERVICE, beat);
            }
        }
    }

    private Behavior<Command> onBeat(Beat beat) {
        if (!door.admits(beat.sentAt(), beat.from().toString())) {
            return this;
        }
        core = core.onBeat(beat.from(), beat.epoch(), beat.until());
        if (!unanswered.contains(beat.from())) {
            unanswered.add(beat.from());
        }
        save();
        scheduleCheck();
        return this;
    }

    private Behavior<Command> onPromise(Promise promise) {
        if (!door.admits(promise.sentAt(), promise.from().toString())) {
            return this;
        }
        long epochBefore = core.epoch();
        core = core.onAnswer(promise.from(), promise.support());
        if (core.epoch() != epochBefore) {
            save();
        }
        show(setup.view().current().given());
        return this;
    }

    /** @param given as far as it is durable */
    private void show(Promises given) {
        // After any other restart the wait is over by the end of the grace.
        Timestamp muchLater = graceUntil.plusNanos(setup.timings().supportNanos());
        boolean isHeldBack =
                askedBefore.isAfter(muchLater) && core.askedUntil().equals(askedBefore);
        setup.view().set(new SupportView(given, core.view().received(), isHeldBack));
    }

    private void save() {
        Disk disk = setup.services().disk();
        SupportRecord.write(core, disk.records());
        if (!syncing) {
            sync(disk);
        }
    }

    private void sync(Disk disk) {
        syncing = true;
        SupportCore covered = core;
        List<NodeId> toAnswer = List.copyOf(unanswered);
        unanswered.clear();
        ActorRef<Command> self = getContext().getSelf();
        disk.sync(outcome -> self.tell(new Synced(covered, toAnswer, outcome)));
    }

    private Behavior<Command> onSynced(Synced synced) {
        syncing = false;
        SupportCore covered = synced.covered();
        DiskFailure.requireSynced(synced.outcome(), "the promises of support");
        boolean asks = covered.askedUntil().isAfter(durable.askedUntil().max(askedBefore));
        durable = covered;
        SupportView given = covered.view();
        show(given.given());
        if (asks) {
            ask();
        }
        Timestamp now = setup.clock().now();
        for (NodeId peer : synced.toAnswer()) {
            Promise promise = new Promise(setup.self(), given.given().get(peer), now);
            setup.nodes().send(peer, SERVICE, promise);
        }
        if (isAheadOf(covered) || !unanswered.isEmpty()) {
            sync(setup.services().disk());
        }
        return this;
    }

    private boolean isAheadOf(SupportCore covered) {
        return core.epoch() != covered.epoch()
                || !core.askedUntil().equals(covered.askedUntil())
                || !core.view().given().equals(covered.view().given());
    }

    private Behavior<Command> onCheck() {
        SupportCore next = core.withdrawn(setup.clock().peek());
        List<NodeId> lapsed = new ArrayList<>();
        next.view().given().forEach((peer, support) -> {
            if (!support.equals(core.view().given().get(peer))) {
                lapsed.add(peer);
            }
        });
        long leftNanos = reachedByNanos - setup.services().monotonicNanos();
        if (leftNanos > 0 && !lapsed.isEmpty()) {
            lapsed.forEach(
                    peer -> setup.services().emit(new KvServerChange.SupportKept(peer, leftNanos)));
            timers.startSingleTimer(Check.INSTANCE, Check.INSTANCE, Duration.ofNanos(leftNanos));
            return this;
        }
        if (!next.equals(core)) {
            lapsed.forEach(
                    peer -> setup.services().measured(new LeaseMeasurement.SupportWithdrawn(peer)));
            core = next;
            save();
        }
        scheduleCheck();
        return this;
    }

    /** Sets the timer to the first instant of the grid at which a promise can have run out. */
    private void scheduleCheck() {
        Timestamp expires = core.nextExpiration();
        if (expires.equals(Timestamp.MAX)) {
            timers.cancel(Check.INSTANCE);
            return;
        }
        if (timers.isTimerActive(Check.INSTANCE)) {
            return; // it fires no later than needed: promises only grow
        }
        long gridNanos = setup.timings().supportCheckNanos();
        long waitNanos = Math.max(
                expires.max(graceUntil).wallNanos() - setup.clock().peek().wallNanos(), 0);
        // A longer wait comes of a clock that is behind, and that may be set meanwhile.
        long waitNanosMax =
                setup.timings().supportNanos() + setup.timings().supportHeartbeatNanos();
        long atNanos = setup.services().monotonicNanos() + Math.min(waitNanos, waitNanosMax);
        long onGridNanos = Buggify.at(BuggifyPoint.SUPPORT_WITHDRAWN_AT_ONCE)
                ? atNanos + 1
                : (atNanos / gridNanos + 1) * gridNanos;
        timers.startSingleTimer(
                Check.INSTANCE,
                Check.INSTANCE,
                Duration.ofNanos(onGridNanos - setup.services().monotonicNanos()));
    }
}
