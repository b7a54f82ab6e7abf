package io.biplane.bench.storm;

import static io.biplane.bench.storm.SimulatedGroup.MILLI;

import io.biplane.raft.ReplicaId;
import io.biplane.raft.truth.SeededRandom;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Single links that lag for a while, in one direction: what they carry arrives after an election, a
 * commit or a restart that the others have seen.
 */
final class SlowLinks {
    /** Our choice: from more than any other link takes to about an election's time-out. */
    private static final long LAG_MILLIS_MIN = 50;

    private static final long LAG_MILLIS_MAX = 3_000;

    /** Our choice: some elections. */
    private static final long LENGTH_MILLIS_MAX = 10_000;

    private final SeededRandom random;
    private final Map<Link, Lag> lags = new LinkedHashMap<>();
    private long lateCount;

    private record Link(ReplicaId from, ReplicaId to) {}

    private record Lag(long nanos, long untilNanos) {}

    SlowLinks(SeededRandom random) {
        this.random = random;
    }

    /** With some chance one more link between the replicas 1 to {@code replicaCount} lags. */
    void draw(double chance, int replicaCount, long nowNanos) {
        if (!random.chance(chance)) {
            return;
        }
        long from = random.nextLong(replicaCount);
        long to = (from + 1 + random.nextLong(replicaCount - 1)) % replicaCount;
        long lagMillis = LAG_MILLIS_MIN + random.nextLong(LAG_MILLIS_MAX - LAG_MILLIS_MIN);
        lags.put(
                new Link(ReplicaId.of(1 + from), ReplicaId.of(1 + to)),
                new Lag(lagMillis * MILLI, nowNanos + random.nextLong(LENGTH_MILLIS_MAX) * MILLI));
    }

    /** How much longer than usual a message takes that is sent now. */
    long lagNanos(ReplicaId from, ReplicaId to, long nowNanos) {
        Lag lag = lags.get(new Link(from, to));
        if (lag == null || lag.untilNanos() <= nowNanos) {
            return 0;
        }
        lateCount++;
        return lag.nanos();
    }

    void heal() {
        lags.clear();
    }

    /** Messages that have lagged. */
    long lateCount() {
        return lateCount;
    }
}
