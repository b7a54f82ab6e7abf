package io.biplane.search.failover;

import io.biplane.base.id.RangeId;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.StateChange;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.change.LeaseMeasurement;
import io.biplane.node.change.NodeChange;
import io.biplane.report.picture.TimeAxis;
import io.biplane.runner.api.RunObserver;
import io.biplane.scenario.model.Scenario;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.testbed.change.TestbedChange;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.result.LatencySummary;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Watches one run in which nodes go, and tells what clients and ranges felt of it. */
public final class DepartureRun implements RunObserver {
    /** Of a session that its client closed. */
    private static final String BY_CLIENT = "client";

    /** Time for what has waited for a lease to be answered. Our choice. */
    private static final long ANSWER_NANOS = 2_000_000_000L;

    /**
     * Time for servers to find a lease that has moved: the first request of each goes astray. Our
     * choice.
     */
    private static final long FOUND_NANOS = 500_000_000L;

    private final long seed;

    /** Who took each range's lease last. */
    private final Map<RangeId, String> holders = new TreeMap<>();

    private final Map<Felt, List<Phase.Sample>> felt = new EnumMap<>(Felt.class);
    /** Since when hosts have been going, those that are not back. */
    private final TreeMap<String, Long> going = new TreeMap<>();
    /** Hosts among them that died without a drain, and are missed until they are back. */
    private final TreeSet<String> killed = new TreeSet<>();
    /** Until when each departure had consequences, by its beginning. */
    private final TreeMap<Long, Long> lasting = new TreeMap<>();
    /** Clients on their way to another node, by when theirs began to go. */
    private final Map<String, Long> moving = new TreeMap<>();
    /** Ranges whose lease another node is about to take, likewise. */
    private final Map<RangeId, Long> free = new TreeMap<>();

    /** How many elections each range has had while hosts were going. */
    private final Map<RangeId, Long> campaigns = new TreeMap<>();
    /** When each range last got a leader. */
    private final Map<RangeId, Long> elected = new TreeMap<>();

    /** What came before each sample of a lease. */
    private final Map<Phase.Sample, Elections> elections = new LinkedHashMap<>();

    /** @param wonNanos when the last one was won, since the node began to go */
    private record Elections(long count, long wonNanos) {}

    private final List<RawSample> operations = new ArrayList<>();
    private final List<RangeId> stranded = new ArrayList<>();

    /** When the last operation was due that each client has ended. */
    private final Map<String, Long> caughtUp = new TreeMap<>();

    private long watchedNanos;
    private boolean isOver;

    /**
     * Of one seed.
     *
     * @param watchedNanos until when it is watched at least, from the run's zero on
     */
    public DepartureRun(long seed, long watchedNanos) {
        this.seed = seed;
        this.watchedNanos = watchedNanos;
        for (Felt phase : Felt.values()) {
            felt.put(phase, new ArrayList<>());
        }
    }

    /**
     * Whether all time is over in which something is felt. A run that is stopped then spares what
     * comes behind its end, half a minute of virtual time that nobody asks for.
     */
    public boolean isOver() {
        return isOver;
    }

    @Override
    public void simulationMade(Scenario scenario, Simulation simulation) {
        // From the trace itself, since leases are first taken before the run's zero.
        simulation.trace().onStateChange(event -> {
            if (event instanceof TraceEvent.StateChanged changed
                    && changed.change() instanceof KvServerChange.LeaseAcquired lease) {
                holders.put(lease.range(), changed.host());
            }
        });
        simulation.trace().onMeasurement((host, measurement) -> {
            if (measurement instanceof LeaseMeasurement.Campaigned begun && !going.isEmpty()) {
                campaigns.merge(begun.range(), 1L, Long::sum);
            }
        });
    }

    @Override
    public void progress(Scenario scenario, long atNanos) {
        if (isOver) {
            return;
        }
        // Not at the end: there all nodes go.
        stranded.clear();
        holders.forEach((range, host) -> {
            if (going.containsKey(host)) {
                stranded.add(range);
            }
        });
        if (!stranded.isEmpty() && !killed.isEmpty()) {
            watchedNanos = Math.max(watchedNanos, atNanos + ANSWER_NANOS);
        }
        isOver = atNanos >= scenario.horizonNanos() - FailoverRun.LAST_LOOK_NANOS
                || atNanos >= watchedNanos && stranded.isEmpty() && !isAnyClientWaiting();
    }

    /**
     * Whether a client is still busy with what was due before the last leases were taken: how long
     * that takes is among the answers.
     */
    private boolean isAnyClientWaiting() {
        return !killed.isEmpty()
                && caughtUp.values().stream().anyMatch(due -> due < watchedNanos - ANSWER_NANOS);
    }

    long seed() {
        return seed;
    }

    /** Ranges whose lease was still with a node that had gone when the run ended. */
    List<RangeId> stranded() {
        return stranded;
    }

    @Override
    public void change(long atNanos, String host, StateChange change) {
        boolean isKilled = change instanceof TestbedChange.FaultHappened fault
                && fault.fault().equals("host.kill");
        if (isKilled && !going.containsKey(host)) {
            killed.add(host);
        }
        if (isKilled || change instanceof NodeChange.NodeDrainEntered) {
            lasting.putIfAbsent(going.computeIfAbsent(host, name -> atNanos), atNanos);
        } else if (going.isEmpty()) {
            return;
        }
        Long since = going.get(host);
        if (change instanceof KvServerChange.LeaseAcquired lease) {
            Long from = free.remove(lease.range());
            if (from != null) {
                elections.put(
                        add(Felt.LEASE, lease.range().toString(), from, atNanos),
                        new Elections(
                                campaigns.getOrDefault(lease.range(), 0L),
                                elected.getOrDefault(lease.range(), from) - from));
                campaigns.remove(lease.range());
            }
        } else if (change instanceof KvServerChange.LeaderElected leader) {
            elected.put(leader.range(), atNanos);
        } else if (change instanceof KvServerChange.LeaseExpired ended) {
            free.putIfAbsent(ended.range(), going.firstEntry().getValue());
        } else if (change instanceof TestbedChange.SessionMoved moved) {
            Long from = going.get(moved.fromNode());
            if (from != null) {
                moving.put(moved.client(), from);
            }
        } else if (since != null) {
            ofGoing(since, atNanos, host, change);
        }
    }

    /** What a node tells that goes. */
    private void ofGoing(long since, long atNanos, String host, StateChange change) {
        if (change instanceof KvServerChange.LeaseTransferred lease) {
            free.put(lease.range(), since);
        } else if (change instanceof SqlServerChange.SessionClosed closed
                && !closed.reason().equals(BY_CLIENT)) {
            add(Felt.CLOSED, closed.client(), since, atNanos);
        } else if (change instanceof NodeChange.DrainDone) {
            lasting.merge(since, atNanos, Math::max);
        } else if (change instanceof NodeChange.NodeBooted) {
            lasting.merge(since, atNanos, Math::max);
            going.remove(host);
            killed.remove(host);
        }
    }

    private Phase.Sample add(Felt phase, String of, long since, long atNanos) {
        Phase.Sample sample = new Phase.Sample(seed, of, atNanos - since);
        felt.get(phase).add(sample);
        lasting.merge(since, phase == Felt.LEASE ? atNanos + FOUND_NANOS : atNanos, Math::max);
        return sample;
    }

    @Override
    public void operation(String client, RawSample operation) {
        operations.add(operation);
        caughtUp.merge(client, operation.dueAtNanos(), Math::max);
        if (operation.ending() == RawSample.Ending.OK && moving.containsKey(client)) {
            add(Felt.SERVED, client, moving.remove(client), operation.doneAtNanos());
        }
    }

    /** All times of one phase, in the order they happened. */
    List<Phase.Sample> samples(Felt phase) {
        return felt.get(phase);
    }

    /** Whether one more election than is published explains a sample of leases. */
    boolean isElectedAgain(Phase.Sample lease, Published published) {
        Elections before = elections.get(lease);
        return published.holdsWithSecondElection(lease.nanos(), before.wonNanos(), before.count());
    }

    /** Adds what answers took; to be called once, when the run is over. */
    public void end() {
        killed.forEach(host -> lasting.put(going.get(host), Long.MAX_VALUE));
        lasting.forEach((from, until) -> {
            long[] nanos = operations.stream()
                    .filter(operation -> operation.ending() != RawSample.Ending.FAIL
                            && from <= operation.dueAtNanos()
                            && operation.dueAtNanos() < until)
                    .mapToLong(RawSample::responseNanos)
                    .sorted()
                    .toArray();
            LatencySummary answers = LatencySummary.of(nanos, nanos.length);
            if (answers.count() > 0) {
                String of = "since " + TimeAxis.seconds(from);
                felt.get(Felt.P99).add(new Phase.Sample(seed, of, answers.p99Nanos()));
                felt.get(Felt.LONGEST).add(new Phase.Sample(seed, of, answers.maxNanos()));
            }
        });
    }

    /** Operations that clients got no good answer to, since the first node began to go. */
    long errors() {
        return operations.stream()
                .filter(operation -> operation.ending() != RawSample.Ending.OK
                        && !lasting.isEmpty()
                        && operation.doneAtNanos() >= lasting.firstKey())
                .count();
    }
}
