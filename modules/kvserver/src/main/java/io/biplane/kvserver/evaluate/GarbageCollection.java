package io.biplane.kvserver.evaluate;

import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Which old versions of a range's rows go, and who comes too late to read them. Owned by the
 * range's replica. State: when its leaseholder looked last, and what was protected then.
 *
 * <p>Source: CockroachDB's GC queue and threshold; docs/reference/operations.md §8.
 */
public final class GarbageCollection {
    /** Between two looks at most. Our choice: a small part of the default time to live. */
    private static final long INTERVAL_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

    /** Looks within a shorter time to live. Our choice. */
    private static final int LOOKS = 4;

    private final Supplier<OptionalLong> ttlNanos;
    private final Supplier<Timestamp> threshold;

    /** The last look, in virtual time since the beginning; 0 before the first. */
    private long lookedAtNanos;

    /** The earliest protected timestamp at the last look; the maximum if there was none. */
    private Timestamp protectedFrom = Timestamp.MAX;

    /**
     * @param ttlNanos what was overwritten longer ago goes; above 0. While it is empty, because the
     *     node has not read the span configs, nothing goes
     * @param threshold up to which the range's history has been collected
     */
    public GarbageCollection(Supplier<OptionalLong> ttlNanos, Supplier<Timestamp> threshold) {
        this.ttlNanos = ttlNanos;
        this.threshold = threshold;
    }

    /** Whether it is time to look. Nothing is old enough until one TTL has passed. */
    public boolean isDue(long nowNanos) {
        OptionalLong ttl = ttlNanos.get();
        return ttl.isPresent()
                && nowNanos - Math.max(lookedAtNanos, ttl.getAsLong()) >= intervalNanos();
    }

    /**
     * Whether a batch has to wait for a look, because it needs history that is older than the TTL
     * and neither collected nor known to be protected. An idle range does not look by itself.
     */
    public boolean mustLookFirst(BatchRequest batch, long nowNanos, Timestamp now) {
        Timestamp needed = oldestNeeded(batch);
        if (needed.equals(Timestamp.MAX)
                || threshold().isAfter(needed)
                || ttlNanos.get().isEmpty()
                || !expiredBefore(now).isAfter(needed)) {
            return false;
        }
        return protectedFrom.isAfter(needed) || nowNanos - lookedAtNanos >= intervalNanos();
    }

    /** The oldest time that a batch reads or waits to see collected; the maximum for none. */
    private static Timestamp oldestNeeded(BatchRequest batch) {
        if (ProtectionLookup.is(batch)) {
            return Timestamp.MAX; // it may be the read of this range's own look
        }
        Timestamp oldest = older(Timestamp.MAX, batch.readAt());
        for (KvRequest request : batch.requests()) {
            oldest = older(oldest, request.oldestNeeded());
        }
        return oldest;
    }

    private static Timestamp older(Timestamp oldest, Timestamp orZero) {
        return !orZero.isZero() && oldest.isAfter(orZero) ? orZero : oldest;
    }

    /** A look has failed. The next regular one follows after the usual interval. */
    public void lookFailed(long nowNanos) {
        lookedAtNanos = nowNanos;
        protectedFrom = Timestamp.MAX;
    }

    /**
     * The leaseholder has read the protected timestamps. A record that it has not seen commits
     * after {@code readAt}, so it holds if its time is within the TTL of its commit.
     *
     * @param earliestProtected {@link Timestamp#MAX} if nothing in the range is protected
     * @return what was overwritten up to this time is to go
     */
    public Timestamp look(long nowNanos, Timestamp readAt, Timestamp earliestProtected) {
        lookedAtNanos = nowNanos;
        protectedFrom = earliestProtected;
        Timestamp expired = expiredBefore(readAt);
        return expired.isAfter(earliestProtected) ? earliestProtected : expired;
    }

    private Timestamp expiredBefore(Timestamp now) {
        return now.plusNanos(-ttlNanos.get().orElseThrow());
    }

    private long intervalNanos() {
        return Math.min(INTERVAL_NANOS_MAX, ttlNanos.get().orElseThrow() / LOOKS);
    }

    /** Whether the last look found a protected timestamp in the range. */
    boolean isProtected() {
        return !protectedFrom.equals(Timestamp.MAX);
    }

    /** Up to which the range's history has been collected. */
    public Timestamp threshold() {
        return threshold.get();
    }

    /** Why a batch cannot be evaluated that reads, or has read, at {@code readAt}. */
    Optional<BatchReply> refusal(Timestamp readAt) {
        return !readAt.isZero() && threshold().isAfter(readAt)
                ? Optional.of(new BatchReply.BeforeGcThreshold(readAt, threshold()))
                : Optional.empty();
    }
}
