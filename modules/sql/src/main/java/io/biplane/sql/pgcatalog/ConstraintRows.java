package io.biplane.sql.pgcatalog;

import io.biplane.sql.ast.ConstraintDefinition.Action;
import io.biplane.sql.catalog.Constraint;
import io.biplane.sql.catalog.Reference;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.pgcatalog.ListedConstraint.Type;
import io.biplane.sql.types.Null;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The rows of {@code pg_constraint} and of the views on constraints in {@code information_schema}.
 */
@NullMarked
final class ConstraintRows {
    private ConstraintRows() {}

    static void constraints(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "oid",
                "conname",
                "connamespace",
                "contype",
                "convalidated",
                "conrelid",
                "conindid",
                "confrelid",
                "confupdtype",
                "confdeltype",
                "confmatchtype",
                "conislocal",
                "connoinherit",
                "conkey",
                "confkey",
                "conbin",
                "consrc",
                "condef");
        for (ListedConstraint one : catalog.constraints().values()) {
            Optional<Constraint.ForeignKey> key = one.reference().map(Reference::key);
            out.row(
                    one.oid(),
                    one.name(),
                    Relations.schemaOid(one.schema()),
                    one.type().name().substring(0, 1).toLowerCase(Locale.ROOT),
                    one.isValidated(),
                    ObjectIds.table(one.table().id()),
                    one.indexOid(),
                    key.map(to -> ObjectIds.table(to.tableId())).orElse(0L),
                    key.map(to -> letter(to.onUpdate())).orElse(" "),
                    key.map(to -> letter(to.onDelete())).orElse(" "),
                    key.map(to -> to.isMatchFull() ? "f" : "s").orElse(" "),
                    true,
                    one.type() != Type.CHECK,
                    one.ordinals().isEmpty()
                            ? Null.NULL
                            : RelationRows.numbers(one.table(), one.ordinals()),
                    key.<Object>map(Constraint.ForeignKey::referencedIds).orElse(Null.NULL),
                    one.check().<Object>map(sql -> sql).orElse(Null.NULL),
                    one.check().<Object>map(sql -> "(" + sql + ")").orElse(Null.NULL),
                    one.definition());
        }
    }

    private static String letter(Action action) {
        return switch (action) {
            case NO_ACTION -> "a";
            case RESTRICT -> "r";
            case CASCADE -> "c";
            case SET_NULL -> "n";
            case SET_DEFAULT -> "d";
        };
    }

    /** A column that cannot be NULL counts as a check. */
    private interface NotNull {
        void row(Relation table, String constraint, String column);
    }

    private static void notNulls(SystemCatalog catalog, NotNull out) {
        for (Relation relation : catalog.relations().all()) {
            if (!relation.isSystem() && RelationRows.kind(relation).equals("r")) {
                for (RelationRows.Attribute attribute : RelationRows.columns(relation)) {
                    if (!attribute.column().isNullable()) {
                        String name = relation.schemaOid() + "_" + relation.oid() + "_"
                                + attribute.number() + "_not_null";
                        out.row(relation, name, attribute.column().name());
                    }
                }
            }
        }
    }

    static void tableConstraints(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "constraint_catalog",
                "constraint_schema",
                "constraint_name",
                "table_catalog",
                "table_schema",
                "table_name",
                "constraint_type",
                "is_deferrable",
                "initially_deferred",
                "enforced",
                "nulls_distinct");
        String database = catalog.database().name();
        for (ListedConstraint one : catalog.constraints().values()) {
            out.row(
                    database,
                    one.schema(),
                    one.name(),
                    database,
                    one.schema(),
                    one.table().name(),
                    one.type().text(),
                    "NO",
                    "NO",
                    "YES",
                    one.type() == Type.UNIQUE ? "YES" : Null.NULL);
        }
        notNulls(
                catalog,
                (table, name, column) -> out.row(
                        database,
                        table.schema(),
                        name,
                        database,
                        table.schema(),
                        table.name(),
                        "CHECK",
                        "NO",
                        "NO",
                        "YES",
                        Null.NULL));
    }

    static void checks(SystemCatalog catalog, RowWriter out) {
        out.columns("constraint_catalog", "constraint_schema", "constraint_name", "check_clause");
        String database = catalog.database().name();
        for (ListedConstraint one : catalog.constraints().values()) {
            one.check()
                    .ifPresent(sql -> out.row(database, one.schema(), one.name(), "(" + sql + ")"));
        }
        notNulls(
                catalog,
                (table, name, column) ->
                        out.row(database, table.schema(), name, column + " IS NOT NULL"));
    }

    static void keyColumns(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "constraint_catalog",
                "constraint_schema",
                "constraint_name",
                "table_catalog",
                "table_schema",
                "table_name",
                "column_name",
                "ordinal_position",
                "position_in_unique_constraint");
        String database = catalog.database().name();
        for (ListedConstraint one : catalog.constraints().values()) {
            for (int i = 0; one.type() != Type.CHECK && i < one.ordinals().size(); i++) {
                out.row(
                        database,
                        one.schema(),
                        one.name(),
                        database,
                        one.schema(),
                        one.table().name(),
                        one.table().column(one.ordinals().get(i)).name(),
                        i + 1,
                        one.reference().isPresent()
                                ? positionInKey(one.reference().get(), i)
                                : Null.NULL);
            }
        }
    }

    private static int positionInKey(Reference reference, int column) {
        List<Integer> key = reference.isToPrimaryKey()
                ? reference.parent().declaredKey()
                : reference.uniqueIndex().orElseThrow().declaredOrdinals();
        // An implicit region comes first.
        return key.indexOf(reference.parentOrdinals().get(column))
                + 1
                + reference.parentOrdinals().size()
                - key.size();
    }

    /** For a foreign key, the columns that it references. */
    static void columnUsage(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "constraint_catalog",
                "constraint_schema",
                "constraint_name",
                "table_catalog",
                "table_schema",
                "table_name",
                "column_name");
        String database = catalog.database().name();
        for (ListedConstraint one : catalog.constraints().values()) {
            TableDescriptor table = used(one);
            for (int ordinal :
                    one.reference().map(Reference::parentOrdinals).orElse(one.ordinals())) {
                out.row(
                        database,
                        one.schema(),
                        one.name(),
                        database,
                        ListedConstraint.schemaOf(table),
                        table.name(),
                        table.column(ordinal).name());
            }
        }
    }

    static void tableUsage(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "constraint_catalog",
                "constraint_schema",
                "constraint_name",
                "table_catalog",
                "table_schema",
                "table_name");
        String database = catalog.database().name();
        for (ListedConstraint one : catalog.constraints().values()) {
            if (one.type() != Type.CHECK) {
                out.row(
                        database,
                        one.schema(),
                        one.name(),
                        database,
                        ListedConstraint.schemaOf(used(one)),
                        used(one).name());
            }
        }
    }

    private static TableDescriptor used(ListedConstraint constraint) {
        return constraint.reference().map(Reference::parent).orElse(constraint.table());
    }

    static void referential(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "constraint_catalog",
                "constraint_schema",
                "constraint_name",
                "unique_constraint_catalog",
                "unique_constraint_schema",
                "unique_constraint_name",
                "match_option",
                "update_rule",
                "delete_rule");
        String database = catalog.database().name();
        for (ListedConstraint one : catalog.constraints().values()) {
            one.reference()
                    .ifPresent(to -> out.row(
                            database,
                            one.schema(),
                            one.name(),
                            database,
                            ListedConstraint.schemaOf(to.parent()),
                            to.uniqueName(),
                            to.key().isMatchFull() ? "FULL" : "NONE",
                            to.key().onUpdate().text(),
                            to.key().onDelete().text()));
        }
    }
}
