package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.SchemaKey.defaulted;
import static io.biplane.scenario.language.schema.SchemaKey.optional;

import io.biplane.base.random.Latency;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.language.types.Sizes;

/**
 * Keys of {@code timings}. Source of names and defaults: CockroachDB {@code pkg/base/config.go},
 * which reads them from the environment.
 */
public final class TimingKeys {
    private static final int TICKS_MAX = 1_000;

    public static final SchemaKey<Long> NETWORK_TIMEOUT = defaulted(
            "network_timeout",
            Quantities.DURATION,
            "2s",
            "COCKROACH_NETWORK_TIMEOUT. A dial may take twice as long. A peer that is"
                    + " silent for three times as long gets no more snapshot data, and its clock"
                    + " offset is ignored.");
    public static final SchemaKey<Long> RAFT_TICK = defaulted(
            "raft_tick",
            Quantities.DURATION,
            "500ms",
            "COCKROACH_RAFT_TICK_INTERVAL. Raft counts its time in ticks.");
    public static final SchemaKey<Integer> RAFT_HEARTBEAT_TICKS = defaulted(
            "raft_heartbeat_ticks",
            Quantities.count("raft_heartbeat_ticks", 1, TICKS_MAX),
            "2",
            "COCKROACH_RAFT_HEARTBEAT_INTERVAL_TICKS. Interval of a leader's heartbeats.");
    public static final SchemaKey<Integer> RAFT_ELECTION_TICKS = defaulted(
            "raft_election_ticks",
            Quantities.count("raft_election_ticks", 2, TICKS_MAX),
            "4",
            "COCKROACH_RAFT_ELECTION_TIMEOUT_TICKS. A replica that hears from no leader"
                    + " for one to two times as long starts an election.");
    public static final SchemaKey<Long> RANGE_LEASE = defaulted(
            "range_lease",
            Quantities.DURATION,
            "6s",
            "COCKROACH_RANGE_LEASE_DURATION. Lifetime of an expiration lease and of a"
                    + " node's liveness record; both are renewed after half of it.");
    public static final SchemaKey<Long> STORE_LIVENESS_HEARTBEAT = defaulted(
            "store_liveness_heartbeat",
            Quantities.DURATION,
            "1s",
            "COCKROACH_STORE_LIVENESS_HEARTBEAT_INTERVAL. Interval at which a store asks"
                    + " its peers for support.");
    public static final SchemaKey<Long> STORE_LIVENESS_SUPPORT = defaulted(
            "store_liveness_support",
            Quantities.DURATION,
            "3s",
            "COCKROACH_STORE_LIVENESS_SUPPORT_DURATION. Lifetime of that support, and"
                    + " thus of a leader lease.");

    public static final SchemaKey<Long> REPLICATE_QUEUE = defaulted(
            "replicate_queue_interval",
            Quantities.DURATION,
            "1m",
            "Interval at which a store looks for replicas on dead or decommissioning"
                    + " nodes, and for under-replicated ranges.");
    public static final SchemaKey<Long> RAFT_LOG_TRUNCATION = defaulted(
            "raft_log_truncation_threshold",
            Sizes.SIZE,
            "16MiB",
            "COCKROACH_RAFT_LOG_TRUNCATION_THRESHOLD. A Raft log is truncated when it"
                    + " exceeds this size, or every 2,000 entries. A replica that missed those"
                    + " entries needs a snapshot.");
    public static final SchemaKey<Long> GC_TTL = defaulted(
            "gc_ttl",
            Quantities.DURATION,
            "4h",
            "gc.ttlseconds of all zones. Row versions that were overwritten longer ago"
                    + " are removed. An older transaction fails, even one of the set-up or a final"
                    + " read.");

    public static final SchemaKey<Long> MIN_RANGE_MAX_BYTES = defaulted(
            "min_range_max_bytes",
            Sizes.SIZE,
            "64MiB",
            "COCKROACH_MIN_RANGE_MAX_BYTES. The least range_max_bytes that a zone may have."
                    + " Lower it to see ranges split by size in a small scenario.");

    /**
     * Source of the default: a few seconds are CockroachDB's aim for a whole node
     * (cockroachdb/cockroach#130252), and 0.2 ms a replica were measured (#110555), which a
     * thousand replicas do not lift out of this range.
     */
    public static final SchemaKey<Latency.Uniform> START = optional(
            "start",
            Quantities.LATENCY,
            "Time from a node's restart until it begins to serve, for loading the program"
                    + " and its stores and replaying logs. Sampled for each start. Default: 2s..4s,"
                    + " or 0 with lockstep.");

    /** Timings. */
    public static final SectionShape TIMINGS = SectionShape.of(
            "timings",
            "Node timings, and sizes, that are not cluster settings. Each process"
                    + " starts with them.",
            NETWORK_TIMEOUT,
            RAFT_TICK,
            RAFT_HEARTBEAT_TICKS,
            RAFT_ELECTION_TICKS,
            RANGE_LEASE,
            STORE_LIVENESS_HEARTBEAT,
            STORE_LIVENESS_SUPPORT,
            REPLICATE_QUEUE,
            RAFT_LOG_TRUNCATION,
            GC_TTL,
            MIN_RANGE_MAX_BYTES,
            START);

    private TimingKeys() {}
}
