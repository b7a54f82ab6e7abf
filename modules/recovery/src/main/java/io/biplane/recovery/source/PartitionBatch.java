package io.biplane.recovery.source;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.feed.Frontier;

import java.util.List;
import java.util.Optional;

/**
 * The next part of a partition's stream. Either list may be empty.
 *
 * @param versions with the source's keys and timestamps. They are not sorted, may repeat, and may
 *     lie above every resolved time.
 * @param resolved all versions of these spans up to their times are in this or an earlier batch
 * @param sentAtNanos the source's wall time
 */
public record PartitionBatch(
        List<KeyVersion> versions, List<Frontier.Entry> resolved, long sentAtNanos) {
    /** CPU time to encode or decode a version, and a byte of it. Our choice: about 500 MB/s. */
    private static final long VERSION_NANOS = 300;

    private static final long BYTE_NANOS = 2;

    public PartitionBatch {
        versions = List.copyOf(versions);
        resolved = List.copyOf(resolved);
    }

    public long sizeBytes() {
        return versions.stream().mapToLong(KeyVersion::bytes).sum();
    }

    /** What sending it costs the source, and receiving it the standby. */
    public long cpuNanos() {
        return versions.size() * VERSION_NANOS + sizeBytes() * BYTE_NANOS;
    }

    void write(ByteWriter out) {
        out.list(versions, version -> {
            out.varKey(version.key())
                    .timestamp(version.at())
                    .bool(version.value().isPresent());
            version.value().ifPresent(out::varBytes);
        });
        writeEntries(out, resolved);
        out.i64(sentAtNanos);
    }

    static PartitionBatch read(ByteReader in) {
        return new PartitionBatch(
                in.list(() -> new KeyVersion(
                        in.varKey(),
                        in.timestamp(),
                        in.bool() ? Optional.of(in.varBytes()) : Optional.empty())),
                readEntries(in),
                in.i64());
    }

    static void writeEntries(ByteWriter out, List<Frontier.Entry> entries) {
        out.list(entries, entry -> {
            out.varSpan(entry.span());
            out.timestamp(entry.at());
        });
    }

    static List<Frontier.Entry> readEntries(ByteReader in) {
        return in.list(() -> new Frontier.Entry(in.varSpan(), in.timestamp()));
    }
}
