package io.biplane.kvserver.replica;

import io.biplane.base.key.Span;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.route.KvClient;
import io.biplane.kvserver.evaluate.Intent;
import io.biplane.kvserver.evaluate.Intents;
import io.biplane.settings.kv.Nanos;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The batches that wait for the intents of other transactions, without latches. A batch pushes the
 * holders while it waits, and is admitted again when the first of those intents is gone.
 */
@NullMarked
final class IntentWaits {
    /** Source: CockroachDB {@code kv.lock_table.deadlock_detection_push_delay}. */
    private static final long PUSH_DELAY_NANOS = 100 * Nanos.MILLIS;

    /** Our choice. The modelled system's push waits at the record instead of being repeated. */
    private static final long PUSH_INTERVAL_NANOS = 250 * Nanos.MILLIS;

    private static final class Waiter {
        private final Replica.Execute execute;
        private final List<Intent> met;
        private final long untilNanos;
        private long pushAtNanos;

        Waiter(Replica.Execute execute, List<Intent> met, long pushAtNanos, long untilNanos) {
            this.execute = execute;
            this.met = met;
            this.pushAtNanos = pushAtNanos;
            this.untilNanos = untilNanos;
        }
    }

    private final ReplicaContext context;
    private final Intents intents;

    /** In order of arrival. */
    private final List<Waiter> waiters = new ArrayList<>();

    IntentWaits(ReplicaContext context) {
        this.context = context;
        this.intents = new Intents(context.engine(), context.range());
    }

    void add(Replica.Execute execute, List<Intent> met) {
        long nowNanos = context.nowNanos();
        long patienceNanos = KvClient.patienceNanos(context.node().views().settings());
        waiters.add(
                new Waiter(execute, met, nowNanos + PUSH_DELAY_NANOS, nowNanos + patienceNanos));
    }

    boolean isEmpty() {
        return waiters.isEmpty();
    }

    /** Ends the wait of the batches that may get further, or of all if the lease has gone. */
    List<Replica.Execute> takeReady(boolean holdsLease) {
        return take(waiter -> !holdsLease || !isStillThere(waiter.met.get(0)));
    }

    private boolean isStillThere(Intent met) {
        return intents.on(met.key())
                .filter(now -> now.txn().equals(met.txn()) && now.at().equals(met.at()))
                .isPresent();
    }

    /** Ends the wait of the batches whose senders have given up. */
    List<Replica.Execute> takeExpired(long nowNanos) {
        return take(waiter -> waiter.untilNanos <= nowNanos);
    }

    private List<Replica.Execute> take(Predicate<Waiter> isOver) {
        List<Replica.Execute> over = new ArrayList<>();
        waiters.removeIf(waiter -> isOver.test(waiter) && over.add(waiter.execute));
        return over;
    }

    /**
     * Sends the pushes that are due. A transaction ends any holder that it outranks, so commits
     * cannot deadlock. Source: wound-wait, Rosenkrantz, Stearns and Lewis (1978).
     */
    void push(long nowNanos) {
        for (Waiter waiter : waiters) {
            if (waiter.pushAtNanos <= nowNanos) {
                waiter.pushAtNanos = nowNanos + PUSH_INTERVAL_NANOS;
                Optional<TxnMeta> own = waiter.execute.batch().meta();
                pushHolders(
                        context,
                        waiter.met,
                        holder -> own.isPresent() && own.get().outranks(holder));
            }
        }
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

    long deadlineNanos() {
        long deadline = Long.MAX_VALUE;
        for (Waiter waiter : waiters) {
            deadline = Math.min(deadline, waiter.pushAtNanos);
        }
        return deadline;
    }
}
