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
 */
final class WorkQueue<T> {
    /**
     * A tenant that begins to wait is at most this much CPU time behind or ahead of the others, so
     * it neither saves up time while idle nor pays for time that nobody else wanted. Our choice.
     */
    private static final long MEMORY_NANOS = 2_000_000L;

    /** Raft can keep a tenant above its share. It still gets a turn this often. Our choice. */
    static final long STARVED_NANOS = 1_000_000_000L;

    private static final class Tenant<T> {
        private final CpuAccount account;
        private final PriorityLine<T> withSlot = new PriorityLine<>();
        private final PriorityLine<T> withoutSlot = new PriorityLine<>();
        /** The part of the account's time that does not count. */
        private long forgottenNanos;

        private long servedAtNanos;

        Tenant(CpuAccount account) {
            this.account = account;
        }

        long usedNanos() {
            return account.busyNanos() - forgottenNanos;
        }

        boolean isEmpty() {
            return withSlot.isEmpty() && withoutSlot.isEmpty();
        }
    }

    private final Map<CpuAccount, Tenant<T>> tenants = new LinkedHashMap<>();
    private final List<Tenant<T>> waiting = new ArrayList<>();
    /** The time used by the tenant that was last served in its turn; it never falls. */
    private long levelNanos;

    void add(CpuAccount account, WorkPriority priority, boolean needsSlot, T work, long nowNanos) {
        Tenant<T> tenant = tenants.computeIfAbsent(account, Tenant::new);
        if (tenant.isEmpty()) {
            long lead = tenant.usedNanos() - levelNanos;
            tenant.forgottenNanos += lead - Math.max(-MEMORY_NANOS, Math.min(MEMORY_NANOS, lead));
            tenant.servedAtNanos = nowNanos;
            waiting.add(tenant);
        }
        (needsSlot ? tenant.withSlot : tenant.withoutSlot).add(work, priority, nowNanos);
    }

    /** Removes the next work. Without a free slot, work that needs one is passed over. */
    Optional<T> poll(boolean hasSlot, long nowNanos) {
        Tenant<T> next = null;
        Tenant<T> starved = null;
        for (Tenant<T> tenant : waiting) {
            if (hasSlot || !tenant.withoutSlot.isEmpty()) {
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
        PriorityLine.Entry<T> slotted = hasSlot ? tenant.withSlot.peek(nowNanos) : null;
        PriorityLine.Entry<T> other = tenant.withoutSlot.peek(nowNanos);
        boolean isOther = other != null && (slotted == null || other.precedes(slotted, nowNanos));
        PriorityLine.Entry<T> taken = Objects.requireNonNull(isOther ? other : slotted);
        (isOther ? tenant.withoutSlot : tenant.withSlot).remove(taken);
        tenant.servedAtNanos = nowNanos;
        if (tenant.isEmpty()) {
            waiting.remove(tenant);
        }
        return taken.work();
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }
}
