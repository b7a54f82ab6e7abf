package io.biplane.kvserver.change;

import io.biplane.kernel.trace.Stage;

/**
 * Where a batch is within a replica. Its id is its {@link io.biplane.kv.api.TxnId}; that of a log
 * write is the {@link io.biplane.kvserver.command.ProposalId} it carries.
 */
public enum ReplicaStage implements Stage {
    /** Waits until this node holds the lease, or knows who does; about the range. */
    WAIT_FOR_LEASE,
    /** Waits for batches before it that touch the same keys: {@link Behind}. */
    WAIT_FOR_LATCH,
    /** The last of those has let go: {@link Behind} that one it was. */
    LATCH_FREED,
    /** Waits for an intent or a lock of another transaction; about the range. */
    WAIT_FOR_LOCK,
    /** Is evaluated; about the range. */
    EVALUATE,
    /** Was evaluated, and waits for the disk to read what was not in memory; about the range. */
    READ,
    /** Its effect is proposed and not applied yet; as {@link Proposed}. */
    REPLICATE,
    /** A log write that carries the proposal has begun on this node; about the range. */
    LOG_WRITE,
    /** That write is durable here; about the range. */
    LOG_WRITTEN,
    /** This replica may not serve and has said so; about the range. */
    REFUSED,
    /** The answer is on its way back; about the range. */
    ANSWERED
}
