package io.biplane.kvserver.replica;

import org.jspecify.annotations.NullMarked;

/** Why a replica starts. */
@NullMarked
public enum ReplicaOrigin {
    /** The engine holds its state: from the bootstrap plan, an earlier process or a split. */
    STORED,
    /** The bootstrap plan names it as the first leaseholder. It campaigns at once. */
    PLANNED_LEASEHOLDER,
    /**
     * This process proposed the split that created it. It has the first lease, and campaigns at
     * once.
     */
    SPLIT_LEASEHOLDER,
    /**
     * A leader has addressed it. It has no state until a snapshot arrives or a split is durable.
     */
    JOINING
}
