package io.biplane.sql.ddl;

import io.biplane.sql.ast.ConstraintDefinition;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.pgcatalog.ConstraintText;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.style.TextSettings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Descriptors from CREATE TABLE and back. Pure. */
final class TableDefinitions {
    /** Source: PostgreSQL's limit. */
    private static final int COLUMNS_MAX = 1_600;
    /** Name of the key column of tables without a key. Source: CockroachDB. */
    private static final String ROW_ID = "rowid";

    private TableDefinitions() {}

    /**
     * The descriptor of the table that {@code create} describes, without its foreign keys; 42701,
     * 42703, 42804 and so on if it cannot be.
     */
    static TableDescriptor describe(
            Statement.CreateTable create, ColumnObjects objects, TextSettings settings) {
        List<ColumnDescriptor> columns = new ArrayList<>();
        checkColumnCount(create.columns().size(), create.name().position());
        for (Statement.ColumnDefinition definition : create.columns()) {
            if (ordinal(columns, definition.name().text()) >= 0) {
                throw new SqlException(
                        SqlState.DUPLICATE_COLUMN,
                        "duplicate column name: \"" + definition.name().text() + "\"",
                        definition.name().position());
            }
            columns.add(
                    column(definition, columns.size() + 1, create.primaryKey(), objects, settings));
        }
        List<Integer> keyOrdinals = keyOrdinals(create, columns);
        TableDescriptor table = keyOrdinals.isEmpty()
                ? keyless(create.name(), columns)
                : new TableDescriptor(0, 1, create.name().table(), columns, keyOrdinals);
        for (ConstraintDefinition constraint : create.constraints()) {
            if (constraint instanceof ConstraintDefinition.PrimaryKey key
                    && key.name().isPresent()) {
                table = table.toBuilder()
                        .primaryKeyName(key.name().get().text())
                        .build();
            }
        }
        for (Statement.IndexDefinition index : create.indexes()) {
            table = IndexDefinitions.add(table, index, settings);
        }
        for (ConstraintDefinition constraint : create.constraints()) {
            if (constraint instanceof ConstraintDefinition.Check check) {
                table = ConstraintDefinitions.check(table, check, true, settings)
                        .table();
            }
        }
        return table;
    }

    /** A table with these columns and a hidden key. */
    static TableDescriptor keyless(Query.TableName name, List<ColumnDescriptor> visible) {
        List<ColumnDescriptor> columns = new ArrayList<>(visible);
        columns.add(new ColumnDescriptor(
                columns.size() + 1,
                ordinal(columns, ROW_ID) < 0 ? ROW_ID : ROW_ID + "_1",
                SqlType.INT8,
                false,
                true,
                Optional.of("unique_rowid()")));
        return new TableDescriptor(0, 1, name.table(), columns, List.of(visible.size()));
    }

    static void checkColumnCount(int count, int position) {
        if (count > COLUMNS_MAX) {
            throw new SqlException(
                    SqlState.TOO_MANY_COLUMNS,
                    "tables can have at most " + COLUMNS_MAX + " columns",
                    position);
        }
    }

    static ColumnDescriptor column(
            Statement.ColumnDefinition definition,
            int id,
            List<Name> primaryKey,
            ColumnObjects objects,
            TextSettings settings) {
        String name = definition.name().text();
        boolean isKey = primaryKey.stream().anyMatch(key -> key.text().equals(name));
        ColumnDescriptor column = new ColumnDescriptor(
                id,
                name,
                objects.type(definition),
                !definition.isNotNull() && !isKey && !ColumnObjects.hasSequence(definition),
                false,
                Optional.empty());
        return definition
                .defaultValue()
                .map(value -> column.withDefault(Binder.defaultSql(value, column, settings)))
                .orElse(column);
    }

    private static List<Integer> keyOrdinals(
            Statement.CreateTable create, List<ColumnDescriptor> columns) {
        List<Integer> ordinals = new ArrayList<>();
        for (Name key : create.primaryKey()) {
            int ordinal = ordinal(columns, key.text());
            if (ordinal < 0) {
                throw new SqlException(
                        SqlState.UNDEFINED_COLUMN,
                        "column \"" + key.text() + "\" does not exist",
                        key.position());
            }
            IndexDefinitions.checkIndexable(columns.get(ordinal).type().kind(), key);
            if (ordinals.contains(ordinal)) {
                throw new SqlException(
                        SqlState.DUPLICATE_COLUMN,
                        "index \"" + create.name().table() + "_pkey\" contains duplicate column \""
                                + key.text() + "\"",
                        key.position());
            }
            ordinals.add(ordinal);
        }
        return ordinals;
    }

    private static int ordinal(List<ColumnDescriptor> columns, String name) {
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).name().equals(name)) {
                return i;
            }
        }
        return -1;
    }

    /** Text that creates the same table, in CockroachDB's layout. */
    static String createStatement(CatalogSnapshot catalog, TableDescriptor table) {
        StringBuilder text = new StringBuilder("CREATE TABLE ");
        text.append(ObjectListing.name(table)).append(" (\n");
        for (ColumnDescriptor column : table.columns()) {
            if (column.isPublic() && !column.isHidden()) {
                text.append("\t")
                        .append(columnText(column))
                        .append(ObjectListing.source(table, column, catalog))
                        .append(",\n");
            }
        }
        List<String> keys = new ArrayList<>();
        table.keyOrdinals().forEach(o -> keys.add(Unparser.name(table.column(o).name()) + " ASC"));
        List<String> rest = new ArrayList<>();
        if (!table.column(table.keyOrdinals().get(0)).isHidden()) {
            rest.add("CONSTRAINT " + Unparser.name(table.primaryKeyName()) + " PRIMARY KEY ("
                    + String.join(", ", keys) + ")");
        }
        table.indexes().stream()
                .filter(IndexDescriptor::isReadable)
                .forEach(index -> rest.add(IndexDefinitions.text(table, index)));
        table.constraints()
                .all()
                .forEach(one -> rest.add("CONSTRAINT " + Unparser.name(one.name()) + " "
                        + ConstraintText.of(catalog, table, one, Unparser::name)));
        if (rest.isEmpty()) {
            int comma = text.lastIndexOf(",\n");
            return (comma < 0 ? text : text.replace(comma, comma + 1, ""))
                    .append(")")
                    .toString();
        }
        return text.append("\t")
                .append(String.join(",\n\t", rest))
                .append("\n)")
                .toString();
    }

    private static String columnText(ColumnDescriptor column) {
        return Unparser.name(column.name()) + " " + column.type()
                + (column.isNullable() ? " NULL" : " NOT NULL");
    }
}
