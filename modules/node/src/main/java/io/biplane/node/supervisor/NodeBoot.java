package io.biplane.node.supervisor;

import io.biplane.base.id.ClusterId;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.random.Latency;
import io.biplane.kv.address.Locality;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kvserver.bootstrap.BootstrapPlan;
import io.biplane.kvserver.replica.ReplicaObserver;
import io.biplane.kvserver.replica.ReplicaSettings;
import io.biplane.node.files.FileService;
import io.biplane.node.join.ClusterSeat;
import io.biplane.sqlserver.context.RemoteAccess;
import io.biplane.sqlserver.context.TenantPolicy;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a node's process is started with. Who it is lies on its disk; only on an empty one does the
 * origin say it.
 *
 * @param origin where the node comes from
 * @param locality where it stands
 * @param binary version of the program
 * @param join addresses of the machines on which the other nodes lie now, as {@code --join}
 * @param isVirtualized whether the cluster was initialized with {@code --virtualized}
 * @param policy restricts its virtual clusters
 * @param presets application settings that every virtual cluster has unless it sets them
 * @param files where backups are kept
 */
public record NodeBoot(
        Origin origin,
        Locality locality,
        ClusterVersion binary,
        List<String> join,
        boolean isVirtualized,
        TenantPolicy policy,
        SortedMap<String, String> presets,
        Kv kv,
        FileService.Places files,
        RemoteAccess remoteAccess) {
    public NodeBoot {
        join = List.copyOf(join);
    }

    /** Where a node comes from. */
    public sealed interface Origin {}

    /**
     * It is there from the cluster's beginning.
     *
     * @param seat who it is
     * @param plan how the cluster begins
     * @param settings those of the plan's rows that were configured, canonical and by name. They
     *     count before any range can be read: a first leader keeps for its term what it did by the
     *     defaults.
     */
    public record Founder(ClusterSeat seat, BootstrapPlan plan, SortedMap<String, String> settings)
            implements Origin {
        public Founder {
            settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
        }

        /**
         * A founder of a cluster.
         *
         * @param version active storage cluster version the plan stands for; counts until the disk
         *     knows another
         * @param nodes all founders, itself included
         */
        public static Founder of(
                ClusterId cluster,
                NodeId node,
                ClusterVersion version,
                BootstrapPlan plan,
                List<NodeDescriptor> nodes,
                SortedMap<String, String> settings) {
            return new Founder(
                    new ClusterSeat(
                            cluster, node, version, plan.rangeOf(Keyspace.META.start()), nodes),
                    plan,
                    settings);
        }
    }

    /**
     * It joins a cluster that runs.
     *
     * @param addresses of nodes to ask, at least one
     */
    public record Newcomer(List<String> addresses) implements Origin {
        public Newcomer {
            addresses = List.copyOf(addresses);
        }
    }

    /**
     * How the key-value layer runs.
     *
     * @param engine where versions are kept
     * @param cacheBytes of the versions the process has in memory at most
     * @param settings timings and costs
     * @param observer watches all replicas of the simulation
     * @param loading how long a process takes from its start until it has loaded its stores and
     *     begins to serve; nothing on an empty disk
     */
    public record Kv(
            EngineKind engine,
            long cacheBytes,
            ReplicaSettings settings,
            ReplicaObserver observer,
            Latency loading) {}

    /** The cluster settings that it knows before it has read any. */
    SortedMap<String, String> firstSettings() {
        return origin instanceof Founder founder
                ? founder.settings()
                : Collections.emptySortedMap();
    }

    /** Its share of how the cluster began. */
    BootstrapPlan plan() {
        return origin instanceof Founder founder ? founder.plan() : BootstrapPlan.NONE;
    }
}
