package io.biplane.kvserver.evaluate;

import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Which old versions of a range's rows go, and who comes too late to read them. Owned by the
 * range's replica. State: when its leaseholder looked last.
 *
 * <p>Source: CockroachDB's GC queue and threshold; docs/reference/operations.md §8.
 */
public final class GarbageCollection {
    /** Between two looks at most. Our choice: a small part of the default time to live. */
    private static final long INTERVAL_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

    /** Looks within a shorter time to live. Our choice. */
    private static final int LOOKS = 4;

    /** The least time that versions are kept longer than they can be read. Our choice. */
    private static final long MARGIN_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

    private final Supplier<OptionalLong> ttlNanos;
    private final Supplier<Timestamp> threshold;

    /** The next leaseholder's clock may be behind. Our choice: twice what clocks may differ. */
    private final long marginNanos;

    /** The last look, in virtual time since the beginning; 0 before the first. */
    private long lookedAtNanos;

    /**
     * @param ttlNanos what was overwritten longer ago goes; above 0. While it is empty, because the
     *     node has not read the span configs, nothing goes
     * @param threshold up to which the range's history has been collected
     * @param maxOffsetNanos how far any two clocks may be apart
     */
    public GarbageCollection(
            Supplier<OptionalLong> ttlNanos, Supplier<Timestamp> threshold, long maxOffsetNanos) {
        this.ttlNanos = ttlNanos;
        this.threshold = threshold;
        this.marginNanos = Math.max(MARGIN_NANOS_MIN, 2 * maxOffsetNanos);
    }

    /** Whether it is time to look. Nothing is old enough until one TTL has passed. */
    public boolean isDue(long nowNanos) {
        OptionalLong ttl = ttlNanos.get();
        return ttl.isPresent()
                && nowNanos - Math.max(lookedAtNanos, ttl.getAsLong())
                        >= Math.min(INTERVAL_NANOS_MAX, ttl.getAsLong() / LOOKS);
    }

    /**
     * The leaseholder looks.
     *
     * @param now the node's clock
     * @return what was overwritten up to this time is to go
     */
    public Timestamp look(long nowNanos, Timestamp now) {
        lookedAtNanos = nowNanos;
        return now.plusNanos(-ttlNanos.get().orElseThrow() - marginNanos);
    }

    /**
     * Why a batch cannot be evaluated that reads, or has read, at {@code readAt}. The TTL alone
     * would not do: it may have been raised since the last collection.
     */
    Optional<BatchReply> refusal(Timestamp readAt, Timestamp now) {
        if (readAt.isZero()) {
            return Optional.empty();
        }
        Timestamp oldest = threshold.get();
        OptionalLong ttl = ttlNanos.get();
        if (ttl.isPresent() && readAt.wallNanos() < now.wallNanos() - ttl.getAsLong()) {
            oldest = oldest.max(now.plusNanos(-ttl.getAsLong()));
        }
        return oldest.isAfter(readAt)
                ? Optional.of(new BatchReply.BeforeGcThreshold(readAt, oldest))
                : Optional.empty();
    }
}
