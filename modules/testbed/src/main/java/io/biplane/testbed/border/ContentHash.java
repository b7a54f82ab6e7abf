package io.biplane.testbed.border;

import io.biplane.kernel.trace.Hashes;
import io.biplane.sql.types.Bytes;

import java.nio.ByteBuffer;

/** Hash of bytes for the trace, eight at a time. */
public final class ContentHash {
    private ContentHash() {}

    public static long of(long connection, Bytes bytes) {
        ByteBuffer rest = ByteBuffer.wrap(bytes.array());
        long hash = Hashes.fold(connection, rest.remaining());
        while (rest.remaining() >= Long.BYTES) {
            hash = Hashes.fold(hash, rest.getLong());
        }
        while (rest.hasRemaining()) {
            hash = Hashes.fold(hash, rest.get());
        }
        return hash;
    }
}
