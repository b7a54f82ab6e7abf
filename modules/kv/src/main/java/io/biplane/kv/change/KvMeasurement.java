package io.biplane.kv.change;

import io.biplane.kernel.trace.Measurement;

import org.jspecify.annotations.NullMarked;

/** What a node's metrics count of its KV traffic. */
@NullMarked
public enum KvMeasurement implements Measurement {
    /** A reply is held until the clock has passed its timestamp. */
    COMMIT_WAIT,
    /** A replica without the lease has served a read. */
    FOLLOWER_READ
}
