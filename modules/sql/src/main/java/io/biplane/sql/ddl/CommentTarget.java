package io.biplane.sql.ddl;

import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.ast.TableChange;
import io.biplane.sql.bind.IndexNames;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.Comments;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * What a COMMENT ON statement names.
 *
 * @param object whose descriptor holds the comment, and whose owner may set it
 * @param part as in {@link Comments}
 */
@NullMarked
public record CommentTarget(Securable object, String part) {
    public static CommentTarget of(
            ObjectStatement.Comment comment, CatalogSnapshot catalog, SearchPath path) {
        TableName name = comment.name();
        return switch (comment.target()) {
            case DATABASE ->
                new CommentTarget(
                        Securable.of(TableNames.database(
                                catalog,
                                new Name(String.join(".", name.parts()), name.position()))),
                        Comments.SELF);
            case SCHEMA ->
                new CommentTarget(
                        NamedObjects.schema(catalog, path.database(), name),
                        name.table().equals(Securable.SCHEMA)
                                ? Comments.PUBLIC_SCHEMA
                                : Comments.SELF);
            case TABLE, TYPE ->
                in(
                        catalog,
                        NamedObjects.find(
                                        catalog,
                                        path,
                                        ObjectType.valueOf(comment.target().name()),
                                        name,
                                        false)
                                .orElseThrow(),
                        Comments.SELF);
            case COLUMN -> {
                TableDescriptor table = NamedObjects.tableOf(catalog, path, name);
                yield in(
                        catalog,
                        table,
                        Comments.column(NamedObjects.column(table, name).id()));
            }
            case CONSTRAINT ->
                constraint(
                        catalog,
                        NamedObjects.find(
                                        catalog,
                                        path,
                                        ObjectType.TABLE,
                                        comment.table().orElseThrow(),
                                        false)
                                .orElseThrow(),
                        name);
            case INDEX -> {
                Name index = new Name(name.table(), name.position());
                TableDescriptor table = IndexNames.owner(
                                catalog, path, new TableChange.IndexName(comment.table(), name))
                        .orElseThrow(() -> IndexNames.undefined(index));
                yield in(
                        catalog,
                        table,
                        Comments.index(table.index(index.text())
                                .map(IndexDescriptor::id)
                                .orElse(table.primaryIndexId())));
            }
        };
    }

    private static CommentTarget constraint(
            CatalogSnapshot catalog, TableDescriptor table, TableName name) {
        String text = name.table();
        TableEditor.checkConstraint(table, new Name(text, name.position()));
        return in(catalog, table, Comments.constraint(text));
    }

    private static CommentTarget in(CatalogSnapshot catalog, TableDescriptor table, String part) {
        return new CommentTarget(
                Securable.of(catalog.database(table.databaseId()).orElseThrow(), table), part);
    }

    void set(Optional<String> text, CatalogEdit edit) {
        if (object.table().isPresent()) {
            TableDescriptor table = object.table().get();
            edit.change(table.toBuilder()
                    .info(table.info().with(table.info().comments().with(part, text)))
                    .build());
            return;
        }
        DatabaseDescriptor database = object.database();
        if (database.equals(DatabaseDescriptor.SYSTEM)) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "permission denied: database \"system\" cannot be changed");
        }
        edit.store()
                .change(
                        edit.transaction(),
                        database.with(database.access(), database.comments().with(part, text)));
    }
}
