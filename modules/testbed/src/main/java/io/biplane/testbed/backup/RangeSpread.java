package io.biplane.testbed.backup;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.testbed.client.SetUpFailed;
import io.biplane.testbed.cluster.SimCluster;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Places the ranges that are about to get preloaded data as thousands of ranges would lie: every
 * pair of nodes that the zones allow shares about as many as any other.
 */
@NullMarked
public final class RangeSpread {
    private static final long STEP_NANOS = 100_000_000L;

    /** Our choice: enough to split and move some hundred ranges across regions. */
    private static final long PATIENCE_SECONDS = 600;

    /** For the stores to learn each other's counts. Each then has its turn at rebalancing. */
    private static final long GOSSIP_SECONDS = 2;

    private RangeSpread() {}

    /**
     * Drives the simulation until no replica moves any more.
     *
     * @param keys one of each range to place, after the splits; a pinned range stays
     * @throws SetUpFailed if a split is refused, or replicas keep moving
     */
    public static void run(SimCluster cluster, List<Key> splits, List<Key> keys) {
        List<Key> unpinned = keys.stream()
                .filter(key -> !cluster.plan()
                        .placement()
                        .isPinned(cluster.ranges(Span.of(key)).getFirst()))
                .toList();
        List<String> ended = new ArrayList<>();
        cluster.operatorsNode()
                .orElseThrow()
                .administerRanges(ranges -> Async.each(
                                splits, key -> ranges.split(key, Timestamp.MAX))
                        .andThen(() -> ranges.scatterEvenly(unpinned))
                        .map(_ -> "")
                        .recover(SqlError.class, error -> Promise.ready(error.message()))
                        .then(ended::add));
        long quietNanos =
                TimeUnit.SECONDS.toNanos(GOSSIP_SECONDS + cluster.nodes().size());
        long startNanos = cluster.simulation().nowNanos();
        long movedAtNanos = startNanos;
        List<RangeDescriptor> last = List.of();
        while (cluster.simulation().nowNanos() - movedAtNanos < quietNanos) {
            cluster.simulation().runFor(STEP_NANOS);
            List<RangeDescriptor> now = cluster.ranges();
            if (ended.isEmpty() || !now.equals(last)) {
                last = now;
                movedAtNanos = cluster.simulation().nowNanos();
            }
            if (movedAtNanos - startNanos > TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS)) {
                throw new SetUpFailed("the ranges for 'data' were still moving after "
                        + PATIENCE_SECONDS + " virtual seconds");
            }
        }
        if (!ended.getFirst().isEmpty()) {
            throw new SetUpFailed("the ranges for 'data' were not split: " + ended.getFirst());
        }
    }
}
