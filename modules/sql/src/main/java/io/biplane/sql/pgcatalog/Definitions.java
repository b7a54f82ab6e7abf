package io.biplane.sql.pgcatalog;

import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Computed;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.SequenceNames;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.scalar.PostgresKeywords;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.types.registry.Types;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What is in the catalog, as PostgreSQL writes it. Source: {@code ruleutils.c},
 * {@code format_type.c}.
 */
final class Definitions {
    private Definitions() {}

    /**
     * The statement that makes an index.
     *
     * @param isPretty for people: without schema and superfluous parentheses
     */
    static String index(Relation relation, boolean isPretty) {
        Relation.Index index = relation.index().orElseThrow();
        TableDescriptor table = relation.table();
        StringBuilder text = new StringBuilder("CREATE ")
                .append(index.isUnique() ? "UNIQUE INDEX " : "INDEX ")
                .append(PostgresKeywords.quoted(relation.name()))
                .append(" ON ")
                .append(
                        isPretty && relation.schema().equals(Relations.PUBLIC)
                                ? ""
                                : EnumType.quoted(relation.schema()) + ".")
                .append(PostgresKeywords.quoted(table.name()))
                .append(index.isInverted() ? " USING gin (" : " USING btree (");
        List<String> key = new ArrayList<>();
        for (IndexDescriptor.Column column : index.key()) {
            key.add(columnName(table, column.ordinal()) + (column.isDescending() ? " DESC" : ""));
        }
        text.append(String.join(", ", key)).append(')').append(stored(table, index));
        index.predicate()
                .ifPresent(sql -> text.append(" WHERE ").append(isPretty ? sql : "(" + sql + ")"));
        return text.toString();
    }

    private static String stored(TableDescriptor table, Relation.Index index) {
        return index.stored().isEmpty()
                ? ""
                : " INCLUDE (" + columnNames(table, index.stored()) + ")";
    }

    /** The clause of CREATE TABLE that a constraint comes from. */
    static String constraint(Relation relation) {
        Relation.Index index = relation.index().orElseThrow();
        List<Integer> key =
                index.key().stream().map(IndexDescriptor.Column::ordinal).toList();
        return (index.isPrimary() ? "PRIMARY KEY (" : "UNIQUE (")
                + columnNames(relation.table(), key)
                + ")"
                + stored(relation.table(), index)
                + index.predicate()
                        .map(sql -> " WHERE (" + Unparser.bare(sql) + ")")
                        .orElse("");
    }

    private static String columnNames(TableDescriptor table, List<Integer> ordinals) {
        List<String> names = new ArrayList<>();
        ordinals.forEach(ordinal -> names.add(columnName(table, ordinal)));
        return String.join(", ", names);
    }

    static String columnName(TableDescriptor table, int ordinal) {
        ColumnDescriptor column = table.column(ordinal);
        String label = column.label(PostgresKeywords::quoted);
        return column.isIndexExpression() ? Unparser.indexElement(label) : label;
    }

    /** A column's DEFAULT; PostgreSQL tells the type of text. An identity column has none. */
    static Optional<String> defaultOf(TableDescriptor table, ColumnDescriptor column) {
        return column.defaultSql()
                .filter(sql -> !table.info().isIdentity(column.id()))
                .map(sql -> sql.matches("'([^']|'')*'")
                        ? sql + "::" + column.type().kind().standardName()
                        : SequenceNames.shown(sql));
    }

    /** As CockroachDB's {@code information_schema} has it, which TypeORM compares with a model. */
    static Optional<String> untypedDefaultOf(TableDescriptor table, ColumnDescriptor column) {
        return column.defaultSql()
                .filter(sql -> !table.info().isIdentity(column.id()))
                .map(sql -> sql.matches("current_(timestamp|date)")
                        ? sql + "()"
                        : SequenceNames.shown(sql));
    }

    /** What {@code pg_attrdef} holds: the DEFAULT, or the expression of a computed column. */
    static Optional<String> expressionOf(TableDescriptor table, ColumnDescriptor column) {
        return column.computed().map(Computed::sql).or(() -> defaultOf(table, column));
    }

    private static String pseudoType(long oid) {
        String name = Types.named("regtype").orElseThrow().format(oid);
        return name.equals(Long.toString(oid)) ? "???" : name;
    }

    /** A type by its id, with what {@link SqlType#modifier} made of its width. */
    static String type(long oid, long modifier) {
        return oid == 0
                ? "-"
                : Types.withOid((int) oid)
                        .map(kind -> kind.standardName((int) modifier))
                        .orElseGet(() -> pseudoType(oid));
    }
}
