package io.biplane.sql.exec;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.codec.DeclaredLength;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.sql.error.SqlError;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Counts what passes through the port, and ends the wait for it when the statement is cancelled.
 * Its state is whether anything was written: a commit of nothing is not counted as a request.
 */
public final class CountingTransaction implements KvTransaction {
    private final KvTransaction inner;
    private final WorkCounters work;
    private final Cancellation cancellation;
    private boolean hasWritten;

    public CountingTransaction(KvTransaction inner, StatementResources resources) {
        this.inner = inner;
        this.work = resources.work();
        this.cancellation = resources.cancellation();
    }

    @Override
    public Promise<List<Optional<byte[]>>> get(List<Key> keys) {
        work.noteRead(keys);
        return countedGet(() -> inner.get(keys));
    }

    @Override
    public Promise<List<Optional<byte[]>>> get(List<Key> keys, RowLock lock) {
        work.noteRead(keys);
        return countedGet(() -> inner.get(keys, lock)).recover(SqlError.class, this::stopWaiting);
    }

    private Promise<List<Optional<byte[]>>> countedGet(
            Supplier<Promise<List<Optional<byte[]>>>> read) {
        if (cancellation.reason().isPresent()) {
            return Promise.failed(cancellation.reason().get());
        }
        work.addKvRequest();
        return cancellation.orCancelled(read.get()).then(values -> {
            for (Optional<byte[]> value : values) {
                if (value.isPresent()) {
                    work.addRowsRead(1);
                    work.addKvBytesRead(DeclaredLength.of(value.get()));
                }
            }
        });
    }

    @Override
    public Promise<ScanPage> scan(Span span, int maxRows, boolean reverse) {
        work.noteRead(span);
        return countedScan(() -> inner.scan(span, maxRows, reverse));
    }

    @Override
    public Promise<ScanPage> scan(Span span, int maxRows, boolean reverse, RowLock lock) {
        work.noteRead(span);
        return countedScan(() -> inner.scan(span, maxRows, reverse, lock))
                .recover(SqlError.class, this::stopWaiting);
    }

    @Override
    public Promise<List<ScanPage>> scan(List<Span> spans, int maxRows) {
        spans.forEach(work::noteRead);
        return counted(() -> inner.scan(spans, maxRows)).then(pages -> pages.forEach(this::count));
    }

    @Override
    public Promise<List<ScanPage>> search(List<Span> spans, int maxRows) {
        spans.forEach(work::noteRead);
        return counted(() -> inner.search(spans, maxRows))
                .then(pages -> pages.forEach(this::count))
                .recover(SqlError.class, this::stopWaiting);
    }

    @Override
    public Promise<BigDecimal> writeTime(Key key) {
        return counted(() -> inner.writeTime(key));
    }

    @Override
    public Promise<Unit> holdReads(List<Span> spans) {
        return counted(() -> inner.holdReads(spans));
    }

    @Override
    public void holdAbsent(List<Key> keys) {
        inner.holdAbsent(keys);
    }

    @Override
    public void guardAtomically(Key key) {
        inner.guardAtomically(key);
    }

    @Override
    public Promise<Boolean> isCurrent(Key key, long version) {
        return cancellation.orCancelled(inner.isCurrent(key, version));
    }

    @Override
    public Promise<Unit> awaitReads() {
        return cancellation.orCancelled(inner.awaitReads());
    }

    @Override
    public Promise<Unit> lockWrites() {
        return cancellation
                .orCancelled(inner.lockWrites())
                .recover(SqlError.class, this::stopWaiting);
    }

    @Override
    public Promise<Unit> lockLargeWrites() {
        return cancellation
                .orCancelled(inner.lockLargeWrites())
                .recover(SqlError.class, this::stopWaiting);
    }

    @Override
    public void narrowTo(Optional<RowPart> part) {
        inner.narrowTo(part);
    }

    @Override
    public void setRules(TxnRules rules) {
        inner.setRules(rules);
    }

    /** A cancelled statement gives up its places in the queues. */
    private <T> Promise<T> stopWaiting(SqlError error) {
        if (cancellation.reason().isPresent()) {
            inner.cancelWaits();
        }
        return Promise.failed(error);
    }

    private Promise<ScanPage> countedScan(Supplier<Promise<ScanPage>> read) {
        return counted(read).then(this::count);
    }

    private <T> Promise<T> counted(Supplier<Promise<T>> read) {
        if (cancellation.reason().isPresent()) {
            return Promise.failed(cancellation.reason().get());
        }
        work.addKvRequest();
        return cancellation.orCancelled(read.get());
    }

    private void count(ScanPage page) {
        work.addRowsRead(page.rows().size());
        for (ScanPage.Pair pair : page.rows()) {
            work.addKvBytesRead(pair.key().length() + DeclaredLength.of(pair.value()));
        }
    }

    @Override
    public void setPriority(TxnPriority priority) {
        inner.setPriority(priority);
    }

    @Override
    public void setLockTimeout(long nanos) {
        inner.setLockTimeout(nanos);
    }

    @Override
    public void cancelWaits() {
        inner.cancelWaits();
    }

    @Override
    public boolean isAborted() {
        return inner.isAborted();
    }

    /** The new attempt is not counted. */
    @Override
    public Optional<KvTransaction> restart(TxnOptions options) {
        return inner.restart(options);
    }

    @Override
    public KvSavepoint savepoint() {
        return inner.savepoint();
    }

    @Override
    public void newSnapshot() {
        inner.newSnapshot();
    }

    @Override
    public boolean buffers(Key key) {
        return inner.buffers(key);
    }

    @Override
    public boolean buffersValueIn(Span span) {
        return inner.buffersValueIn(span);
    }

    @Override
    public void put(Key key, byte[] value) {
        countWrite(key.length() + DeclaredLength.of(value));
        inner.put(key, value);
    }

    @Override
    public void insert(Key key, byte[] value) {
        countWrite(key.length() + DeclaredLength.of(value));
        inner.insert(key, value);
    }

    @Override
    public void delete(Key key) {
        countWrite(key.length());
        inner.delete(key);
    }

    private void countWrite(int bytes) {
        hasWritten = true;
        work.addRowsWritten(1);
        work.addKvBytesWritten(bytes);
    }

    @Override
    public void guard(Key key, long version) {
        inner.guard(key, version);
    }

    /** Whoever began a commit decides whether a cancellation ends the wait for it. */
    @Override
    public Promise<CommitResult> commit() {
        if (cancellation.reason().isPresent()) {
            inner.rollback();
            return Promise.failed(cancellation.reason().get());
        }
        if (hasWritten) {
            work.addKvRequest();
        }
        return inner.commit();
    }

    @Override
    public void readsBy(Key key, long version) {
        inner.readsBy(key, version);
    }

    @Override
    public void giveUp() {
        inner.giveUp();
    }

    @Override
    public void rollback() {
        inner.rollback();
    }

    @Override
    public Optional<LeafState> leaf() {
        return inner.leaf();
    }

    @Override
    public void adopt(LeafState leaf, List<Span> spans) {
        inner.adopt(leaf, spans);
    }

    @Override
    public Timestamp fixReadTime() {
        return inner.fixReadTime();
    }
}
