package io.biplane.testbed.metrics;

import java.util.List;
import java.util.Locale;

/** A family of series. Source of names and scopes: CockroachDB's metrics reference. */
public enum Metric {
    SQL_CONNS(Scope.SERVER, Type.GAUGE, "Open SQL connections"),
    SQL_NEW_CONNS(Scope.SERVER, Type.COUNTER, "SQL connections created"),
    SQL_QUERY_COUNT(Scope.SERVER, Type.COUNTER, "SQL statements executed, failed ones included"),
    SQL_SELECT_COUNT(Scope.SERVER, Type.COUNTER, "SQL SELECT statements that succeeded"),
    SQL_INSERT_COUNT(Scope.SERVER, Type.COUNTER, "SQL INSERT statements that succeeded"),
    SQL_UPDATE_COUNT(Scope.SERVER, Type.COUNTER, "SQL UPDATE statements that succeeded"),
    SQL_DELETE_COUNT(Scope.SERVER, Type.COUNTER, "SQL DELETE statements that succeeded"),
    SQL_TXN_BEGIN_COUNT(Scope.SERVER, Type.COUNTER, "SQL BEGIN statements that succeeded"),
    SQL_TXN_COMMIT_COUNT(Scope.SERVER, Type.COUNTER, "SQL COMMIT statements that succeeded"),
    SQL_TXN_ROLLBACK_COUNT(Scope.SERVER, Type.COUNTER, "SQL ROLLBACK statements that succeeded"),
    SQL_DDL_COUNT(
            Scope.SERVER, Type.COUNTER, "SQL CREATE, ALTER and DROP statements that succeeded"),
    SQL_MISC_COUNT(Scope.SERVER, Type.COUNTER, "Other SQL statements that succeeded"),
    SQL_FAILURE_COUNT(Scope.SERVER, Type.COUNTER, "SQL statements that ended in an error"),
    SQL_SERVICE_LATENCY(Scope.SERVER, Type.HISTOGRAM, "Latency of SQL statements in nanoseconds"),
    SQL_TXN_ABORT_COUNT(Scope.SERVER, Type.COUNTER, "SQL transactions aborted by an error"),
    SQL_TXNS_OPEN(Scope.SERVER, Type.GAUGE, "Open SQL transactions"),
    SQL_TXN_LATENCY(Scope.SERVER, Type.HISTOGRAM, "Latency of SQL transactions in nanoseconds"),
    PHYSICAL_REPLICATION_RUNNING(
            Scope.SERVER, Type.GAUGE, "Replication streams that this node coordinates"),
    PHYSICAL_REPLICATION_EVENTS_INGESTED(Scope.SERVER, Type.COUNTER, "Versions ingested"),
    PHYSICAL_REPLICATION_RESOLVED_EVENTS_INGESTED(
            Scope.SERVER, Type.COUNTER, "Resolved timestamps received"),
    PHYSICAL_REPLICATION_LOGICAL_BYTES(
            Scope.SERVER, Type.COUNTER, "Bytes of keys and values ingested"),
    PHYSICAL_REPLICATION_FLUSHES(Scope.SERVER, Type.COUNTER, "Batches ingested"),
    PHYSICAL_REPLICATION_FLUSH_HIST_NANOS(
            Scope.SERVER, Type.HISTOGRAM, "Time to ingest a batch, in nanoseconds"),
    PHYSICAL_REPLICATION_ADMIT_LATENCY(
            Scope.SERVER,
            Type.HISTOGRAM,
            "Age of the oldest version of an arriving batch, in nanoseconds"),
    PHYSICAL_REPLICATION_COMMIT_LATENCY(
            Scope.SERVER,
            Type.HISTOGRAM,
            "Age of the oldest version of an ingested batch, in nanoseconds"),
    PHYSICAL_REPLICATION_DISTSQL_REPLAN_COUNT(
            Scope.SERVER, Type.COUNTER, "New subscriptions to the source within one attempt"),
    PHYSICAL_REPLICATION_REPLICATED_TIME_SECONDS(
            Scope.SERVER,
            Type.GAUGE,
            "Earliest replicated time of the running streams, in seconds since 1970"),
    PHYSICAL_REPLICATION_FAILOVER_PROGRESS(
            Scope.SERVER, Type.GAUGE, "Ranges that a failover has left to revert"),
    JOBS_CURRENTLY_RUNNING(Scope.JOB_TYPE, Type.GAUGE, "Jobs of this type that run on this node"),
    JOBS_CURRENTLY_PAUSED(
            Scope.JOB_TYPE, Type.GAUGE, "Paused jobs of this type; one node counts them"),
    JOBS_RESUME_COMPLETED(Scope.JOB_TYPE, Type.COUNTER, "Jobs of this type that succeeded"),
    JOBS_RESUME_FAILED(Scope.JOB_TYPE, Type.COUNTER, "Jobs of this type that failed"),
    JOBS_FAIL_OR_CANCEL_COMPLETED(
            Scope.JOB_TYPE,
            Type.COUNTER,
            "Failed or canceled jobs of this type that were reverted"),
    LIVENESS_LIVENODES(Scope.NODE, Type.GAUGE, "Live nodes in the cluster"),
    LIVENESS_HEARTBEATFAILURES(Scope.NODE, Type.COUNTER, "Failed liveness heartbeats of this node"),
    LIVENESS_EPOCHINCREMENTS(
            Scope.NODE, Type.COUNTER, "Liveness epochs that this node has incremented"),
    RANGES(Scope.NODE, Type.GAUGE, "Ranges; each is counted by one node"),
    RANGES_UNAVAILABLE(Scope.NODE, Type.GAUGE, "Ranges with fewer live voters than a quorum"),
    RANGES_UNDERREPLICATED(
            Scope.NODE, Type.GAUGE, "Ranges with fewer live replicas than their target"),
    REPLICAS(Scope.NODE, Type.GAUGE, "Replicas on this node"),
    REPLICAS_LEADERS(Scope.NODE, Type.GAUGE, "Raft leaders on this node"),
    REPLICAS_LEASEHOLDERS(Scope.NODE, Type.GAUGE, "Leaseholders on this node"),
    TXN_COMMIT_WAITS(Scope.NODE, Type.COUNTER, "Waits for the clock to pass a future timestamp"),
    FOLLOWER_READS_SUCCESS_COUNT(
            Scope.NODE, Type.COUNTER, "Reads served by a replica without the lease"),
    LEASES_SUCCESS(Scope.NODE, Type.COUNTER, "Leases acquired"),
    LEASES_TRANSFERS_SUCCESS(Scope.NODE, Type.COUNTER, "Leases transferred to another node"),
    LEASES_TRANSFERS_ERROR(Scope.NODE, Type.COUNTER, "Lease transfers refused"),
    QUEUE_REPLICATE_ADDNONVOTERREPLICA(Scope.NODE, Type.COUNTER, "Non-voters added"),
    QUEUE_REPLICATE_REMOVENONVOTERREPLICA(Scope.NODE, Type.COUNTER, "Non-voters removed"),
    QUEUE_REPLICATE_NONVOTERPROMOTIONS(Scope.NODE, Type.COUNTER, "Non-voters promoted to voters"),
    QUEUE_REPLICATE_VOTERDEMOTIONS(Scope.NODE, Type.COUNTER, "Voters demoted to non-voters"),
    RANGE_SPLITS(Scope.NODE, Type.COUNTER, "Range splits"),
    RANGE_SNAPSHOTS_GENERATED(Scope.NODE, Type.COUNTER, "Snapshots generated"),
    RANGE_SNAPSHOTS_SENT_BYTES(Scope.NODE, Type.COUNTER, "Bytes of the snapshots generated"),
    ADMISSION_REQUESTED_KV(Scope.NODE, Type.COUNTER, "KV batches that asked for admission"),
    ADMISSION_ADMITTED_KV(Scope.NODE, Type.COUNTER, "KV batches admitted"),
    ADMISSION_WAIT_DURATIONS_KV(
            Scope.NODE, Type.HISTOGRAM, "Wait of KV batches for admission, in nanoseconds"),
    ADMISSION_WAIT_QUEUE_LENGTH_KV(Scope.NODE, Type.GAUGE, "KV batches that wait for admission"),
    ADMISSION_WAIT_DURATIONS_SQL_KV_RESPONSE(
            Scope.NODE, Type.HISTOGRAM, "Wait of the SQL tasks that were queued, in nanoseconds"),
    ADMISSION_WAIT_QUEUE_LENGTH_SQL_KV_RESPONSE(
            Scope.NODE, Type.GAUGE, "SQL tasks that wait for admission"),
    ADMISSION_GRANTER_TOTAL_SLOTS_KV(Scope.NODE, Type.GAUGE, "Slots for KV batches"),
    ADMISSION_GRANTER_USED_SLOTS_KV(Scope.NODE, Type.GAUGE, "Slots that KV batches hold"),
    KV_TENANT_RATE_LIMIT_NUM_TENANTS(
            Scope.NODE, Type.GAUGE, "Virtual clusters that have been rate limited"),
    KV_TENANT_RATE_LIMIT_CURRENT_BLOCKED(
            Scope.NODE, Type.GAUGE, "Batches that wait for the rate limiter"),
    KV_TENANT_RATE_LIMIT_READ_BATCHES_ADMITTED(
            Scope.NODE, Type.COUNTER, "Read batches that passed the rate limiter"),
    KV_TENANT_RATE_LIMIT_READ_REQUESTS_ADMITTED(
            Scope.NODE, Type.COUNTER, "Read requests that passed the rate limiter"),
    KV_TENANT_RATE_LIMIT_READ_BYTES_ADMITTED(
            Scope.NODE, Type.COUNTER, "Read bytes that passed the rate limiter"),
    KV_TENANT_RATE_LIMIT_WRITE_BATCHES_ADMITTED(
            Scope.NODE, Type.COUNTER, "Write batches that passed the rate limiter"),
    KV_TENANT_RATE_LIMIT_WRITE_REQUESTS_ADMITTED(
            Scope.NODE, Type.COUNTER, "Write requests that passed the rate limiter"),
    KV_TENANT_RATE_LIMIT_WRITE_BYTES_ADMITTED(
            Scope.NODE, Type.COUNTER, "Write bytes that passed the rate limiter"),
    RAFT_TIMEOUTCAMPAIGN(Scope.NODE, Type.COUNTER, "Elections begun"),
    RAFT_TRANSPORT_RCVD(Scope.NODE, Type.COUNTER, "Messages received by the Raft transport"),
    RAFT_RCVD_APP(Scope.NODE, Type.COUNTER, "Raft appends received"),
    RAFT_RCVD_APPRESP(Scope.NODE, Type.COUNTER, "Raft replies to appends received"),
    RAFT_RCVD_HEARTBEAT(Scope.NODE, Type.COUNTER, "Raft heartbeats received"),
    RAFT_RCVD_HEARTBEATRESP(Scope.NODE, Type.COUNTER, "Raft replies to heartbeats received"),
    RAFT_RCVD_PREVOTE(Scope.NODE, Type.COUNTER, "Raft pre-vote requests received"),
    RAFT_RCVD_VOTE(Scope.NODE, Type.COUNTER, "Raft vote requests received");

    /** Upper bounds of a histogram's buckets; one more has none. Our choice. */
    public static final List<Long> BUCKET_NANOS = List.of(
            500_000L,
            1_000_000L,
            2_000_000L,
            5_000_000L,
            10_000_000L,
            20_000_000L,
            50_000_000L,
            100_000_000L,
            1_000_000_000L,
            10_000_000_000L);

    /** What there is one series of on each node. */
    enum Scope {
        /** The node itself, which counts as the system virtual cluster's. */
        NODE,
        /** Each SQL server. */
        SERVER,
        /** Each type of job on each SQL server. The type is part of the name. */
        JOB_TYPE
    }

    public enum Type {
        COUNTER,
        GAUGE,
        HISTOGRAM
    }

    private final Scope scope;
    private final Type type;
    private final String help;
    private final String exportedName = name().toLowerCase(Locale.ROOT);

    Metric(Scope scope, Type type, String help) {
        this.scope = scope;
        this.type = type;
        this.help = help;
    }

    Scope scope() {
        return scope;
    }

    public Type type() {
        return type;
    }

    public String help() {
        return help;
    }

    String exportedName() {
        return exportedName;
    }

    /** Such as {@code jobs_backup_currently_running}. */
    String exportedName(String jobType) {
        return "jobs_" + jobType.toLowerCase(Locale.ROOT).replace(' ', '_')
                + exportedName.substring("jobs".length());
    }
}
