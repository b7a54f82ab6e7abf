package io.biplane.sql.catalog;

import io.biplane.sql.ast.ObjectType;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All databases and objects of a virtual cluster as one read saw them. Immutable. Here "table"
 * stands for any {@link ObjectType}.
 */
public final class CatalogSnapshot {
    /** The catalog of a new virtual cluster. */
    public static final CatalogSnapshot INITIAL =
            new CatalogSnapshot(DatabaseDescriptor.BUILT_IN, List.of());

    /** About as many passes over the tables as the index of names costs. Our choice. */
    private static final int SEARCHES_MAX = 10;

    private final TreeMap<String, DatabaseDescriptor> databasesByName = new TreeMap<>();
    private final TreeMap<Long, DatabaseDescriptor> databasesById = new TreeMap<>();

    private final List<TableDescriptor> given;

    /** Ordered by id, and one for each. */
    private final List<TableDescriptor> tables;

    /**
     * By database id, schema and name. Built when it pays: most snapshots of a schema change are
     * only asked for an id, or for a name or two.
     */
    private volatile @Nullable SortedMap<
                    Long, SortedMap<String, SortedMap<String, TableDescriptor>>>
            tablesByDatabase;

    /** The lookups of a name that have found no index. A lost update only delays the index. */
    private int searches;

    private final boolean hasSchemas;

    /** @param tables of several versions of one, the last counts for its id */
    public CatalogSnapshot(List<DatabaseDescriptor> databases, List<TableDescriptor> tables) {
        for (DatabaseDescriptor database : databases) {
            databasesByName.put(database.name(), database);
            databasesById.put(database.id(), database);
        }
        this.given = List.copyOf(tables);
        this.tables = byId(given);
        hasSchemas = tables.stream().anyMatch(table -> table.info().type() == ObjectType.SCHEMA);
    }

    /** A scan's tables are in order already. */
    private static List<TableDescriptor> byId(List<TableDescriptor> tables) {
        for (int i = 1; i < tables.size(); i++) {
            if (tables.get(i - 1).id() >= tables.get(i).id()) {
                TreeMap<Long, TableDescriptor> sorted = new TreeMap<>();
                tables.forEach(table -> sorted.put(table.id(), table));
                return List.copyOf(sorted.values());
            }
        }
        return tables;
    }

    public Optional<DatabaseDescriptor> database(String name) {
        return Optional.ofNullable(databasesByName.get(name));
    }

    public Optional<DatabaseDescriptor> database(long id) {
        return Optional.ofNullable(databasesById.get(id));
    }

    /** Present for a multi-region database. */
    public Optional<RegionConfig> regions(long databaseId) {
        return database(databaseId).flatMap(DatabaseDescriptor::regions);
    }

    /** The enum of the regions of a multi-region database. */
    public Optional<TableDescriptor> regionType(long databaseId) {
        return regions(databaseId)
                .flatMap(_ -> table(databaseId, Securable.SCHEMA, RegionConfig.TYPE_NAME));
    }

    /** Ordered by name. */
    public Collection<DatabaseDescriptor> databases() {
        return Collections.unmodifiableCollection(databasesByName.values());
    }

    /** Whether any database has a schema beside {@code public}. */
    public boolean hasSchemas() {
        return hasSchemas;
    }

    /** The descriptor of a schema; {@code public} has none. */
    public Optional<TableDescriptor> schema(long databaseId, String name) {
        return table(databaseId, QualifiedName.NO_SCHEMA, name);
    }

    public Optional<TableDescriptor> table(long databaseId, String schema, String name) {
        if (tablesByDatabase != null || searches++ >= SEARCHES_MAX) {
            return Optional.ofNullable(byName(databaseId, schema).get(name));
        }
        for (TableDescriptor table : given.reversed()) {
            if (table.name().equals(name)
                    && table.databaseId() == databaseId
                    && table.info().schema().equals(schema)) {
                return Optional.of(table);
            }
        }
        return Optional.empty();
    }

    public Optional<TableDescriptor> table(QualifiedName name) {
        return database(name.database())
                .flatMap(database -> table(database.id(), name.schema(), name.table()));
    }

    public Optional<TableDescriptor> table(long id) {
        int low = 0;
        int high = tables.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            TableDescriptor table = tables.get(middle);
            if (table.id() == id) {
                return Optional.of(table);
            }
            if (table.id() < id) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return Optional.empty();
    }

    /** The tables of all databases, ordered by id. */
    public Collection<TableDescriptor> tables() {
        return tables;
    }

    /** The tables of one database, ordered by schema and name. */
    public Collection<TableDescriptor> tables(long databaseId) {
        return bySchema(databaseId).values().stream()
                .flatMap(tables -> tables.values().stream())
                .toList();
    }

    /** Those of one schema. */
    public Collection<TableDescriptor> tables(long databaseId, String schema) {
        return Collections.unmodifiableCollection(byName(databaseId, schema).values());
    }

    /** Those of one type. */
    public List<TableDescriptor> objects(long databaseId, ObjectType type) {
        return tables(databaseId).stream()
                .filter(table -> table.info().type() == type)
                .toList();
    }

    private SortedMap<String, SortedMap<String, TableDescriptor>> bySchema(long databaseId) {
        var index = tablesByDatabase;
        if (index == null) {
            index = new TreeMap<>();
            for (TableDescriptor table : given) {
                index.computeIfAbsent(table.databaseId(), _ -> new TreeMap<>())
                        .computeIfAbsent(table.info().schema(), _ -> new TreeMap<>())
                        .put(table.name(), table);
            }
            tablesByDatabase = index;
        }
        return index.getOrDefault(databaseId, Collections.emptySortedMap());
    }

    private SortedMap<String, TableDescriptor> byName(long databaseId, String schema) {
        return bySchema(databaseId).getOrDefault(schema, Collections.emptySortedMap());
    }

    /** The same with {@code table} in place of the one that has its id. */
    public CatalogSnapshot with(TableDescriptor table) {
        return new CatalogSnapshot(
                List.copyOf(databases()),
                tables.stream().map(one -> one.id() == table.id() ? table : one).toList());
    }

    /** The full name of one of this snapshot's tables. */
    public QualifiedName qualifiedName(TableDescriptor table) {
        return new QualifiedName(
                database(table.databaseId()).orElseThrow().name(),
                table.info().schema(),
                table.name());
    }

    /** Whether {@code other} has the same databases, and the same tables in the same versions. */
    public boolean isSame(CatalogSnapshot other) {
        return databasesById.equals(other.databasesById)
                && tables.size() == other.tables.size()
                && tables.stream().allMatch(other::isCurrent);
    }

    /** Whether {@code table} still is what this snapshot holds under its id. */
    public boolean isCurrent(TableDescriptor table) {
        if (table.isSystem()) {
            return table.databaseId() == TableDescriptor.NO_DATABASE
                    || databasesById.containsKey(table.databaseId());
        }
        return table(table.id())
                .filter(known -> known.version() == table.version())
                .isPresent();
    }
}
