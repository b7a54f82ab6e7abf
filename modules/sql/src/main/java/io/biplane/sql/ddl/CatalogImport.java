package io.biplane.sql.ddl;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.Comments;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.privilege.DatabaseAccess;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.function.Function;

/** Adds tables whose data was written before their descriptors, as a restore does. */
@NullMarked
public final class CatalogImport {
    private final CatalogStore store;

    public CatalogImport(Key tenantPrefix) {
        this.store = new CatalogStore(tenantPrefix);
    }

    /** Reads all descriptors, so the commit conflicts with any concurrent schema change. */
    public Promise<CatalogSnapshot> load(KvTransaction transaction) {
        return store.load(transaction);
    }

    /** Takes consecutive table ids, and returns the first. */
    public Promise<Long> reserveTableIds(KvTransaction transaction, int count) {
        return store.reserveIds(transaction, count);
    }

    /** Fails with 54000 unless the catalog can take that many more databases and tables. */
    public static void checkRoom(CatalogSnapshot catalog, int databases, int tables) {
        DatabaseStatements.checkRoom(catalog, databases);
        CatalogStore.checkRoom(catalog, tables);
    }

    /**
     * Whether a table with one of the names was dropped, so a server may still have a lease on it.
     */
    public Promise<Boolean> mayBeLeased(KvTransaction transaction, List<QualifiedName> names) {
        return store.wasAnyDropped(transaction, names);
    }

    /** Creates databases whose names are free. */
    public Promise<List<DatabaseDescriptor>> createDatabases(
            KvTransaction transaction,
            List<String> names,
            Function<String, DatabaseAccess> access,
            Function<String, Comments> comments) {
        return Async.collect(
                names,
                name -> store.createDatabase(
                        transaction, name, access.apply(name), comments.apply(name)));
    }

    /** Replaces the privileges and comments of a database that exists. */
    public void setAccess(
            KvTransaction transaction,
            DatabaseDescriptor database,
            DatabaseAccess access,
            Comments comments) {
        if (!access.equals(database.access()) || !comments.equals(database.comments())) {
            store.change(transaction, database.with(access, comments));
        }
    }

    public void dropEmptyDatabase(KvTransaction transaction, DatabaseDescriptor database) {
        store.dropDatabase(transaction, database);
    }

    /** Creates a table like {@code model} under a reserved id and a free name. */
    public void createTable(
            KvTransaction transaction,
            QualifiedName name,
            TableDescriptor model,
            long id,
            long databaseId) {
        store.create(
                transaction,
                name,
                model.toBuilder()
                        .id(id)
                        .version(1)
                        .databaseId(databaseId)
                        .name(name.table())
                        .build());
    }
}
