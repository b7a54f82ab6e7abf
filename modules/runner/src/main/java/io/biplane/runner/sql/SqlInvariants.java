package io.biplane.runner.sql;

import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.admin.ResultTable;
import io.biplane.runner.api.CheckResult;
import io.biplane.scenario.expect.Check;
import io.biplane.scenario.expect.SqlInvariant;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.SetUpSpec;
import io.biplane.scenario.model.VirtualClusterSpec;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.client.UseDatabase;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.verdict.Finding;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the queries under {@code always}. Each goes to a node that is up, in a session of its own,
 * and reads and waits like any other query.
 */
public final class SqlInvariants {
    /** After this, a query without an answer is sent again. Our choice. */
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    /** For the answers at the end. Our choice. */
    private static final long FINAL_PATIENCE_NANOS = 60_000_000_000L;

    private static final long POLL_NANOS = 100_000_000L;
    private static final int SHOWN_ROWS_MAX = 10;

    private final Scenario scenario;
    private final SimClusters clusters;
    private final Simulation simulation;
    private final Loads loads;
    private final Map<SqlInvariant, Watch> watches = new LinkedHashMap<>();
    private long zeroNanos;

    /** What is known of one invariant. */
    private static final class Watch {
        Optional<Finding> violation = Optional.empty();
        Optional<SqlError> lastError = Optional.empty();
        int passedCount;
        /** Simulation time before which no other query is sent. */
        long busyUntilNanos;
        /** Whether a query that was sent at the end has its result, or an error of its own. */
        boolean hasFinalAnswer;
    }

    public SqlInvariants(
            Scenario scenario, SimClusters clusters, Simulation simulation, Loads loads) {
        this.scenario = scenario;
        this.clusters = clusters;
        this.simulation = simulation;
        this.loads = loads;
        scenario.expectations().always().stream()
                .flatMap(check -> check.invariant().stream())
                .forEach(invariant -> watches.put(invariant, new Watch()));
    }

    /** Starts those with {@code every}. Called at time zero. */
    public void start() {
        zeroNanos = simulation.nowNanos();
        watches.forEach((invariant, watch) ->
                invariant.everyNanos().ifPresent(nanos -> repeat(invariant, watch, nanos)));
    }

    private void repeat(SqlInvariant invariant, Watch watch, long everyNanos) {
        if (simulation.nowNanos() - zeroNanos + everyNanos < scenario.horizonNanos()
                && watch.violation.isEmpty()) {
            simulation.after(everyNanos, () -> {
                if (!loads.areOver()) {
                    ask(invariant, watch, false);
                    repeat(invariant, watch, everyNanos);
                }
            });
        }
    }

    /** Runs each once more; drives the simulation. For when all is healed. */
    public void runAtEnd() {
        watches.forEach((invariant, watch) -> {
            long deadline = simulation.nowNanos() + FINAL_PATIENCE_NANOS;
            watch.busyUntilNanos = 0;
            while (watch.violation.isEmpty()
                    && !watch.hasFinalAnswer
                    && simulation.nowNanos() < deadline) {
                ask(invariant, watch, true);
                simulation.runFor(POLL_NANOS);
            }
        });
    }

    private void ask(SqlInvariant invariant, Watch watch, boolean isFinal) {
        if (simulation.nowNanos() < watch.busyUntilNanos) {
            return;
        }
        String virtualCluster = invariant.virtualCluster().orElseGet(this::home);
        List<String> statements = new ArrayList<>();
        invariant
                .database()
                .or(() -> invariant.virtualCluster().isEmpty() ? homeDatabase() : Optional.empty())
                .ifPresent(database -> statements.add(UseDatabase.sql(database)));
        statements.add(invariant.query());
        String address = clusters.addressOf(virtualCluster);
        clusters.of(virtualCluster).nodeServing(address).ifPresent(node -> {
            watch.busyUntilNanos = simulation.nowNanos() + PATIENCE_NANOS;
            node.runSql(address, statements, result -> answered(invariant, watch, result, isFinal));
        });
    }

    private String home() {
        ClusterSpec cluster = scenario.clusters().getFirst();
        return scenario.loads().stream()
                .map(load -> loads.load(load.name()).virtualCluster())
                .findFirst()
                .or(() ->
                        scenario.setUp().stream().map(SetUpSpec::virtualCluster).findFirst())
                .orElseGet(() -> scenario.fullName(
                        cluster,
                        cluster.virtualClusters().stream()
                                .map(VirtualClusterSpec::name)
                                .findFirst()
                                .orElse("system")));
    }

    private Optional<String> homeDatabase() {
        Optional<LoadSpec> load = scenario.loads().stream().findFirst();
        return load.isPresent()
                ? load.get().workload().database()
                : scenario.setUp().stream().findFirst().flatMap(SetUpSpec::database);
    }

    private void answered(
            SqlInvariant invariant, Watch watch, StatementResult result, boolean isFinal) {
        watch.busyUntilNanos = 0;
        if (watch.violation.isPresent() || watch.hasFinalAnswer) {
            return;
        }
        long atNanos = simulation.nowNanos() - zeroNanos;
        watch.lastError = result.error();
        if (result.error().isPresent()) {
            String code = result.error().get().code();
            // Until the query first succeeds, a step may still create what it names.
            boolean isEarly =
                    !isFinal && watch.passedCount == 0 && SqlErrors.isOfMissingObject(code);
            if (SqlErrors.isOwn(code) && !isEarly) {
                watch.violation = Optional.of(Finding.broken(
                                "the query failed: "
                                        + SqlErrors.text(result.error().get()),
                                atNanos)
                        .signed(CheckResult.CHECKER_FAILED));
            }
            return;
        }
        List<List<String>> rows = ResultTable.spelledOut(result);
        List<List<String>> expected = invariant.rows().orElse(List.of(List.of("true")));
        if (result.columns().isEmpty()) {
            watch.violation = Optional.of(
                    Finding.broken("the statement is not a query; write a SELECT", atNanos)
                            .signed(CheckResult.CHECKER_FAILED));
        } else if (rows.equals(expected)
                && invariant.rows().isEmpty()
                && !(result.rows().getFirst().value(0) instanceof Boolean)) {
            watch.violation = Optional.of(Finding.broken(
                            "returned the string 'true', not a boolean; return a condition, or"
                                    + " give 'rows'",
                            atNanos)
                    .signed(CheckResult.CHECKER_FAILED));
        } else if (rows.equals(expected)) {
            watch.passedCount++;
            watch.hasFinalAnswer = isFinal;
        } else {
            watch.violation = Optional.of(Finding.broken(
                            "returned " + shown(rows) + (isFinal ? " at the end" : "")
                                    + ", expected " + shown(expected),
                            atNanos)
                    .signed(""));
        }
    }

    private static String shown(List<List<String>> rows) {
        if (rows.size() == 1 && rows.getFirst().size() == 1) {
            return rows.getFirst().getFirst();
        }
        if (rows.size() > SHOWN_ROWS_MAX) {
            return rows.subList(0, SHOWN_ROWS_MAX) + " and " + (rows.size() - SHOWN_ROWS_MAX)
                    + " more rows";
        }
        return rows.isEmpty() ? "no rows" : rows.toString();
    }

    /** Without an answer at the end it is undecided, also if earlier answers were right. */
    public Finding finding(Check check) {
        Watch watch = watches.getOrDefault(check.invariant().orElseThrow(), new Watch());
        if (watch.violation.isPresent()) {
            return watch.violation.get();
        }
        String passed = watch.passedCount + (watch.passedCount == 1 ? " answer" : " answers");
        return watch.hasFinalAnswer
                ? Finding.held(passed + " as expected")
                : Finding.unknown("the query got no answer at the end"
                        + watch.lastError
                                .map(error -> ": " + SqlErrors.text(error))
                                .orElse("")
                        + (watch.passedCount == 0 ? "" : "; " + passed + " as expected before"));
    }
}
