package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.bind.ObjectLiterals;
import io.biplane.sql.bind.StoredSql;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.SequenceNames;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.types.registry.Types;

import org.jspecify.annotations.NullMarked;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Renames databases, schemas, enums and their values. Other descriptors repeat these names, so each
 * of them gets a new version in the same transaction. No row is rewritten.
 */
@NullMarked
final class Renames {
    private final CatalogEdit edit;
    private final CatalogSnapshot catalog;

    Renames(CatalogEdit edit) {
        this.edit = edit;
        this.catalog = edit.catalog();
    }

    Promise<Unit> database(ObjectStatement.RenameDatabase rename) {
        DatabaseDescriptor database = TableNames.database(catalog, rename.name());
        String name = rename.newName().text();
        if (database.id() == DatabaseDescriptor.SYSTEM.id()) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "permission denied: database \"system\" cannot be renamed",
                    rename.name().position());
        }
        if (edit.session().isSafeUpdates()
                && database.name().equals(edit.session().database())) {
            throw DatabaseStatements.unsafe("RENAME DATABASE on current database");
        }
        if (name.equals(database.name())) {
            return Promise.done();
        }
        if (catalog.database(name).isPresent()) {
            throw DatabaseStatements.taken(rename.newName());
        }
        checkUnusedByViews(catalog.tables(database.id()));
        return move(
                        database.id(),
                        old -> old.database().equals(database.name())
                                ? new QualifiedName(name, old.schema(), old.table())
                                : old)
                .then(_ -> edit.store().rename(edit.transaction(), database, name));
    }

    Promise<Unit> schema(TableDescriptor schema, Name newName) {
        QualifiedName old = catalog.qualifiedName(schema);
        QualifiedName next = old.withTable(newName.text());
        ObjectStatements.checkSchemaName(newName);
        if (TableNames.isBuiltIn(newName.text()) || catalog.table(next).isPresent()) {
            throw NewObject.taken(ObjectType.SCHEMA, newName.text(), newName.position());
        }
        checkUnusedByViews(catalog.tables(schema.databaseId(), schema.name()));
        return move(
                schema.databaseId(),
                name -> name.equals(old)
                        ? next
                        : name.schema().equals(schema.name())
                                ? new QualifiedName(name.database(), newName.text(), name.table())
                                : name);
    }

    Promise<Unit> type(TableDescriptor type, Name newName) {
        QualifiedName old = catalog.qualifiedName(type);
        QualifiedName next = old.withTable(newName.text());
        if (Types.named(newName.text()).isPresent() || catalog.table(next).isPresent()) {
            throw NewObject.taken(ObjectType.TYPE, newName.text(), newName.position());
        }
        checkUnusedByViews(List.of(type));
        return move(type.databaseId(), name -> name.equals(old) ? next : name);
    }

    void value(ObjectStatement.RenameValue rename) {
        TableDescriptor type = edit.get(ObjectType.TYPE, rename.name());
        EnumType next =
                EnumStatements.renamed(ObjectLinks.enumOf(type), rename.label(), rename.newLabel());
        for (TableDescriptor object : catalog.tables(type.databaseId())) {
            boolean mayUse = object.info().view().isPresent()
                    || enums(object).anyMatch(one -> one.id() == next.id());
            if (mayUse) {
                store(
                        object,
                        ObjectLinks.withTypes(
                                StoredSql.withLabels(catalog, object, next),
                                one -> one.id() == next.id() ? next : one));
            }
        }
    }

    private static Stream<EnumType> enums(TableDescriptor object) {
        return object.columns().stream()
                .flatMap(column -> EnumType.within(column.type().kind()).stream())
                .distinct();
    }

    private void checkUnusedByViews(Collection<TableDescriptor> objects) {
        ObjectDependencies dependencies = new ObjectDependencies(edit);
        objects.forEach(one -> dependencies.checkUnusedByViews(one, Optional.empty(), "rename"));
    }

    /**
     * Gives the objects of a database their new names. A server may still resolve one of these to a
     * dropped object, so such leases end first.
     */
    private Promise<Unit> move(long databaseId, UnaryOperator<QualifiedName> names) {
        Collection<TableDescriptor> objects = catalog.tables(databaseId);
        List<QualifiedName> taken = objects.stream()
                .map(catalog::qualifiedName)
                .filter(name -> !names.apply(name).equals(name))
                .map(names)
                .toList();
        return edit.store()
                .wasAnyDropped(edit.transaction(), taken)
                .flatMap(mayBeLeased ->
                        mayBeLeased ? edit.session().leaseWait().get().unit() : Promise.done())
                .then(_ -> objects.forEach(object -> move(object, names)));
    }

    private void move(TableDescriptor object, UnaryOperator<QualifiedName> names) {
        UnaryOperator<EnumType> types = type -> catalog.table(type.id())
                .map(catalog::qualifiedName)
                .map(names)
                .map(name -> type.named(name.schema(), name.table()))
                .orElse(type);
        TableDescriptor changed =
                SequenceNames.renamed(ObjectLiterals.renamed(object, catalog, names), names);
        for (EnumType type : enums(object).toList()) {
            changed = StoredSql.withTypeRenamed(changed, type, types.apply(type));
        }
        changed = ObjectLinks.withTypes(changed, types);
        QualifiedName old = catalog.qualifiedName(object);
        QualifiedName next = names.apply(old);
        if (next.equals(old)) {
            store(object, changed);
            return;
        }
        checkNoPendingSql(object);
        edit.store().drop(edit.transaction(), object.id(), old);
        edit.store()
                .create(
                        edit.transaction(),
                        next,
                        changed.next()
                                .name(next.table())
                                .info(changed.info().in(next.schema()))
                                .build());
    }

    /** The kinds of all versions of an enum are equal, so only the bytes show a difference. */
    private void store(TableDescriptor object, TableDescriptor changed) {
        if (!Arrays.equals(DescriptorCodec.encode(object), DescriptorCodec.encode(changed))) {
            checkNoPendingSql(object);
            edit.change(changed);
        }
    }

    /** The job of a pending change has yet to read SQL that may have the old name. */
    private static void checkNoPendingSql(TableDescriptor table) {
        table.change()
                .filter(change ->
                        !change.deferred().isEmpty() || !change.added().isEmpty())
                .ifPresent(change -> {
                    throw SqlError.of(
                                    SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                                    "table \"" + table.name() + "\" is undergoing a schema change")
                            .hint("Try again when job " + change.jobId() + " has finished.")
                            .toException();
                });
    }
}
