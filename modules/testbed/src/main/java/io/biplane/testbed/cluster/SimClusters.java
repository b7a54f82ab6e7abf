package io.biplane.testbed.cluster;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kvserver.bootstrap.RangeSeed;
import io.biplane.node.files.ObjectStore;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.testbed.invariant.ClusterIsolation;
import io.biplane.testbed.kafka.Kafka;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The clusters of a simulation, and the one place where a name leads to a cluster and to what the
 * name means in it: {@code n3} and {@code main} where there is one cluster, {@code east.n3} and
 * {@code east.main} where there are several. All methods are control.
 */
public final class SimClusters {
    /** After so long a transfer of the set-up is asked for again. Our choice: a far round trip. */
    private static final long TRANSFER_NANOS = 500_000_000L;

    /** By name, in the order they were given; the only one has the empty name. */
    private final Map<String, SimCluster> clusters = new LinkedHashMap<>();

    private final ClusterIsolation isolation = new ClusterIsolation(this::nameOn);

    private SimClusters() {}

    /**
     * Adds the machines of all to the simulation; nothing is booted.
     *
     * @param configs one without a name, or several with different ones
     */
    public static SimClusters create(Simulation sim, List<ClusterConfig> configs) {
        SimClusters all = new SimClusters();
        ObjectStore objectStore = new ObjectStore();
        ClusterAddresses addresses =
                new ClusterAddresses(sim, configs.getFirst().nodes().getFirst());
        for (ClusterConfig config : configs) {
            if (config.name().isEmpty() != (configs.size() == 1)
                    || all.clusters.containsKey(config.name())) {
                throw new IllegalArgumentException(
                        "clusters need different names, and the only one has none: '"
                                + config.name() + "'");
            }
            all.clusters.put(config.name(), SimCluster.create(sim, config, objectStore, addresses));
        }
        if (configs.size() > 1) {
            sim.network().onArrival(all.isolation::onArrival);
        }
        return all;
    }

    /** The only cluster of a simulation. */
    public static SimClusters of(SimCluster only) {
        SimClusters all = new SimClusters();
        all.clusters.put("", only);
        return all;
    }

    /** Each of them, in the order they were given. */
    public List<SimCluster> all() {
        return List.copyOf(clusters.values());
    }

    /**
     * The cluster in which something of that name lies: a node, a virtual cluster.
     *
     * @throws IllegalArgumentException when there is none
     */
    public SimCluster of(String name) {
        return named(isOne() ? "" : prefix(name));
    }

    /**
     * The cluster of that name; with an empty one the only cluster.
     *
     * @throws IllegalArgumentException when there is none
     */
    public SimCluster named(String cluster) {
        SimCluster found = clusters.get(cluster);
        if (found == null) {
            throw new IllegalArgumentException("there is no cluster '" + cluster + "'");
        }
        return found;
    }

    /** What something of that name is called within its cluster: {@code main}. */
    public String within(String name) {
        return isOne() ? name : name.substring(prefix(name).length() + 1);
    }

    /**
     * What a virtual cluster is called at the gateways of its cluster: {@code system} where nothing
     * is virtualized.
     */
    public String addressOf(String virtualCluster) {
        return of(virtualCluster).config().virtualized() ? within(virtualCluster) : "system";
    }

    /**
     * What something is called that lies in the cluster of a machine: beside {@code east.n1},
     * {@code r7} is {@code east.r7}; where there is one cluster all names stay as they are.
     */
    public static String beside(String host, Object name) {
        return host.substring(0, host.lastIndexOf('.') + 1) + name;
    }

    /** Name of a machine's cluster as its own name has it; empty where there is one cluster. */
    public static String nameIn(String host) {
        return host.substring(0, Math.max(0, host.lastIndexOf('.')));
    }

    /**
     * Whether two names lead to one virtual cluster, as all do in a cluster that is not
     * virtualized.
     */
    public boolean areSame(String virtualCluster, String other) {
        return of(virtualCluster) == of(other)
                && addressOf(virtualCluster).equals(addressOf(other));
    }

    private boolean isOne() {
        return clusters.size() == 1;
    }

    private static String prefix(String name) {
        return name.substring(0, Math.max(0, name.indexOf('.')));
    }

    /** The node of that name: {@code n3}, {@code east.n3}. */
    public SimNode node(String name) {
        return of(name).node(name);
    }

    /** All nodes, cluster by cluster. */
    public List<SimNode> nodes() {
        return clusters.values().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .toList();
    }

    /** All machines, cluster by cluster, spare ones too. */
    public List<SimNode> machines() {
        return clusters.values().stream()
                .flatMap(cluster -> cluster.machines().stream())
                .toList();
    }

    /** Whether a machine's process may serve a range of its cluster under its lease now. */
    public boolean serves(RangeId range, String host) {
        return on(host).filter(cluster -> cluster.serves(range, host)).isPresent();
    }

    /**
     * What people call a node of the cluster that a machine is part of: by its own machine, or
     * {@code former node n4} if another has taken that.
     */
    public String machineOf(String host, NodeId node) {
        return on(host).flatMap(cluster -> cluster.nodeOf(node))
                .map(SimNode::name)
                .orElseGet(() -> Availability.formerName(beside(host, node)));
    }

    /** The cluster a machine is part of; empty for a client's. */
    public Optional<SimCluster> on(String host) {
        for (SimCluster cluster : clusters.values()) {
            if (cluster.has(host)) {
                return Optional.of(cluster);
            }
        }
        return Optional.empty();
    }

    private Optional<String> nameOn(String host) {
        return on(host).map(SimCluster::name);
    }

    /** Whether two machines are of different clusters; a client's is of none. */
    public boolean areOfDifferentOnes(String host, String other) {
        Optional<String> one = nameOn(host);
        return one.isPresent()
                && nameOn(other).filter(name -> !name.equals(one.get())).isPresent();
    }

    /** The watch over the border between them; it has nothing to see where there is one. */
    public ClusterIsolation isolation() {
        return isolation;
    }

    /** The store behind {@code s3://}. */
    public ObjectStore objectStore() {
        return all().get(0).objectStore();
    }

    /** The machine behind {@code kafka://}. */
    public Kafka kafka() {
        return all().getFirst().kafka();
    }

    /** Where replication URIs lead. */
    public ClusterAddresses addresses() {
        return all().get(0).addresses();
    }

    /** Boots every node that does not run. */
    public void boot() {
        clusters.values().forEach(SimCluster::boot);
    }

    /**
     * Runs the simulation until all are ready, see {@link SimCluster#isReady}; false when that took
     * longer than the limit in virtual time.
     */
    public boolean runUntilReady(long limitNanos) {
        Simulation sim = all().get(0).simulation();
        long endAtNanos = sim.nowNanos() + limitNanos;
        boolean areReady = true;
        for (SimCluster cluster : clusters.values()) {
            areReady &= cluster.runUntilReady(endAtNanos - sim.nowNanos());
        }
        return areReady;
    }

    /**
     * Hands the leases of pinned ranges to the nodes that were named for them, and runs the
     * simulation until they are there; false when that took longer than the limit in virtual time.
     * Such a node campaigns at start-up, and yet another one may win the first election.
     */
    public boolean runUntilLeasesArePlaced(long limitNanos) {
        Simulation sim = all().get(0).simulation();
        long endAtNanos = sim.nowNanos() + limitNanos;
        for (SimCluster cluster : clusters.values()) {
            for (RangeSeed seed : cluster.plan().seeds()) {
                while (isMisplaced(seed, cluster)) {
                    if (sim.nowNanos() >= endAtNanos) {
                        return false;
                    }
                    cluster.transferLease(seed.descriptor().id(), seed.preferredLeaseholder());
                    sim.runFor(TRANSFER_NANOS);
                }
            }
        }
        return true;
    }

    /** A node that has ended itself takes no lease. */
    private static boolean isMisplaced(RangeSeed seed, SimCluster cluster) {
        NodeId wanted = seed.preferredLeaseholder();
        return seed.isPinned()
                && cluster.nodeOf(wanted).filter(SimNode::isRunning).isPresent()
                && !cluster.leaseholder(seed.descriptor().id()).equals(Optional.of(wanted));
    }

    /** The virtual clusters that a cluster has now, with {@code system}. */
    public List<String> virtualClustersOf(String clusterName) {
        return all().stream()
                .filter(cluster -> all().size() == 1 || cluster.name().equals(clusterName))
                .flatMap(cluster -> cluster.storedTables().tenants())
                .map(TenantRecord::name)
                .toList();
    }

    /**
     * How many ranges a table has now; 0 if there is no such table, and the most if there are
     * several.
     *
     * @param virtualCluster {@code main}, or {@code east.main} where there are several clusters
     */
    public int rangeCount(String virtualCluster, String table) {
        String name = virtualCluster.substring(virtualCluster.indexOf('.') + 1);
        return all().stream()
                .filter(cluster -> cluster.fullName(name).equals(virtualCluster))
                .flatMap(cluster -> cluster.storedTables().allNamed(name, table).stream()
                        .map(found -> cluster.ranges(found.span()).size()))
                .max(Integer::compare)
                .orElse(0);
    }
}
