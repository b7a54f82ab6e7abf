package io.biplane.testbed.cluster;

import io.biplane.kernel.sim.Simulation;
import io.biplane.recovery.source.SourceUri;
import io.biplane.sql.user.ScramVerifier;
import io.biplane.sqlserver.context.RemoteAccess;
import io.biplane.testbed.kafka.Kafka;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * Leads the addresses in replication URIs to simulated machines. A machine's name, such as
 * {@code east.n1}, leads to that machine, and a cluster's name to all its nodes, as a load balancer
 * does. Any other address is unreachable unless it was given as an alias.
 */
@NullMarked
public final class ClusterAddresses implements RemoteAccess {
    private static final String LOOPBACK = "127.0.0.1";

    private final List<SimCluster> clusters = new ArrayList<>();
    /** The name of a machine or a cluster, by {@code host:port}. */
    private final TreeMap<String, String> aliases = new TreeMap<>();

    private boolean resolvesNames = true;
    private BiPredicate<ScramVerifier, String> passwordCheck = ScramVerifier::matches;

    private final Kafka kafka;

    /** The changefeeds that are to go back to their checkpoints. */
    private final TreeSet<Long> restarts = new TreeSet<>();

    /** @param beside the node in whose zone the Kafka machine stands */
    ClusterAddresses(Simulation sim, NodeConfig beside) {
        this.kafka = new Kafka(sim, beside.region(), beside.zone());
    }

    Kafka kafka() {
        return kafka;
    }

    void requestRestart(long changefeedJob) {
        restarts.add(changefeedJob);
    }

    @Override
    public String kafkaHost() {
        return kafka.address();
    }

    @Override
    public boolean takeRestart(long changefeedJob) {
        return restarts.remove(changefeedJob);
    }

    void add(SimCluster cluster) {
        clusters.add(cluster);
    }

    /**
     * Adds an address. All spellings of the loopback host are one.
     *
     * @param address {@code host:port}
     * @param name of a machine or a cluster; empty for the only cluster
     */
    public void alias(String address, String name) {
        aliases.put(canonical(address), name);
    }

    /** Makes the names of machines and clusters unreachable. */
    public void aliasesOnly() {
        resolvesNames = false;
    }

    /** Replaces the check of the passwords in replication URIs. */
    public void passwordCheck(BiPredicate<ScramVerifier, String> check) {
        passwordCheck = check;
    }

    @Override
    public List<String> hostsAt(String host, int port) {
        String alias = aliases.get(canonical(host + ":" + port));
        if (alias != null) {
            return hostsNamed(alias);
        }
        return resolvesNames && port == SourceUri.DEFAULT_PORT ? hostsNamed(host) : List.of();
    }

    private List<String> hostsNamed(String name) {
        for (SimCluster cluster : clusters) {
            if (cluster.has(name)) {
                return List.of(name);
            }
            if (cluster.name().equals(name)) {
                return cluster.nodes().stream().map(SimNode::name).toList();
            }
        }
        return List.of();
    }

    private static String canonical(String address) {
        return address.replaceFirst("(?i)^(localhost|\\[::1])(?=:)", LOOPBACK);
    }

    @Override
    public boolean isPassword(ScramVerifier verifier, String password) {
        return passwordCheck.test(verifier, password);
    }
}
