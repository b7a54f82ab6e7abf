package io.biplane.kv.api;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;

/** One operation of a batch. */
public sealed interface KvRequest {
    /** The newest value at the batch's read time. Answered by {@link KvResponse.Value}. */
    record Get(Key key) implements KvRequest {}

    /**
     * Live keys of a span in order. Answered by {@link KvResponse.Rows}.
     *
     * @param maxRows at most so many, at least 1
     * @param reverse from the highest key down
     */
    record Scan(Span span, int maxRows, boolean reverse) implements KvRequest {}

    /** Writes a value. Answered by {@link KvResponse.Done}. */
    record Put(Key key, byte[] value) implements KvRequest {}

    /** Removes a key (writes a tombstone). Answered by {@link KvResponse.Done}. */
    record Delete(Key key) implements KvRequest {}

    /** Writes a value where the key has none; otherwise {@link BatchReply.ConditionFailed}. */
    record PutIfAbsent(Key key, byte[] value) implements KvRequest {}

    /** Writes a value if the key still has the expected one (empty array never equals absence). */
    record ConditionalPut(Key key, byte[] expected, byte[] value) implements KvRequest {}

    /**
     * Checks that nobody else wrote in the span after {@code since}; otherwise
     * {@link BatchReply.RefreshFailed}. This is how an optimistic transaction's reads are validated
     * in the same atomic step as its writes.
     */
    record Refresh(Span span, Timestamp since) implements KvRequest {}

    /**
     * Changes a range rather than its rows. It is the only request of its batch, may be repeated
     * safely, and is answered by {@link KvResponse.Done} or {@link BatchReply.Rejected}.
     */
    sealed interface Admin extends KvRequest {
        /** A key of the range. */
        Key key();
    }

    /**
     * Starts a range at the key, unless one starts there already.
     *
     * @param enforcedUntil see {@link RangeDescriptor#splitEnforcedUntil}; replaces the value of an
     *     existing split, unless it is zero
     */
    record Split(Key key, Timestamp enforcedUntil) implements Admin {}

    /** Stops enforcing the split at the key, which must be the start of a range. */
    record Unsplit(Key key) implements Admin {}

    /**
     * Describes the range that holds the key. It is the only request of its batch, and is answered
     * by {@link KvResponse.RangeInfo}.
     */
    record RangeStats(Key key) implements KvRequest {}

    /** Moves replicas or the lease of the key's range, and is answered when they have arrived. */
    sealed interface Relocation extends Admin {}

    /** Moves a replica. Done at once if the range is on {@code to} and not on {@code from}. */
    record RelocateReplica(Key key, NodeId from, NodeId to) implements Relocation {}

    /** Moves the lease to a node that has a replica. */
    record RelocateLease(Key key, NodeId to) implements Relocation {}

    /** Moves replicas and the lease to random nodes that suit the range's zone no worse. */
    record Scatter(Key key) implements Relocation {}

    /** The keys the request touches. */
    default Span span() {
        return KvRequestSpans.of(this);
    }

    /** Whether it changes no row. */
    default boolean isRead() {
        return this instanceof Get
                || this instanceof Scan
                || this instanceof Refresh
                || isAboutRange();
    }

    /** Whether it concerns a range as a whole, and so must be alone in its batch. */
    default boolean isAboutRange() {
        return this instanceof Admin || this instanceof RangeStats;
    }
}
