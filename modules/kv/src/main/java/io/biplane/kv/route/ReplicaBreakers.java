package io.biplane.kv.route;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.change.KvChange;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingNames;
import io.biplane.settings.registry.SettingScope;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * A client's circuit breakers, one a replica: who has a connection and does not answer is asked for
 * no more than a sign of life until there is one. Pure.
 *
 * <pre>
 *   closed --(requests wait, nothing comes)--&gt; probed --(no answer in time)--&gt; tripped
 *      ^-----------------(any answer)--------------'------------------------------'
 * </pre>
 *
 * <p>A tripped replica gets no requests, and those under way there are given up, so that they go to
 * another one: reads at once, writes after a grace. Ranges without breakers wait as long as the
 * connection stands. Source: CockroachDB {@code kvcoord/dist_sender_circuit_breaker.go} (v24.1); it
 * also probes replicas that answer with errors alone, which clients here do not stay with.
 */
final class ReplicaBreakers {
    /** Which ranges have breakers. */
    private static final Setting<String> MODE =
            Setting.word(SettingNames.BREAKERS, SettingScope.APPLICATION);

    private static final Setting<Duration> THRESHOLD = Setting.duration(
            "kv.dist_sender.circuit_breaker.probe.threshold", SettingScope.APPLICATION);
    private static final Setting<Duration> INTERVAL = Setting.duration(
            "kv.dist_sender.circuit_breaker.probe.interval", SettingScope.APPLICATION);
    private static final Setting<Duration> TIMEOUT = Setting.duration(
            "kv.dist_sender.circuit_breaker.probe.timeout", SettingScope.APPLICATION);
    private static final Setting<Boolean> CANCELS = Setting.bool(
            "kv.dist_sender.circuit_breaker.cancellation.enabled", SettingScope.APPLICATION);
    private static final Setting<Duration> WRITE_GRACE = Setting.duration(
            "kv.dist_sender.circuit_breaker.cancellation.write_grace_period",
            SettingScope.APPLICATION);

    private static final String NO_RANGES = "no ranges";
    private static final String LIVENESS_ONLY = "liveness range only";
    private static final String ALL_RANGES = "all ranges";

    /** First binary with breakers. */
    private static final ClusterVersion SINCE = new ClusterVersion(24, 1);
    /**
     * Who was not wanted for so many intervals is left alone. Source: CockroachDB
     * {@code cbProbeIdleIntervals}.
     */
    private static final int IDLE_INTERVALS = 3;

    /** Looks without time between them would keep virtual time from going on. Our choice. */
    private static final long LOOK_NANOS_MIN = 10_000_000L;

    private final KvClientSetup setup;
    private final Attempts attempts;
    private final TreeMap<Replica, Breaker> breakers = new TreeMap<>();
    /** Whom each probe went to that may still be answered. */
    private final TreeMap<Long, Replica> probes = new TreeMap<>();
    /** When {@link #look} is due; {@link Long#MAX_VALUE} while nobody is waited for. */
    private long nextLookNanos = Long.MAX_VALUE;

    private record Replica(RangeId range, NodeId node) implements Comparable<Replica> {
        @Override
        public int compareTo(Replica other) {
            int byRange = range.compareTo(other.range);
            return byRange != 0 ? byRange : node.compareTo(other.node);
        }
    }

    /**
     * What is known of a replica whose range has breakers. Instants are 0 for never.
     *
     * @param key of the range, for probes
     * @param wantedAtNanos when somebody last wanted to ask it
     * @param heardAtNanos when it last answered
     * @param probedAtNanos when it was last asked for a sign of life, and gave none since
     * @param trippedAtNanos since when it is left out
     */
    private record Breaker(
            Key key,
            long wantedAtNanos,
            long heardAtNanos,
            long probedAtNanos,
            long trippedAtNanos) {
        Breaker wanted(long nowNanos) {
            return new Breaker(key, nowNanos, heardAtNanos, probedAtNanos, trippedAtNanos);
        }

        Breaker heard(long nowNanos) {
            return new Breaker(key, wantedAtNanos, nowNanos, 0, 0);
        }

        Breaker probed(long nowNanos) {
            return new Breaker(key, wantedAtNanos, heardAtNanos, nowNanos, trippedAtNanos);
        }

        Breaker tripped(long nowNanos) {
            return new Breaker(key, wantedAtNanos, heardAtNanos, probedAtNanos, nowNanos);
        }

        boolean isProbed() {
            return probedAtNanos > 0;
        }

        boolean isTripped() {
            return trippedAtNanos > 0;
        }
    }

    /**
     * A request that waits for a tripped replica.
     *
     * @param hasGrace whether a write may go on waiting
     */
    record Stuck(Attempts.Attempt attempt, boolean hasGrace) {}

    ReplicaBreakers(KvClientSetup setup, Attempts attempts) {
        this.setup = setup;
        this.attempts = attempts;
    }

    private long nanos(Setting<Duration> setting) {
        return setup.pace().own().value(setting).toNanos();
    }

    private boolean isOn(RangeDescriptor range) {
        String mode = setup.pace().own().value(MODE);
        boolean covers = mode.equals(ALL_RANGES)
                || mode.equals(LIVENESS_ONLY) && Keyspace.LIVENESS.overlaps(range.span());
        return covers
                && setup.nodes()
                        .descriptor(setup.self())
                        .filter(own -> own.binary().isAtLeast(SINCE))
                        .isPresent();
    }

    /** Whether a replica is left out; to be asked before each request to it. */
    boolean isTripped(RangeDescriptor range, NodeId node, long nowNanos) {
        if (breakers.isEmpty()) {
            return false;
        }
        Replica replica = new Replica(range.id(), node);
        Breaker breaker = breakers.get(replica);
        if (breaker == null || !breaker.isTripped() || !isOn(range)) {
            return false;
        }
        if (isIdle(breaker, nowNanos)) {
            // Nobody has probed it meanwhile, and it may long be well: that is found out at once.
            nextLookNanos = nowNanos;
        }
        breakers.put(replica, breaker.wanted(nowNanos));
        lookSoon(nowNanos);
        return true;
    }

    /** A request goes to a replica. */
    void asking(RangeDescriptor range, NodeId node, long nowNanos) {
        if (isOn(range)) {
            Key first = range.span().start();
            Key own = TenantKeys.span(setup.tenant()).start();
            Key key =
                    setup.tenant().isSystem() || !TenantKeys.owner(first).isSystem() ? first : own;
            breakers.merge(
                    new Replica(range.id(), node),
                    new Breaker(key, nowNanos, 0, 0, 0),
                    (known, fresh) -> known.wanted(nowNanos));
            lookSoon(nowNanos);
        }
    }

    private void lookSoon(long nowNanos) {
        if (nextLookNanos == Long.MAX_VALUE) {
            boolean isProbing = breakers.values().stream()
                    .anyMatch(breaker -> breaker.isProbed() && !breaker.isTripped());
            nextLookNanos =
                    nowNanos + Math.max(LOOK_NANOS_MIN, nanos(isProbing ? TIMEOUT : INTERVAL));
        }
    }

    /** A replica has answered a request. */
    void answered(RangeId range, NodeId node, long nowNanos) {
        if (!breakers.isEmpty()) {
            breakers.computeIfPresent(
                    new Replica(range, node), (replica, breaker) -> breaker.heard(nowNanos));
        }
    }

    /**
     * An answer to what may have been a probe. A replica that knows no leaseholder is as good as
     * silent: who asks it learns of none.
     */
    void onProbed(long attemptId, BatchReply reply, long nowNanos) {
        Replica probed = probes.remove(attemptId);
        boolean isLost = reply instanceof BatchReply.NotLeaseHolder refusal
                && refusal.holder().isEmpty();
        if (probed != null && !isLost) {
            answered(probed.range(), probed.node(), nowNanos);
        }
    }

    long nextLookNanos() {
        return nextLookNanos;
    }

    /**
     * Sends the probes that are due, trips the breakers of who has not answered one.
     *
     * @param outputs where messages go
     * @param ids numbers for them
     * @return what waits for tripped replicas, oldest first
     */
    List<Stuck> look(List<RouterOutput> outputs, LongSupplier ids, long nowNanos) {
        if (nowNanos < nextLookNanos) {
            return List.of();
        }
        nextLookNanos = Long.MAX_VALUE;
        if (setup.pace().own().value(MODE).equals(NO_RANGES)) {
            breakers.clear();
            return List.of();
        }
        TreeMap<Replica, Long> waitingSince = waitingSince();
        for (Map.Entry<Replica, Breaker> entry : breakers.entrySet()) {
            Replica replica = entry.getKey();
            Breaker breaker = entry.getValue();
            if (hasFailed(breaker, nowNanos) && !breaker.isTripped()) {
                breaker = breaker.tripped(nowNanos);
                outputs.add(new RouterOutput.Emit(
                        new KvChange.BreakerTripped(replica.range(), replica.node())));
            }
            if (isProbeDue(breaker, waitingSince.get(replica), nowNanos)) {
                breaker = breaker.probed(nowNanos);
                outputs.add(probe(replica, breaker.key(), ids.getAsLong()));
            }
            entry.setValue(breaker);
        }
        breakers.entrySet()
                .removeIf(entry -> isIdle(entry.getValue(), nowNanos)
                        && !entry.getValue().isTripped()
                        && !waitingSince.containsKey(entry.getKey()));
        boolean isWaiting = breakers.entrySet().stream()
                .anyMatch(entry -> waitingSince.containsKey(entry.getKey())
                        || !isIdle(entry.getValue(), nowNanos));
        if (isWaiting) {
            lookSoon(nowNanos);
        }
        return stuck(nowNanos);
    }

    /** Since when somebody waits for each replica. */
    private TreeMap<Replica, Long> waitingSince() {
        TreeMap<Replica, Long> since = new TreeMap<>();
        attempts.open()
                .forEach(attempt -> since.putIfAbsent(
                        new Replica(attempt.range(), attempt.target()), attempt.sentAtNanos()));
        return since;
    }

    private boolean hasFailed(Breaker breaker, long nowNanos) {
        return breaker.isProbed() && nowNanos - breaker.probedAtNanos() >= nanos(TIMEOUT);
    }

    private boolean isIdle(Breaker breaker, long nowNanos) {
        return nowNanos - breaker.wantedAtNanos() > IDLE_INTERVALS * nanos(INTERVAL);
    }

    private boolean isProbeDue(Breaker breaker, Long waitingSinceNanos, long nowNanos) {
        if (breaker.isProbed()) {
            return breaker.isTripped()
                    && !isIdle(breaker, nowNanos)
                    && nowNanos - breaker.probedAtNanos() >= nanos(INTERVAL);
        }
        return waitingSinceNanos != null
                && nowNanos - Math.max(waitingSinceNanos, breaker.heardAtNanos())
                        >= nanos(THRESHOLD);
    }

    /** A read stands for the modelled system's question for the lease: a leaseholder answers it. */
    private RouterOutput probe(Replica replica, Key key, long attemptId) {
        probes.values().remove(replica);
        probes.put(attemptId, replica);
        BatchRequest question = new BatchRequest(
                setup.tenant(),
                new TxnId(setup.self().value(), 0, 0),
                Timestamp.ZERO,
                Timestamp.ZERO,
                List.of(new KvRequest.Get(key)));
        return new RouterOutput.Route(replica.range(), replica.node(), question, attemptId, false);
    }

    private List<Stuck> stuck(long nowNanos) {
        if (!setup.pace().own().value(CANCELS)) {
            return List.of();
        }
        List<Stuck> stuck = new ArrayList<>();
        for (Attempts.Attempt attempt : attempts.open()) {
            Breaker breaker = breakers.get(new Replica(attempt.range(), attempt.target()));
            if (breaker != null && breaker.isTripped()) {
                long graceEndNanos = breaker.trippedAtNanos() + nanos(WRITE_GRACE);
                boolean hasGrace = nowNanos < graceEndNanos;
                if (hasGrace) {
                    nextLookNanos = Math.min(nextLookNanos, graceEndNanos);
                }
                stuck.add(new Stuck(attempt, hasGrace));
            }
        }
        return stuck;
    }
}
