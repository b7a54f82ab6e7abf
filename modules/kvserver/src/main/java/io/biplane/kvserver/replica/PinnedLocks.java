package io.biplane.kvserver.replica;

import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.Lease;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kvserver.apply.ApplyOutcome;
import io.biplane.kvserver.evaluate.BatchEvaluator;
import io.biplane.kvserver.evaluate.Latches;
import io.biplane.kvserver.evaluate.ReplicatedLocks;
import io.biplane.kvserver.lock.HeldLock;
import io.biplane.kvserver.proposal.Proposals;
import io.biplane.settings.kv.Nanos;
import io.biplane.storage.engine.WriteBatch;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/**
 * Makes a leaseholder's {@linkplain io.biplane.kv.api.Locking.Strength#PINNED pinned} locks act as
 * intents. Most are released within milliseconds, so one is replicated only when it has lasted, or
 * with a lease transfer. Until then the range closes no timestamp above it. Afterwards followers
 * know of it, and only rangefeeds stay below it.
 *
 * <p>A lock is neither stored nor pushed while a command that may release it has its latch.
 */
@NullMarked
final class PinnedLocks {
    /** Our choice: far below the lag of closed timestamps, and above most transactions. */
    private static final long STORED_AFTER_NANOS = 100 * Nanos.MILLIS;

    /** A rangefeed pushes older transactions. Source: CockroachDB's {@code rangefeed} package. */
    private static final long FEED_PATIENCE_NANOS = 10 * Nanos.SECONDS;

    private final ReplicaContext context;
    private final Waits waits;
    private final Latches latches;
    private final BatchEvaluator evaluator;
    private final ReplicatedLocks replicated;

    /** When the locks that are not stored were last looked at, or found to be none. */
    private long lookedAtNanos;

    private boolean isStoring;

    PinnedLocks(ReplicaContext context, Waits waits, Latches latches, BatchEvaluator evaluator) {
        this.context = context;
        this.waits = waits;
        this.latches = latches;
        this.evaluator = evaluator;
        this.replicated = new ReplicatedLocks(context.engine(), context.range());
    }

    /** The highest time up to {@code target} that lies below the locks that no follower has. */
    Timestamp closable(Timestamp target) {
        return waits.table().hasUnstored()
                ? below(waits.table().unstored(Long.MAX_VALUE), target)
                : target;
    }

    /** The highest time up to {@code closed} at which a span can get no further version. */
    Timestamp resolvable(Span span, Timestamp closed) {
        waits.load();
        long nowNanos = context.node().views().clock().peek().wallNanos();
        for (HeldLock pin : atRest(waits.table().pins(span))) {
            if (nowNanos - pin.txn().began().wallNanos() >= FEED_PATIENCE_NANOS) {
                waits.table().push(pin, closed.next());
            }
        }
        return below(waits.table().pins(span), closed);
    }

    private static Timestamp below(List<HeldLock> pins, Timestamp target) {
        return pins.stream()
                .filter(pin -> !pin.at().isAfter(target))
                .map(pin -> Timestamp.of(pin.at().wallNanos() - 1))
                .reduce(target, Timestamp::min);
    }

    /** The locks of those transactions that are not being committed or released here. */
    private List<HeldLock> atRest(List<HeldLock> pins) {
        Set<TxnId> ending = new TreeSet<>();
        for (HeldLock pin : pins) {
            if (!latches.isUnwritten(Span.of(pin.key()))) {
                ending.add(pin.txn().id());
            }
        }
        return pins.stream().filter(pin -> !ending.contains(pin.txn().id())).toList();
    }

    /** Moves the locks above the reads that have passed them, before those are forgotten. */
    void absorbReads() {
        waits.table()
                .pins(Keyspace.ALL)
                .forEach(pin -> waits.table().push(pin, evaluator.aboveReads(pin)));
    }

    /** Moves the locks above a time up to which others may have served reads. */
    void pushAbove(Timestamp served) {
        waits.table().pins(Keyspace.ALL).forEach(pin -> waits.table().push(pin, served.next()));
    }

    /** The writes with which the command of a transfer gives the locks to the next lease. */
    WriteBatch handOver(Lease next) {
        absorbReads();
        WriteBatch.Builder effect = WriteBatch.builder();
        atRest(waits.table().pins(Keyspace.ALL))
                .forEach(pin -> replicated.handOver(pin, next.sequence(), effect));
        return effect.build();
    }

    /** A batch is about to be evaluated, and may take the first lock. */
    void onEvaluate() {
        if (!waits.table().hasUnstored()) {
            lookedAtNanos = context.nowNanos();
        }
    }

    long deadlineNanos() {
        return waits.table().hasUnstored() && !isStoring
                ? lookedAtNanos + 2 * STORED_AFTER_NANOS
                : Long.MAX_VALUE;
    }

    /**
     * Replicates the locks that have lasted, under latches that keep their release behind it.
     *
     * @param release lets go of a ticket of the latches
     */
    void storeIfDue(boolean mayPropose, Requests.Host host, LongConsumer release) {
        if (context.nowNanos() < deadlineNanos()) {
            return;
        }
        lookedAtNanos = context.nowNanos();
        List<HeldLock> due = atRest(waits.table().unstored(lookedAtNanos - STORED_AFTER_NANOS));
        if (!mayPropose || due.isEmpty()) {
            return;
        }
        WriteBatch.Builder effect = WriteBatch.builder();
        due.forEach(pin -> replicated.handOver(pin, 0, effect));
        long ticket = latches.enter(due.stream().map(pin -> Span.of(pin.key())).toList(), List.of())
                .ticket();
        isStoring = true;
        host.propose(effect.build(), new Proposals.Waiter() {
            @Override
            public void onEffect(long index) {
                due.forEach(waits.table()::markStored);
                onUnknown();
            }

            @Override
            public void onNoEffect(ApplyOutcome outcome) {
                onUnknown();
            }

            @Override
            public void onUnknown() {
                isStoring = false;
                release.accept(ticket);
            }
        });
    }
}
