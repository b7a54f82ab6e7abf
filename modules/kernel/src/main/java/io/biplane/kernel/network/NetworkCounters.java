package io.biplane.kernel.network;

/** What the network has done so far. */
public final class NetworkCounters {
    /** What is counted. */
    enum Count {
        SENT,
        DROPPED,
        REFUSED,
        CORRUPT,
        DUPLICATED
    }

    /** By {@link Count}. */
    private final long[] counts = new long[Count.values().length];

    NetworkCounters() {}

    void sent() {
        counts[Count.SENT.ordinal()]++;
    }

    void dropped() {
        counts[Count.DROPPED.ordinal()]++;
    }

    void refused() {
        counts[Count.REFUSED.ordinal()]++;
    }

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

    /** Packets sent, dropped ones included. */
    public long sentPackets() {
        return counts[Count.SENT.ordinal()];
    }

    /** Packets lost to rules or links. */
    public long droppedPackets() {
        return counts[Count.DROPPED.ordinal()];
    }

    /** Packets that found no process or service. */
    public long refusedPackets() {
        return counts[Count.REFUSED.ordinal()];
    }

    /** Packets that arrived damaged; each ended its connection. */
    public long corruptPackets() {
        return counts[Count.CORRUPT.ordinal()];
    }
}
