package io.biplane.kvserver.lock;

import io.biplane.base.invariant.Invariant;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.LockState;
import io.biplane.kv.api.Locking;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnMeta;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The row locks of one range, each with a queue. A request may pass a key when it is compatible
 * with the holders and nobody is ahead of it. The queue is ordered by arrival, except that a holder
 * that upgrades its lock comes first, and then the higher priorities. A plain reader waits only for
 * a lock that {@linkplain Locking.Strength#stopsReaders stops readers}, and goes before them all.
 * Requests for different parts of a row do not wait for each other.
 *
 * <p>The head of a queue keeps its place until it {@linkplain #leave leaves}, so nobody overtakes
 * it between being woken and being evaluated. Queueing, leaving and releasing take logarithmic
 * time.
 */
public final class LockTable {
    /**
     * A request that needs a key.
     *
     * @param batch identifies it. It waits for one key at a time
     * @param txn empty for a writer that holds no locks
     * @param isReader whether it takes no lock, and only waits until no lock on the key stops
     *     readers
     * @param parts see {@link Locking#parts}
     */
    public record Claim(
            TxnId batch, Optional<TxnMeta> txn, boolean isExclusive, boolean isReader, long parts) {
        /** Of a request that locks or writes the whole row. */
        public Claim(TxnId batch, Optional<TxnMeta> txn, boolean isExclusive) {
            this(batch, txn, isExclusive, false, Locking.WHOLE);
        }

        /** Its transaction's, or the normal one. */
        public int priority() {
            return txn.map(TxnMeta::priority).orElse(TxnMeta.NORMAL);
        }
    }

    private static final class Holder {
        private final TxnMeta txn;
        private final long sinceNanos;

        /** The parts that it has locked in any way, and those of them that are exclusive. */
        private long parts;

        private long exclusiveParts;

        /** Its lock, if that stops readers. */
        private Optional<HeldLock> write = Optional.empty();

        Holder(TxnMeta txn, long sinceNanos) {
            this.txn = txn;
            this.sinceNanos = sinceNanos;
        }

        boolean blocks(Claim claim) {
            return !claim.txn().equals(Optional.of(txn))
                    && (claim.isReader()
                            ? write.isPresent()
                            : (claim.parts() & (claim.isExclusive() ? parts : exclusiveParts))
                                    != 0);
        }
    }

    private record Place(Claim claim, Key key, int rank, long arrival, long sinceNanos) {
        /** Holders and readers are at the front, and wait for nobody in the queue. */
        boolean waitsInLine() {
            return rank != Integer.MAX_VALUE;
        }
    }

    private static final Comparator<Place> ORDER =
            Comparator.comparingInt(Place::rank).reversed().thenComparingLong(Place::arrival);

    private static final class Lock {
        /** In order of acquisition. */
        private final Map<TxnId, Holder> holders = new LinkedHashMap<>(2);

        private final TreeSet<Place> queue = new TreeSet<>(ORDER);

        boolean isHeldBy(Claim claim) {
            return claim.txn().isPresent()
                    && holders.containsKey(claim.txn().get().id());
        }

        boolean isCompatible(Claim claim) {
            return holders.values().stream().noneMatch(holder -> holder.blocks(claim));
        }

        /** Whether nobody who is ahead of the request in the queue wants one of its parts. */
        boolean isNext(Claim claim) {
            return queue.stream()
                    .map(Place::claim)
                    .takeWhile(ahead -> !ahead.batch().equals(claim.batch()))
                    .noneMatch(ahead -> (ahead.parts() & claim.parts()) != 0);
        }
    }

    private record Held(TxnMeta txn, TreeSet<Key> keys) {}

    private final TreeMap<Key, Lock> locks = new TreeMap<>();
    private final Map<TxnId, Held> held = new LinkedHashMap<>();

    /** By batch. */
    private final Map<TxnId, Place> places = new LinkedHashMap<>();

    /** The queued batches of each transaction. */
    private final Map<TxnId, Set<TxnId>> queued = new LinkedHashMap<>();

    private final Set<TxnId> woken = new LinkedHashSet<>();
    /** When each pinned lock was taken that is not yet among the replicated ones. */
    private final TreeMap<Key, Long> unstored = new TreeMap<>();

    private long arrivals;

    /** The number of keys that are locked or waited for. */
    public int size() {
        return locks.size();
    }

    /** Whether the request may lock or write the key now. */
    public boolean admits(Claim claim, Key key) {
        Lock lock = locks.get(key);
        return lock == null
                || (lock.isCompatible(claim) && (lock.isHeldBy(claim) || lock.isNext(claim)));
    }

    /** Locks a key that {@linkplain #admits admits} the request, for its transaction. */
    public void acquire(Claim claim, Key key, long nowNanos) {
        Invariant.check(admits(claim, key), "a lock is acquired out of turn");
        grant(claim, key, nowNanos);
    }

    private void grant(Claim claim, Key key, long nowNanos) {
        TxnMeta txn = claim.txn().orElseThrow();
        Lock lock = locks.computeIfAbsent(key, first -> new Lock());
        Holder holder = lock.holders.computeIfAbsent(txn.id(), _ -> new Holder(txn, nowNanos));
        holder.parts |= claim.parts();
        holder.exclusiveParts |= claim.isExclusive() ? claim.parts() : 0;
        hold(txn, key);
    }

    /** The holder of a key has locked it with a strength that stops readers. */
    public void markWritten(HeldLock write, long nowNanos) {
        Holder holder = holder(write.txn().id(), write.key()).orElseThrow();
        Optional<HeldLock> before = holder.write;
        if (before.filter(HeldLock::isPinned).isPresent()) {
            holder.write = before.map(pin -> write.isPinned() ? pin.raisedTo(write.at()) : pin);
        } else if (write.isPinned()) {
            holder.write = Optional.of(write);
            unstored.put(write.key(), nowNanos);
        } else if (before.isEmpty()
                || (write.strength().isForWrite() && !before.get().strength().isForWrite())) {
            holder.write = Optional.of(write);
        }
    }

    private Optional<Holder> holder(TxnId txn, Key key) {
        return Optional.ofNullable(locks.get(key)).map(lock -> lock.holders.get(txn));
    }

    /** Whether a transaction has an exclusive lock on a row, or on a part of it. */
    public boolean isExclusiveTo(TxnId txn, Key key) {
        return holder(txn, key).filter(holder -> holder.exclusiveParts != 0).isPresent();
    }

    /** A transaction's pinned lock on a key. */
    public Optional<HeldLock> pin(TxnId txn, Key key) {
        return holder(txn, key).flatMap(holder -> holder.write).filter(HeldLock::isPinned);
    }

    /** The pinned locks in a span, by key. */
    public List<HeldLock> pins(Span span) {
        return locks.subMap(span.start(), span.end()).values().stream()
                .flatMap(lock -> lock.holders.values().stream())
                .flatMap(holder -> holder.write.stream())
                .filter(HeldLock::isPinned)
                .toList();
    }

    /** Moves a pinned lock up to a time. */
    public void push(HeldLock pin, Timestamp lowest) {
        holder(pin.txn().id(), pin.key()).orElseThrow().write = Optional.of(pin.raisedTo(lowest));
    }

    /** The pinned locks that were taken up to an instant and are not replicated yet. */
    public List<HeldLock> unstored(long upToNanos) {
        return unstored.entrySet().stream()
                .filter(taken -> taken.getValue() <= upToNanos)
                .flatMap(taken -> pins(Span.of(taken.getKey())).stream())
                .toList();
    }

    public boolean hasUnstored() {
        return !unstored.isEmpty();
    }

    /** A pinned lock is among the replicated ones. */
    public void markStored(HeldLock pin) {
        pin(pin.txn().id(), pin.key()).ifPresent(_ -> unstored.remove(pin.key()));
    }

    /** Adds a replicated lock, in place of any that conflict with it. */
    public void restore(HeldLock stored, long nowNanos) {
        TxnMeta txn = stored.txn();
        Claim claim = new Claim(
                txn.id(),
                Optional.of(txn),
                stored.strength() != Locking.Strength.SHARED,
                false,
                stored.parts());
        Lock known = locks.get(stored.key());
        if (known != null && !known.isCompatible(claim)) {
            blockers(claim, stored.key(), Long.MAX_VALUE)
                    .forEach(other -> release(other.id(), Span.of(stored.key())));
        }
        grant(claim, stored.key(), nowNanos);
        if (stored.strength().stopsReaders() && pin(txn.id(), stored.key()).isEmpty()) {
            markWritten(stored, nowNanos);
            markStored(stored);
        }
    }

    /** The first key in a span with a lock that stops readers and passes a test. */
    public Optional<Key> firstWrite(Span span, Predicate<HeldLock> test) {
        for (Lock lock : locks.subMap(span.start(), span.end()).values()) {
            for (Holder holder : lock.holders.values()) {
                if (holder.write.filter(test).isPresent()) {
                    return holder.write.map(HeldLock::key);
                }
            }
        }
        return Optional.empty();
    }

    private void hold(TxnMeta txn, Key key) {
        held.computeIfAbsent(txn.id(), id -> new Held(txn, new TreeSet<>()))
                .keys()
                .add(key);
    }

    /** Queues a request at a key. It keeps a place that it has there, and gives up any other. */
    public void enqueue(Claim claim, Key key, long nowNanos) {
        Place before = places.get(claim.batch());
        if (before == null || !before.key().equals(key)) {
            leave(claim.batch());
            Lock lock = locks.computeIfAbsent(key, first -> new Lock());
            int rank =
                    claim.isReader() || lock.isHeldBy(claim) ? Integer.MAX_VALUE : claim.priority();
            Place place = new Place(claim, key, rank, arrivals++, nowNanos);
            lock.queue.add(place);
            index(place);
        }
        settle(key);
    }

    private void index(Place place) {
        TxnId batch = place.claim().batch();
        places.put(batch, place);
        place.claim()
                .txn()
                .ifPresent(txn -> queued.computeIfAbsent(txn.id(), id -> new LinkedHashSet<>())
                        .add(batch));
    }

    private void unindex(Place place) {
        TxnId batch = place.claim().batch();
        places.remove(batch);
        woken.remove(batch);
        place.claim()
                .txn()
                .ifPresent(txn -> queued.computeIfPresent(txn.id(), (id, batches) -> {
                    batches.remove(batch);
                    return batches.isEmpty() ? null : batches;
                }));
    }

    /** Takes a request out of its queue, if it is in one. */
    public void leave(TxnId batch) {
        Place place = places.get(batch);
        if (place != null) {
            unindex(place);
            lockAt(place.key()).queue.remove(place);
            settle(place.key());
        }
    }

    /** Releases a transaction's locks in a span. */
    public void release(TxnId txn, Span span) {
        for (Key key : unhold(txn, span)) {
            lockAt(key).holders.remove(txn);
            unstored.remove(key);
            settle(key);
        }
    }

    private List<Key> unhold(TxnId txn, Span span) {
        Held own = held.get(txn);
        if (own == null) {
            return List.of();
        }
        Set<Key> within = own.keys().subSet(span.start(), span.end());
        List<Key> keys = List.copyOf(within);
        within.clear();
        if (own.keys().isEmpty()) {
            held.remove(txn);
        }
        return keys;
    }

    /**
     * Wakes the first in a key's queue for each part if it may go on, or forgets a key that nobody
     * needs.
     */
    private void settle(Key key) {
        Lock lock = lockAt(key);
        long wanted = 0;
        for (Place place : lock.queue) {
            Claim claim = place.claim();
            if (wanted == Locking.WHOLE && place.waitsInLine()) {
                break;
            }
            if (((claim.parts() & wanted) == 0 || lock.isHeldBy(claim))
                    && lock.isCompatible(claim)) {
                woken.add(claim.batch());
            }
            wanted |= claim.parts();
        }
        if (lock.queue.isEmpty() && lock.holders.isEmpty()) {
            locks.remove(key);
        }
    }

    private Lock lockAt(Key key) {
        return Objects.requireNonNull(locks.get(key));
    }

    /** The batches whose turn has come since the last call. */
    public List<TxnId> takeWoken() {
        List<TxnId> batches = List.copyOf(woken);
        woken.clear();
        return batches;
    }

    /** The batches of a transaction that are queued in a span. */
    public List<TxnId> queuedIn(TxnId txn, Span span) {
        return queued.getOrDefault(txn, Collections.emptySet()).stream()
                .filter(batch ->
                        span.contains(Objects.requireNonNull(places.get(batch)).key()))
                .toList();
    }

    /** The transactions in a request's way that have held the key since an instant or longer. */
    public List<TxnMeta> blockers(Claim claim, Key key, long sinceNanos) {
        Lock lock = locks.get(key);
        return lock == null
                ? List.of()
                : lock.holders.values().stream()
                        .filter(holder -> holder.sinceNanos <= sinceNanos && holder.blocks(claim))
                        .map(holder -> holder.txn)
                        .toList();
    }

    /**
     * Like {@link #blockers} for a queued request, but with the holders that it waits for through
     * the requests ahead of it. A deadlock can run through those too.
     */
    public List<TxnMeta> awaited(Claim claim, Key key, long sinceNanos) {
        Place own = places.get(claim.batch());
        if (own == null || !own.waitsInLine() || lockAt(key).isHeldBy(claim)) {
            return blockers(claim, key, sinceNanos);
        }
        Lock lock = lockAt(key);
        List<Holder> old = lock.holders.values().stream()
                .filter(holder -> holder.sinceNanos <= sinceNanos)
                .toList();
        Set<Holder> unrelated = new LinkedHashSet<>(old);
        long wanted = claim.parts();
        for (Place place : lock.queue.headSet(own, true).reversed()) {
            if (unrelated.isEmpty()) {
                break;
            }
            if ((place.claim().parts() & wanted) != 0) {
                unrelated.removeIf(holder -> holder.blocks(place.claim()));
                wanted |= place.waitsInLine() ? place.claim().parts() : 0;
            }
        }
        return old.stream()
                .filter(holder -> !unrelated.contains(holder))
                .map(holder -> holder.txn)
                .toList();
    }

    /** The transactions that hold a lock. */
    public List<TxnMeta> holders() {
        return held.values().stream().map(Held::txn).toList();
    }

    /** The smallest span that contains all locks of one of the {@link #holders}. */
    public Span extent(TxnId holder) {
        TreeSet<Key> keys = Objects.requireNonNull(held.get(holder)).keys();
        return new Span(keys.first(), keys.last().next());
    }

    /** Calls the visitor for each queued batch. */
    public void forEachPlace(PlaceVisitor visitor) {
        places.forEach((batch, place) -> visitor.visit(batch, place.key(), place.sinceNanos()));
    }

    /** Sees a batch that has been queued at a key since an instant. */
    @FunctionalInterface
    public interface PlaceVisitor {
        void visit(TxnId batch, Key key, long sinceNanos);
    }

    /** Moves the locks in a span, with their queues, to a new table. */
    public LockTable splitOff(Span span) {
        LockTable right = new LockTable();
        right.arrivals = arrivals;
        Map<Key, Lock> moved = locks.subMap(span.start(), span.end());
        moved.forEach((key, lock) -> {
            right.locks.put(key, lock);
            lock.holders.values().forEach(holder -> {
                unhold(holder.txn.id(), span);
                right.hold(holder.txn, key);
            });
            lock.queue.forEach(place -> {
                unindex(place);
                right.index(place);
            });
        });
        moved.clear();
        Map<Key, Long> movedPins = unstored.subMap(span.start(), span.end());
        right.unstored.putAll(movedPins);
        movedPins.clear();
        return right;
    }

    /** The holders and waiters in a span, by key. */
    public List<LockState> describe(Span span, long nowNanos) {
        List<LockState> states = new ArrayList<>();
        locks.subMap(span.start(), span.end()).forEach((key, lock) -> {
            lock.holders.forEach((id, holder) -> states.add(new LockState(
                    key,
                    Optional.of(id),
                    holder.exclusiveParts != 0,
                    true,
                    nowNanos - holder.sinceNanos)));
            lock.queue.forEach(place -> states.add(new LockState(
                    key,
                    place.claim().txn().map(TxnMeta::id),
                    place.claim().isExclusive(),
                    false,
                    nowNanos - place.sinceNanos())));
        });
        return states;
    }
}
