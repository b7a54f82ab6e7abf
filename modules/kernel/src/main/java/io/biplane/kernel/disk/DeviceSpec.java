package io.biplane.kernel.disk;

import io.biplane.base.random.Latency;

/**
 * How fast a machine's disk is while nothing is wrong with it.
 *
 * @param sync from the last byte of a sync's writes until the device says that they are durable
 * @param read from a read's turn until its first byte is there
 * @param bytesPerSecond what the device moves, reads and writes together; at least 1
 * @param operationsPerSecond how many reads and syncs it begins; at least 1. One that moves more
 *     than {@link #OPERATION_BYTES} counts as several
 */
public record DeviceSpec(
        Latency sync, Latency read, long bytesPerSecond, long operationsPerSecond) {
    /**
     * What counts as one operation at most. Source: Amazon EBS counts an SSD volume's operations in
     * units of 256 KiB.
     */
    public static final long OPERATION_BYTES = 256L << 10;

    private static final long MICROS = 1_000;
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    public DeviceSpec {
        if (bytesPerSecond < 1 || operationsPerSecond < 1) {
            throw new IllegalArgumentException("a disk of " + bytesPerSecond + " bytes and "
                    + operationsPerSecond + " operations per second moves nothing");
        }
    }

    /**
     * A cloud volume: 125 MiB and 3,000 operations a second (what an Amazon EBS gp3 volume has
     * unless more is paid for), a sync in 1 ms ± 0.2 ms and a read in 0.5 ms ± 0.1 ms (our choice:
     * between an NVMe drive with a capacitor, 0.1 ms, and a cloud volume, 1 to 3 ms).
     */
    public static DeviceSpec defaults() {
        return new DeviceSpec(
                Latency.normal(1_000 * MICROS, 200 * MICROS),
                Latency.normal(500 * MICROS, 100 * MICROS),
                125L << 20,
                3_000);
    }

    public DeviceSpec sync(Latency latency) {
        return new DeviceSpec(latency, read, bytesPerSecond, operationsPerSecond);
    }

    public DeviceSpec read(Latency latency) {
        return new DeviceSpec(sync, latency, bytesPerSecond, operationsPerSecond);
    }

    /** Bandwidth and operations a second, each at least 1. */
    public DeviceSpec limits(long bytes, long operations) {
        return new DeviceSpec(sync, read, bytes, operations);
    }

    /** The same without limits: an operation takes its latency, and nothing for bytes and turn. */
    public DeviceSpec unlimited() {
        return limits(1L << 50, Long.MAX_VALUE);
    }

    /** How long moving so many bytes takes. */
    long transferNanos(long bytes) {
        return (long) (bytes * (NANOS_PER_SECOND / (double) bytesPerSecond));
    }

    /** Until when the next operation has to wait after one that moves so many bytes. */
    long turnNanos(long bytes) {
        long operations = Math.max(1, (bytes + OPERATION_BYTES - 1) / OPERATION_BYTES);
        return Math.max(
                transferNanos(bytes), operations * (NANOS_PER_SECOND / operationsPerSecond));
    }
}
