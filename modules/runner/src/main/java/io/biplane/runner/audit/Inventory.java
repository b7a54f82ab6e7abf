package io.biplane.runner.audit;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts.Cost;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.cluster.StoredTables;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Remembers what ranges held, so that a loss can be described when no disk is left to read. It
 * reads only in runs that have a fault which can lose data.
 */
public final class Inventory {
    private final SimClusters clusters;

    /** By cluster, the virtual clusters as they were last readable. */
    private final Map<String, Map<TenantId, Tenant>> tenants = new TreeMap<>();

    /** By full range id, as it was last read. */
    private final Map<String, Content> contents = new TreeMap<>();

    private boolean mayLose;

    /** @param name in full, such as {@code east.main} */
    record Tenant(String name, List<Table> tables) {}

    /** @param name in full, such as {@code east.main.orders} */
    record Table(String name, Span span) {}

    /**
     * @param bytes of the keys and values of its tables, or of all if it has no table; empty if no
     *     replica was readable when it was asked
     */
    record Content(String name, Optional<Long> bytes) {}

    public Inventory(Scenario scenario, SimClusters clusters) {
        this.clusters = clusters;
        this.mayLose = scenario.timeline().stream()
                .anyMatch(step -> step.verb().cost() == Cost.NODES_FOR_GOOD);
    }

    /**
     * Reads what a step may make unreadable: the ranges whose running replicas are all on its
     * nodes.
     *
     * @param names what people call a range, by its full id
     */
    public void before(Verb verb, List<List<String>> sides, UnaryOperator<String> names) {
        mayLose |= verb.cost() == Cost.NODES_FOR_GOOD;
        if (!mayLose || !verb.cost().takesNodes()) {
            return;
        }
        List<String> taken = sides.stream().flatMap(List::stream).toList();
        for (SimCluster cluster : clusters.all()) {
            if (taken.stream().anyMatch(cluster::has)) {
                readCatalogs(cluster);
                cluster.ranges().stream()
                        .filter(range -> running(cluster, range).allMatch(taken::contains))
                        .forEach(range -> read(cluster, range, names));
            }
        }
    }

    private static Stream<String> running(SimCluster cluster, RangeDescriptor range) {
        return range.replicas().stream()
                .flatMap(replica -> cluster.nodeOf(replica.node()).stream()
                        .filter(node -> !node.wipedNodes().contains(replica.node())))
                .filter(SimNode::isRunning)
                .map(SimNode::name);
    }

    /** The virtual clusters of a cluster: as they are now, or else as they were last readable. */
    Map<TenantId, Tenant> readCatalogs(SimCluster cluster) {
        Map<TenantId, Tenant> known = tenants.computeIfAbsent(cluster.name(), _ -> new TreeMap<>());
        StoredTables stores = cluster.storedTables();
        stores.tenants().forEach(tenant -> {
            Key prefix = TenantKeys.prefix(tenant.id());
            String name = cluster.fullName(tenant.name());
            List<Table> tables = tablesOf(name, prefix, stores.catalogOf(tenant.id()));
            if (stores.isReadable(CatalogKeys.descriptors(prefix))
                    || !known.containsKey(tenant.id())) {
                known.put(tenant.id(), new Tenant(name, tables));
            }
        });
        return known;
    }

    /** Tables of the same name are named with their databases. */
    private static List<Table> tablesOf(String tenant, Key prefix, CatalogSnapshot catalog) {
        List<TableDescriptor> tables = catalog.tables().stream()
                .filter(table -> table.info().type() == ObjectType.TABLE)
                .toList();
        Map<String, Integer> counts = new TreeMap<>();
        tables.forEach(table -> counts.merge(table.name(), 1, Integer::sum));
        return tables.stream()
                .map(table -> new Table(
                        tenant + "."
                                + (counts.getOrDefault(table.name(), 1) > 1
                                        ? catalog.qualifiedName(table).database() + "."
                                        : "")
                                + table.name(),
                        KeyEncoding.tableSpan(prefix, table.id())))
                .toList();
    }

    /** A range's name and size: as they are now, or else as they were last readable. */
    Content read(SimCluster cluster, RangeDescriptor range, UnaryOperator<String> names) {
        String id = cluster.fullName(range.id().toString());
        List<Span> tables = tenants.getOrDefault(cluster.name(), new TreeMap<>()).values().stream()
                .flatMap(tenant -> tenant.tables().stream())
                .map(Table::span)
                .filter(range.span()::overlaps)
                .toList();
        Optional<Long> bytes = cluster.invariants()
                .contents()
                .versions(range, range.span())
                .map(versions -> versions.stream()
                        .filter(version -> tables.isEmpty()
                                || tables.stream().anyMatch(span -> span.contains(version.key())))
                        .mapToLong(version -> (long) version.key().length() + version.valueBytes())
                        .sum());
        return contents.merge(
                id,
                new Content(names.apply(id), bytes),
                (last, now) -> now.bytes().isPresent() ? now : last);
    }
}
