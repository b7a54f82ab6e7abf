package io.biplane.runner;

import io.biplane.kernel.sim.Simulation;
import io.biplane.scenario.model.ZoneSpec;
import io.biplane.testbed.client.SetUpFailed;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.ZoneConformance;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Configures a cluster's {@code zone_configs} by SQL, and waits for its ranges to follow all zones,
 * also those that {@code setup} has made with regions and localities.
 */
@NullMarked
final class ZoneSetUp {
    /** For a zone to reach the nodes: a SQL server's poll, a node's poll, and a margin. */
    private static final long PROPAGATION_NANOS = 3_000_000_000L;

    private static final long STEP_NANOS = 250_000_000L;

    /** Our choice: enough to move some thousand replicas. */
    private static final long PATIENCE_SECONDS = 600;

    private ZoneSetUp() {}

    /**
     * Drives the simulation.
     *
     * @return for the summary, why a zone cannot be obeyed
     * @throws SetUpFailed when a statement is refused, or the ranges do not follow
     */
    static Optional<String> run(List<ZoneSpec> zones, SimCluster cluster) {
        Statements statements = new Statements(cluster);
        zones.forEach(zone -> statements.must(
                cluster.config().virtualized() ? zone.virtualCluster() : "system",
                statement(zone)));
        if (!cluster.storedTables().hasZones()) {
            return Optional.empty();
        }
        Simulation simulation = cluster.simulation();
        long untilNanos = simulation.nowNanos() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        simulation.runFor(PROPAGATION_NANOS);
        while (ZoneConformance.firstViolation(cluster).isPresent()
                && simulation.nowNanos() < untilNanos) {
            simulation.runFor(STEP_NANOS);
        }
        ZoneConformance.firstViolation(cluster).ifPresent(found -> {
            throw new SetUpFailed(PATIENCE_SECONDS + " virtual seconds after "
                    + (zones.isEmpty() ? "'setup'" : "'zone_configs'") + " was applied, "
                    + found.range().id() + " " + found.problem());
        });
        return ZoneConformance.firstShortfall(cluster)
                .map(found -> "the zones cannot be obeyed: "
                        + cluster.storedTables()
                                .firstIn(found.range().span())
                                .map(table -> "a range of " + table.name().table())
                                .orElse("range " + found.range().id())
                        + " " + found.problem());
    }

    /** Names of loads have no double quotes, and canonical values no single ones. */
    private static String statement(ZoneSpec zone) {
        String fields = zone.config().values().entrySet().stream()
                .map(field -> field.getKey() + " = '" + field.getValue() + "'")
                .collect(Collectors.joining(", "));
        return "ALTER "
                + zone.table().map(table -> "TABLE \"" + table + "\"").orElse("RANGE default")
                + " CONFIGURE ZONE USING " + (fields.isEmpty() ? "DEFAULT" : fields);
    }
}
