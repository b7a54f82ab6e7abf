package io.biplane.sql.pgcatalog;

import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.privilege.Acl;
import io.biplane.sql.privilege.PrivilegeSet;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;

import java.util.Collections;
import java.util.List;

/**
 * Rows of {@code information_schema}: the standard's view of the same things. Source: PostgreSQL 15
 * manual ch. 37.
 */
final class InformationRows {
    private static final String YES = "YES";
    private static final String NO = "NO";

    /** Of UTF-8. */
    private static final int CHARACTER_BYTES_MAX = 4;

    /** What who owns a table may do. */
    private static final List<String> PRIVILEGES =
            List.of("INSERT", "SELECT", "UPDATE", "DELETE", "TRUNCATE", "REFERENCES", "TRIGGER");

    private InformationRows() {}

    private static String database(SystemCatalog catalog) {
        return catalog.database().name();
    }

    static void catalogName(SystemCatalog catalog, RowWriter out) {
        out.columns("catalog_name").row(database(catalog));
    }

    static void schemata(SystemCatalog catalog, RowWriter out) {
        out.columns("catalog_name", "schema_name", "schema_owner");
        ServerRows.schemas()
                .forEach(name -> out.row(
                        database(catalog),
                        name,
                        PrivilegeFunctions.ofSchema(catalog, name).owner()));
    }

    static void tables(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "table_catalog",
                "table_schema",
                "table_name",
                "table_type",
                "is_insertable_into",
                "is_typed");
        for (Relation relation : catalog.relations().all()) {
            if (!relation.isIndex()) {
                boolean isView = RelationRows.kind(relation).equals("v");
                out.row(
                        database(catalog),
                        relation.schema(),
                        relation.name(),
                        isView ? "VIEW" : "BASE TABLE",
                        relation.isSystem() ? NO : YES,
                        NO);
            }
        }
    }

    static void columns(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "table_catalog",
                "table_schema",
                "table_name",
                "column_name",
                "ordinal_position",
                "column_default",
                "is_nullable",
                "data_type",
                "character_maximum_length",
                "character_octet_length",
                "numeric_precision",
                "numeric_precision_radix",
                "numeric_scale",
                "datetime_precision",
                "collation_catalog",
                "collation_schema",
                "collation_name",
                "udt_catalog",
                "udt_schema",
                "udt_name",
                "dtd_identifier",
                "is_self_referencing",
                "is_identity",
                "identity_cycle",
                "is_generated",
                "is_updatable");
        for (Relation relation : catalog.relations().all()) {
            if (!relation.isIndex()) {
                for (RelationRows.Attribute attribute : RelationRows.columns(relation)) {
                    column(catalog, relation, attribute, out);
                }
            }
        }
    }

    private static void column(
            SystemCatalog catalog,
            Relation relation,
            RelationRows.Attribute attribute,
            RowWriter out) {
        ColumnDescriptor column = attribute.column();
        SqlType type = column.type();
        TypeFacts facts = TypeFacts.of(type.kind());
        boolean isText = facts.textBytes() != Null.NULL;
        boolean isDecimal = facts.radix().equals(10L);
        // Only NAME has a collation of its own.
        boolean hasCollation =
                facts.collation() != 0 && facts.collation() != ObjectIds.DEFAULT_COLLATION;
        out.row(
                database(catalog),
                relation.schema(),
                relation.name(),
                column.name(),
                attribute.number(),
                column.defaultSql().isPresent() ? Definitions.defaultOf(column) : Null.NULL,
                column.isNullable() ? YES : NO,
                facts.element() != 0 && facts.category().equals("A")
                        ? "ARRAY"
                        : type.kind().standardName(),
                isText && type.width() > 0 ? type.width() : Null.NULL,
                isText && type.width() > 0 ? type.width() * CHARACTER_BYTES_MAX : facts.textBytes(),
                isDecimal && type.width() > 0 ? type.width() : facts.precision(),
                facts.radix(),
                isDecimal && type.width() > 0 ? type.scale() : facts.scale(),
                facts.timePrecision() != Null.NULL && type.width() > 0
                        ? (Object) (long) type.modifier()
                        : facts.timePrecision(),
                hasCollation ? database(catalog) : Null.NULL,
                hasCollation ? CatalogTables.CATALOG_SCHEMA : Null.NULL,
                hasCollation ? "C" : Null.NULL,
                database(catalog),
                CatalogTables.CATALOG_SCHEMA,
                facts.name(),
                Integer.toString(attribute.number()),
                NO,
                NO,
                NO,
                "NEVER",
                relation.isSystem() ? NO : YES);
    }

    static void views(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "table_catalog",
                "table_schema",
                "table_name",
                "check_option",
                "is_updatable",
                "is_insertable_into");
        for (Relation relation : catalog.relations().all()) {
            if (RelationRows.kind(relation).equals("v")) {
                out.row(database(catalog), relation.schema(), relation.name(), "NONE", NO, NO);
            }
        }
    }

    /** {@code table_privileges} and {@code role_table_grants}: what the owner has. */
    static void privileges(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "grantor",
                "grantee",
                "table_catalog",
                "table_schema",
                "table_name",
                "privilege_type",
                "is_grantable",
                "with_hierarchy");
        for (Relation relation : catalog.relations().all()) {
            if (!relation.isSystem() && !relation.isIndex()) {
                Acl acl = relation.table().acl();
                acl.with(Collections.singletonMap(acl.owner(), PrivilegeSet.EVERYTHING))
                        .grants()
                        .forEach((grantee, held) -> PRIVILEGES.stream()
                                .filter(held::has)
                                .forEach(privilege -> out.row(
                                        acl.owner(),
                                        grantee,
                                        database(catalog),
                                        relation.schema(),
                                        relation.name(),
                                        privilege,
                                        held.mayGrant(privilege) ? YES : NO,
                                        privilege.equals("SELECT") ? YES : NO)));
            }
        }
    }

    static void enabledRoles(SystemCatalog catalog, RowWriter out) {
        out.columns("role_name");
        catalog.role(catalog.facts().user()).ifPresent(own -> {
            out.row(own.name());
            own.roles().forEach(out::row);
        });
    }

    static void applicableRoles(SystemCatalog catalog, RowWriter out) {
        out.columns("grantee", "role_name", "is_grantable");
        catalog.role(catalog.facts().user())
                .ifPresent(own -> own.roles()
                        .forEach(group -> out.row(
                                own.name(), group, own.name().equals(Roles.ROOT) ? YES : NO)));
    }

    static void characterSets(SystemCatalog catalog, RowWriter out) {
        out.columns(
                        "character_set_name",
                        "character_repertoire",
                        "form_of_use",
                        "default_collate_catalog",
                        "default_collate_schema",
                        "default_collate_name")
                .row(
                        "UTF8",
                        "UCS",
                        "UTF8",
                        database(catalog),
                        CatalogTables.CATALOG_SCHEMA,
                        "ucs_basic");
    }
}
