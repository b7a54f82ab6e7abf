package io.biplane.sql.ast;

import org.jspecify.annotations.NullMarked;

/**
 * What sets an index apart from a plain one.
 *
 * @param bucketCount 0, or the shards of a hash-sharded index, whose shard precedes the declared
 *     columns
 * @param isHidden NOT VISIBLE: writes maintain it, and queries do not choose it
 * @param isExplicit whether CREATE UNIQUE INDEX made it, so that it is dropped without CASCADE
 */
@NullMarked
public record IndexOptions(
        int bucketCount,
        Method method,
        boolean isHidden,
        boolean isExplicit,
        Partitioning partitioning) {
    public static final IndexOptions PLAIN = new IndexOptions(0, Method.FORWARD, false);

    /** Stored by position. Only a forward index has entries. */
    public enum Method {
        FORWARD,
        INVERTED,
        /** Inverted, with {@code gin_trgm_ops}. */
        TRIGRAM
    }

    /** Whether the first key column is a row's region. Stored by position. */
    public enum Partitioning {
        NONE,
        /** The definition leaves that column out, so a unique value may be in any partition. */
        IMPLICIT,
        /** The definition begins with it. */
        DECLARED
    }

    public IndexOptions(int bucketCount, Method method, boolean isHidden) {
        this(bucketCount, method, isHidden, false, Partitioning.NONE);
    }

    public IndexOptions with(Partitioning how) {
        return new IndexOptions(bucketCount, method, isHidden, isExplicit, how);
    }

    /** The key columns before the declared ones: the implicit region, then the shard. */
    public int implicitCount() {
        return (partitioning == Partitioning.IMPLICIT ? 1 : 0) + (bucketCount > 0 ? 1 : 0);
    }

    public IndexOptions explicit() {
        return new IndexOptions(bucketCount, method, isHidden, true, partitioning);
    }

    public static IndexOptions sharded(int bucketCount) {
        return new IndexOptions(bucketCount, Method.FORWARD, false);
    }

    public boolean isInverted() {
        return method != Method.FORWARD;
    }

    public IndexOptions withHidden(boolean isNow) {
        return new IndexOptions(bucketCount, method, isNow, isExplicit, partitioning);
    }
}
