package io.biplane.node.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.StashBuffer;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.codec.CorruptDataException;
import io.biplane.kernel.host.DamagedStoreException;
import io.biplane.kernel.host.Disk;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.identity.Incarnation;
import io.biplane.kv.identity.ProcessIds;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.clock.NodeClock;
import io.biplane.kvserver.liveness.NodeLiveness;
import io.biplane.kvserver.log.DiskFailure;
import io.biplane.kvserver.store.Store;
import io.biplane.node.change.NodeChange;
import io.biplane.node.files.FileService;
import io.biplane.node.status.StatusService;
import io.biplane.settings.version.VersionRules;
import io.biplane.sqlserver.system.ControlState;
import io.biplane.sqlserver.tenant.VirtualClusters;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * The guardian of a node's process: the control plane's hand on this node. It boots the key-value
 * layer, then the tenant servers, and drains them in the opposite order. A store or liveness actor
 * that fails is not handled here, which ends the process, as a node whose disk failed must not go
 * on.
 */
public final class SystemClusterSupervisor {
    /**
     * Orders that may wait for the clock at a time. Our choice: no operator gives more in a second.
     */
    private static final int STASH_MAX = 1_000;

    private final NodeParts parts;
    private final Drainer drainer;

    /** What the guardian takes. */
    public interface Command {}

    /** A read of the system's rows is in. */
    @TraceName("supervisor.control-read")
    record ControlRead(ControlState state) implements Command {}

    /** An address or a version of a node is new. */
    @TraceName("supervisor.nodes-changed")
    enum NodesChanged implements Command {
        INSTANCE
    }

    /** A message for the file service. */
    @TraceName("supervisor.for-files")
    record ForFiles(FileService.Command message) implements Command {}

    /** A message for the status service. */
    @TraceName("supervisor.for-status")
    record ForStatus(StatusService.Command message) implements Command {}

    /** News of the tenant servers. */
    @TraceName("supervisor.servers")
    record Servers(VirtualClusters.Report report) implements Command {}

    /** The liveness record says draining. */
    @TraceName("supervisor.shown-as-draining")
    record ShownAsDraining(NodeLiveness.Stored stored) implements Command {}

    /** A pass of lease transfers is over. */
    @TraceName("supervisor.pass-over")
    record PassOver(Store.DrainProgress progress) implements Command {}

    /** The watch over the clock says that the process may begin, or has to end. */
    @TraceName("supervisor.clock-news")
    record ClockNews(NodeClock.News news) implements Command {}

    /** Most of the cluster's nodes do not listen to this process. */
    @TraceName("supervisor.outcast")
    record Outcast(String reason) implements Command {}

    /** The disk hangs for too long. */
    @TraceName("supervisor.disk-stalled")
    record DiskStalled(String reason) implements Command {}

    /** The disk has, or has not, kept that this process has started. */
    @TraceName("supervisor.start-counted")
    record StartCounted(Disk.SyncOutcome outcome) implements Command {}

    /** Time for the drain's next round. */
    @TraceName("supervisor.drain-round")
    enum DrainRound implements Command {
        INSTANCE
    }

    /** The drain's patience may be over. */
    @TraceName("supervisor.drain-late")
    enum DrainLate implements Command {
        INSTANCE
    }

    private SystemClusterSupervisor(NodeParts parts, Drainer drainer) {
        this.parts = parts;
        this.drainer = drainer;
    }

    /** A node's process. One whose binary cannot run what is on the disk ends at once. */
    public static Behavior<Command> create(NodeBoot boot, HostServices services) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            try {
                return start(boot, services, context, timers);
            } catch (DamagedStoreException | CorruptDataException damaged) {
                // As with a binary that is refused: nothing has begun yet.
                services.emit(overDisk(services, damaged));
                return Behaviors.stopped();
            }
        }));
    }

    private static Behavior<Command> start(
            NodeBoot boot,
            HostServices services,
            ActorContext<Command> context,
            TimerScheduler<Command> timers) {
        NodeMetadata memory = NodeMetadata.open(services.disk(), boot.firstSettings());
        Supplier<Behavior<Command>> begin = () -> begin(boot, services, memory, context, timers);
        if (memory.seat().isEmpty()) {
            return Joining.create(boot, services, memory, context, begin);
        }
        if (boot.origin() instanceof NodeBoot.Founder founder) {
            Optional<String> refusal = memory.seat().get().refusalTo(founder.seat());
            if (refusal.isPresent()) {
                services.emit(new NodeChange.DiskRefused(refusal.get()));
                return Behaviors.stopped();
            }
        }
        return Loading.create(boot, services, timers, begin);
    }

    private static Behavior<Command> begin(
            NodeBoot boot,
            HostServices services,
            NodeMetadata memory,
            ActorContext<Command> context,
            TimerScheduler<Command> timers) {
        Optional<String> refusal =
                VersionRules.refusalToStart(boot.binary(), memory.version(), services.hostName());
        if (refusal.isPresent()) {
            // Nothing has begun yet, so there are no children to stop in whatever order.
            services.emit(new NodeChange.BinaryRefused(services.hostName(), refusal.get()));
            return Behaviors.stopped();
        }
        ActorRef<Command> self = context.getSelf();
        ProcessIds ids = Incarnation.raise(
                memory.seat().orElseThrow().node(),
                services.disk(),
                services.random("process-ids"),
                outcome -> self.tell(new StartCounted(outcome)));
        return Behaviors.withStash(
                STASH_MAX,
                stash -> uncounted(services, stash, () -> {
                    ClockWatch clock = ClockWatch.spawn(boot, ids, services, memory, context);
                    return waiting(services, stash, () -> {
                        NodeParts parts =
                                NodeParts.assemble(boot, services, memory, clock, context);
                        Drainer drainer = new Drainer(parts, context, timers);
                        return new SystemClusterSupervisor(parts, drainer).starting();
                    });
                }));
    }

    private static NodeChange overDisk(HostServices services, RuntimeException damage) {
        return new NodeChange.EndedOverDisk(
                services.hostName(),
                false,
                damage.getMessage(),
                DamagedStoreException.in(damage).map(DamagedStoreException::store));
    }

    private static Behavior<Command> keep(StashBuffer<Command> stash, Command order) {
        stash.stash(order);
        return Behaviors.same();
    }

    /**
     * The disk may still forget that this process has started: it has no name yet that it could
     * give to anything. Orders wait.
     */
    private static Behavior<Command> uncounted(
            HostServices services, StashBuffer<Command> stash, Supplier<Behavior<Command>> next) {
        return Behaviors.receive(Command.class)
                .onMessage(StartCounted.class, counted -> {
                    if (counted.outcome() == Disk.SyncOutcome.SYNCED) {
                        return next.get();
                    }
                    return endOverDisk(services, "the start of the process cannot be written");
                })
                .onAnyMessage(order -> keep(stash, order))
                .build();
    }

    /** The clock is not above that of the process before yet: nothing runs, orders wait. */
    private static Behavior<Command> waiting(
            HostServices services, StashBuffer<Command> stash, Supplier<Behavior<Command>> start) {
        return Behaviors.receive(Command.class)
                .onMessage(
                        ClockNews.class,
                        message -> message.news() == NodeClock.Ready.INSTANCE
                                ? stash.unstashAll(start.get())
                                : endOverClock(services, message))
                .onMessage(Outcast.class, message -> endOverPeers(services, message))
                .onAnyMessage(order -> keep(stash, order))
                .build();
    }

    private static Behavior<Command> endOverClock(HostServices services, ClockNews message) {
        if (!(message.news() instanceof NodeClock.Unreliable unreliable)) {
            return Behaviors.same();
        }
        services.emit(new NodeChange.EndedOverClock(services.hostName(), unreliable.reason()));
        services.exit();
        return Behaviors.same();
    }

    private static Behavior<Command> endOverPeers(HostServices services, Outcast message) {
        services.emit(new KvServerChange.ClusterRefused(message.reason()));
        services.exit();
        return Behaviors.same();
    }

    private Behavior<Command> onClockNews(ClockNews message) {
        return endOverClock(parts.services(), message);
    }

    /** What is taken whatever the node is doing, once it has begun. */
    private BehaviorBuilder<Command> inEveryState() {
        return Behaviors.receive(Command.class)
                .onMessage(ControlRead.class, this::onControlRead)
                .onMessage(ClockNews.class, this::onClockNews)
                .onMessage(Outcast.class, message -> endOverPeers(parts.services(), message))
                .onMessage(
                        DiskStalled.class, stall -> endOverDisk(parts.services(), stall.reason()))
                .onMessageEquals(NodesChanged.INSTANCE, this::onNodesChanged)
                .onMessage(NodeCommand.Drain.class, this::onDrain)
                .onMessage(NodeCommand.RunSql.class, this::onRunSql)
                .onMessage(NodeCommand.OpenSession.class, this::onOpenSession)
                .onMessage(NodeCommand.ForPort.class, this::onForPort)
                .onMessage(ForFiles.class, this::onForFiles)
                .onMessage(ForStatus.class, this::onForStatus)
                .onMessage(NodeCommand.CrashTenant.class, this::onCrashTenant)
                .onMessage(NodeCommand.SetMembership.class, this::onSetMembership)
                .onMessage(NodeCommand.AdministerRanges.class, this::onAdministerRanges)
                .onMessage(NodeCommand.TransferLease.class, this::onTransferLease)
                .onMessage(NodeCommand.TransferLeadership.class, this::onTransferLeadership)
                .onSignal(ChildFailed.class, this::onPartFailed);
    }

    /** Ends the process; the next one may fare better. */
    static Behavior<Command> endOverDisk(HostServices services, String reason) {
        services.emit(new NodeChange.EndedOverDisk(services.hostName(), true, reason));
        services.exit();
        return Behaviors.same();
    }

    /** Tells when it was the disk. Unhandled, the signal ends the process: see {@code KvNode}. */
    private Behavior<Command> onPartFailed(ChildFailed part) {
        HostServices services = parts.services();
        DamagedStoreException.in(part.getCause())
                .ifPresentOrElse(
                        damaged -> services.emit(overDisk(services, damaged)),
                        () -> DiskFailure.reasonIn(part.getCause())
                                .ifPresent(reason -> services.emit(new NodeChange.EndedOverDisk(
                                        services.hostName(), true, reason))));
        return Behaviors.unhandled();
    }

    /** The virtual clusters' servers are not all up yet. */
    private Behavior<Command> starting() {
        return inEveryState()
                .onMessage(Servers.class, message -> {
                    if (message.report() == VirtualClusters.Settled.INSTANCE) {
                        parts.markRunning();
                        return running();
                    }
                    if (message.report() == VirtualClusters.WaitedEnough.INSTANCE) {
                        parts.markServing();
                    }
                    return Behaviors.same();
                })
                .build();
    }

    /** Everything is up. */
    private Behavior<Command> running() {
        return inEveryState()
                .onMessage(Servers.class, message -> Behaviors.same())
                .build();
    }

    /** A drain has begun, and may have ended; there is no way back but a new process. */
    private Behavior<Command> draining() {
        return inEveryState()
                .onMessage(
                        Servers.class,
                        message -> message.report() instanceof VirtualClusters.Remaining remaining
                                ? next(drainer.onServers(remaining))
                                : Behaviors.same())
                .onMessage(ShownAsDraining.class, shown -> next(drainer.onShownAsDraining()))
                .onMessage(PassOver.class, over -> next(drainer.onPassOver(over.progress())))
                .onMessageEquals(DrainRound.INSTANCE, () -> next(drainer.onRound()))
                .onMessageEquals(DrainLate.INSTANCE, () -> next(drainer.onLate()))
                .build();
    }

    private Behavior<Command> next(Drainer.Verdict verdict) {
        if (verdict == Drainer.Verdict.END_PROCESS) {
            parts.services().exit();
        }
        return Behaviors.same();
    }

    private Behavior<Command> onControlRead(ControlRead read) {
        Optional<String> refusal = parts.onControlRead(read.state());
        if (refusal.isPresent()) {
            HostServices services = parts.services();
            services.emit(new NodeChange.BinaryRefused(services.hostName(), refusal.get()));
            services.exit();
        }
        return Behaviors.same();
    }

    private Behavior<Command> onNodesChanged() {
        parts.rememberNodes();
        return Behaviors.same();
    }

    private Behavior<Command> onDrain(NodeCommand.Drain drain) {
        drainer.begin(drain.options(), drain.listener());
        return draining();
    }

    private Behavior<Command> onRunSql(NodeCommand.RunSql request) {
        parts.runSql(request);
        return Behaviors.same();
    }

    private Behavior<Command> onOpenSession(NodeCommand.OpenSession request) {
        parts.openSession(request);
        return Behaviors.same();
    }

    private Behavior<Command> onForPort(NodeCommand.ForPort message) {
        parts.tellPort(message.message());
        return Behaviors.same();
    }

    private Behavior<Command> onForFiles(ForFiles message) {
        parts.tellFiles(message.message());
        return Behaviors.same();
    }

    private Behavior<Command> onForStatus(ForStatus message) {
        parts.tellStatus(message.message());
        return Behaviors.same();
    }

    private Behavior<Command> onCrashTenant(NodeCommand.CrashTenant crash) {
        parts.virtualClusters()
                .tell(new VirtualClusters.Crash(crash.virtualCluster(), crash.failing()));
        return Behaviors.same();
    }

    private Behavior<Command> onSetMembership(NodeCommand.SetMembership request) {
        parts.setMembership(request);
        return Behaviors.same();
    }

    private Behavior<Command> onAdministerRanges(NodeCommand.AdministerRanges request) {
        parts.administerRanges(request);
        return Behaviors.same();
    }

    private Behavior<Command> onTransferLease(NodeCommand.TransferLease transfer) {
        parts.store().tell(new Store.TransferLease(transfer.range(), transfer.to()));
        return Behaviors.same();
    }

    private Behavior<Command> onTransferLeadership(NodeCommand.TransferLeadership transfer) {
        ActorRef<Store.Command> store = parts.store();
        store.tell(new Store.TransferLeadership(transfer.range(), transfer.to()));
        return Behaviors.same();
    }
}
