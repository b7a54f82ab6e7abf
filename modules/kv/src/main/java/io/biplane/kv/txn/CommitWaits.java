package io.biplane.kv.txn;

import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.clock.HybridClock;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Holds replies until the node's clock has passed their {@linkplain Timestamp#isSynthetic
 * synthetic} timestamps. From then on the time lies within the uncertainty interval of every new
 * transaction, which makes global tables linearizable. Locks are not held meanwhile.
 *
 * <p>Source: CockroachDB "Non-blocking transactions"; Corbett et al., "Spanner" (2012), §4.1.2.
 */
@NullMarked
public final class CommitWaits {
    private final HybridClock clock;
    private final LongSupplier nowNanos;

    /** By the wall time that the clock has to pass. */
    private final TreeMap<Long, List<Runnable>> held = new TreeMap<>();

    /** @param nowNanos the monotonic clock */
    public CommitWaits(HybridClock clock, LongSupplier nowNanos) {
        this.clock = clock;
        this.nowNanos = nowNanos;
    }

    /**
     * The time that a reply reveals; zero if its caller waits later or need not wait. The holder of
     * a lock goes on at once, so that the writers of one row wait side by side. A failed refresh is
     * held so that the next attempt sees the version.
     */
    public static Timestamp revealedBy(BatchRequest batch, BatchReply reply) {
        if (batch.isLockingRead()) {
            return Timestamp.ZERO;
        } else if (reply instanceof BatchReply.Ok ok) {
            boolean isHistory = batch.requests().getFirst() instanceof KvRequest.Ingest ingest
                    && ingest.keepsTimestamps();
            return !isHistory && (batch.writes() || batch.readAt().isZero())
                    ? ok.at()
                    : Timestamp.ZERO;
        } else if (reply instanceof BatchReply.Uncertain uncertain) {
            return uncertain.at();
        } else if (reply instanceof BatchReply.ConditionFailed failed) {
            return failed.futureAt();
        }
        return reply instanceof BatchReply.RefreshFailed stale ? stale.at() : Timestamp.ZERO;
    }

    /** Whether a reply of that time has to be {@linkplain #hold held}. */
    public boolean isAhead(Timestamp at) {
        return at.isSynthetic() && at.isAfter(clock.peek());
    }

    public void hold(Timestamp at, Runnable reply) {
        held.computeIfAbsent(at.wallNanos(), _ -> new ArrayList<>()).add(reply);
    }

    /** When {@link #onTimer} is due; {@link Long#MAX_VALUE} if nothing is held. */
    public long nextDeadlineNanos() {
        return held.isEmpty()
                ? Long.MAX_VALUE
                : nowNanos.getAsLong() + held.firstKey() + 1 - clock.peek().wallNanos();
    }

    public void onTimer() {
        while (!held.isEmpty() && held.firstKey() < clock.peek().wallNanos()) {
            held.pollFirstEntry().getValue().forEach(Runnable::run);
        }
    }
}
