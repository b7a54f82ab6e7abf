package io.biplane.kv.api;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.keys.OrderedNumbers;
import io.biplane.kv.keys.TenantKeys;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * A protected timestamp record: reads of the spans at or above {@code at} must stay possible.
 * Source: CockroachDB {@code ptpb.Record}.
 */
@NullMarked
public record Protection(Timestamp at, List<Span> spans) {
    /** Source: CockroachDB {@code keys.ProtectedTimestampsRecordsTableID}. */
    private static final long TABLE_ID = 32;

    private static final int FORMAT = 1;

    /** Two keys with their lengths. */
    private static final int SPAN_BYTES_MIN = 2;

    public Protection {
        spans = List.copyOf(spans);
    }

    /** The records of one virtual cluster. They share a range with its other system tables. */
    public static Span records(TenantId owner) {
        Key prefix = TenantKeys.table(owner, TABLE_ID);
        return new Span(prefix, prefix.prefixEnd());
    }

    /** @param id at least 0 */
    public static Key key(TenantId owner, long id) {
        return OrderedNumbers.append(TenantKeys.index(owner, TABLE_ID, 1), id);
    }

    public byte[] bytes() {
        ByteWriter out = new ByteWriter(64).varint(FORMAT).timestamp(at);
        return out.list(spans, out::varSpan).toBytes();
    }

    /** @throws CorruptDataException if the record is malformed, or of a newer format */
    public static Protection read(byte[] record) {
        ByteReader in = new ByteReader(record);
        in.version(FORMAT);
        return new Protection(in.timestamp(), in.list(SPAN_BYTES_MIN, in::varSpan));
    }
}
