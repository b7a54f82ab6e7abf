package io.biplane.kernel.network;

/** What the network has done so far. */
public final class NetworkCounters {
    /** What is counted. */
    enum Count {
        CORRUPT,
        DUPLICATED
    }

    /** By {@link Count}. */
    private final long[] counts = new long[Count.values().length];

    NetworkCounters() {}

    void corrupt() {
        counts[Count.CORRUPT.ordinal()]++;
    }

    void duplicated(int segments) {
        counts[Count.DUPLICATED.ordinal()] += segments;
    }

    /** Segments that were sent twice; TCP drops the copies. */
    public long duplicatedSegments() {
        return counts[Count.DUPLICATED.ordinal()];
    }

    /** Packets that arrived damaged; each ended its connection. */
    public long corruptPackets() {
        return counts[Count.CORRUPT.ordinal()];
    }
}
