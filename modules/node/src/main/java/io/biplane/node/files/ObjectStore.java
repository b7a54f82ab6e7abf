package io.biplane.node.files;

import io.biplane.base.random.Latency;
import io.biplane.base.random.SimRandom;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.files.FileReply;
import io.biplane.sqlserver.files.FileRequest;

import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The simulated object store behind {@code s3://}, shared by all clusters of a simulation. It is
 * strongly consistent and loses nothing. Every bucket exists. It has no clock: the caller passes
 * the time in, and waits for the delays that are returned.
 */
public final class ObjectStore {
    private static final FileReply FAILED = new FileReply.Failed("503 Service Unavailable", true);

    private static final double NANOS_PER_SECOND = 1e9;

    /** By {@code bucket/key}. */
    private final TreeMap<String, Bytes> objects = new TreeMap<>();

    /** Round trip of a request without data. Our choice: S3 within a region. */
    private Latency latency = Latency.uniform(20_000_000L, 40_000_000L);

    /** Shared by all transfers in both directions. Our choice: about one S3 connection. */
    private long bytesPerSecond = 100L << 20;

    /** When the transfers that were queued so far will have ended. */
    private long freeAtNanos;

    /** Faults in force; they may overlap. */
    private int failures;

    private long failedCount;

    public void latency(Latency roundTrip) {
        latency = roundTrip;
    }

    public void bandwidth(long perSecond) {
        if (perSecond <= 0) {
            throw new IllegalArgumentException("the bandwidth must be positive: " + perSecond);
        }
        bytesPerSecond = perSecond;
    }

    /**
     * Makes all requests fail, including those in flight.
     *
     * @return ends the failure; to be run once
     */
    public Runnable fail() {
        failures++;
        return () -> failures--;
    }

    /** The objects by {@code bucket/key}. Tests may change them, for example to damage a backup. */
    public NavigableMap<String, Bytes> objects() {
        return objects;
    }

    /** How many requests have failed so far. */
    public long failedCount() {
        return failedCount;
    }

    /** The reply as it reaches a node now. */
    FileReply deliver(FileReply reply) {
        FileReply delivered = failures > 0 ? FAILED : reply;
        failedCount += delivered.equals(FAILED) ? 1 : 0;
        return delivered;
    }

    FileReply apply(FileRequest request) {
        return failures > 0 ? FAILED : request.applyTo(objects);
    }

    /** Queues a request or reply, and returns the nanoseconds until it has arrived. */
    long transfer(long bytes, long nowNanos, SimRandom random) {
        long oneWayNanos = latency.draw(random) / 2;
        if (bytes == 0) {
            return oneWayNanos;
        }
        freeAtNanos = Math.max(freeAtNanos, nowNanos)
                + (long) (bytes * NANOS_PER_SECOND / bytesPerSecond);
        return freeAtNanos - nowNanos + oneWayNanos;
    }
}
