package io.biplane.runner;

import io.biplane.base.id.TenantId;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.format.Manifest;
import io.biplane.runner.sql.SqlSetUp;
import io.biplane.scenario.language.types.Sizes;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.PreloadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.StreamSpec;
import io.biplane.scenario.model.VirtualClusterSpec;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.storage.engine.Version;
import io.biplane.testbed.backup.PreloadedRows;
import io.biplane.testbed.backup.PreloadedTable;
import io.biplane.testbed.backup.RangeSpread;
import io.biplane.testbed.backup.RestoreCheck;
import io.biplane.testbed.backup.TablePadding;
import io.biplane.testbed.client.SetUpFailed;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.StoredTables;
import io.biplane.testbed.replication.Leg;
import io.biplane.testbed.replication.StreamWatch;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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

    /** By virtual cluster, of those whose {@code data} names no tables. */
    private final Map<String, PreloadedTable> created = new TreeMap<>();

    /** By virtual cluster, once the set-up has run. */
    private final Map<String, PreloadedRows> rows = new TreeMap<>();

    /** @param virtualCluster its full name */
    private record Preload(String virtualCluster, PreloadSpec spec) {}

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
                each.preload().ifPresent(spec -> preloads.add(new Preload(name, spec)));
                each.preload()
                        .filter(spec -> spec.tables().isEmpty())
                        .ifPresent(spec -> created.put(
                                name,
                                new PreloadedTable(
                                        clusters.of(name),
                                        clusters.addressOf(name),
                                        each.name() + "_data",
                                        spec.rowCount(),
                                        spec.rowBytes())));
            }
        }
        for (PreloadedTable table : created.values()) {
            if (isUsedBySetUp(table)) {
                awaitSettled();
                table.storeShortRows();
            }
        }
    }

    private boolean isUsedBySetUp(PreloadedTable preloaded) {
        String table = preloaded.name().toLowerCase(Locale.ROOT);
        return scenario.setUp().stream()
                .flatMap(file -> file.statements().stream())
                .anyMatch(statement -> statement.text().toLowerCase(Locale.ROOT).contains(table));
    }

    /** Follows the files of {@code setup}; drives the simulation. */
    void afterSetUp() {
        for (Preload preload : preloads) {
            PreloadedTable table = created.get(preload.virtualCluster());
            if (table == null) {
                // An unknown table is reported before the wait for the zones.
                tablesOf(preload);
            } else {
                table.keepRanges(preload.spec().ranges());
                table.prepare();
                rows.put(preload.virtualCluster(), table.rows());
            }
        }
    }

    /**
     * Splits and places the ranges of the data, once the zones are obeyed; drives the simulation.
     */
    void spread() {
        for (Preload preload : preloads) {
            SimCluster cluster = clusters.of(preload.virtualCluster());
            PreloadedRows own = rows.get(preload.virtualCluster());
            if (own == null) {
                rows.put(preload.virtualCluster(), pad(cluster, preload));
            } else {
                spread(cluster, own.rows());
            }
        }
    }

    /** Three nodes have all replicas anyway. */
    private static void spread(SimCluster cluster, List<Version> rows) {
        if (cluster.nodes().size() > RangeDescriptor.VOTERS_MIN) {
            RangeSpread.run(cluster, List.of(), PreloadedRows.firstKeys(cluster, rows));
        }
    }

    private PreloadedRows pad(SimCluster cluster, Preload preload) {
        double rangeBytes = (double) preload.spec().bytes() / preload.spec().ranges();
        List<TablePadding> all = tablesOf(preload).entrySet().stream()
                .map(table -> new TablePadding(
                        cluster.storedTables(), table.getKey(), table.getValue(), rangeBytes))
                .toList();
        RangeSpread.run(
                cluster,
                all.stream().flatMap(table -> table.splits().stream()).toList(),
                all.stream().flatMap(table -> table.firstKeys().stream()).toList());
        return new PreloadedRows(
                cluster,
                tenantOf(preload),
                all.stream().flatMap(table -> table.pairs().stream()).toList());
    }

    private TenantId tenantOf(Preload preload) {
        String name = preload.virtualCluster();
        return clusters.of(name)
                .storedTables()
                .tenantOf(clusters.addressOf(name))
                .orElseThrow();
    }

    /** The sizes of the tables that {@code data} names, in key order. */
    private Map<StoredTable, Long> tablesOf(Preload preload) {
        TenantId tenant = tenantOf(preload);
        CatalogSnapshot catalog =
                clusters.of(preload.virtualCluster()).storedTables().catalogOf(tenant);
        List<TableDescriptor> tables = catalog.tables().stream()
                .filter(table -> table.info().type() == ObjectType.TABLE)
                .toList();
        Map<StoredTable, Long> sizes =
                new TreeMap<>(Comparator.comparing(table -> table.descriptor().id()));
        for (PreloadSpec.TableSize size : preload.spec().tables()) {
            List<TableDescriptor> named = tables.stream()
                    .filter(table ->
                            StoredTables.names(catalog.qualifiedName(table)).contains(size.name()))
                    .toList();
            String subject = size.position() + ": 'data' names '" + size.name() + "', ";
            if (named.size() != 1) {
                List<String> valid = (named.isEmpty() ? tables : named)
                        .stream()
                                .map(table -> StoredTables.names(catalog.qualifiedName(table))
                                        .getLast())
                                .toList();
                throw new SetUpFailed(subject
                        + (named.isEmpty() ? "which 'setup' has not created" : "which is ambiguous")
                        + (valid.isEmpty()
                                ? "; there are no tables. Create it, or write a size such as data: 2TB"
                                : "; write one of " + String.join(", ", valid)));
            }
            StoredTable table = new StoredTable(TenantKeys.prefix(tenant), named.getFirst());
            if (sizes.put(table, size.bytes()) != null) {
                throw new SetUpFailed(subject + "which has a size already; keep one of its names");
            }
        }
        return sizes;
    }

    private void awaitSettled() {
        await(
                () -> clusters.all().stream().allMatch(PreloadedRows::isSettled),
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
                                                                        + " lie in "
                                                                        + (spec.tables()
                                                                                        .isEmpty()
                                                                                ? ""
                                                                                : "about ")
                                                                        + spec.ranges()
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
        for (StreamSpec stream : complete) {
            spread(clusters.of(stream.to()), standbyRows(stream, streams));
        }
        awaitSettled();
        rows.values().forEach(own -> store(own.cluster(), own.rows(), streams));
        complete.forEach(
                stream -> store(clusters.of(stream.to()), standbyRows(stream, streams), streams));
        checks.forEach(Runnable::run);
    }

    private List<Version> standbyRows(StreamSpec stream, StreamWatch streams) {
        TenantId standby = streams.leg(stream.name()).orElseThrow().plan().destination();
        return rowsOf(stream.from()).stream()
                .flatMap(own -> own.rowsIn(standby).stream())
                .sorted(Comparator.comparing(Version::key))
                .toList();
    }

    private static void store(SimCluster cluster, List<Version> rows, StreamWatch streams) {
        PreloadedRows.store(cluster, rows);
        streams.preloaded(cluster, rows);
    }

    /** Without virtualization, that is all tables of the cluster. */
    private List<PreloadedRows> rowsOf(String virtualCluster) {
        return rows.entrySet().stream()
                .filter(own -> clusters.areSame(own.getKey(), virtualCluster))
                .map(Map.Entry::getValue)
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
        return rowsOf(virtualCluster).stream()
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
