package io.biplane.recovery.producer;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Timestamp;
import io.biplane.sqlserver.record.JobRecord;

import java.time.Duration;

/**
 * The progress of a producer job. Heartbeats on any node change it; the job itself only reads it.
 *
 * @param protectedAt the time of the job's protected timestamp
 * @param expiresAtNanos wall time after which the job ends
 * @param window how far a heartbeat moves the expiry ahead
 * @param isCompleted whether the job only retains history for a failback, so that its expiry is a
 *     success
 */
record ProducerState(
        TenantId tenant,
        Timestamp protectedAt,
        long expiresAtNanos,
        Duration window,
        boolean isCompleted) {
    private static final int FORMAT = 1;

    /** The payload holds the first state, which counts until there is progress. */
    static ProducerState of(JobRecord job) {
        byte[] progress = job.progress().state();
        ByteReader in = new ByteReader(progress.length == 0 ? job.spec().payload() : progress);
        in.version(FORMAT);
        return new ProducerState(
                new TenantId(in.varint()),
                in.timestamp(),
                in.i64(),
                Duration.ofNanos(in.i64()),
                in.bool());
    }

    static ProducerState first(
            TenantId tenant, Timestamp from, Duration window, boolean isCompleted, long nowNanos) {
        return new ProducerState(tenant, from, 0, window, isCompleted).renewed(window, nowNanos);
    }

    byte[] encode() {
        return new ByteWriter(48)
                .varint(FORMAT)
                .varint(tenant.value())
                .timestamp(protectedAt)
                .i64(expiresAtNanos)
                .i64(window.toNanos())
                .bool(isCompleted)
                .toBytes();
    }

    ProducerState renewed(Duration next, long nowNanos) {
        long expiry = nowNanos + Math.min(next.toNanos(), Long.MAX_VALUE - nowNanos);
        return new ProducerState(tenant, protectedAt, expiry, next, isCompleted);
    }

    ProducerState protecting(Timestamp time) {
        return new ProducerState(
                tenant, protectedAt.max(time), expiresAtNanos, window, isCompleted);
    }

    ProducerState completed() {
        return new ProducerState(tenant, protectedAt, expiresAtNanos, window, true);
    }
}
