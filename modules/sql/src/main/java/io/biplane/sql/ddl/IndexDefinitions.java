package io.biplane.sql.ddl;

import io.biplane.sql.ast.IndexOptions;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement.IndexColumn;
import io.biplane.sql.ast.Statement.IndexDefinition;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.catalog.ElementState;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.style.TextSettings;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Descriptors of indexes from their definitions. Pure. */
final class IndexDefinitions {
    private IndexDefinitions() {}

    /**
     * The key of an index or a primary key.
     *
     * @param table with the hidden columns that the key needs, public
     * @param columns begin with the shard, if there is one
     */
    record KeyColumns(TableDescriptor table, List<IndexDescriptor.Column> columns) {}

    /**
     * {@code table} with the index and its hidden columns, public; 42703, 42701, 42P07 or 0A000 if
     * it cannot be.
     */
    static TableDescriptor add(
            TableDescriptor table, IndexDefinition index, TextSettings settings) {
        KeyColumns key = key(table, index, settings);
        List<Integer> stored = new ArrayList<>();
        for (Name name : index.storing()) {
            stored.add(ordinal(table, name));
            ColumnRules.checkNotVirtual(table.column(stored.getLast()), "STORING", name.position());
        }
        String name = index.name().map(Name::text).orElseGet(() -> madeUp(table, index));
        checkNameFree(table, name, index.name().map(Name::position).orElse(index.position()));
        return key.table()
                .with(RowRegions.partitioned(
                        table,
                        new IndexDescriptor(
                                table.nextIndexId(),
                                name,
                                key.columns(),
                                stored,
                                index.isUnique(),
                                index.where()
                                        .map(where ->
                                                Binder.indexPredicateSql(where, table, settings)),
                                ElementState.PUBLIC,
                                index.options()),
                        table.regionOrdinal(),
                        index.position()));
    }

    static KeyColumns key(TableDescriptor before, IndexDefinition index, TextSettings settings) {
        TableDescriptor table = before;
        List<IndexDescriptor.Column> columns = new ArrayList<>();
        List<Integer> ordinals = new ArrayList<>();
        for (IndexColumn column : index.columns()) {
            if (column.expression().isPresent()) {
                table = HiddenKeyColumns.withExpression(
                        table, column.expression().get(), settings);
            }
            int ordinal = column.expression().isPresent()
                    ? table.columns().size() - 1
                    : ordinal(table, column.name());
            if (ordinals.contains(ordinal)) {
                throw new SqlException(
                        SqlState.DUPLICATE_COLUMN,
                        "index contains duplicate column \"" + column.name().text() + "\"",
                        column.name().position());
            }
            ordinals.add(ordinal);
            Kind kind = table.column(ordinal).type().kind();
            if (index.options().isInverted()
                    && ordinals.size() == index.columns().size()) {
                checkInverted(index, kind, column);
            } else {
                checkIndexable(kind, column.name());
            }
            columns.add(new IndexDescriptor.Column(ordinal, column.isDescending()));
        }
        int bucketCount = index.options().bucketCount();
        if (bucketCount > 0) {
            table = HiddenKeyColumns.withShard(table, ordinals, bucketCount, index.position());
            columns.addFirst(new IndexDescriptor.Column(
                    HiddenKeyColumns.shard(table, ordinals, bucketCount).orElseThrow(), false));
        }
        return new KeyColumns(table, columns);
    }

    /** Source: CockroachDB "Generalized Inverted Indexes" and "Trigram Indexes". */
    private static void checkInverted(IndexDefinition index, Kind kind, IndexColumn last) {
        if (index.isUnique()
                || !index.storing().isEmpty()
                || index.options().bucketCount() > 0
                || last.isDescending()) {
            throw SqlError.unsupported(
                            "UNIQUE, STORING, USING HASH or DESC in an inverted index",
                            "Leave it out.",
                            index.position())
                    .toException();
        }
        boolean fits = index.options().method() == IndexOptions.Method.TRIGRAM
                ? kind.category() == Kind.Category.STRING
                : kind.element().isPresent()
                        || kind.name().toLowerCase(Locale.ROOT).startsWith("json");
        if (!fits) {
            throw SqlError.of(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            "column " + last.name().text() + " of type " + kind.sqlName()
                                    + " is not allowed as the last column in an inverted index")
                    .at(last.name().position())
                    .hint("Index JSONB or an array, or text with gin_trgm_ops.")
                    .toException();
        }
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

    static int ordinal(TableDescriptor table, Name column) {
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
}
