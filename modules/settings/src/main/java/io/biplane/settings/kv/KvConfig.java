package io.biplane.settings.kv;

/**
 * Timings of the key-value layer.
 *
 * @param clocks how far clocks may be apart, and what follows when they are further
 * @param raft Raft's own timings
 * @param leases lease timings
 * @param liveness node and store liveness timings
 * @param routing a sender's patience
 * @param replication when and how replicas are made and truncated
 */
public record KvConfig(
        ClockLimits clocks,
        RaftTimings raft,
        LeaseTimings leases,
        LivenessTimings liveness,
        RoutingTimings routing,
        ReplicationSettings replication) {
    public KvConfig {
        Nanos.below(
                leases.renewalNanos() + clocks.maxOffsetNanos(),
                leases.durationNanos(),
                "a lease must be renewed before its stasis begins");
    }

    /** Greatest difference of two nodes' clocks that correctness is promised for. */
    public long maxOffsetNanos() {
        return clocks.maxOffsetNanos();
    }

    /** A connection that hangs, a lease that runs out and an election, one after the other. */
    public long failoverNanos() {
        return routing.sendTimeoutNanos()
                + Math.max(leases.durationNanos(), liveness.supportNanos())
                + 2 * raft.electionNanos();
    }

    /** The modelled system's defaults. Source: docs/reference/operations.md §1. */
    public static KvConfig defaults() {
        return new KvConfig(
                ClockLimits.defaults(),
                RaftTimings.defaults(),
                LeaseTimings.defaults(),
                LivenessTimings.defaults(),
                RoutingTimings.defaults(),
                ReplicationSettings.defaults());
    }

    public KvConfig withClocks(ClockLimits changed) {
        return new KvConfig(changed, raft, leases, liveness, routing, replication);
    }

    public KvConfig withReplication(ReplicationSettings changed) {
        return new KvConfig(clocks, raft, leases, liveness, routing, changed);
    }

    /**
     * Raft's timings in ticks.
     *
     * @param tickNanos 500 ms
     * @param heartbeatTicks 2: a heartbeat each second
     * @param electionTicks 4: an election after 2 s to 4 s of silence
     * @param reproposalTicks 6: a command not seen in the log for 3 s is proposed again
     */
    public record RaftTimings(
            long tickNanos, int heartbeatTicks, int electionTicks, int reproposalTicks) {
        public RaftTimings {
            Nanos.positive(tickNanos, "Raft tick");
            Nanos.positive(heartbeatTicks, "Raft heartbeat ticks");
            Nanos.below(
                    heartbeatTicks,
                    electionTicks,
                    "heartbeats must come within an election timeout");
        }

        static RaftTimings defaults() {
            return new RaftTimings(500 * Nanos.MILLIS, 2, 4, 6);
        }

        public long heartbeatNanos() {
            return heartbeatTicks * tickNanos;
        }

        public long electionNanos() {
            return electionTicks * tickNanos;
        }

        public long reproposalNanos() {
            return reproposalTicks * tickNanos;
        }
    }

    /**
     * Lease timings.
     *
     * @param durationNanos life of an expiration lease, 6 s
     * @param renewalNanos it is extended when so much has passed, 3 s
     * @param acquisitionTimeoutNanos longest attempt to get a lease, 4 s: two election timeouts
     */
    public record LeaseTimings(
            long durationNanos, long renewalNanos, long acquisitionTimeoutNanos) {
        public LeaseTimings {
            Nanos.positive(renewalNanos, "lease renewal");
            Nanos.positive(acquisitionTimeoutNanos, "lease acquisition timeout");
        }

        static LeaseTimings defaults() {
            return new LeaseTimings(6 * Nanos.SECONDS, 3 * Nanos.SECONDS, 4 * Nanos.SECONDS);
        }
    }

    /**
     * Node and store liveness.
     *
     * @param heartbeatNanos a node renews its record so often, 3 s
     * @param expirationNanos life of a record, 6 s
     * @param supportHeartbeatNanos a store asks its peers for support so often, 1 s
     * @param supportNanos life of support, 3 s
     * @param supportCheckNanos grid of instants at which expired support is withdrawn, 100 ms
     */
    public record LivenessTimings(
            long heartbeatNanos,
            long expirationNanos,
            long supportHeartbeatNanos,
            long supportNanos,
            long supportCheckNanos) {
        public LivenessTimings {
            Nanos.positive(heartbeatNanos, "liveness heartbeat");
            Nanos.below(heartbeatNanos, expirationNanos, "heartbeats must precede expiry");
            Nanos.positive(supportHeartbeatNanos, "support heartbeat");
            Nanos.below(supportHeartbeatNanos, supportNanos, "support must outlast a beat");
            Nanos.positive(supportCheckNanos, "support check");
        }

        static LivenessTimings defaults() {
            return new LivenessTimings(
                    3 * Nanos.SECONDS,
                    6 * Nanos.SECONDS,
                    Nanos.SECONDS,
                    3 * Nanos.SECONDS,
                    100 * Nanos.MILLIS);
        }
    }

    /**
     * A sender's patience.
     *
     * @param sendTimeoutNanos a peer that says nothing for so long gets no snapshot and no say, 6
     *     s: when the RPC layer's heartbeat gives a connection up (3 × network timeout)
     * @param probeNanos a peer that did not answer is tried again so often, 1 s: the RPC layer's
     *     ping interval
     * @param backoffMinNanos pause after the first round of refusals, 50 ms
     * @param backoffMaxNanos pauses double up to this, 1 s
     */
    public record RoutingTimings(
            long sendTimeoutNanos, long probeNanos, long backoffMinNanos, long backoffMaxNanos) {
        public RoutingTimings {
            Nanos.positive(probeNanos, "probe interval");
            Nanos.positive(backoffMinNanos, "back-off");
            Nanos.below(backoffMinNanos, backoffMaxNanos, "back-off must be able to grow");
            Nanos.positive(sendTimeoutNanos, "send timeout");
        }

        static RoutingTimings defaults() {
            return new RoutingTimings(
                    6 * Nanos.SECONDS, Nanos.SECONDS, 50 * Nanos.MILLIS, Nanos.SECONDS);
        }

        /**
         * How long it may take to connect: two network timeouts, where a send has three. Source:
         * CockroachDB {@code base.DialTimeout}.
         */
        public long dialTimeoutNanos() {
            return Math.max(1, sendTimeoutNanos / 3 * 2);
        }
    }

    /**
     * How replicas are kept.
     *
     * @param queueIntervalNanos a store looks for ranges to repair so often, 1 min (rebalance
     *     interval)
     * @param logTruncationBytes a Raft log is cut when longer than this, 16 MiB (CockroachDB
     *     {@code RaftLogTruncationThreshold})
     * @param commitRecordNanos a record that a write took effect is kept so long, or for twice a
     *     sender's patience if that is more
     * @param gcTtlNanos versions of rows go that were overwritten longer ago, 4 h (CockroachDB's
     *     zone configurations, {@code gc.ttlseconds})
     * @param rangeMaxBytesMin the least {@code range_max_bytes} of a zone, 64 MiB (CockroachDB
     *     {@code COCKROACH_MIN_RANGE_MAX_BYTES})
     */
    public record ReplicationSettings(
            long queueIntervalNanos,
            long logTruncationBytes,
            long commitRecordNanos,
            long gcTtlNanos,
            long rangeMaxBytesMin) {
        public ReplicationSettings {
            Nanos.positive(queueIntervalNanos, "replicate queue interval");
            Nanos.positive(logTruncationBytes, "log truncation size");
            Nanos.positive(commitRecordNanos, "life of commit records");
            Nanos.positive(gcTtlNanos, "life of old versions");
            Nanos.positive(rangeMaxBytesMin, "least range size");
        }

        static ReplicationSettings defaults() {
            return new ReplicationSettings(
                    60 * Nanos.SECONDS,
                    16L << 20,
                    120 * Nanos.SECONDS,
                    14_400 * Nanos.SECONDS,
                    64L << 20);
        }
    }
}
