package io.biplane.sql.exec;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.sql.error.SqlError;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One key-value transaction: the port through which SQL reaches storage. The cluster implements it;
 * SQL calls it from the session's thread only and waits on the promises.
 *
 * <p><b>Kind.</b> Optimistic. Reads see one snapshot, chosen at the latest by the first read and
 * moved only if all reads stay as they were, plus this transaction's own writes:
 * <em>read-your-own-writes is the adapter's duty</em>, for {@link #get} and for {@link #scan} alike
 * (buffered puts and inserts appear in order, buffered deletes hide). Writes are buffered until
 * {@link #commit}, which validates that nothing read (keys, and spans including the gaps in them)
 * has changed since, that no inserted key exists, that all guards hold, and applies the writes
 * atomically.
 *
 * <p><b>Calls.</b> {@code (get | scan | put | insert | delete | guard)* (commit | rollback)}.
 * Several reads may be outstanding; no call but {@link #giveUp} follows commit or rollback.
 * Promises fail with 40001 when the transaction has to start again, with 40003 when the fate of a
 * commit is unknown, with 08000 when the tenant is not served, otherwise with what the error is.
 *
 * <p>Values are handed over: neither side changes an array it gave or got.
 */
public interface KvTransaction {
    /** The values of {@code keys}, in their order; empty for an absent key. */
    Promise<List<Optional<byte[]>>> get(List<Key> keys);

    /**
     * Up to {@code maxRows} (at least 1) pairs of {@code span} in key order, or from its end
     * downwards when {@code reverse}. A page may be shorter than asked for, even empty, and still
     * have a resume span.
     */
    Promise<ScanPage> scan(Span span, int maxRows, boolean reverse);

    /**
     * Like {@link #get}, and locks the rows that exist until the transaction ends. If one is newer
     * than the snapshot and the snapshot cannot move, the promise fails with 40001, but the
     * transaction stays open and holds the lock. A lock that may not be waited for gives 55P03.
     *
     * <p>An adapter that has one user at a time needs no locks.
     */
    default Promise<List<Optional<byte[]>>> get(List<Key> keys, RowLock lock) {
        return get(keys);
    }

    /** Like {@link #scan}, and locks the rows as {@link #get(List, RowLock)} does. */
    default Promise<ScanPage> scan(Span span, int maxRows, boolean reverse, RowLock lock) {
        return scan(span, maxRows, reverse);
    }

    /**
     * A page of each span, as {@link #scan(Span, int, boolean)} gives it, in one request if
     * possible.
     */
    default Promise<List<ScanPage>> scan(List<Span> spans, int maxRows) {
        return Async.collect(spans, span -> scan(span, maxRows, false));
    }

    /** The same for the check of a constraint, which waits for uncommitted writes at any level. */
    default Promise<List<ScanPage>> search(List<Span> spans, int maxRows) {
        return scan(spans, maxRows);
    }

    /**
     * Keeps true that these spans, which the current snapshot has read, have no row that references
     * one which this transaction has removed, even after {@link #newSnapshot}. Under READ COMMITTED
     * that holds only against writers that lock the rows which they reference. Fails with 40001 if
     * a span has changed already, so that the statement can run again with its locks.
     */
    default Promise<Unit> holdReads(List<Span> spans) {
        return Promise.done();
    }

    /**
     * Keeps true that these keys, which the current snapshot has found absent, are absent at the
     * commit, even after {@link #newSnapshot}.
     */
    default void holdAbsent(List<Key> keys) {}

    /**
     * Locks the keys that were written since the last savepoint was made, whether or not they
     * exist. Fails like {@link #get(List, RowLock)}.
     */
    default Promise<Unit> lockWrites() {
        return Promise.done();
    }

    /**
     * The same for a statement outside a transaction, if it has written more than one batch of
     * keys. Otherwise its commit waits for them.
     */
    default Promise<Unit> lockLargeWrites() {
        return Promise.done();
    }

    /**
     * Until the next call, exclusive gets of the part's rows lock only that part, and a put of such
     * a row writes only that part. The caller must not depend on the rest of those rows.
     */
    default void narrowTo(Optional<RowPart> part) {}

    /** They hold from the next call on. Until then {@link TxnRules#INTERNAL} do. */
    default void setRules(TxnRules rules) {}

    /** Has no effect after the first lock. */
    default void setPriority(TxnPriority priority) {}

    /** Limits each later wait for a lock, the commit's included; 0 for no limit. */
    default void setLockTimeout(long nanos) {}

    /** Fails the locking reads that are outstanding with 57014. The transaction stays open. */
    default void cancelWaits() {}

    /** Whether it has lost a deadlock or was pushed, so that it can only be rolled back. */
    default boolean isAborted() {
        return false;
    }

    /**
     * Ends this attempt and begins another that holds its locks, and so cannot lose those rows
     * again. If there are no locks to keep, nothing happens and the result is empty.
     */
    default Optional<KvTransaction> restart(TxnOptions options) {
        return Optional.empty();
    }

    /**
     * Marks the present state. An adapter that runs no client's transactions need not return to it.
     */
    default KvSavepoint savepoint() {
        return () -> {
            throw new UnsupportedOperationException("this transaction cannot undo writes");
        };
    }

    /**
     * For READ COMMITTED: the next read chooses a new snapshot. Of the reads so far, the commit
     * validates only those of keys that are locked or written, and those given to
     * {@link #holdReads}.
     */
    default void newSnapshot() {}

    /** Whether a write or a deletion of the key is buffered. */
    default boolean buffers(Key key) {
        return false;
    }

    /** Whether a value is buffered for a key in {@code span}. Nothing is read. */
    boolean buffersValueIn(Span span);

    /** Buffers a write, whether or not the key exists. */
    void put(Key key, byte[] value);

    /**
     * Buffers a write that is valid only if the key is absent when the transaction commits;
     * otherwise commit answers {@link CommitResult.KeyExists}. A key this transaction deleted
     * counts as absent.
     */
    void insert(Key key, byte[] value);

    /** Buffers a deletion; an absent key is no error. */
    void delete(Key key);

    /**
     * Demands that the table descriptor at {@code key} has that version when the transaction
     * commits; otherwise commit answers {@link CommitResult.GuardFailed}. SQL guards the descriptor
     * of each table that a writing transaction uses, so that a stale plan cannot write. The check
     * may be answered from a lease or watch on the key that the adapter holds, if that is as good
     * as reading it.
     */
    void guard(Key key, long version);

    /**
     * Makes the guard of {@code key} part of the commit's own batch if no lease covers it, so that
     * the writes cannot take effect after a change of the descriptor.
     */
    default void guardAtomically(Key key) {}

    /**
     * Says that reads go by that version of the table descriptor at {@code key}. The snapshot does
     * not move beyond a change of it; a commit does not depend on it.
     */
    default void readsBy(Key key, long version) {}

    /** Whether the descriptor at {@code key} still has that version. A lease spares the read. */
    default Promise<Boolean> isCurrent(Key key, long version) {
        return Promise.ready(true);
    }

    /** Completes once no row that it has read lies in the future. */
    default Promise<Unit> awaitReads() {
        return Promise.done();
    }

    /**
     * The time at which this transaction commits, which does not move from now on: a read or a push
     * that would have to move it fails with 40001.
     */
    default Timestamp fixReadTime() {
        throw SqlError.unsupported("a timestamp without a cluster", "Connect to a node.", 0)
                .toException();
    }

    /**
     * When the value that this transaction has read for {@code key} was written, as a DECIMAL. For
     * a write of its own that is the time of its reads.
     */
    default Promise<BigDecimal> writeTime(Key key) {
        return Promise.failed(
                SqlError.unsupported("a timestamp without a cluster", "Connect to a node.", 0));
    }

    /** Validates and applies. A transaction without writes and guards may be answered at once. */
    Promise<CommitResult> commit();

    /** Runs {@code body} and commits, or rolls back if it fails. A conflict fails with 40001. */
    default <T> Promise<T> commitAfter(Function<KvTransaction, Promise<T>> body) {
        return Promise.ready(this)
                .flatMap(body)
                .recover(SqlError.class, error -> {
                    rollback();
                    return Promise.failed(error);
                })
                .flatMap(value -> commit().map(end -> end.orThrow(value)));
    }

    /**
     * Nobody waits for the commit any more: it is not sent again, lest it overtake what its client
     * does next. What has been sent may take effect.
     */
    default void giveUp() {}

    /** Forgets the transaction; never fails. */
    void rollback();

    /**
     * What others need to read on this transaction's behalf; empty when nobody else may, because it
     * has buffered writes that they would not see, or cannot. Nothing is decided by asking.
     */
    default Optional<LeafState> leaf() {
        return Optional.empty();
    }

    /**
     * Others have read {@code spans} by {@code leaf}, which this transaction gave out since its
     * last read: from now on its own reads see that instant, and the spans are validated at commit.
     */
    default void adopt(LeafState leaf, List<Span> spans) {
        throw new UnsupportedOperationException("this transaction gives out no leaf");
    }
}
