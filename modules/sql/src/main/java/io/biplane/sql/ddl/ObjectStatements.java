package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.ObjectInfo;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.SequenceNames;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.privilege.Acl;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** Runs each {@link ObjectStatement.Change} . */
@NullMarked
final class ObjectStatements {
    private final CatalogEdit edit;

    ObjectStatements(CatalogEdit edit) {
        this.edit = edit;
    }

    Promise<?> run(ObjectStatement.Change statement) {
        return switch (statement) {
            case ObjectStatement.CreateSequence create ->
                new SequenceStatements(edit).create(create);
            case ObjectStatement.AlterSequence alter -> new SequenceStatements(edit).alter(alter);
            case ObjectStatement.CreateView create -> new ViewStatements(edit).create(create);
            case ObjectStatement.CreateTableAs create ->
                edit.session().copied().orElseThrow().create(create, edit);
            case ObjectStatement.CreateEnum create -> new EnumStatements(edit).create(create);
            case ObjectStatement.CreateSchema create -> createSchema(create);
            case ObjectStatement.RenameDatabase rename -> new Renames(edit).database(rename);
            case ObjectStatement.AlterRegions alter ->
                new RegionChanges(edit, TableNames.database(edit.catalog(), alter.database()))
                        .alter(alter.action());
            case ObjectStatement.RenameValue rename -> {
                new Renames(edit).value(rename);
                yield Promise.done();
            }
            case ObjectStatement.Rename rename ->
                edit.find(rename.type(), rename.name(), rename.isIfExists())
                        .<Promise<?>>map(object -> switch (rename.type()) {
                            case SCHEMA -> new Renames(edit).schema(object, rename.newName());
                            case TYPE -> new Renames(edit).type(object, rename.newName());
                            case TABLE, SEQUENCE, VIEW -> rename(object, rename.newName());
                        })
                        .orElseGet(Promise::done);
            case ObjectStatement.Drop drop -> new ObjectDependencies(edit).drop(drop);
            case ObjectStatement.AddValue add -> {
                new EnumStatements(edit).addValue(add);
                yield Promise.done();
            }
            case ObjectStatement.Comment comment -> {
                CommentTarget.of(comment, edit.catalog(), edit.session().path())
                        .set(comment.text(), edit);
                yield Promise.done();
            }
        };
    }

    private Promise<?> createSchema(ObjectStatement.CreateSchema create) {
        TableName name = create.name();
        QualifiedName full = TableNames.ofSchema(name, edit.session().database());
        TableNames.database(edit.catalog(), new Name(full.database(), name.position()));
        TableNames.checkMayCreate(full, name.position());
        checkSchemaName(new Name(name.table(), name.position()));
        if (TableNames.isBuiltIn(name.table()) || edit.catalog().table(full).isPresent()) {
            if (create.isIfNotExists()) {
                return Promise.done();
            }
            throw NewObject.taken(ObjectType.SCHEMA, name.table(), name.position());
        }
        return edit.store()
                .name(edit.transaction(), full)
                .flatMap(entry -> NewObject.at(
                        entry, edit.store(), edit.transaction(), edit.session(), ObjectType.SCHEMA))
                .then(place -> edit.create(
                        place,
                        place.describing(ObjectInfo.of(ObjectType.SCHEMA), List.of())
                                .with(create.owner().map(Acl::of).orElse(place.acl()), 1)));
    }

    static void checkSchemaName(Name name) {
        if (name.text().startsWith("pg_")) {
            throw SqlError.of(
                            SqlState.RESERVED_NAME,
                            "unacceptable schema name \"" + name.text() + "\"")
                    .at(name.position())
                    .detail("The prefix \"pg_\" is reserved for system schemas.")
                    .toException();
        }
    }

    /** The defaults and views that call a sequence get its new name. */
    Promise<?> rename(TableDescriptor object, Name newName) {
        new ObjectDependencies(edit).checkUnusedByViews(object, Optional.empty(), "rename");
        QualifiedName old = edit.catalog().qualifiedName(object);
        QualifiedName next = old.withTable(newName.text());
        return edit.store().name(edit.transaction(), next).flatMap(entry -> {
            if (entry.tableId().isPresent()) {
                throw NewObject.taken(object.info().type(), newName.text(), newName.position());
            }
            return NewObject.whenFree(entry, edit.session()).map(free -> {
                edit.store().drop(edit.transaction(), object.id(), old);
                edit.store()
                        .create(
                                edit.transaction(),
                                next,
                                object.next().name(newName.text()).build());
                ObjectLinks.dependents(edit.catalog(), object)
                        .forEach(other -> edit.change(SequenceNames.renamed(
                                other, name -> name.equals(old) ? next : name)));
                return true;
            });
        });
    }
}
