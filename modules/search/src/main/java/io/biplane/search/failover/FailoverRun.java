package io.biplane.search.failover;

import io.biplane.base.id.RangeId;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.Measurement;
import io.biplane.kernel.trace.StateChange;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kv.api.LeaseKind;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.server.KvServerProtocol;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.change.LeaseMeasurement;
import io.biplane.kvserver.change.NodeState;
import io.biplane.runner.api.RunObserver;
import io.biplane.scenario.model.Scenario;
import io.biplane.search.failover.Takeover.Moment;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/** Watches one run, and tells which ranges changed hands over the failure, and when. */
public final class FailoverRun implements RunObserver {
    /**
     * From the run's zero on, which comes at a drawn instant of a cluster that has settled. By then
     * clients have logged in and servers know where ranges are: else a first request would wait for
     * the range of descriptors, whatever its own range's lease.
     */
    static final long FAILS_AT_NANOS = 2_000_000_000L;

    /** Runs can be stopped so often. */
    static final long LAST_LOOK_NANOS = 100_000_000L;

    private final long seed;
    private final LeaseKind kind;

    /** The ranges of which the node had a lease of that kind when it failed. */
    private final Set<RangeId> leases = new TreeSet<>();
    /**
     * The ranges of the virtual cluster: its load and its servers ask them all. Nobody asks the
     * empty one before them.
     */
    private final Set<RangeId> asked = new TreeSet<>();
    /** What has happened to each range of the node, in nanoseconds since the failure. */
    private final Map<RangeId, Map<Moment, Long>> moments = new TreeMap<>();
    /** When other nodes began elections of each range, likewise. */
    private final Map<RangeId, List<Long>> campaigns = new TreeMap<>();
    /** When stores withdrew their support for the node, by their hosts. */
    private final Map<String, Long> withdrawals = new TreeMap<>();

    /** The simulation's time, from when there is one. */
    private LongSupplier clock = () -> 0;
    /** By {@link #clock}; never, until the run's zero is known. */
    private long failsAtNanos = Long.MAX_VALUE;

    private boolean isOver;

    public FailoverRun(long seed, LeaseKind kind) {
        this.kind = kind;
        this.seed = seed;
    }

    /** In order of ranges. */
    public List<Takeover> takeovers() {
        return leases.stream()
                .map(range -> new Takeover(
                        kind,
                        seed,
                        range.toString(),
                        asked.contains(range),
                        moments.getOrDefault(range, Map.of()),
                        campaigns.getOrDefault(range, List.of())))
                .toList();
    }

    /**
     * Whether the node is missed and all its ranges are served again, or all time is over in which
     * they could be. A run that is stopped then spares the rest, and the reading of its final
     * state.
     */
    public boolean isOver() {
        return isOver;
    }

    @Override
    public void simulationMade(Scenario scenario, Simulation simulation) {
        clock = simulation::nowNanos;
        // From the trace itself, since leases are first taken before the run's zero.
        simulation.trace().onStateChange(event -> {
            if (event instanceof TraceEvent.StateChanged changed) {
                onChange(changed.host(), changed.change());
            }
        });
        simulation.trace().onMeasurement(this::onMeasurement);
        simulation.trace().onDelivery(List.of(KvServerProtocol.ReplicaAvailable.class), event -> {
            if (event instanceof TraceEvent.Delivery delivery
                    && delivery.message() instanceof KvServerProtocol.ReplicaAvailable replica
                    && replica.descriptor().span().start().compareTo(Keyspace.TENANTS_START) > 0) {
                asked.add(replica.descriptor().id());
            }
        });
    }

    @Override
    public void progress(Scenario scenario, long atNanos) {
        if (atNanos == 0) {
            failsAtNanos = clock.getAsLong() + FAILS_AT_NANOS;
        }
        isOver |= atNanos >= scenario.horizonNanos() - LAST_LOOK_NANOS
                || atNanos > FAILS_AT_NANOS && leases.stream().allMatch(this::isBack);
    }

    private boolean isBack(RangeId range) {
        return has(range, asked.contains(range) ? Moment.SERVED : Moment.TAKEN)
                && has(range, Moment.NOTICED);
    }

    private boolean hasFailed() {
        return clock.getAsLong() >= failsAtNanos;
    }

    private long sinceNanos() {
        return clock.getAsLong() - failsAtNanos;
    }

    private void onChange(String host, StateChange change) {
        boolean isFailing = host.equals(Failure.HOST);
        if (!hasFailed()) {
            if (change instanceof KvServerChange.LeaseAcquired lease) {
                leases.remove(lease.range());
                if (isFailing && lease.leaseKind() == kind) {
                    leases.add(lease.range());
                }
            }
        } else if (!isFailing) {
            onChangeElsewhere(host, change);
        }
    }

    private void onChangeElsewhere(String host, StateChange change) {
        if (change instanceof KvServerChange.NodeStateChanged news
                && Failure.HOST.equals(news.node().toString())
                && news.state() != NodeState.LIVE) {
            leases.forEach(range -> first(range, Moment.NOTICED, sinceNanos()));
        } else if (change instanceof KvServerChange.LeaderElected elected) {
            untilTaken(elected.range(), Moment.ELECTED, sinceNanos());
        } else if (change instanceof KvServerChange.LeaseAcquired lease) {
            if (kind == LeaseKind.LEADER && withdrawals.containsKey(host)) {
                untilTaken(lease.range(), Moment.ENDED, withdrawals.get(host));
            }
            untilTaken(lease.range(), Moment.TAKEN, sinceNanos());
        }
    }

    private void onMeasurement(String host, Measurement measurement) {
        if (!hasFailed() || host.equals(Failure.HOST)) {
            return;
        }
        if (measurement instanceof LeaseMeasurement.Expired expired) {
            untilTaken(expired.range(), Moment.ENDED, sinceNanos() - expired.agoNanos());
        } else if (measurement instanceof LeaseMeasurement.SupportWithdrawn withdrawn
                && Failure.HOST.equals(withdrawn.peer().toString())) {
            withdrawals.putIfAbsent(host, sinceNanos());
        } else if (measurement instanceof LeaseMeasurement.Campaigned begun) {
            campaigns.computeIfAbsent(begun.range(), none -> new ArrayList<>()).add(sinceNanos());
        } else if (measurement instanceof LeaseMeasurement.Served served
                && asked.contains(served.range())
                && has(served.range(), Moment.TAKEN)) {
            first(served.range(), Moment.SERVED, sinceNanos());
        }
    }

    private boolean has(RangeId range, Moment moment) {
        return moments.getOrDefault(range, Map.of()).containsKey(moment);
    }

    /** What counts only while the range is without a leaseholder. */
    private void untilTaken(RangeId range, Moment moment, long nanos) {
        if (leases.contains(range) && !has(range, Moment.TAKEN)) {
            first(range, moment, nanos);
        }
    }

    private void first(RangeId range, Moment moment, long nanos) {
        moments.computeIfAbsent(range, none -> new EnumMap<>(Moment.class))
                .putIfAbsent(moment, nanos);
    }
}
