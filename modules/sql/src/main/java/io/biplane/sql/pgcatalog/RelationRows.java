package io.biplane.sql.pgcatalog;

import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Constraints;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Rows about tables, their columns, indexes and constraints. */
final class RelationRows {
    /** {@code indoption} of a column that counts down. Source: {@code pg_index.h}. */
    private static final int DESCENDING_NULLS_FIRST = 3;

    private RelationRows() {}

    static void classes(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "oid",
                "relname",
                "relnamespace",
                "relowner",
                "relam",
                "relfilenode",
                "reltuples",
                "relhasindex",
                "relpersistence",
                "relkind",
                "relnatts",
                "relhasrules",
                "relispopulated",
                "relreplident",
                "relchecks",
                "relhastriggers",
                "relhaspkey");
        for (Relation relation : catalog.relations().all()) {
            boolean isView = kind(relation).equals("v");
            Constraints constraints =
                    relation.isIndex() ? Constraints.NONE : relation.table().constraints();
            out.row(
                    relation.oid(),
                    relation.name(),
                    relation.schemaOid(),
                    SqlRole.oidOf(relation.table().acl().owner()),
                    isView || kind(relation).equals("S")
                            ? 0
                            : relation.index()
                                    .map(index -> index.isInverted()
                                            ? ObjectIds.INVERTED
                                            : ObjectIds.PREFIX)
                                    .orElse(ObjectIds.HEAP),
                    isView ? 0 : relation.oid(),
                    relation.isIndex() ? 0.0 : -1.0,
                    !catalog.relations().indexesOf(relation).isEmpty(),
                    "p",
                    kind(relation),
                    columns(relation).size(),
                    isView,
                    true,
                    relation.isSystem() || !kind(relation).equals("r") ? "n" : "d",
                    constraints.checks().size(),
                    // psql looks for foreign keys only where there are triggers.
                    constraints.wasReferenced() || !constraints.foreignKeys().isEmpty(),
                    !relation.isSystem() && kind(relation).equals("r"));
        }
    }

    static String kind(Relation relation) {
        if (relation.isSystem()) {
            return CatalogTables.of(relation.table()).isView() ? "v" : "r";
        }
        ObjectType type = relation.table().info().type();
        return relation.isIndex()
                ? "i"
                : type == ObjectType.VIEW ? "v" : type == ObjectType.SEQUENCE ? "S" : "r";
    }

    /** A column as {@code pg_attribute} numbers it. */
    record Attribute(int number, ColumnDescriptor column) {}

    /** A table's user-defined columns, or an index's columns with numbers of their own. */
    static List<Attribute> columns(Relation relation) {
        List<Attribute> columns = new ArrayList<>();
        TableDescriptor table = relation.table();
        if (relation.isIndex()) {
            for (int ordinal : relation.index().orElseThrow().ordinals()) {
                columns.add(new Attribute(columns.size() + 1, table.column(ordinal)));
            }
        } else {
            for (int ordinal : declared(table)) {
                ColumnDescriptor column = table.column(ordinal);
                columns.add(new Attribute(column.id(), column));
            }
        }
        return columns;
    }

    private static List<Integer> declared(TableDescriptor table) {
        return IntStream.range(0, table.columns().size())
                .filter(ordinal -> {
                    ColumnDescriptor column = table.column(ordinal);
                    return column.isNamed()
                            && !table.isRowId(ordinal)
                            && !(column.isHidden()
                                    && column.isComputed()
                                    && column.name().startsWith("crdb_internal_"));
                })
                .boxed()
                .toList();
    }

    static void attributes(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "attrelid",
                "attname",
                "atttypid",
                "attstattarget",
                "attlen",
                "attnum",
                "attndims",
                "attcacheoff",
                "atttypmod",
                "attbyval",
                "attalign",
                "attstorage",
                "attnotnull",
                "atthasdef",
                "attislocal",
                "attcollation",
                "attgenerated",
                "attidentity",
                "attishidden");
        for (Relation relation : catalog.relations().all()) {
            for (Attribute attribute : columns(relation)) {
                ColumnDescriptor column = attribute.column();
                TypeFacts type = TypeFacts.of(column.type().kind());
                out.row(
                        relation.oid(),
                        column.name(),
                        type.oid(),
                        -1,
                        type.length(),
                        attribute.number(),
                        type.category().equals("A") ? 1 : 0,
                        -1,
                        column.type().modifier(),
                        type.isByValue(),
                        type.alignment(),
                        type.storage(),
                        !relation.isIndex() && !column.isNullable(),
                        !relation.isIndex()
                                && Definitions.expressionOf(relation.table(), column)
                                        .isPresent(),
                        true,
                        type.collation(),
                        relation.isIndex() || !column.isComputed()
                                ? ""
                                : column.isVirtual() ? "v" : "s",
                        relation.isIndex() || !relation.table().info().isIdentity(column.id())
                                ? ""
                                : relation.table().info().isAlwaysIdentity(column.id()) ? "a" : "d",
                        column.isHidden());
            }
        }
    }

    static void defaults(SystemCatalog catalog, RowWriter out) {
        out.columns("oid", "adrelid", "adnum", "adbin", "adsrc");
        for (TableDescriptor table :
                catalog.snapshot().tables(catalog.database().id())) {
            for (int ordinal : declared(table)) {
                ColumnDescriptor column = table.column(ordinal);
                Definitions.expressionOf(table, column)
                        .ifPresent(sql -> out.row(
                                ObjectIds.part(table.id(), column.id()),
                                ObjectIds.table(table.id()),
                                column.id(),
                                sql,
                                sql));
            }
        }
    }

    static void indexes(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "indexrelid",
                "indrelid",
                "indnatts",
                "indnkeyatts",
                "indisunique",
                "indisprimary",
                "indimmediate",
                "indisvalid",
                "indisready",
                "indislive",
                "indkey",
                "indcollation",
                "indclass",
                "indoption",
                "indexprs",
                "indpred");
        for (Relation relation : catalog.relations().all()) {
            if (relation.isIndex()) {
                Relation.Index index = relation.index().orElseThrow();
                List<Kind> kinds = index.key().stream()
                        .map(column ->
                                relation.table().column(column.ordinal()).type().kind())
                        .toList();
                out.row(
                        relation.oid(),
                        relation.tableOid(),
                        index.ordinals().size(),
                        index.key().size(),
                        index.isUnique(),
                        index.isPrimary(),
                        true,
                        index.isValid(),
                        true,
                        true,
                        numbers(relation.table(), index.ordinals()),
                        kinds.stream()
                                .map(kind -> TypeFacts.of(kind).collation())
                                .toList(),
                        kinds.stream().map(kind -> 0L).toList(),
                        index.key().stream().map(RelationRows::option).toList(),
                        text(Optional.of(String.join(", ", index.expressions()))
                                .filter(all -> !all.isEmpty())),
                        text(index.predicate()));
            }
        }
    }

    private static int option(IndexDescriptor.Column column) {
        return column.isDescending() ? DESCENDING_NULLS_FIRST : 0;
    }

    private static Object text(Optional<String> text) {
        return text.isPresent() ? text.get() : Null.NULL;
    }

    /** The columns' numbers in {@code pg_attribute}; 0 for an expression. */
    static List<Integer> numbers(TableDescriptor table, List<Integer> ordinals) {
        return ordinals.stream()
                .map(table::column)
                .map(column -> column.isIndexExpression() ? 0 : column.id())
                .toList();
    }

    static void tables(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "schemaname",
                "tablename",
                "tableowner",
                "hasindexes",
                "hasrules",
                "hastriggers",
                "rowsecurity");
        for (Relation relation : catalog.relations().all()) {
            if (kind(relation).equals("r")) {
                boolean hasIndexes = !catalog.relations().indexesOf(relation).isEmpty();
                out.row(
                        relation.schema(),
                        relation.name(),
                        relation.table().acl().owner(),
                        hasIndexes,
                        false,
                        false,
                        false);
            }
        }
    }

    static void indexNames(SystemCatalog catalog, RowWriter out) {
        out.columns("schemaname", "tablename", "indexname", "indexdef", "crdb_oid");
        for (Relation relation : catalog.relations().all()) {
            if (relation.isIndex()) {
                out.row(
                        relation.schema(),
                        relation.table().name(),
                        relation.name(),
                        Definitions.index(relation, false),
                        relation.oid());
            }
        }
    }

    static void views(SystemCatalog catalog, RowWriter out) {
        out.columns("schemaname", "viewname", "viewowner", "definition");
        for (Relation relation : catalog.relations().all()) {
            if (kind(relation).equals("v")) {
                out.row(
                        relation.schema(),
                        relation.name(),
                        relation.table().acl().owner(),
                        text(ObjectRows.viewText(relation)));
            }
        }
    }
}
