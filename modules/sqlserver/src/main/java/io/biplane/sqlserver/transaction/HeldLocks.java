package io.biplane.sqlserver.transaction;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.Locking;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.api.TxnView;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.exec.TxnPriority;
import io.biplane.sql.exec.TxnRules;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The locks of one attempt of a transaction, and what its batches say about it. The transaction
 * gets its identity with the first lock, so one that takes none sends no heartbeat.
 */
@NullMarked
final class HeldLocks {
    private static final SqlError CANCELLED =
            SqlError.of(SqlState.QUERY_CANCELED, "the wait for a row lock was cancelled");

    private final KvPort port;

    /** The time at which this attempt first read each key that it has locked. */
    private final TreeMap<Key, Timestamp> readAt = new TreeMap<>();

    /** The keys of {@link #readAt} whose locks are exclusive. */
    private final Set<Key> exclusive = new TreeSet<>();

    /** The keys that it has locked for its writes. */
    private final Set<Key> written = new TreeSet<>();

    /** The plain reads of a holder of locks that have no reply. */
    private final Set<TxnId> reading = new TreeSet<>();

    /** The locking reads without a reply, by batch. */
    private final Map<TxnId, Promise<BatchReply>> outstanding = new TreeMap<>();

    private Optional<TxnMeta> meta = Optional.empty();
    private TxnPriority priority = TxnPriority.NORMAL;
    private TxnRules rules = TxnRules.INTERNAL;

    /** Marks its reads in the timestamp cache; see {@link TxnView#reader}. It is its id too. */
    private Optional<TxnId> reader = Optional.empty();

    /** Nobody has read a key of {@link #written} above this time and before its lock. */
    private Timestamp writtenAt = Timestamp.ZERO;

    private long timeoutNanos;
    private long keyBytes;
    private long writtenKeyBytes;
    private boolean isAborted;

    /** Whether a client has begun it. Only a client gets 40003 for a repeated commit. */
    private boolean isOfClient;

    /** Whether it checks a foreign key, so that its shared locks wait for uncommitted rows. */
    private boolean checksReferences;

    /** Whether the locks are released, or have passed to the commit or to another attempt. */
    private boolean isOver;

    HeldLocks(KvPort port) {
        this.port = port;
    }

    void setPriority(TxnPriority wanted) {
        priority = wanted;
    }

    void setRules(TxnRules next) {
        rules = next;
        isOfClient = true;
        if (rules.keepsTimestamp()) {
            markReads();
        }
    }

    TxnRules rules() {
        return rules;
    }

    /** From here on, its reads do not push its own writes. */
    void markReads() {
        reader = reader.or(() -> meta.map(TxnMeta::id))
                .or(() -> Optional.of(port.setup().ids().nextTxn()));
    }

    boolean marksReads() {
        return reader.isPresent();
    }

    /**
     * Whether a read of another node, which knows nothing of the transaction, waits as one of its
     * own would. That of a holder of locks could be part of a deadlock that nobody finds.
     */
    boolean readsLikeAnybody() {
        return meta.isEmpty() && !rules.isReadCommitted() && priority == TxnPriority.NORMAL;
    }

    private int rank() {
        return switch (priority) {
            case LOW -> TxnMeta.LOW;
            case NORMAL -> TxnMeta.NORMAL;
            case HIGH -> TxnMeta.HIGH;
        };
    }

    /** Whether a READ COMMITTED read waits for a row whose insertion is uncommitted. */
    boolean waitsForInserts(Optional<RowLock> lock) {
        return rules.isReadCommitted()
                && lock.filter(how -> how.strength() == RowLock.Strength.REFERENCED)
                        .isPresent();
    }

    /** @param isCheck whether it checks a constraint, and so waits for writes of any level */
    private BatchRequest withView(BatchRequest read, boolean isCheck) {
        int priority;
        if (read.isHistorical()) {
            priority = rank();
        } else if (rules.isReadCommitted()) {
            priority = isCheck ? TxnView.ALWAYS_WAITS : TxnView.NEVER_WAITS;
        } else if (isCheck && rank() != TxnMeta.HIGH && !rules.passesWrites()) {
            priority = TxnView.ALWAYS_WAITS;
        } else {
            priority = rules.passesWrites() && read.requests().getFirst().returnsRows()
                    ? TxnView.NEVER_WAITS
                    : rank();
        }
        return read.withView(
                TxnView.reading(read.isHistorical() ? Optional.empty() : reader, priority));
    }

    void setTimeout(long nanos) {
        timeoutNanos = nanos;
    }

    boolean isAborted() {
        return isAborted;
    }

    /** Sends gets or scans that lock their rows. */
    Promise<BatchReply> read(
            List<KvRequest> requests, Locking locking, Timestamp at, Timestamp uncertainTo) {
        if (isOver) {
            return Promise.failed(CANCELLED);
        }
        BatchRequest batch = withView(
                port.batch(requests, at, uncertainTo)
                        .withMeta(identity(requests.get(0)))
                        .withLocking(locking),
                checksReferences
                        && locking.strength() == Locking.Strength.SHARED
                        && locking.policy() == Locking.Wait.BLOCK);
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
     * Sends a plain read. It carries the identity, because its wait for a write can be part of a
     * deadlock.
     */
    Promise<BatchReply> send(BatchRequest plain) {
        return send(plain, false);
    }

    /** @param isCheck whether it checks a constraint, and so waits for writes of any level */
    Promise<BatchReply> send(BatchRequest plain, boolean isCheck) {
        BatchRequest read = withView(plain, isCheck);
        if (meta.isEmpty() || isOver) {
            return port.send(read);
        }
        reading.add(read.txn());
        return port.send(read.withMeta(meta.get())).then(reply -> {
            reading.remove(read.txn());
            noteAbort(reply);
        });
    }

    private void noteAbort(BatchReply reply) {
        isAborted |= reply instanceof BatchReply.TxnAborted;
    }

    private TxnMeta identity(KvRequest first) {
        if (meta.isEmpty()) {
            meta = Optional.of(new TxnMeta(
                    reader.orElseGet(port.setup().ids()::nextTxn),
                    first.span().start(),
                    rank(),
                    port.setup().clock().now()));
        }
        return meta.get();
    }

    /** How a read locks and waits. It has no strength if the rules let it take no lock. */
    Locking locking(Optional<RowLock> wanted) {
        if (wanted.isEmpty()) {
            return new Locking(Locking.Strength.NONE, Locking.Wait.BLOCK, timeoutNanos);
        }
        RowLock lock = wanted.get();
        checksReferences |= lock.strength() == RowLock.Strength.REFERENCED;
        Locking.Strength strength = switch (lock.strength()) {
            case SHARED, REFERENCED -> Locking.Strength.SHARED;
            case EXCLUSIVE ->
                rules.blocksReaders() ? Locking.Strength.BLOCKING : Locking.Strength.EXCLUSIVE;
            case CONFLICTING -> Locking.Strength.NONE;
        };
        return new Locking(
                rules.takes(lock) ? strength : Locking.Strength.NONE,
                switch (lock.policy()) {
                    case BLOCK -> Locking.Wait.BLOCK;
                    case NOWAIT -> Locking.Wait.NOWAIT;
                    case SKIP_LOCKED -> Locking.Wait.SKIP_LOCKED;
                },
                timeoutNanos,
                rules.takes(lock) && rules.replicatesLocks(),
                Locking.WHOLE);
    }

    /**
     * How it locks the keys of its writes. Under READ COMMITTED those locks are always replicated.
     * A part is merged at the commit, so its lock is not pinned.
     */
    Locking lockingWrites(long parts) {
        Locking.Strength unbuffered = rules.isReadCommitted()
                ? Locking.Strength.YIELDING
                : parts == Locking.WHOLE ? Locking.Strength.PINNED : Locking.Strength.WRITE;
        return new Locking(
                rules.buffersWrites() ? Locking.Strength.BUFFERED_WRITE : unbuffered,
                Locking.Wait.BLOCK,
                timeoutNanos,
                rules.replicatesLocks() || rules.isReadCommitted(),
                parts);
    }

    /** How a commit locks the rows into which it merges parts. */
    Locking lockingMerges() {
        return new Locking(Locking.Strength.EXCLUSIVE, Locking.Wait.BLOCK, timeoutNanos)
                .of(PartialRows.MERGING);
    }

    /** Whether it has locked the whole row exclusively. */
    boolean owns(Key key) {
        return exclusive.contains(key) || written.contains(key);
    }

    /** Whether the write of a key has the lock that it needs. */
    boolean coversWrite(Key key) {
        return written.contains(key) || (rules.buffersWrites() && exclusive.contains(key));
    }

    /** Those of the keys that lack a lock for their write, as far as the budget goes. */
    List<Key> toLock(List<Key> keys) {
        SettingsSnapshot settings = port.setup().settings().get();
        List<Key> missing = new ArrayList<>();
        long bytes = writtenKeyBytes;
        for (Key key : keys) {
            if (!coversWrite(key)) {
                bytes += key.length();
                if (!LockBudget.coversWrites(bytes, settings)) {
                    break;
                }
                missing.add(key);
            }
        }
        return missing;
    }

    void addWritten(List<Key> keys) {
        written.addAll(keys);
        writtenKeyBytes += keys.stream().mapToLong(Key::length).sum();
        writtenAt = port.setup().clock().peek();
    }

    /** Whether a snapshot has everything that was committed before the writes were locked. */
    boolean precede(Timestamp snapshot) {
        return snapshot.isAfter(writtenAt);
    }

    /** Whether a change of the key shows that the transaction was aborted. */
    boolean isReplicated(Key key) {
        return rules.replicatesLocks() && (written.contains(key) || readAt.containsKey(key));
    }

    /** Notes a row that a locking read has returned. */
    void add(Key key, RowLock lock, Timestamp at) {
        if (lock.strength() == RowLock.Strength.EXCLUSIVE) {
            exclusive.add(key);
        }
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

    /** Whether another transaction has aborted it, and so taken its locks. It asks the record. */
    Promise<Boolean> wasPushed() {
        return meta.isEmpty() || readAt.isEmpty()
                ? Promise.ready(false)
                : port.send(List.of(new KvRequest.Push(meta.get(), false)))
                        .map(reply -> ((KvResponse.TxnState)
                                        KvPort.responses(reply).getFirst())
                                .record()
                                .isFinal());
    }

    /**
     * The commit with the transaction's identity. Its coordinator releases the locks.
     *
     * @param mustLock whether it needs an identity even if it has no lock yet
     * @param at see {@link TxnView#commitAt}
     */
    BatchRequest handTo(BatchRequest commit, boolean mustLock, Timestamp at, boolean isFixed) {
        isOver = true;
        if (mustLock || priority != TxnPriority.NORMAL) {
            meta = Optional.of(identity(commit.requests().get(commit.requests().size() - 1)));
        }
        return meta.map(commit::withMeta)
                .orElse(commit)
                .withLocking(locking(Optional.empty()))
                .withView(new TxnView(reader, rank(), at, isFixed, !isOfClient));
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
        if (rules.isReadCommitted()) {
            // These locks are replicated, so the next attempt still has them.
            next.written.addAll(written);
            next.writtenKeyBytes = writtenKeyBytes;
            next.writtenAt = writtenAt;
        }
        return Optional.of(next);
    }

    void cancelWaits() {
        reading.forEach(port::stopRepeating);
        reading.clear();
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
