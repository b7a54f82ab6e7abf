package io.biplane.runner;

import io.biplane.kernel.sim.Simulation;
import io.biplane.recovery.format.Manifest;
import io.biplane.runner.sql.SqlSetUp;
import io.biplane.scenario.language.types.Sizes;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.PreloadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.StreamSpec;
import io.biplane.scenario.model.VirtualClusterSpec;
import io.biplane.storage.engine.Version;
import io.biplane.testbed.backup.PreloadedTable;
import io.biplane.testbed.backup.RestoreCheck;
import io.biplane.testbed.client.SetUpFailed;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.replication.Leg;
import io.biplane.testbed.replication.StreamWatch;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Sets up {@code data}, {@code full_backup} and {@code starts_complete}. Streams and backups run as
 * usual while the tables are empty. The rows then go into stores and backups at one instant.
 */
@NullMarked
final class Preloading {
    /** Our choice: several checkpoints of a stream. */
    private static final int PATIENCE_SECONDS = 600;

    private static final long STEP_NANOS = 100_000_000L;

    /** What a disk holds in a scenario without preloaded data. */
    private static final long DISK_BYTES = 1L << 40;

    /** Our choice: a standby, some restores, and their Raft logs. */
    private static final int COPIES_PER_DISK = 8;

    private final Scenario scenario;
    private final SimClusters clusters;
    private final Simulation simulation;
    private final List<Preload> preloads = new ArrayList<>();

    /** @param virtualCluster its full name */
    private record Preload(String virtualCluster, PreloadSpec spec, PreloadedTable table) {}

    /** Makes all disks large enough for several copies of all preloaded data. */
    private void growDisks() {
        long bytes =
                preloads.stream().mapToLong(preload -> preload.spec().bytes()).sum();
        clusters.machines()
                .forEach(node -> node.host().disk().capacity(DISK_BYTES + COPIES_PER_DISK * bytes));
    }

    /** Creates the empty tables, which must be the first; drives the simulation. */
    Preloading(Scenario scenario, SimClusters clusters, Simulation simulation) {
        this.scenario = scenario;
        this.clusters = clusters;
        this.simulation = simulation;
        for (ClusterSpec cluster : scenario.clusters()) {
            for (VirtualClusterSpec each : cluster.virtualClusters()) {
                String name = scenario.fullName(cluster, each.name());
                each.preload()
                        .ifPresent(spec -> preloads.add(new Preload(
                                name,
                                spec,
                                new PreloadedTable(
                                        clusters.of(name),
                                        clusters.addressOf(name),
                                        each.name() + "_data",
                                        spec.rowCount(),
                                        spec.rowBytes()))));
            }
        }
        for (Preload preload : preloads) {
            if (isUsedBySetUp(preload)) {
                awaitSettled();
                preload.table().storeShortRows();
            }
        }
    }

    private boolean isUsedBySetUp(Preload preload) {
        String table = preload.table().name().toLowerCase(Locale.ROOT);
        return scenario.setUp().stream()
                .flatMap(file -> file.statements().stream())
                .anyMatch(statement -> statement.text().toLowerCase(Locale.ROOT).contains(table));
    }

    /** Follows the files of {@code setup}; drives the simulation. */
    void afterSetUp() {
        for (Preload preload : preloads) {
            preload.table().keepRanges(preload.spec().ranges());
            preload.table().prepare();
        }
    }

    private void awaitSettled() {
        await(
                () -> clusters.all().stream().allMatch(PreloadedTable::isSettled),
                "replicas were still moving");
    }

    /** For the summary: the tables whose ranges are larger than a real cluster's. */
    static List<String> remarks(Scenario scenario) {
        return scenario.clusters().stream()
                .flatMap(
                        cluster -> cluster.virtualClusters().stream()
                                .flatMap(
                                        each ->
                                                each
                                                        .preload()
                                                        .filter(PreloadSpec::hasOversizedRanges)
                                                        .stream()
                                                        .map(
                                                                spec -> "the "
                                                                        + Sizes.print(spec.bytes())
                                                                        + " of "
                                                                        + scenario.fullName(
                                                                                cluster,
                                                                                each.name())
                                                                        + " lie in " + spec.ranges()
                                                                        + " ranges of "
                                                                        + Sizes.print((double)
                                                                                        spec.bytes()
                                                                                / spec.ranges())
                                                                        + ", which exceed range_max_bytes and are not split")))
                .toList();
    }

    /**
     * Drives the simulation. The streams that start complete must have been created.
     *
     * @throws SetUpFailed if a stream does not replicate, or replicas keep moving
     */
    void fill(StreamWatch streams, Optional<RestoreCheck> check) {
        List<StreamSpec> complete =
                scenario.streams().stream().filter(StreamSpec::startsComplete).toList();
        complete.forEach(stream -> await(
                () -> streams.leg(stream.name()).filter(Leg::hasLag).isPresent(),
                "stream " + stream.name() + " had not finished its initial scan"));
        if (preloads.isEmpty()) {
            return;
        }
        growDisks();
        List<Runnable> checks = new ArrayList<>();
        for (Preload preload : preloads) {
            preload.spec().fullBackup().ifPresent(uri -> {
                Manifest manifest = backUp(preload.virtualCluster(), uri);
                checks.add(() -> check.ifPresent(restores -> restores.backup(
                                "full_backup", preload.virtualCluster(), uri, manifest.end())
                        .end(true)));
            });
        }
        awaitSettled();
        for (Preload preload : preloads) {
            store(clusters.of(preload.virtualCluster()), preload.table().rows(), streams);
        }
        for (StreamSpec stream : complete) {
            Leg leg = streams.leg(stream.name()).orElseThrow();
            tablesOf(stream.from())
                    .forEach(table -> store(
                            clusters.of(stream.to()),
                            table.rowsIn(leg.plan().destination()),
                            streams));
        }
        checks.forEach(Runnable::run);
    }

    private static void store(SimCluster cluster, List<Version> rows, StreamWatch streams) {
        PreloadedTable.store(cluster, rows);
        streams.preloaded(cluster, rows);
    }

    /** Without virtualization, that is all tables of the cluster. */
    private List<PreloadedTable> tablesOf(String virtualCluster) {
        return preloads.stream()
                .filter(preload -> clusters.areSame(preload.virtualCluster(), virtualCluster))
                .map(Preload::table)
                .toList();
    }

    private Manifest backUp(String virtualCluster, String uri) {
        Set<String> before = new TreeSet<>(clusters.objectStore().objects().keySet());
        SqlSetUp.run(
                "BACKUP INTO '" + uri.replace("'", "''") + "'",
                "full_backup",
                virtualCluster,
                clusters);
        String manifest = clusters.objectStore().objects().keySet().stream()
                .filter(path -> path.endsWith("/BACKUP_MANIFEST") && !before.contains(path))
                .findFirst()
                .orElseThrow();
        return tablesOf(virtualCluster).stream()
                .map(table -> table.addToBackup(manifest))
                .toList()
                .getLast();
    }

    private void await(BooleanSupplier condition, String otherwise) {
        long untilNanos = simulation.nowNanos() + PATIENCE_SECONDS * 1_000_000_000L;
        while (!condition.getAsBoolean()) {
            if (simulation.nowNanos() >= untilNanos) {
                throw new SetUpFailed(
                        otherwise + " after " + PATIENCE_SECONDS + " virtual seconds");
            }
            simulation.runFor(STEP_NANOS);
        }
    }
}
