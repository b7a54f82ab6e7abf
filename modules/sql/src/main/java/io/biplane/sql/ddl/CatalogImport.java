package io.biplane.sql.ddl;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.RegionConfig;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.privilege.Acl;

import org.jspecify.annotations.NullMarked;

import java.util.List;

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

    /** Creates databases like the models, whose names are free, under new ids. */
    public Promise<List<DatabaseDescriptor>> createDatabases(
            KvTransaction transaction, List<DatabaseDescriptor> models) {
        return Async.collect(
                models,
                model -> store.createDatabase(
                                transaction, model.name(), model.access(), model.comments())
                        .then(created -> adopt(transaction, created, model)));
    }

    /** Gives a database that exists the privileges, comments and regions of {@code model}. */
    public void adopt(
            KvTransaction transaction, DatabaseDescriptor database, DatabaseDescriptor model) {
        if (!model.access().equals(database.access())
                || !model.comments().equals(database.comments())
                || !model.regions().equals(database.regions())) {
            store.change(
                    transaction,
                    new DatabaseDescriptor(
                            database.id(),
                            database.name(),
                            database.version() + 1,
                            model.access(),
                            model.comments(),
                            model.regions()));
        }
    }

    /** Creates the enum of regions for a new database whose backup has none. */
    public Promise<Unit> createRegionType(
            KvTransaction transaction, DatabaseDescriptor database, RegionConfig regions) {
        QualifiedName name = new QualifiedName(database.name(), RegionConfig.TYPE_NAME);
        Acl acl = Acl.of(database.access().database().owner());
        return store.allocateId(transaction)
                .then(id -> store.create(
                        transaction,
                        name,
                        RegionChanges.type(new NewObject(name, database.id(), id, acl), regions)))
                .unit();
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
