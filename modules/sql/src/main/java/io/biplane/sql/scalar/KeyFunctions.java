package io.biplane.sql.scalar;

import io.biplane.sql.types.Bytes;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.types.KeyWriter;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** The functions that spread keys: those of a shard column, and of unordered row ids. */
@NullMarked
public final class KeyFunctions {
    public static final String DATUMS_TO_BYTES = "crdb_internal.datums_to_bytes";

    /** Reverses the 63 bits of a row id, so that consecutive ones lie far apart and stay unique. */
    public static final Function UNORDERED = Function.strict(
            "unordered", List.of(Kind.INT8), SqlType.INT8, a -> Long.reverse((Long) a[0]) >>> 1);

    /** Source of both: the FNV-1 hash of 32 bits, by Fowler, Noll and Vo. */
    private static final int FNV_OFFSET = 0x811c9dc5;

    private static final int FNV_PRIME = 0x01000193;

    private KeyFunctions() {}

    static List<Function> all() {
        return List.of(
                Function.strict(
                        "fnv32",
                        List.of(Kind.STRING),
                        SqlType.INT8,
                        a -> fnv32(((String) a[0]).getBytes(StandardCharsets.UTF_8))),
                Function.strict(
                        "fnv32",
                        List.of(Kind.BYTES),
                        SqlType.INT8,
                        a -> fnv32(((Bytes) a[0]).array())));
    }

    /** The key encoding of its arguments, so equal values give equal bytes. */
    public static Function datumsToBytes(List<Kind> kinds) {
        return Function.lenient(DATUMS_TO_BYTES, kinds, SqlType.BYTES, values -> {
            KeyWriter writer = new KeyWriter();
            for (int i = 0; i < values.length; i++) {
                KeyEncoding.appendValue(writer, kinds.get(i), values[i]);
            }
            return Bytes.wrap(writer.toKey().bytes());
        });
    }

    private static long fnv32(byte[] bytes) {
        int hash = FNV_OFFSET;
        for (byte one : bytes) {
            hash = (hash * FNV_PRIME) ^ Byte.toUnsignedInt(one);
        }
        return Integer.toUnsignedLong(hash);
    }
}
