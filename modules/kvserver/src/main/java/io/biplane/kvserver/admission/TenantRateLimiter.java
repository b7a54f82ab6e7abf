package io.biplane.kvserver.admission;

import io.biplane.base.id.TenantId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A node's token bucket for each tenant, with the work that waits for tokens. Pure: the caller
 * passes the time in and sets the timer.
 *
 * <p>Work that costs more than a bucket holds passes when the bucket is full, and leaves a debt.
 */
final class TenantRateLimiter<T> {
    private static final double SECOND_NANOS = 1e9;

    /** The longest time until waiting work sees new settings or a new exemption. */
    static final long RECHECK_NANOS = 1_000_000_000L;

    /**
     * @param rate units per second
     * @param burst units that a bucket holds
     */
    record Limit(double rate, double burst) {}

    private record Priced<T>(T work, double cost) {}

    private static final class Bucket<T> {
        private final PriorityLine<Priced<T>> high = new PriorityLine<>();
        private final PriorityLine<Priced<T>> others = new PriorityLine<>();

        /**
         * Units that the others get before high priority goes first again. Without this, the SQL
         * servers' polls of their system tables can use up a low rate for good.
         */
        private double owed;

        /** Full at first, whatever the limit. */
        private double tokens = Double.MAX_VALUE;

        private long filledAtNanos;

        void fill(Limit limit, long nowNanos) {
            double earned = limit.rate() * Math.max(0, nowNanos - filledAtNanos) / SECOND_NANOS;
            tokens = Math.min(limit.burst(), tokens + earned);
            filledAtNanos = Math.max(filledAtNanos, nowNanos);
        }

        PriorityLine<Priced<T>> lineOf(WorkPriority priority) {
            return priority == WorkPriority.HIGH ? high : others;
        }

        PriorityLine.@Nullable Entry<Priced<T>> peek(long nowNanos) {
            return (high.isEmpty() || owed > 0 ? others : high).peek(nowNanos);
        }

        /** Removes the entry that {@link #peek} has returned, and takes its tokens. */
        void remove(PriorityLine.Entry<Priced<T>> next, double cost, Limit limit) {
            lineOf(next.priority()).remove(next);
            tokens -= cost;
            if (others.isEmpty()) {
                owed = 0;
            } else if (next.priority() == WorkPriority.HIGH) {
                // At most a second's worth, so that a large commit holds up no heartbeat for long.
                owed = Math.min(cost, limit.rate());
            } else {
                owed -= cost;
            }
        }

        /** Zero or less if the work can pass. */
        double missing(double cost, Limit limit) {
            return Math.min(cost, limit.burst()) - tokens;
        }
    }

    private final TreeMap<TenantId, Bucket<T>> buckets = new TreeMap<>();
    private final Supplier<Limit> limits;
    private int blocked;

    TenantRateLimiter(Supplier<Limit> limits) {
        this.limits = limits;
    }

    /** Takes the tokens and returns true, or queues the work for {@link #takeDue}. */
    boolean tryPass(TenantId tenant, WorkPriority priority, double cost, T work, long nowNanos) {
        Limit limit = limits.get();
        Bucket<T> bucket = buckets.computeIfAbsent(tenant, first -> new Bucket<>());
        bucket.fill(limit, nowNanos);
        if (bucket.peek(nowNanos) == null && bucket.missing(cost, limit) <= 0) {
            bucket.tokens -= cost;
            return true;
        }
        bucket.lineOf(priority).add(new Priced<>(work, cost), priority, nowNanos);
        blocked++;
        return false;
    }

    /** Charges for work that has passed, such as the bytes that it has read. */
    void charge(TenantId tenant, double cost, long nowNanos) {
        Bucket<T> bucket = buckets.get(tenant);
        if (bucket != null) {
            bucket.fill(limits.get(), nowNanos);
            bucket.tokens -= cost;
        }
    }

    /** Removes the work that has its tokens, and the work that {@code isFree} of charge by now. */
    List<T> takeDue(Predicate<T> isFree, long nowNanos) {
        Limit limit = limits.get();
        List<T> due = new ArrayList<>();
        for (Bucket<T> bucket : buckets.values()) {
            bucket.fill(limit, nowNanos);
            for (PriorityLine.Entry<Priced<T>> next = bucket.peek(nowNanos);
                    next != null;
                    next = bucket.peek(nowNanos)) {
                Priced<T> priced = next.work();
                boolean pays = !isFree.test(priced.work());
                if (pays && bucket.missing(priced.cost(), limit) > 0) {
                    break;
                }
                bucket.remove(next, pays ? priced.cost() : 0, limit);
                due.add(priced.work());
            }
        }
        blocked -= due.size();
        return due;
    }

    /** When to call {@link #takeDue} next; {@link Long#MAX_VALUE} if nothing waits. */
    long deadlineNanos(long nowNanos) {
        Limit limit = limits.get();
        long deadline = Long.MAX_VALUE;
        for (Bucket<T> bucket : buckets.values()) {
            PriorityLine.Entry<Priced<T>> next = bucket.peek(nowNanos);
            if (next != null) {
                bucket.fill(limit, nowNanos);
                double nanos =
                        bucket.missing(next.work().cost(), limit) / limit.rate() * SECOND_NANOS;
                deadline = Math.min(
                        deadline,
                        nowNanos + (long) Math.max(1, Math.min(RECHECK_NANOS, nanos + 1)));
            }
        }
        return deadline;
    }

    int blocked() {
        return blocked;
    }

    int tenants() {
        return buckets.size();
    }
}
