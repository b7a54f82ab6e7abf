package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.SequenceNames;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.exec.KvTransaction;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.Set;

/**
 * One statement's changes of descriptors. The statement has read the whole catalog, so it conflicts
 * with every concurrent schema change, and no dependency can appear unnoticed.
 *
 * @param catalog as it was before the statement
 * @param made takes the ids of the objects that the transaction creates
 */
@NullMarked
record CatalogEdit(
        CatalogStore store,
        KvTransaction transaction,
        SchemaSession session,
        CatalogSnapshot catalog,
        Set<Long> made) {
    static Promise<CatalogEdit> begin(
            CatalogStore store, KvTransaction transaction, SchemaSession session, Set<Long> made) {
        return store.load(transaction)
                .map(catalog -> new CatalogEdit(store, transaction, session, catalog, made));
    }

    /**
     * The object that {@code name} means; empty only with IF EXISTS. An enum of regions is refused.
     */
    Optional<TableDescriptor> find(ObjectType type, TableName name, boolean isIfExists) {
        Optional<TableDescriptor> found =
                NamedObjects.find(catalog, session.path(), type, name, isIfExists);
        if (found.isPresent() && found.equals(catalog.regionType(found.get().databaseId()))) {
            throw SqlError.of(
                            SqlState.WRONG_OBJECT_TYPE,
                            "\"" + name.table()
                                    + "\" is a multi-region enum and cannot be modified directly")
                    .at(name.position())
                    .hint("Use ALTER DATABASE ... ADD REGION or DROP REGION.")
                    .toException();
        }
        return found;
    }

    TableDescriptor get(ObjectType type, TableName name) {
        return find(type, name, false).orElseThrow();
    }

    Promise<Optional<NewObject>> place(ObjectType type, ObjectStatement.Create create) {
        return NewObject.place(
                store, transaction, session, type, create.name(), create.isIfNotExists());
    }

    void create(NewObject place, TableDescriptor object) {
        store.create(transaction, place.name(), object);
        made.add(place.id());
    }

    /** Stores a changed copy of a descriptor of {@link #catalog} as its next version. */
    void change(TableDescriptor changed) {
        store.change(transaction, changed.next().build());
    }

    /** The text to store for SQL of an object in {@code databaseId} that may call sequences. */
    String withSequencesResolved(String sql, long databaseId) {
        return SequenceNames.resolved(sql, parts -> {
            TableName name = new TableName(parts, 0);
            TableDescriptor sequence = get(ObjectType.SEQUENCE, name);
            checkSameDatabase(sequence, databaseId);
            return catalog.qualifiedName(sequence);
        });
    }

    /** Source: CockroachDB refuses such references by default. */
    static void checkSameDatabase(TableDescriptor needed, long databaseId) {
        if (needed.databaseId() != databaseId
                && needed.databaseId() != TableDescriptor.NO_DATABASE) {
            throw Unsupported.OTHER_DATABASE
                    .at(0, needed.info().type().word() + " " + needed.name())
                    .toException();
        }
    }
}
