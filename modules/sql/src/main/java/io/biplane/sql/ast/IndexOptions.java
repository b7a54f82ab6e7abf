package io.biplane.sql.ast;

import org.jspecify.annotations.NullMarked;

/**
 * What sets an index apart from a plain one.
 *
 * @param bucketCount 0, or the shards of a hash-sharded index, whose first column is the shard
 * @param isHidden NOT VISIBLE: writes maintain it, and queries do not choose it
 * @param isExplicit whether CREATE UNIQUE INDEX made it, so that it is dropped without CASCADE
 */
@NullMarked
public record IndexOptions(int bucketCount, Method method, boolean isHidden, boolean isExplicit) {
    public static final IndexOptions PLAIN = new IndexOptions(0, Method.FORWARD, false);

    /** Stored by position. Only a forward index has entries. */
    public enum Method {
        FORWARD,
        INVERTED,
        /** Inverted, with {@code gin_trgm_ops}. */
        TRIGRAM
    }

    public IndexOptions(int bucketCount, Method method, boolean isHidden) {
        this(bucketCount, method, isHidden, false);
    }

    public IndexOptions explicit() {
        return new IndexOptions(bucketCount, method, isHidden, true);
    }

    public static IndexOptions sharded(int bucketCount) {
        return new IndexOptions(bucketCount, Method.FORWARD, false);
    }

    public boolean isInverted() {
        return method != Method.FORWARD;
    }

    public IndexOptions withHidden(boolean isNow) {
        return new IndexOptions(bucketCount, method, isNow, isExplicit);
    }
}
