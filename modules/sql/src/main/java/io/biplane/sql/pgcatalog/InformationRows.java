package io.biplane.sql.pgcatalog;

import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Comments;
import io.biplane.sql.catalog.Computed;
import io.biplane.sql.catalog.ObjectInfo;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.SequenceDefinition;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.privilege.Acl;
import io.biplane.sql.privilege.PrivilegeSet;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
        out.columns("catalog_name", "schema_name", "schema_owner", "crdb_is_user_defined");
        catalog.schemas()
                .forEach(name -> out.row(
                        database(catalog),
                        name,
                        PrivilegeFunctions.ofSchema(catalog, name).owner(),
                        CatalogTables.isSchema(name) || name.equals(Relations.PUBLIC) ? NO : YES));
    }

    static void tables(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "table_catalog",
                "table_schema",
                "table_name",
                "table_type",
                "is_insertable_into",
                "is_typed",
                "version");
        for (Relation relation : catalog.relations().all()) {
            if (!relation.isIndex() && !RelationRows.kind(relation).equals("S")) {
                boolean isView = RelationRows.kind(relation).equals("v");
                out.row(
                        database(catalog),
                        relation.schema(),
                        relation.name(),
                        isView ? "VIEW" : "BASE TABLE",
                        relation.isSystem() || relation.table().info().view().isPresent()
                                ? NO
                                : YES,
                        NO,
                        relation.table().version());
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
                "generation_expression",
                "is_updatable",
                "identity_generation",
                "identity_start",
                "identity_increment",
                "identity_maximum",
                "identity_minimum",
                "column_comment",
                "is_hidden",
                "crdb_sql_type");
        for (Relation relation : catalog.relations().all()) {
            if (!relation.isIndex() && !RelationRows.kind(relation).equals("S")) {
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
        ObjectInfo info = relation.table().info();
        Optional<SequenceDefinition> identity = info.isIdentity(column.id())
                ? ObjectLinks.ownedBy(catalog.snapshot(), relation.table(), column.id()).stream()
                        .findFirst()
                        .flatMap(sequence -> sequence.info().sequence())
                : Optional.empty();
        // Only NAME has a collation of its own.
        boolean hasCollation =
                facts.collation() != 0 && facts.collation() != ObjectIds.DEFAULT_COLLATION;
        out.row(
                database(catalog),
                relation.schema(),
                relation.name(),
                column.name(),
                attribute.number(),
                Definitions.untypedDefaultOf(relation.table(), column)
                        .<Object>map(sql -> sql)
                        .orElse(Null.NULL),
                column.isNullable() ? YES : NO,
                facts.element() != 0 && facts.category().equals("A")
                        ? "ARRAY"
                        : type.kind().isUserDefined()
                                ? "USER-DEFINED"
                                : type.kind().standardName(),
                facts.characters(type.modifier()),
                isText && type.width() > 0 ? type.width() * CHARACTER_BYTES_MAX : facts.textBytes(),
                facts.precision(type.modifier()),
                facts.radix(),
                facts.scale(type.modifier()),
                facts.timePrecision(type.modifier()),
                hasCollation ? database(catalog) : Null.NULL,
                hasCollation ? CatalogTables.CATALOG_SCHEMA : Null.NULL,
                hasCollation ? "C" : Null.NULL,
                database(catalog),
                facts.schema(),
                facts.name(),
                Integer.toString(attribute.number()),
                NO,
                identity.isPresent() ? YES : NO,
                identity.filter(SequenceDefinition::isCycle).isPresent() ? YES : NO,
                column.isComputed() ? "ALWAYS" : "NEVER",
                text(column.computed().map(Computed::sql)),
                relation.isSystem() || info.view().isPresent() ? NO : YES,
                text(identity.map(
                        any -> info.isAlwaysIdentity(column.id()) ? "ALWAYS" : "BY DEFAULT")),
                text(identity.map(SequenceDefinition::start)),
                text(identity.map(SequenceDefinition::increment)),
                text(identity.map(SequenceDefinition::max)),
                text(identity.map(SequenceDefinition::min)),
                text(info.comments().on(Comments.column(column.id()))),
                column.isHidden() ? YES : NO,
                type.toString());
    }

    /** {@code statistics}: the columns of each index. Source: CockroachDB "information_schema". */
    static void indexColumns(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "table_catalog",
                "table_schema",
                "table_name",
                "non_unique",
                "index_schema",
                "index_name",
                "seq_in_index",
                "column_name",
                "direction",
                "storing",
                "implicit");
        for (Relation relation : catalog.relations().all()) {
            relation.index().ifPresent(index -> indexColumns(catalog, relation, index, out));
        }
    }

    /** The primary index stores all other columns, and the others hold the primary key. */
    private static void indexColumns(
            SystemCatalog catalog, Relation relation, Relation.Index index, RowWriter out) {
        TableDescriptor table = relation.table();
        List<Integer> ordinals = Stream.concat(
                        index.ordinals().stream(),
                        (index.isPrimary() ? table.visibleOrdinals() : table.keyOrdinals())
                                .stream())
                .distinct()
                .toList();
        for (int i = 0; i < ordinals.size(); i++) {
            boolean isKey = i < index.key().size();
            boolean isImplicit = !index.isPrimary() && i >= index.ordinals().size();
            boolean isStored = !isKey && !isImplicit;
            out.row(
                    database(catalog),
                    relation.schema(),
                    table.name(),
                    index.isUnique() ? NO : YES,
                    relation.schema(),
                    relation.name(),
                    i + 1,
                    table.column(ordinals.get(i)).name(),
                    isStored ? "N/A" : isKey && index.key().get(i).isDescending() ? "DESC" : "ASC",
                    isStored ? YES : NO,
                    isImplicit ? YES : NO);
        }
    }

    private static Object text(Optional<?> value) {
        return value.<Object>map(Object::toString).orElse(Null.NULL);
    }

    static void views(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "table_catalog",
                "table_schema",
                "table_name",
                "check_option",
                "is_updatable",
                "is_insertable_into",
                "view_definition");
        for (Relation relation : catalog.relations().all()) {
            if (RelationRows.kind(relation).equals("v")) {
                out.row(
                        database(catalog),
                        relation.schema(),
                        relation.name(),
                        "NONE",
                        NO,
                        NO,
                        text(ObjectRows.viewText(relation)));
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
            if (!relation.isSystem()
                    && !relation.isIndex()
                    && !RelationRows.kind(relation).equals("S")) {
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
