package io.biplane.kv.api;

import io.biplane.base.codec.DeclaredLength;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;

import java.util.List;
import java.util.Optional;

/** One operation of a batch. */
public sealed interface KvRequest {
    /** The keys the request touches. */
    Span span();

    /** How it is latched, admitted and authorized. */
    RequestTraits traits();

    /** Touches one key. */
    sealed interface OfKey extends KvRequest {
        Key key();

        @Override
        default Span span() {
            return Span.of(key());
        }
    }

    /** Writes the value of one key. */
    sealed interface RowWrite extends OfKey {
        @Override
        default RequestTraits traits() {
            return RequestTraits.ROW_WRITE;
        }
    }

    /** The newest value at the batch's read time. Answered by {@link KvResponse.Value}. */
    record Get(Key key) implements OfKey {
        @Override
        public RequestTraits traits() {
            return RequestTraits.ROW_READ;
        }
    }

    /**
     * Live keys of a span in order. Answered by {@link KvResponse.Rows}.
     *
     * @param maxRows at most so many, at least 1
     * @param reverse from the highest key down
     * @param known if present, a range that holds the whole span may answer with
     *     {@link KvResponse.Delta} instead. Only for a forward scan in a batch that neither writes
     *     nor locks
     */
    record Scan(Span span, int maxRows, boolean reverse, Optional<KnownRows> known)
            implements KvRequest {
        public Scan(Span span, int maxRows, boolean reverse) {
            this(span, maxRows, reverse, Optional.empty());
        }

        @Override
        public RequestTraits traits() {
            return RequestTraits.ROW_READ;
        }
    }

    /** Writes a value. Answered by {@link KvResponse.Done}. */
    record Put(Key key, byte[] value) implements RowWrite {}

    /** Removes a key (writes a tombstone). Answered by {@link KvResponse.Done}. */
    record Delete(Key key) implements RowWrite {}

    /** Writes a value where the key has none; otherwise {@link BatchReply.ConditionFailed}. */
    record PutIfAbsent(Key key, byte[] value) implements RowWrite {}

    /** Writes a value if the key still has the expected one (empty array never equals absence). */
    record ConditionalPut(Key key, byte[] expected, byte[] value) implements RowWrite {}

    /**
     * Checks that nobody else wrote in the span after {@code since}; otherwise
     * {@link BatchReply.RefreshFailed}. This is how an optimistic transaction's reads are validated
     * in the same atomic step as its writes.
     */
    record Refresh(Span span, Timestamp since) implements KvRequest {

        @Override
        public RequestTraits traits() {
            return RequestTraits.REFRESH;
        }
    }

    /**
     * Changes the range of its key rather than any rows. It is the only request of its batch, may
     * be repeated safely, and is answered by {@link KvResponse.Done} or
     * {@link BatchReply.Rejected}.
     */
    sealed interface Admin extends OfKey {
        /** Names the capability that a virtual cluster needs for it. */
        AdminOperation operation();

        @Override
        default RequestTraits traits() {
            return RequestTraits.RANGE_CHANGE;
        }
    }

    /**
     * Starts a range at the key, unless one starts there already.
     *
     * @param enforcedUntil see {@link RangeDescriptor#splitEnforcedUntil}; replaces the value of an
     *     existing split, unless it is zero
     */
    record Split(Key key, Timestamp enforcedUntil) implements Admin {
        @Override
        public AdminOperation operation() {
            return AdminOperation.ADMIN_SPLIT;
        }
    }

    /** Stops enforcing the split at the key, which must be the start of a range. */
    record Unsplit(Key key) implements Admin {
        @Override
        public AdminOperation operation() {
            return AdminOperation.ADMIN_UNSPLIT;
        }
    }

    /**
     * Describes the range that holds the key. It is the only request of its batch, and is answered
     * by {@link KvResponse.RangeInfo}.
     */
    record RangeStats(Key key) implements OfKey {
        @Override
        public RequestTraits traits() {
            return RequestTraits.RANGE_READ;
        }
    }

    /** Moves replicas or the lease of the key's range, and is answered when they have arrived. */
    sealed interface Relocation extends Admin {}

    /** Moves a replica. Done at once if the range is on {@code to} and not on {@code from}. */
    record RelocateReplica(Key key, NodeId from, NodeId to) implements Relocation {
        @Override
        public AdminOperation operation() {
            return AdminOperation.ADMIN_RELOCATE_RANGE;
        }
    }

    /** Moves the lease to a node that has a replica. */
    record RelocateLease(Key key, NodeId to) implements Relocation {
        @Override
        public AdminOperation operation() {
            return AdminOperation.ADMIN_TRANSFER_LEASE;
        }
    }

    /**
     * Moves replicas and the lease to nodes that suit the range's zone no worse.
     *
     * @param order the nodes, the preferred first; empty for a random order
     */
    record Scatter(Key key, List<NodeId> order) implements Relocation {
        public Scatter(Key key) {
            this(key, List.of());
        }

        @Override
        public AdminOperation operation() {
            return AdminOperation.ADMIN_SCATTER;
        }
    }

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
    record Export(Span span, Timestamp after, boolean allRevisions, int maxBytes) implements Paged {
        @Override
        public RequestTraits traits() {
            return RequestTraits.BULK_READ;
        }
    }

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

        @Override
        public Span span() {
            return new Span(versions.getFirst().key(), versions.getLast().key().next());
        }

        @Override
        public RequestTraits traits() {
            return keepsTimestamps ? RequestTraits.HISTORY_REWRITE : RequestTraits.BULK_WRITE;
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
    record Clear(Span span, Timestamp collectedUpTo, boolean raisesThreshold) implements Paged {
        @Override
        public RequestTraits traits() {
            return RequestTraits.BULK_WRITE;
        }
    }

    /**
     * Asks a rangefeed for its next page, and is answered by {@link KvResponse.FeedPage} when there
     * is one. Each request is the credit for one page.
     *
     * @param after the caller has all versions of the span up to this time
     * @param cursor from the previous page. Without one that the replica knows, the feed starts
     *     with a catch-up scan above {@code after}
     */
    record Feed(Span span, Timestamp after, Optional<TxnId> cursor) implements Paged {
        @Override
        public RequestTraits traits() {
            return RequestTraits.FEED;
        }
    }

    /**
     * Removes the versions in a span above {@code to}, so that reads of any later time see the rows
     * of that time. Answered by {@link KvResponse.Progress}. Source: CockroachDB
     * {@code RevertRange}.
     *
     * @param historyFrom at most {@code to}. The GC threshold rises to it, so that a read of a time
     *     of which the span has only some versions fails
     */
    record Revert(Span span, Timestamp to, Timestamp historyFrom) implements Paged {
        @Override
        public RequestTraits traits() {
            return RequestTraits.HISTORY_REWRITE;
        }
    }

    /**
     * Makes the ranges of a virtual cluster's span reject batches with a lower
     * {@link BatchRequest#epoch}. A fence is never lowered. Answered by
     * {@link KvResponse.Progress}, once the earlier writes have been applied.
     */
    record Fence(Span span, long epoch) implements Paged {
        /** Starts the message with which a range rejects a late rewrite of history. */
        public static final String REFUSAL = "the range is fenced at epoch ";

        @Override
        public RequestTraits traits() {
            return RequestTraits.FENCE;
        }
    }

    /** Concerns a transaction's record or intents. It may be repeated safely. */
    sealed interface OfTxn extends KvRequest {}

    /**
     * Goes to the range of the transaction's anchor, and is answered by {@link KvResponse.TxnState}
     * with the record as it is afterwards.
     */
    sealed interface OfRecord extends OfTxn {
        TxnMeta txn();

        @Override
        default Span span() {
            return Span.of(txn().anchor());
        }

        @Override
        default RequestTraits traits() {
            return RequestTraits.TXN_RECORD;
        }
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
    record QueryIntent(Key key, TxnId txn, Timestamp at) implements OfTxn, OfKey {
        @Override
        public RequestTraits traits() {
            return RequestTraits.INTENTS;
        }
    }

    /**
     * Removes a finished transaction's intents in a span. Answered by {@link KvResponse.Done}.
     *
     * @param commitAt the intents of this time become versions; zero if it was aborted
     */
    record Resolve(Span span, TxnId txn, Timestamp commitAt) implements OfTxn {
        @Override
        public RequestTraits traits() {
            return RequestTraits.INTENTS;
        }
    }

    /**
     * Concerns what a leaseholder keeps in memory about locks. It is the only request of its batch,
     * and takes no latch.
     */
    sealed interface OfLocks extends KvRequest {
        @Override
        default RequestTraits traits() {
            return RequestTraits.LOCKS;
        }
    }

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

        @Override
        public Span span() {
            return Span.of(txn.anchor());
        }
    }

    /** The locks in a span and their queues. Answered by {@link KvResponse.Locks}. */
    record QueryLocks(Span span) implements OfLocks, Paged {}

    /** Whether it is a get or a scan. */
    default boolean returnsRows() {
        return traits() == RequestTraits.ROW_READ;
    }

    /** Whether it writes the value of one key. */
    default boolean writesRow() {
        return traits() == RequestTraits.ROW_WRITE;
    }

    /** Whether a commit over several ranges may contain it. */
    default boolean isPartOfCommit() {
        return writesRow() || this instanceof Refresh;
    }

    /** Whether it changes what a read of the past returns. */
    default boolean rewritesHistory() {
        return traits() == RequestTraits.HISTORY_REWRITE;
    }

    /** The keys that one range must hold to evaluate the request. */
    default Span routedSpan() {
        return this instanceof Paged ? Span.of(span().start()) : span();
    }

    /** The part of it for a range that holds only {@code part} of its span. */
    default KvRequest within(Span part) {
        return switch (this) {
            case Scan scan -> new Scan(part, scan.maxRows(), scan.reverse());
            case Refresh refresh -> new Refresh(part, refresh.since());
            case Resolve resolve -> new Resolve(part, resolve.txn(), resolve.commitAt());
            case OfKey _, OfRecord _, OfLocks _, Paged _ -> this;
        };
    }

    /** The time that it compares with the GC threshold, besides its batch's; zero for none. */
    default Timestamp oldestNeeded() {
        return switch (this) {
            case OfKey _, Scan _, OfTxn _, OfLocks _, Ingest _, Feed _, Revert _, Fence _ ->
                Timestamp.ZERO;
            case Refresh refresh -> refresh.since();
            case Export export -> export.after();
            case Clear clear -> clear.collectedUpTo();
        };
    }

    /** The size of the keys and values that it stores, which the rate limiter charges. */
    default long writtenBytes() {
        return switch (this) {
            case Put(Key key, byte[] value) -> key.length() + DeclaredLength.of(value);
            case PutIfAbsent(Key key, byte[] value) -> key.length() + DeclaredLength.of(value);
            case ConditionalPut(Key key, var _, byte[] value) ->
                key.length() + DeclaredLength.of(value);
            case Ingest ingest ->
                ingest.versions().stream().mapToLong(KeyVersion::bytes).sum();
            case Get _, Scan _, Delete _, Refresh _, Admin _, RangeStats _, OfTxn _, OfLocks _ -> 0;
            case Export _, Clear _, Feed _, Revert _, Fence _ -> 0;
        };
    }

    /** Whether it changes no row. */
    default boolean isRead() {
        return switch (traits().latch()) {
            case NONE, READ, WAIT_ONLY, RANGE -> true;
            case WRITE, TXN_RECORD -> false;
        };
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
