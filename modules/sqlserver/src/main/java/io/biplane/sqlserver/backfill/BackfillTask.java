package io.biplane.sqlserver.backfill;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.catalog.TableDescriptor;

import java.util.List;
import java.util.Optional;

/**
 * Asks a node to work on the first part of a span of a table's primary index.
 *
 * @param createdAtNanos of the job, which is {@code now()} for defaults
 * @param rowsEnd rows from this key on need no backfill
 * @param isBackfill false if the padding is only read
 * @param relativeSizes of the secondary indexes
 */
record BackfillTask(
        TableDescriptor table,
        long createdAtNanos,
        Span span,
        Key rowsEnd,
        boolean hasPadding,
        boolean isBackfill,
        List<Double> relativeSizes) {
    /**
     * The reply.
     *
     * @param end the span is done up to here
     * @param bytes of the primary index in that part
     */
    record Done(Key end, long bytes) {
        ByteWriter write() {
            return new ByteWriter(64).varKey(end).varint(bytes);
        }

        static Done read(ByteReader in) {
            return new Done(in.varKey(), in.varint());
        }
    }

    /** The rows to backfill below a key; empty if there are none. */
    Optional<Span> rowsBelow(Key end) {
        Key last = end.compareTo(rowsEnd) < 0 ? end : rowsEnd;
        return span.start().compareTo(last) < 0
                ? Optional.of(new Span(span.start(), last))
                : Optional.empty();
    }

    ByteWriter write() {
        ByteWriter out = new ByteWriter(512)
                .varBytes(DescriptorCodec.encode(table))
                .i64(createdAtNanos)
                .varSpan(span)
                .varKey(rowsEnd)
                .bool(hasPadding)
                .bool(isBackfill);
        return out.list(relativeSizes, size -> out.i64(Double.doubleToLongBits(size)));
    }

    static BackfillTask read(ByteReader in) {
        return new BackfillTask(
                DescriptorCodec.decode(in.varBytes()),
                in.i64(),
                in.varSpan(),
                in.varKey(),
                in.bool(),
                in.bool(),
                in.list(() -> Double.longBitsToDouble(in.i64())));
    }
}
