package io.biplane.sql.catalog;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.sql.ast.IndexOptions;
import io.biplane.sql.ast.IndexOptions.Partitioning;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.privilege.Acl;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.KindCodec;

import org.jspecify.annotations.NullMarked;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A table, its columns and its indexes as {@link TaggedFields}, in descriptors and in plans. */
@NullMarked
public final class TableFields {
    private static final int TEXT_BYTES_MAX = 65_535;

    private enum OfTable {
        /** First, so that {@link #beginsWithChange} reads no other. */
        CHANGE,
        NAME,
        DATABASE,
        COLUMNS,
        NEXT_COLUMN_ID,
        KEY,
        KEY_BUCKETS,
        PRIMARY_INDEX_ID,
        PRIMARY_KEY_NAME,
        INDEXES,
        NEXT_INDEX_ID,
        ACL,
        CONSTRAINTS,
        INFO,
        PARAMETERS,
        GLOBAL,
        HOME_REGION,
        REGION_COLUMN,
        KEY_PARTITIONING
    }

    private enum OfColumn {
        ID,
        NAME,
        TYPE,
        NOT_NULL,
        HIDDEN,
        STATE,
        DEFAULT,
        ON_UPDATE,
        COMPUTED,
        FAMILY,
        VALUE_ID
    }

    private enum OfIndex {
        ID,
        NAME,
        KEY,
        STORED,
        UNIQUE,
        PREDICATE,
        STATE,
        BUCKETS,
        METHOD,
        HIDDEN,
        EXPLICIT,
        PARTITIONING
    }

    private TableFields() {}

    /** All but the id and the version. Fails with 54000 if a name or expression is too long. */
    public static void write(ByteWriter out, TableDescriptor table) {
        fields(table.locality())
                .putIf(
                        table.change().isPresent(),
                        OfTable.CHANGE,
                        to -> to.raw(table.change().orElseThrow().encode()))
                .put(OfTable.NAME, to -> text(to, table.name()))
                .put(OfTable.DATABASE, to -> to.varint(table.databaseId()))
                .put(OfTable.COLUMNS, to -> to.list(table.columns(), one -> write(to, one)))
                .put(OfTable.NEXT_COLUMN_ID, to -> to.varint(table.nextColumnId()))
                .put(OfTable.KEY, to -> writeKey(to, table.keyColumns()))
                .putIf(
                        table.keyLayout().bucketCount() > 0,
                        OfTable.KEY_BUCKETS,
                        to -> to.varint(table.keyLayout().bucketCount()))
                .putIf(
                        table.regionOrdinal().isPresent(),
                        OfTable.KEY_PARTITIONING,
                        to -> to.constant(table.keyLayout().partitioning()))
                .putIf(
                        table.primaryIndexId() != KeyEncoding.PRIMARY_INDEX_ID,
                        OfTable.PRIMARY_INDEX_ID,
                        to -> to.varint(table.primaryIndexId()))
                .putIf(
                        !table.primaryKeyName().equals(table.name() + "_pkey"),
                        OfTable.PRIMARY_KEY_NAME,
                        to -> text(to, table.primaryKeyName()))
                .putIf(
                        !table.indexes().isEmpty(),
                        OfTable.INDEXES,
                        to -> to.list(table.indexes(), one -> write(to, one)))
                .put(OfTable.NEXT_INDEX_ID, to -> to.varint(table.nextIndexId()))
                .putIf(
                        !table.acl().equals(Acl.OF_ROOT),
                        OfTable.ACL,
                        to -> AclCodec.write(to, table.acl()))
                .putIf(
                        !table.constraints().equals(Constraints.NONE),
                        OfTable.CONSTRAINTS,
                        to -> to.raw(table.constraints().encode()))
                .putIf(
                        !table.info().equals(ObjectInfo.NONE),
                        OfTable.INFO,
                        to -> to.raw(table.info().encode()))
                .putIf(
                        !table.parameters().isEmpty(),
                        OfTable.PARAMETERS,
                        to -> to.list(
                                table.parameters().entrySet(),
                                one -> text(to.text(one.getKey()), one.getValue())))
                .write(out);
    }

    /** Throws {@link CorruptDataException}. */
    public static TableDescriptor read(ByteReader from, long id, long version) {
        TaggedFields<OfTable> fields = TaggedFields.read(from, OfTable.values());
        String name = fields.required(OfTable.NAME).text();
        ByteReader columns = fields.required(OfTable.COLUMNS);
        List<IndexDescriptor.Column> key = readKey(fields.required(OfTable.KEY));
        return new TableDescriptor(
                id,
                version,
                fields.required(OfTable.DATABASE).varint(),
                name,
                columns.list(() -> column(columns)),
                key.stream().map(IndexDescriptor.Column::ordinal).toList(),
                KeyLayout.of(
                        key,
                        IndexOptions.sharded(
                                        fields.optional(OfTable.KEY_BUCKETS, ByteReader::varint32)
                                                .orElse(0))
                                .with(partitioning(fields, OfTable.KEY_PARTITIONING))),
                fields.optional(OfTable.INDEXES, in -> in.<IndexDescriptor>list(() -> index(in)))
                        .orElse(List.of()),
                fields.required(OfTable.NEXT_INDEX_ID).varint(),
                fields.optional(OfTable.ACL, AclCodec::acl).orElse(Acl.OF_ROOT),
                fields.required(OfTable.NEXT_COLUMN_ID).varint32(),
                fields.optional(OfTable.PRIMARY_INDEX_ID, ByteReader::varint)
                        .orElse(KeyEncoding.PRIMARY_INDEX_ID),
                fields.optional(OfTable.PRIMARY_KEY_NAME, ByteReader::text).orElse(name + "_pkey"),
                fields.optional(OfTable.CONSTRAINTS, in -> Constraints.decode(rest(in)))
                        .orElse(Constraints.NONE),
                fields.optional(OfTable.INFO, in -> ObjectInfo.decode(rest(in)))
                        .orElse(ObjectInfo.NONE),
                fields.optional(OfTable.PARAMETERS, TableFields::parameters)
                        .orElseGet(TreeMap::new),
                fields.optional(OfTable.CHANGE, PendingChange::decode),
                locality(fields));
    }

    private static TaggedFields<OfTable> fields(TableLocality locality) {
        TaggedFields<OfTable> fields = new TaggedFields<>();
        switch (locality) {
            case TableLocality.Global _ -> fields.flag(OfTable.GLOBAL, true);
            case TableLocality.ByTable table -> put(fields, OfTable.HOME_REGION, table.region());
            case TableLocality.ByRow row ->
                fields.put(
                        OfTable.REGION_COLUMN, to -> to.varint(row.columnId()).bool(row.isNamed()));
        }
        return fields;
    }

    private static TableLocality locality(TaggedFields<OfTable> fields) {
        return fields.has(OfTable.GLOBAL)
                ? new TableLocality.Global()
                : fields.<TableLocality>optional(
                                OfTable.REGION_COLUMN,
                                in -> new TableLocality.ByRow(in.varint32(), in.bool()))
                        .orElseGet(() -> new TableLocality.ByTable(
                                fields.optional(OfTable.HOME_REGION, ByteReader::text)));
    }

    /** Whether the table that {@code in} is at has a pending change. */
    static boolean beginsWithChange(ByteReader in) {
        return in.varint() > 0 && in.u8() == OfTable.CHANGE.ordinal();
    }

    private static void write(ByteWriter out, ColumnDescriptor column) {
        TaggedFields<OfColumn> fields = new TaggedFields<OfColumn>()
                .put(OfColumn.ID, to -> to.varint(column.id()))
                .put(OfColumn.NAME, to -> text(to, column.name()))
                .put(OfColumn.TYPE, to -> {
                    KindCodec.write(to, column.type().kind());
                    to.signedVarint(column.type().width())
                            .signedVarint(column.type().scale());
                })
                .flag(OfColumn.NOT_NULL, !column.isNullable())
                .flag(OfColumn.HIDDEN, column.isHidden())
                .putIf(
                        column.valueId() != column.id(),
                        OfColumn.VALUE_ID,
                        to -> to.varint(column.valueId()))
                .putIf(!column.isPublic(), OfColumn.STATE, to -> to.constant(column.state()));
        put(fields, OfColumn.DEFAULT, column.defaultSql());
        put(fields, OfColumn.ON_UPDATE, column.onUpdateSql());
        put(fields, OfColumn.FAMILY, column.family());
        column.computed()
                .ifPresent(computed -> fields.put(
                        OfColumn.COMPUTED,
                        to -> text(to.constant(computed.form()), computed.sql())));
        fields.write(out);
    }

    private static ColumnDescriptor column(ByteReader from) {
        TaggedFields<OfColumn> fields = TaggedFields.read(from, OfColumn.values());
        ByteReader type = fields.required(OfColumn.TYPE);
        return new ColumnDescriptor(
                fields.required(OfColumn.ID).varint32(),
                fields.required(OfColumn.NAME).text(),
                new SqlType(
                        KindCodec.read(type), (int) type.signedVarint(), (int) type.signedVarint()),
                !fields.has(OfColumn.NOT_NULL),
                fields.has(OfColumn.HIDDEN),
                fields.optional(OfColumn.DEFAULT, ByteReader::text),
                fields.optional(OfColumn.STATE, TableFields::state).orElse(ElementState.PUBLIC),
                fields.optional(OfColumn.ON_UPDATE, ByteReader::text),
                fields.optional(
                        OfColumn.COMPUTED,
                        in -> new Computed(in.constant(Computed.Form.values()), in.text())),
                fields.optional(OfColumn.FAMILY, ByteReader::text),
                fields.optional(OfColumn.VALUE_ID, ByteReader::varint32)
                        .orElseGet(() -> fields.required(OfColumn.ID).varint32()));
    }

    private static void write(ByteWriter out, IndexDescriptor index) {
        IndexOptions options = index.options();
        TaggedFields<OfIndex> fields = new TaggedFields<OfIndex>()
                .put(OfIndex.ID, to -> to.varint(index.id()))
                .put(OfIndex.NAME, to -> text(to, index.name()))
                .put(OfIndex.KEY, to -> writeKey(to, index.columns()))
                .putIf(
                        !index.stored().isEmpty(),
                        OfIndex.STORED,
                        to -> to.list(index.stored(), ordinal -> to.varint(ordinal)))
                .flag(OfIndex.UNIQUE, index.isUnique())
                .putIf(!index.isReadable(), OfIndex.STATE, to -> to.constant(index.state()))
                .putIf(
                        options.bucketCount() > 0,
                        OfIndex.BUCKETS,
                        to -> to.varint(options.bucketCount()))
                .putIf(
                        options.method() != IndexOptions.Method.FORWARD,
                        OfIndex.METHOD,
                        to -> to.constant(options.method()))
                .flag(OfIndex.HIDDEN, options.isHidden())
                .flag(OfIndex.EXPLICIT, options.isExplicit())
                .putIf(
                        options.partitioning() != Partitioning.NONE,
                        OfIndex.PARTITIONING,
                        to -> to.constant(options.partitioning()));
        put(fields, OfIndex.PREDICATE, index.predicateSql());
        fields.write(out);
    }

    private static IndexDescriptor index(ByteReader from) {
        TaggedFields<OfIndex> fields = TaggedFields.read(from, OfIndex.values());
        return new IndexDescriptor(
                fields.required(OfIndex.ID).varint(),
                fields.required(OfIndex.NAME).text(),
                readKey(fields.required(OfIndex.KEY)),
                fields.optional(OfIndex.STORED, in -> in.<Integer>list(in::varint32))
                        .orElse(List.of()),
                fields.has(OfIndex.UNIQUE),
                fields.optional(OfIndex.PREDICATE, ByteReader::text),
                fields.optional(OfIndex.STATE, TableFields::state).orElse(ElementState.PUBLIC),
                new IndexOptions(
                        fields.optional(OfIndex.BUCKETS, ByteReader::varint32).orElse(0),
                        fields.optional(
                                        OfIndex.METHOD,
                                        in -> in.constant(IndexOptions.Method.values()))
                                .orElse(IndexOptions.Method.FORWARD),
                        fields.has(OfIndex.HIDDEN),
                        fields.has(OfIndex.EXPLICIT),
                        partitioning(fields, OfIndex.PARTITIONING)));
    }

    private static <T extends Enum<T>> Partitioning partitioning(TaggedFields<T> fields, T tag) {
        return fields.optional(tag, in -> in.constant(Partitioning.values()))
                .orElse(Partitioning.NONE);
    }

    private static void writeKey(ByteWriter out, List<IndexDescriptor.Column> key) {
        out.list(key, column -> out.varint(column.ordinal()).bool(column.isDescending()));
    }

    private static List<IndexDescriptor.Column> readKey(ByteReader in) {
        return in.list(() -> new IndexDescriptor.Column(in.varint32(), in.bool()));
    }

    private static SortedMap<String, String> parameters(ByteReader in) {
        TreeMap<String, String> all = new TreeMap<>();
        for (int left = in.count(2); left > 0; left--) {
            all.put(in.text(), in.text());
        }
        return all;
    }

    private static ElementState state(ByteReader in) {
        return in.constant(ElementState.values());
    }

    private static byte[] rest(ByteReader in) {
        return in.raw(in.remaining());
    }

    private static <T extends Enum<T>> void put(
            TaggedFields<T> fields, T tag, Optional<String> value) {
        value.ifPresent(some -> fields.put(tag, to -> text(to, some)));
    }

    private static void text(ByteWriter out, String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > TEXT_BYTES_MAX) {
            throw new SqlException(
                    SqlState.PROGRAM_LIMIT_EXCEEDED,
                    "a name or expression in a table definition can have at most " + TEXT_BYTES_MAX
                            + " bytes");
        }
        out.varBytes(bytes);
    }
}
