package io.biplane.kvserver.store;

import io.biplane.base.id.RangeId;
import io.biplane.kvserver.replica.Replica;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Raft messages for ranges that this store does not have yet. The leaseholder of a split campaigns
 * before the other stores have started the new range; if they dropped its requests, the election
 * would wait for a timeout.
 *
 * <p>To Raft a message that is kept here is just late, and one that is evicted is lost.
 */
@NullMarked
final class EarlyMessages {
    /** Our choice: splits are started within milliseconds, so few are pending at once. */
    private static final int RANGES_MAX = 64;

    /** Our choice: a pre-vote, a vote and the first appends. */
    private static final int STEPS_PER_RANGE_MAX = 8;

    private final LinkedHashMap<RangeId, ArrayDeque<Replica.Step>> byRange = new LinkedHashMap<>();

    void add(RangeId range, Replica.Step step) {
        ArrayDeque<Replica.Step> steps =
                byRange.computeIfAbsent(range, first -> new ArrayDeque<>());
        steps.addLast(step);
        if (steps.size() > STEPS_PER_RANGE_MAX) {
            steps.removeFirst();
        }
        if (byRange.size() > RANGES_MAX) {
            byRange.remove(byRange.keySet().iterator().next());
        }
    }

    /** Removes and returns the range's messages, oldest first. */
    List<Replica.Step> take(RangeId range) {
        ArrayDeque<Replica.Step> steps = byRange.remove(range);
        return steps == null ? List.of() : List.copyOf(steps);
    }
}
