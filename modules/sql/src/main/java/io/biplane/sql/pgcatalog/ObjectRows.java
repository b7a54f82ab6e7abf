package io.biplane.sql.pgcatalog;

import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.catalog.Comments;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.SequenceDefinition;
import io.biplane.sql.catalog.SequenceNames;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.scalar.PostgresKeywords;
import io.biplane.sql.types.enums.EnumType;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;

/** Rows about sequences, views, enums and comments. */
@NullMarked
final class ObjectRows {
    private ObjectRows() {}

    private static long catalogOid(String name) {
        return -CatalogTables.find(CatalogTables.CATALOG_SCHEMA, name)
                .orElseThrow()
                .id();
    }

    private static void forSequences(
            SystemCatalog catalog, BiConsumer<TableDescriptor, SequenceDefinition> row) {
        catalog.objects(ObjectType.SEQUENCE)
                .forEach(one -> row.accept(one, one.info().sequence().orElseThrow()));
    }

    static void sequences(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "seqrelid",
                "seqtypid",
                "seqstart",
                "seqincrement",
                "seqmax",
                "seqmin",
                "seqcache",
                "seqcycle");
        forSequences(
                catalog,
                (sequence, is) -> out.row(
                        ObjectIds.table(sequence.id()),
                        is.type().oid(),
                        is.start(),
                        is.increment(),
                        is.max(),
                        is.min(),
                        is.cache(),
                        is.isCycle()));
    }

    /** {@code pg_sequences}. Its {@code last_value} is NULL: the catalog does not hold it. */
    static void sequenceNames(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "schemaname",
                "sequencename",
                "sequenceowner",
                "data_type",
                "start_value",
                "min_value",
                "max_value",
                "increment_by",
                "cycle",
                "cache_size");
        forSequences(
                catalog,
                (sequence, is) -> out.row(
                        sequence.info().schema(),
                        sequence.name(),
                        sequence.acl().owner(),
                        is.type().oid(),
                        is.start(),
                        is.min(),
                        is.max(),
                        is.increment(),
                        is.isCycle(),
                        is.cache()));
    }

    /** {@code information_schema.sequences}, which leaves out those of identity columns. */
    static void standardSequences(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "sequence_catalog",
                "sequence_schema",
                "sequence_name",
                "data_type",
                "numeric_precision",
                "numeric_precision_radix",
                "numeric_scale",
                "start_value",
                "minimum_value",
                "maximum_value",
                "increment",
                "cycle_option");
        forSequences(catalog, (sequence, is) -> {
            if (!ObjectLinks.isOfIdentity(catalog.snapshot(), sequence)) {
                out.row(
                        catalog.database().name(),
                        sequence.info().schema(),
                        sequence.name(),
                        is.type().standardName(),
                        is.type().binaryLength() * Byte.SIZE,
                        2,
                        0,
                        Long.toString(is.start()),
                        Long.toString(is.min()),
                        Long.toString(is.max()),
                        Long.toString(is.increment()),
                        is.isCycle() ? "YES" : "NO");
            }
        });
    }

    /** {@code pg_get_serial_sequence}. */
    static Optional<String> serialSequence(SystemCatalog catalog, String relation, String column) {
        TableDescriptor table = catalog.relationNamed(relation)
                .orElseThrow(
                        () -> SystemCatalog.unknown(SqlState.UNDEFINED_TABLE, "relation", relation))
                .table();
        int ordinal = table.ordinal(column)
                .orElseThrow(
                        () -> SystemCatalog.unknown(SqlState.UNDEFINED_COLUMN, "column", column));
        return ObjectLinks.ownedBy(
                        catalog.snapshot(), table, table.column(ordinal).id())
                .stream()
                .findFirst()
                .map(sequence -> EnumType.quoted(sequence.info().schema()) + "."
                        + PostgresKeywords.quoted(sequence.name()));
    }

    /** The links from sequences to the columns that own them, which is what tools look for. */
    static void dependencies(SystemCatalog catalog, RowWriter out) {
        out.columns("classid", "objid", "refclassid", "refobjid", "refobjsubid", "deptype");
        long classes = catalogOid("pg_class");
        forSequences(
                catalog,
                (sequence, is) -> is.owner()
                        .ifPresent(owner -> out.row(
                                classes,
                                ObjectIds.table(sequence.id()),
                                classes,
                                ObjectIds.table(owner.table()),
                                owner.column(),
                                ObjectLinks.isOfIdentity(catalog.snapshot(), sequence)
                                        ? "i"
                                        : "a")));
    }

    static void enumValues(SystemCatalog catalog, RowWriter out) {
        out.columns("oid", "enumtypid", "enumsortorder", "enumlabel");
        for (TableDescriptor type : catalog.objects(ObjectType.TYPE)) {
            EnumType kind = ObjectLinks.enumOf(type);
            kind.values()
                    .forEach(value -> out.row(
                            ObjectIds.named(type.id() + ":" + value.label()),
                            ObjectIds.table(type.id()),
                            value.order(),
                            value.label()));
        }
    }

    static Optional<String> viewText(Relation relation) {
        return relation.table().info().view().map(view -> SequenceNames.shown(view.sql()));
    }

    static void viewTables(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "view_catalog",
                "view_schema",
                "view_name",
                "table_catalog",
                "table_schema",
                "table_name");
        String database = catalog.database().name();
        for (TableDescriptor view : catalog.objects(ObjectType.VIEW)) {
            for (TableDescriptor source : ObjectLinks.needs(catalog.snapshot(), view)) {
                if (source.info().type() == ObjectType.TABLE
                        || source.info().type() == ObjectType.VIEW) {
                    out.row(
                            database,
                            view.info().schema(),
                            view.name(),
                            database,
                            source.info().schema(),
                            source.name());
                }
            }
        }
    }

    /** Source of the texts of built-in schemas: {@code pg_namespace.dat}. */
    static void descriptions(SystemCatalog catalog, RowWriter out) {
        out.columns("objoid", "classoid", "objsubid", "description");
        long schemas = catalogOid("pg_namespace");
        long classes = catalogOid("pg_class");
        out.row(ObjectIds.CATALOG_SCHEMA, schemas, 0, "system catalog schema");
        out.row(
                ObjectIds.PUBLIC_SCHEMA,
                schemas,
                0,
                catalog.database()
                        .comments()
                        .on(Comments.PUBLIC_SCHEMA)
                        .orElse("standard public schema"));
        for (TableDescriptor object :
                catalog.snapshot().tables(catalog.database().id())) {
            Comments comments = object.info().comments();
            ObjectType type = object.info().type();
            long oid = type == ObjectType.SCHEMA
                    ? Relations.schemaOid(object.name())
                    : ObjectIds.table(object.id());
            long of = type.isRelation()
                    ? classes
                    : type == ObjectType.SCHEMA ? schemas : catalogOid("pg_type");
            comments.on(Comments.SELF).ifPresent(text -> out.row(oid, of, 0, text));
            for (int ordinal : object.visibleOrdinals()) {
                int id = object.column(ordinal).id();
                comments.on(Comments.column(id)).ifPresent(text -> out.row(oid, classes, id, text));
            }
            LongStream.concat(
                            LongStream.of(object.primaryIndexId()),
                            object.indexes().stream().mapToLong(IndexDescriptor::id))
                    .forEach(id -> comments.on(Comments.index(id))
                            .ifPresent(text ->
                                    out.row(ObjectIds.part(object.id(), id), classes, 0, text)));
        }
        for (ListedConstraint one : catalog.constraints().values()) {
            one.table()
                    .info()
                    .comments()
                    .on(Comments.constraint(one.name()))
                    .ifPresent(text -> out.row(one.oid(), catalogOid("pg_constraint"), 0, text));
        }
    }
}
