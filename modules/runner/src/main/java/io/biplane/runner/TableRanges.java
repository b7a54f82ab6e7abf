package io.biplane.runner;

import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.RangeRef;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.types.KeyWriter;
import io.biplane.testbed.cluster.PlacedRange;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.StoredTables;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Finds the ranges of tables by name, and names ranges by their tables, as the clusters are now.
 */
@NullMarked
final class TableRanges {
    private final Scenario scenario;
    private final SimClusters clusters;

    /** By full range id. A name is kept, also when its table is dropped. */
    private final Map<String, String> names = new TreeMap<>();

    TableRanges(Scenario scenario, SimClusters clusters) {
        this.scenario = scenario;
        this.clusters = clusters;
    }

    /** Empty if there is no such table, or no range of that number. */
    Optional<PlacedRange> find(RangeRef.OfTable table) {
        SimCluster cluster = clusters.of(table.virtualCluster());
        String virtualCluster = clusters.within(table.virtualCluster());
        int number = Translation.tablesOf(scenario, table.virtualCluster()).indexOf(table.table());
        Optional<Span> span = number >= 0
                ? Optional.of(cluster.tableSpan(virtualCluster, number))
                : cluster.storedTables()
                        .named(virtualCluster, table.table())
                        .map(StoredTables.Table::span);
        return span.flatMap(keys -> table.isNumbered()
                        ? numbered(cluster, keys).stream()
                                .skip(table.index() - 1L)
                                .findFirst()
                        : cluster.ranges(Span.of(firstRow(keys, table.table()))).stream()
                                .findFirst())
                .map(range -> new PlacedRange(cluster, range));
    }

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

    /** Such as {@code main.kv/3}; empty for a range that starts in no table. */
    Optional<String> nameOf(SimCluster cluster, RangeId id) {
        return Optional.ofNullable(names.computeIfAbsent(
                cluster.fullName(id.toString()),
                any -> cluster.range(id)
                        .flatMap(range -> ofLoad(cluster, range).or(() -> ofStored(cluster, range)))
                        .orElse(null)));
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
                Span span = cluster.tableSpan(virtualCluster.name(), table);
                if (span.overlaps(range.span())) {
                    String name = tables.isEmpty() ? "data" : tables.get(table);
                    return Optional.of(name(
                            virtualCluster.name() + "." + name, numbered(cluster, span), range));
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> ofStored(SimCluster cluster, RangeDescriptor range) {
        return cluster.storedTables()
                .firstIn(range.span())
                .map(table -> name(
                        table.virtualCluster() + "." + table.name().table(),
                        numbered(cluster, table.span()),
                        range));
    }

    private static String name(
            String table, List<RangeDescriptor> numbered, RangeDescriptor range) {
        return table + "/" + (numbered.indexOf(range) + 1);
    }
}
