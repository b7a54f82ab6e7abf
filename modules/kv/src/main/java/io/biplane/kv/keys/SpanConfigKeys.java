package io.biplane.kv.keys;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;

import org.jspecify.annotations.NullMarked;

import java.util.Arrays;

/**
 * Keys of the span config records. They are the system table {@code span_configurations}, so they
 * share a range with the other rows that every node polls. A record's key ends with the first key
 * that it applies to.
 */
@NullMarked
public final class SpanConfigKeys {
    /** Source: CockroachDB {@code keys.SpanConfigurationsTableID}. */
    private static final long TABLE_ID = 47;

    private static final Key PREFIX = TenantKeys.index(TenantId.SYSTEM, TABLE_ID, 1);

    /** All records. */
    public static final Span ALL = records(Keyspace.ALL);

    private SpanConfigKeys() {}

    /** The key of the record that applies from {@code start} on. */
    public static Key record(Key start) {
        return PREFIX.append(start.bytes());
    }

    /** The records that start within a span. */
    public static Span records(Span span) {
        return new Span(record(span.start()), record(span.end()));
    }

    /** The first key that a record applies to. */
    public static Key start(Key record) {
        return Key.wrap(Arrays.copyOfRange(record.bytes(), PREFIX.length(), record.length()));
    }
}
