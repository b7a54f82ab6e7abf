package io.biplane.kvserver.node;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.kernel.host.Disk;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.config.KvCostModel;
import io.biplane.kv.identity.ProcessIds;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kvserver.bootstrap.BootstrapPlan;
import io.biplane.kvserver.replica.ReplicaObserver;
import io.biplane.kvserver.replica.ReplicaSettings;
import io.biplane.settings.kv.KvConfig;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.HeapEngine;

import java.util.List;
import java.util.function.Function;

/**
 * What a node's key-value layer is made from.
 *
 * @param ids the node's process
 * @param cluster its peers and how the cluster began
 * @param settings timings, costs, planted bugs
 * @param version active storage cluster version at the start of the process; changed later through
 *     the version view
 * @param engine opens the node's engine on its disk
 * @param observer watches all replicas of the simulation, {@link ReplicaObserver#NONE} for nobody
 */
public record KvNodeConfig(
        ProcessIds ids,
        Cluster cluster,
        ReplicaSettings settings,
        ClusterVersion version,
        Function<Disk, Engine> engine,
        ReplicaObserver observer) {
    /**
     * The cluster as the node knows it from the start.
     *
     * @param nodes those it knows of, itself included
     * @param plan how the cluster began; {@link BootstrapPlan#NONE} for a node that joined it later
     * @param meta where range addressing is, as far as known
     * @param join addresses of other nodes that the process was started with
     */
    public record Cluster(
            List<NodeDescriptor> nodes,
            BootstrapPlan plan,
            RangeDescriptor meta,
            List<String> join) {
        public Cluster {
            nodes = List.copyOf(nodes);
            join = List.copyOf(join);
        }

        /** Of a node that is there from the beginning. */
        public Cluster(List<NodeDescriptor> nodes, BootstrapPlan plan) {
            this(nodes, plan, plan.rangeOf(Keyspace.META.start()), List.of());
        }
    }

    public NodeId self() {
        return ids.node();
    }

    /** Default timings and costs, rows on the heap, nobody watching. */
    public static KvNodeConfig of(ProcessIds ids, Cluster cluster, ClusterVersion version) {
        return new KvNodeConfig(
                ids,
                cluster,
                ReplicaSettings.of(
                        KvConfig.defaults(),
                        KvCostModel.defaults(),
                        cluster.plan().placement()),
                version,
                HeapEngine::open,
                ReplicaObserver.NONE);
    }

    public KvNodeConfig with(ReplicaSettings newSettings) {
        return new KvNodeConfig(ids, cluster, newSettings, version, engine, observer);
    }

    public KvNodeConfig with(ReplicaObserver newObserver) {
        return new KvNodeConfig(ids, cluster, settings, version, engine, newObserver);
    }
}
