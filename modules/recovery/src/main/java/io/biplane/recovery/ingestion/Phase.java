package io.biplane.recovery.ingestion;

/**
 * How far an ingestion job has come. It is stored by its ordinal.
 *
 * <pre>
 * INITIALIZING ─▶ CREATING_SPLITS ─▶ INITIAL_SCAN ─▶ REPLICATING ─▶ FAILING_OVER
 *       └────────────────── failback ──────────────────▲
 * </pre>
 */
public enum Phase {
    /** Nothing is ingested yet. A failback reverts the destination to the start time. */
    INITIALIZING,
    /** The destination is split at the source's range boundaries, and scattered. */
    CREATING_SPLITS,
    /** Some span has no resolved time yet, so there is no replicated time. */
    INITIAL_SCAN,
    REPLICATING,
    /** The failover time is final, and the versions above it are being removed. */
    FAILING_OVER
}
