package io.biplane.sqlserver.change;

import io.biplane.kernel.trace.Measurement;

import org.jspecify.annotations.NullMarked;

/** What the ingestion job of a standby counts, for the {@code physical_replication} metrics. */
@NullMarked
public sealed interface ReplicationMeasurement extends Measurement {
    /**
     * A batch of replicated versions was written.
     *
     * @param stream the id of the source's producer job
     * @param events versions in the batch
     * @param logicalBytes their keys and values
     * @param tookNanos how long the write took
     * @param oldestAgeNanos the age of the batch's oldest version when the write ended
     */
    record Flushed(long stream, long events, long logicalBytes, long tookNanos, long oldestAgeNanos)
            implements ReplicationMeasurement {}

    /** A batch of versions arrived from the source, and its oldest had this age. */
    record Admitted(long oldestAgeNanos) implements ReplicationMeasurement {}

    /** A resolved timestamp arrived from the source. */
    record Resolved() implements ReplicationMeasurement {}

    /** The job recorded a replicated time, in nanoseconds since 1970. */
    record Replicated(long job, long wallNanos) implements ReplicationMeasurement {}

    /** The job subscribed to the source again, within one attempt. */
    record Replanned() implements ReplicationMeasurement {}

    /** A failover has this many ranges left to revert. */
    record Reverting(long job, long rangesLeft) implements ReplicationMeasurement {}
}
