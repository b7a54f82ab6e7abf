package io.biplane.kvserver.admission;

import io.biplane.kernel.host.CpuAccount;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The work that waits for admission, ordered by tenant share, then priority, then arrival. The
 * tenant that has had the least CPU time goes first, as in start-time fair queueing. A poll is
 * linear in the number of waiting tenants, and independent of the number of entries.
 *
 * <p>Work for a transaction that has begun arrived with that transaction, so it goes before the
 * start of a new one. Otherwise each step of a statement would wait out the whole queue, holding
 * its locks.
 *
 * <p>Work of normal priority that has waited for {@link #STARVED_NANOS} alternates with high
 * priority. The heartbeats of transactions that wait for a lock can fill a node by themselves, and
 * would keep the lock's holder from its next statement for ever.
 */
final class WorkQueue<T> {
    /**
     * A tenant that begins to wait is at most this much CPU time behind or ahead of the others, so
     * it neither saves up time while idle nor pays for time that nobody else wanted. Our choice.
     */
    private static final long MEMORY_NANOS = 2_000_000L;

    /** Raft can keep a tenant above its share. It still gets a turn this often. Our choice. */
    static final long STARVED_NANOS = 1_000_000_000L;

    /**
     * So many turns in a row may overtake a start, so that a long query starves none. Our choice.
     */
    static final int OVERTAKING_TURNS_MAX = 8;

    enum Kind {
        /** A KV batch, which needs a slot. */
        BATCH,
        /** A task of a SQL actor that is at work. */
        TASK,
        /** A task of an idle session. */
        START
    }

    private static final class Tenant<T> {
        private final CpuAccount account;
        private final PriorityLine<T> withSlot = new PriorityLine<>();
        private final PriorityLine<T> withoutSlot = new PriorityLine<>();
        private final PriorityLine<T> starts = new PriorityLine<>();
        private int overtakingTurns;
        private boolean wasLastTurnHigh;
        /** The part of the account's time that does not count. */
        private long forgottenNanos;

        private long servedAtNanos;

        Tenant(CpuAccount account) {
            this.account = account;
        }

        long usedNanos() {
            return account.busyNanos() - forgottenNanos;
        }

        boolean startsBefore(WorkPriority begun) {
            return !starts.isEmpty()
                    && (begun == WorkPriority.LOW
                            || (begun == WorkPriority.NORMAL
                                    && overtakingTurns >= OVERTAKING_TURNS_MAX));
        }

        /** The highest priority that may have the next turn. */
        WorkPriority highest(boolean hasSlot, long nowNanos) {
            boolean yields = wasLastTurnHigh
                    && ((hasSlot && isStarved(withSlot, nowNanos))
                            || isStarved(withoutSlot, nowNanos)
                            || isStarved(starts, nowNanos));
            return yields ? WorkPriority.NORMAL : WorkPriority.HIGH;
        }

        private boolean isStarved(PriorityLine<T> line, long nowNanos) {
            PriorityLine.Entry<T> next = line.peek(WorkPriority.NORMAL, nowNanos);
            return next != null
                    && next.priorityAt(nowNanos) == WorkPriority.NORMAL
                    && nowNanos - next.sinceNanos() >= STARVED_NANOS;
        }

        boolean isEmpty() {
            return withSlot.isEmpty() && withoutSlot.isEmpty() && starts.isEmpty();
        }
    }

    private final Map<CpuAccount, Tenant<T>> tenants = new LinkedHashMap<>();
    private final List<Tenant<T>> waiting = new ArrayList<>();
    /** The time used by the tenant that was last served in its turn; it never falls. */
    private long levelNanos;

    void add(CpuAccount account, WorkPriority priority, Kind kind, T work, long nowNanos) {
        Tenant<T> tenant = tenants.computeIfAbsent(account, Tenant::new);
        if (tenant.isEmpty()) {
            long lead = tenant.usedNanos() - levelNanos;
            tenant.forgottenNanos += lead - Math.max(-MEMORY_NANOS, Math.min(MEMORY_NANOS, lead));
            tenant.servedAtNanos = nowNanos;
            waiting.add(tenant);
        }
        switch (kind) {
            case BATCH -> tenant.withSlot.add(work, priority, nowNanos);
            case TASK -> tenant.withoutSlot.add(work, priority, nowNanos);
            case START -> tenant.starts.add(work, WorkPriority.NORMAL, nowNanos);
        }
    }

    /** Removes the next work. Without a free slot, work that needs one is passed over. */
    Optional<T> poll(boolean hasSlot, long nowNanos) {
        Tenant<T> next = null;
        Tenant<T> starved = null;
        for (Tenant<T> tenant : waiting) {
            if (hasSlot || !tenant.withoutSlot.isEmpty() || !tenant.starts.isEmpty()) {
                if (next == null || tenant.usedNanos() < next.usedNanos()) {
                    next = tenant;
                }
                if (nowNanos - tenant.servedAtNanos >= STARVED_NANOS
                        && (starved == null || tenant.servedAtNanos < starved.servedAtNanos)) {
                    starved = tenant;
                }
            }
        }
        if (next == null) {
            return Optional.empty();
        }
        levelNanos = Math.max(levelNanos, next.usedNanos());
        return Optional.of(take(starved == null ? next : starved, hasSlot, nowNanos));
    }

    private T take(Tenant<T> tenant, boolean hasSlot, long nowNanos) {
        WorkPriority highest = tenant.highest(hasSlot, nowNanos);
        PriorityLine.Entry<T> slotted = hasSlot ? tenant.withSlot.peek(highest, nowNanos) : null;
        PriorityLine.Entry<T> other = tenant.withoutSlot.peek(highest, nowNanos);
        boolean isOther = other != null && (slotted == null || other.precedes(slotted, nowNanos));
        PriorityLine.Entry<T> begun = isOther ? other : slotted;
        PriorityLine.Entry<T> taken;
        if (begun == null || tenant.startsBefore(begun.priorityAt(nowNanos))) {
            taken = Objects.requireNonNull(tenant.starts.peek(nowNanos));
            tenant.starts.remove(taken);
            tenant.overtakingTurns = 0;
        } else {
            (isOther ? tenant.withoutSlot : tenant.withSlot).remove(begun);
            taken = begun;
            tenant.overtakingTurns = tenant.starts.isEmpty() ? 0 : tenant.overtakingTurns + 1;
        }
        tenant.servedAtNanos = nowNanos;
        tenant.wasLastTurnHigh = taken.priority() == WorkPriority.HIGH;
        if (tenant.isEmpty()) {
            waiting.remove(tenant);
        }
        return taken.work();
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }
}
