package io.biplane.kernel.host;

/**
 * A machine's disk as its processes see it: small records by name, room, and a sync that makes
 * durable what was written. What a node writes reaches the page cache at once and outlives the
 * process.
 *
 * <p>Logs and rows lie on the same disk in stores of their own ({@code io.biplane.storage}): one
 * form of each for a simulated machine, one in files. They share its room and its sync.
 */
public interface Disk {
    /**
     * What the node keeps by name.
     *
     * @throws DamagedStoreException when something that was durable is missing
     */
    Records records();

    /** Whether {@code bytes} more fit; a caller that is told no must not write them. */
    boolean hasRoomFor(long bytes);

    /**
     * Makes everything written so far durable. Syncs complete in the order asked for; what is
     * written after the call is not covered.
     *
     * @param listener told once, as a task on this host; never told when the process dies first
     */
    void sync(SyncListener listener);

    /**
     * Waits as long as the device takes to read so much that is not in memory, or to take so much
     * into a file beside the stores.
     *
     * @param done run once, as a task on this host, never when the process dies first. On a real
     *     machine at once: whoever reads or writes a file there has waited by then
     */
    void transfer(long bytes, Runnable done);

    /**
     * For how long this process has waited for syncs and none has ended; 0 when it waits for none.
     * Each that ends, well or not, is progress.
     */
    long stalledNanos();

    /** For checks: how many writes there have been; 0 on a disk that does not count them. */
    default long writeCount() {
        return 0;
    }

    /**
     * For checks: how many of those a sync has called durable; {@link Long#MAX_VALUE} on a disk
     * that does not count them.
     */
    default long syncedCount() {
        return Long.MAX_VALUE;
    }

    /** Learns how a sync ended. */
    @FunctionalInterface
    interface SyncListener {
        void onSync(SyncOutcome outcome);
    }

    /** How a sync ended. */
    enum SyncOutcome {
        SYNCED,
        FAILED
    }
}
