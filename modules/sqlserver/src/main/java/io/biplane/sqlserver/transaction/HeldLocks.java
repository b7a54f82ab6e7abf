package io.biplane.sqlserver.transaction;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.Locking;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnMeta;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.exec.TxnPriority;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The row locks of one attempt of a transaction. The transaction gets its identity with the first
 * lock, so one that only reads or writes blindly has none, and sends no heartbeat.
 */
@NullMarked
final class HeldLocks {
    private static final SqlError CANCELLED =
            SqlError.of(SqlState.QUERY_CANCELED, "the wait for a row lock was cancelled");

    private final KvPort port;

    /** The time at which this attempt first read each key that it has locked. */
    private final TreeMap<Key, Timestamp> readAt = new TreeMap<>();

    /** The locking reads without a reply, by batch. */
    private final Map<TxnId, Promise<BatchReply>> outstanding = new TreeMap<>();

    private Optional<TxnMeta> meta = Optional.empty();
    private TxnPriority priority = TxnPriority.NORMAL;
    private long timeoutNanos;
    private long keyBytes;
    private boolean isAborted;

    /** Whether the locks are released, or have passed to the commit or to another attempt. */
    private boolean isOver;

    HeldLocks(KvPort port) {
        this.port = port;
    }

    void setPriority(TxnPriority wanted) {
        priority = wanted;
    }

    void setTimeout(long nanos) {
        timeoutNanos = nanos;
    }

    boolean isAborted() {
        return isAborted;
    }

    /** Sends gets or scans that lock their rows. */
    Promise<BatchReply> read(
            List<KvRequest> requests, RowLock lock, Timestamp at, Timestamp uncertainTo) {
        if (isOver) {
            return Promise.failed(CANCELLED);
        }
        BatchRequest batch = port.batch(requests, at, uncertainTo)
                .withMeta(identity(requests.get(0)))
                .withLocking(locking(lock));
        Promise<BatchReply> awaited = Promise.pending();
        outstanding.put(batch.txn(), awaited);
        port.send(batch).onComplete(outcome -> {
            if (outstanding.remove(batch.txn()) != null) {
                awaited.settleIfPending(outcome);
            }
        });
        return awaited.then(this::noteAbort);
    }

    /**
     * Sends a plain read. It carries the identity, because its wait for an intent can be part of a
     * deadlock.
     */
    Promise<BatchReply> send(BatchRequest read) {
        return meta.isEmpty() || isOver
                ? port.send(read)
                : port.send(read.withMeta(meta.get())).then(this::noteAbort);
    }

    private void noteAbort(BatchReply reply) {
        isAborted |= reply instanceof BatchReply.TxnAborted;
    }

    private TxnMeta identity(KvRequest first) {
        if (meta.isEmpty()) {
            int rank = switch (priority) {
                case LOW -> TxnMeta.LOW;
                case NORMAL -> TxnMeta.NORMAL;
                case HIGH -> TxnMeta.HIGH;
            };
            meta = Optional.of(new TxnMeta(
                    port.setup().ids().nextTxn(),
                    first.span().start(),
                    rank,
                    port.setup().clock().now()));
        }
        return meta.get();
    }

    private Locking locking(RowLock lock) {
        return new Locking(
                switch (lock.strength()) {
                    case SHARED -> Locking.Strength.SHARED;
                    case EXCLUSIVE -> Locking.Strength.EXCLUSIVE;
                },
                switch (lock.policy()) {
                    case BLOCK -> Locking.Wait.BLOCK;
                    case NOWAIT -> Locking.Wait.NOWAIT;
                    case SKIP_LOCKED -> Locking.Wait.SKIP_LOCKED;
                },
                timeoutNanos);
    }

    /** Notes a row that a locking read has returned. */
    void add(Key key, Timestamp at) {
        if (readAt.putIfAbsent(key, at) == null) {
            keyBytes += key.length();
        }
    }

    /** Throws 53400 if the transaction has locked more than it may. */
    void checkBudget() {
        LockBudget.lockRefusal(readAt.size(), keyBytes, port.setup().settings().get())
                .ifPresent(error -> {
                    throw new SqlException(error);
                });
    }

    /**
     * Requests that fail if a locked key has changed, which it can after a lost lease.
     *
     * @param others the commit's other refreshes. The keys that they cover are left out
     */
    List<KvRequest> refreshes(List<KvRequest> others) {
        if (readAt.isEmpty()) {
            return List.of();
        }
        TreeMap<Key, Timestamp> left = new TreeMap<>(readAt);
        for (KvRequest other : others) {
            // A later statement's read may have seen the change already.
            Timestamp since = ((KvRequest.Refresh) other).since();
            left.subMap(other.span().start(), other.span().end())
                    .values()
                    .removeIf(at -> !since.isAfter(at));
        }
        List<KvRequest> requests = new ArrayList<>();
        left.forEach((key, at) -> requests.add(new KvRequest.Refresh(Span.of(key), at)));
        return requests;
    }

    /** Verifies the locks of a transaction that writes nothing; empty if it has none. */
    Optional<Promise<BatchReply>> verify() {
        return readAt.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        send(port.batch(refreshes(List.of()), Timestamp.ZERO, Timestamp.ZERO)));
    }

    /**
     * The commit with the transaction's identity. Its coordinator releases the locks.
     *
     * @param mustLock whether it needs an identity even if it has no lock yet
     */
    BatchRequest handTo(BatchRequest commit, boolean mustLock) {
        isOver = true;
        if (mustLock || priority != TxnPriority.NORMAL) {
            meta = Optional.of(identity(commit.requests().get(commit.requests().size() - 1)));
        }
        return meta.map(commit::withMeta)
                .orElse(commit)
                .withLocking(new Locking(Locking.Strength.NONE, Locking.Wait.BLOCK, timeoutNanos));
    }

    /** Passes the locks to the next attempt; empty if there are none. */
    Optional<HeldLocks> handOver() {
        if (meta.isEmpty() || isAborted || isOver) {
            return Optional.empty();
        }
        isOver = true;
        cancelWaits();
        HeldLocks next = new HeldLocks(port);
        next.meta = meta;
        next.priority = priority;
        next.timeoutNanos = timeoutNanos;
        return Optional.of(next);
    }

    void cancelWaits() {
        Map<TxnId, Promise<BatchReply>> cancelled = new TreeMap<>(outstanding);
        outstanding.clear();
        cancelled.forEach((batch, awaited) -> {
            port.stopRepeating(batch);
            awaited.fail(CANCELLED);
        });
    }

    /** Releases the locks, unless they have been handed on. */
    void release() {
        if (!isOver) {
            isOver = true;
            cancelWaits();
            meta.ifPresent(txn -> port.rollback(txn.id()));
        }
    }
}
