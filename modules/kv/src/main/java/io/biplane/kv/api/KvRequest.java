package io.biplane.kv.api;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;

import java.util.List;
import java.util.Optional;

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

    /**
     * Works on a span of any size, one page at a time. It is the only request of its batch and goes
     * to the range of its first key. The response names the key at which to resume.
     */
    sealed interface Paged extends KvRequest {}

    /**
     * The versions in a span above {@code after} and up to the batch's read time, which must be
     * set. Answered by {@link KvResponse.Versions}.
     *
     * @param after zero for the live rows alone, without deletes, unless {@code allRevisions}
     * @param allRevisions every version rather than the newest of each key
     * @param maxBytes the page ends with the key that reaches this size
     */
    record Export(Span span, Timestamp after, boolean allRevisions, int maxBytes)
            implements Paged {}

    /**
     * Writes versions in bulk. One that is there already is skipped; one that would replace or hide
     * another fails the batch with {@link BatchReply.ConditionFailed}. Answered by
     * {@link KvResponse.Progress}.
     *
     * @param versions at least one; keys ascending, and the newest version of a key first
     * @param keepsTimestamps whether each is written at its own timestamp, which rewrites history.
     *     Otherwise all are written at the batch's time, and a key may occur only once
     */
    record Ingest(List<KeyVersion> versions, boolean keepsTimestamps) implements Paged {
        public Ingest {
            versions = List.copyOf(versions);
            if (versions.isEmpty()) {
                throw new IllegalArgumentException("an ingest needs a version");
            }
            // Latches and authorization rely on the first and the last key.
            for (int i = 1; i < versions.size(); i++) {
                KeyVersion before = versions.get(i - 1);
                KeyVersion next = versions.get(i);
                int order = before.key().compareTo(next.key());
                if (order > 0
                        || order == 0 && !(keepsTimestamps && before.at().isAfter(next.at()))) {
                    throw new IllegalArgumentException("version " + i + " is out of order");
                }
            }
        }
    }

    /**
     * Removes all versions in a span, so that reads of the past no longer see them. Answered by
     * {@link KvResponse.Progress}, which resumes at the span's start if nothing was done.
     *
     * <p>A range that closes timestamps, is protected or is fenced keeps its history: unless the
     * threshold is raised, it writes deletes instead.
     *
     * @param collectedUpTo nothing is done until the range's GC threshold has reached this time
     * @param raisesThreshold whether reads of the range's past fail afterwards
     */
    record Clear(Span span, Timestamp collectedUpTo, boolean raisesThreshold) implements Paged {}

    /**
     * Asks a rangefeed for its next page, and is answered by {@link KvResponse.FeedPage} when there
     * is one. Each request is the credit for one page.
     *
     * @param after the caller has all versions of the span up to this time
     * @param cursor from the previous page. Without one that the replica knows, the feed starts
     *     with a catch-up scan above {@code after}
     */
    record Feed(Span span, Timestamp after, Optional<TxnId> cursor) implements Paged {}

    /**
     * Removes the versions in a span above {@code to}, so that reads of any later time see the rows
     * of that time. Answered by {@link KvResponse.Progress}. Source: CockroachDB
     * {@code RevertRange}.
     *
     * @param historyFrom at most {@code to}. The GC threshold rises to it, so that a read of a time
     *     of which the span has only some versions fails
     */
    record Revert(Span span, Timestamp to, Timestamp historyFrom) implements Paged {}

    /**
     * Makes the ranges of a virtual cluster's span reject batches with a lower
     * {@link BatchRequest#epoch}. A fence is never lowered. Answered by
     * {@link KvResponse.Progress}, once the earlier writes have been applied.
     */
    record Fence(Span span, long epoch) implements Paged {
        /** Starts the message with which a range rejects a late rewrite of history. */
        public static final String REFUSAL = "the range is fenced at epoch ";
    }

    /** Concerns a transaction's record or intents. It may be repeated safely. */
    sealed interface OfTxn extends KvRequest {}

    /**
     * Goes to the range of the transaction's anchor, and is answered by {@link KvResponse.TxnState}
     * with the record as it is afterwards.
     */
    sealed interface OfRecord extends OfTxn {
        TxnMeta txn();
    }

    /** Keeps a transaction from expiring. */
    record Heartbeat(TxnMeta txn) implements OfRecord {}

    /**
     * Stages a transaction at the time of its batch, which {@linkplain BatchRequest#laysIntents
     * lays intents} and begins with this request.
     *
     * @param writes all keys that the transaction writes, in any range; at least one
     */
    record Stage(TxnMeta txn, List<Key> writes) implements OfRecord {
        public Stage {
            writes = List.copyOf(writes);
            if (writes.isEmpty()) {
                throw new IllegalArgumentException("a staged transaction needs a write");
            }
        }
    }

    /**
     * Ends a transaction for its coordinator, unless it has ended.
     *
     * @param commitAt the staged time, at which all intents have been laid; zero to abort
     */
    record End(TxnMeta txn, Timestamp commitAt) implements OfRecord {}

    /** Aborts a pending transaction that has expired, or any pending one if {@code force}. */
    record Push(TxnMeta txn, boolean force) implements OfRecord {}

    /** Ends a transaction that is still staged at that time, after its intents were queried. */
    record Recover(TxnMeta txn, Timestamp stagedAt, boolean isCommitted) implements OfRecord {}

    /** Notes that all intents of a committed transaction are resolved, so its record may go. */
    record Forget(TxnMeta txn) implements OfRecord {}

    /**
     * Asks whether a transaction has an intent at exactly that time. If it has none, it never will.
     * Answered by {@link KvResponse.IntentState}.
     */
    record QueryIntent(Key key, TxnId txn, Timestamp at) implements OfTxn {}

    /**
     * Removes a finished transaction's intents in a span. Answered by {@link KvResponse.Done}.
     *
     * @param commitAt the intents of this time become versions; zero if it was aborted
     */
    record Resolve(Span span, TxnId txn, Timestamp commitAt) implements OfTxn {}

    /**
     * Concerns what a leaseholder keeps in memory about locks. It is the only request of its batch,
     * and takes no latch.
     */
    sealed interface OfLocks extends KvRequest {}

    /**
     * Leaves word at a transaction's anchor of who waits for it, directly or through others.
     * Answered by {@link KvResponse.Waiters}.
     *
     * @param waiters empty to ask only
     */
    record Probe(TxnMeta txn, List<WaitEdge> waiters) implements OfLocks {
        public Probe {
            waiters = List.copyOf(waiters);
        }
    }

    /** The locks in a span and their queues. Answered by {@link KvResponse.Locks}. */
    record QueryLocks(Span span) implements OfLocks, Paged {}

    /** Whether it is a get or a scan. */
    default boolean returnsRows() {
        return this instanceof Get || this instanceof Scan;
    }

    /** Whether it writes the value of one key. */
    default boolean writesRow() {
        return this instanceof Put
                || this instanceof PutIfAbsent
                || this instanceof ConditionalPut
                || this instanceof Delete;
    }

    /** Whether a commit over several ranges may contain it. */
    default boolean isPartOfCommit() {
        return writesRow() || this instanceof Refresh;
    }

    /** Whether it changes what a read of the past returns. */
    default boolean rewritesHistory() {
        return this instanceof Revert || this instanceof Ingest ingest && ingest.keepsTimestamps();
    }

    /** The keys that one range must hold to evaluate the request. */
    default Span routedSpan() {
        return this instanceof Paged ? Span.of(span().start()) : span();
    }

    /** The keys the request touches. */
    default Span span() {
        return KvRequestSpans.of(this);
    }

    /** Whether it changes no row. */
    default boolean isRead() {
        return this instanceof Get
                || this instanceof Scan
                || this instanceof Refresh
                || this instanceof Export
                || this instanceof Feed
                || this instanceof OfLocks
                || isAboutRange();
    }

    /** Whether it must be the only request of its batch. */
    default boolean isAlone() {
        return isAboutRange() || this instanceof Paged || this instanceof OfLocks;
    }

    /** Whether it concerns a range as a whole. */
    default boolean isAboutRange() {
        return this instanceof Admin || this instanceof RangeStats;
    }
}
