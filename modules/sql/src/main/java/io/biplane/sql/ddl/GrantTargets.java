package io.biplane.sql.ddl;

import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.ast.PrivilegeStatement;
import io.biplane.sql.ast.Query;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.pgcatalog.CatalogTables;
import io.biplane.sql.privilege.DatabaseAccess;
import io.biplane.sql.privilege.GrantChange;
import io.biplane.sql.privilege.ObjectKind;
import io.biplane.sql.privilege.Principal;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Resolves the objects and users that a statement on privileges names. */
@NullMarked
public final class GrantTargets {
    private final CatalogSnapshot catalog;
    private final String current;
    private final Map<String, Principal> users;

    /** @param current the name of the session's database */
    public GrantTargets(CatalogSnapshot catalog, String current, Map<String, Principal> users) {
        this.catalog = catalog;
        this.current = current;
        this.users = users;
    }

    /** Fails with 42704. */
    Principal user(String name) {
        return Optional.ofNullable(users.get(name)).orElseThrow(() -> Principal.unknown(name));
    }

    /** A user, or public. */
    Principal grantee(String name) {
        return name.equals(GrantChange.PUBLIC) ? Principal.PUBLIC : user(name);
    }

    /** The current database and all that is in it. */
    List<Securable> all() {
        return Securable.within(database(Optional.empty()), catalog);
    }

    /** The database of a schema; without one, the current database. */
    DatabaseDescriptor database(Optional<Query.TableName> schema) {
        if (schema.isEmpty()) {
            return TableNames.database(catalog, new Query.Name(current, 0));
        }
        Query.TableName name = schema.get();
        if (!name.table().equals(Securable.SCHEMA) && !CatalogTables.isSchema(name.table())) {
            throw new SqlException(
                    SqlState.INVALID_SCHEMA_NAME,
                    "unknown schema \"" + name.table() + "\"",
                    name.position());
        }
        return databaseOf(name);
    }

    private DatabaseDescriptor databaseOf(Query.TableName qualifier) {
        TableNames.Schema schema = TableNames.schema(catalog, current, Optional.of(qualifier));
        if (schema.isSystem()) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "permission denied for schema " + schema.name(),
                    qualifier.position());
        }
        return catalog.database(schema.database()).orElseThrow();
    }

    List<Securable> objects(PrivilegeStatement.Target target) {
        return target.names().stream()
                .flatMap(name -> objects(target.kind(), name))
                .distinct()
                .toList();
    }

    private Stream<Securable> objects(ObjectKind kind, BackupStatement.TablePattern pattern) {
        Query.TableName name = pattern.name();
        return switch (kind) {
            case DATABASE ->
                Stream.of(Securable.of(TableNames.database(
                        catalog, new Query.Name(name.table(), name.position()))));
            case SCHEMA -> Stream.of(Securable.schemaOf(database(Optional.of(name))));
            case TABLE ->
                (pattern.isWildcard()
                                ? catalog.tables(databaseOf(name).id()).stream()
                                : Stream.of(TableNames.changed(
                                        TableNames.resolve(catalog, current, name), name)))
                        .map(table -> Securable.of(
                                catalog.database(table.databaseId()).orElseThrow(), table));
        };
    }

    /** The creators that default privileges are meant for. */
    List<String> creators(PrivilegeStatement.Defaults defaults, Principal user) {
        defaults.creators().stream()
                .filter(name -> !name.equals(DatabaseAccess.ALL_ROLES))
                .forEach(this::user);
        return defaults.creators().isEmpty() ? List.of(user.name()) : defaults.creators();
    }
}
