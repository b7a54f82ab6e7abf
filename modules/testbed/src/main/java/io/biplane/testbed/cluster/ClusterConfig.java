package io.biplane.testbed.cluster;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.random.Latency;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kvserver.bootstrap.RangeSeed;
import io.biplane.node.supervisor.EngineKind;
import io.biplane.settings.kv.KvConfig;
import io.biplane.settings.registry.SettingAssignment;
import io.biplane.sqlserver.context.TenantPolicy;
import io.biplane.storage.cache.BlockCache;

import java.util.ArrayList;
import java.util.List;

/**
 * What a simulated cluster is made of.
 *
 * @param nodes its machines, numbered from 1 without gaps
 * @param version every binary and every active version at the beginning
 * @param virtualized false: everything lives in the system virtual cluster (the control
 *     experiment); each entry of {@code virtualClusters} then names tables of it, ids from 104 up
 *     in order, with their ranges
 * @param virtualClusters those that serve from the beginning; ids from 3 up in order
 * @param settings of the system virtual cluster, in order
 * @param storage how data is kept
 * @param policy restricts its virtual clusters
 */
public record ClusterConfig(
        List<NodeConfig> nodes,
        ClusterVersion version,
        boolean virtualized,
        List<VirtualClusterConfig> virtualClusters,
        List<SettingAssignment> settings,
        Storage storage,
        TenantPolicy policy) {
    public ClusterConfig {
        nodes = List.copyOf(nodes);
        virtualClusters = List.copyOf(virtualClusters);
        settings = List.copyOf(settings);
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("a cluster needs a node");
        }
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).number() != i + 1) {
                throw new IllegalArgumentException("nodes must be numbered from 1 without gaps");
            }
            if (!nodes.get(i).cluster().equals(nodes.get(0).cluster())) {
                throw new IllegalArgumentException("nodes of several clusters");
            }
        }
    }

    /**
     * How data is kept.
     *
     * @param replicationFactor voters of a table range, odd; lowered to what the nodes allow
     * @param engine of each node
     * @param cacheBytes its block cache's
     * @param kv timings of the key-value layer
     * @param pins ranges whose replicas stand on named nodes; a later one goes before an earlier
     * @param loading how long a restarted process takes until it begins to serve
     */
    public record Storage(
            int replicationFactor,
            EngineKind engine,
            long cacheBytes,
            KvConfig kv,
            List<RangePin> pins,
            Latency loading) {
        /** Three voters on the heap. Source of the factor: docs/reference/operations.md §7. */
        public static final Storage DEFAULT = new Storage(
                3,
                EngineKind.HEAP,
                BlockCache.BYTES_DEFAULT,
                KvConfig.defaults(),
                List.of(),
                Latency.fixed(0));

        public Storage {
            pins = List.copyOf(pins);
            if (replicationFactor < 1 || replicationFactor % 2 == 0) {
                throw new IllegalArgumentException(
                        "replication factor must be odd, is " + replicationFactor);
            }
        }
    }

    /**
     * A virtualized cluster of default machines in one zone, without application virtual clusters
     * yet.
     */
    public static ClusterConfig of(int nodeCount, ClusterVersion version) {
        List<NodeConfig> nodes = new ArrayList<>();
        for (int i = 1; i <= nodeCount; i++) {
            nodes.add(NodeConfig.of(i));
        }
        return new ClusterConfig(
                nodes, version, true, List.of(), List.of(), Storage.DEFAULT, TenantPolicy.DEFAULT);
    }

    /** What it is called where a simulation has several; empty for the only one. */
    public String name() {
        return nodes.get(0).cluster();
    }

    /** The ranges it begins with, and where their replicas are. */
    public List<RangeDescriptor> ranges() {
        return BootstrapLayout.plan(this).seeds().stream()
                .map(RangeSeed::descriptor)
                .toList();
    }

    /** The same cluster under a name, which its machines' names begin with. */
    public ClusterConfig named(String name) {
        return withNodes(nodes.stream().map(node -> node.in(name)).toList());
    }

    public ClusterConfig with(VirtualClusterConfig virtualCluster) {
        List<VirtualClusterConfig> more = new ArrayList<>(virtualClusters);
        more.add(virtualCluster);
        return new ClusterConfig(nodes, version, virtualized, more, settings, storage, policy);
    }

    public ClusterConfig with(String setting, String value) {
        List<SettingAssignment> more = new ArrayList<>(settings);
        more.add(new SettingAssignment(setting, value));
        return new ClusterConfig(
                nodes, version, virtualized, virtualClusters, more, storage, policy);
    }

    public ClusterConfig with(TenantPolicy newPolicy) {
        return new ClusterConfig(
                nodes, version, virtualized, virtualClusters, settings, storage, newPolicy);
    }

    public ClusterConfig withNodes(List<NodeConfig> newNodes) {
        return new ClusterConfig(
                newNodes, version, virtualized, virtualClusters, settings, storage, policy);
    }

    public ClusterConfig withStorage(Storage newStorage) {
        return new ClusterConfig(
                nodes, version, virtualized, virtualClusters, settings, newStorage, policy);
    }

    /** The same with everything in the system virtual cluster. */
    public ClusterConfig unvirtualized() {
        return new ClusterConfig(nodes, version, false, virtualClusters, settings, storage, policy);
    }
}
