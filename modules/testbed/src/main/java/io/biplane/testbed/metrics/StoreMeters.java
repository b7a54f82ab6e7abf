package io.biplane.testbed.metrics;

import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.command.Outgoing;
import io.biplane.kvserver.store.RaftEnvelope;
import io.biplane.raft.message.RaftMessage;
import io.biplane.testbed.cluster.NodeStatus;

import java.util.List;

/** The metrics of one node's ranges, leases, liveness and Raft, since its process started. */
final class StoreMeters {
    private final Meters meters = new Meters(Metric.Scope.NODE);

    void onChange(KvServerChange change) {
        if (change instanceof KvServerChange.LeaseAcquired) {
            meters.add(Metric.LEASES_SUCCESS, 1);
        } else if (change instanceof KvServerChange.LeaseTransferred) {
            meters.add(Metric.LEASES_TRANSFERS_SUCCESS, 1);
        } else if (change instanceof KvServerChange.TransferRefused) {
            meters.add(Metric.LEASES_TRANSFERS_ERROR, 1);
        } else if (change instanceof KvServerChange.RangeSplit) {
            meters.add(Metric.RANGE_SPLITS, 1);
        } else if (change instanceof KvServerChange.SnapshotSent snapshot) {
            meters.add(Metric.RANGE_SNAPSHOTS_GENERATED, 1);
            meters.add(Metric.RANGE_SNAPSHOTS_SENT_BYTES, snapshot.bytes());
        } else if (change instanceof KvServerChange.HeartbeatFailed) {
            meters.add(Metric.LIVENESS_HEARTBEATFAILURES, 1);
        } else if (change instanceof KvServerChange.EpochBumped) {
            meters.add(Metric.LIVENESS_EPOCHINCREMENTS, 1);
        }
    }

    void onCampaign() {
        meters.add(Metric.RAFT_TIMEOUTCAMPAIGN, 1);
    }

    void onReceived(RaftEnvelope envelope) {
        meters.add(Metric.RAFT_TRANSPORT_RCVD, envelope.items().size());
        for (RaftEnvelope.Item item : envelope.items()) {
            if (item.message() instanceof Outgoing.Raft raft) {
                onReceived(raft.message());
            }
        }
    }

    private void onReceived(RaftMessage message) {
        if (message instanceof RaftMessage.AppendRequest) {
            meters.add(Metric.RAFT_RCVD_APP, 1);
        } else if (message instanceof RaftMessage.AppendReply
                || message instanceof RaftMessage.AppendRejection) {
            meters.add(Metric.RAFT_RCVD_APPRESP, 1);
        } else if (message instanceof RaftMessage.Heartbeat) {
            meters.add(Metric.RAFT_RCVD_HEARTBEAT, 1);
        } else if (message instanceof RaftMessage.HeartbeatReply) {
            meters.add(Metric.RAFT_RCVD_HEARTBEATRESP, 1);
        } else if (message instanceof RaftMessage.PreVoteRequest) {
            meters.add(Metric.RAFT_RCVD_PREVOTE, 1);
        } else if (message instanceof RaftMessage.VoteRequest) {
            meters.add(Metric.RAFT_RCVD_VOTE, 1);
        }
    }

    List<NodeMetrics.Sample> read(NodeStatus own, RangeCensus census) {
        List<RangeDescriptor> ranges = census.countedBy(own.name());
        meters.set(Metric.LIVENESS_LIVENODES, census.liveNodes());
        meters.set(Metric.REPLICAS, own.ranges().replicas());
        meters.set(Metric.REPLICAS_LEADERS, own.ranges().leaders());
        meters.set(Metric.REPLICAS_LEASEHOLDERS, own.ranges().leases());
        meters.set(Metric.RANGES, ranges.size());
        meters.set(
                Metric.RANGES_UNAVAILABLE,
                ranges.stream().filter(census::isUnavailable).count());
        meters.set(
                Metric.RANGES_UNDERREPLICATED,
                ranges.stream().filter(census::isUnderreplicated).count());
        return meters.read(MetricRegistry.SYSTEM, Metric::exportedName);
    }
}
