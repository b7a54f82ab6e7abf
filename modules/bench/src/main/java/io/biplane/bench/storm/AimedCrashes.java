package io.biplane.bench.storm;

import static io.biplane.bench.storm.SimulatedGroup.MILLI;

import io.biplane.raft.truth.SeededRandom;

import java.util.EnumMap;
import java.util.Map;

/**
 * Crashes replicas in the moments in which something is half done. These last milliseconds, so that
 * blind chance seldom meets the rare ones; and a replica comes back while what was sent before is
 * still on its way.
 */
final class AimedCrashes {
    /** Our choice: shorter than a slow link's lag, and than an election's time-out. */
    private static final long DOWN_MILLIS_MAX = 300;

    private final SimulatedGroup group;
    private final SeededRandom random;
    private final Map<Window, Long> hits = new EnumMap<>(Window.class);

    /** What is half done. The chances are our choice: some hits of each in a minute. */
    enum Window {
        /** A write is issued, and the disk does not have it. */
        WRITE_ISSUED(0.002),
        /** The disk has a write, and the replica has not heard so. */
        WRITE_STORED(0.002),
        /** A vote for another is being written. */
        VOTE_ISSUED(0.15),
        /** A vote has left, and its candidate has not counted it. */
        VOTE_SENT(0.15),
        /** A majority has an entry on its disks, and the leader does not know it committed. */
        ON_QUORUM(0.005);

        private final double chance;

        Window(double chance) {
            this.chance = chance;
        }
    }

    AimedCrashes(SimulatedGroup group, SeededRandom random) {
        this.group = group;
        this.random = random;
    }

    /** A running replica is in a window: whether it has crashed there. */
    boolean strikes(Window window, SimulatedNode node) {
        if (!group.isAiming() || !random.chance(window.chance)) {
            return false;
        }
        hits.merge(window, 1L, Long::sum);
        group.crash(node, random.nextLong(DOWN_MILLIS_MAX * MILLI));
        return true;
    }

    /** Crashes so far in a window. */
    long hitCount(Window window) {
        return hits.getOrDefault(window, 0L);
    }
}
