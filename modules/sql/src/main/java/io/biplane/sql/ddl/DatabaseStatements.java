package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.Statement.DropBehavior;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.Comments;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.RegionConfig;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.privilege.DatabaseAccess;

import org.jspecify.annotations.NullMarked;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Runs CREATE DATABASE and DROP DATABASE. The changes read all descriptors, so they conflict with
 * any concurrent schema change: no table is created in a database that is being dropped. Source:
 * CockroachDB's pages on these statements and on {@code sql_safe_updates}.
 */
@NullMarked
final class DatabaseStatements {
    private final CatalogStore store;

    DatabaseStatements(CatalogStore store) {
        this.store = store;
    }

    /** @param made takes the id of the enum of its regions */
    Promise<String> create(
            Statement.CreateDatabase create,
            KvTransaction transaction,
            SchemaSession session,
            Set<Long> made) {
        Name name = create.name();
        return store.load(transaction).flatMap(catalog -> {
            if (catalog.database(name.text()).isEmpty()) {
                checkRoom(catalog, 1);
                Optional<RegionConfig> regions =
                        new RegionRules(session.regions()).ofNewDatabase(create.regions());
                CatalogEdit edit = new CatalogEdit(store, transaction, session, catalog, made);
                return store.createDatabase(
                                transaction,
                                name.text(),
                                DatabaseAccess.of(session.user()),
                                Comments.NONE)
                        .flatMap(database -> regions.isEmpty()
                                ? Promise.done()
                                : new RegionChanges(edit, database)
                                        .set(regions, false)
                                        .unit())
                        .map(_ -> create.tag());
            }
            if (!create.isIfNotExists()) {
                throw taken(name);
            }
            return Promise.ready(create.tag());
        });
    }

    static SqlException taken(Name name) {
        return new SqlException(
                SqlState.DUPLICATE_DATABASE,
                "database \"" + name.text() + "\" already exists",
                name.position());
    }

    static void checkRoom(CatalogSnapshot catalog, int more) {
        if (catalog.databases().size() + more > CatalogStore.DATABASES_MAX) {
            throw SqlError.of(
                            SqlState.PROGRAM_LIMIT_EXCEEDED,
                            "a virtual cluster can have at most " + CatalogStore.DATABASES_MAX
                                    + " databases")
                    .hint("Drop a database, or use another virtual cluster.")
                    .toException();
        }
    }

    Promise<String> drop(
            Statement.DropDatabase drop, KvTransaction transaction, SchemaSession session) {
        if (session.isSafeUpdates() && drop.name().text().equals(session.database())) {
            throw unsafe("DROP DATABASE on current database");
        }
        return store.load(transaction).flatMap(catalog -> {
            if (drop.isIfExists() && catalog.database(drop.name().text()).isEmpty()) {
                return Promise.ready(drop.tag());
            }
            DatabaseDescriptor database = TableNames.database(catalog, drop.name());
            if (database.equals(DatabaseDescriptor.SYSTEM)) {
                throw new SqlException(
                        SqlState.INSUFFICIENT_PRIVILEGE,
                        "permission denied: database \"system\" cannot be dropped",
                        drop.name().position());
            }
            Collection<TableDescriptor> tables = catalog.tables(database.id());
            if (!tables.isEmpty()) {
                checkMayCascade(drop, session);
            }
            List<Long> ids = tables.stream().map(TableDescriptor::id).toList();
            return session.dropped().database(transaction, database.name(), ids).map(done -> {
                tables.forEach(
                        table -> store.drop(transaction, table.id(), catalog.qualifiedName(table)));
                store.dropDatabase(transaction, database);
                return drop.tag();
            });
        });
    }

    private static void checkMayCascade(Statement.DropDatabase drop, SchemaSession session) {
        if (drop.behavior() == DropBehavior.RESTRICT) {
            throw SqlError.of(
                            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                            "database \"" + drop.name().text()
                                    + "\" is not empty and RESTRICT was specified")
                    .at(drop.name().position())
                    .hint("Drop its tables first, or use CASCADE.")
                    .toException();
        }
        if (drop.behavior() == DropBehavior.DEFAULT && session.isSafeUpdates()) {
            throw unsafe("DROP DATABASE on non-empty database without explicit CASCADE");
        }
    }

    static SqlException unsafe(String what) {
        return new SqlException(SqlState.WARNING, "rejected (sql_safe_updates = true): " + what);
    }
}
