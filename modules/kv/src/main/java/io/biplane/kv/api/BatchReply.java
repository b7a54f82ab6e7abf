package io.biplane.kv.api;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;

import java.util.List;
import java.util.Optional;

/**
 * Outcome of a batch. The first two failures concern routing and are handled by the sender; the
 * rest reach its caller.
 */
public sealed interface BatchReply {
    /**
     * All requests done.
     *
     * @param responses one a request, in order
     * @param at time of the reads, or of the writes if there were any
     */
    record Ok(List<KvResponse> responses, Timestamp at) implements BatchReply {
        public Ok {
            responses = List.copyOf(responses);
        }
    }

    /** This replica may not serve. The lease tells who may, if known. */
    record NotLeaseHolder(
            RangeId range, Optional<RangeDescriptor> descriptor, Optional<NodeId> holder)
            implements BatchReply {}

    /**
     * The range does not hold the keys (any more), or the node has no such range; what it knows
     * instead.
     */
    record RangeKeyMismatch(List<RangeDescriptor> known) implements BatchReply {
        public RangeKeyMismatch {
            known = List.copyOf(known);
        }
    }

    /**
     * The batch waits for a lock or an intent, and keeps its place if it is sent again at once. The
     * sender does that, so this reply does not reach its caller.
     *
     * @param holders those that have been in its way for long enough to suspect a deadlock
     */
    record Waiting(List<TxnMeta> holders) implements BatchReply {
        public Waiting {
            holders = List.copyOf(holders);
        }
    }

    /** The key is locked, and the batch may not wait, or has waited for its lock timeout. */
    record LockNotAvailable(Key key, boolean isTimeout) implements BatchReply {}

    /** A locking read has its locks, but the key has a newer version: read again at {@code at}. */
    record WriteTooOld(Key key, Timestamp at) implements BatchReply {}

    /**
     * A conditional write met another value.
     *
     * @param futureAt the time of that value if it is synthetic, and otherwise zero
     */
    record ConditionFailed(Key key, Optional<byte[]> actual, Timestamp futureAt)
            implements BatchReply {
        public ConditionFailed(Key key, Optional<byte[]> actual) {
            this(key, actual, Timestamp.ZERO);
        }
    }

    /** A validated read has been overwritten at {@code at}: the transaction must be run again. */
    record RefreshFailed(Key key, Timestamp at) implements BatchReply {
        /** The key has an uncommitted write of another transaction, which may yet roll back. */
        public static RefreshFailed uncommitted(Key key) {
            return new RefreshFailed(key, Timestamp.ZERO);
        }

        public boolean isUncommitted() {
            return at.isZero();
        }
    }

    /** Nothing was done: the writes would have taken effect at {@code at}, which is too late. */
    record DeadlineExceeded(Timestamp at) implements BatchReply {}

    /**
     * Nothing was done: the batch reads, or has read, at a time of which versions may be gone.
     * Source: CockroachDB {@code BatchTimestampBeforeGCError}.
     */
    record BeforeGcThreshold(Timestamp readAt, Timestamp threshold) implements BatchReply {}

    /**
     * A value within the uncertainty interval was met at {@code at}: read again at or above it.
     *
     * @param observed the leaseholder's clock
     */
    record Uncertain(Timestamp at, Optional<ObservedTimestamp> observed) implements BatchReply {
        public Uncertain(Timestamp at) {
            this(at, Optional.empty());
        }
    }

    /** The wall: the tenant may not do this. The text is the modelled system's. */
    record Unauthorized(String message) implements BatchReply {}

    /**
     * Nothing was done and will not be: no leaseholder within the sender's patience, breaker open,
     * store full.
     */
    record Unavailable(String reason) implements BatchReply {}

    /**
     * Nothing was done: the time the batch carries, or would have to be evaluated at, is ahead of
     * the server's clock by more than the max offset. The text is the modelled system's.
     */
    record ClockUntrusted(String message) implements BatchReply {}

    /** The transaction was aborted and must be run again. The reason is the modelled system's. */
    record TxnAborted(String reason) implements BatchReply {
        /** Another transaction has aborted it. */
        public static final TxnAborted RECORD_FOUND =
                new TxnAborted("ABORT_REASON_ABORTED_RECORD_FOUND");

        /** The commit is a repetition. Its coordinator reports that as {@link Ambiguous}. */
        public static final TxnAborted POSSIBLE_REPLAY =
                new TxnAborted("ABORT_REASON_ALREADY_COMMITTED_OR_ROLLED_BACK_POSSIBLE_REPLAY");
    }

    /** An admin request cannot be carried out as asked; nothing was changed. */
    record Rejected(String message) implements BatchReply {}

    /** A write may or may not have taken effect (SQLSTATE 40003). */
    record Ambiguous(String reason) implements BatchReply {
        /** The client is not told the outcome, but the commit can no longer take effect later. */
        public static final Ambiguous SETTLED =
                new Ambiguous("an earlier attempt was not answered, and its repetition has failed");
    }
}
