package io.biplane.kvserver.evaluate;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.Locking;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.codec.TxnCodec;
import io.biplane.kvserver.command.RangeRecords;
import io.biplane.kvserver.lock.HeldLock;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.WriteBatch;
import io.biplane.storage.engine.WriteOperation;

import org.jspecify.annotations.NullMarked;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The locks of a range that survive its lease, among its local records and ordered by transaction.
 * A leaseholder loads them into its lock table. Only follower reads consult them here.
 */
@NullMarked
public final class ReplicatedLocks {
    private static final int FORMAT = 1;

    /** The bytes of a transaction's id in a key. */
    private static final int ID_BYTES = 20;

    /** @param handedTo the sequence of the lease that was given it with its present time, or 0 */
    private record Stored(HeldLock lock, long handedTo) {}

    private final Engine engine;
    private final Key prefix;

    public ReplicatedLocks(Engine engine, RangeId range) {
        this.engine = engine;
        this.prefix = RangeRecords.locks(range);
    }

    /** The row whose lock an operation of a range's command removes, if any. */
    public static Optional<Key> removedBy(WriteOperation operation) {
        if (!(operation instanceof WriteOperation.RemoveLocal remove)) {
            return Optional.empty();
        }
        Key local = remove.key();
        Key prefix = RangeRecords.locks(RangeRecords.rangeOf(local));
        return local.startsWith(prefix)
                ? Optional.of(Key.wrap(Arrays.copyOfRange(
                        local.bytes(), prefix.length() + ID_BYTES, local.length())))
                : Optional.empty();
    }

    List<HeldLock> all() {
        return stored().map(Stored::lock).toList();
    }

    /**
     * The locks for a leaseholder. Earlier ones may have served reads that passed a pinned lock, so
     * it moves above them, unless it was handed over with the lease.
     *
     * @param handedOver the sequence of the lease, if its predecessor has just handed it over
     * @param served nothing was read above this under earlier leases
     */
    List<HeldLock> load(OptionalLong handedOver, Timestamp served) {
        return stored().map(one ->
                        one.lock().isPinned() && !handedOver.equals(OptionalLong.of(one.handedTo()))
                                ? one.lock().raisedTo(served.next())
                                : one.lock())
                .toList();
    }

    private Stream<Stored> stored() {
        return engine.locals(new Span(prefix, prefix.prefixEnd())).stream()
                .map(local -> read(local.value()));
    }

    /** Stores a lock, joined with the one that its transaction has there. */
    public void put(HeldLock lock, WriteBatch.Builder effect) {
        Optional<HeldLock> held = engine.local(local(lock.txn().id(), lock.key()))
                .map(bytes -> read(bytes).lock());
        HeldLock joined = held.map(old -> {
                    HeldLock stronger = old.strength().compareTo(lock.strength()) >= 0 ? old : lock;
                    return new HeldLock(
                            old.key(),
                            old.txn(),
                            stronger.strength(),
                            stronger.at(),
                            old.parts() | lock.parts());
                })
                .orElse(lock);
        if (!held.equals(Optional.of(joined))) {
            handOver(joined, 0, effect);
        }
    }

    /** Stores a lock as it is now, for the lease of that sequence. */
    public void handOver(HeldLock lock, long sequence, WriteBatch.Builder effect) {
        ByteWriter out = new ByteWriter(96).varint(FORMAT).varKey(lock.key());
        TxnCodec.write(out, lock.txn()).constant(lock.strength()).timestamp(lock.at());
        if (sequence != 0 || lock.parts() != Locking.WHOLE) {
            out.signedVarint(lock.parts()).varint(sequence);
        }
        effect.putLocal(local(lock.txn().id(), lock.key()), out.toBytes());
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

    private static Stored read(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        in.version(FORMAT);
        HeldLock lock = new HeldLock(
                in.varKey(),
                TxnCodec.readMeta(in),
                in.constant(Locking.Strength.values()),
                in.timestamp(),
                in.atEnd() ? Locking.WHOLE : in.signedVarint());
        return new Stored(lock, in.atEnd() ? 0 : in.varint());
    }
}
