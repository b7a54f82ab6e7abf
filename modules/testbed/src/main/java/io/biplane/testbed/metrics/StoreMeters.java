package io.biplane.testbed.metrics;

import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.change.KvMeasurement;
import io.biplane.kvserver.change.AdmissionMeasurement;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.change.NonVoterMeasurement;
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

    void onAdmission(AdmissionMeasurement measurement) {
        if (measurement instanceof AdmissionMeasurement.Requested) {
            meters.add(Metric.ADMISSION_REQUESTED_KV, 1);
        } else if (measurement instanceof AdmissionMeasurement.Admitted admitted) {
            meters.add(Metric.ADMISSION_ADMITTED_KV, admitted.isBatch() ? 1 : 0);
            meters.observe(
                    admitted.isBatch()
                            ? Metric.ADMISSION_WAIT_DURATIONS_KV
                            : Metric.ADMISSION_WAIT_DURATIONS_SQL_KV_RESPONSE,
                    admitted.waitedNanos());
        } else if (measurement instanceof AdmissionMeasurement.Queues queues) {
            meters.set(Metric.ADMISSION_WAIT_QUEUE_LENGTH_KV, queues.batches());
            meters.set(Metric.ADMISSION_WAIT_QUEUE_LENGTH_SQL_KV_RESPONSE, queues.tasks());
            meters.set(Metric.ADMISSION_GRANTER_USED_SLOTS_KV, queues.usedSlots());
            meters.set(Metric.ADMISSION_GRANTER_TOTAL_SLOTS_KV, queues.totalSlots());
        } else if (measurement instanceof AdmissionMeasurement.Buckets buckets) {
            meters.set(Metric.KV_TENANT_RATE_LIMIT_NUM_TENANTS, buckets.tenants());
            meters.set(Metric.KV_TENANT_RATE_LIMIT_CURRENT_BLOCKED, buckets.blocked());
        } else if (measurement instanceof AdmissionMeasurement.Read read) {
            meters.add(Metric.KV_TENANT_RATE_LIMIT_READ_BYTES_ADMITTED, read.bytes());
        } else if (measurement instanceof AdmissionMeasurement.Passed passed && passed.writes()) {
            meters.add(Metric.KV_TENANT_RATE_LIMIT_WRITE_BATCHES_ADMITTED, 1);
            meters.add(Metric.KV_TENANT_RATE_LIMIT_WRITE_REQUESTS_ADMITTED, passed.requests());
            meters.add(Metric.KV_TENANT_RATE_LIMIT_WRITE_BYTES_ADMITTED, passed.writtenBytes());
        } else if (measurement instanceof AdmissionMeasurement.Passed passed) {
            meters.add(Metric.KV_TENANT_RATE_LIMIT_READ_BATCHES_ADMITTED, 1);
            meters.add(Metric.KV_TENANT_RATE_LIMIT_READ_REQUESTS_ADMITTED, passed.requests());
        }
    }

    void onNonVoter(NonVoterMeasurement step) {
        meters.add(
                switch (step) {
                    case ADDED -> Metric.QUEUE_REPLICATE_ADDNONVOTERREPLICA;
                    case REMOVED -> Metric.QUEUE_REPLICATE_REMOVENONVOTERREPLICA;
                    case PROMOTED -> Metric.QUEUE_REPLICATE_NONVOTERPROMOTIONS;
                    case DEMOTED -> Metric.QUEUE_REPLICATE_VOTERDEMOTIONS;
                },
                1);
    }

    void onKv(KvMeasurement measurement) {
        meters.add(
                switch (measurement) {
                    case COMMIT_WAIT -> Metric.TXN_COMMIT_WAITS;
                    case FOLLOWER_READ -> Metric.FOLLOWER_READS_SUCCESS_COUNT;
                },
                1);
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
