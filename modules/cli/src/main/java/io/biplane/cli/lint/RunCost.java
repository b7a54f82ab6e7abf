package io.biplane.cli.lint;

import io.biplane.scenario.model.Arrivals;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.PreloadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.VirtualClusterSpec;
import io.biplane.scenario.model.WorkloadSpec;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.VerbFacts.Trait;

/**
 * An estimate of what a run costs a warm JVM. The constants are fitted to the bundled scenarios and
 * three drills at full size, on one core of a cloud server.
 *
 * @param idleSeconds CPU time for set-up, heartbeats and reports
 * @param loadSeconds CPU time for the clients' operations
 * @param dataSeconds CPU time for moving preloaded data
 * @param valueBytes heap for the real bytes of values
 * @param otherBytes all other heap
 */
public record RunCost(
        double idleSeconds,
        double loadSeconds,
        double dataSeconds,
        double valueBytes,
        double otherBytes) {
    private static final double NODE_SET_UP_SECONDS = 0.15;

    /** CPU seconds per virtual second: of a SQL server, a pair of nodes, and a table's replica. */
    private static final double SERVER_SHARE = 200e-6;

    private static final double PAIR_SHARE = 60e-6;
    private static final double REPLICA_SHARE = 20e-6;

    /** Set-up, healing and final reads, in virtual seconds. */
    private static final double EXTRA_SECONDS = 15;

    private static final double STATEMENT_SECONDS = 320e-6;
    private static final double REAL_BYTE_SECONDS = 10e-9;

    /** For one preloaded row that is stored, and for one that is read, sent or written. */
    private static final double STORED_ROW_SECONDS = 30e-6;

    private static final double MOVED_ROW_SECONDS = 100e-6;

    /** The virtual time of a closed load's statement within a region. */
    private static final double STATEMENT_LATENCY_SECONDS = 2e-3;

    private static final double BASE_BYTES = 60e6;
    private static final double REPLICA_BYTES = 50e3;
    private static final double OPERATION_BYTES = 600;
    private static final double VERSION_BYTES = 250;

    /** The metrics and lanes of one node for one virtual second. */
    private static final double NODE_SECOND_BYTES = 12e3;

    /** A real value is in the engine, and for a while in each replica's Raft log. */
    private static final double VALUE_COPIES = 2;

    public double cpuSeconds() {
        return idleSeconds + loadSeconds + dataSeconds;
    }

    public double heapBytes() {
        return valueBytes + otherBytes;
    }

    /** Of variants that run one after another. */
    RunCost then(RunCost next) {
        RunCost larger = next.heapBytes() > heapBytes() ? next : this;
        return new RunCost(
                idleSeconds + next.idleSeconds,
                loadSeconds + next.loadSeconds,
                dataSeconds + next.dataSeconds,
                larger.valueBytes,
                larger.otherBytes);
    }

    private RunCost plus(RunCost other) {
        return new RunCost(
                idleSeconds + other.idleSeconds,
                loadSeconds + other.loadSeconds,
                dataSeconds + other.dataSeconds,
                valueBytes + other.valueBytes,
                otherBytes + other.otherBytes);
    }

    static RunCost of(Scenario scenario) {
        RunCost cost = new RunCost(0, 0, 0, 0, BASE_BYTES);
        for (ClusterSpec cluster : scenario.clusters()) {
            cost = cost.plus(ofNodes(scenario, cluster));
            for (VirtualClusterSpec each : cluster.virtualClusters()) {
                cost = cost.plus(ofTables(scenario, cluster, each));
            }
        }
        return scenario.loads().stream()
                .map(load -> ofLoad(scenario, load))
                .reduce(cost, RunCost::plus);
    }

    private static double seconds(Scenario scenario) {
        return scenario.times().lengthNanosMin() / 1e9 + EXTRA_SECONDS;
    }

    private static RunCost ofNodes(Scenario scenario, ClusterSpec cluster) {
        double nodes = cluster.nodes().size();
        double servers = nodes * (1 + Math.max(1, cluster.virtualClusters().size()));
        double share = servers * SERVER_SHARE + nodes * nodes * PAIR_SHARE;
        return new RunCost(
                nodes * NODE_SET_UP_SECONDS + seconds(scenario) * share,
                0,
                0,
                0,
                nodes * seconds(scenario) * NODE_SECOND_BYTES);
    }

    private static RunCost ofTables(
            Scenario scenario, ClusterSpec cluster, VirtualClusterSpec spec) {
        String name = scenario.fullName(cluster, spec.name());
        long tables = Math.max(
                1,
                scenario.loads().stream()
                        .filter(load -> load.virtualCluster().equals(name))
                        .count());
        double copies = cluster.voters() * (1.0 + streams(scenario, name));
        double replicas = copies
                * (tables * spec.ranges()
                        + spec.preload().map(PreloadSpec::ranges).orElse(0));
        double rows = spec.preload().map(PreloadSpec::rowCount).orElse(0);
        return new RunCost(
                replicas * seconds(scenario) * REPLICA_SHARE,
                0,
                rows
                        * (copies * STORED_ROW_SECONDS
                                + passes(scenario, cluster, name) * MOVED_ROW_SECONDS),
                0,
                replicas * REPLICA_BYTES + rows * (copies + cluster.voters()) * VERSION_BYTES);
    }

    private static long streams(Scenario scenario, String source) {
        return scenario.streams().stream()
                .filter(stream -> stream.from().equals(source))
                .count();
    }

    /** How often a virtual cluster's preloaded rows are moved. A restore may be of any backup. */
    private static double passes(Scenario scenario, ClusterSpec cluster, String name) {
        double scans = scenario.streams().stream()
                .filter(stream -> stream.from().equals(name) && !stream.startsComplete())
                .count();
        double sources = scenario.clusters().stream()
                .flatMap(each -> each.virtualClusters().stream())
                .filter(each -> each.preload().isPresent())
                .count();
        double passes = scans * cluster.voters();
        for (TimelineStep step : scenario.timeline()) {
            if (step.verb() instanceof AdminVerb.Backup backup) {
                passes += !backup.isIncremental() && backup.virtualCluster().equals(name) ? 1 : 0;
            } else if (step.verb() instanceof AdminVerb.Restore) {
                passes += cluster.voters() / Math.max(1, sources);
            } else if (step.verb().has(Trait.MOVES_REPLICAS)) {
                passes += (double) cluster.voters() / cluster.nodes().size();
            }
        }
        return passes;
    }

    private static RunCost ofLoad(Scenario scenario, LoadSpec load) {
        double statements = statements(load.workload());
        Arrivals arrivals = load.arrivals();
        double seconds = Math.max(
                        0,
                        Math.min(arrivals.untilNanos(), scenario.times().lengthNanosMin())
                                - arrivals.fromNanos())
                / 1e9;
        double operations = rate(load, statements) * seconds;
        double writes = operations * writeShare(load.workload());
        double copies = 1.0 + streams(scenario, load.virtualCluster());
        double realBytes = load.workload() instanceof WorkloadSpec.Kv kv && !kv.isDeclared()
                ? kv.valueBytes()
                : 0;
        // Garbage collection removes overwritten versions after their TTL.
        double ttlSeconds = scenario.environment().timings().replication().gcTtlNanos() / 1e9;
        double kept =
                load.workload() instanceof WorkloadSpec.Kv kv && copies == 1 && seconds > ttlSeconds
                        ? Math.min(writes, kv.keys() + writes * ttlSeconds / seconds)
                        : writes;
        return new RunCost(
                0,
                (operations + writes * copies) * statements * STATEMENT_SECONDS
                        + writes * copies * realBytes * REAL_BYTE_SECONDS,
                0,
                kept * copies * realBytes * VALUE_COPIES,
                operations * OPERATION_BYTES + kept * copies * VALUE_COPIES * VERSION_BYTES);
    }

    private static double rate(LoadSpec load, double statements) {
        double asked = load.arrivals().ratePerSecond();
        if (load.arrivals().model() == Arrivals.Model.OPEN) {
            return asked;
        }
        double possible = load.clients()
                / (statements * STATEMENT_LATENCY_SECONDS + load.workload().thinkNanosMax() / 2e9);
        return asked == 0 ? possible : Math.min(asked, possible);
    }

    /** Of one operation, in point reads. */
    private static double statements(WorkloadSpec workload) {
        return switch (workload) {
            case WorkloadSpec.Kv kv -> 1 + kv.queries().spanPercent() / 100.0 * kv.keys() / 100;
            case WorkloadSpec.Bank _, WorkloadSpec.Records _, WorkloadSpec.Own _ -> 2;
            case WorkloadSpec.Append append -> 2 + append.txnLengthMax() / 2.0;
            case WorkloadSpec.Sql sql ->
                sql.scripts().stream()
                                .mapToDouble(each ->
                                        each.weight() * each.script().sends().count())
                                .sum()
                        / sql.scripts().stream()
                                .mapToInt(WorkloadSpec.Weighted::weight)
                                .sum();
        };
    }

    private static double writeShare(WorkloadSpec workload) {
        return workload instanceof WorkloadSpec.Kv kv
                ? 1 - (kv.queries().readPercent() + kv.queries().spanPercent()) / 100.0
                : 0.5;
    }
}
