package io.biplane.recovery.format;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.DeclaredLength;
import io.biplane.base.key.Key;
import io.biplane.base.key.Padding;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.keys.OrderedNumbers;

import java.util.List;

/**
 * The size of some table data.
 *
 * @param rows versions in primary indexes
 * @param indexEntries versions in secondary indexes
 * @param bytes of their keys and values
 */
public record Counts(long rows, long indexEntries, long bytes) {
    public static final Counts ZERO = new Counts(0, 0, 0);

    /** Our choice: a quarter of what SQL takes to decode a row, since no column is looked at. */
    private static final long VERSION_NANOS = 500;

    /** Our choice: copying and hashing at 500 MB/s. */
    private static final long BYTE_NANOS = 2;

    /** Counts versions of the table whose keys begin with {@code tablePrefix}. */
    public static Counts of(List<KeyVersion> versions, Key tablePrefix, long primaryIndexId) {
        Key primary = OrderedNumbers.append(tablePrefix, primaryIndexId);
        long rows = 0;
        long padding = 0;
        long bytes = 0;
        for (KeyVersion version : versions) {
            padding += Padding.isKey(version.key()) ? 1 : 0;
            rows += version.key().startsWith(primary) && !Padding.isKey(version.key()) ? 1 : 0;
            bytes += version.key().length();
            bytes += version.value().map(DeclaredLength::of).orElse(0);
        }
        return new Counts(rows, versions.size() - rows - padding, bytes);
    }

    /** The simulated CPU time of encoding or decoding a file of this size. */
    public long cpuNanos() {
        return (rows + indexEntries) * VERSION_NANOS + bytes * BYTE_NANOS;
    }

    public Counts plus(Counts other) {
        return new Counts(
                rows + other.rows, indexEntries + other.indexEntries, bytes + other.bytes);
    }

    public void write(ByteWriter out) {
        out.varint(rows).varint(indexEntries).varint(bytes);
    }

    public static Counts read(ByteReader in) {
        return new Counts(in.varint(), in.varint(), in.varint());
    }
}
