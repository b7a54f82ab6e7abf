package io.biplane.kvserver.command;

import io.biplane.base.key.Timestamp;
import io.biplane.raft.Payload;
import io.biplane.storage.engine.WriteBatch;

/**
 * What a Raft entry of a range carries: the effect of an evaluated batch, with what decides whether
 * it may still take effect.
 *
 * <p>Source of the two guards: CockroachDB {@code kvserverpb.RaftCommand} (proposer lease sequence,
 * max lease index).
 *
 * @param id whose proposal
 * @param leaseSequence the lease it was evaluated under, or for a new lease the one it follows;
 *     applied under another it has no effect
 * @param leaseIndex position among the commands of that lease; applied behind a higher one it has
 *     no effect, so a command proposed twice takes effect once. 0 for a lease change, which needs
 *     only the sequence
 * @param batch rows and local records to write
 * @param trigger what else changes
 * @param closed no command that takes effect later writes at or below it; zero while the range does
 *     not close timestamps
 */
public record ReplicatedCommand(
        ProposalId id,
        long leaseSequence,
        long leaseIndex,
        WriteBatch batch,
        Trigger trigger,
        Timestamp closed)
        implements Payload {
    /** Framing, ids and guards. Our choice: what {@link PayloadCodec} writes. */
    private static final int OVERHEAD_BYTES = 48;

    private static final int TIMESTAMP_BYTES = 12;

    /** A command that closes no timestamp. */
    public ReplicatedCommand(
            ProposalId id, long leaseSequence, long leaseIndex, WriteBatch batch, Trigger trigger) {
        this(id, leaseSequence, leaseIndex, batch, trigger, Timestamp.ZERO);
    }

    /** The same effect at another position. */
    public ReplicatedCommand at(long newLeaseIndex) {
        return new ReplicatedCommand(id, leaseSequence, newLeaseIndex, batch, trigger, closed);
    }

    @Override
    public int sizeBytes() {
        return OVERHEAD_BYTES + batch.sizeBytes() + (closed.isZero() ? 0 : TIMESTAMP_BYTES);
    }

    @Override
    public String toString() {
        return id + " lease " + leaseSequence + "/" + leaseIndex + " " + batch
                + (trigger == Trigger.None.INSTANCE ? "" : " " + trigger);
    }
}
