package io.biplane.sql.ddl;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement.IndexColumn;
import io.biplane.sql.ast.Statement.IndexDefinition;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.catalog.ElementState;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.IndexOptions;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.style.TextSettings;

import java.util.ArrayList;
import java.util.List;

/** Descriptors of indexes from their definitions and back. Pure. */
final class IndexDefinitions {
    private IndexDefinitions() {}

    /** {@code table} with the index, public; 42703, 42701, 42P07 or 0A000 if it cannot be. */
    static TableDescriptor add(
            TableDescriptor table, IndexDefinition index, TextSettings settings) {
        List<IndexDescriptor.Column> columns = new ArrayList<>();
        for (IndexColumn column : index.columns()) {
            int ordinal = ordinal(table, column.name());
            if (columns.stream().anyMatch(other -> other.ordinal() == ordinal)) {
                throw new SqlException(
                        SqlState.DUPLICATE_COLUMN,
                        "index contains duplicate column \"" + column.name().text() + "\"",
                        column.name().position());
            }
            checkIndexable(table.column(ordinal).type().kind(), column.name());
            columns.add(new IndexDescriptor.Column(ordinal, column.isDescending()));
        }
        List<Integer> stored = new ArrayList<>();
        for (Name name : index.storing()) {
            stored.add(ordinal(table, name));
        }
        String name = index.name().map(Name::text).orElseGet(() -> madeUp(table, index));
        checkNameFree(table, name, index.name().map(Name::position).orElse(index.position()));
        return table.with(new IndexDescriptor(
                table.nextIndexId(),
                name,
                columns,
                stored,
                index.isUnique(),
                index.where().map(where -> Binder.indexPredicateSql(where, table, settings)),
                ElementState.PUBLIC,
                IndexOptions.PLAIN));
    }

    /** Fails with 42P07 if an index of the table has the name. */
    static void checkNameFree(TableDescriptor table, String name, int position) {
        if (table.index(name).isPresent() || name.equals(table.primaryKeyName())) {
            throw new SqlException(
                    SqlState.DUPLICATE_TABLE,
                    "index with name \"" + name + "\" already exists",
                    position);
        }
    }

    private static int ordinal(TableDescriptor table, Name column) {
        return table.ordinal(column.text())
                .orElseThrow(() -> new SqlException(
                        SqlState.UNDEFINED_COLUMN,
                        "column \"" + column.text() + "\" does not exist",
                        column.position()));
    }

    /** 0A000 for a column whose values cannot stand in keys. */
    static void checkIndexable(Kind kind, Name column) {
        if (!kind.isIndexable()) {
            throw SqlError.of(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            "column " + column.text() + " is of type " + kind.sqlName()
                                    + " and thus is not indexable")
                    .at(column.position())
                    .hint("Index a column of another type that holds what is searched for.")
                    .toException();
        }
    }

    /** {@code t_a_b_idx}, or {@code t_a_key} if it is unique. Source: CockroachDB. */
    private static String madeUp(TableDescriptor table, IndexDefinition index) {
        StringBuilder name = new StringBuilder(table.name());
        index.columns().forEach(column -> name.append('_').append(column.name().text()));
        name.append(index.isUnique() ? "_key" : "_idx");
        String first = name.toString();
        for (int number = 1; table.index(name.toString()).isPresent(); number++) {
            name.replace(0, name.length(), first + number);
        }
        return name.toString();
    }

    /** The line of SHOW CREATE TABLE. */
    static String text(TableDescriptor table, IndexDescriptor index) {
        List<String> columns = new ArrayList<>();
        index.columns()
                .forEach(column ->
                        columns.add(Unparser.name(table.column(column.ordinal()).name())
                                + (column.isDescending() ? " DESC" : " ASC")));
        List<String> stored = new ArrayList<>();
        index.stored()
                .forEach(ordinal ->
                        stored.add(Unparser.name(table.column(ordinal).name())));
        return (index.isUnique() ? "UNIQUE INDEX " : "INDEX ") + Unparser.name(index.name())
                + " (" + String.join(", ", columns) + ")"
                + (stored.isEmpty() ? "" : " STORING (" + String.join(", ", stored) + ")")
                + index.predicateSql().map(sql -> " WHERE " + sql).orElse("");
    }
}
