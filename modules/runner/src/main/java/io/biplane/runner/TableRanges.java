package io.biplane.runner;

import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.WorkloadSpec;
import io.biplane.scenario.timeline.RangeRef;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.types.KeyWriter;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.cluster.PlacedRange;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.StoredTables;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Finds the ranges of tables by name, and names ranges by their tables, as the clusters are now.
 */
@NullMarked
final class TableRanges {
    /** Source: the resolution of CockroachDB's time series. */
    private static final long RECENT_NANOS = 10_000_000_000L;

    private static final Pattern CREATE_TABLE = Pattern.compile(
            "(?i)\\bcreate\\s+table\\s+(?:if\\s+not\\s+exists\\s+)?((?:\"[^\"]*\"|[\\w.])+)");

    private final Scenario scenario;
    private final SimClusters clusters;
    private final Loads loads;

    /** By load, the first table of a custom workload. */
    private final Map<String, Span> ownSpans = new TreeMap<>();

    /** By full range id. A name is kept, also when its table is dropped. */
    private final Map<String, String> names = new TreeMap<>();

    /** The values of {@link #names}, each with its cluster. */
    private final Set<String> taken = new TreeSet<>();

    TableRanges(Scenario scenario, SimClusters clusters, Loads loads) {
        this.scenario = scenario;
        this.clusters = clusters;
        this.loads = loads;
    }

    /** Empty if there is no such table, several, or no range of that number. */
    Optional<PlacedRange> find(RangeRef.OfTable table) {
        SimCluster cluster = clusters.of(table.virtualCluster());
        return span(table)
                .flatMap(keys -> table.isNumbered()
                        ? numbered(cluster, keys).stream()
                                .skip(table.index() - 1L)
                                .findFirst()
                        : loadKeys(scenario, table.table()).findAny().isPresent()
                                ? cluster.ranges(Span.of(firstRow(keys, table.table()))).stream()
                                        .findFirst()
                                : Optional.of(busiest(cluster, keys)))
                .map(range -> new PlacedRange(cluster, range));
    }

    /** The keys of a table; empty if there is no such table, or several. */
    Optional<Span> span(RangeRef.OfTable table) {
        int number = Translation.tablesOf(scenario, table.virtualCluster()).indexOf(table.table());
        if (number < 0) {
            return stored(table).map(StoredTables.Table::span);
        }
        SimCluster cluster = clusters.of(table.virtualCluster());
        return Optional.of(spanOfLoad(
                cluster, clusters.within(table.virtualCluster()), number, table.table()));
    }

    /**
     * A custom workload may create any number of objects, so the layout only guesses the id of its
     * first table.
     */
    private Span spanOfLoad(SimCluster cluster, String virtualCluster, int number, String load) {
        return Optional.ofNullable(ownSpans.computeIfAbsent(
                        load,
                        _ -> firstTable(load)
                                .flatMap(name ->
                                        cluster
                                                .storedTables()
                                                .allNamed(virtualCluster, name)
                                                .stream()
                                                .findFirst())
                                .map(StoredTables.Table::span)
                                .orElse(null)))
                .orElseGet(() -> cluster.tableSpan(virtualCluster, number));
    }

    /** The name in the first {@code CREATE TABLE} of a custom workload. */
    private Optional<String> firstTable(String load) {
        return scenario.load(load).filter(spec -> spec.workload().isOwn()).stream()
                .flatMap(_ -> loads.load(load).config().workload().schema().stream())
                .flatMap(sql -> CREATE_TABLE.matcher(sql).results())
                .map(found -> found.group(1))
                .map(name -> name.contains("\"")
                        ? name.replace("\"", "")
                        : name.toLowerCase(Locale.ROOT))
                .findFirst();
    }

    /** The table that a name means in its catalog; empty if there is none, or several. */
    Optional<StoredTables.Table> stored(RangeRef.OfTable table) {
        String name = firstTable(table.table()).orElse(table.table());
        List<StoredTables.Table> found = meant(table.virtualCluster(), name);
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /** The tables of a name; only those in the loads' databases, if there are any. */
    private List<StoredTables.Table> meant(String virtualCluster, String name) {
        List<StoredTables.Table> all = clusters.of(virtualCluster)
                .storedTables()
                .allNamed(clusters.within(virtualCluster), name);
        List<LoadSpec> users = scenario.loads().stream()
                .filter(load -> load.workload().isOwn()
                        || load.workload() instanceof WorkloadSpec.Sql
                        || load.name().equals(name))
                .toList();
        List<LoadSpec> local = users.stream()
                .filter(load -> clusters.areSame(load.virtualCluster(), virtualCluster))
                .toList();
        // A standby or a restored copy has the databases of loads that run elsewhere.
        List<String> databases = (local.isEmpty() ? users : local)
                .stream()
                        .map(load -> load.workload()
                                .database()
                                .orElse(DatabaseDescriptor.DEFAULT.name()))
                        .toList();
        List<StoredTables.Table> used = all.stream()
                .filter(table -> databases.contains(table.name().database()))
                .toList();
        return used.isEmpty() ? all : used;
    }

    /** Why a name is refused, if it may mean several tables. */
    Optional<String> ambiguity(RangeRef.OfTable table) {
        if (span(table).isPresent()) {
            return Optional.empty();
        }
        List<String> choices = meant(table.virtualCluster(), table.table()).stream()
                .map(one -> table.virtualCluster() + "." + shortName(table.virtualCluster(), one))
                .toList();
        return choices.isEmpty()
                ? Optional.empty()
                : Optional.of("the table name " + table.virtualCluster() + "." + table.table()
                        + " is ambiguous; write " + String.join(" or ", choices));
    }

    /** The first of a table's names that means no other. */
    private String shortName(String virtualCluster, StoredTables.Table table) {
        return table.names().stream()
                .filter(name -> meant(virtualCluster, name).equals(List.of(table)))
                .findFirst()
                .orElse(table.names().getLast());
    }

    /**
     * Of the ranges with rows, the one that the loads use most, or else the first. Recent use comes
     * first, because a range keeps its id when a split takes its rows.
     */
    private RangeDescriptor busiest(SimCluster cluster, Span table) {
        List<RangeDescriptor> ranges = cluster.ranges(table);
        if (ranges.size() == 1) {
            return ranges.getFirst();
        }
        List<RangeDescriptor> byUse = ranges.stream()
                .map(range -> {
                    String id = cluster.fullName(range.id().toString());
                    return new Use(
                            range, loads.uses(id, RECENT_NANOS), loads.uses(id, Long.MAX_VALUE));
                })
                .sorted(Comparator.comparingLong(Use::recent)
                        .thenComparingLong(Use::total)
                        .reversed())
                .map(Use::range)
                .toList();
        StoredTables stores = cluster.storedTables();
        return byUse.stream()
                .filter(range -> {
                    Span part = table.intersection(range.span());
                    return !stores.values(part).isEmpty() || !stores.isReadable(part);
                })
                .findFirst()
                .orElse(byUse.getFirst());
    }

    private record Use(RangeDescriptor range, long recent, long total) {}

    /** The lowest key that the table's load uses; without one, the start of the table. */
    private Key firstRow(Span table, String name) {
        OptionalLong lowest = loadKeys(scenario, name).min();
        return lowest.isEmpty()
                ? table.start()
                : new KeyWriter(table.start())
                        .uvarint(KeyEncoding.PRIMARY_INDEX_ID)
                        .varint(lowest.getAsLong())
                        .toKey();
    }

    /** The primary keys that the load of that name uses; none if there is no such load. */
    static LongStream loadKeys(Scenario scenario, String name) {
        return scenario.loads().stream()
                .filter(load -> load.name().equals(name))
                .flatMapToLong(load -> load.workload().primaryKeys());
    }

    /** In the order of their numbers; see {@link RangeRef.OfTable}. */
    private static List<RangeDescriptor> numbered(SimCluster cluster, Span table) {
        List<RangeDescriptor> ranges = new ArrayList<>(cluster.ranges(table));
        ranges.subList(1, ranges.size()).sort(Comparator.comparing(RangeDescriptor::id));
        return ranges;
    }

    /**
     * Such as {@code main.kv/3}; empty for a range that starts in no table. If an earlier range has
     * kept that name, the id is added.
     */
    Optional<String> nameOf(SimCluster cluster, RangeId id) {
        return Optional.ofNullable(names.computeIfAbsent(
                cluster.fullName(id.toString()),
                any -> cluster.range(id)
                        .flatMap(range -> ofLoad(cluster, range).or(() -> ofStored(cluster, range)))
                        .map(name -> isTaken(cluster, name) ? name + "@" + id : name)
                        .orElse(null)));
    }

    private boolean isTaken(SimCluster cluster, String name) {
        return !taken.add(cluster.fullName(name));
    }

    /** A virtual cluster without loads has one table, called data. */
    private Optional<String> ofLoad(SimCluster cluster, RangeDescriptor range) {
        for (VirtualClusterConfig virtualCluster : cluster.config().virtualClusters()) {
            List<String> tables =
                    Translation.tablesOf(scenario, cluster.fullName(virtualCluster.name()));
            if (Translation.hasOnlyOwnTables(scenario, cluster.fullName(virtualCluster.name()))) {
                continue;
            }
            for (int table = 0; table < Math.max(1, tables.size()); table++) {
                String name = tables.isEmpty() ? "data" : tables.get(table);
                Span span = spanOfLoad(
                        cluster, virtualCluster.name(), table, tables.isEmpty() ? "" : name);
                if (span.overlaps(range.span())) {
                    return Optional.of(name(
                            virtualCluster.name() + "." + name, numbered(cluster, span), range));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> ofStored(SimCluster cluster, RangeDescriptor range) {
        return cluster.storedTables()
                .firstIn(range.span())
                .map(table -> name(
                        table.virtualCluster() + "."
                                + shortName(cluster.fullName(table.virtualCluster()), table),
                        numbered(cluster, table.span()),
                        range));
    }

    private static String name(
            String table, List<RangeDescriptor> numbered, RangeDescriptor range) {
        return table + "/" + (numbered.indexOf(range) + 1);
    }
}
