package io.biplane.kvserver.truth;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Key;
import io.biplane.base.random.Latency;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kv.address.Locality;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.config.KvCostModel;
import io.biplane.kv.identity.ProcessIds;
import io.biplane.kvserver.bootstrap.BootstrapPlan;
import io.biplane.kvserver.node.KvNode;
import io.biplane.kvserver.node.KvNodeConfig;
import io.biplane.kvserver.node.KvServerWire;
import io.biplane.kvserver.replica.PlantedKvBug;
import io.biplane.kvserver.replica.ReplicaSettings;
import io.biplane.kvserver.spanconfig.SpanConfigs;
import io.biplane.raft.config.PlantedBug;
import io.biplane.settings.kv.KvConfig;
import io.biplane.storage.engine.HeapEngine;
import io.biplane.storage.journal.PersistencePlugins;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Three nodes with the key-value layer, fixed delays and free CPU, one range of which is watched.
 */
final class StackCluster implements AutoCloseable {
    static final long LATENCY_NANOS = 5_000_000L;
    static final long SYNC_NANOS = 2_000_000L;
    private static final int NODES = 3;

    private final Simulation simulation;
    private final KvNodeConfig.Cluster cluster;
    private final ReplicaSettings settings;
    private final Witness witness;
    private final ClusterVersion version;
    /** Processes started so far; no two have the same count. */
    private long processes;

    /**
     * What is the same in all of a table's clusters.
     *
     * @param watched a key in the watched range, which begins there
     * @param nodes where its replicas stand, the leaseholder's first; none: wherever
     * @param drawsPhases whether what nodes do regularly begins at drawn instants
     */
    record Setting(
            Key watched,
            List<NodeId> nodes,
            ClusterVersion version,
            PlantedBug bug,
            boolean drawsPhases) {}

    StackCluster(long seed, Setting setting) {
        version = setting.version();
        simulation = Simulation.builder()
                .seed(seed)
                .digest(false)
                .drawnPhases(setting.drawsPhases())
                .stopOnBugs(true)
                .codecs(KvServerWire.NETWORK)
                .build();
        simulation.network().withinZone(Latency.fixed(LATENCY_NANOS));
        List<NodeDescriptor> nodes = new ArrayList<>();
        List<BootstrapPlan.Candidate> candidates = new ArrayList<>();
        for (int i = 1; i <= NODES; i++) {
            NodeId node = new NodeId(i);
            String host = node.toString();
            HostSpec spec = HostSpec.defaults().syncLatency(Latency.fixed(SYNC_NANOS));
            simulation.addHost(host, spec);
            Locality place = Locality.of(spec.region(), spec.zone());
            nodes.add(new NodeDescriptor(node, host, place, version, 0));
            candidates.add(new BootstrapPlan.Candidate(node, place));
        }
        Key watched = setting.watched();
        BootstrapPlan.Builder ranges = BootstrapPlan.over(candidates).range(watched, NODES);
        if (!setting.nodes().isEmpty()) {
            ranges.pin(watched, setting.nodes());
        }
        BootstrapPlan plan = ranges.build();
        cluster = new KvNodeConfig.Cluster(nodes, plan);
        settings = new ReplicaSettings(
                KvConfig.defaults(),
                KvCostModel.FREE,
                plan.placement(),
                raft -> raft.with(setting.bug()),
                PlantedKvBug.NONE);
        RangeDescriptor range = plan.rangeOf(watched);
        witness = new Witness(range.id(), simulation::nowNanos);
        simulation.network().add("witness", witness::note);
        simulation.trace().onStateChange(witness::noteChange);
        nodes.forEach(node -> boot(node.id()));
    }

    void boot(NodeId node) {
        KvNodeConfig config = new KvNodeConfig(
                new ProcessIds(node, ++processes),
                cluster,
                settings,
                version,
                HeapEngine::open,
                witness);
        simulation
                .host(node.toString())
                .boot(
                        services -> guardian(config, services),
                        PersistencePlugins.simulated(node.toString()));
    }

    private static Behavior<Void> guardian(KvNodeConfig config, HostServices services) {
        return Behaviors.setup(context -> {
            SpanConfigs configs =
                    config.cluster().plan().spanConfigs(config.settings().defaultSpanConfig());
            KvNode.spawn(context, config, services).views().spanConfigs().set(Optional.of(configs));
            return Behaviors.empty();
        });
    }

    void run(long nanos) {
        simulation.runFor(nanos);
    }

    /** What a leader's death led to; instants of virtual time. */
    record Failover(
            long lastWordAtNanos,
            long deathAtNanos,
            long firstStoodAtNanos,
            long stoodAtNanos,
            long electedAtNanos) {}

    /**
     * Cuts the power of the watched range's leader, and runs on until another one leads.
     *
     * @param patienceNanos how long that may take
     * @return empty if it takes longer
     */
    Optional<Failover> failOver(long patienceNanos) {
        if (witness.leader().isEmpty()) {
            return Optional.empty();
        }
        NodeId victim = witness.leader().get();
        long deathAtNanos = simulation.nowNanos();
        long lastWordAtNanos = witness.ledAtNanos(victim);
        simulation.host(victim.toString()).powerOff();
        witness.forget();
        long limitNanos = deathAtNanos + patienceNanos;
        while (witness.leader().isEmpty() && simulation.nextAtNanos() <= limitNanos) {
            simulation.step();
        }
        if (witness.leader().isEmpty()) {
            return Optional.empty();
        }
        Failover failover = new Failover(
                lastWordAtNanos,
                deathAtNanos,
                witness.firstStoodAtNanos(),
                witness.leaderStoodAtNanos(),
                witness.electedAtNanos());
        boot(victim);
        return Optional.of(failover);
    }

    /**
     * The time that a range had no leaseholder.
     *
     * @param splitVotes terms that passed without a leader
     */
    record Outage(long nanos, long splitVotes) {}

    /**
     * Cuts a node's power, and runs on until another has the watched range's lease.
     *
     * @return empty if it takes longer than {@code patienceNanos}
     */
    Optional<Outage> outage(NodeId victim, long patienceNanos) {
        long termBefore = witness.electedTerm();
        long deathAtNanos = simulation.nowNanos();
        simulation.host(victim.toString()).powerOff();
        long limitNanos = deathAtNanos + patienceNanos;
        while (witness.leasedAtNanos() < deathAtNanos && simulation.nextAtNanos() <= limitNanos) {
            simulation.step();
        }
        return witness.leasedAtNanos() < deathAtNanos
                ? Optional.empty()
                : Optional.of(new Outage(
                        witness.leasedAtNanos() - deathAtNanos,
                        witness.electedTerm() - termBefore - 1));
    }

    @Override
    public void close() {
        simulation.close();
    }
}
