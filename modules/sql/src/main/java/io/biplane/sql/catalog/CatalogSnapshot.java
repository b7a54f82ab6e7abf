package io.biplane.sql.catalog;

import io.biplane.sql.ast.ObjectType;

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

    private final TreeMap<String, DatabaseDescriptor> databasesByName = new TreeMap<>();
    private final TreeMap<Long, DatabaseDescriptor> databasesById = new TreeMap<>();
    /** By database id, schema and name. */
    private final TreeMap<Long, SortedMap<String, SortedMap<String, TableDescriptor>>>
            tablesByDatabase = new TreeMap<>();

    private final boolean hasSchemas;
    private final TreeMap<Long, TableDescriptor> tablesById = new TreeMap<>();

    public CatalogSnapshot(List<DatabaseDescriptor> databases, List<TableDescriptor> tables) {
        for (DatabaseDescriptor database : databases) {
            databasesByName.put(database.name(), database);
            databasesById.put(database.id(), database);
        }
        for (TableDescriptor table : tables) {
            tablesByDatabase
                    .computeIfAbsent(table.databaseId(), id -> new TreeMap<>())
                    .computeIfAbsent(table.info().schema(), schema -> new TreeMap<>())
                    .put(table.name(), table);
            tablesById.put(table.id(), table);
        }
        hasSchemas = tables.stream().anyMatch(table -> table.info().type() == ObjectType.SCHEMA);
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
        return Optional.ofNullable(byName(databaseId, schema).get(name));
    }

    public Optional<TableDescriptor> table(QualifiedName name) {
        return database(name.database())
                .flatMap(database -> table(database.id(), name.schema(), name.table()));
    }

    public Optional<TableDescriptor> table(long id) {
        return Optional.ofNullable(tablesById.get(id));
    }

    /** The tables of all databases, ordered by id. */
    public Collection<TableDescriptor> tables() {
        return Collections.unmodifiableCollection(tablesById.values());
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
        return tablesByDatabase.getOrDefault(databaseId, Collections.emptySortedMap());
    }

    private SortedMap<String, TableDescriptor> byName(long databaseId, String schema) {
        return bySchema(databaseId).getOrDefault(schema, Collections.emptySortedMap());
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
                && tablesById.size() == other.tablesById.size()
                && tablesById.values().stream().allMatch(other::isCurrent);
    }

    /** Whether {@code table} still is what this snapshot holds under its id. */
    public boolean isCurrent(TableDescriptor table) {
        if (table.isSystem()) {
            return table.databaseId() == TableDescriptor.NO_DATABASE
                    || databasesById.containsKey(table.databaseId());
        }
        TableDescriptor known = tablesById.get(table.id());
        return known != null && known.version() == table.version();
    }
}
