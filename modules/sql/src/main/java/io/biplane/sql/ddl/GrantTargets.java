package io.biplane.sql.ddl;

import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.PrivilegeStatement;
import io.biplane.sql.ast.Query;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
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
    private final SearchPath path;
    private final Map<String, Principal> users;

    public GrantTargets(CatalogSnapshot catalog, SearchPath path, Map<String, Principal> users) {
        this.catalog = catalog;
        this.path = path;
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

    /** The database whose default privileges IN SCHEMA means; without it, the current database. */
    DatabaseDescriptor database(Optional<Query.TableName> schema) {
        if (schema.isEmpty()) {
            return TableNames.database(catalog, new Query.Name(path.database(), 0));
        }
        Securable found = NamedObjects.schema(catalog, path.database(), schema.get());
        if (found.table().isPresent()) {
            throw Unsupported.SCHEMA_DEFAULTS.at(schema.get().position()).toException();
        }
        return found.database();
    }

    /** The objects of one kind in a schema. A database stands for its schema {@code public}. */
    private Stream<Securable> within(Query.TableName qualifier, ObjectKind kind) {
        TableNames.Schema schema =
                TableNames.schema(catalog, path.database(), Optional.of(qualifier));
        if (schema.isSystem()) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "permission denied for schema " + schema.name(),
                    qualifier.position());
        }
        return catalog
                .tables(catalog.database(schema.database()).orElseThrow().id(), schema.name())
                .stream()
                .map(this::of)
                .filter(object -> object.kind() == kind);
    }

    private Securable of(TableDescriptor object) {
        return Securable.of(catalog.database(object.databaseId()).orElseThrow(), object);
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
            case SCHEMA -> Stream.of(NamedObjects.schema(catalog, path.database(), name));
            case TABLE ->
                pattern.isWildcard()
                        ? within(name, kind)
                        : Stream.of(of(
                                TableNames.stored(TableNames.resolve(catalog, path, name), name)));
            case SEQUENCE, TYPE ->
                pattern.isWildcard()
                        ? within(name, kind)
                        : NamedObjects.find(
                                        catalog, path, ObjectType.valueOf(kind.name()), name, false)
                                .stream()
                                .map(this::of);
        };
    }

    /** The sequences of a table's columns, whose owner is the table's. */
    List<Securable> ownedBy(Securable object) {
        return object.table().stream()
                .flatMap(table -> ObjectLinks.ownedBy(catalog, table).stream())
                .map(this::of)
                .toList();
    }

    /** The creators that default privileges are meant for. */
    List<String> creators(PrivilegeStatement.Defaults defaults, Principal user) {
        defaults.creators().stream()
                .filter(name -> !name.equals(DatabaseAccess.ALL_ROLES))
                .forEach(this::user);
        return defaults.creators().isEmpty() ? List.of(user.name()) : defaults.creators();
    }
}
