package io.biplane.runner.budget;

import io.biplane.base.invariant.Invariant;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What has to come true of the ranges that are served when all is healed: each replica applies what
 * one had applied by then, and each node runs the SQL servers that it knows of. Rows are compared
 * at equal indexes, so nothing else sees a replica that stands still.
 */
public final class Convergence {
    private final SimClusters clusters;
    private final UnaryOperator<String> rangeNames;

    /** The highest index that was applied at the beginning, by a range's full name. */
    private final Map<String, Long> highestApplied = new TreeMap<>();

    /**
     * A replica that lacks entries when all is healed, so that its rows are not compared.
     *
     * @param words which, and how far it is
     * @param standsStill whether it has come no nearer, and is sent no snapshot
     */
    public record Lag(String words, boolean standsStill) {}

    /** A replica of a member that runs. */
    private record Replica(
            SimCluster cluster, RangeDescriptor range, ReplicaDescriptor descriptor) {
        String fullName() {
            return cluster.fullName(range.id().toString());
        }

        String key() {
            return fullName() + "/" + descriptor.replicaId();
        }

        boolean awaitsSnapshot() {
            return cluster.invariants().contents().awaitsSnapshot(range, descriptor.replicaId());
        }

        SimNode node() {
            return cluster.nodeOf(descriptor.node()).orElseThrow();
        }

        long appliedIndex() {
            return cluster.invariants().contents().appliedIndex(range.id(), descriptor.node());
        }

        boolean serves() {
            return cluster.invariants().serves(range.id(), descriptor.node());
        }
    }

    /**
     * Begins now.
     *
     * @param rangeNames what people call a range, by its id
     */
    public Convergence(SimClusters clusters, UnaryOperator<String> rangeNames) {
        this.clusters = clusters;
        this.rangeNames = rangeNames;
        replicas()
                .forEach(replica -> highestApplied.merge(
                        replica.fullName(), replica.appliedIndex(), Math::max));
    }

    /**
     * Drives the simulation while something is amiss; what only a bug explains then ends the run.
     *
     * @param patienceNanos how long at most, in virtual time
     * @return the first replica of each cluster that lacks entries, by the cluster's name; one that
     *     stands still before others
     */
    public Map<String, Lag> await(Simulation simulation, long patienceNanos) {
        Map<String, Long> before = new TreeMap<>();
        replicas().forEach(replica -> before.put(replica.key(), replica.appliedIndex()));
        long latest = simulation.nowNanos() + patienceNanos;
        while (simulation.nowNanos() < latest
                && (replicas().anyMatch(this::lags) || missingServer().isPresent())) {
            simulation.runFor(1_000_000_000L);
        }
        missingServer()
                .ifPresent(words -> simulation.check(() -> {
                    throw new InvariantViolation("with all healed " + words);
                }));
        Map<String, Lag> lagging = new TreeMap<>();
        simulation.check(() -> replicas().filter(this::lags).forEach(replica -> {
            Lag lag = new Lag(
                    replica.node().name() + " has applied " + rangeNames.apply(replica.fullName())
                            + " up to " + replica.appliedIndex() + " of "
                            + highestApplied.get(replica.fullName()),
                    before.getOrDefault(replica.key(), -1L) == replica.appliedIndex()
                            && !replica.awaitsSnapshot());
            Invariant.check(
                    !lag.standsStill() || !hasAllEntries(replica),
                    () -> "with all healed " + lag.words() + ", and has the rest in its log");
            lagging.merge(
                    replica.cluster().name(),
                    lag,
                    (first, next) -> first.standsStill() || !next.standsStill() ? first : next);
        }));
        return lagging;
    }

    /** Clients go round such a node, and the final reads need only one. */
    private Optional<String> missingServer() {
        return clusters.all().stream()
                .filter(cluster -> !cluster.invariants().isAnyClockAhead())
                .filter(cluster ->
                        cluster.ranges().stream().allMatch(range -> isServed(cluster, range)))
                .flatMap(cluster -> cluster.nodes().stream()
                        .filter(node -> node.isReady()
                                && node.location().isMember()
                                && !node.isAskedToDrain()
                                && !drainsAServer(cluster, node))
                        .flatMap(node ->
                                cluster.versionOrder().toServe(node.name(), node.binary()).stream()
                                        .filter(name -> !node.hasSqlServer(name)
                                                || !node.served().contains(name))
                                        .map(name ->
                                                node.name() + " runs no SQL server of " + name)))
                .findFirst();
    }

    /** That takes as long as its settings say, and its successor under another name waits. */
    private static boolean drainsAServer(SimCluster cluster, SimNode node) {
        return node.served().stream()
                .anyMatch(name -> !cluster.versionOrder().hasService(node.name(), name));
    }

    private static boolean isServed(SimCluster cluster, RangeDescriptor range) {
        return replicasOf(cluster, range).anyMatch(Replica::serves);
    }

    /**
     * The heartbeat with which a range falls asleep may be lost; the next write makes up for it.
     */
    private boolean lags(Replica replica) {
        return replica.appliedIndex() < highestApplied.getOrDefault(replica.fullName(), 0L)
                && !(hasAllEntries(replica)
                        && replica.cluster()
                                .invariants()
                                .contents()
                                .isWaitingForLeader(
                                        replica.range().id(),
                                        replica.descriptor().node()));
    }

    private static boolean hasAllEntries(Replica replica) {
        return !replica.cluster()
                        .invariants()
                        .isDiskDistrusted(replica.descriptor().node())
                && replica.cluster()
                        .invariants()
                        .holdsAllCommitted(
                                replica.range().id(), replica.descriptor().replicaId());
    }

    private Stream<Replica> replicas() {
        return clusters.all().stream()
                .filter(cluster -> !cluster.invariants().isAnyClockAhead())
                .flatMap(cluster -> cluster.ranges().stream()
                        .filter(range -> isServed(cluster, range))
                        .flatMap(range -> replicasOf(cluster, range)));
    }

    private static Stream<Replica> replicasOf(SimCluster cluster, RangeDescriptor range) {
        return range.replicas().stream()
                .filter(descriptor -> cluster.nodeOf(descriptor.node())
                        .filter(node -> node.isRunning() && node.location().isMember())
                        // Until it has joined anew, a wiped machine goes by the node that it had.
                        .filter(node -> !node.wipedNodes().contains(descriptor.node()))
                        .isPresent())
                .map(descriptor -> new Replica(cluster, range, descriptor));
    }
}
