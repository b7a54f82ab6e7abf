package io.biplane.testbed.cluster;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Padding;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kvserver.spanconfig.SpanConfigs;
import io.biplane.settings.zone.SpanConfig;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobTable;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.zone.ZoneTable;
import io.biplane.sqlserver.zone.ZoneTree;
import io.biplane.storage.engine.Version;

import org.jspecify.annotations.NullMarked;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Finds tables and their zones by reading the catalogs from the stores of running nodes, which
 * changes nothing in a run. A catalog without a running replica counts as empty.
 */
@NullMarked
public final class StoredTables {
    /**
     * A table and its place.
     *
     * @param virtualCluster {@code system} for all tables of a cluster that is not virtualized
     */
    public record Table(String virtualCluster, QualifiedName name, ObjectType type, Span span) {
        public List<String> names() {
            return StoredTables.names(name);
        }
    }

    /** A table's name alone, and after its database, its schema, and both. */
    public static List<String> names(QualifiedName name) {
        return List.of(
                name.table(),
                name.database() + "." + name.table(),
                name.schema() + "." + name.table(),
                name.database() + "." + name.schema() + "." + name.table());
    }

    private final SimCluster cluster;

    StoredTables(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** The table that a name means; empty if there is none, or several. */
    public Optional<Table> named(String virtualCluster, String name) {
        List<Table> all = allNamed(virtualCluster, name);
        return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
    }

    /**
     * The tables of a virtual cluster that a name may mean, oldest first; see {@link Table#names}.
     */
    public List<Table> allNamed(String virtualCluster, String name) {
        String owner = cluster.config().virtualized() ? virtualCluster : TenantRecord.SYSTEM.name();
        return tenants()
                .filter(tenant -> tenant.name().equals(owner))
                .flatMap(this::tablesOf)
                .filter(table -> table.names().contains(name))
                .toList();
    }

    /** The id of a virtual cluster; that of {@code system} in a cluster that is not virtualized. */
    public Optional<TenantId> tenantOf(String virtualCluster) {
        return cluster.config().virtualized()
                ? tenants()
                        .filter(tenant -> tenant.name().equals(virtualCluster))
                        .map(TenantRecord::id)
                        .findFirst()
                : Optional.of(TenantId.SYSTEM);
    }

    /** The time of the newest write to a virtual cluster's tables at or below {@code upTo}. */
    public Optional<Timestamp> lastWrite(String virtualCluster, Timestamp upTo) {
        return tenantOf(virtualCluster).stream()
                .flatMap(tenant -> versions(TenantKeys.tables(tenant)))
                .map(Version::at)
                .filter(at -> !at.isAfter(upTo))
                .max(Comparator.naturalOrder());
    }

    /** All versions of a span, from the most advanced running replica of each of its ranges. */
    public Stream<Version> versions(Span span) {
        return cluster.ranges(span).stream()
                .flatMap(range -> cluster
                        .invariants()
                        .contents()
                        .versions(range, span.intersection(range.span()))
                        .orElse(List.of())
                        .stream());
    }

    /** The newest values in a span of any number of ranges, without padding. */
    public SortedMap<Key, byte[]> values(Span span) {
        TreeMap<Key, byte[]> values = new TreeMap<>();
        cluster.ranges(span)
                .forEach(range -> cluster.invariants()
                        .contents()
                        .values(range, span.intersection(range.span()))
                        .ifPresent(values::putAll));
        values.keySet().removeIf(Padding::isKey);
        return values;
    }

    /** The same as of a time. */
    public SortedMap<Key, byte[]> valuesAt(Span span, Timestamp time) {
        TreeMap<Key, Version> newest = new TreeMap<>();
        versions(span)
                .filter(version -> !version.at().isAfter(time) && !Padding.isKey(version.key()))
                .forEach(version -> newest.merge(
                        version.key(),
                        version,
                        BinaryOperator.maxBy(Comparator.comparing(Version::at))));
        newest.values().removeIf(Version::tombstone);
        TreeMap<Key, byte[]> values = new TreeMap<>();
        newest.forEach((key, version) -> values.put(key, version.value()));
        return values;
    }

    /** Whether each range of a span has a running replica. Any other reads as empty. */
    public boolean isReadable(Span span) {
        return cluster.ranges(span).stream()
                .allMatch(range -> cluster.invariants()
                        .contents()
                        .versions(range, span.intersection(range.span()))
                        .isPresent());
    }

    /** Whether the list of virtual clusters is {@linkplain #isReadable readable}. */
    public boolean hasCatalog() {
        return isReadable(SystemTables.tenants());
    }

    /**
     * The first table or sequence in a span; empty if the span starts outside all objects. Types,
     * views and schemas have spans too, but no rows.
     */
    public Optional<Table> firstIn(Span span) {
        return tenants()
                .filter(tenant -> TenantKeys.tables(tenant.id()).contains(span.start()))
                .flatMap(this::tablesOf)
                .dropWhile(table -> !table.span().contains(span.start()))
                .filter(table ->
                        table.type() == ObjectType.TABLE || table.type() == ObjectType.SEQUENCE)
                .filter(table -> table.span().overlaps(span))
                .findFirst();
    }

    /** The virtual clusters by id, without those that were dropped. */
    public Stream<TenantRecord> tenants() {
        return rows(SystemTables.tenants()).entrySet().stream()
                .map(row ->
                        TenantRecord.decode(SystemTables.tenantOf(row.getKey()), row.getValue()))
                .filter(tenant -> tenant.dataState() != DataState.DROPPING);
    }

    /**
     * The span configs that the stored zones ask for, whether or not they have reached the nodes.
     * Virtual clusters without zones have those that the nodes have read.
     */
    SpanConfigs wantedConfigs() {
        SpanConfigs read = cluster.spanConfigs();
        TreeMap<Key, SpanConfig> wanted = new TreeMap<>(read.byStart());
        for (TenantId tenant : tenants().map(TenantRecord::id).toList()) {
            List<ScanPage.Pair> zones = rows(ZoneTable.span(tenant)).entrySet().stream()
                    .map(row -> new ScanPage.Pair(row.getKey(), row.getValue()))
                    .toList();
            if (!zones.isEmpty()) {
                wanted.keySet().removeIf(ZoneTree.span(tenant)::contains);
                new ZoneTree(catalogOf(tenant), new ZoneTable(tenant).read(zones))
                        .records(tenant)
                        .forEach((start, zone) ->
                                wanted.put(start, read.defaults().with(zone)));
            }
        }
        return new SpanConfigs(read.defaults(), wanted);
    }

    /** Whether a statement has given a zone to anything, directly or by a region or locality. */
    public boolean hasZones() {
        return tenants().anyMatch(tenant -> !rows(ZoneTable.span(tenant.id())).isEmpty());
    }

    /** The jobs of a virtual cluster, by id. */
    public Stream<JobRecord> jobsOf(TenantId tenant) {
        JobTable table = new JobTable(tenant);
        return rows(JobTable.span(tenant)).entrySet().stream()
                .map(row -> table.read(row.getKey(), row.getValue()));
    }

    /** The databases and tables of a virtual cluster. */
    public CatalogSnapshot catalogOf(TenantId tenant) {
        return DescriptorCodec.catalog(List.copyOf(
                rows(CatalogKeys.descriptors(TenantKeys.prefix(tenant))).values()));
    }

    private Stream<Table> tablesOf(TenantRecord tenant) {
        Key prefix = TenantKeys.prefix(tenant.id());
        CatalogSnapshot catalog = catalogOf(tenant.id());
        return catalog.tables().stream()
                .map(table -> new Table(
                        tenant.name(),
                        catalog.qualifiedName(table),
                        table.info().type(),
                        KeyEncoding.tableSpan(prefix, table.id())));
    }

    /** @param span lies in one range, as system tables and catalogs do */
    private SortedMap<Key, byte[]> rows(Span span) {
        return cluster.invariants()
                .contents()
                .values(cluster.ranges(span).get(0), span)
                .orElse(Collections.emptySortedMap());
    }
}
