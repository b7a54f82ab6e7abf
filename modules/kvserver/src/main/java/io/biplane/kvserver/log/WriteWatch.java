package io.biplane.kvserver.log;

import io.biplane.base.invariant.Invariant;
import io.biplane.kernel.host.Disk;

/**
 * Holds the answer to a write of a log against the disk. Raft's invariants take for durable what
 * the log has answered; between the two lie an actor, a journal and its group commit.
 */
public final class WriteWatch {
    private long writesBefore;

    /** A write is handed to the log; one at a time. */
    public void begins(Disk disk) {
        writesBefore = disk.writeCount();
    }

    /** The log has answered it. */
    public void ends(Disk disk) {
        Invariant.check(
                disk.syncedCount() > writesBefore,
                "a write to a Raft log is answered before a sync has covered it");
    }
}
