package io.biplane.testbed.cluster;

import akka.actor.typed.ActorSystem;

import com.typesafe.config.Config;

import io.biplane.base.id.ClusterId;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.invariant.Invariant;
import io.biplane.base.key.Span;
import io.biplane.base.random.Latency;
import io.biplane.kernel.disk.DeviceSpec;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.sim.Host;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.Measurement;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kvserver.bootstrap.BootstrapPlan;
import io.biplane.kvserver.invariant.RunningClocks;
import io.biplane.kvserver.invariant.SimulationInvariants;
import io.biplane.kvserver.liveness.Membership;
import io.biplane.kvserver.liveness.StoreLiveness;
import io.biplane.kvserver.spanconfig.SpanConfigs;
import io.biplane.node.change.NodeChange;
import io.biplane.node.files.DiskFolder;
import io.biplane.node.files.FileService;
import io.biplane.node.files.LocalFolder;
import io.biplane.node.files.ObjectStore;
import io.biplane.node.status.NodeTable;
import io.biplane.node.supervisor.NodeBoot;
import io.biplane.node.supervisor.SystemClusterSupervisor;
import io.biplane.settings.zone.SpanConfig;
import io.biplane.sql.session.StatementResult;
import io.biplane.storage.journal.PersistencePlugins;
import io.biplane.testbed.invariant.ReaderTenants;
import io.biplane.testbed.invariant.TenantIsolation;
import io.biplane.testbed.invariant.VersionOrder;
import io.biplane.testbed.kafka.Kafka;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A cluster in a simulation: machines n1 to nN, the processes on them, and the operator's hands and
 * eyes. Where there are several ({@link SimClusters}), each knows nothing of the others. All
 * methods are control, to be called between {@code run…} calls or from control events.
 */
public final class SimCluster {
    private static final long NANOS_PER_MICRO = 1_000L;

    /** Names a node's journal on its disk, whatever machine the disk is in. */
    static final String STORE = "store";

    private static final Config AKKA = Host.closedConfig(PersistencePlugins.forRaftLogs(STORE)
            .withFallback(PersistencePlugins.simulated(STORE)));

    private final Simulation sim;
    private final ClusterId id;
    private final ClusterConfig config;
    private BootstrapPlan plan;
    private final ClusterObserver observer =
            new ClusterObserver(this::onProcessEnd, (host, node) -> node(host).identified(node));
    private final ShownStates shown =
            new ShownStates(() -> SimNode.medianWallNanos(this.nodes.values()));
    private final SimulationInvariants invariants;
    private final VersionOrder versionOrder;
    private final ReaderTenants readers = new ReaderTenants();
    /** By name, in order of their numbers. */
    private final LinkedHashMap<String, SimNode> nodes = new LinkedHashMap<>();

    /** Machines whose disk does not begin as the cluster's plan says. */
    private final TreeSet<String> joining = new TreeSet<>();

    /** Of those the machines on which no process was started yet. */
    private final TreeSet<String> spare = new TreeSet<>();

    private final ClusterAddresses addresses;

    private FileService.Places files;
    private final SortedMap<String, String> presets = new TreeMap<>();

    private SimCluster(
            Simulation sim,
            ClusterConfig config,
            ObjectStore objectStore,
            ClusterAddresses addresses) {
        this.addresses = addresses;
        this.files =
                new FileService.Places(objectStore, services -> new DiskFolder(services.disk()));
        this.sim = sim;
        this.config = config;
        this.id = ClusterId.draw(
                sim.random(config.name().isEmpty() ? "cluster.id" : "cluster.id." + config.name()));
        this.plan = BootstrapLayout.plan(config);
        long maxOffsetNanos = config.storage().kv().maxOffsetNanos();
        this.invariants = new SimulationInvariants(
                id -> nodeOf(id).filter(SimNode::isRunning).isPresent(),
                new RunningClocks(
                        () -> SimNode.wallNanosOfRunning(nodes.values()),
                        maxOffsetNanos,
                        sim::nowNanos));
        this.versionOrder = new VersionOrder(
                BootstrapLayout.initialVersions(config),
                BootstrapLayout.versionsById(config),
                sim::nowNanos);
    }

    private void onPromise(TraceEvent event) {
        if (event instanceof TraceEvent.Delivery delivery && has(delivery.host())) {
            StoreLiveness.Promise promise = (StoreLiveness.Promise) delivery.message();
            observer.id(delivery.host()).ifPresent(peer -> invariants.promised(promise, peer));
        }
    }

    /** Adds the machines to the simulation; nothing is booted. */
    public static SimCluster create(Simulation sim, ClusterConfig config) {
        return create(
                sim,
                config,
                new ObjectStore(),
                new ClusterAddresses(sim, config.nodes().getFirst()));
    }

    static SimCluster create(
            Simulation sim,
            ClusterConfig config,
            ObjectStore objectStore,
            ClusterAddresses addresses) {
        SimCluster cluster = new SimCluster(sim, config, objectStore, addresses);
        addresses.add(cluster);
        sim.trace().onStateChange(cluster.observer::onEvent);
        sim.trace().onStateChange(cluster::onDrained);
        sim.trace().onRareMeasurement(cluster::onDecommissioned);
        cluster.shown.watch(sim.trace(), cluster::has);
        cluster.readers.watch(sim.trace(), cluster::has);
        cluster.versionOrder.watch(sim.trace(), cluster::has);
        sim.trace().onDelivery(List.of(StoreLiveness.Promise.class), cluster::onPromise);
        for (NodeConfig node : config.nodes()) {
            Host host = sim.addHost(node.hostName(), spec(node));
            cluster.observer.add(host.name(), Optional.of(new NodeId(node.number())));
            cluster.nodes.put(host.name(), new SimNode(cluster, node, host, config.version()));
        }
        return cluster;
    }

    private void onProcessEnd(String host) {
        node(host).processEnded();
        observer.id(host).ifPresent(invariants::ended);
    }

    private void onDecommissioned(String host, Measurement measurement) {
        if (measurement instanceof NodeTable.Decommissioned left && has(host)) {
            nodeOf(left.node()).ifPresent(node -> node.location().decommissioned(left.node()));
        }
    }

    private void onDrained(TraceEvent event) {
        if (event instanceof TraceEvent.StateChanged changed
                && nodes.containsKey(changed.host())
                && changed.change() instanceof NodeChange.DrainDone done) {
            invariants.drained(done.node());
            Invariant.check(
                    observer.view(changed.host()).sessions == 0,
                    () -> done.node() + " has drained, and has a SQL session open");
        }
    }

    /**
     * Adds a machine to a cluster that runs. Its first process joins the cluster when it is booted,
     * and gets its id then.
     *
     * @param node numbered one above the last
     */
    public SimNode addNode(NodeConfig node) {
        if (node.number() != nodes.size() + 1) {
            throw new IllegalArgumentException(
                    "the next node is number " + (nodes.size() + 1) + ", not " + node.number());
        }
        NodeConfig ours = node.in(config.name());
        Host host = sim.addHost(ours.hostName(), spec(ours));
        observer.add(host.name(), Optional.empty());
        SimNode added = new SimNode(this, ours, host, newestBinary());
        becomesSpare(added);
        nodes.put(host.name(), added);
        return added;
    }

    /** Whoever begins on this machine's empty disk has to join the cluster. */
    void joins(SimNode node) {
        joining.add(node.name());
    }

    /** A machine with an empty disk, on which nothing starts until somebody says so. */
    void becomesSpare(SimNode machine) {
        joins(machine);
        spare.add(machine.name());
    }

    /** What an operator installs on a new machine: it may join whatever version is active. */
    public ClusterVersion newestBinary() {
        ClusterVersion newest = config.version();
        for (SimNode node : Availability.members(this)) {
            newest = node.binary().isAtLeast(newest) ? node.binary() : newest;
        }
        return newest;
    }

    private static HostSpec spec(NodeConfig node) {
        long syncNanos = node.diskSyncMicros() * NANOS_PER_MICRO;
        return HostSpec.defaults()
                .cores(node.cores())
                .region(node.region())
                .zone(node.zone())
                .disk(DeviceSpec.defaults().sync(Latency.normal(syncNanos, syncNanos / 5)));
    }

    /**
     * Boots every node that does not run: all at once, so that the first elections succeed. Their
     * periodic timers have phases of their own.
     */
    public void boot() {
        for (SimNode node : nodes()) {
            if (!node.isRunning()) {
                node.boot();
            }
        }
    }

    /**
     * Whether every node has come up and each range has a leaseholder. A node that ended itself is
     * as far as it will come.
     */
    public boolean isReady() {
        for (SimNode node : nodes()) {
            if (!node.isReady() && node.endedItself().isEmpty()) {
                return false;
            }
        }
        for (RangeDescriptor range : ranges()) {
            Optional<NodeId> holder = observer.leaseholder(range.id());
            if (holder.isEmpty()
                    || nodeOf(holder.get()).filter(SimNode::hasEndedItself).isPresent()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Runs the simulation until {@link #isReady}; false when that took longer than the limit in
     * virtual time.
     */
    public boolean runUntilReady(long limitNanos) {
        long endAtNanos = sim.nowNanos() + limitNanos;
        while (!isReady() && sim.nowNanos() < endAtNanos) {
            sim.runFor(Math.min(10_000_000L, endAtNanos - sim.nowNanos()));
        }
        return isReady();
    }

    public Simulation simulation() {
        return sim;
    }

    /** What people call it where a simulation has several; empty for the only one. */
    public String name() {
        return config.name();
    }

    /**
     * What something in this cluster is called outside it: {@code main}, or {@code east.main} where
     * a simulation has several.
     */
    public String fullName(String nameInCluster) {
        return name().isEmpty() ? nameInCluster : name() + "." + nameInCluster;
    }

    /** What tells it from all other clusters. */
    public ClusterId id() {
        return id;
    }

    public ClusterConfig config() {
        return config;
    }

    /** The store behind {@code s3://}, which the clusters of a simulation share. */
    public ObjectStore objectStore() {
        return files.objectStore();
    }

    /** Replaces the external I/O folders on the simulated disks, for processes booted later. */
    public void externalIoFolders(Function<HostServices, LocalFolder> folders) {
        files = new FileService.Places(files.objectStore(), folders);
    }

    /** The machine behind {@code kafka://}, which the clusters of a simulation share. */
    public Kafka kafka() {
        return addresses.kafka();
    }

    /**
     * Makes a changefeed go back to its checkpoint, without a wait, when one of its aggregators
     * next reports.
     */
    public void restartChangefeed(long job) {
        addresses.requestRestart(job);
    }

    /** Where replication URIs lead. The clusters of a simulation share it. */
    public ClusterAddresses addresses() {
        return addresses;
    }

    /**
     * Gives every virtual cluster a value of an application setting, unless it sets its own. It
     * applies to processes booted later, and stores no row.
     */
    public void preset(String setting, String value) {
        presets.put(setting, value);
    }

    /** Gives the first virtual cluster its content. No node may have been booted. */
    public void startFrom(TenantCopy copy) {
        plan = copy.plan(config);
    }

    SortedMap<String, String> presets() {
        return new TreeMap<>(presets);
    }

    FileService.Places files() {
        return files;
    }

    /** The ranges the cluster began with. */
    public BootstrapPlan plan() {
        return plan;
    }

    /** The span configs that a node has read last, or those of the plan. */
    public SpanConfigs spanConfigs() {
        return invariants
                .spanConfigs()
                .orElseGet(() -> plan.spanConfigs(SpanConfig.of(
                        config.storage().replicationFactor(),
                        config.storage().kv().replication().gcTtlNanos())));
    }

    /** All nodes by number; a machine on which no process was started yet is none. */
    public List<SimNode> nodes() {
        return nodes.values().stream()
                .filter(node -> !spare.contains(node.name()))
                .toList();
    }

    /** All machines by number, spare ones too. */
    public List<SimNode> machines() {
        return List.copyOf(nodes.values());
    }

    /** Whether the machine of that name is one of this cluster's. */
    public boolean has(String host) {
        return nodes.containsKey(host);
    }

    /** Whether no process was started on a machine yet that is not there from the beginning. */
    public boolean isSpare(SimNode node) {
        return spare.contains(node.name());
    }

    /** The node of that name, such as {@code n3}. */
    public SimNode node(String name) {
        SimNode node = nodes.get(name);
        if (node == null) {
            throw new IllegalArgumentException("there is no node " + name);
        }
        return node;
    }

    /**
     * The machine a node's process runs on, or ran on last; empty when another node has taken it.
     */
    public Optional<SimNode> nodeOf(NodeId id) {
        return observer.hostOf(id).map(nodes::get);
    }

    /** What people call a node: its machine's name, or its id when it has none any more. */
    public String nameOf(NodeId id) {
        return observer.hostOf(id).orElseGet(id::toString);
    }

    /** The node table, by number. */
    public List<NodeStatus> status() {
        List<NodeStatus> rows = new ArrayList<>();
        for (SimNode node : nodes()) {
            ClusterObserver.NodeView view = observer.view(node.name());
            rows.add(new NodeStatus(
                    node.name(),
                    node.isRunning(),
                    node.isReady(),
                    node.isDraining(),
                    node.isDrained(),
                    Availability.shown(this, node),
                    node.binary(),
                    new NodeStatus.Ranges(
                            node.id().map(observer::leases).orElse(0),
                            node.id().map(observer::leaders).orElse(0),
                            node.id().map(this::replicas).orElse(0)),
                    view.sessions));
        }
        return rows;
    }

    /** How many ranges have a replica on a node. */
    public int replicas(NodeId node) {
        return (int) ranges().stream().filter(range -> range.isOn(node)).count();
    }

    /** All ranges as they are now, in key order. */
    public List<RangeDescriptor> ranges() {
        Stream<RangeDescriptor> planned = plan.seeds().stream().map(seed -> now(seed.descriptor()));
        List<RangeDescriptor> splitOff = invariants.rightHalves();
        return splitOff.isEmpty()
                ? planned.toList()
                : Stream.concat(planned, splitOff.stream())
                        .sorted(Comparator.comparing(range -> range.span().start()))
                        .toList();
    }

    /** The ranges that overlap a span, as they are now, in key order. */
    public List<RangeDescriptor> ranges(Span span) {
        return ranges().stream().filter(range -> range.span().overlaps(span)).toList();
    }

    /** A range keeps its id and its start key when it is split. */
    private RangeDescriptor now(RangeDescriptor planned) {
        return invariants.changedDescriptor(planned.id()).orElse(planned);
    }

    /**
     * Runs one statement as {@code root} on the node that an administrator would ask, if possible
     * one that serves the virtual cluster.
     *
     * @param result as for {@link SimNode#runSql}; not told when no node is up
     * @return the node asked, empty when none is up
     */
    public Optional<SimNode> runSql(
            String virtualCluster, String sql, Consumer<StatementResult> result) {
        Optional<SimNode> chosen = nodeServing(virtualCluster);
        chosen.ifPresent(node -> node.runSql(virtualCluster, sql, result));
        return chosen;
    }

    /** The node that an administrator would send SQL to now; empty when none is up. */
    public Optional<SimNode> nodeServing(String virtualCluster) {
        return Availability.toAsk(this, node -> node.served().contains(virtualCluster));
    }

    /**
     * The node that an administrator would ask now: one that takes part in the cluster, if there is
     * any; empty when none is up.
     */
    public Optional<SimNode> operatorsNode() {
        return Availability.toAsk(this, node -> true);
    }

    /**
     * Changes a node's standing: {@code DECOMMISSIONING} has its replicas go elsewhere,
     * {@code DECOMMISSIONED} ends its life in the cluster.
     *
     * @param isStored told once, as a control event: false if the process that was asked ends
     *     first; not told when none is up
     */
    public void setMembership(NodeId node, Membership membership, Consumer<Boolean> isStored) {
        operatorsNode().ifPresent(asked -> asked.setMembership(node, membership, isStored));
    }

    /** Who was last known to hold the range's lease. */
    public Optional<NodeId> leaseholder(RangeId range) {
        return observer.leaseholder(range);
    }

    /** Who was last known to lead the range's Raft group. */
    public Optional<NodeId> leader(RangeId range) {
        return observer.leader(range);
    }

    /** Asks the leaseholder to hand the range's lease over. */
    public void transferLease(RangeId range, NodeId to) {
        leaseholder(range)
                .flatMap(this::nodeOf)
                .ifPresent(holder -> holder.transferLease(range, to));
    }

    /** Asks the leader to hand leadership over; the lease stays where it is. */
    public void transferLeadership(RangeId range, NodeId to) {
        leader(range)
                .flatMap(this::nodeOf)
                .ifPresent(leader -> leader.transferLeadership(range, to));
    }

    /** The range that holds the nodes' liveness records. */
    public RangeDescriptor livenessRange() {
        return now(plan.rangeOf(Keyspace.LIVENESS.start()));
    }

    /** The range that addresses all others. */
    public RangeDescriptor metaRange() {
        return now(plan.rangeOf(Keyspace.META.start()));
    }

    /** The range of the system virtual cluster's own tables: tenants, settings. */
    public RangeDescriptor systemTablesRange() {
        return now(plan.rangeOf(Keyspace.SYSTEM_TABLES.start()));
    }

    /**
     * The ranges of a table, in key order.
     *
     * @param virtualCluster a name of the configuration, also when not virtualized; or
     *     {@code system}
     * @param table its number among the tables of that virtual cluster, from 0
     */
    public List<RangeDescriptor> tableRanges(String virtualCluster, int table) {
        return ranges(tableSpan(virtualCluster, table));
    }

    /** The keys of such a table. */
    public Span tableSpan(String virtualCluster, int table) {
        return BootstrapLayout.tableSpan(config, virtualCluster, table);
    }

    /** The current tables of all virtual clusters, created by a load or by SQL. */
    public StoredTables storedTables() {
        return new StoredTables(this);
    }

    /** The range of that number, as it is now. */
    public Optional<RangeDescriptor> range(RangeId id) {
        return ranges().stream().filter(range -> range.id().equals(id)).findFirst();
    }

    /** Active version of a virtual cluster, {@code system} included, as last finalized. */
    public ClusterVersion activeVersion(String virtualCluster) {
        return versionOrder
                .active(virtualCluster)
                .orElseGet(() -> BootstrapLayout.initialVersion(config, virtualCluster));
    }

    /** Whether a machine's process may serve a range under its lease now. */
    public boolean serves(RangeId range, String name) {
        return node(name).id().filter(id -> invariants.serves(range, id)).isPresent();
    }

    /** The watch over Raft, leases and applied state, on in every run. */
    public SimulationInvariants invariants() {
        return invariants;
    }

    /** The watch over the order in which virtual clusters are finalized, on in every run. */
    public VersionOrder versionOrder() {
        return versionOrder;
    }

    /**
     * Switches the watch over the wall between virtual clusters on; it sees every delivery, so it
     * costs.
     */
    public TenantIsolation watchTenantIsolation() {
        TenantIsolation isolation = new TenantIsolation(this::has, readers);
        isolation.watch(sim.trace());
        return isolation;
    }

    /** The reader virtual clusters that it has had. */
    public ReaderTenants readers() {
        return readers;
    }

    ShownStates shown() {
        return shown;
    }

    ClusterObserver observer() {
        return observer;
    }

    private NodeBoot.Origin origin(SimNode node) {
        return !joining.contains(node.name())
                ? BootstrapLayout.founder(config, id, plan, node.config())
                : new NodeBoot.Newcomer(nodes.keySet().stream()
                        .filter(name -> !name.equals(node.name()))
                        .toList());
    }

    ActorSystem<SystemClusterSupervisor.Command> bootProcess(SimNode node) {
        spare.remove(node.name());
        return node.host()
                .boot(
                        services -> SystemClusterSupervisor.create(
                                BootstrapLayout.boot(this, origin(node), node), services),
                        AKKA);
    }
}
