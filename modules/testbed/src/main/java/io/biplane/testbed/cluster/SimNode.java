package io.biplane.testbed.cluster;

import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;

import io.biplane.base.async.Promise;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.sim.Host;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kvserver.liveness.Membership;
import io.biplane.node.drain.DrainListener;
import io.biplane.node.drain.DrainOptions;
import io.biplane.node.drain.DrainOutcome;
import io.biplane.node.supervisor.NodeCommand;
import io.biplane.node.supervisor.SystemClusterSupervisor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.context.Ranges;
import io.biplane.sqlserver.tenant.TenantServerProtocol;
import io.biplane.testbed.cluster.ClusterObserver.DrainStage;
import io.biplane.testbed.cluster.ClusterObserver.Refusal;
import io.biplane.testbed.cluster.ClusterObserver.SelfEnd;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One node of a simulated cluster: a machine and the process on it. All methods are control, to be
 * called between {@code run…} calls or from control events; so are the listeners they are given.
 */
public final class SimNode {
    private final Simulation sim;
    private final SimCluster cluster;
    private final NodeConfig config;
    private final Host host;
    /** Who waits for an answer of the process: what to do for each if it ends first. */
    private final List<Runnable> unanswered = new ArrayList<>();
    /** Who is told if the process ends itself. */
    private final List<Runnable> toldOfSelfEnd = new ArrayList<>();
    /** Who is told when the next process starts. */
    private final List<Runnable> toldOfStart = new ArrayList<>();

    /** When each node was lost with this machine's disk, in the simulation's time. */
    private final Map<NodeId, Long> wiped = new TreeMap<>();

    /** Binary of the running process, or the one to boot next. */
    private ClusterVersion binary;
    /** Present while a process runs that this object booted. */
    private Optional<ActorSystem<SystemClusterSupervisor.Command>> process = Optional.empty();
    /** Goes with the disk. */
    private Location location = new Location(this);

    SimNode(SimCluster cluster, NodeConfig config, Host host, ClusterVersion binary) {
        this.sim = cluster.simulation();
        this.cluster = cluster;
        this.config = config;
        this.host = host;
        this.binary = binary;
    }

    /**
     * The node whose process runs here, or ran last; empty while a new machine's has not joined the
     * cluster yet.
     */
    public Optional<NodeId> id() {
        return cluster.observer().id(name());
    }

    /** The machine and its place. */
    public NodeConfig config() {
        return config;
    }

    /** Such as {@code n3}. */
    public String name() {
        return host.name();
    }

    /**
     * Gives the machine an empty disk. The node that lay on the old one is gone for good; the next
     * process here joins as a new one.
     *
     * @throws IllegalStateException while a process runs
     */
    public void wipe() {
        host.wipeDisk();
        location.wiped();
        id().ifPresent(node -> wiped.putIfAbsent(node, nowNanos()));
        forgetSelfEnd();
        cluster.joins(this);
    }

    /** The nodes that were lost when this machine's disk was wiped, in order. */
    public List<NodeId> wipedNodes() {
        return List.copyOf(wiped.keySet());
    }

    Optional<Long> wipedAtNanos(NodeId node) {
        return Optional.ofNullable(wiped.get(node));
    }

    long nowNanos() {
        return sim.nowNanos();
    }

    /**
     * Puts the disk of another machine into this one: the next process here is that node, under
     * this machine's address. The other machine is a spare one then, with an empty disk.
     *
     * @throws IllegalStateException while a process runs on either
     */
    public void takeDiskOf(SimNode other) {
        host.takeDiskOf(other.host);
        cluster.observer().diskMoved(other.name(), name());
        cluster.joins(this);
        cluster.becomesSpare(other);
        location = other.location;
        location.movedTo(this);
        other.location = new Location(other);
    }

    /**
     * A node has come here, with its disk or by joining; the machine may lose its syncs already.
     */
    void identified(NodeId node) {
        if (losesSyncs()) {
            cluster.invariants().distrustDisk(node);
        }
    }

    /** Whether the machine's disk answers syncs and keeps nothing by them. */
    public boolean losesSyncs() {
        return host.faults().stream()
                .anyMatch(active -> active.fault().diskAnswer() == HostFault.DiskAnswer.UNTRUE);
    }

    /** For who means the node that is here now, and acts on it later. */
    public Location location() {
        return location;
    }

    /** The machine: pause, resume, disk, clock, CPU. */
    public Host host() {
        return host;
    }

    /** Binary of the running process, or of the last one. */
    public ClusterVersion binary() {
        return binary;
    }

    public boolean isRunning() {
        return host.isRunning();
    }

    /** Whether the process has come up: it answers SQL, health and key-value requests. */
    public boolean isReady() {
        return isRunning() && cluster.observer().view(name()).isReady;
    }

    /** Whether its replicas take part in Raft, which they do before the node is ready. */
    boolean hasOpenStore() {
        return isReady() || isRunning() && host.hasActor("/user/store");
    }

    public boolean isDraining() {
        return isRunning() && cluster.observer().view(name()).isAtLeast(DrainStage.ENTERED);
    }

    /**
     * Whether {@link #drain} was called for this process, which may not have heard of it yet, or it
     * drains.
     */
    public boolean isAskedToDrain() {
        return isRunning() && cluster.observer().view(name()).isAtLeast(DrainStage.ASKED);
    }

    public boolean isDrained() {
        return isRunning() && cluster.observer().view(name()).isAtLeast(DrainStage.DONE);
    }

    /**
     * Why the last process refused to start; empty when it did not. It runs without the server of a
     * virtual cluster that refuses.
     */
    public Optional<String> refusal() {
        return cluster.observer().view(name()).refusal.map(Refusal::reason);
    }

    /** Why its process runs without the SQL server of a virtual cluster, of the first such. */
    public Optional<String> serverRefusal() {
        return cluster.observer().view(name()).unserved.entrySet().stream()
                .map(each -> name() + " does not serve " + each.getKey() + ": " + each.getValue())
                .findFirst();
    }

    /** Whether its {@link #refusal} is over a record that a fault has damaged. */
    public boolean hasMetDamage() {
        return location.isDamaged()
                && cluster.observer()
                        .view(name())
                        .refusal
                        .filter(Refusal::isOverDamage)
                        .isPresent();
    }

    /**
     * Why the last process ended itself: its clock was too far from its peers', or beyond what it
     * had persisted, or its disk hung. Empty when it did not, and once the machine is booted,
     * killed, switched off or wiped.
     */
    public Optional<String> endedItself() {
        return selfEnd().map(SelfEnd::reason);
    }

    private Optional<SelfEnd> selfEnd() {
        return cluster.observer().view(name()).selfEnd;
    }

    boolean hasEndedItself() {
        return endedItself().isPresent();
    }

    /** Whether its process ended itself at {@code atNanos} or later, and was not started again. */
    public boolean endedItselfSince(long atNanos) {
        return selfEnd().filter(end -> end.atNanos() >= atNanos).isPresent();
    }

    /** Starts the process with the binary it had last. */
    public void boot() {
        boot(binary);
    }

    /**
     * Starts the process.
     *
     * @throws IllegalStateException when one runs already
     */
    public void boot(ClusterVersion withBinary) {
        binary = withBinary;
        cluster.observer().view(name()).refusal = Optional.empty();
        forgetSelfEnd();
        location.started();
        process = Optional.of(cluster.bootProcess(this));
        toldOfStart.forEach(Runnable::run);
        toldOfStart.clear();
    }

    /** The median of the clocks of those that run, or of all; of two in the middle the earlier. */
    static long medianWallNanos(Collection<SimNode> nodes) {
        long[] readings = wallNanosOfRunning(nodes);
        if (readings.length == 0) {
            readings = nodes.stream()
                    .mapToLong(node -> node.host().clock().wallNanos())
                    .toArray();
        }
        Arrays.sort(readings);
        return readings[(readings.length - 1) / 2];
    }

    /** What the clocks of those read that run. */
    static long[] wallNanosOfRunning(Collection<SimNode> nodes) {
        long[] readings = new long[nodes.size()];
        int running = 0;
        for (SimNode node : nodes) {
            if (node.isRunning()) {
                readings[running++] = node.host().clock().wallNanos();
            }
        }
        return Arrays.copyOf(readings, running);
    }

    /** Tells {@code told} once: now if a process runs, else when the next one starts. */
    public void whenRunning(Runnable told) {
        if (isRunning()) {
            told.run();
        } else {
            toldOfStart.add(told);
        }
    }

    /**
     * Says, whenever it is asked, whether a process was started or killed, or the machine switched
     * off or wiped, after this call: whoever did so answers for its process now.
     */
    public BooleanSupplier isTakenOverFromNow() {
        long before = host.generation();
        return () -> host.generation() > before;
    }

    /** SIGKILL. A process that has ended itself counts as killed from now on. */
    public void kill() {
        if (!isRunning() && hasEndedItself()) {
            host.takeOver();
            forgetSelfEnd();
        }
        host.kill();
    }

    /** Cuts the machine's power. */
    public void powerOff() {
        if (host.disk().hasLostSyncs()) {
            location.forgot();
        }
        host.powerOff();
        forgetSelfEnd();
    }

    private void forgetSelfEnd() {
        ClusterObserver.NodeView view = cluster.observer().view(name());
        if (view.selfEnd.isPresent()) {
            view.refusal = Optional.empty(); // it was that end, amid a start
        }
        view.selfEnd = Optional.empty();
    }

    /** Kills the process if one runs, and boots it with the given binary. */
    public void restart(ClusterVersion withBinary) {
        kill();
        boot(withBinary);
    }

    /** Kills the process if one runs, and boots it again. */
    public void restart() {
        restart(binary);
    }

    /**
     * Drains the node. With {@link DrainOptions#shutdown} the process ends after a drain that went
     * well.
     */
    public void drain(DrainOptions options, DrainListener listener) {
        if (!isRunning() || process.isEmpty()) {
            sim.after(0, () -> listener.onEnd(new DrainOutcome.NotRunning(name())));
            return;
        }
        location.askedToDrain();
        cluster.observer().view(name()).reaches(DrainStage.ASKED);
        process.get().tell(new NodeCommand.Drain(options, new OutsideListener(listener)));
    }

    /** Whether its process has a SQL server of a virtual cluster now. */
    public boolean hasSqlServer(String virtualCluster) {
        return host().hasActor("/user/virtual-clusters/" + virtualCluster);
    }

    /** The virtual clusters whose servers here have begun to serve, and do not end yet. */
    public List<String> served() {
        return List.copyOf(cluster.observer().view(name()).served);
    }

    /** Sends a probe to the SQL server of a virtual cluster; it is lost if none runs here. */
    public void probe(String virtualCluster, TenantServerProtocol.Probe probe) {
        process.ifPresent(system -> ActorRefResolver.get(system)
                .resolveActorRef(system.address() + "/user/virtual-clusters/" + virtualCluster)
                .tell(probe));
    }

    /** Makes the SQL server of a virtual cluster on this node fail; tells later whether it has. */
    public BooleanSupplier crashTenant(String virtualCluster) {
        AtomicBoolean hasFailed = new AtomicBoolean();
        process.ifPresent(system -> system.tell(
                new NodeCommand.CrashTenant(virtualCluster, () -> hasFailed.set(true))));
        return hasFailed::get;
    }

    /**
     * Runs one statement as {@code root}, in a session made on this node for it.
     *
     * @param result told once, as a control event; of the error 08006 if the process ends first,
     *     and then the statement may have been carried out or not
     */
    public void runSql(String virtualCluster, String sql, Consumer<StatementResult> result) {
        run(virtualCluster, List.of(sql), true, result);
    }

    /**
     * Runs statements as {@code root} in one session, until one fails.
     *
     * @param result of the one that fails, else of the last; as for a single statement
     */
    public void runSql(
            String virtualCluster, List<String> statements, Consumer<StatementResult> result) {
        run(virtualCluster, statements, true, result);
    }

    /**
     * Runs statements as {@code root} between {@code BEGIN} and {@code COMMIT}.
     *
     * @param result of the first that fails, else of the commit; as for {@link #runSql}
     */
    public void runTransaction(
            String virtualCluster, List<String> statements, Consumer<StatementResult> result) {
        List<String> all = new ArrayList<>(List.of("BEGIN"));
        all.addAll(statements);
        all.add("COMMIT");
        run(virtualCluster, all, true, result);
    }

    /**
     * Begins a transaction as {@code root} and runs a statement in it; then the client is never
     * heard of again, and its session stays.
     *
     * @param result as for {@link #runSql}
     */
    public void abandonTransaction(
            String virtualCluster, String sql, Consumer<StatementResult> result) {
        run(virtualCluster, List.of("BEGIN", sql), false, result);
    }

    private void run(
            String virtualCluster,
            List<String> statements,
            boolean hangsUp,
            Consumer<StatementResult> result) {
        process.ifPresent(system -> system.tell(new NodeCommand.RunSql(
                virtualCluster,
                statements,
                hangsUp,
                await(result, () -> result.accept(connectionLost())))));
    }

    /** Opens a session as {@code root} on the process that runs. */
    public NodeSession openSession(String virtualCluster) {
        // By identity: the actor systems of two processes of a node are equal.
        Object own = process.orElse(null);
        NodeSession session =
                new NodeSession(this, () -> process.isPresent() && process.get() == own);
        process.ifPresent(system -> system.tell(
                new NodeCommand.OpenSession(virtualCluster, await(session::opened, () -> {}))));
        return session;
    }

    StatementResult connectionLost() {
        return StatementResult.failed(
                SqlError.of(
                        SqlState.CONNECTION_FAILURE,
                        "the process of " + name() + " ended before it answered"),
                new WorkCounters());
    }

    /**
     * Waits for an answer of the process that runs. One of the two is told, as a control event.
     *
     * @param gone told if the process ends first
     * @return where the process leaves its answer
     */
    public <T> Consumer<T> await(Consumer<T> answered, Runnable gone) {
        Runnable own = gone::run; // an identity of its own, whoever else waits alike
        unanswered.add(own);
        return answer -> {
            if (unanswered.remove(own)) {
                sim.after(0, () -> answered.accept(answer));
            }
        };
    }

    /**
     * Tells, as a control event, if the process that runs ends itself over its disk or its clock;
     * nothing if it ends otherwise, or none runs.
     */
    public void onSelfEnd(Runnable gone) {
        process.ifPresent(running -> toldOfSelfEnd.add(gone));
    }

    /** Whether the last process has ended itself over its disk, and not over its clock. */
    public boolean hasEndedOverDisk() {
        return selfEnd().filter(SelfEnd::isOverDisk).isPresent();
    }

    /**
     * Runs an actor in the node's process that is no part of it, as somebody does who has broken
     * in. Nothing happens when no process runs.
     *
     * @param name of the actor; the number of the event makes it unique
     */
    public void intrude(Behavior<?> behavior, String name) {
        process.ifPresent(system ->
                system.systemActorOf(behavior, name + "-" + sim.eventCount(), Props.empty()));
    }

    void setMembership(NodeId node, Membership membership, Consumer<Boolean> isStored) {
        process.ifPresent(system -> {
            Consumer<Boolean> answer = await(isStored, () -> isStored.accept(false));
            system.tell(new NodeCommand.SetMembership(node, membership, () -> answer.accept(true)));
        });
    }

    /** Has the node's process work on ranges. Nothing happens when no process runs. */
    public void administerRanges(Function<Ranges, Promise<?>> work) {
        process.ifPresent(system -> system.tell(new NodeCommand.AdministerRanges(work)));
    }

    void transferLease(RangeId range, NodeId to) {
        process.ifPresent(system -> system.tell(new NodeCommand.TransferLease(range, to)));
    }

    void transferLeadership(RangeId range, NodeId to) {
        process.ifPresent(system -> system.tell(new NodeCommand.TransferLeadership(range, to)));
    }

    /** The process is gone, by whatever cause. */
    void processEnded() {
        process = Optional.empty();
        unanswered.forEach(gone -> sim.after(0, gone));
        unanswered.clear();
        if (selfEnd().isPresent()) {
            toldOfSelfEnd.forEach(gone -> sim.after(0, gone));
        }
        toldOfSelfEnd.clear();
    }

    /** Brings a drain's news from the node's actor to a control event. */
    private final class OutsideListener implements DrainListener {
        private final DrainListener listener;
        private final Consumer<DrainOutcome> ended;

        OutsideListener(DrainListener listener) {
            this.listener = listener;
            this.ended = await(
                    listener::onEnd, () -> listener.onEnd(new DrainOutcome.NotRunning(name())));
        }

        @Override
        public void onProgress(String line) {
            sim.after(0, () -> listener.onProgress(line));
        }

        @Override
        public void onEnd(DrainOutcome outcome) {
            ended.accept(outcome);
        }
    }
}
