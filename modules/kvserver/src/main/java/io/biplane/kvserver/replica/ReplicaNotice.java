package io.biplane.kvserver.replica;

import akka.actor.typed.ActorRef;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Span;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.route.KvClient;
import io.biplane.kvserver.closed.ClosingRange;

/** What a replica tells its store. */
public sealed interface ReplicaNotice {
    RangeId range();

    /**
     * The replica wants {@code Tick} at this instant, which is earlier than any it asked for and
     * did not get yet.
     */
    @TraceName("replica-notice.deadline-set")
    record DeadlineSet(RangeId range, long atNanos) implements ReplicaNotice {}

    /** Lease, leader, descriptor or sleep changed. */
    @TraceName("replica-notice.status-changed")
    record StatusChanged(ReplicaStatus status) implements ReplicaNotice {
        @Override
        public RangeId range() {
            return status.range();
        }
    }

    /** The replica can serve or redirect from now on, under this descriptor. */
    @TraceName("replica-notice.available")
    record Available(RangeDescriptor descriptor) implements ReplicaNotice {
        @Override
        public RangeId range() {
            return descriptor.id();
        }
    }

    /**
     * The replica is no member of the range any more and has stopped.
     *
     * @param nextReplicaId a replica of this range below this id must not be started here again
     */
    @TraceName("replica-notice.gone")
    record Gone(RangeId range, long nextReplicaId) implements ReplicaNotice {}

    /** The range closes timestamps. */
    @TraceName("replica-notice.closing")
    record Closing(RangeId range, ClosingRange replica) implements ReplicaNotice {}

    /** The replica needs a range id for a split. */
    @TraceName("replica-notice.range-id-wanted")
    record RangeIdWanted(RangeId range) implements ReplicaNotice {}

    /**
     * A split was applied to the engine, and is not durable yet.
     *
     * @param isOwn whether this process proposed it, and so has the new range's lease
     */
    @TraceName("replica-notice.split-applied")
    record SplitApplied(RangeDescriptor left, RangeDescriptor right, boolean isOwn)
            implements ReplicaNotice {
        @Override
        public RangeId range() {
            return left.id();
        }
    }

    /** This process has changed how long the range's split is enforced. */
    @TraceName("replica-notice.split-enforced")
    record SplitEnforced(RangeDescriptor descriptor) implements ReplicaNotice {
        @Override
        public RangeId range() {
            return descriptor.id();
        }
    }

    /**
     * A snapshot was dropped because this store's replica of {@code blocker} owns some of its keys.
     */
    @TraceName("replica-notice.snapshot-blocked")
    record SnapshotBlocked(RangeId range, RangeId blocker) implements ReplicaNotice {}

    /** A request to move the range has reached its leaseholder. The store answers it. */
    @TraceName("replica-notice.relocation-admitted")
    record RelocationAdmitted(RangeId range, Replica.Execute execute) implements ReplicaNotice {}

    /** A membership change asked for has ended, one way or the other. */
    @TraceName("replica-notice.replicas-changed")
    record ReplicasChanged(RangeId range, boolean isDone, String detail) implements ReplicaNotice {}

    /** A lease or leadership transfer could not begin. */
    @TraceName("replica-notice.transfer-refused")
    record TransferRefused(RangeId range, NodeId to, String reason) implements ReplicaNotice {}

    /** A transaction's intents are in the way, or its record was abandoned. */
    @TraceName("replica-notice.push-wanted")
    record PushWanted(RangeId range, KvClient.Push push) implements ReplicaNotice {}

    /** The leaseholder is about to collect garbage, and needs the range's protected timestamps. */
    @TraceName("replica-notice.protections-wanted")
    record ProtectionsWanted(RangeId range, Span span, ActorRef<BatchAnswer> replyTo)
            implements ReplicaNotice {}
}
