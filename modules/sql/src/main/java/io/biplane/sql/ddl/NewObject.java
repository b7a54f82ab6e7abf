package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.ObjectInfo;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.privilege.Acl;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The name, id and privileges of an object that is about to be created. */
@NullMarked
record NewObject(QualifiedName name, long databaseId, long id, Acl acl) {
    /**
     * Finds the schema for {@code name} and takes an id. Empty if the name is taken and that is no
     * error; otherwise it fails with 42P07, 42710, 3F000 or 3D000.
     */
    static Promise<Optional<NewObject>> place(
            CatalogStore store,
            KvTransaction transaction,
            SchemaSession session,
            ObjectType type,
            TableName name,
            boolean isIfNotExists) {
        return store.names(transaction, TableNames.placesOfNew(name, session.path()))
                .flatMap(entries -> {
                    CatalogStore.NameEntry entry = entries.stream()
                            .filter(one -> one.databaseId().isPresent())
                            .findFirst()
                            .orElseThrow(() -> TableNames.noTarget(name, session.path()));
                    TableNames.checkMayCreate(entry.name(), name.position());
                    if (entry.tableId().isEmpty()) {
                        return at(entry, store, transaction, session, type).map(Optional::of);
                    }
                    if (isIfNotExists) {
                        return Promise.ready(Optional.empty());
                    }
                    throw taken(type, name.table(), name.position());
                });
    }

    static SqlException taken(ObjectType type, String name, int position) {
        return new SqlException(
                switch (type) {
                    case TYPE -> SqlState.DUPLICATE_OBJECT;
                    case SCHEMA -> SqlState.DUPLICATE_SCHEMA;
                    case TABLE, SEQUENCE, VIEW -> SqlState.DUPLICATE_TABLE;
                },
                (type.isRelation() ? "relation" : type.word()) + " \"" + name + "\" already exists",
                position);
    }

    /** Takes an id for a name that is free. */
    static Promise<NewObject> at(
            CatalogStore.NameEntry entry,
            CatalogStore store,
            KvTransaction transaction,
            SchemaSession session,
            ObjectType type) {
        return whenFree(entry, session)
                .flatMap(free -> type == ObjectType.TABLE || type == ObjectType.VIEW
                        ? store.aclOfNew(transaction, entry, session.user())
                        : Promise.ready(Acl.of(session.user())))
                .flatMap(acl -> store.allocateId(transaction)
                        .map(id -> new NewObject(
                                entry.name(), entry.databaseId().orElseThrow(), id, acl)));
    }

    /**
     * A server that has not seen a drop would resolve the name to the old table, and acknowledge
     * writes that nobody can read.
     */
    static Promise<?> whenFree(CatalogStore.NameEntry entry, SchemaSession session) {
        return entry.mayBeLeased() ? session.leaseWait().get() : Promise.done();
    }

    /** The first version of {@code model} at this place. */
    TableDescriptor holding(TableDescriptor model) {
        return model.toBuilder()
                .id(id)
                .version(1)
                .databaseId(databaseId)
                .acl(acl)
                .info(model.info().in(name.schema()))
                .build();
    }

    /** The descriptor of an object with these columns and, as every descriptor needs one, a key. */
    TableDescriptor describing(ObjectInfo info, List<ColumnDescriptor> columns) {
        return holding(keyed(name.table(), columns).toBuilder().info(info).build());
    }

    static TableDescriptor keyed(String name, List<ColumnDescriptor> visible) {
        List<ColumnDescriptor> columns = new ArrayList<>(visible);
        columns.add(new ColumnDescriptor(
                columns.size() + 1, "", SqlType.INT8, false, true, Optional.empty()));
        return new TableDescriptor(0, 1, name, columns, List.of(visible.size()));
    }
}
