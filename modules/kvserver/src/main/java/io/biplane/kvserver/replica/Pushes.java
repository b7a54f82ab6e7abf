package io.biplane.kvserver.replica;

import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.api.TxnRecord;
import io.biplane.kvserver.evaluate.Intent;
import io.biplane.kvserver.lock.LockTable;
import io.biplane.settings.kv.Nanos;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Pushes the transactions whose locks or intents are in the way at one range. */
@NullMarked
final class Pushes {
    /** Our choice. The modelled system's push waits at the record instead of being repeated. */
    static final long INTERVAL_NANOS = 250 * Nanos.MILLIS;

    /** Our choice: a dead gateway's locks go within 6 s, even if nobody waits for them. */
    private static final long SWEEP_NANOS = Nanos.SECONDS;

    private final ReplicaContext context;

    /** When each holder of locks was last pushed, so that a long queue sends one push. */
    private final Map<TxnId, Long> pushedAt = new TreeMap<>();

    private long sweepAtNanos;

    Pushes(ReplicaContext context) {
        this.context = context;
    }

    /** Pushes each transaction that holds some of the intents. */
    static void pushHolders(ReplicaContext context, List<Intent> met, Predicate<TxnMeta> isForced) {
        Map<TxnMeta, List<Span>> byHolder = new LinkedHashMap<>();
        for (Intent intent : met) {
            byHolder.computeIfAbsent(intent.txn(), first -> new ArrayList<>())
                    .add(Span.of(intent.key()));
        }
        byHolder.forEach((holder, spans) -> context.push(holder, isForced.test(holder), spans));
    }

    /** Pushes a holder of locks. If it has ended, all its locks in the table are released. */
    void push(LockTable table, TxnMeta holder, boolean force) {
        long nowNanos = context.nowNanos();
        Long lastNanos = pushedAt.get(holder.id());
        if (force || lastNanos == null || nowNanos - lastNanos >= INTERVAL_NANOS) {
            pushedAt.put(holder.id(), nowNanos);
            context.push(holder, force, List.of(table.extent(holder.id())));
        }
    }

    /** The table is about to get its first lock. */
    void restartSweeps() {
        sweepAtNanos = context.nowNanos() + SWEEP_NANOS;
    }

    long sweepAtNanos() {
        return sweepAtNanos;
    }

    /** Pushes the holders that are old enough to have expired: NOWAIT and SKIP LOCKED do not. */
    void sweepIfDue(LockTable table, long nowNanos) {
        if (nowNanos < sweepAtNanos) {
            return;
        }
        sweepAtNanos = nowNanos + SWEEP_NANOS;
        pushedAt.values().removeIf(lastNanos -> nowNanos - lastNanos >= INTERVAL_NANOS);
        Timestamp now = context.node().views().clock().peek();
        for (TxnMeta holder : table.holders()) {
            if (TxnRecord.absent(holder, now).isExpired(now)) {
                push(table, holder, false);
            }
        }
    }
}
