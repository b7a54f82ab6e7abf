package io.biplane.kvserver.log;

import io.biplane.kernel.host.Disk;
import io.biplane.raft.LostLogException;
import io.biplane.storage.engine.StoreFullException;

import java.util.Optional;

/**
 * The disk failed under a replica: nobody knows what it holds any more, so the process must end.
 * Source: CockroachDB stops a node on a failed sync.
 */
public final class DiskFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public DiskFailure(String message) {
        super(message);
    }

    public DiskFailure(String message, Throwable cause) {
        super(message, cause);
    }

    /**
     * Why a part of the node failed, in the words of what failed first; empty when it was not over
     * the disk.
     */
    public static Optional<String> reasonIn(Throwable failure) {
        boolean isOfDisk = false;
        String reason = "";
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            isOfDisk |= cause instanceof DiskFailure
                    || cause instanceof LostLogException
                    || cause instanceof StoreFullException;
            reason = cause.getMessage() == null ? reason : cause.getMessage();
        }
        return isOfDisk ? Optional.of(reason) : Optional.empty();
    }

    /**
     * A later sync that succeeds says nothing of what this one was to cover.
     *
     * @param what was to be durable, such as {@code the promises of support}
     * @throws DiskFailure unless it has succeeded
     */
    public static void requireSynced(Disk.SyncOutcome outcome, String what) {
        if (outcome != Disk.SyncOutcome.SYNCED) {
            throw new DiskFailure("a sync failed: " + what + " cannot be written");
        }
    }
}
