package io.biplane.testbed.observe;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kernel.sim.Host;
import io.biplane.kernel.trace.StateChange;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kernel.trace.TraceListener;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.change.NodeState;
import io.biplane.node.change.NodeChange;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.testbed.change.TestbedChange;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.detail.Waited;
import io.biplane.testbed.result.ChangesSeen;
import io.biplane.testbed.result.ChangesSeen.Count;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Lane;
import io.biplane.testbed.result.MachineUse;
import io.biplane.testbed.result.Series;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Listens to a run's trace and keeps what reports and expectations ask about. */
public final class RunRecorder implements TraceListener {
    /**
     * While zero is not known yet, times are told as if it were this late. A day is later than any
     * set-up.
     */
    private static final long SET_UP_NANOS = 86_400_000_000_000L;

    /**
     * A fault counts as active for so long after its end: some are over at once, and what they
     * bring about comes behind them. Our choice: an election takes as long.
     */
    private static final long AFTERMATH_NANOS = 2_000_000_000L;

    /** How the kinds of what the timeline does begin. */
    private static final String FAULTS = "fault.";

    /** How the detail of a node's lane begins when its process ended itself. */
    public static final String SELF_ENDED = "ended itself: ";

    /** Faults after which a machine runs no process. */
    private static final List<String> PROCESS_ENDS =
            List.of("host.kill", "host.power_off", "host.exit");

    private final LeaseLanes leases = new LeaseLanes();
    private final LaneRecorder leaders = new LaneRecorder(Lane.Kind.LEADER);
    private final LaneRecorder quorums = new LaneRecorder(Lane.Kind.QUORUM);
    private final SortedMap<Long, Integer> rangesWithoutQuorum = new TreeMap<>();
    private final TreeSet<Long> underreplicatedAtNanos = new TreeSet<>();
    private final LaneRecorder nodes = new LaneRecorder(Lane.Kind.NODE);
    private final MachineLanes machines;
    private final DescriptorLeaseLanes descriptors;
    /** By cluster. */
    private final Map<String, SeriesRecorder> series = new LinkedHashMap<>();

    private final List<Seen> changes = new ArrayList<>();
    private final Map<String, Long> countsSinceZero = new TreeMap<>();

    /** Why a node ends itself, until its process has. */
    private final Map<String, String> selfEnded = new TreeMap<>();

    private final ChangeListener listener;
    private Span span = new Span(Long.MAX_VALUE, Long.MAX_VALUE);

    /** Since zero, by virtual cluster. */
    private final Map<String, Long> finalizations = new TreeMap<>();

    /**
     * The run, in simulation time; the greatest time until a border is known. From its end on
     * nothing is counted: what is healed for the final reads is no part of the run.
     */
    private record Span(long zeroNanos, long endNanos) {}

    /** Takes each event on, for {@code events.jsonl} and logs. */
    @FunctionalInterface
    public interface ChangeListener {
        /**
         * Takes one event.
         *
         * @param atNanos since the run's zero; negative while the cluster is set up
         */
        void accept(long atNanos, String host, StateChange change);
    }

    /** A change that was seen, by time since zero. */
    private record Seen(long atNanos, String kind) {}

    /**
     * A recorder for one run.
     *
     * @param clusters names of the clusters, in the order in which they are told of
     * @param usualSync sync latency of a disk without a fault, as text
     * @param nameOf the machine a node runs on, as people call it, by a machine of its cluster
     */
    public RunRecorder(
            List<String> clusters,
            String usualSync,
            BiFunction<String, NodeId, String> nameOf,
            ChangeListener listener) {
        this.machines = new MachineLanes(usualSync);
        this.descriptors = new DescriptorLeaseLanes(nameOf);

        clusters.forEach(cluster -> series.put(cluster, new SeriesRecorder(cluster)));
        this.listener = listener;
    }

    /** Says when the run's zero is, in simulation time: events before were set-up. */
    public void startAt(long simulationNanos) {
        span = new Span(simulationNanos, Long.MAX_VALUE);
    }

    /** Says when the run's end is, in simulation time: what comes later is not counted. */
    public void endAt(long simulationNanos) {
        span = new Span(span.zeroNanos(), simulationNanos);
    }

    @Override
    public void onEvent(TraceEvent event) {
        if (event instanceof TraceEvent.StateChanged changed) {
            onChange(changed.atNanos(), changed.host(), changed.change());
        } else if (event instanceof TraceEvent.Fault fault) {
            onChange(
                    fault.atNanos(),
                    fault.host(),
                    new TestbedChange.FaultHappened(fault.kind(), fault.detail()));
        }
    }

    /** An instant of the simulation as the run's time; negative in the set-up. */
    public long sinceZero(long simulationNanos) {
        return simulationNanos - span.zeroNanos();
    }

    /** How often a version was finalized from the run's zero on. */
    public long finalizations() {
        return finalizations.values().stream().mapToLong(count -> count).sum();
    }

    /** Whether a version of that virtual cluster was finalized from the run's zero on. */
    public boolean isFinalized(String virtualCluster) {
        return finalizations.containsKey(virtualCluster);
    }

    /** How often a kind of change was seen from the run's zero on. */
    public long countSinceZero(String kind) {
        return countsSinceZero.getOrDefault(kind, 0L);
    }

    /** How often a kind of change was seen in [from, until). */
    public long countBetween(String kind, long fromNanos, long untilNanos) {
        return changes.stream()
                .filter(seen -> seen.kind().equals(kind)
                        && seen.atNanos() >= fromNanos
                        && seen.atNanos() < untilNanos)
                .count();
    }

    /**
     * Which kinds of change were seen in [from, end), in all and while each kind of fault was
     * active. What the timeline does is itself none of them.
     *
     * @param ofFaults kinds of faults that count, as they come of a step only by chance
     */
    public ChangesSeen changesSeen(
            List<FaultWindow> windows, List<String> ofFaults, long fromNanos, long endNanos) {
        Map<String, List<FaultWindow>> byVerb = new TreeMap<>();
        windows.stream()
                .filter(window -> window.action().isFault())
                .forEach(window -> byVerb.computeIfAbsent(
                                window.action().verb(), verb -> new ArrayList<>())
                        .add(window));
        List<String> verbs = List.copyOf(byVerb.keySet());
        List<List<FaultWindow>> faults = List.copyOf(byVerb.values());
        // By kind: one count a verb, and behind them that of the whole run. A run has thousands.
        Map<String, Count[]> counts = new TreeMap<>();
        for (Seen seen : changes) {
            boolean isDoneByStep =
                    seen.kind().startsWith(FAULTS) && !ofFaults.contains(seen.kind());
            if (seen.atNanos() >= fromNanos && seen.atNanos() < endNanos && !isDoneByStep) {
                Count[] ofKind = counts.computeIfAbsent(
                        seen.kind(),
                        first -> Stream.generate(Count::new)
                                .limit(faults.size() + 1L)
                                .toArray(Count[]::new));
                ofKind[faults.size()].add(seen.atNanos());
                for (int fault = 0; fault < faults.size(); fault++) {
                    if (isActive(faults.get(fault), seen.atNanos(), endNanos)) {
                        ofKind[fault].add(seen.atNanos());
                    }
                }
            }
        }
        Map<String, Map<String, Count>> byFault = new TreeMap<>();
        counts.forEach((kind, ofKind) -> {
            for (int i = 0; i < ofKind.length; i++) {
                String fault = i == faults.size() ? ChangesSeen.WHOLE_RUN : verbs.get(i);
                byFault.computeIfAbsent(fault, first -> new TreeMap<>()).put(kind, ofKind[i]);
            }
        });
        return ChangesSeen.of(byFault);
    }

    private static boolean isActive(List<FaultWindow> faults, long atNanos, long endNanos) {
        for (FaultWindow fault : faults) {
            if (atNanos >= fault.fromNanos()
                    && atNanos < fault.endNanos(endNanos) + AFTERMATH_NANOS) {
                return true;
            }
        }
        return false;
    }

    /** Lanes of leases, leaders and nodes; call once, at the end. */
    public List<Lane> lanes(UnaryOperator<String> rangeNames, long endNanos) {
        List<Lane> lanes = new ArrayList<>(nodes.lanes(name -> name, endNanos));
        lanes.addAll(leases.lanes(rangeNames::apply, endNanos));
        lanes.addAll(leaders.lanes(rangeNames::apply, endNanos));
        lanes.addAll(quorums.lanes(rangeNames::apply, endNanos));
        lanes.addAll(machines.lanes(endNanos));
        lanes.addAll(descriptors.lanes(endNanos));
        return lanes;
    }

    /** How much of its machine each node used; none of a run that is not looked at. */
    public List<MachineUse> uses(long endNanos) {
        return machines.uses(endNanos);
    }

    /** Annotated counts over time, cluster by cluster. */
    public List<Series> series() {
        return series.values().stream().flatMap(each -> each.series().stream()).toList();
    }

    /** Looks whether who holds a lease may still serve under it; to be called often, since zero. */
    public void lookAtLeases(long atNanos, BiPredicate<RangeId, String> serves) {
        leases.look(atNanos, serves);
    }

    /** When a lease last changed hands or was seen lapsed, or a fault began or ended. */
    public long leasesStirredAtNanos() {
        return leases.stirredAtNanos();
    }

    /** How many ranges had no quorum, by the time of each look. */
    public SortedMap<Long, Integer> rangesWithoutQuorum() {
        return Collections.unmodifiableSortedMap(rangesWithoutQuorum);
    }

    /** Notes that a range is under-replicated; to be called once a second while one is. */
    public void underreplicated(long atNanos) {
        underreplicatedAtNanos.add(atNanos);
    }

    /** For how long some range was under-replicated in [from, until), in whole seconds. */
    public long underreplicatedNanos(long fromNanos, long untilNanos) {
        return underreplicatedAtNanos.subSet(fromNanos, untilNanos).size() * 1_000_000_000L;
    }

    /** Notes which ranges have no quorum; to be called once a second, since zero. */
    public void lookAtQuorums(long atNanos, Set<String> lost) {
        rangesWithoutQuorum.put(atNanos, lost.size());
        quorums.endAllBut(lost, atNanos);
        lost.forEach(range -> quorums.begin(range, "LOST", "", atNanos));
    }

    /**
     * Looks how busy machines are, and what node liveness shows of them; to be called every so
     * often, since zero.
     */
    public void lookAtMachines(long atNanos, List<Host> hosts, Map<String, NodeState> shown) {
        machines.shown(atNanos, shown);
        machines.look(atNanos, hosts);
    }

    /** An operation's request had to wait on a node's machine, since zero. */
    public void waited(Waited what, String host, long atNanos) {
        if (atNanos < span.endNanos() - span.zeroNanos()) {
            seriesOf(host).ifPresent(counts -> counts.count(what, atNanos));
        }
    }

    private void onChange(long simulationNanos, String host, StateChange change) {
        boolean setUp = span.zeroNanos() == Long.MAX_VALUE;
        long at = setUp ? simulationNanos - SET_UP_NANOS : simulationNanos - span.zeroNanos();
        listener.accept(at, host, change);
        drawLanes(at, host, change);
        machines.change(at, host, change);
        descriptors.change(at, host, change);
        // The machines of clients start at zero: that belongs to the set-up.
        boolean isFirstStart =
                at == 0 && Loads.isOfClients(host) && change.kind().equals("fault.host.boot");
        if (!setUp && !isFirstStart && simulationNanos < span.endNanos()) {
            changes.add(new Seen(at, change.kind()));
            countsSinceZero.merge(change.kind(), 1L, Long::sum);
            seriesOf(placeOf(host, change)).ifPresent(counts -> counts.count(change, at));
        }
    }

    /** Counts of the cluster that a machine is part of; empty for a client's beside several. */
    private Optional<SeriesRecorder> seriesOf(String host) {
        return Optional.ofNullable(series.get(SimClusters.nameIn(host)));
    }

    /** Where a change counts: a client's session is on a node. */
    private static String placeOf(String host, StateChange change) {
        if (change instanceof TestbedChange.SessionMoved moved) {
            return moved.toNode();
        }
        return change instanceof TestbedChange.ClientReconnected again ? again.node() : host;
    }

    private void drawLanes(long at, String host, StateChange change) {
        if (change instanceof TestbedChange.FaultHappened) {
            leases.stir(at);
        }
        if (change instanceof KvServerChange ranges) {
            drawRange(at, host, ranges);
        } else if (change instanceof NodeChange process) {
            drawNode(at, host, process);
        } else if (change instanceof SqlServerChange.ServerDrainEntered drain) {
            // A server whose service is stopped drains, too, and its node stays what it is.
            if (nodes.isHeldBy(host, "DRAINING")) {
                nodes.begin(host, "DRAINING", word(drain.phase()), at);
            }
        } else if (change instanceof SqlServerChange.VersionFinalized finalized
                && span.zeroNanos() != Long.MAX_VALUE) {
            finalizations.merge(
                    SimClusters.beside(host, finalized.virtualCluster()), 1L, Long::sum);
        } else if (change instanceof TestbedChange.FaultHappened fault
                && PROCESS_ENDS.contains(fault.fault())) {
            leases.downs(host, at);
            leaders.endAll(host, at);
            descriptors.down(host, at);
            String why = selfEnded.remove(host);
            nodes.begin(host, "DOWN", why == null ? "" : why, at);
        } else if (change instanceof TestbedChange.FaultHappened fault
                && fault.fault().equals("host.boot")
                && nodes.isHeldBy(host, "DOWN")) {
            // It votes, and may lead, before it serves clients.
            nodes.begin(host, "STARTING", "", at);
        }
    }

    private void drawRange(long at, String host, KvServerChange change) {
        if (change instanceof KvServerChange.LeaseAcquired acquired) {
            leases.acquired(acquired, host, at);
        } else if (change instanceof KvServerChange.LeaseTransferred transferred) {
            leases.over(transferred.range(), host, at);
        } else if (change instanceof KvServerChange.LeaseExpired expired) {
            leases.over(expired.range(), host, at);
        } else if (change instanceof KvServerChange.LeaderElected elected) {
            String range = SimClusters.beside(host, elected.range());
            if (leaders.isNewest(range, elected.term())) {
                leaders.begin(range, host, "term " + elected.term(), at);
            }
        } else if (change instanceof KvServerChange.LeaderSteppedDown ended) {
            leaders.end(SimClusters.beside(host, ended.range()), host, at);
        }
    }

    private void drawNode(long at, String host, NodeChange change) {
        if (change instanceof NodeChange.NodeBooted booted) {
            nodes.begin(host, "LIVE", booted.binary().toString(), at);
        } else if (change instanceof NodeChange.NodeDrainEntered drain) {
            nodes.begin(host, "DRAINING", word(drain.step()), at);
        } else if (change instanceof NodeChange.DrainDone) {
            nodes.begin(host, "DRAINED", "", at);
        } else if (change instanceof NodeChange.EndedOverClock ended) {
            selfEnded.put(host, SELF_ENDED + ended.reason());
        } else if (change instanceof NodeChange.EndedOverDisk ended) {
            selfEnded.put(host, SELF_ENDED + ended.reason());
        }
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
