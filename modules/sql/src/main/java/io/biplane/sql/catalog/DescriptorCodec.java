package io.biplane.sql.catalog;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.privilege.Acl;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.KindCodec;
import io.biplane.sql.types.registry.Types;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UTFDataFormatException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/** Descriptors as bytes. The first byte names the format; id and version follow in each. */
public final class DescriptorCodec {
    /** Of tables that never had a secondary index. */
    private static final int FORMAT = 1;
    /** The same, then the secondary indexes. */
    private static final int FORMAT_WITH_INDEXES = 2;
    /** The same, each index with its predicate. */
    private static final int FORMAT_WITH_PREDICATES = 3;
    /** The same, each index with whether queries may use it: while one is made or dropped. */
    private static final int FORMAT_WITH_STATES = 4;
    /** The same, then the id of its database. The earlier formats mean {@code defaultdb}. */
    private static final int FORMAT_WITH_DATABASE = 5;
    /** A database: its name. */
    private static final int FORMAT_OF_DATABASE = 6;
    /** A built-in database that was dropped. */
    private static final int FORMAT_OF_DROPPED_DATABASE = 7;
    /** A table as in {@link #FORMAT_WITH_DATABASE}, then its owner and grants. Before, root's. */
    private static final int FORMAT_WITH_ACL = 8;
    /** A database: its name, then its privileges. */
    private static final int FORMAT_OF_DATABASE_WITH_ACCESS = 9;
    /** A table as in {@link #FORMAT_WITH_ACL}, with {@link TableSections} before the grants. */
    private static final int FORMAT_WITH_SECTIONS = 10;

    private static final int VERSION_AT = 1 + Long.BYTES;
    private static final int NAME_AT = VERSION_AT + Long.BYTES;

    private DescriptorCodec() {}

    /** Fails with 54000 if a name or expression is too long. */
    public static byte[] encode(TableDescriptor table) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            int format = formatOf(table);
            out.writeByte(format);
            out.writeLong(table.id());
            out.writeLong(table.version());
            out.writeUTF(table.name());
            out.writeShort(table.columns().size());
            for (ColumnDescriptor column : table.columns()) {
                writeColumn(out, column);
            }
            out.writeShort(table.keyOrdinals().size());
            for (int ordinal : table.keyOrdinals()) {
                out.writeShort(ordinal);
            }
            if (format >= FORMAT_WITH_INDEXES) {
                writeIndexes(out, table, format);
            }
            if (format >= FORMAT_WITH_DATABASE) {
                out.writeLong(table.databaseId());
            }
            if (format == FORMAT_WITH_SECTIONS) {
                byte[] sections = TableSections.encode(table);
                out.writeInt(sections.length);
                out.write(sections);
            }
            if (format >= FORMAT_WITH_ACL) {
                out.write(AclCodec.encode(table.acl()));
            }
        } catch (UTFDataFormatException tooLong) {
            throw new SqlException(
                    SqlState.PROGRAM_LIMIT_EXCEEDED,
                    "a name or expression in a table definition can have at most 65535 bytes");
        } catch (IOException impossible) {
            throw new InvariantViolation("writing to memory failed: " + impossible);
        }
        return bytes.toByteArray();
    }

    public static byte[] encode(DatabaseDescriptor database) {
        if (database.equals(new DatabaseDescriptor(database.id(), database.name()))) {
            return encode(FORMAT_OF_DATABASE, database);
        }
        byte[] body = AclCodec.encode(database);
        return ByteBuffer.allocate(NAME_AT + body.length)
                .put((byte) FORMAT_OF_DATABASE_WITH_ACCESS)
                .putLong(database.id())
                .putLong(database.version())
                .put(body)
                .array();
    }

    /** The row that hides a built-in database. */
    public static byte[] encodeDropped(DatabaseDescriptor database) {
        return encode(FORMAT_OF_DROPPED_DATABASE, database);
    }

    private static byte[] encode(int format, DatabaseDescriptor database) {
        byte[] name = database.name().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(NAME_AT + name.length)
                .put((byte) format)
                .putLong(database.id())
                .putLong(1)
                .put(name)
                .array();
    }

    /** The catalog that the values of all descriptor rows describe; fails with XX001. */
    public static CatalogSnapshot catalog(List<byte[]> values) {
        TreeMap<Long, DatabaseDescriptor> databases = new TreeMap<>();
        DatabaseDescriptor.BUILT_IN.forEach(database -> databases.put(database.id(), database));
        List<TableDescriptor> tables = new ArrayList<>();
        for (byte[] value : values) {
            switch (format(value)) {
                case FORMAT_OF_DATABASE, FORMAT_OF_DATABASE_WITH_ACCESS ->
                    databases.put(id(value), database(value));
                case FORMAT_OF_DROPPED_DATABASE -> databases.remove(id(value));
                default -> tables.add(decode(value));
            }
        }
        return new CatalogSnapshot(List.copyOf(databases.values()), tables);
    }

    private static long id(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getLong(1);
    }

    /** The database in {@code bytes}; fails with XX001. */
    public static DatabaseDescriptor database(byte[] bytes) {
        if (format(bytes) == FORMAT_OF_DATABASE_WITH_ACCESS) {
            try {
                return AclCodec.database(
                        id(bytes),
                        version(bytes),
                        Arrays.copyOfRange(bytes, NAME_AT, bytes.length));
            } catch (CorruptDataException malformed) {
                throw damaged(malformed.toString());
            }
        }
        return new DatabaseDescriptor(
                id(bytes),
                new String(bytes, NAME_AT, bytes.length - NAME_AT, StandardCharsets.UTF_8));
    }

    /** The earliest format that can hold {@code table}. */
    private static int formatOf(TableDescriptor table) {
        if (TableSections.encode(table).length > 0) {
            return FORMAT_WITH_SECTIONS;
        }
        if (!table.acl().equals(Acl.OF_ROOT)) {
            return FORMAT_WITH_ACL;
        }
        if (table.databaseId() != DatabaseDescriptor.DEFAULT.id()) {
            return FORMAT_WITH_DATABASE;
        }
        if (table.nextIndexId() == KeyEncoding.PRIMARY_INDEX_ID + 1) {
            return FORMAT;
        }
        if (!table.indexes().stream().allMatch(IndexDescriptor::isReadable)) {
            return FORMAT_WITH_STATES;
        }
        return table.indexes().stream().anyMatch(index -> index.predicateSql().isPresent())
                ? FORMAT_WITH_PREDICATES
                : FORMAT_WITH_INDEXES;
    }

    private static void writeIndexes(DataOutputStream out, TableDescriptor table, int format)
            throws IOException {
        out.writeLong(table.nextIndexId());
        out.writeShort(table.indexes().size());
        for (IndexDescriptor index : table.indexes()) {
            out.writeLong(index.id());
            out.writeUTF(index.name());
            out.writeBoolean(index.isUnique());
            out.writeShort(index.columns().size());
            for (IndexDescriptor.Column column : index.columns()) {
                out.writeShort(column.ordinal());
                out.writeBoolean(column.isDescending());
            }
            out.writeShort(index.stored().size());
            for (int ordinal : index.stored()) {
                out.writeShort(ordinal);
            }
            if (format >= FORMAT_WITH_PREDICATES) {
                writeText(out, index.predicateSql());
            }
            if (format >= FORMAT_WITH_STATES) {
                out.writeBoolean(index.isReadable());
            }
        }
    }

    private static void writeText(DataOutputStream out, Optional<String> text) throws IOException {
        out.writeBoolean(text.isPresent());
        if (text.isPresent()) {
            out.writeUTF(text.get());
        }
    }

    private static Optional<String> readText(DataInputStream in) throws IOException {
        return in.readBoolean() ? Optional.of(in.readUTF()) : Optional.empty();
    }

    private static List<IndexDescriptor> readIndexes(DataInputStream in, int format)
            throws IOException {
        int count = in.readUnsignedShort();
        List<IndexDescriptor> indexes = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            long id = in.readLong();
            String name = in.readUTF();
            boolean isUnique = in.readBoolean();
            int columnCount = in.readUnsignedShort();
            List<IndexDescriptor.Column> columns = new ArrayList<>(columnCount);
            for (int c = 0; c < columnCount; c++) {
                columns.add(new IndexDescriptor.Column(in.readUnsignedShort(), in.readBoolean()));
            }
            int storedCount = in.readUnsignedShort();
            List<Integer> stored = new ArrayList<>(storedCount);
            for (int s = 0; s < storedCount; s++) {
                stored.add(in.readUnsignedShort());
            }
            Optional<String> predicate =
                    format >= FORMAT_WITH_PREDICATES ? readText(in) : Optional.empty();
            boolean isReadable = format < FORMAT_WITH_STATES || in.readBoolean();
            indexes.add(new IndexDescriptor(
                    id,
                    name,
                    columns,
                    stored,
                    isUnique,
                    predicate,
                    isReadable ? ElementState.PUBLIC : ElementState.WRITE_ONLY));
        }
        return indexes;
    }

    private static void writeColumn(DataOutputStream out, ColumnDescriptor column)
            throws IOException {
        out.writeInt(column.id());
        out.writeUTF(column.name());
        writeKind(out, column.type().kind());
        out.writeInt(column.type().width());
        out.writeInt(column.type().scale());
        out.writeBoolean(column.isNullable());
        out.writeBoolean(column.isHidden());
        writeText(out, column.defaultSql());
    }

    /** The table in {@code bytes}; fails with XX001 when they hold none. */
    public static TableDescriptor decode(byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            int format = in.readUnsignedByte();
            if (format != FORMAT_WITH_ACL && format != FORMAT_WITH_SECTIONS) {
                checkFormat(format, FORMAT_WITH_DATABASE);
            }
            long id = in.readLong();
            long version = in.readLong();
            String name = in.readUTF();
            int columnCount = in.readUnsignedShort();
            List<ColumnDescriptor> columns = new ArrayList<>(columnCount);
            for (int i = 0; i < columnCount; i++) {
                columns.add(readColumn(in));
            }
            int keyCount = in.readUnsignedShort();
            List<Integer> keyOrdinals = new ArrayList<>(keyCount);
            for (int i = 0; i < keyCount; i++) {
                keyOrdinals.add(in.readUnsignedShort());
            }
            if (format == FORMAT) {
                return new TableDescriptor(id, version, name, columns, keyOrdinals);
            }
            long nextIndexId = in.readLong();
            List<IndexDescriptor> indexes = readIndexes(in, format);
            long databaseId = format >= FORMAT_WITH_DATABASE
                    ? in.readLong()
                    : DatabaseDescriptor.DEFAULT.id();
            byte[] sections =
                    format == FORMAT_WITH_SECTIONS ? in.readNBytes(in.readInt()) : new byte[0];
            Acl acl = format >= FORMAT_WITH_ACL ? AclCodec.acl(in.readAllBytes()) : Acl.OF_ROOT;
            return TableSections.decode(
                    sections,
                    new TableDescriptor(
                                    id,
                                    version,
                                    databaseId,
                                    name,
                                    columns,
                                    keyOrdinals,
                                    indexes,
                                    nextIndexId)
                            .with(acl, version));
        } catch (IOException | IllegalArgumentException | CorruptDataException malformed) {
            throw damaged(malformed.toString());
        }
    }

    /**
     * False if {@code bytes} are certainly not a table with a pending change. Nothing is decoded.
     */
    public static boolean mayHaveChange(byte[] bytes) {
        return bytes.length > 0 && bytes[0] == FORMAT_WITH_SECTIONS;
    }

    /** The version of the descriptor in {@code bytes}; fails with XX001 when they hold none. */
    public static long version(byte[] bytes) {
        format(bytes);
        return ByteBuffer.wrap(bytes).getLong(VERSION_AT);
    }

    /** Fails unless {@code bytes} begin with a known format, an id and a version. */
    private static int format(byte[] bytes) {
        if (bytes.length < NAME_AT) {
            throw damaged(bytes.length + " bytes");
        }
        checkFormat(bytes[0], FORMAT_WITH_SECTIONS);
        return bytes[0];
    }

    private static void checkFormat(int format, int last) {
        if (format < FORMAT || format > last) {
            throw damaged("unknown format");
        }
    }

    private static ColumnDescriptor readColumn(DataInputStream in) throws IOException {
        int id = in.readInt();
        String name = in.readUTF();
        SqlType type = new SqlType(readKind(in), in.readInt(), in.readInt());
        boolean isNullable = in.readBoolean();
        boolean isHidden = in.readBoolean();
        Optional<String> defaultSql = readText(in);
        return new ColumnDescriptor(id, name, type, isNullable, isHidden, defaultSql);
    }

    /** A built-in kind by its name; an enum by an empty name and its definition. */
    private static void writeKind(DataOutputStream out, Kind kind) throws IOException {
        out.writeUTF(kind.isUserDefined() ? "" : kind.name());
        if (kind.isUserDefined()) {
            ByteWriter definition = new ByteWriter(64);
            KindCodec.write(definition, kind);
            out.writeInt(definition.length());
            out.write(definition.toBytes());
        }
    }

    private static Kind readKind(DataInputStream in) throws IOException {
        String name = in.readUTF();
        return name.isEmpty()
                ? KindCodec.read(new ByteReader(in.readNBytes(in.readInt())))
                : Types.named(name.toLowerCase(Locale.ROOT))
                        .orElseThrow(() -> damaged("unknown type " + name));
    }

    private static SqlException damaged(String reason) {
        return new SqlException(SqlState.DATA_CORRUPTED, "malformed table descriptor: " + reason);
    }
}
