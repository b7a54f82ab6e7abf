package io.biplane.kv.api;

import io.biplane.base.id.NodeId;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.trace.TraceName;

import java.util.List;
import java.util.Optional;

/**
 * A reply on its way back to who asked, with what the server knows of the range, so that the
 * sender's cache heals itself.
 *
 * @param requestId the sender's number of the request, echoed
 * @param reply the outcome
 * @param fresher the answering replica's descriptor of the range; empty when it has none
 * @param leaseholder who holds the lease as far as the answering replica knows
 * @param isGlobal whether the range closes the future, so that any replica serves reads
 * @param observed the clock readings that a client has collected for its caller on the same node
 */
@TraceName("kv.batch-answer")
public record BatchAnswer(
        long requestId,
        BatchReply reply,
        Optional<RangeDescriptor> fresher,
        Optional<NodeId> leaseholder,
        boolean isGlobal,
        List<ObservedTimestamp> observed)
        implements WireMessage {
    public BatchAnswer {
        observed = List.copyOf(observed);
    }

    /** The answer of a range that is not global. */
    public BatchAnswer(
            long requestId,
            BatchReply reply,
            Optional<RangeDescriptor> fresher,
            Optional<NodeId> leaseholder) {
        this(requestId, reply, fresher, leaseholder, false, List.of());
    }

    public BatchAnswer withReply(BatchReply other) {
        return new BatchAnswer(requestId, other, fresher, leaseholder, isGlobal, observed);
    }

    /** An answer that teaches nothing about the range. */
    public static BatchAnswer of(long requestId, BatchReply reply) {
        return new BatchAnswer(requestId, reply, Optional.empty(), Optional.empty());
    }
}
