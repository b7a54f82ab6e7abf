package io.biplane.kvserver.snapshot;

import io.biplane.base.async.Backoff;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.settings.kv.Nanos;

import org.jspecify.annotations.NullMarked;

import java.util.LinkedHashMap;

/**
 * Spaces the snapshots of one range to one node. Raft orders the next as soon as one has failed, or
 * was delivered and then dropped by the receiving replica, for example because it overlaps another
 * range there. The delay doubles with each such attempt.
 */
@NullMarked
final class AttemptBackoff {
    /**
     * Our choice: an overlapping replica is normally gone within a few round trips, and the longest
     * is well below the minute after which CockroachDB retries a replica in purgatory.
     */
    private static final Backoff DELAYS = new Backoff(Nanos.SECONDS / 8, 16 * Nanos.SECONDS);

    /** The latest attempts, in the order of their ends. */
    private final LinkedHashMap<Target, Attempt> latest = new LinkedHashMap<>();

    private record Target(RangeId range, NodeId node) {
        Target(SnapshotTransfers.Send order) {
            this(order.range(), order.to());
        }
    }

    private record Attempt(long endedAtNanos, int number) {}

    /** The earliest time at which an order may begin. */
    long notBeforeNanos(SnapshotTransfers.Send order) {
        Attempt attempt = latest.get(new Target(order));
        return attempt == null
                ? Long.MIN_VALUE
                : attempt.endedAtNanos() + DELAYS.nanosAfter(attempt.number());
    }

    /** Notes that an order begins. Attempts that were not repeated soon are forgotten. */
    void onBegin(long nowNanos) {
        while (!latest.isEmpty()
                && nowNanos - latest.firstEntry().getValue().endedAtNanos()
                        > 2 * DELAYS.longestNanos()) {
            latest.pollFirstEntry();
        }
    }

    /** Notes the end of an order, delivered or not. */
    void onEnd(SnapshotTransfers.Send order, long nowNanos) {
        Target target = new Target(order);
        Attempt previous = latest.remove(target);
        latest.put(target, new Attempt(nowNanos, previous == null ? 1 : previous.number() + 1));
    }
}
