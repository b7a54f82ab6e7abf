package io.biplane.sql.ddl;

import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.IndexNames;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.Promise;

import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Runs CREATE INDEX and DROP INDEX. Only on tables without rows: nobody fills an index from the
 * rows there are.
 *
 * <p>Servers hear of a change one after another. So an index is kept by all before any reads it,
 * and read by none before any stops to keep it. Who makes or drops one in a statement of its own
 * does the first half here, and the second when all servers know. A server that dies between them
 * leaves an index that costs writes and misleads nobody; that one can be dropped whatever rows
 * there are.
 */
final class IndexStatements {
    private final CatalogStore store;
    /** See {@link SchemaStatements}. */
    private final Optional<Function<TableDescriptor, Promise<Boolean>>> looks;

    /** Ids of the tables that the transaction has made. */
    private final Set<Long> made;

    private Optional<HalfDone> halfDone = Optional.empty();

    /**
     * An index that changes of rows keep and queries do not use yet, or any more. What is left is
     * to be done when all servers know of it.
     *
     * @param table with it
     * @param isNew whether it is being made; else it is being dropped
     * @param isAdopted whether another statement has done the first half
     */
    record HalfDone(
            TableDescriptor table, IndexDescriptor index, boolean isNew, boolean isAdopted) {}

    IndexStatements(
            CatalogStore store,
            Optional<Function<TableDescriptor, Promise<Boolean>>> looks,
            Set<Long> made) {
        this.store = store;
        this.made = made;
        this.looks = looks;
    }

    Promise<String> create(
            Statement.CreateIndex create, KvTransaction transaction, SchemaSession session) {
        return store.load(transaction).flatMap(catalog -> {
            TableDescriptor table = TableNames.changed(
                    TableNames.resolve(catalog, session.database(), create.table()),
                    create.table());
            Optional<IndexDescriptor> there =
                    create.index().name().flatMap(name -> table.index(name.text()));
            if (there.isPresent() && create.isIfNotExists()) {
                // One that is half made may lack rows, and keep none unique: this statement
                // finishes it.
                there.filter(index -> !index.isReadable()).ifPresent(index -> adopt(table, index));
                return Promise.ready("CREATE INDEX");
            }
            TableDescriptor changed = IndexDefinitions.add(
                    table, create.index(), looks.isEmpty(), session.settings());
            IndexDescriptor added = changed.indexes().get(changed.indexes().size() - 1);
            return change(transaction, table, changed, "CREATE INDEX")
                    .then(tag -> isHalfDone(changed, added, true));
        });
    }

    Promise<String> drop(Statement.DropIndex drop, KvTransaction transaction, String database) {
        return store.load(transaction).flatMap(catalog -> {
            Optional<TableDescriptor> table = IndexNames.owner(catalog, database, drop);
            if (table.isEmpty() && drop.isIfExists()) {
                return Promise.ready("DROP INDEX");
            }
            TableDescriptor found = table.orElseThrow(() -> IndexNames.undefined(drop.index()));
            IndexDescriptor index = found.index(drop.index().text()).orElseThrow();
            TableDescriptor changed = looks.isEmpty()
                    ? found.without(index.name())
                    : found.replacing(index.readable(false));
            if (looks.isPresent() && !index.isReadable()) {
                // Its first half is done. Rows that came since must not keep it for ever.
                isHalfDone(found, index, false);
                return Promise.ready("DROP INDEX");
            }
            return change(transaction, found, changed, "DROP INDEX")
                    .then(tag -> isHalfDone(changed, index, false));
        });
    }

    private void adopt(TableDescriptor table, IndexDescriptor index) {
        if (looks.isEmpty()) {
            throw Unsupported.INDEX_IN_TRANSACTION.at(0, "CREATE INDEX").toException();
        }
        halfDone = Optional.of(new HalfDone(table, index, true, true));
    }

    /** Within a larger transaction the table is its own, and all is done at once. */
    private void isHalfDone(TableDescriptor table, IndexDescriptor index, boolean isNew) {
        halfDone = looks.map(any -> new HalfDone(table, index, isNew, false));
    }

    private Promise<String> change(
            KvTransaction transaction, TableDescriptor old, TableDescriptor table, String tag) {
        if (looks.isEmpty() && !made.contains(old.id())) {
            throw Unsupported.INDEX_IN_TRANSACTION.at(0, tag).toException();
        }
        return isEmpty(old, transaction).map(isEmpty -> {
            if (!isEmpty) {
                throw Unsupported.INDEX_WITH_ROWS.at(0, tag).toException();
            }
            store.change(transaction, table);
            return tag;
        });
    }

    /** The index that the last change has left half done; absent if there is none. */
    Optional<HalfDone> halfDone() {
        return halfDone;
    }

    private Promise<Boolean> isEmpty(TableDescriptor table, KvTransaction transaction) {
        return looks.isPresent()
                ? looks.get().apply(table)
                : Promise.ready(store.isOwnEmpty(transaction, table));
    }
}
