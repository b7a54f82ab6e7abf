package io.biplane.kvserver.snapshot;

import io.biplane.settings.kv.KvConfig;
import io.biplane.settings.kv.Nanos;

/**
 * How snapshots travel.
 *
 * @param bytesPerSecond rate of each transfer
 * @param partBytes size of a part; 256 KiB (CockroachDB {@code kv.snapshot_sender.batch_size})
 * @param windowBytes sent and not acknowledged at most; our choice: 4 MiB, the rate times the
 *     longest round trip a network in use has
 * @param resendNanos parts not acknowledged for so long are sent again, and an offer is repeated;
 *     our choice: 1 s, the RPC layer's ping, and three times before the patience ends
 * @param patienceNanos a peer that says nothing for so long is given up; 6 s, the RPC layer's
 *     heartbeat limit
 * @param pauseNanos a failure is told after so long, so that one that repeats itself does not spin;
 *     our choice: 1 s
 */
public record SnapshotLimits(
        long bytesPerSecond,
        long partBytes,
        long windowBytes,
        long resendNanos,
        long patienceNanos,
        long pauseNanos) {
    /** At this rate a part of the usual size takes all of the usual patience. Our choice. */
    private static final long BYTES_PER_SECOND_MIN = 42 << 10;

    /**
     * For so long a node that waits for its disk keeps a transfer alive. Source: CockroachDB
     * {@code kv.queue.process.guaranteed_time_budget}.
     */
    static final long DISK_PATIENCE_NANOS = 60 * Nanos.SECONDS;

    public SnapshotLimits {
        Nanos.positive(bytesPerSecond, "snapshot rate");
        Nanos.positive(partBytes, "snapshot part");
        Nanos.below(partBytes - 1, windowBytes, "a part must fit into the window");
        Nanos.positive(resendNanos, "snapshot resend time");
        Nanos.below(resendNanos, patienceNanos, "patience must outlast a resend");
        Nanos.positive(pauseNanos, "pause after a failed snapshot");
    }

    /** The limits under a node's timings. */
    static SnapshotLimits of(KvConfig config, long bytesPerSecond) {
        long patienceNanos = config.routing().sendTimeoutNanos();
        return new SnapshotLimits(
                bytesPerSecond,
                256 << 10,
                4 << 20,
                Math.min(Nanos.SECONDS, patienceNanos / 3),
                patienceNanos,
                Nanos.SECONDS);
    }

    /** The same with another rate. */
    SnapshotLimits withRate(long nextBytesPerSecond) {
        return nextBytesPerSecond == bytesPerSecond
                ? this
                : new SnapshotLimits(
                        nextBytesPerSecond,
                        partBytes,
                        windowBytes,
                        resendNanos,
                        patienceNanos,
                        pauseNanos);
    }

    /**
     * When a part of that size is overdue: a copy of one that is still on its way only adds to the
     * wait.
     */
    long resendNanos(long bytes) {
        return Math.max(resendNanos, bytes * Nanos.SECONDS / BYTES_PER_SECOND_MIN);
    }

    /** How often a node that waits for its disk says so: before its peer would send again. */
    long keepAliveNanos() {
        return resendNanos / 2;
    }

    /** How long a part of that size occupies the sender. */
    long sendingNanos(long bytes) {
        return bytes * Nanos.SECONDS / bytesPerSecond;
    }
}
