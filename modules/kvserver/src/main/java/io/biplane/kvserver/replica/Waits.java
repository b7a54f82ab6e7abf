package io.biplane.kvserver.replica;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.Locking;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.api.TxnView;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.change.ReplicaStage;
import io.biplane.kvserver.evaluate.BatchEvaluator;
import io.biplane.kvserver.evaluate.Evaluation;
import io.biplane.kvserver.evaluate.Intent;
import io.biplane.kvserver.evaluate.Intents;
import io.biplane.kvserver.evaluate.LockingRead;
import io.biplane.kvserver.evaluate.UncommittedWrites;
import io.biplane.kvserver.lock.Dependents;
import io.biplane.kvserver.lock.HeldLock;
import io.biplane.kvserver.lock.LockTable;
import io.biplane.settings.kv.Nanos;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * A leaseholder's lock table, and the batches that wait for locks or intents, without latches.
 *
 * <p>A waiting batch is answered {@link BatchReply.Waiting} at least once a second, and keeps its
 * place if its sender repeats it. So the sender can tell a long wait from a dead replica and can
 * look for deadlocks, and the place of a dead or cancelled sender is soon given up.
 *
 * <pre>
 *   running --meets a lock--&gt; parked --its turn--&gt; running --answered--&gt; gone
 *                               '--Waiting--&gt; away --sent again--&gt; running
 *                                               '--not sent again--&gt; gone
 * </pre>
 */
@NullMarked
final class Waits {
    /** Source: CockroachDB {@code kv.lock_table.deadlock_detection_push_delay}. */
    private static final long PUSH_DELAY_NANOS = 100 * Nanos.MILLIS;

    /** How long a batch stays parked in a queue that moves, and how long it may be away. */
    private static final long POLL_NANOS = Nanos.SECONDS;

    /**
     * A batch without a transaction takes no part in deadlock detection, but a transaction may be
     * waiting for it, as for a descriptor. After this time it ends the commit that is in its way.
     * Our choice; in the modelled system a reader pushes the writer's timestamp.
     */
    private static final long STALLED_COMMIT_NANOS = 5 * Nanos.SECONDS;

    /** Our choice, above what a transaction's default budget allows. */
    private static final int LOCKS_MAX = 500_000;

    private static final BatchReply SEND_AGAIN = new BatchReply.Waiting(List.of());

    /** A lock that a write holds while it waits for a later key. */
    private record Turn(TxnId txn, Key key) {}

    private static final class Waiter {
        private final TxnId batch;
        private final Key key;
        private final long sinceNanos;
        private Optional<Replica.Execute> parked = Optional.empty();
        private long parkedAtNanos;

        /** Empty if it waits for a lock. */
        private List<Intent> met = List.of();

        private long dueNanos = Long.MAX_VALUE;
        private final List<Turn> turns = new ArrayList<>();

        /** When its batch first had to wait in this range. */
        private Timestamp firstAt = Timestamp.MAX;

        Waiter(TxnId batch, Key key, long sinceNanos) {
            this.batch = batch;
            this.key = key;
            this.sinceNanos = sinceNanos;
        }
    }

    private final ReplicaContext context;
    private final BiConsumer<Replica.Execute, BatchReply> answer;
    private final BatchEvaluator evaluator;
    private final Intents intents;
    private final Pushes pushes;
    private final Dependents dependents = new Dependents();
    private final Map<TxnId, Waiter> waiters = new LinkedHashMap<>();

    /** Those that are parked or away. */
    private final TreeSet<Waiter> byDue =
            new TreeSet<>(Comparator.<Waiter>comparingLong(waiter -> waiter.dueNanos)
                    .thenComparing(waiter -> waiter.batch));

    /** Those that are parked at intents, in order of arrival. */
    private final Set<Waiter> atIntents = new LinkedHashSet<>();

    private LockTable table = new LockTable();

    /** Whether the table has the replicated locks. */
    private boolean isLoaded;

    Waits(
            ReplicaContext context,
            BatchEvaluator evaluator,
            BiConsumer<Replica.Execute, BatchReply> answer) {
        this.evaluator = evaluator;
        this.context = context;
        this.answer = answer;
        this.intents = new Intents(context.engine(), context.range());
        this.pushes = new Pushes(context);
        context.node().splitLocks().take(context.range()).ifPresent(this::adopt);
    }

    private void adopt(LockTable inherited) {
        table = inherited;
        pushes.restartSweeps();
        table.forEachPlace((batch, key, sinceNanos) -> {
            Waiter waiter = new Waiter(batch, key, sinceNanos);
            waiters.put(batch, waiter);
            schedule(waiter, context.nowNanos() + POLL_NANOS);
        });
    }

    boolean isEmpty() {
        return waiters.isEmpty() && table.size() == 0;
    }

    private static LockTable.Claim claim(BatchRequest batch) {
        boolean isExclusive = batch.writes()
                || (batch.isLockingRead() && batch.locking().strength() != Locking.Strength.SHARED);
        boolean isReader = !isExclusive && !batch.isLockingRead() && !batch.onlySkipsLocked();
        return new LockTable.Claim(
                batch.txn(),
                batch.meta(),
                isExclusive,
                isReader,
                batch.locking().parts());
    }

    LockTable table() {
        return table;
    }

    /**
     * A lease begins, which may follow leases under which replicated locks were taken.
     *
     * @param handedOver its sequence, if its predecessor has handed it over
     */
    void leaseStarted(OptionalLong handedOver) {
        isLoaded = true;
        for (HeldLock stored : evaluator.replicatedLocks(handedOver)) {
            if (table.size() == 0) {
                pushes.restartSweeps();
            }
            table.restore(stored, context.nowNanos());
        }
    }

    /** Gives the table the replicated locks, unless it has them. The lease must be valid. */
    void load() {
        if (!isLoaded) {
            leaseStarted(OptionalLong.empty());
        }
    }

    /**
     * The locks that a batch may not read past. It pushes the others through the timestamp cache. A
     * read of the present gets a later time after each wait, so it passes the writes above its
     * first time; otherwise a scan beside writers would never end.
     */
    private UncommittedWrites uncommitted(BatchRequest batch) {
        if (table.size() == 0) {
            return UncommittedWrites.NONE;
        }
        Waiter known = waiters.get(batch.txn());
        Timestamp limit = known != null && batch.readAt().isZero() && !batch.writes()
                ? known.firstAt
                : Timestamp.MAX;
        return new UncommittedWrites() {
            @Override
            public Optional<Key> first(Span span, Timestamp upTo) {
                return table.firstWrite(span, lock -> stops(lock, batch, upTo.min(limit)));
            }

            @Override
            public Optional<Key> firstWritten(Span span, Timestamp upTo) {
                return table.firstWrite(
                        span,
                        lock -> lock.strength().isForWrite()
                                && stops(lock, batch, upTo.min(limit)));
            }

            @Override
            public Optional<Timestamp> pinnedAt(Key key) {
                return batch.meta().flatMap(txn -> table.pin(txn.id(), key)).map(HeldLock::at);
            }
        };
    }

    /**
     * Whether a read waits for a lock. Only a pinned write can take effect in the past. The holder
     * of one part of a row passes the writers of the others.
     */
    private boolean stops(HeldLock lock, BatchRequest read, Timestamp upTo) {
        boolean readsPast =
                read.isHistorical() || read.requests().getFirst() instanceof KvRequest.Export;
        return !lock.at().isAfter(upTo)
                && lock.txn().priority() >= read.view().readPriority()
                && (lock.isPinned() || !readsPast)
                && (lock.strength() != Locking.Strength.YIELDING
                        || read.isLockingRead()
                        || read.view().readPriority() == TxnView.ALWAYS_WAITS)
                && read.meta()
                        .filter(own -> table.isExclusiveTo(own.id(), lock.key()))
                        .isEmpty();
    }

    /** The key that an export has to wait for before it may take its place among the latches. */
    Optional<Key> firstPinned(BatchRequest batch) {
        if (!(batch.requests().getFirst() instanceof KvRequest.Export export)) {
            return Optional.empty();
        }
        load();
        return uncommitted(batch).first(export.span(), batch.readAt());
    }

    /** Evaluates a batch, unless a lock is in its way. */
    Evaluation evaluate(BatchRequest batch, RangeDescriptor range, Timestamp now) {
        load();
        if (batch.requests().get(0) instanceof KvRequest.OfLocks request) {
            // It reads no row and has no latch, so it does not count as a read at this time.
            BatchReply reply = new BatchReply.Ok(List.of(respond(request, range.span())), now);
            return new Evaluation(reply, Optional.empty(), Timestamp.ZERO);
        }
        if (batch.isLockingRead() || batch.onlySkipsLocked()) {
            return lock(batch, now);
        }
        Evaluation evaluation = evaluator.evaluate(batch, range, uncommitted(batch), now);
        if (table.size() > 0 && dependsOnHolders(evaluation)) {
            LockTable.Claim claim = claim(batch);
            for (Key key : batch.writtenKeys()) {
                // The holder of a part writes the whole row, into which it has merged that part.
                if (!table.admits(claim, key)
                        && batch.meta()
                                .filter(own -> table.isExclusiveTo(own.id(), key))
                                .isEmpty()) {
                    return Evaluation.locked(key);
                }
            }
        }
        return evaluation;
    }

    /** A write need not wait if it has taken effect before, or fails whatever the holders do. */
    private boolean dependsOnHolders(Evaluation evaluation) {
        return evaluation.effect().isPresent()
                || !evaluation.blockedBy().isEmpty()
                || (evaluation.reply() instanceof BatchReply.RefreshFailed stale
                        && stale.isUncommitted())
                || (evaluation.reply() instanceof BatchReply.ConditionFailed(Key key, var _, var _)
                        && table.firstWrite(Span.of(key), _ -> true).isPresent());
    }

    private KvResponse respond(KvRequest.OfLocks request, Span range) {
        return switch (request) {
            case KvRequest.Probe probe ->
                new KvResponse.Waiters(dependents.exchange(probe, context.nowNanos()));
            case KvRequest.QueryLocks(Span span) ->
                new KvResponse.Locks(
                        context.range(),
                        table.describe(span, context.nowNanos()),
                        range.contains(span) ? Optional.empty() : Optional.of(range.end()));
        };
    }

    private Evaluation lock(BatchRequest batch, Timestamp now) {
        if (table.size() >= LOCKS_MAX) {
            BatchReply full = new BatchReply.Rejected("the lock table of " + context.range()
                    + " is full: it holds " + LOCKS_MAX + " locks. Lock fewer rows at a time");
            return new Evaluation(full, Optional.empty(), Timestamp.ZERO);
        }
        if (table.size() == 0) {
            pushes.restartSweeps();
        }
        LockTable.Claim claim = claim(batch);
        LockingRead.Locks locks = new LockingRead.Locks() {
            @Override
            public boolean isFree(Key key) {
                return table.admits(claim, key);
            }

            @Override
            public void take(HeldLock lock) {
                table.acquire(claim, lock.key(), context.nowNanos());
                if (lock.strength().stopsReaders()) {
                    table.markWritten(lock, context.nowNanos());
                }
            }
        };
        return evaluator.lock(batch, locks, uncommitted(batch), now);
    }

    /**
     * Parks a batch, or refuses it if it may not wait.
     *
     * @param met the intents in its way, the first of them at the key; empty if the key is locked
     */
    void add(Replica.Execute execute, Key key, List<Intent> met) {
        BatchRequest batch = execute.batch();
        LockTable.Claim claim = claim(batch);
        long nowNanos = context.nowNanos();
        List<TxnMeta> weaker = table.blockers(claim, key, nowNanos).stream()
                .filter(holder -> overrules(batch, holder))
                .toList();
        if (batch.locking().policy() == Locking.Wait.NOWAIT
                && weaker.isEmpty()
                && intents.on(key).isEmpty()) {
            answer.accept(execute, new BatchReply.LockNotAvailable(key, false));
            return;
        }
        if (met.isEmpty() && isOvertaken(batch, key)) {
            answer.accept(execute, new BatchReply.LockNotAvailable(key, false));
            return;
        }
        Waiter waiter = waiterAt(batch, key, met.isEmpty());
        waiter.parked = Optional.of(execute);
        waiter.parkedAtNanos = nowNanos;
        waiter.met = met;
        if (met.isEmpty()) {
            table.enqueue(claim, key, nowNanos);
            weaker.forEach(holder -> pushes.push(table, holder, true));
        } else {
            table.leave(batch.txn());
            atIntents.add(waiter);
        }
        scheduleLook(waiter, batch, nowNanos);
        context.services().reached(ReplicaStage.WAIT_FOR_LOCK, batch.txn(), context.range());
    }

    /**
     * Whether a write without a transaction would have to go back to an earlier key. Its keys may
     * never be free together, and it can hold none, so it must come again with a transaction.
     */
    private boolean isOvertaken(BatchRequest batch, Key key) {
        Waiter known = waiters.get(batch.txn());
        return known != null
                && batch.writes()
                && batch.meta().isEmpty()
                && known.met.isEmpty()
                && key.compareTo(known.key) < 0;
    }

    /**
     * Takes from a waiter the keys below {@code next} at which its write has had its turn. They
     * stay locked, in key order like those of a scan, so that the write does not starve.
     */
    private List<Turn> turnsBefore(Key next, Waiter known, BatchRequest batch) {
        LockTable.Claim claim = claim(batch);
        if (batch.writes()
                && batch.meta().isPresent()
                && known.met.isEmpty()
                && known.key.compareTo(next) < 0
                && table.admits(claim, known.key)) {
            table.acquire(claim, known.key, context.nowNanos());
            known.turns.add(new Turn(batch.meta().get().id(), known.key));
        }
        List<Turn> kept = known.turns.stream()
                .filter(turn -> turn.key().compareTo(next) < 0)
                .toList();
        known.turns.removeIf(turn -> turn.key().compareTo(next) < 0);
        return kept;
    }

    private Waiter waiterAt(BatchRequest batch, Key key, boolean isLock) {
        Waiter known = waiters.get(batch.txn());
        if (known != null && known.key.equals(key)) {
            sendBack(known); // another copy of the batch
            return known;
        }
        Waiter waiter = new Waiter(batch.txn(), key, context.nowNanos());
        waiter.firstAt = known == null ? context.node().views().clock().peek() : known.firstAt;
        if (known != null) {
            waiter.turns.addAll(turnsBefore(key, known, batch));
        }
        remove(batch.txn());
        waiters.put(batch.txn(), waiter);
        if (isLock) {
            TxnId txn = batch.meta().map(TxnMeta::id).orElse(batch.txn());
            context.services().emit(new KvServerChange.LockWaited(txn, context.range()));
        }
        return waiter;
    }

    /** Whether a batch aborts the holder instead of waiting for it. A plain read never does. */
    private static boolean overrules(BatchRequest batch, TxnMeta holder) {
        return claim(batch).priority() > holder.priority()
                && (batch.isLockingRead() || batch.writes());
    }

    /**
     * How much longer a batch may wait. NOWAIT waits briefly for a holder that is committing,
     * because its client may have been told of the commit already, and for one that it aborts.
     */
    private static long patienceLeft(Waiter waiter, Locking locking, long nowNanos) {
        long limit =
                locking.policy() == Locking.Wait.NOWAIT ? PUSH_DELAY_NANOS : locking.timeoutNanos();
        return limit == 0 ? Long.MAX_VALUE : limit - (nowNanos - waiter.sinceNanos);
    }

    private void scheduleLook(Waiter waiter, BatchRequest batch, long nowNanos) {
        long delay = nowNanos - waiter.sinceNanos < PUSH_DELAY_NANOS
                ? PUSH_DELAY_NANOS
                : Pushes.INTERVAL_NANOS;
        long left = Math.max(0, patienceLeft(waiter, batch.locking(), nowNanos));
        schedule(waiter, nowNanos + Math.min(delay, left));
    }

    private void schedule(Waiter waiter, long dueNanos) {
        byDue.remove(waiter);
        waiter.dueNanos = dueNanos;
        if (dueNanos != Long.MAX_VALUE) {
            byDue.add(waiter);
        }
    }

    private Optional<Replica.Execute> unpark(Waiter waiter) {
        Optional<Replica.Execute> parked = waiter.parked;
        if (parked.isPresent()) {
            waiter.parked = Optional.empty();
            atIntents.remove(waiter);
            schedule(waiter, Long.MAX_VALUE);
        }
        return parked;
    }

    private void sendBack(Waiter waiter) {
        unpark(waiter).ifPresent(execute -> answer.accept(execute, SEND_AGAIN));
    }

    private void remove(TxnId batch) {
        Waiter waiter = waiters.remove(batch);
        if (waiter != null) {
            sendBack(waiter);
            byDue.remove(waiter);
            table.leave(batch);
            waiter.turns.forEach(turn -> table.release(turn.txn(), Span.of(turn.key())));
        }
    }

    /** A batch has reached the replica. If it was away, its place is safe until it is answered. */
    void onArrival(BatchRequest batch) {
        Waiter waiter = waiters.get(batch.txn());
        if (waiter != null && waiter.parked.isEmpty()) {
            schedule(waiter, Long.MAX_VALUE);
        }
    }

    /** A batch is answered: it leaves its queue, and a commit or resolution releases locks. */
    void onAnswer(BatchRequest batch, BatchReply reply) {
        if (isEmpty() || reply instanceof BatchReply.Waiting) {
            return;
        }
        remove(batch.txn());
        if (!(reply instanceof BatchReply.Ok)) {
            return;
        }
        for (KvRequest request : batch.requests()) {
            if (request instanceof KvRequest.Resolve resolve) {
                table.queuedIn(resolve.txn(), resolve.span()).forEach(this::remove);
                table.release(resolve.txn(), resolve.span());
            }
        }
        if (batch.meta().isPresent() && batch.writes() && !batch.laysIntents()) {
            table.release(batch.meta().get().id(), TenantKeys.span(batch.tenant()));
        }
    }

    /** The batches whose turn at a lock has come. */
    List<Replica.Execute> takeWoken() {
        if (waiters.isEmpty()) {
            return List.of();
        }
        List<Replica.Execute> ready = new ArrayList<>();
        for (TxnId batch : table.takeWoken()) {
            unpark(Objects.requireNonNull(waiters.get(batch))).ifPresent(ready::add);
        }
        return ready;
    }

    /** The batches whose first intent is gone. */
    List<Replica.Execute> takeResolved() {
        List<Replica.Execute> ready = new ArrayList<>();
        for (Waiter waiter : List.copyOf(atIntents)) {
            Intent met = waiter.met.get(0);
            if (intents.on(met.key())
                    .filter(now -> now.txn().equals(met.txn()) && now.at().equals(met.at()))
                    .isEmpty()) {
                unpark(waiter).ifPresent(ready::add);
            }
        }
        return ready;
    }

    /**
     * The lease has gone, and the unreplicated locks with it. Returns the parked batches in order
     * of arrival.
     */
    List<Replica.Execute> takeAll() {
        List<Replica.Execute> all = new ArrayList<>();
        waiters.values().forEach(waiter -> unpark(waiter).ifPresent(all::add));
        waiters.clear();
        byDue.clear();
        table = new LockTable();
        isLoaded = false;
        return all;
    }

    /** Hands a new range its locks and queues, and sends its waiters to claim their places. */
    void onSplit(RangeDescriptor right) {
        LockTable moved = table.splitOff(right.span());
        if (moved.size() > 0) {
            context.node().splitLocks().put(right.id(), moved);
        }
        for (Waiter waiter : List.copyOf(waiters.values())) {
            if (right.span().contains(waiter.key)) {
                remove(waiter.batch);
            }
        }
    }

    void tick(long nowNanos) {
        while (!byDue.isEmpty() && byDue.first().dueNanos <= nowNanos) {
            Waiter waiter = byDue.first();
            if (waiter.parked.isPresent()) {
                look(waiter, waiter.parked.get(), nowNanos);
            } else {
                remove(waiter.batch);
            }
        }
        if (table.size() > 0) {
            pushes.sweepIfDue(table, nowNanos);
        }
    }

    /** Pushes the holders that are slow, and tells the sender of them. */
    private void look(Waiter waiter, Replica.Execute execute, long nowNanos) {
        BatchRequest batch = execute.batch();
        List<TxnMeta> slow;
        if (waiter.met.isEmpty()) {
            long sinceNanos = nowNanos - PUSH_DELAY_NANOS;
            table.blockers(claim(batch), waiter.key, sinceNanos)
                    .forEach(holder -> pushes.push(table, holder, overrules(batch, holder)));
            slow = table.awaited(claim(batch), waiter.key, sinceNanos);
        } else {
            slow = waiter.met.stream().map(Intent::txn).distinct().toList();
            boolean isStalled =
                    batch.meta().isEmpty() && nowNanos - waiter.sinceNanos >= STALLED_COMMIT_NANOS;
            Pushes.pushHolders(
                    context, waiter.met, holder -> isStalled || overrules(batch, holder));
        }
        if (patienceLeft(waiter, batch.locking(), nowNanos) <= 0) {
            unpark(waiter);
            boolean isTimeout = batch.locking().policy() != Locking.Wait.NOWAIT;
            answer.accept(execute, new BatchReply.LockNotAvailable(waiter.key, isTimeout));
        } else if ((!slow.isEmpty() && batch.meta().isPresent())
                || nowNanos - waiter.parkedAtNanos >= POLL_NANOS) {
            unpark(waiter);
            schedule(waiter, nowNanos + POLL_NANOS);
            answer.accept(execute, new BatchReply.Waiting(slow));
        } else {
            scheduleLook(waiter, batch, nowNanos);
        }
    }

    long deadlineNanos() {
        return Math.min(
                byDue.isEmpty() ? Long.MAX_VALUE : byDue.first().dueNanos,
                table.size() == 0 ? Long.MAX_VALUE : pushes.sweepAtNanos());
    }
}
