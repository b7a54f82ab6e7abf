package io.biplane.kvserver.change;

import io.biplane.kernel.trace.Measurement;

import org.jspecify.annotations.NullMarked;

/** The counts of a node's admission control and tenant rate limiter. */
@NullMarked
public sealed interface AdmissionMeasurement extends Measurement {
    /** A batch has asked for admission. */
    enum Requested implements AdmissionMeasurement {
        INSTANCE
    }

    /** A batch was admitted, or a SQL task that had to wait. */
    record Admitted(boolean isBatch, long waitedNanos) implements AdmissionMeasurement {}

    /** The waiting work and the slots, after a change. */
    record Queues(int batches, int tasks, int usedSlots, int totalSlots)
            implements AdmissionMeasurement {}

    /** A batch has passed the rate limiter. */
    record Passed(boolean writes, int requests, long writtenBytes)
            implements AdmissionMeasurement {}

    /** The rate limiter has charged for a result. */
    record Read(long bytes) implements AdmissionMeasurement {}

    /** The rate limiter's tenants and waiting batches, after a change. */
    record Buckets(int tenants, int blocked) implements AdmissionMeasurement {}
}
