package io.biplane.sql.ddl;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.sql.catalog.CatalogDecoder;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.Comments;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.privilege.Acl;
import io.biplane.sql.privilege.DatabaseAccess;
import io.biplane.sql.types.KeyEncoding;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Reads and writes descriptors within a transaction. It keeps the tables that it last decoded, so
 * repeated loads are cheaper with the same store.
 */
public final class CatalogStore {
    /** Our choice: each SQL server holds all descriptors, and first reads them in one batch. */
    public static final int TABLES_MAX = 10_000;

    /** Our choice, for the same reason. */
    public static final int DATABASES_MAX = 1_000;

    /** Most rows among the descriptors: a dropped built-in database keeps one. */
    public static final int DESCRIPTORS_MAX =
            TABLES_MAX + DATABASES_MAX + DatabaseDescriptor.BUILT_IN.size();

    /** In the namespace, in place of an id: the last object of that name was dropped. */
    private static final long DROPPED = 0;

    /**
     * Length of a database's namespace entry if it has default privileges: one byte follows the id.
     * CREATE TABLE reads that entry anyway, and so reads the descriptor only where it matters.
     */
    private static final int MARKED_BYTES = Long.BYTES + 1;

    private final Key tenantPrefix;
    private final CatalogDecoder decoder;
    private final LongConsumer onReplaced;

    public CatalogStore(Key tenantPrefix) {
        this(tenantPrefix, new CatalogDecoder(), _ -> {});
    }

    private CatalogStore(Key tenantPrefix, CatalogDecoder decoder, LongConsumer onReplaced) {
        this.tenantPrefix = tenantPrefix;
        this.decoder = decoder;
        this.onReplaced = onReplaced;
    }

    /** The same store, which reports the id of each table that is changed or dropped through it. */
    public CatalogStore reporting(LongConsumer replaced) {
        return new CatalogStore(tenantPrefix, decoder, replaced);
    }

    Key tenantPrefix() {
        return tenantPrefix;
    }

    /** All databases and tables as {@code transaction} sees them. */
    public Promise<CatalogSnapshot> load(KvTransaction transaction) {
        List<byte[]> values = new ArrayList<>();
        return Async.pages(
                        CatalogKeys.descriptors(tenantPrefix),
                        span -> transaction.scan(span, DESCRIPTORS_MAX, false).map(page -> {
                            page.rows().forEach(row -> values.add(row.value()));
                            return page.resume();
                        }))
                .map(_ -> decoder.catalog(values));
    }

    /** Demands at commit that the descriptor of {@code table} is unchanged. */
    public void guard(KvTransaction transaction, TableDescriptor table) {
        transaction.guard(CatalogKeys.descriptor(tenantPrefix, table.id()), table.version());
    }

    /** Guards those of a statement's tables that {@link TableDescriptor#isConverting}. */
    public void guardConverting(KvTransaction transaction, List<TableDescriptor> tables) {
        for (TableDescriptor table : tables) {
            if (table.isConverting()) {
                guard(transaction, table);
            }
        }
    }

    /**
     * Guards those that are regional by row: an older version would miss the rows of a new region.
     */
    public void guardPartitioned(KvTransaction transaction, List<TableDescriptor> tables) {
        for (TableDescriptor table : tables) {
            if (table.regionOrdinal().isPresent()) {
                guard(transaction, table);
            }
        }
    }

    /** Whether those that are regional by row have not changed, and so have no new region. */
    public Promise<Boolean> knowsPartitions(
            KvTransaction transaction, List<TableDescriptor> tables) {
        return Async.fold(
                tables.stream()
                        .filter(table -> table.regionOrdinal().isPresent())
                        .toList(),
                true,
                (isKnown, table) -> isKnown
                        ? transaction.isCurrent(
                                CatalogKeys.descriptor(tenantPrefix, table.id()), table.version())
                        : Promise.ready(false));
    }

    /** Tells a transaction that it reads tables as they are described. */
    public void readBy(KvTransaction transaction, List<TableDescriptor> tables) {
        for (TableDescriptor table : tables) {
            if (!table.isSystem()) {
                transaction.readsBy(
                        CatalogKeys.descriptor(tenantPrefix, table.id()), table.version());
            }
        }
    }

    /**
     * What the namespace holds for a name.
     *
     * @param databaseId of the database in the name, if it and the schema exist
     * @param tableId of the table that has the name
     * @param mayBeLeased whether another transaction has dropped a table of that name
     * @param hasDefaults whether the database has default privileges
     */
    record NameEntry(
            QualifiedName name,
            Optional<Long> databaseId,
            Optional<Long> tableId,
            boolean mayBeLeased,
            boolean hasDefaults) {}

    /**
     * Also reads the entries of its database and schema, so the commit conflicts with their drop.
     */
    Promise<NameEntry> name(KvTransaction transaction, QualifiedName name) {
        return names(transaction, List.of(name)).map(entries -> entries.get(0));
    }

    /** The same for several names, in one read. */
    Promise<List<NameEntry>> names(KvTransaction transaction, List<QualifiedName> names) {
        List<Key> keys = names.stream()
                .flatMap(name -> Stream.of(
                        databaseKey(name),
                        schemaKey(name),
                        CatalogKeys.namespace(tenantPrefix, name)))
                .distinct()
                .toList();
        return transaction
                .get(keys)
                .map(values -> names.stream()
                        .map(name -> entry(transaction, name, key -> values.get(keys.indexOf(key))))
                        .toList());
    }

    private Key databaseKey(QualifiedName name) {
        return CatalogKeys.databaseNamespace(tenantPrefix, name.database());
    }

    private Key schemaKey(QualifiedName name) {
        return name.isInCreatedSchema()
                ? CatalogKeys.namespace(
                        tenantPrefix, QualifiedName.ofSchema(name.database(), name.schema()))
                : databaseKey(name);
    }

    private NameEntry entry(
            KvTransaction transaction, QualifiedName name, Function<Key, Optional<byte[]>> read) {
        Optional<byte[]> database = read.apply(databaseKey(name));
        boolean hasDefaults =
                database.filter(entry -> entry.length == MARKED_BYTES).isPresent();
        boolean hasSchema = !name.isInCreatedSchema()
                || read.apply(schemaKey(name))
                        .filter(entry -> number(entry) != DROPPED)
                        .isPresent();
        Optional<Long> databaseId = database.map(
                        entry -> number(hasDefaults ? Arrays.copyOf(entry, Long.BYTES) : entry))
                .or(() -> CatalogSnapshot.INITIAL
                        .database(name.database())
                        .map(DatabaseDescriptor::id))
                .filter(id -> id != DROPPED && hasSchema);
        Key table = CatalogKeys.namespace(tenantPrefix, name);
        Optional<Long> id = read.apply(table).map(CatalogStore::number);
        return id.equals(Optional.of(DROPPED))
                ? new NameEntry(
                        name,
                        databaseId,
                        Optional.empty(),
                        !transaction.buffersValueIn(Span.of(table)),
                        hasDefaults)
                : new NameEntry(name, databaseId, id, false, hasDefaults);
    }

    StoredTable stored(TableDescriptor table) {
        return new StoredTable(tenantPrefix, table);
    }

    /** The owner and grants of a table that {@code creator} creates under an entry's name. */
    Promise<Acl> aclOfNew(KvTransaction transaction, NameEntry entry, String creator) {
        if (!entry.hasDefaults()) {
            return Promise.ready(Acl.of(creator));
        }
        return transaction
                .get(List.of(
                        CatalogKeys.descriptor(tenantPrefix, entry.databaseId().orElseThrow())))
                .map(values -> DescriptorCodec.database(values.get(0).orElseThrow())
                        .access()
                        .ofNewTable(creator, !entry.name().isInCreatedSchema()));
    }

    /** Whether the last table that had one of these names was dropped. */
    Promise<Boolean> wasAnyDropped(KvTransaction transaction, List<QualifiedName> names) {
        return names.isEmpty()
                ? Promise.ready(false)
                : tableIds(transaction, names).map(ids -> ids.contains(DROPPED));
    }

    /** What the namespace holds for those of the names that have an entry. */
    private Promise<List<Long>> tableIds(KvTransaction transaction, List<QualifiedName> names) {
        List<Key> keys = names.stream()
                .map(name -> CatalogKeys.namespace(tenantPrefix, name))
                .toList();
        return transaction
                .get(keys)
                .map(values -> values.stream()
                        .flatMap(Optional::stream)
                        .map(CatalogStore::number)
                        .toList());
    }

    /** Takes the next table id; fails with 54000 if there are {@link #TABLES_MAX} tables. */
    Promise<Long> allocateId(KvTransaction transaction) {
        return reserveIds(transaction, 1).flatMap(id -> {
            boolean mayBeFull = id - KeyEncoding.FIRST_USER_TABLE_ID >= TABLES_MAX;
            return mayBeFull
                    ? load(transaction).then(catalog -> checkRoom(catalog, 1)).map(catalog -> id)
                    : Promise.ready(id);
        });
    }

    /** Takes consecutive table ids, and returns the first. */
    Promise<Long> reserveIds(KvTransaction transaction, int count) {
        return next(
                transaction,
                CatalogKeys.nextTableId(tenantPrefix),
                KeyEncoding.FIRST_USER_TABLE_ID,
                count);
    }

    private static Promise<Long> next(
            KvTransaction transaction, Key counter, long first, int count) {
        return transaction.get(List.of(counter)).map(values -> {
            long id = values.get(0).map(CatalogStore::number).orElse(first);
            transaction.put(counter, bytes(id + count));
            return id;
        });
    }

    static void checkRoom(CatalogSnapshot catalog, int more) {
        if (catalog.tables().size() + more > TABLES_MAX) {
            throw SqlError.of(
                            SqlState.PROGRAM_LIMIT_EXCEEDED,
                            "a virtual cluster can have at most " + TABLES_MAX + " tables")
                    .hint("Drop a table, or use another virtual cluster.")
                    .toException();
        }
    }

    /** Creates a database under the next database id. */
    Promise<DatabaseDescriptor> createDatabase(
            KvTransaction transaction, String name, DatabaseAccess access, Comments comments) {
        return next(
                        transaction,
                        CatalogKeys.nextDatabaseId(tenantPrefix),
                        DatabaseDescriptor.FIRST_ID,
                        1)
                .map(id -> {
                    DatabaseDescriptor database =
                            new DatabaseDescriptor(id, name, 1, access, comments, Optional.empty());
                    change(transaction, database);
                    return database;
                });
    }

    /** Puts a version of a database in place of the one that {@code transaction} has read. */
    void change(KvTransaction transaction, DatabaseDescriptor database) {
        int length = database.access().hasDefaults() ? MARKED_BYTES : Long.BYTES;
        transaction.put(
                CatalogKeys.databaseNamespace(tenantPrefix, database.name()),
                Arrays.copyOf(bytes(database.id()), length));
        transaction.put(
                CatalogKeys.descriptor(tenantPrefix, database.id()),
                DescriptorCodec.encode(database));
    }

    /** Renames a database whose objects {@code transaction} has moved to the new name. */
    void rename(KvTransaction transaction, DatabaseDescriptor old, String name) {
        transaction.put(CatalogKeys.databaseNamespace(tenantPrefix, old.name()), bytes(DROPPED));
        change(transaction, old.named(name));
    }

    /** Drops a database whose tables {@code transaction} has dropped. */
    void dropDatabase(KvTransaction transaction, DatabaseDescriptor database) {
        transaction.put(
                CatalogKeys.databaseNamespace(tenantPrefix, database.name()), bytes(DROPPED));
        Key descriptor = CatalogKeys.descriptor(tenantPrefix, database.id());
        if (database.isBuiltIn()) {
            transaction.put(descriptor, DescriptorCodec.encodeDropped(database));
        } else {
            transaction.delete(descriptor);
        }
    }

    void create(KvTransaction transaction, QualifiedName name, TableDescriptor table) {
        transaction.put(CatalogKeys.namespace(tenantPrefix, name), bytes(table.id()));
        transaction.put(
                CatalogKeys.descriptor(tenantPrefix, table.id()), DescriptorCodec.encode(table));
    }

    /** Puts a new version of a table in place of the one that {@code transaction} has read. */
    void change(KvTransaction transaction, TableDescriptor table) {
        onReplaced.accept(table.id());
        transaction.put(
                CatalogKeys.descriptor(tenantPrefix, table.id()), DescriptorCodec.encode(table));
    }

    void drop(KvTransaction transaction, long tableId, QualifiedName name) {
        onReplaced.accept(tableId);
        transaction.put(CatalogKeys.namespace(tenantPrefix, name), bytes(DROPPED));
        transaction.delete(CatalogKeys.descriptor(tenantPrefix, tableId));
        unmark(transaction, tableId);
    }

    /** Undoes {@link #markUnleasable}, in the transaction that the marker was written for. */
    void unmark(KvTransaction transaction, long tableId) {
        transaction.delete(CatalogKeys.unleasable(tenantPrefix, tableId));
    }

    /**
     * Marks the tables that have these names, until they are dropped or unmarked. A server that has
     * read the marker reads the descriptor at each commit that depends on it.
     *
     * @return the ids of those tables
     */
    public Promise<List<Long>> markUnleasable(
            KvTransaction transaction, List<QualifiedName> names) {
        return tableIds(transaction, names).map(entries -> {
            List<Long> ids = entries.stream().filter(id -> id != DROPPED).toList();
            for (long id : ids) {
                transaction.put(
                        CatalogKeys.unleasable(tenantPrefix, id),
                        CatalogKeys.descriptor(tenantPrefix, id).bytes());
            }
            return ids;
        });
    }

    /**
     * Removes the markers that a change without a commit has left. Their descriptors are written
     * again as they are, so that another change which relies on such a marker cannot commit.
     */
    public Promise<Unit> makeLeasable(KvTransaction transaction, List<QualifiedName> names) {
        return tableIds(transaction, names)
                .flatMap(ids -> Async.each(ids, id -> {
                    Key descriptor = CatalogKeys.descriptor(tenantPrefix, id);
                    return transaction
                            .get(List.of(CatalogKeys.unleasable(tenantPrefix, id), descriptor))
                            .then(values -> {
                                if (values.stream().allMatch(Optional::isPresent)) {
                                    unmark(transaction, id);
                                    transaction.put(descriptor, values.getLast().orElseThrow());
                                }
                            });
                }));
    }

    private static byte[] bytes(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    private static long number(byte[] bytes) {
        if (bytes.length != Long.BYTES) {
            throw new SqlException(SqlState.DATA_CORRUPTED, "malformed catalog number");
        }
        return ByteBuffer.wrap(bytes).getLong();
    }
}
