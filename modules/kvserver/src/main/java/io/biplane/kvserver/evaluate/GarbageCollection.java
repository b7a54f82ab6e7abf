package io.biplane.kvserver.evaluate;

import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Which old versions of a range's rows go, and who comes too late to read them. Owned by the
 * range's replica. State: when its leaseholder looks next.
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

    private final long ttlNanos;

    /** The next leaseholder's clock may be behind. Our choice: twice what clocks may differ. */
    private final long marginNanos;

    /** In virtual time since the beginning; nothing is old enough before. */
    private long dueAtNanos;

    /**
     * @param ttlNanos what was overwritten longer ago goes; above 0
     * @param maxOffsetNanos how far any two clocks may be apart
     */
    public GarbageCollection(long ttlNanos, long maxOffsetNanos) {
        this.ttlNanos = ttlNanos;
        this.marginNanos = Math.max(MARGIN_NANOS_MIN, 2 * maxOffsetNanos);
        this.dueAtNanos = ttlNanos + intervalNanos();
    }

    private long intervalNanos() {
        return Math.min(INTERVAL_NANOS_MAX, ttlNanos / LOOKS);
    }

    /** Whether it is time to look. */
    public boolean isDue(long nowNanos) {
        return nowNanos >= dueAtNanos;
    }

    /**
     * The leaseholder looks.
     *
     * @param now the node's clock
     * @return what was overwritten up to this time is to go
     */
    public Timestamp look(long nowNanos, Timestamp now) {
        dueAtNanos = nowNanos + intervalNanos();
        return now.plusNanos(-ttlNanos - marginNanos);
    }

    /** Why a batch cannot be evaluated that reads, or has read, at {@code readAt}. */
    Optional<BatchReply> refusal(Timestamp readAt, Timestamp now) {
        if (readAt.isZero() || readAt.wallNanos() >= now.wallNanos() - ttlNanos) {
            return Optional.empty();
        }
        return Optional.of(new BatchReply.BeforeGcThreshold(readAt, now.plusNanos(-ttlNanos)));
    }
}
