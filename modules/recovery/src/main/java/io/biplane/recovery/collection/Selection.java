package io.biplane.recovery.collection;

import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Query;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The objects of a catalog that the targets of a BACKUP or RESTORE name.
 *
 * @param databases those named with all their tables
 * @param tables by id
 */
public record Selection(List<DatabaseDescriptor> databases, List<TableDescriptor> tables) {

    /**
     * Resolves the targets; fails with 42P01, 3D000 or 3F000. A cluster means all its databases.
     *
     * @param path the session's
     */
    public static Selection of(
            BackupStatement.Targets targets, CatalogSnapshot catalog, SearchPath path) {
        String current = path.database();
        TreeMap<Long, DatabaseDescriptor> databases = new TreeMap<>();
        TreeMap<Long, TableDescriptor> tables = new TreeMap<>();
        Consumer<DatabaseDescriptor> addDatabase = database -> {
            databases.put(database.id(), database);
            catalog.tables(database.id()).forEach(table -> tables.put(table.id(), table));
        };
        switch (targets) {
            case BackupStatement.Databases(var names) ->
                names.forEach(name -> addDatabase.accept(database(catalog, name)));
            case BackupStatement.Tables(var patterns) -> {
                for (BackupStatement.TablePattern pattern : patterns) {
                    if (!pattern.isWildcard()) {
                        addWithNeeds(table(pattern.name(), catalog, path), catalog, tables);
                        continue;
                    }
                    DatabaseDescriptor database = databaseOf(pattern.name(), catalog, current);
                    String schema = TableNames.schema(catalog, current, Optional.of(pattern.name()))
                            .name();
                    boolean isWhole = TableNames.isDatabaseAlone(
                                    catalog, current, pattern.name().parts())
                            || catalog.objects(database.id(), ObjectType.SCHEMA).isEmpty();
                    if (isWhole) {
                        addDatabase.accept(database);
                    } else {
                        catalog.tables(database.id(), schema)
                                .forEach(table -> addWithNeeds(table, catalog, tables));
                    }
                }
            }
            case BackupStatement.OwnCluster _, BackupStatement.VirtualCluster _ ->
                catalog.databases().stream()
                        .filter(database -> !database.equals(DatabaseDescriptor.SYSTEM))
                        .forEach(addDatabase);
        }
        return new Selection(List.copyOf(databases.values()), List.copyOf(tables.values()));
    }

    /** A table brings its schema, types and own sequences. A view does not bring its tables. */
    private static void addWithNeeds(
            TableDescriptor object, CatalogSnapshot catalog, Map<Long, TableDescriptor> into) {
        if (into.putIfAbsent(object.id(), object) == null) {
            Stream.concat(
                            ObjectLinks.needs(catalog, object).stream()
                                    .filter(needed -> needed.info().type() == ObjectType.SCHEMA
                                            || needed.info().type() == ObjectType.TYPE),
                            ObjectLinks.ownedBy(catalog, object).stream())
                    .forEach(needed -> addWithNeeds(needed, catalog, into));
        }
    }

    private static DatabaseDescriptor database(CatalogSnapshot catalog, Query.Name name) {
        DatabaseDescriptor database = TableNames.database(catalog, name);
        if (database.equals(DatabaseDescriptor.SYSTEM)) {
            throw SqlError.unsupported(
                            "the database system as a target",
                            "A backup of the whole cluster has its users, zones and settings.",
                            name.position())
                    .toException();
        }
        return database;
    }

    private static DatabaseDescriptor databaseOf(
            Query.TableName qualifier, CatalogSnapshot catalog, String current) {
        TableNames.Schema schema = TableNames.schema(catalog, current, Optional.of(qualifier));
        if (schema.isSystem()) {
            throw notStored(qualifier);
        }
        return database(catalog, new Query.Name(schema.database(), qualifier.position()));
    }

    private static TableDescriptor table(
            Query.TableName name, CatalogSnapshot catalog, SearchPath path) {
        TableDescriptor table = TableNames.resolve(catalog, path, name);
        if (table.isSystem()) {
            throw notStored(name);
        }
        return table;
    }

    private static SqlException notStored(Query.TableName name) {
        return new SqlException(
                SqlState.WRONG_OBJECT_TYPE,
                "\"" + String.join(".", name.parts())
                        + "\" is a system catalog and has no stored data",
                name.position());
    }
}
