package io.biplane.kvserver.snapshot;

import io.biplane.base.id.NodeId;

/** What the two halves of the protocol want done. */
sealed interface SnapshotOutput {
    /** Say this to the {@link SnapshotTransfers} of {@code node}. */
    record Tell(NodeId node, SnapshotMessage message) implements SnapshotOutput {}

    /** Read a part from the disk, then call {@link SnapshotSender#onRead}. */
    record Read(SnapshotMessage.Part part) implements SnapshotOutput {}

    /** Write a part to the disk, then call {@link SnapshotReceiver#onWritten}. */
    record Write(SnapshotMessage.Part part) implements SnapshotOutput {}

    /** Tell the replica that ordered a snapshot how it ended. */
    record End(SnapshotTransfers.Send order, SnapshotTransfers.Ended ended)
            implements SnapshotOutput {}

    /** A snapshot is here. */
    record Arrive(SnapshotTransfers.Arrived arrived) implements SnapshotOutput {}
}
