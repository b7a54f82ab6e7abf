package io.biplane.sql.catalog;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** All databases and tables of a virtual cluster as one read saw them. Immutable. */
public final class CatalogSnapshot {
    /** The catalog of a new virtual cluster. */
    public static final CatalogSnapshot INITIAL =
            new CatalogSnapshot(DatabaseDescriptor.BUILT_IN, List.of());

    private final TreeMap<String, DatabaseDescriptor> databasesByName = new TreeMap<>();
    private final TreeMap<Long, DatabaseDescriptor> databasesById = new TreeMap<>();
    private final TreeMap<Long, SortedMap<String, TableDescriptor>> tablesByDatabase =
            new TreeMap<>();
    private final TreeMap<Long, TableDescriptor> tablesById = new TreeMap<>();

    public CatalogSnapshot(List<DatabaseDescriptor> databases, List<TableDescriptor> tables) {
        for (DatabaseDescriptor database : databases) {
            databasesByName.put(database.name(), database);
            databasesById.put(database.id(), database);
        }
        for (TableDescriptor table : tables) {
            tablesByDatabase
                    .computeIfAbsent(table.databaseId(), id -> new TreeMap<>())
                    .put(table.name(), table);
            tablesById.put(table.id(), table);
        }
    }

    public Optional<DatabaseDescriptor> database(String name) {
        return Optional.ofNullable(databasesByName.get(name));
    }

    public Optional<DatabaseDescriptor> database(long id) {
        return Optional.ofNullable(databasesById.get(id));
    }

    /** Ordered by name. */
    public Collection<DatabaseDescriptor> databases() {
        return Collections.unmodifiableCollection(databasesByName.values());
    }

    public Optional<TableDescriptor> table(long databaseId, String name) {
        return Optional.ofNullable(byName(databaseId).get(name));
    }

    public Optional<TableDescriptor> table(QualifiedName name) {
        return database(name.database()).flatMap(database -> table(database.id(), name.table()));
    }

    public Optional<TableDescriptor> table(long id) {
        return Optional.ofNullable(tablesById.get(id));
    }

    /** The tables of all databases, ordered by id. */
    public Collection<TableDescriptor> tables() {
        return Collections.unmodifiableCollection(tablesById.values());
    }

    /** The tables of one database, ordered by name. */
    public Collection<TableDescriptor> tables(long databaseId) {
        return Collections.unmodifiableCollection(byName(databaseId).values());
    }

    private SortedMap<String, TableDescriptor> byName(long databaseId) {
        return tablesByDatabase.getOrDefault(databaseId, Collections.emptySortedMap());
    }

    /** The full name of one of this snapshot's tables. */
    public QualifiedName qualifiedName(TableDescriptor table) {
        return new QualifiedName(database(table.databaseId()).orElseThrow().name(), table.name());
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
