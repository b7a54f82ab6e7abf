package io.biplane.search.regions;

import io.biplane.raft.truth.TruthReport.Comparison;
import io.biplane.raft.truth.TruthReport.Row;
import io.biplane.raft.truth.TruthTable;
import io.biplane.search.regions.RegionCluster.Sent;
import io.biplane.testbed.cluster.SimNode;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the rows of T7 for one survival goal: latencies, then a lost zone, then a lost region.
 */
public final class RegionTruth {
    private static final String SECTION = "T7";

    /** For CPU time, syncs and trips within a region. Source: a local write takes below 5 ms. */
    private static final double TOLERANCE_MILLIS = 5;

    /** Source: a failure adds 1 to 9 s. */
    private static final double FAILOVER_SECONDS = 5;

    private static final double FAILOVER_TOLERANCE_SECONDS = 4;

    /** A statement without an answer by then hangs. Our choice: longer than any failover. */
    private static final int PATIENCE_SECONDS = 10;

    private static final int SAMPLES = 3;
    private static final List<Region> ALL = List.of(Region.values());
    private static final List<Region> SURVIVORS = Region.HOME.others();

    private final Goal goal;
    private final RegionCluster cluster;
    private final List<Row> rows = new ArrayList<>();

    private RegionTruth(Goal goal, RegionCluster cluster) {
        this.goal = goal;
        this.cluster = cluster;
    }

    public static TruthTable table(long seed) {
        return new TruthTable(
                Stream.of(Goal.values())
                        .map(goal -> new TruthTable.Cell(
                                SECTION + " SURVIVE " + goal, () -> rows(goal, seed)))
                        .toList(),
                List.of(
                        SECTION + ": by survival goal and client region; us-east1 is primary."
                                + " Expected values are sums of round trips (docs/reference/ground-truth.md)."));
    }

    private static List<Row> rows(Goal goal, long seed) {
        try (RegionCluster cluster = new RegionCluster(seed)) {
            cluster.setUp(goal);
            RegionTruth truth = new RegionTruth(goal, cluster);
            truth.measureLatencies();
            truth.loseZone();
            truth.loseHome();
            return truth.rows;
        }
    }

    private void measureLatencies() {
        // Fills the gateways' caches, and makes the ranges close timestamps.
        cluster.awaitAnswers(sendAll(List.of(Operation.values()), ALL), PATIENCE_SECONDS);
        cluster.runSeconds(1);
        for (Operation operation : Operation.values()) {
            List<Double> measured = medians(operation, ALL);
            for (int i = 0; i < ALL.size(); i++) {
                Region client = ALL.get(i);
                addLatency(
                        operation.label() + ", " + client.label(),
                        measured.get(i),
                        operation.expectedMillis(goal, client));
            }
        }
    }

    private void loseZone() {
        SimNode zone = cluster.leaseholder();
        zone.powerOff();
        addFailover("zone lost: failover");
        cluster.restore(zone);
    }

    private void loseHome() {
        cluster.nodesOf(Region.HOME).forEach(SimNode::powerOff);
        switch (goal) {
            case ZONE -> measureOutage();
            case REGION -> measureSurvival();
        }
    }

    private void measureOutage() {
        // Until the times that the non-voters have closed are too old for any follower read.
        cluster.runSeconds(5);
        List<Operation> local =
                List.of(Operation.BOUNDED_READ, Operation.LOCAL_LOOKUP, Operation.LOCAL_INSERT);
        List<Operation> blocked = Stream.of(Operation.values())
                .filter(operation -> !local.contains(operation))
                .toList();
        List<List<Sent>> sent = blocked.stream()
                .map(operation -> sendAll(List.of(operation), SURVIVORS))
                .toList();
        cluster.runSeconds(PATIENCE_SECONDS);
        for (int i = 0; i < blocked.size(); i++) {
            long served = sent.get(i).stream()
                    .filter(one -> !Double.isNaN(one.millis()))
                    .count();
            add("primary lost: " + blocked.get(i).label(), "ok", served, 0, 0);
        }
        for (Operation operation : local) {
            addLatency(
                    "primary lost: " + operation.label(),
                    medians(operation, SURVIVORS).stream().reduce(0.0, Math::max),
                    operation.expectedMillis(goal, SURVIVORS.getFirst()));
        }
    }

    /** The quorum is all three remaining voters, so it spans both remaining regions. */
    private void measureSurvival() {
        addFailover("primary lost: failover");
        addLatency(
                "primary lost: write at the lease",
                medians(Operation.REGIONAL_WRITE, SURVIVORS).stream()
                        .reduce(Math::min)
                        .orElseThrow(),
                SURVIVORS.getFirst().tripMillis(SURVIVORS.getLast()));
    }

    /** The time from now until a write succeeds, for a client that repeats it after an error. */
    private void addFailover(String name) {
        double fromMillis = cluster.nowMillis();
        double seconds;
        Sent write;
        do {
            write = cluster.send(Operation.REGIONAL_WRITE, SURVIVORS.getFirst());
            cluster.awaitAnswers(List.of(write), PATIENCE_SECONDS);
            seconds = (cluster.nowMillis() - fromMillis) / 1000;
        } while (Double.isNaN(write.millis()) && seconds < PATIENCE_SECONDS);
        add(name, "s", seconds, FAILOVER_SECONDS, FAILOVER_TOLERANCE_SECONDS);
    }

    private List<Sent> sendAll(List<Operation> operations, List<Region> clients) {
        return operations.stream()
                .flatMap(operation ->
                        clients.stream().map(client -> cluster.send(operation, client)))
                .toList();
    }

    /** One per client, in milliseconds; NaN if most of its statements failed. */
    private List<Double> medians(Operation operation, List<Region> clients) {
        List<List<Sent>> rounds = new ArrayList<>();
        for (int i = 0; i < SAMPLES; i++) {
            rounds.add(sendAll(List.of(operation), clients));
            cluster.awaitAnswers(rounds.getLast(), PATIENCE_SECONDS);
        }
        return IntStream.range(0, clients.size())
                .mapToObj(client -> rounds.stream()
                        .map(round -> round.get(client).millis())
                        .sorted()
                        .toList()
                        .get(SAMPLES / 2))
                .toList();
    }

    private void addLatency(String name, double measured, double expected) {
        add(name, "ms", measured, expected, TOLERANCE_MILLIS);
    }

    private void add(String name, String unit, double measured, double expected, double tolerance) {
        rows.add(Row.gate(
                SECTION, goal + " " + name, unit, new Comparison(measured, expected), tolerance));
    }
}
