package io.biplane.sqlserver.zone;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.settings.zone.ZoneConfig;
import io.biplane.sql.admin.ZonePort.ZoneId;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.Partition;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.types.KeyEncoding;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The zones of one virtual cluster, over one snapshot of its catalog. Immutable. */
public final class ZoneTree {
    /** In place of an index id: the row holds the fields that a dropped table had. */
    private static final long DROPPED = -1;

    private final CatalogSnapshot catalog;
    private final SortedMap<ZoneId, ZoneConfig> zones = new TreeMap<>();

    /** Those of {@link RegionZones}. A field that is set by hand overrides them. */
    private final SortedMap<ZoneId, ZoneConfig> generated;

    /** By {@link #ofDropped}. They govern the data of dropped tables until it is cleared. */
    private final SortedMap<ZoneId, ZoneConfig> dropped = new TreeMap<>();

    /** @param stored may lack the default zone, and may have zones of dropped objects */
    public ZoneTree(CatalogSnapshot catalog, SortedMap<ZoneId, ZoneConfig> stored) {
        this.catalog = catalog;
        this.generated = RegionZones.of(catalog);
        zones.put(ZoneId.DEFAULT, ZoneConfig.EMPTY);
        zones.putAll(stored);
        dropped.putAll(stored);
        dropped.keySet().removeIf(zone -> zone.index() != DROPPED);
        zones.keySet().removeIf(zone -> !exists(zone));
    }

    /** The row that is kept for a dropped table until its data is cleared. */
    public static ZoneId ofDropped(long table) {
        return new ZoneId(table, DROPPED);
    }

    /** The rows to keep when tables are dropped: their fields from zones below the default one. */
    public SortedMap<ZoneId, ZoneConfig> rowsForDropped(Collection<Long> tables) {
        ZoneTree below = with(ZoneId.DEFAULT, Optional.empty());
        TreeMap<ZoneId, ZoneConfig> rows = new TreeMap<>();
        tables.forEach(table -> rows.put(ofDropped(table), below.resolved(rowsOf(table))));
        return rows;
    }

    /** The rows to store: {@link #zones}, and those of dropped tables. */
    public SortedMap<ZoneId, ZoneConfig> rows() {
        TreeMap<ZoneId, ZoneConfig> rows = new TreeMap<>(zones);
        rows.putAll(dropped);
        return rows;
    }

    /** The fields that a zone does not inherit: generated ones, and those set by hand. */
    public ZoneConfig own(ZoneId zone) {
        return generated
                .getOrDefault(zone, ZoneConfig.EMPTY)
                .with(zones.getOrDefault(zone, ZoneConfig.EMPTY));
    }

    /** The objects that have a zone, generated or set by hand. */
    public List<ZoneId> all() {
        return Stream.concat(zones.keySet().stream(), generated.keySet().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether the zone is that of a multi-region database, or of something in one. */
    public boolean isMultiRegion(ZoneId zone) {
        return generated.containsKey(zone)
                || parent(zone).filter(this::isMultiRegion).isPresent();
    }

    /** The default zone, and those that were set by hand for objects that exist. */
    public SortedMap<ZoneId, ZoneConfig> zones() {
        return Collections.unmodifiableSortedMap(zones);
    }

    /** This tree with a zone set, or without it. */
    public ZoneTree with(ZoneId zone, Optional<ZoneConfig> config) {
        SortedMap<ZoneId, ZoneConfig> next = rows();
        config.ifPresentOrElse(own -> next.put(zone, own), () -> next.remove(zone));
        return new ZoneTree(catalog, next);
    }

    /** Whether the catalog has the zone's object. */
    public boolean exists(ZoneId zone) {
        return zone.equals(ZoneId.DEFAULT)
                || catalog.database(zone.object()).isPresent()
                || catalog.table(zone.object())
                        .filter(table -> zone.index() == 0
                                || indexName(table, zone.index()).isPresent())
                        .isPresent();
    }

    /** The zone that one inherits from; the default zone has none. */
    public Optional<ZoneId> parent(ZoneId zone) {
        if (zone.equals(ZoneId.DEFAULT)) {
            return Optional.empty();
        }
        return Optional.of(
                zone.index() != 0
                        ? ZoneId.of(zone.object())
                        : catalog.table(zone.object())
                                .map(table -> ZoneId.of(table.databaseId()))
                                .orElse(ZoneId.DEFAULT));
    }

    /** The fields that a zone sets or inherits. */
    public ZoneConfig resolved(ZoneId zone) {
        ZoneConfig inherited = parent(zone).map(this::resolved).orElse(ZoneConfig.EMPTY);
        return isSet(zone) ? inherited.with(own(zone)) : inherited;
    }

    private boolean isSet(ZoneId zone) {
        return zones.containsKey(zone) || generated.containsKey(zone);
    }

    /** The object's own zone, or the one that it follows. */
    public ZoneId nearest(ZoneId zone) {
        return isSet(zone) ? zone : nearest(parent(zone).orElseThrow());
    }

    /**
     * The keys whose records a virtual cluster writes. The system's own ranges are not among them.
     */
    public static Span span(TenantId tenant) {
        return tenant.isSystem()
                ? new Span(
                        TenantKeys.table(tenant, TenantKeys.FIRST_USER_TABLE_ID),
                        Keyspace.TENANTS_START)
                : TenantKeys.span(tenant);
    }

    /**
     * The span config records, by the first key that they apply to. Neighbours with equal zones
     * share one.
     */
    public SortedMap<Key, ZoneConfig> records(TenantId tenant) {
        TreeMap<Key, ZoneConfig> records = new TreeMap<>();
        recordPerIndex(tenant).forEach((start, config) -> {
            if (records.isEmpty() || !records.lastEntry().getValue().equals(config)) {
                records.put(start, config);
            }
        });
        return records;
    }

    /**
     * A record for each table and secondary index. Ids of cleared tables and dropped indexes go
     * with the record before them.
     */
    public SortedMap<Key, ZoneConfig> recordPerIndex(TenantId tenant) {
        ZoneConfig fallback = resolved(ZoneId.DEFAULT);
        TreeMap<Key, ZoneConfig> starts = new TreeMap<>();
        starts.put(span(tenant).start(), resolved(ZoneId.SYSTEM_DATABASE));
        long nextId = TenantKeys.FIRST_USER_TABLE_ID;
        // Keys after the last table follow its database, so that no border parts it from the next
        // one.
        ZoneConfig tail = fallback;
        for (TableDescriptor table : catalog.tables()) {
            starts.put(TenantKeys.table(tenant, table.id()), resolved(rowsOf(table.id())));
            if (table.primaryIndexId() != KeyEncoding.PRIMARY_INDEX_ID) {
                starts.put(
                        TenantKeys.index(tenant, table.id(), table.primaryIndexId()),
                        resolved(rowsOf(table.id())));
            }
            for (IndexDescriptor index : table.indexes()) {
                starts.put(
                        TenantKeys.index(tenant, table.id(), index.id()),
                        resolved(new ZoneId(table.id(), index.id())));
            }
            if (table.regionOrdinal().isPresent() || table.change().isPresent()) {
                addPartitions(tenant, table, starts);
            }
            nextId = table.id() + 1;
            tail = resolved(ZoneId.of(table.databaseId()));
        }
        for (Map.Entry<ZoneId, ZoneConfig> row : dropped.entrySet()) {
            starts.put(
                    TenantKeys.table(tenant, row.getKey().object()), fallback.with(row.getValue()));
            nextId = Math.max(nextId, row.getKey().object() + 1);
        }
        starts.put(TenantKeys.table(tenant, nextId), tail);
        return starts;
    }

    /**
     * The first partition of an index begins where the index does, so that no range is left empty.
     */
    private void addPartitions(
            TenantId tenant, TableDescriptor table, TreeMap<Key, ZoneConfig> starts) {
        StoredTable stored = new StoredTable(TenantKeys.prefix(tenant), table);
        addPartitions(stored.primary(), rowsOf(table.id()), starts);
        for (int i = 0; i < table.indexes().size(); i++) {
            addPartitions(
                    stored.secondary().get(i),
                    new ZoneId(table.id(), table.indexes().get(i).id()),
                    starts);
        }
    }

    private void addPartitions(StoredIndex index, ZoneId zone, TreeMap<Key, ZoneConfig> starts) {
        ZoneConfig byHand =
                zones.getOrDefault(ZoneId.of(zone.object()), ZoneConfig.EMPTY).with(own(zone));
        for (Partition partition : index.partitions()) {
            ZoneConfig home = RegionZones.of(
                    catalog.regions(index.table().databaseId()).orElseThrow(),
                    partition.region().label());
            starts.put(
                    partition.equals(index.partitions().getFirst())
                            ? starts.floorKey(index.prefix())
                            : partition.prefix(),
                    resolved(zone).with(home).with(byHand));
        }
    }

    /** The object as it is written after ALTER. */
    public String target(ZoneId zone) {
        if (zone.equals(ZoneId.DEFAULT)) {
            return "RANGE default";
        }
        Optional<DatabaseDescriptor> database = catalog.database(zone.object());
        if (database.isPresent()) {
            return "DATABASE " + Unparser.name(database.get().name());
        }
        TableDescriptor table = catalog.table(zone.object()).orElseThrow();
        String name = Unparser.name(catalog.qualifiedName(table).database()) + "."
                + Unparser.schema(table.info().schema()) + "." + Unparser.name(table.name());
        return zone.index() == 0
                ? "TABLE " + name
                : "INDEX " + name + "@"
                        + Unparser.name(indexName(table, zone.index()).orElseThrow());
    }

    /** The zone of a primary index has that id, whichever the index has. */
    private static ZoneId rowsOf(long table) {
        return new ZoneId(table, KeyEncoding.PRIMARY_INDEX_ID);
    }

    private static Optional<String> indexName(TableDescriptor table, long id) {
        return id == KeyEncoding.PRIMARY_INDEX_ID
                ? Optional.of(table.primaryKeyName())
                : table.indexes().stream()
                        .filter(index -> index.id() == id)
                        .map(IndexDescriptor::name)
                        .findFirst();
    }
}
