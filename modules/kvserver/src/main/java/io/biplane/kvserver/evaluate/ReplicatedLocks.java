package io.biplane.kvserver.evaluate;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.Locking;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.codec.TxnCodec;
import io.biplane.kvserver.command.RangeRecords;
import io.biplane.kvserver.lock.HeldLock;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.WriteBatch;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * The locks of a range that survive its lease, among its local records and ordered by transaction.
 * Requests do not consult them: a new leaseholder loads them into its lock table.
 */
@NullMarked
public final class ReplicatedLocks {
    private static final int FORMAT = 1;

    private final Engine engine;
    private final Key prefix;

    public ReplicatedLocks(Engine engine, RangeId range) {
        this.engine = engine;
        this.prefix = RangeRecords.locks(range);
    }

    public List<HeldLock> all() {
        return engine.locals(new Span(prefix, prefix.prefixEnd())).stream()
                .map(local -> read(local.value()))
                .toList();
    }

    /** Stores a lock, unless its transaction has one that is as strong. */
    void put(HeldLock lock, WriteBatch.Builder effect) {
        Key local = local(lock.txn().id(), lock.key());
        if (engine.local(local)
                .filter(held -> read(held).strength().compareTo(lock.strength()) >= 0)
                .isEmpty()) {
            ByteWriter out = new ByteWriter(96).varint(FORMAT).varKey(lock.key());
            TxnCodec.write(out, lock.txn()).constant(lock.strength()).timestamp(lock.at());
            effect.putLocal(local, out.toBytes());
        }
    }

    void release(TxnId txn, Span span, WriteBatch.Builder effect) {
        engine.locals(new Span(local(txn, span.start()), local(txn, span.end())))
                .forEach(lock -> effect.removeLocal(lock.key()));
    }

    /** Removes the locks on a new range's keys, and gives them to it if it is on this store. */
    public void split(RangeDescriptor right, boolean isHere, WriteBatch.Builder batch) {
        ReplicatedLocks target = new ReplicatedLocks(engine, right.id());
        for (HeldLock lock : all()) {
            if (right.span().contains(lock.key())) {
                batch.removeLocal(local(lock.txn().id(), lock.key()));
                if (isHere) {
                    target.put(lock, batch);
                }
            }
        }
    }

    private Key local(TxnId txn, Key key) {
        return prefix.append(
                TxnRecords.withId(new ByteWriter(48), txn).raw(key.bytes()).toBytes());
    }

    private static HeldLock read(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        in.version(FORMAT);
        return new HeldLock(
                in.varKey(),
                TxnCodec.readMeta(in),
                in.constant(Locking.Strength.values()),
                in.timestamp());
    }
}
