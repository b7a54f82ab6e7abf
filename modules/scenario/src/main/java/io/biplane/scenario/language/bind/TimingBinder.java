package io.biplane.scenario.language.bind;

import io.biplane.base.random.Latency;
import io.biplane.scenario.language.grammar.TimingKeys;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.model.ProcessSpec;
import io.biplane.settings.kv.ClockLimits;
import io.biplane.settings.kv.ClockText;
import io.biplane.settings.kv.KvConfig;
import io.biplane.settings.kv.KvConfig.LeaseTimings;
import io.biplane.settings.kv.KvConfig.LivenessTimings;
import io.biplane.settings.kv.KvConfig.RaftTimings;
import io.biplane.settings.kv.KvConfig.ReplicationSettings;
import io.biplane.settings.kv.KvConfig.RoutingTimings;

import java.util.concurrent.TimeUnit;

/** Binds {@code timings}: those that do not go together are a mistake of the file. */
final class TimingBinder {
    private static final KvConfig DEFAULTS = KvConfig.defaults();
    /** A connection is given up after so many network timeouts. */
    private static final int SEND_TIMEOUTS = 3;

    private final ReadContext context;
    private final Fields fields;
    private final boolean isSound;

    /** @param maxOffsetNanos as it is written */
    TimingBinder(ReadContext context, Fields fields, long maxOffsetNanos) {
        this.context = context;
        this.fields = fields;
        this.isSound = !fields.isBroken() && isMeaningful(maxOffsetNanos);
    }

    /** Looks at everything, so that all mistakes are told at once. */
    private boolean isMeaningful(long maxOffsetNanos) {
        boolean isPositive = isPositive(TimingKeys.NETWORK_TIMEOUT)
                & isPositive(TimingKeys.RAFT_TICK)
                & isPositive(TimingKeys.REPLICATE_QUEUE)
                & isPositive(TimingKeys.STORE_LIVENESS_HEARTBEAT)
                & keepsVersions();
        boolean isRenewed = isRenewed(
                        TimingKeys.RANGE_LEASE,
                        fields.value(TimingKeys.RANGE_LEASE) / 2,
                        maxOffsetNanos)
                & isRenewed(
                        TimingKeys.STORE_LIVENESS_SUPPORT,
                        fields.value(TimingKeys.STORE_LIVENESS_HEARTBEAT),
                        maxOffsetNanos);
        return isPositive & isRenewed & isSupported(maxOffsetNanos) & hasHeartbeats();
    }

    /** With the support's own time written, {@link #isRenewed} looks at more than this. */
    private boolean isSupported(long maxOffsetNanos) {
        long heartbeatNanos = fields.value(TimingKeys.STORE_LIVENESS_HEARTBEAT);
        long supportNanos = fields.value(TimingKeys.STORE_LIVENESS_SUPPORT);
        return fields.isChanged(TimingKeys.STORE_LIVENESS_SUPPORT)
                || !fields.isChanged(TimingKeys.STORE_LIVENESS_HEARTBEAT)
                || heartbeatNanos + maxOffsetNanos < supportNanos
                || refuse(
                        TimingKeys.STORE_LIVENESS_HEARTBEAT,
                        heartbeatNanos,
                        "support lasts " + ClockText.duration(supportNanos)
                                + (heartbeatNanos < supportNanos ? " less one max_offset" : "")
                                + ", and ends before it is asked for again");
    }

    /** Defaults when something written cannot be. */
    LeaseTimings leases() {
        long nanos = fields.value(TimingKeys.RANGE_LEASE);
        // Source: CockroachDB, RangeLeaseAcquireTimeout.
        long acquisitionNanos = 2
                * fields.value(TimingKeys.RAFT_TICK)
                * fields.value(TimingKeys.RAFT_ELECTION_TICKS);
        return isSound ? new LeaseTimings(nanos, nanos / 2, acquisitionNanos) : DEFAULTS.leases();
    }

    /** Defaults when something written cannot be. */
    LivenessTimings liveness() {
        long nanos = fields.value(TimingKeys.RANGE_LEASE);
        return isSound
                ? new LivenessTimings(
                        nanos / 2,
                        nanos,
                        fields.value(TimingKeys.STORE_LIVENESS_HEARTBEAT),
                        fields.value(TimingKeys.STORE_LIVENESS_SUPPORT),
                        DEFAULTS.liveness().supportCheckNanos())
                : DEFAULTS.liveness();
    }

    /** All of them, with the clocks' limits. */
    KvConfig with(ClockLimits limits) {
        // Limits that stand in for wrong ones need not go with the leases; that is reported.
        boolean isFitting =
                leases().renewalNanos() + limits.maxOffsetNanos() < leases().durationNanos();
        if (!isSound || !isFitting) {
            return DEFAULTS.withClocks(limits);
        }
        RoutingTimings routing = DEFAULTS.routing();
        return new KvConfig(
                limits,
                new RaftTimings(
                        fields.value(TimingKeys.RAFT_TICK),
                        fields.value(TimingKeys.RAFT_HEARTBEAT_TICKS),
                        fields.value(TimingKeys.RAFT_ELECTION_TICKS),
                        DEFAULTS.raft().reproposalTicks()),
                leases(),
                liveness(),
                new RoutingTimings(
                        SEND_TIMEOUTS * fields.value(TimingKeys.NETWORK_TIMEOUT),
                        routing.probeNanos(),
                        routing.backoffMinNanos(),
                        routing.backoffMaxNanos()),
                new ReplicationSettings(
                        fields.value(TimingKeys.REPLICATE_QUEUE),
                        fields.value(TimingKeys.RAFT_LOG_TRUNCATION),
                        DEFAULTS.replication().commitRecordNanos(),
                        fields.value(TimingKeys.GC_TTL),
                        fields.value(TimingKeys.MIN_RANGE_MAX_BYTES)));
    }

    /** How long a node takes to start; reports a start without an end. */
    Latency.Uniform start(boolean isLockstep, long horizonNanos) {
        Latency.Uniform start = fields.optional(TimingKeys.START)
                .orElse(isLockstep ? new Latency.Uniform(0, 0) : ProcessSpec.START_DEFAULT);
        if (fields.has(TimingKeys.START) && start.maxNanos() >= horizonNanos) {
            refuse(
                    TimingKeys.START,
                    ClockText.duration(start.maxNanos()),
                    "the run ends at " + ClockText.duration(horizonNanos)
                            + ", before a restarted node would serve");
        }
        return start;
    }

    private boolean isPositive(SchemaKey<Long> key) {
        return fields.value(key) > 0 || refuse(key, fields.value(key), "it must be above 0s");
    }

    private boolean keepsVersions() {
        long nanos = fields.value(TimingKeys.GC_TTL);
        return nanos >= TimeUnit.SECONDS.toNanos(1)
                || refuse(TimingKeys.GC_TTL, nanos, "gc.ttlseconds is 1s at least");
    }

    private boolean hasHeartbeats() {
        int heartbeat = fields.value(TimingKeys.RAFT_HEARTBEAT_TICKS);
        return heartbeat < fields.value(TimingKeys.RAFT_ELECTION_TICKS)
                || refuse(
                        TimingKeys.RAFT_ELECTION_TICKS,
                        fields.value(TimingKeys.RAFT_ELECTION_TICKS).toString(),
                        "a leader is heard every " + heartbeat
                                + " ticks, and would be voted out before that");
    }

    /** Whether it is renewed before it ends by any clock; without the key, max_offset is wrong. */
    private boolean isRenewed(SchemaKey<Long> key, long renewalNanos, long maxOffsetNanos) {
        return !fields.isChanged(key)
                || renewalNanos + maxOffsetNanos < fields.value(key)
                || refuse(
                        key,
                        fields.value(key),
                        "it is renewed after " + ClockText.duration(renewalNanos)
                                + ", and serves until one max_offset ("
                                + ClockText.duration(maxOffsetNanos) + ") before its end");
    }

    private boolean refuse(SchemaKey<Long> key, long nanos, String why) {
        return refuse(key, ClockText.duration(nanos), why);
    }

    private boolean refuse(SchemaKey<?> key, String value, String why) {
        context.mistake(fields.position(key), key.name() + " cannot be " + value + ": " + why);
        return false;
    }
}
