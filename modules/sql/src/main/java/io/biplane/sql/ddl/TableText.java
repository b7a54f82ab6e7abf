package io.biplane.sql.ddl;

import io.biplane.sql.ast.ConstraintDefinition;
import io.biplane.sql.ast.IndexOptions;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Constraint;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.Reference;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.parse.Unparser;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** SHOW CREATE of a table, in CockroachDB's layout. Source: CockroachDB "SHOW CREATE". */
@NullMarked
final class TableText {
    private TableText() {}

    /** @param isInline which of the CHECK and foreign key constraints to print */
    static String create(
            CatalogSnapshot catalog, TableDescriptor table, Predicate<Constraint> isInline) {
        List<String> elements = new ArrayList<>();
        table.columns().stream()
                .filter(ColumnDescriptor::isNamed)
                .forEach(column -> elements.add(column(catalog, table, column)));
        IndexDescriptor primary = table.primaryIndex();
        elements.add("CONSTRAINT " + Unparser.name(primary.name()) + " PRIMARY KEY "
                + key(table, primary) + Unparser.sharding(primary.options()));
        table.constraints().foreignKeys().stream()
                .filter(isInline)
                .forEach(key -> elements.add(constraint(catalog, table, key)));
        table.indexes().stream()
                .filter(IndexDescriptor::isReadable)
                .forEach(index -> elements.add(index(table, index)));
        elements.addAll(ColumnFamilies.text(table));
        table.constraints().checks().stream()
                .filter(isInline)
                .forEach(check -> elements.add(constraint(catalog, table, check)));
        return "CREATE TABLE " + ObjectListing.name(table) + " (\n\t"
                + String.join(",\n\t", elements) + "\n)"
                + (table.parameters().isEmpty()
                        ? ""
                        : table.parameters().entrySet().stream()
                                .map(one -> one.getKey() + " = " + one.getValue())
                                .collect(Collectors.joining(", ", " WITH (", ")")))
                + Localities.text(catalog, table)
                        .map(text -> " LOCALITY " + text)
                        .orElse("");
    }

    private static String column(
            CatalogSnapshot catalog, TableDescriptor table, ColumnDescriptor column) {
        return Unparser.name(column.name()) + " " + column.type()
                + (column.isHidden() ? " NOT VISIBLE" : "")
                + (column.isNullable() ? " NULL" : " NOT NULL")
                + ObjectListing.source(table, column, catalog)
                + column.onUpdateSql().map(sql -> " ON UPDATE " + sql).orElse("")
                + column.computed()
                        .map(how -> " AS (" + Unparser.bare(how.sql()) + ") " + how.form())
                        .orElse("");
    }

    private static String index(TableDescriptor table, IndexDescriptor index) {
        return Unparser.indexWords(index.isUnique(), index.options()) + " "
                + Unparser.name(index.name()) + " " + key(table, index)
                + (index.options().bucketCount() > 0 ? " USING HASH" : "")
                + (index.stored().isEmpty() ? "" : " STORING " + names(table, index.stored()))
                + Unparser.bucketCount(index.options())
                + index.predicateSql()
                        .map(sql -> " WHERE " + Unparser.bare(sql))
                        .orElse("")
                + (index.options().isHidden() ? " NOT VISIBLE" : "");
    }

    private static String key(TableDescriptor table, IndexDescriptor index) {
        List<String> columns = new ArrayList<>();
        for (IndexDescriptor.Column column : index.declared()) {
            String direction = column.isDescending() ? " DESC" : " ASC";
            columns.add(element(table.column(column.ordinal()))
                    + switch (columns.size() + 1 < index.declared().size()
                            ? IndexOptions.Method.FORWARD
                            : index.options().method()) {
                        case FORWARD -> direction;
                        case INVERTED -> "";
                        case TRIGRAM -> " gin_trgm_ops";
                    });
        }
        return "(" + String.join(", ", columns) + ")";
    }

    /** A key column, or its expression. */
    static String element(ColumnDescriptor column) {
        return column.isIndexExpression()
                ? Unparser.indexElement(column.computed().orElseThrow().sql())
                : Unparser.name(column.name());
    }

    static String constraint(
            CatalogSnapshot catalog, TableDescriptor table, Constraint constraint) {
        return "CONSTRAINT " + Unparser.name(constraint.name()) + " "
                + switch (constraint) {
                    case Constraint.Check check -> "CHECK (" + Unparser.bare(check.sql()) + ")";
                    case Constraint.ForeignKey key -> foreignKey(Reference.of(catalog, table, key));
                }
                + (constraint.isValidated() ? "" : " NOT VALID");
    }

    private static String foreignKey(Reference reference) {
        Constraint.ForeignKey key = reference.key();
        return "FOREIGN KEY " + names(reference.child(), reference.childOrdinals()) + " REFERENCES "
                + ObjectListing.name(reference.parent())
                + names(reference.parent(), reference.parentOrdinals())
                + (key.isMatchFull() ? " MATCH FULL" : "") + action("DELETE", key.onDelete())
                + action("UPDATE", key.onUpdate());
    }

    private static String action(String event, ConstraintDefinition.Action action) {
        return action == ConstraintDefinition.Action.NO_ACTION
                ? ""
                : " ON " + event + " " + action.text();
    }

    private static String names(TableDescriptor table, List<Integer> ordinals) {
        return ordinals.stream()
                .map(ordinal -> Unparser.name(table.column(ordinal).name()))
                .collect(Collectors.joining(", ", "(", ")"));
    }
}
