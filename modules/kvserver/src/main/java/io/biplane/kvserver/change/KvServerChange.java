package io.biplane.kvserver.change;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.trace.StateChange;
import io.biplane.kv.api.LeaseKind;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kv.api.TxnId;
import io.biplane.settings.kv.ClockText;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Locale;

/** Changes that replicas, liveness and a node's clock tell of. */
public sealed interface KvServerChange extends StateChange {
    /**
     * The node that tells it took a range's lease, or was given it.
     *
     * @param sequence grows with each new holder
     * @param epoch as {@link io.biplane.kv.api.Lease#epoch}
     */
    record LeaseAcquired(
            RangeId range, long sequence, LeaseKind leaseKind, Timestamp start, long epoch)
            implements KvServerChange {
        @Override
        public String kind() {
            return "lease.acquired";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf(
                    "range",
                    range,
                    "seq",
                    sequence,
                    "kind",
                    leaseKind.name().toLowerCase(Locale.ROOT),
                    "start",
                    start,
                    "epoch",
                    epoch);
        }
    }

    /** The node that tells it handed a range's lease over. */
    record LeaseTransferred(RangeId range, NodeId to) implements KvServerChange {
        @Override
        public String kind() {
            return "lease.transferred";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("range", range, "to", to);
        }
    }

    /**
     * The node that tells it was asked to hand over a range's lease or leadership, and does not.
     */
    record TransferRefused(RangeId range, NodeId to, String reason) implements KvServerChange {
        /** The reason of a holder that cannot know who lags; leadership soon follows a lease. */
        public static final String NOT_LEADER =
                "its holder does not lead, and cannot know who needs a snapshot";

        @Override
        public String kind() {
            return "range.transfer_refused";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("range", range, "to", to, "reason", reason);
        }
    }

    /**
     * The lease of a range ran out under another holder; the node that tells it is about to take
     * it.
     */
    record LeaseExpired(RangeId range) implements KvServerChange {
        @Override
        public String kind() {
            return "lease.expired";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("range", range);
        }
    }

    /** The node that tells it leads a range's Raft group from now on. */
    record LeaderElected(RangeId range, long term) implements KvServerChange {
        @Override
        public String kind() {
            return "raft.leader";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("range", range, "term", term);
        }
    }

    /** The node that tells it leads a range's Raft group no more. */
    record LeaderSteppedDown(RangeId range, long term) implements KvServerChange {
        @Override
        public String kind() {
            return "raft.stepdown";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("range", range, "term", term);
        }
    }

    /** A range was split at a key, where the new range starts. */
    record RangeSplit(RangeId range, RangeId right, String at) implements KvServerChange {
        @Override
        public String kind() {
            return "range.split";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("range", range, "right", right, "at", at);
        }
    }

    /** A range has other replicas than before. */
    record ReplicasChanged(RangeId range, List<ReplicaDescriptor> replicas)
            implements KvServerChange {
        public ReplicasChanged {
            replicas = List.copyOf(replicas);
        }

        @Override
        public String kind() {
            return "range.replicas";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("range", range, "replicas", text());
        }

        /**
         * {@code n1,n2,n3}, a learner with {@code L} behind it, a non-voter with {@code N},
         * incoming and outgoing voters with {@code +} and {@code -}.
         */
        private String text() {
            StringBuilder text = new StringBuilder();
            for (ReplicaDescriptor replica : replicas) {
                text.append(text.isEmpty() ? "" : ",").append(replica.node());
                text.append(
                        switch (replica.type()) {
                            case VOTER -> "";
                            case LEARNER -> "L";
                            case VOTER_INCOMING -> "+";
                            case VOTER_OUTGOING, VOTER_DEMOTING -> "-";
                            case NON_VOTER -> "N";
                        });
            }
            return text.toString();
        }
    }

    /** A snapshot of a range is on its way to a replica. */
    record SnapshotSent(RangeId range, NodeId to, long bytes) implements KvServerChange {
        @Override
        public String kind() {
            return "range.snapshot";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("range", range, "to", to, "bytes", bytes);
        }
    }

    /** A snapshot of a range has arrived. */
    record SnapshotDelivered(RangeId range, NodeId to) implements KvServerChange {
        @Override
        public String kind() {
            return "range.snapshot_delivered";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("range", range, "to", to);
        }
    }

    /** A snapshot of a range will not arrive. */
    record SnapshotFailed(RangeId range, NodeId to, String reason) implements KvServerChange {
        @Override
        public String kind() {
            return "range.snapshot_failed";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("range", range, "to", to, "reason", reason);
        }
    }

    /** Versions of a range's rows that were overwritten up to {@code threshold} are gone. */
    record GarbageCollected(RangeId range, Timestamp threshold) implements KvServerChange {
        @Override
        public String kind() {
            return "range.garbage_collected";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("range", range, "threshold", threshold);
        }
    }

    /**
     * A commit over ranges has staged its record. It is committed once all its intents are laid.
     */
    record TxnStaged(TxnId txn, RangeId range) implements KvServerChange {
        @Override
        public String kind() {
            return "txn.staged";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("txn", txn, "range", range, "gateway", "n" + txn.coordinator());
        }
    }

    /** A request has begun to wait for a row lock. */
    record LockWaited(TxnId txn, RangeId range) implements KvServerChange {
        @Override
        public String kind() {
            return "lock.waited";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("txn", txn, "range", range);
        }
    }

    /** A push has aborted a transaction that had expired, or that lost a conflict. */
    record TxnPushed(TxnId txn, RangeId range) implements KvServerChange {
        @Override
        public String kind() {
            return "txn.pushed";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("txn", txn, "range", range);
        }
    }

    /** Somebody other than its coordinator has ended a staging transaction. */
    record TxnRecovered(TxnId txn, RangeId range, boolean isCommitted) implements KvServerChange {
        @Override
        public String kind() {
            return "txn.recovered";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf(
                    "txn", txn, "range", range, "outcome", isCommitted ? "committed" : "aborted");
        }
    }

    /** A node is shown in another state: by itself while it is up, else by the lowest live node. */
    record NodeStateChanged(NodeId node, NodeState state) implements KvServerChange {
        @Override
        public String kind() {
            return "node.state";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("node", node, "state", state);
        }
    }

    /** A node does not listen to the process that tells it. */
    record ConnectionRefused(NodeId by, String reason) implements KvServerChange {
        @Override
        public String kind() {
            return "connection.refused";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("by", by, "reason", reason);
        }
    }

    /** A process ends because most of the cluster's nodes do not listen to it. */
    record ClusterRefused(String reason) implements KvServerChange {
        @Override
        public String kind() {
            return "cluster.refused";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("reason", reason);
        }
    }

    /** The node that tells it could not renew its liveness record. */
    record HeartbeatFailed() implements KvServerChange {
        @Override
        public String kind() {
            return "liveness.heartbeat_failed";
        }

        @Override
        public List<Field> fields() {
            return List.of();
        }
    }

    /**
     * A node that is not live lost its epoch, and with it its epoch leases.
     *
     * @param epoch the new one
     */
    record EpochBumped(NodeId node, long epoch) implements KvServerChange {
        @Override
        public String kind() {
            return "liveness.epoch_bumped";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("node", node, "epoch", epoch);
        }
    }

    /** A store that has just been started again does not yet withdraw support that has run out. */
    record SupportKept(NodeId peer, long leftNanos) implements KvServerChange {
        @Override
        public String kind() {
            return "liveness.support_kept";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("peer", peer, "left", ClockText.duration(leftNanos));
        }
    }

    /**
     * A starting node waits until its clock is past all that an earlier process may have used.
     *
     * @param untilBound whether it waits for the bound the earlier process wrote down, else for the
     *     max offset
     */
    record ClockWaitBegun(boolean untilBound, long leftNanos) implements KvServerChange {
        @Override
        public String kind() {
            return "clock.waiting";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("until_bound", untilBound, "left", ClockText.duration(leftNanos));
        }
    }

    /** A node's wall clock showed less than at its last reading; its hybrid clock stands. */
    record ClockJumpedBack(long byNanos) implements KvServerChange {
        @Override
        public String kind() {
            return "clock.jumped_back";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("by", ClockText.duration(byNanos));
        }
    }

    /** A node's clock is too far from its peers', and the setting lets it go on. */
    record ClockUnreliable(String reason) implements KvServerChange {
        @Override
        public String kind() {
            return "clock.unreliable";
        }

        @Override
        public List<Field> fields() {
            return Field.listOf("reason", reason);
        }
    }
}
