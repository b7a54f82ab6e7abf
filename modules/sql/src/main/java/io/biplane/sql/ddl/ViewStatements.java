package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.bind.Views;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.ObjectInfo;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.catalog.ViewDefinition;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Runs CREATE VIEW. */
@NullMarked
final class ViewStatements {
    private final CatalogEdit edit;

    ViewStatements(CatalogEdit edit) {
        this.edit = edit;
    }

    Promise<?> create(ObjectStatement.CreateView create) {
        SchemaSession session = edit.session();
        Views.Defined query =
                Views.define(create.query(), edit.catalog(), session.path(), session.settings());
        List<ColumnDescriptor> columns = columns(query.outputs(), create.columns());
        Optional<TableDescriptor> old = TableNames.ofNew(
                        edit.catalog(), session.path(), create.name())
                .flatMap(edit.catalog()::table)
                .filter(any -> create.isOrReplace());
        if (old.isPresent()) {
            replace(TableNames.ofType(old.get(), ObjectType.VIEW, create.name()), query, columns);
            return Promise.done();
        }
        return edit.place(ObjectType.VIEW, create)
                .then(place -> place.ifPresent(free -> edit.create(
                        free,
                        free.describing(
                                ObjectInfo.of(ObjectType.VIEW)
                                        .with(stored(query, free.databaseId())),
                                columns))));
    }

    private ViewDefinition stored(Views.Defined query, long databaseId) {
        query.reads().forEach(source -> CatalogEdit.checkSameDatabase(source, databaseId));
        return query.definition()
                .withSql(edit.withSequencesResolved(query.definition().sql(), databaseId));
    }

    /** The columns for a query's result, the first ones under other names; 42601, 42701. */
    static List<ColumnDescriptor> columns(List<Output> outputs, List<Name> names) {
        if (names.size() > outputs.size()) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "too many column names were specified",
                    names.get(outputs.size()).position());
        }
        List<ColumnDescriptor> columns = new ArrayList<>();
        TreeSet<String> taken = new TreeSet<>();
        for (int i = 0; i < outputs.size(); i++) {
            String name =
                    i < names.size() ? names.get(i).text() : outputs.get(i).name();
            if (!taken.add(name)) {
                throw new SqlException(
                        SqlState.DUPLICATE_COLUMN,
                        "column \"" + name + "\" specified more than once");
            }
            SqlType type = outputs.get(i).type();
            if (type.kind().element().orElse(type.kind()).sqlName().equals("record")) {
                throw invalid("column \"" + name + "\" has pseudo-type record");
            }
            columns.add(new ColumnDescriptor(
                    i + 1,
                    name,
                    type.kind() == Kind.UNKNOWN ? SqlType.STRING : type,
                    true,
                    false,
                    Optional.empty()));
        }
        return columns;
    }

    /** Other views read the old columns, so the new query can only add some at the end. */
    private void replace(TableDescriptor old, Views.Defined query, List<ColumnDescriptor> columns) {
        List<Integer> kept = old.visibleOrdinals();
        if (columns.size() < kept.size()) {
            throw invalid("cannot drop columns from view");
        }
        for (int ordinal : kept) {
            ColumnDescriptor was = old.column(ordinal);
            ColumnDescriptor now = columns.get(ordinal);
            if (!was.name().equals(now.name())) {
                throw invalid("cannot change name of view column \"" + was.name() + "\" to \""
                        + now.name() + "\"");
            }
            if (!was.type().kind().equals(now.type().kind())) {
                throw invalid("cannot change data type of view column \"" + was.name() + "\" from "
                        + was.type().kind().standardName() + " to "
                        + now.type().kind().standardName());
            }
        }
        if (reads(query.definition(), old.id(), new TreeSet<>())) {
            throw new SqlException(
                    SqlState.INVALID_OBJECT_DEFINITION,
                    "infinite recursion detected in the definition of view \"" + old.name() + "\"");
        }
        TableDescriptor shape = NewObject.keyed(old.name(), columns);
        edit.change(old.toBuilder()
                .columns(shape.columns())
                .keyOrdinals(shape.keyOrdinals())
                .info(old.info().with(stored(query, old.databaseId())))
                .build());
    }

    private boolean reads(ViewDefinition view, long id, Set<Long> seen) {
        return view.sources().stream()
                .filter(source -> seen.add(source.id()))
                .anyMatch(source -> source.id() == id
                        || edit.catalog()
                                .table(source.id())
                                .flatMap(other -> other.info().view())
                                .filter(other -> reads(other, id, seen))
                                .isPresent());
    }

    private static SqlException invalid(String message) {
        return new SqlException(SqlState.INVALID_TABLE_DEFINITION, message);
    }
}
