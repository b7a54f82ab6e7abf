package io.biplane.kvserver.snapshot;

import io.biplane.base.id.RangeId;
import io.biplane.raft.message.RaftMessage;
import io.biplane.storage.engine.SpanSnapshot;

/**
 * What the {@link SnapshotTransfers} of two nodes say to each other.
 *
 * <pre>
 *   Offer ──►                          repeated until answered
 *        ◄── Queued                    others come first; the offer is repeated
 *        ◄── Accepted
 *   Part ──► …                         as window and rate allow
 *   Queued ──►                         the sender waits for its disk; answered with Received
 *        ◄── Queued                    the receiver waits for its disk
 *        ◄── Received                  so many parts are here; all of them: it has been handed over
 *        ◄── Refused                   no room, or a transfer that is not known (any more)
 *   Abandon ──►                        the sender gives up, or is told to; said once
 * </pre>
 */
public sealed interface SnapshotMessage {
    TransferId id();

    /**
     * A snapshot is ready for a replica of the receiver's node.
     *
     * @param head Raft's message, its snapshot without rows
     * @param partCount number of parts that will follow, at least 1
     * @param bytes of all parts together
     */
    record Offer(
            TransferId id,
            RangeId range,
            RaftMessage.InstallSnapshot head,
            int partCount,
            long bytes)
            implements SnapshotMessage {}

    record Queued(TransferId id) implements SnapshotMessage {}

    record Accepted(TransferId id) implements SnapshotMessage {}

    /** Part {@code number} of the content, counted from 0. */
    record Part(TransferId id, int number, SpanSnapshot content) implements SnapshotMessage {}

    /** The first {@code count} parts are here. */
    record Received(TransferId id, int count) implements SnapshotMessage {}

    record Refused(TransferId id, String reason) implements SnapshotMessage {}

    record Abandon(TransferId id) implements SnapshotMessage {}
}
