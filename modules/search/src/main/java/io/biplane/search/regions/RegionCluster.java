package io.biplane.search.regions;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.random.Latency;
import io.biplane.kernel.sim.Simulation;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.client.SetUpFailed;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.NodeConfig;
import io.biplane.testbed.cluster.NodeSession;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.cluster.VirtualClusterConfig;
import io.biplane.testbed.cluster.ZoneConformance;
import io.biplane.testbed.wire.ClusterWire;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Three nodes in each {@link Region}, with a multi-region database. Methods drive the simulation.
 */
final class RegionCluster implements AutoCloseable {
    private static final String MAIN = "main";
    private static final int ZONES = 3;
    private static final long MILLI = 1_000_000L;
    private static final long SECOND = 1_000 * MILLI;

    /** For each stage of the set-up. Our choice. */
    private static final long PATIENCE_NANOS = 120 * SECOND;

    /** For zones to reach the nodes, and for stale reads to see the tables. */
    private static final long SETTLE_NANOS = 5 * SECOND;

    private final Simulation simulation;
    private final SimCluster cluster;
    private long lastKey;

    /** A statement that was sent. */
    static final class Sent {
        /** NaN unless it has returned its row. */
        private double millis = Double.NaN;

        private boolean isAnswered;

        double millis() {
            return millis;
        }
    }

    RegionCluster(long seed) {
        simulation = Simulation.builder()
                .seed(seed)
                .stopOnBugs(true)
                .codecs(ClusterWire.CODECS)
                .build();
        List<NodeConfig> nodes = new ArrayList<>();
        for (int zone = 1; zone <= ZONES; zone++) {
            for (Region region : Region.values()) {
                nodes.add(NodeConfig.of(nodes.size() + 1)
                        .at(region.label(), region.label() + "-" + zone));
            }
        }
        cluster = SimCluster.create(
                simulation,
                ClusterConfig.of(nodes.size(), new ClusterVersion(25, 2))
                        .withNodes(nodes)
                        .with(VirtualClusterConfig.of(MAIN, 1)));
        simulation.network().betweenZones(oneWay(Region.HOME, Region.HOME));
        for (Region region : Region.values()) {
            for (Region other : region.others()) {
                simulation.network().regions(region.label(), other.label(), oneWay(region, other));
            }
        }
    }

    private static Latency oneWay(Region from, Region to) {
        return Latency.fixed(from.tripMillis(to) * MILLI / 2);
    }

    /** @throws SetUpFailed if a statement is refused, or the ranges do not follow their zones */
    void setUp(Goal goal) {
        cluster.boot();
        await("the cluster is ready", cluster::isReady);
        NodeSession session = nodesOf(Region.HOME).getFirst().openSession(MAIN);
        String alter = "ALTER DATABASE defaultdb ";
        must(session, alter + "PRIMARY REGION \"" + Region.HOME.label() + "\"");
        Region.HOME
                .others()
                .forEach(other -> must(session, alter + "ADD REGION \"" + other.label() + "\""));
        must(session, alter + "SURVIVE " + goal + " FAILURE");
        Stream.concat(
                        Operation.SCHEMA.stream(),
                        Stream.of(Region.values()).map(Operation::insertRowOf))
                .forEach(sql -> must(session, sql));
        session.close();
        settle();
    }

    private void must(NodeSession session, String sql) {
        List<StatementResult> answer = new ArrayList<>();
        session.run(sql, List.of(), answer::add);
        await(sql + " returns", () -> !answer.isEmpty());
        answer.getFirst().error().ifPresent(error -> {
            throw new SetUpFailed(sql + ": " + error);
        });
    }

    private void settle() {
        simulation.runFor(SETTLE_NANOS);
        await(
                "the ranges obey their zones",
                () -> ZoneConformance.firstViolation(cluster).isEmpty());
    }

    private void await(String what, BooleanSupplier condition) {
        if (!runUntil(condition, PATIENCE_NANOS)) {
            throw new SetUpFailed("timed out waiting until " + what);
        }
    }

    private boolean runUntil(BooleanSupplier condition, long limitNanos) {
        long end = simulation.nowNanos() + limitNanos;
        while (!condition.getAsBoolean()) {
            if (simulation.nowNanos() >= end) {
                return false;
            }
            simulation.runFor(20 * MILLI);
        }
        return true;
    }

    void runSeconds(int seconds) {
        simulation.runFor(seconds * SECOND);
    }

    double nowMillis() {
        return (double) simulation.nowNanos() / MILLI;
    }

    /** Sends a statement in a new session on the region's first node, without waiting. */
    Sent send(Operation operation, Region client) {
        Sent sent = new Sent();
        NodeSession session = nodesOf(client).getFirst().openSession(MAIN);
        String sql = operation.sql(client, ++lastKey);
        // The first statement waits for the login, which is not measured.
        session.run("SELECT 1", List.of(), _ -> {
            long sentAtNanos = simulation.taskNowNanos();
            session.run(sql, List.of(), result -> {
                sent.isAnswered = true;
                if (result.isSuccess() && result.rows().size() == 1) {
                    sent.millis = (double) (simulation.taskNowNanos() - sentAtNanos) / MILLI;
                }
                session.close();
            });
        });
        return sent;
    }

    /** Waits until all are answered, for at most that long. */
    void awaitAnswers(List<Sent> sent, int seconds) {
        runUntil(() -> sent.stream().allMatch(one -> one.isAnswered), seconds * SECOND);
    }

    List<SimNode> nodesOf(Region region) {
        return cluster.nodes().stream()
                .filter(node -> node.config().region().equals(region.label()))
                .toList();
    }

    /** The node that holds the lease of the regional table, and is alone in its zone. */
    SimNode leaseholder() {
        return cluster.storedTables()
                .named(MAIN, "regional")
                .flatMap(table -> cluster.leaseholder(
                        cluster.ranges(table.span()).getFirst().id()))
                .flatMap(cluster::nodeOf)
                .orElseThrow(() -> new SetUpFailed("the regional table has no leaseholder"));
    }

    /** Starts a node again, and waits until the leases are back. */
    void restore(SimNode node) {
        node.boot();
        await(node.name() + " is ready", node::isReady);
        settle();
    }

    @Override
    public void close() {
        simulation.close();
    }
}
