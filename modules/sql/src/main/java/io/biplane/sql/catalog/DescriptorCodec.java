package io.biplane.sql.catalog;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.privilege.DatabaseAccess;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Descriptors as bytes: the format, id and version, what is described, and its
 * {@link TaggedFields}. Earlier formats begin with the same three, and are only read.
 */
public final class DescriptorCodec {
    private static final int FORMAT = 11;

    private static final int VERSION_AT = 1 + Long.BYTES;
    private static final int BODY_AT = VERSION_AT + Long.BYTES;

    /** Stored by position. */
    private enum Subject {
        TABLE,
        DATABASE,
        /** A built-in database that was dropped. */
        DROPPED_DATABASE
    }

    private enum OfDatabase {
        NAME,
        ACCESS,
        COMMENTS,
        REGIONS
    }

    private DescriptorCodec() {}

    /** Fails with 54000 if a name or expression is too long. */
    public static byte[] encode(TableDescriptor table) {
        ByteWriter out = header(table.id(), table.version(), Subject.TABLE);
        TableFields.write(out, table);
        return out.toBytes();
    }

    public static byte[] encode(DatabaseDescriptor database) {
        return encode(Subject.DATABASE, database);
    }

    /** The row that hides a built-in database. */
    public static byte[] encodeDropped(DatabaseDescriptor database) {
        return encode(
                Subject.DROPPED_DATABASE, new DatabaseDescriptor(database.id(), database.name()));
    }

    private static byte[] encode(Subject subject, DatabaseDescriptor database) {
        ByteWriter out = header(database.id(), database.version(), subject);
        new TaggedFields<OfDatabase>()
                .put(OfDatabase.NAME, to -> to.text(database.name()))
                .putIf(
                        !database.access().equals(DatabaseAccess.OF_ROOT),
                        OfDatabase.ACCESS,
                        to -> AclCodec.write(to, database.access()))
                .putIf(
                        !database.comments().equals(Comments.NONE),
                        OfDatabase.COMMENTS,
                        database.comments()::write)
                .putIf(
                        database.regions().isPresent(),
                        OfDatabase.REGIONS,
                        to -> database.regions().orElseThrow().write(to))
                .write(out);
        return out.toBytes();
    }

    private static ByteWriter header(long id, long version, Subject subject) {
        return new ByteWriter(256).u8(FORMAT).i64(id).i64(version).constant(subject);
    }

    /** The catalog that the values of all descriptor rows describe; fails with XX001. */
    public static CatalogSnapshot catalog(List<byte[]> values) {
        return new CatalogDecoder().catalog(values);
    }

    /** The databases that exist, given all descriptor rows that hold no table. */
    static List<DatabaseDescriptor> databases(List<byte[]> values) {
        TreeMap<Long, DatabaseDescriptor> databases = new TreeMap<>();
        DatabaseDescriptor.BUILT_IN.forEach(database -> databases.put(database.id(), database));
        for (byte[] value : values) {
            if (subject(value) == Subject.DROPPED_DATABASE) {
                databases.remove(id(value));
            } else {
                databases.put(id(value), database(value));
            }
        }
        return List.copyOf(databases.values());
    }

    /** The database in {@code bytes}; fails with XX001. */
    public static DatabaseDescriptor database(byte[] bytes) {
        return checked(() -> {
            if (format(bytes) != FORMAT) {
                return PositionalDescriptors.database(
                        format(bytes), id(bytes), version(bytes), from(bytes, BODY_AT));
            }
            TaggedFields<OfDatabase> fields =
                    TaggedFields.read(from(bytes, BODY_AT + 1), OfDatabase.values());
            return new DatabaseDescriptor(
                    id(bytes),
                    fields.required(OfDatabase.NAME).text(),
                    version(bytes),
                    fields.optional(OfDatabase.ACCESS, AclCodec::access)
                            .orElse(DatabaseAccess.OF_ROOT),
                    fields.optional(OfDatabase.COMMENTS, Comments::read).orElse(Comments.NONE),
                    fields.optional(OfDatabase.REGIONS, RegionConfig::read));
        });
    }

    /** The table in {@code bytes}; fails with XX001 when they hold none. */
    public static TableDescriptor decode(byte[] bytes) {
        if (subject(bytes) != Subject.TABLE) {
            throw damaged("it describes a database");
        }
        return checked(() -> format(bytes) == FORMAT
                ? TableFields.read(from(bytes, BODY_AT + 1), id(bytes), version(bytes))
                : PositionalDescriptors.table(bytes));
    }

    /**
     * False if {@code bytes} are certainly not a table with a pending change. Nothing is decoded.
     */
    public static boolean mayHaveChange(byte[] bytes) {
        return bytes.length > BODY_AT + 2
                && (bytes[0] == PositionalDescriptors.FORMAT_WITH_SECTIONS
                        || (bytes[0] == FORMAT
                                && isTable(bytes)
                                && TableFields.beginsWithChange(from(bytes, BODY_AT + 1))));
    }

    /** The version of the descriptor in {@code bytes}; fails with XX001 when they hold none. */
    public static long version(byte[] bytes) {
        format(bytes);
        return ByteBuffer.wrap(bytes).getLong(VERSION_AT);
    }

    /** Fails with XX001 if {@code bytes} hold no descriptor. */
    static boolean isTable(byte[] bytes) {
        return (format(bytes) == FORMAT && bytes[BODY_AT] == Subject.TABLE.ordinal())
                || subject(bytes) == Subject.TABLE;
    }

    static long id(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getLong(1);
    }

    private static Subject subject(byte[] bytes) {
        return switch (format(bytes)) {
            case FORMAT -> checked(() -> from(bytes, BODY_AT).constant(Subject.values()));
            case PositionalDescriptors.FORMAT_OF_DATABASE,
                    PositionalDescriptors.FORMAT_OF_DATABASE_WITH_ACCESS -> Subject.DATABASE;
            case PositionalDescriptors.FORMAT_OF_DROPPED_DATABASE -> Subject.DROPPED_DATABASE;
            default -> Subject.TABLE;
        };
    }

    /** Fails unless {@code bytes} begin with a known format, an id, a version and more. */
    private static int format(byte[] bytes) {
        if (bytes.length <= BODY_AT) {
            throw damaged(bytes.length + " bytes");
        }
        if (bytes[0] < 1 || bytes[0] > FORMAT) {
            throw damaged("unknown format");
        }
        return bytes[0];
    }

    private static ByteReader from(byte[] bytes, int offset) {
        return new ByteReader(bytes, offset, bytes.length);
    }

    private static <T> T checked(Supplier<T> read) {
        try {
            return read.get();
        } catch (IllegalArgumentException | CorruptDataException malformed) {
            throw damaged(malformed.toString());
        }
    }

    static SqlException damaged(String reason) {
        return new SqlException(SqlState.DATA_CORRUPTED, "malformed table descriptor: " + reason);
    }
}
