package io.biplane.sql.ddl;

import io.biplane.sql.ast.ConstraintDefinition;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Computed;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.style.TextSettings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Descriptors from CREATE TABLE. Pure. */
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
            columns.add(column(
                    definition,
                    columns.size() + 1,
                    create.primaryKey()
                            .map(ConstraintDefinition.PrimaryKey::columns)
                            .orElse(List.of()),
                    objects,
                    settings));
        }
        TableDescriptor table = create.primaryKey().isEmpty()
                ? keyless(create.name(), columns)
                : new TableDescriptor(0, 1, create.name().table(), columns, List.of());
        for (int i = 0; i < columns.size(); i++) {
            table = ColumnRules.withExpression(table, i, create.columns().get(i), settings);
        }
        table = ColumnFamilies.assigned(
                TableParameters.newColumn(table, create.parameters(), settings)
                        .map(table::withColumn)
                        .orElse(table));
        if (create.primaryKey().isPresent()) {
            Statement.IndexDefinition written = create.primaryKey().get().index();
            IndexDefinitions.KeyColumns key = IndexDefinitions.key(table, written, settings);
            table = key.table().toBuilder()
                    .key(key.columns(), written.options())
                    .primaryKeyName(written.name().map(Name::text).orElse(table.primaryKeyName()))
                    .build();
        }
        table = TableParameters.set(table, create.parameters(), settings);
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

    /** The descriptor of CREATE TABLE AS, whose query gives these columns. */
    static TableDescriptor describe(
            ObjectStatement.CreateTableAs create, List<ColumnDescriptor> given) {
        List<ColumnDescriptor> columns = new ArrayList<>(given);
        TableDescriptor plain = new TableDescriptor(0, 1, create.name().table(), given, List.of());
        for (ObjectStatement.CreateTableAs.Family family : create.families()) {
            for (Name member : family.columns()) {
                int at = IndexDefinitions.ordinal(plain, member);
                columns.set(
                        at, columns.get(at).withFamily(Optional.of(family.name().text())));
            }
        }
        if (create.key().isEmpty()) {
            return ColumnFamilies.assigned(keyless(create.name(), columns));
        }
        for (Name member : create.key().get().columns()) {
            int at = IndexDefinitions.ordinal(plain, member);
            columns.set(at, columns.get(at).withNullable(false));
        }
        Statement.IndexDefinition key = create.key().get().index();
        return ColumnFamilies.assigned(plain.toBuilder()
                .columns(columns)
                .key(
                        IndexDefinitions.key(plain, key, TextSettings.DEFAULT).columns(),
                        key.options())
                .build());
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

    /** The expression of a computed column is unchecked: see {@link ColumnRules#withExpression}. */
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
                        !definition.isNotNull() && !isKey && !objects.isNumbered(definition),
                        definition.isHidden(),
                        objects.serialDefault(definition))
                .withFamily(definition.family().map(family -> family.name().text()))
                .withComputed(definition
                        .generation()
                        .map(how -> new Computed(
                                how.isVirtual() ? Computed.Form.VIRTUAL : Computed.Form.STORED,
                                Unparser.unparse(how.expr()))));
        if (column.isVirtual() && column.family().isPresent()) {
            throw new SqlException(
                    SqlState.INVALID_TABLE_DEFINITION,
                    "virtual computed column \"" + name + "\" cannot be part of a family",
                    definition.name().position());
        }
        return ColumnRules.withOnUpdate(
                definition
                        .defaultValue()
                        .map(value ->
                                column.withDefault(Binder.defaultSql(value, column, settings)))
                        .orElse(column),
                definition.onUpdate(),
                settings);
    }

    private static int ordinal(List<ColumnDescriptor> columns, String name) {
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).name().equals(name)) {
                return i;
            }
        }
        return -1;
    }
}
