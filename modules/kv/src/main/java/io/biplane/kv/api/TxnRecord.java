package io.biplane.kv.api;

import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The state of a transaction. Only this record decides whether its intents become versions.
 *
 * <pre>
 *   PENDING --Stage--&gt; STAGING --End, Recover--&gt; COMMITTED
 *      |                  |
 *      +--End, Push-------+--End, Recover------&gt; ABORTED
 * </pre>
 *
 * <p>A staging transaction is implicitly committed once each of its writes has an intent at exactly
 * the staged time.
 *
 * @param at the staged time or the commit time; otherwise zero
 * @param lastActive the time of the last heartbeat or staging
 * @param writes the keys of a staging transaction, or of a committed one until they are resolved
 */
@NullMarked
public record TxnRecord(
        TxnMeta txn, Status status, Timestamp at, Timestamp lastActive, List<Key> writes) {
    /** Source: CockroachDB {@code DefaultTxnHeartbeatInterval}. */
    public static final long HEARTBEAT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Source: CockroachDB {@code txnwait.TxnLivenessThreshold}. */
    private static final long EXPIRY_NANOS = 5 * HEARTBEAT_NANOS;

    /** Our choice: twice as long as a client repeats a request by default. */
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** The order is part of the stored format. */
    public enum Status {
        PENDING,
        STAGING,
        COMMITTED,
        ABORTED
    }

    public TxnRecord {
        writes = List.copyOf(writes);
    }

    /** The state of a transaction that has no record. */
    public static TxnRecord absent(TxnMeta txn, Timestamp now) {
        Status status = isOld(txn, now) ? Status.ABORTED : Status.PENDING;
        return new TxnRecord(txn, status, Timestamp.ZERO, txn.began(), List.of());
    }

    /**
     * Whether a finished record of the transaction may be removed. From the same instant none can
     * be created, so a late request cannot revive the transaction.
     */
    public static boolean isOld(TxnMeta txn, Timestamp now) {
        return now.wallNanos() - txn.began().wallNanos() >= KEPT_NANOS;
    }

    public boolean isFinal() {
        return status == Status.COMMITTED || status == Status.ABORTED;
    }

    /** Whether its coordinator counts as dead. */
    public boolean isExpired(Timestamp now) {
        return now.wallNanos() - lastActive.wallNanos() >= EXPIRY_NANOS;
    }

    public TxnRecord activeAt(Timestamp now) {
        return new TxnRecord(txn, status, at, lastActive.max(now), writes);
    }

    public TxnRecord staged(Timestamp stagedAt, List<Key> keys) {
        return new TxnRecord(txn, Status.STAGING, stagedAt, lastActive, keys);
    }

    public TxnRecord committed() {
        return new TxnRecord(txn, Status.COMMITTED, at, lastActive, writes);
    }

    public TxnRecord aborted() {
        return new TxnRecord(txn, Status.ABORTED, Timestamp.ZERO, lastActive, List.of());
    }

    public TxnRecord resolved() {
        return new TxnRecord(txn, status, at, lastActive, List.of());
    }
}
