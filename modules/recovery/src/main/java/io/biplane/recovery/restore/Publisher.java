package io.biplane.recovery.restore;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.TenantId;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.format.Metadata;
import io.biplane.sql.admin.RegionPort;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.bind.ObjectLiterals;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.ddl.CatalogImport;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.privilege.Acl;
import io.biplane.sql.privilege.DatabaseAccess;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Makes restored data visible: it writes the descriptors and, for a cluster, the other metadata.
 */
final class Publisher {
    /** Names that the error about a cluster that is not empty lists. Our choice. */
    private static final int NAMES_MAX = 10;

    private final RestorePlan plan;
    private final Metadata metadata;
    private final TenantId source;
    private final CatalogImport catalogs;
    private final String user;
    private final RestoredRegions regions;

    /**
     * @param source the virtual cluster that was backed up
     * @param user who restores
     */
    Publisher(
            RestorePlan plan, Metadata metadata, TenantId source, String user, RegionPort cluster) {
        this.regions = new RestoredRegions(plan, metadata.catalog(), cluster);
        this.user = user;
        this.plan = plan;
        this.metadata = metadata;
        this.source = source;
        this.catalogs = new CatalogImport(TenantKeys.prefix(plan.target()));
    }

    /** The same for another owner of the restored objects. */
    Publisher as(String owner) {
        return new Publisher(plan, metadata, source, owner, regions.cluster());
    }

    /** Reads the target's catalog, and fails unless the restored objects fit into it. */
    Promise<CatalogSnapshot> check(KvTransaction transaction) {
        return catalogs.load(transaction).then(this::check);
    }

    private void check(CatalogSnapshot target) {
        if (plan.unit().isCluster()) {
            checkEmpty(target);
        } else if (plan.unit() == RestorePlan.Unit.DATABASES) {
            plan.databases().values().forEach(name -> checkAbsent(target, name));
        } else {
            TreeSet<String> names = new TreeSet<>();
            Map<Long, TableDescriptor> existing = existing(target);
            tables().stream()
                    .filter(table -> !existing.containsKey(table.id()))
                    .forEach(table -> checkTable(target, nameOf(table), names));
            tables().forEach(table -> regions.checkObject(
                    table, target, target.database(nameOf(table).database()).orElseThrow()));
        }
        CatalogImport.checkRoom(
                target, newDatabases(target).size(), plan.tables().size());
    }

    private static void checkEmpty(CatalogSnapshot target) {
        List<String> found = Stream.concat(
                        target.databases().stream()
                                .map(DatabaseDescriptor::name)
                                .filter(name ->
                                        CatalogSnapshot.INITIAL.database(name).isEmpty()),
                        target.tables().stream().map(TableDescriptor::name))
                .toList();
        if (!found.isEmpty()) {
            throw SqlError.of(
                            SqlState.UNCATEGORIZED,
                            "full cluster restore can only be run on a cluster with no tables or"
                                    + " databases but found " + found.size() + " descriptors: "
                                    + found.stream().limit(NAMES_MAX).toList())
                    .hint(
                            "Restore into a new virtual cluster, or use RESTORE DATABASE or RESTORE TABLE.")
                    .toException();
        }
    }

    private static void checkAbsent(CatalogSnapshot target, String database) {
        if (target.database(database).isPresent()) {
            throw SqlError.of(
                            SqlState.DUPLICATE_DATABASE,
                            "database \"" + database + "\" already exists")
                    .hint("Drop it, or restore WITH new_db_name = 'other'.")
                    .toException();
        }
    }

    /** @param taken the tables of this restore so far, which {@code into_db} can bring together */
    private static void checkTable(CatalogSnapshot target, QualifiedName name, Set<String> taken) {
        Optional<DatabaseDescriptor> database = target.database(name.database())
                .filter(found -> !found.equals(DatabaseDescriptor.SYSTEM));
        if (database.isEmpty()) {
            throw SqlError.of(
                            SqlState.UNCATEGORIZED,
                            "a user database named \"" + name.database()
                                    + "\" needs to exist to restore table \"" + name.table() + "\"")
                    .hint("Create it, or restore WITH into_db = 'other'.")
                    .toException();
        }
        if (target.table(name).isPresent()
                || !taken.add(database.get().id() + "." + name.schema() + "." + name.table())) {
            throw SqlError.of(
                            SqlState.DUPLICATE_TABLE,
                            "relation \"" + name.table() + "\" already exists")
                    .hint("Drop it, or restore WITH into_db = 'other'.")
                    .toException();
        }
    }

    /**
     * Checks again and buffers all writes.
     *
     * @param awaitLeases completes when no server resolves a name to a dropped table
     */
    Promise<Unit> publish(
            KvTransaction transaction, long firstTableId, Supplier<Promise<Unit>> awaitLeases) {
        List<QualifiedName> names = tables().stream().map(this::nameOf).toList();
        return check(transaction)
                .flatMap(target -> catalogs.mayBeLeased(transaction, names)
                        .flatMap(mayBeLeased -> mayBeLeased ? awaitLeases.get() : Promise.done())
                        .flatMap(free -> catalogs.createDatabases(
                                transaction,
                                newDatabases(target).stream().map(this::model).toList()))
                        .flatMap(created -> publish(transaction, target, created, firstTableId)
                                .andThen(() -> Async.each(
                                        created,
                                        database ->
                                                activateRegions(transaction, target, database)))));
    }

    private Promise<Unit> publish(
            KvTransaction transaction,
            CatalogSnapshot target,
            List<DatabaseDescriptor> created,
            long firstTableId) {
        TreeMap<String, DatabaseDescriptor> databases = new TreeMap<>();
        Stream.concat(target.databases().stream(), created.stream())
                .forEach(database -> databases.put(database.name(), database));
        TreeMap<Long, Long> ids = new TreeMap<>(plan.tableIds(firstTableId));
        plan.databases()
                .forEach((id, name) ->
                        ids.put(id, Objects.requireNonNull(databases.get(name)).id()));
        Map<Long, TableDescriptor> existing = existing(target);
        for (TableDescriptor original : tables()) {
            if (existing.containsKey(original.id())) {
                continue;
            }
            String database = nameOf(original).database();
            TableDescriptor table = RestoredObjects.rewrite(
                    RestoredView.in(
                            database,
                            RestoredObjects.withoutMissingSequences(
                                    ObjectLiterals.renamed(
                                            original, metadata.catalog(), this::restoredName),
                                    metadata.catalog(),
                                    plan.tables()),
                            metadata.catalog()),
                    ids,
                    existing,
                    database);
            DatabaseAccess access = Objects.requireNonNull(
                            databases.get(nameOf(table).database()))
                    .access();
            catalogs.createTable(
                    transaction,
                    nameOf(table),
                    RestoredKeys.rewrite(
                            plan.unit().isCluster() ? table : table.with(aclOf(table, access), 1),
                            ids),
                    Objects.requireNonNull(ids.get(table.id())),
                    Objects.requireNonNull(ids.get(table.databaseId())));
        }
        if (!plan.unit().isCluster()) {
            return Promise.done();
        }
        for (DatabaseDescriptor database : target.databases()) {
            if (metadata.catalog().database(database.name()).isEmpty()) {
                catalogs.dropEmptyDatabase(transaction, database);
            } else {
                catalogs.adopt(transaction, database, model(database.name()));
            }
        }
        return new SystemRows(metadata, source, plan.target()).replace(transaction, ids);
    }

    /**
     * A database as it is after the restore. Only a cluster is restored with its users, and so with
     * its owners and grants. Otherwise the objects are as if the restoring user had created them.
     * Source: CockroachDB "RESTORE".
     *
     * @param name after the restore
     */
    private DatabaseDescriptor model(String name) {
        DatabaseDescriptor source = plan.databases().entrySet().stream()
                .filter(entry -> entry.getValue().equals(name))
                .flatMap(entry -> metadata.catalog().database(entry.getKey()).stream())
                .findFirst()
                .or(() -> metadata.catalog().database(name))
                .orElseThrow();
        return new DatabaseDescriptor(
                source.id(),
                name,
                1,
                plan.unit().isCluster() ? source.access() : DatabaseAccess.of(user),
                source.comments(),
                regions.of(source.id()));
    }

    /**
     * A backup of a cluster has its zones and the enums of its regions. A database's may lack both.
     */
    private Promise<?> activateRegions(
            KvTransaction transaction, CatalogSnapshot target, DatabaseDescriptor created) {
        DatabaseDescriptor model = model(created.name());
        if (plan.unit().isCluster() || model.regions().isEmpty()) {
            return Promise.done();
        }
        return regions.cluster()
                .claimZones(transaction, target, new TreeSet<>(), Optional.empty())
                .flatMap(_ -> metadata.catalog().regions(model.id()).isPresent()
                        ? Promise.done()
                        : catalogs.createRegionType(
                                transaction, created, model.regions().get()));
    }

    private Acl aclOf(TableDescriptor object, DatabaseAccess access) {
        ObjectType type = object.info().type();
        return type == ObjectType.TABLE || type == ObjectType.VIEW
                ? access.ofNewTable(user, !nameOf(object).isInCreatedSchema())
                : Acl.of(user);
    }

    /** The target's objects that stand for restored ones, by the ids in the backup. */
    private Map<Long, TableDescriptor> existing(CatalogSnapshot target) {
        TreeMap<Long, TableDescriptor> existing = new TreeMap<>();
        for (TableDescriptor table : tables()) {
            target.table(nameOf(table))
                    .filter(found -> RestoredObjects.standsFor(found, table)
                            || regions.areRegionTypes(table, target, found))
                    .ifPresent(found -> existing.put(table.id(), found));
        }
        return existing;
    }

    private List<String> newDatabases(CatalogSnapshot target) {
        return plan.unit() == RestorePlan.Unit.TABLES
                ? List.of()
                : plan.databases().values().stream()
                        .filter(name -> target.database(name).isEmpty())
                        .toList();
    }

    private List<TableDescriptor> tables() {
        return metadata.catalog().tables().stream()
                .filter(table -> plan.tables().contains(table.id()))
                .toList();
    }

    /**
     * What an object of the backup is called afterwards. One that is not restored keeps its name.
     */
    private QualifiedName restoredName(QualifiedName name) {
        boolean isLeftOut = metadata.catalog()
                .table(name)
                .filter(table -> !plan.tables().contains(table.id()))
                .isPresent();
        return metadata.catalog()
                .database(name.database())
                .filter(_ -> !isLeftOut)
                .map(database -> plan.databases().get(database.id()))
                .map(database -> new QualifiedName(database, name.schema(), name.table()))
                .orElse(name);
    }

    private QualifiedName nameOf(TableDescriptor table) {
        return new QualifiedName(
                Objects.requireNonNull(plan.databases().get(table.databaseId())),
                table.info().schema(),
                table.name());
    }
}
