package io.biplane.kv.codec;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.kv.api.LockState;
import io.biplane.kv.api.Locking;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.api.TxnView;
import io.biplane.kv.api.WaitEdge;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** Bytes of the lists and options that concern locks. */
@NullMarked
final class LockCodec {
    private LockCodec() {}

    static void write(ByteWriter out, Locking locking) {
        out.constant(locking.strength())
                .constant(locking.policy())
                .varint(locking.timeoutNanos())
                .signedVarint(locking.parts());
    }

    static Locking readLocking(ByteReader in, boolean isReplicated) {
        return new Locking(
                in.constant(Locking.Strength.values()),
                in.constant(Locking.Wait.values()),
                in.varint(),
                isReplicated,
                in.signedVarint());
    }

    static void write(ByteWriter out, TxnView view) {
        out.bool(view.reader().isPresent());
        view.reader().ifPresent(id -> BatchCodec.write(out, id));
        out.signedVarint(view.readPriority())
                .timestamp(view.commitAt())
                .bool(view.isFixed())
                .bool(view.isRepeatable());
    }

    static TxnView readView(ByteReader in) {
        return new TxnView(
                in.bool() ? Optional.of(BatchCodec.readId(in)) : Optional.empty(),
                (int) in.signedVarint(),
                in.timestamp(),
                in.bool(),
                in.bool());
    }

    static void writeHolders(ByteWriter out, List<TxnMeta> holders) {
        out.list(holders, holder -> TxnCodec.write(out, holder));
    }

    static List<TxnMeta> readHolders(ByteReader in) {
        return in.list(() -> TxnCodec.readMeta(in));
    }

    static void writeEdges(ByteWriter out, List<WaitEdge> edges) {
        out.list(
                edges, edge -> BatchCodec.write(TxnCodec.write(out, edge.waiter()), edge.holder()));
    }

    static List<WaitEdge> readEdges(ByteReader in) {
        return in.list(() -> new WaitEdge(TxnCodec.readMeta(in), BatchCodec.readId(in)));
    }

    static void writeStates(ByteWriter out, List<LockState> locks) {
        out.list(locks, lock -> {
            out.varKey(lock.key()).bool(lock.txn().isPresent());
            lock.txn().ifPresent(id -> BatchCodec.write(out, id));
            out.bool(lock.isExclusive()).bool(lock.isGranted()).varint(lock.durationNanos());
        });
    }

    static List<LockState> readStates(ByteReader in) {
        return in.list(() -> new LockState(
                in.varKey(),
                in.bool() ? Optional.of(BatchCodec.readId(in)) : Optional.empty(),
                in.bool(),
                in.bool(),
                in.varint()));
    }
}
