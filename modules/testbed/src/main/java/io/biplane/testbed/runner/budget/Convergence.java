package io.biplane.testbed.runner.budget;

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
 * at equal indexes, so nothing else sees a replica that stands still. Decision:
 * {@code docs/decisions/0416-every-replica-catches-up.md}.
 */
public final class Convergence {
    /** Our choice: as long as a cluster is given to recover. */
    private static final long PATIENCE_NANOS = 30_000_000_000L;

    private final SimClusters clusters;
    private final UnaryOperator<String> rangeNames;

    /** The highest index that was applied at the beginning, by a range's full name. */
    private final Map<String, Long> marks = new TreeMap<>();

    /** A replica of a member that runs. */
    private record Copy(SimCluster cluster, RangeDescriptor range, ReplicaDescriptor replica) {
        String fullName() {
            return cluster.fullName(range.id().toString());
        }

        String key() {
            return fullName() + "/" + replica.replicaId();
        }

        boolean awaitsSnapshot() {
            return cluster.invariants().contents().awaitsSnapshot(range, replica.replicaId());
        }

        SimNode node() {
            return cluster.nodeOf(replica.node()).orElseThrow();
        }

        long appliedIndex() {
            return cluster.invariants().contents().appliedIndex(range.id(), replica.node());
        }

        boolean serves() {
            return cluster.invariants().serves(range.id(), replica.node());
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
        copies().forEach(copy -> marks.merge(copy.fullName(), copy.appliedIndex(), Math::max));
    }

    /**
     * Drives the simulation while something is amiss, so long at most; what only a bug explains
     * then ends the run.
     *
     * @param slackNanos by how much the timings of the clusters make that longer
     * @return the first replica of each cluster that lacks entries and has not come nearer, in
     *     words, by the cluster's name
     */
    public Map<String, String> await(Simulation simulation, long slackNanos) {
        Map<String, Long> before = new TreeMap<>();
        copies().forEach(copy -> before.put(copy.key(), copy.appliedIndex()));
        long latest = simulation.nowNanos() + PATIENCE_NANOS + slackNanos;
        while (simulation.nowNanos() < latest
                && (copies().anyMatch(this::lags) || missingServer().isPresent())) {
            simulation.runFor(1_000_000_000L);
        }
        missingServer()
                .ifPresent(words -> simulation.check(() -> {
                    throw new InvariantViolation("with all healed " + words);
                }));
        Map<String, String> lagging = new TreeMap<>();
        simulation.check(() -> copies().forEach(copy -> {
            String range = rangeNames.apply(copy.fullName());
            String node = copy.node().name();
            boolean standsStill = before.getOrDefault(copy.key(), -1L) == copy.appliedIndex()
                    && !copy.awaitsSnapshot();
            if (lags(copy) && standsStill) {
                String lag = node + " has applied " + range + " up to " + copy.appliedIndex()
                        + " of " + marks.get(copy.fullName());
                Invariant.check(
                        !hasAllEntries(copy),
                        () -> "with all healed " + lag + ", and has the rest in its log");
                lagging.putIfAbsent(copy.cluster().name(), lag);
            }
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
                                && !node.isAskedToDrain())
                        .flatMap(node ->
                                cluster.versionOrder().toServe(node.name(), node.binary()).stream()
                                        .filter(name -> !node.hasSqlServer(name))
                                        .map(name ->
                                                node.name() + " runs no SQL server of " + name)))
                .findFirst();
    }

    private static boolean isServed(SimCluster cluster, RangeDescriptor range) {
        return copiesOf(cluster, range).anyMatch(Copy::serves);
    }

    /**
     * The heartbeat with which a range falls asleep may be lost; the next write makes up for it.
     */
    private boolean lags(Copy copy) {
        return copy.appliedIndex() < marks.getOrDefault(copy.fullName(), 0L)
                && !(hasAllEntries(copy)
                        && copy.cluster()
                                .invariants()
                                .contents()
                                .isWaitingForLeader(
                                        copy.range().id(), copy.replica().node()));
    }

    private static boolean hasAllEntries(Copy copy) {
        return !copy.cluster().invariants().isDiskDistrusted(copy.replica().node())
                && copy.cluster()
                        .invariants()
                        .holdsAllCommitted(copy.range().id(), copy.replica().replicaId());
    }

    private Stream<Copy> copies() {
        return clusters.all().stream()
                .filter(cluster -> !cluster.invariants().isAnyClockAhead())
                .flatMap(cluster -> cluster.ranges().stream()
                        .filter(range -> isServed(cluster, range))
                        .flatMap(range -> copiesOf(cluster, range)));
    }

    private static Stream<Copy> copiesOf(SimCluster cluster, RangeDescriptor range) {
        return range.replicas().stream()
                .filter(replica -> cluster.nodeOf(replica.node())
                        .filter(node -> node.isRunning() && node.location().isMember())
                        .isPresent())
                .map(replica -> new Copy(cluster, range, replica));
    }
}
