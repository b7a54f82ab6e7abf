package io.biplane.sqlserver.record;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.keys.TenantKeys;

import org.jspecify.annotations.NullMarked;

/**
 * The row of a reader virtual cluster with the time at which its sessions read. A job of the system
 * cluster writes it before the reader is served, and the reader's SQL servers poll it.
 */
@NullMarked
public final class ReaderTime {
    /** Our choice: CockroachDB keeps the time in each of the reader's descriptors. */
    private static final long TABLE_ID = 97;

    private static final int FORMAT = 1;

    private ReaderTime() {}

    public static Key key(TenantId reader) {
        return TenantKeys.index(reader, TABLE_ID, 1);
    }

    public static byte[] encode(Timestamp time) {
        return new ByteWriter(16).varint(FORMAT).timestamp(time).toBytes();
    }

    public static Timestamp decode(byte[] value) {
        ByteReader in = new ByteReader(value);
        in.version(FORMAT);
        return in.timestamp();
    }
}
