package io.biplane.sql.change;

import io.biplane.base.async.Promise;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.sql.exec.CommitResult;
import io.biplane.sql.exec.HeldRows;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.types.Bytes;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Holds back the writes of a statement with several changes, so that all of its queries read the
 * tables as they were. Gets through this object see the writes, which keeps keys unique among the
 * changes. It offers only what writers of rows call.
 */
@NullMarked
final class DeferredWrites implements KvTransaction {
    private final KvTransaction inner;
    private final HeldRows held;
    private final TreeMap<Key, Optional<byte[]>> writes = new TreeMap<>();

    DeferredWrites(KvTransaction inner, HeldRows held) {
        this.inner = inner;
        this.held = held;
    }

    /** Passes the writes on to the transaction. */
    void flush() {
        writes.forEach((key, value) ->
                value.ifPresentOrElse(bytes -> inner.put(key, bytes), () -> inner.delete(key)));
        writes.clear();
        held.release();
    }

    @Override
    public Promise<List<Optional<byte[]>>> get(List<Key> keys) {
        return inner.get(keys).map(values -> overlay(keys, values));
    }

    @Override
    public Promise<List<Optional<byte[]>>> get(List<Key> keys, RowLock lock) {
        return inner.get(keys, lock).map(values -> overlay(keys, values));
    }

    private List<Optional<byte[]>> overlay(List<Key> keys, List<Optional<byte[]>> stored) {
        List<Optional<byte[]>> values = new ArrayList<>(keys.size());
        for (int i = 0; i < keys.size(); i++) {
            values.add(writes.getOrDefault(keys.get(i), stored.get(i)));
        }
        return values;
    }

    /** Whether this statement has written the key. */
    @Override
    public boolean buffers(Key key) {
        return writes.containsKey(key);
    }

    @Override
    public void put(Key key, byte[] value) {
        held.addValue(Bytes.wrap(value));
        writes.put(key, Optional.of(value));
    }

    @Override
    public void delete(Key key) {
        held.add(new Object[0]);
        writes.put(key, Optional.empty());
    }

    @Override
    public void holdAbsent(List<Key> keys) {
        inner.holdAbsent(keys.stream().filter(key -> !buffers(key)).toList());
    }

    @Override
    public void guard(Key key, long version) {
        inner.guard(key, version);
    }

    @Override
    public Promise<ScanPage> scan(Span span, int maxRows, boolean reverse) {
        throw unused("scan");
    }

    @Override
    public boolean buffersValueIn(Span span) {
        throw unused("buffersValueIn");
    }

    @Override
    public void insert(Key key, byte[] value) {
        throw unused("insert");
    }

    @Override
    public Promise<CommitResult> commit() {
        throw unused("commit");
    }

    @Override
    public void rollback() {
        throw unused("rollback");
    }

    private static InvariantViolation unused(String method) {
        return new InvariantViolation("a change within WITH has called " + method);
    }
}
