package io.biplane.kv.api;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;

import java.util.List;
import java.util.Optional;

/** What one request of a batch gave. */
public sealed interface KvResponse {
    /** Answer to a get: the value, empty when there is none. */
    record Value(Optional<byte[]> value) implements KvResponse {}

    /**
     * Answer to a scan.
     *
     * @param resume where a next scan in the same direction begins (its start, or its end when
     *     reverse); empty at the end
     */
    record Rows(List<Row> rows, Optional<Key> resume) implements KvResponse {
        public Rows {
            rows = List.copyOf(rows);
        }
    }

    /**
     * Answer to a scan that names {@link KnownRows}: how all rows of its span differ from those.
     *
     * @param written the rows that are new or have another value, in key order
     * @param removed the keys of those that are gone
     * @param result names the rows with these changes
     */
    record Delta(List<Row> written, List<Key> removed, KnownRows result) implements KvResponse {
        public Delta {
            written = List.copyOf(written);
            removed = List.copyOf(removed);
        }
    }

    /**
     * A range as its leaseholder has it.
     *
     * @param keyCount keys with any version
     * @param liveCount keys whose newest version is a value
     * @param versionCount versions of all keys, tombstones included
     * @param liveBytes keys and newest values of the live keys
     * @param totalBytes keys, timestamps and values of all versions
     * @param firstPadding the first key of {@link io.biplane.base.key.Padding}
     */
    record RangeInfo(
            RangeDescriptor descriptor,
            NodeId leaseholder,
            long keyCount,
            long liveCount,
            long versionCount,
            long liveBytes,
            long totalBytes,
            Optional<Key> firstPadding)
            implements KvResponse {}

    /**
     * Answer to an export.
     *
     * @param versions keys ascending, and the newest version of a key first
     * @param resume where the next page begins; empty at the end of the span
     * @param gcThreshold of the range: versions that were overwritten before it may be missing
     * @param keysRead how many keys were examined, whether or not they had changed
     */
    record Versions(
            List<KeyVersion> versions, Optional<Key> resume, Timestamp gcThreshold, int keysRead)
            implements KvResponse {
        public Versions {
            versions = List.copyOf(versions);
        }
    }

    /**
     * Answer to a paged write.
     *
     * @param resume the first key that is still to be done; empty at the end of the span
     */
    record Progress(Optional<Key> resume) implements KvResponse {}

    /**
     * Answer to a rangefeed's request.
     *
     * @param versions values and deletes, in no particular order
     * @param resolved all versions up to this time are in this page or an earlier one
     * @param beyond the end of the range, if the span goes further. The page says nothing of the
     *     keys from there on
     * @param cursor continues the feed; valid once
     * @param keysRead how many keys a catch-up scan examined
     */
    record FeedPage(
            List<KeyVersion> versions,
            Timestamp resolved,
            Optional<Key> beyond,
            TxnId cursor,
            int keysRead)
            implements KvResponse {
        public FeedPage {
            versions = List.copyOf(versions);
        }
    }

    /** Answer to a request about a transaction's record. */
    record TxnState(TxnRecord record) implements KvResponse {}

    /** Answer to the query for an intent. */
    record IntentState(boolean isFound) implements KvResponse {}

    /** Answer to a probe: the chains of waiting transactions that lead to its transaction. */
    record Waiters(List<WaitEdge> edges) implements KvResponse {
        public Waiters {
            edges = List.copyOf(edges);
        }
    }

    /**
     * Answer to the query for locks.
     *
     * @param locks by key; the holders of a key first, then its queue in order
     * @param resume the end of the range, if the span goes further
     */
    record Locks(RangeId range, List<LockState> locks, Optional<Key> resume) implements KvResponse {
        public Locks {
            locks = List.copyOf(locks);
        }
    }

    /** One live key. */
    record Row(Key key, byte[] value) {}

    /** A write or a check succeeded. */
    enum Done implements KvResponse {
        INSTANCE
    }

    /** How many rows or versions its evaluation went through, beyond a point read. */
    default long rowsVisited() {
        return switch (this) {
            case Value _, Done _ -> 0;
            case Rows page -> page.rows().size();
            case Delta delta -> (long) delta.written().size() + delta.removed().size();
            case Versions page -> Math.max(page.keysRead(), page.versions().size());
            case FeedPage page -> Math.max(page.keysRead(), page.versions().size());
            case RangeInfo _, Progress _, TxnState _, IntentState _, Waiters _, Locks _ -> 0;
        };
    }
}
