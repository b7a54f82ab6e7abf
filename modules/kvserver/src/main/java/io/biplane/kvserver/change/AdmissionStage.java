package io.biplane.kvserver.change;

import io.biplane.kernel.trace.Stage;

import org.jspecify.annotations.NullMarked;

/** Where a batch waits before it reaches its replica; the target is the range. */
@NullMarked
public enum AdmissionStage implements Stage {
    /** Its tenant's bucket on this node lacks tokens. */
    TENANT_RATE_LIMITER,
    /** The node is overloaded, or has no free slot. */
    ADMISSION_CONTROL
}
