package io.biplane.kv.identity;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.NodeId;
import io.biplane.base.random.SimRandom;
import io.biplane.kernel.host.Disk;
import io.biplane.kernel.host.Records;

/**
 * Counts the starts of a node's process on its disk. What a process names by its own count is told
 * from what the processes before it named, whatever any clock says.
 */
public final class Incarnation {
    private static final String NAME = "incarnation";
    private static final int FORMAT = 1;
    /** Our choice: two processes that give a million numbers each meet once in 500,000 times. */
    private static final long FIRST_NUMBER_MAX = 1L << 40;

    private Incarnation() {}

    /**
     * Counts this start.
     *
     * @param random draws where a later process begins to number: a disk that loses syncs gives the
     *     same count twice, and a transaction with the name of an earlier one would get that one's
     *     answer and write nothing
     * @param listener hears when the count is durable; until then nothing may be named with it,
     *     because a loss of power would have the next process use it again
     * @return who this process is
     */
    public static ProcessIds raise(
            NodeId node, Disk disk, SimRandom random, Disk.SyncListener listener) {
        long count = count(disk.records()) + 1;
        disk.records()
                .write(NAME, new ByteWriter(16).varint(FORMAT).varint(count).toBytes());
        disk.sync(listener);
        return new ProcessIds(node, count, count == 1 ? 0 : random.nextLong(FIRST_NUMBER_MAX));
    }

    /** Starts counted so far; 0 on a disk that no process of a node has used. */
    public static long count(Records records) {
        return records.read(NAME)
                .map(bytes -> {
                    ByteReader in = new ByteReader(bytes);
                    in.version(FORMAT);
                    return in.varint();
                })
                .orElse(0L);
    }
}
