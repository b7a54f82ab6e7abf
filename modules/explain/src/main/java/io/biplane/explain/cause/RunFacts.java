package io.biplane.explain.cause;

import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.kernel.sim.BuggifyFiring;
import io.biplane.kernel.trace.StateChange;
import io.biplane.kv.change.KvChange;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.node.change.NodeChange;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.testbed.change.TestbedChange;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.detail.Cause.Kind;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * What a run told that may be a reason for something: processes that ended or stood still, and what
 * liveness did about it.
 */
public final class RunFacts {
    private static final String STOPPED = "ran no SQL server of ";

    /** A process that ends sooner behind its start has not been up. Our choice. */
    private static final long UP_NANOS_MIN = 10_000_000L;

    private final List<Trouble> past = new ArrayList<>();
    /** By machine; asked at each stage of each path that is read. */
    private final Map<String, TreeSet<Long>> processEnds = new TreeMap<>();
    /**
     * By machine and the instant at which a process was launched: when its replicas began to work,
     * or it ended before; {@link Long#MAX_VALUE} until one of both is known.
     */
    private final Map<String, TreeMap<Long, Long>> starts = new TreeMap<>();
    /** When machines got an empty disk. */
    private final Map<String, TreeSet<Long>> wipes = new TreeMap<>();
    /** When machines refused a timestamp, or had one refused. */
    private final Map<String, TreeSet<Long>> refusals = new TreeMap<>();
    /** By machine and topic, and for SQL servers their virtual cluster. */
    private final TreeMap<String, Trouble> open = new TreeMap<>();

    /** Machines whose process is being drained, or has been. */
    private final Set<String> draining = new TreeSet<>();
    /** Machine and virtual cluster of each server that was last stopped by no drain. */
    private final Set<String> stoppedServers = new TreeSet<>();

    /** Machine and instant of each server that a drain has stopped. */
    private final Set<String> drainedServers = new TreeSet<>();

    private final Snapshots snapshots = new Snapshots();
    private final List<Told> told = new ArrayList<>();
    /** Since the run's zero. */
    private final List<BuggifyFiring> firings = new ArrayList<>();

    private final Map<String, String> addresses;
    private final Map<String, List<String>> regionsByLoad = new TreeMap<>();
    private final List<Marked> marks = new ArrayList<>();
    /** Why a node ends itself, by machine, until it has. */
    private final Map<String, Ending> endings = new TreeMap<>();
    /** The same of those that have, by machine and instant. */
    private final Map<String, Ending> ended = new TreeMap<>();

    /**
     * Nothing was told yet.
     *
     * @param addresses what clients ask the load balancer for, by load: a virtual cluster, or
     *     {@code system} when nothing is virtualized
     */
    public RunFacts(Map<String, String> addresses) {
        this.addresses = new TreeMap<>(addresses);
    }

    /** Notes the regions of a load's clients. */
    public void regions(String load, List<String> regions) {
        regionsByLoad.put(load, regions.stream().distinct().toList());
    }

    List<String> clientHosts(String load) {
        return Loads.hostsOf(load, regionsByLoad.getOrDefault(load, List.of()));
    }

    /** What the load balancer of a cluster thinks of a node from then on. */
    private record Marked(long atNanos, String virtualCluster, String node, boolean isUp) {}

    /** @param damaged the store in which damage was found, if that is why */
    private record Ending(Kind kind, Optional<String> damaged) {}

    private record Told(long atNanos, String host, KvServerChange change) {}

    /** Takes one change, in order of time since the run's zero. */
    public void change(long atNanos, String host, StateChange change) {
        if (change instanceof TestbedChange.FaultHappened fault) {
            onFault(atNanos, host, fault.fault());
        } else if (change instanceof SqlServerChange.TenantCrashed crashed) {
            miss(atNanos, host, crashed.name(), Kind.PROCESS_DOWN, "lost its SQL server of ");
        } else if (change instanceof SqlServerChange.TenantStopped stopped) {
            miss(atNanos, host, stopped.name(), Kind.SERVICE, STOPPED);
            if (draining.contains(host)) {
                drainedServers.add(host + " " + atNanos);
            } else {
                stoppedServers.add(host + " " + stopped.name());
            }
        } else if (change instanceof NodeChange.NodeDrainEntered) {
            draining.add(host);
        } else if (change instanceof SqlServerChange.TenantStarted started) {
            stoppedServers.remove(host + " " + started.name());
            end(atNanos, host + " server " + started.name() + " ");
        } else if (change instanceof KvServerChange.LeaseTransferred lease) {
            told.add(new Told(atNanos, host, lease));
        } else if (change instanceof KvServerChange.EpochBumped bumped) {
            told.add(new Told(atNanos, host, bumped));
        } else if (change instanceof KvServerChange.HeartbeatFailed failed) {
            told.add(new Told(atNanos, host, failed));
        } else if (change instanceof KvServerChange.ClockWaitBegun wait) {
            startEnds(atNanos + wait.leftNanos(), host);
        } else if (change instanceof NodeChange.NodeBooted) {
            startEnds(atNanos, host);
        } else if (change instanceof KvServerChange.SupportKept kept) {
            told.add(new Told(atNanos, host, kept));
        } else if (change instanceof TestbedChange.BackendMarked marked) {
            marks.add(new Marked(
                    atNanos,
                    SimClusters.beside(host, marked.virtualCluster()),
                    marked.node(),
                    marked.isUp()));
        } else if (change instanceof KvChange.TimestampRefused refused) {
            for (String end : List.of(host, SimClusters.beside(host, refused.from()))) {
                refusals.computeIfAbsent(end, first -> new TreeSet<>()).add(atNanos);
            }
        } else if (change instanceof NodeChange.EndedOverClock) {
            endings.put(host, new Ending(Kind.CLOCK, Optional.empty()));
        } else if (change instanceof NodeChange.EndedOverDisk over) {
            endings.put(host, new Ending(Kind.DISK, over.damaged()));
        } else {
            snapshots.change(atNanos, host, change);
        }
    }

    /** Takes what has fired in a run whose zero is at that time of the simulation. */
    public void buggified(List<BuggifyFiring> all, long zeroNanos) {
        all.forEach(one ->
                firings.add(new BuggifyFiring(one.atNanos() - zeroNanos, one.host(), one.point())));
    }

    /** When a point fired at a machine within a stretch, in order. */
    List<Long> fired(BuggifyPoint point, String host, long from, long until) {
        return firings.stream()
                .filter(one -> one.point() == point && one.host().equals(host))
                .map(BuggifyFiring::atNanos)
                .filter(at -> from <= at && at <= until)
                .sorted()
                .toList();
    }

    private void onFault(long atNanos, String host, String fault) {
        switch (fault) {
            case "host.kill" -> down(atNanos, host, "was killed");
            case "host.power_off" -> down(atNanos, host, "lost its power");
            case "host.exit" -> {
                Optional<Ending> over = Optional.ofNullable(endings.remove(host));
                over.ifPresent(why -> ended.put(host + " " + atNanos, why));
                down(
                        atNanos,
                        host,
                        "ended its process"
                                + over.map(why -> why.kind() == Kind.CLOCK
                                                ? " over its clock"
                                                : " over its disk")
                                        .orElse(""));
            }
            case "disk.wipe" ->
                wipes.computeIfAbsent(host, first -> new TreeSet<>()).add(atNanos);
            case "host.boot" -> boot(atNanos, host);
            case "host.pause" -> begin(atNanos, host, "pause", Kind.PAUSE, "stood still");
            case "host.resume" -> end(atNanos, host + " pause");
            default -> {
                // Disks and processors have lanes, and what the network loses is told by itself.
            }
        }
    }

    /**
     * A new process starts no server of a service that is stopped, and says nothing of it. That is
     * so if two others have stopped theirs without a drain; one may not have heard of its start.
     */
    private void boot(long atNanos, String host) {
        end(atNanos, host + " process");
        starts.computeIfAbsent(host, first -> new TreeMap<>()).put(atNanos, Long.MAX_VALUE);
        draining.remove(host);
        Set<String> lacked = new TreeSet<>();
        for (Trouble other : List.copyOf(open.values())) {
            if (other.kind() == Kind.SERVICE
                    && SimClusters.nameIn(other.host()).equals(SimClusters.nameIn(host))
                    && stoppedServers.contains(other.host() + " " + other.virtualCluster())
                    && !lacked.add(other.server())) {
                miss(other.fromNanos(), host, other.virtualCluster(), Kind.SERVICE, STOPPED);
            }
        }
    }

    /** The last start on a machine is over by then. */
    private void startEnds(long atNanos, String host) {
        TreeMap<Long, Long> own = starts.get(host);
        if (own != null) {
            own.merge(own.lastKey(), atNanos, Math::min);
        }
    }

    private void down(long atNanos, String host, String text) {
        startEnds(atNanos, host);
        if (!open.containsKey(host + " process")) {
            Optional.ofNullable(starts.get(host))
                    .ifPresent(own -> own.computeIfPresent(
                            own.lastKey(),
                            (launched, up) -> atNanos - up < UP_NANOS_MIN ? atNanos : up));
            end(atNanos, host + " ");
        }
        begin(atNanos, host, "process", Kind.PROCESS_DOWN, text);
        processEnds.computeIfAbsent(host, first -> new TreeSet<>()).add(atNanos);
        snapshots.processEnded(atNanos, host);
    }

    private void begin(long atNanos, String host, String topic, Kind kind, String text) {
        open.putIfAbsent(
                host + " " + topic, new Trouble(kind, host, text, atNanos, Long.MAX_VALUE));
    }

    /** A virtual cluster's SQL server is missing from then on. */
    private void miss(long atNanos, String host, String name, Kind kind, String text) {
        open.putIfAbsent(
                host + " server " + name + " " + kind,
                new Trouble(
                        kind,
                        host,
                        text + name,
                        atNanos,
                        Long.MAX_VALUE,
                        SimClusters.beside(host, name)));
    }

    /** Ends all that is open under a key that begins so. */
    private void end(long atNanos, String key) {
        Map<String, Trouble> over = open.subMap(key, key + Character.MAX_VALUE);
        over.values().forEach(trouble -> past.add(trouble.until(atNanos)));
        over.clear();
    }

    /** Whether a load's clients can feel it: not the SQL servers of other virtual clusters. */
    boolean concerns(String load, Trouble trouble) {
        return !trouble.isOfServer() || trouble.server().equals(addresses.get(load));
    }

    /** The first end of a machine's process from one instant on and before another. */
    public Optional<Long> processEnd(String host, long fromNanos, long untilNanos) {
        return Optional.ofNullable(processEnds.get(host))
                .map(ends -> ends.ceiling(fromNanos))
                .filter(at -> at < untilNanos);
    }

    /** Whether a machine refused a timestamp within a stretch, or had one refused. */
    boolean hasClockRefusal(String host, long from, long until) {
        Long first = refusals.getOrDefault(host, new TreeSet<>()).ceiling(from);
        return first != null && first <= until;
    }

    /** Whether a SQL server that stopped on a machine at an instant did so amid a drain. */
    boolean wasDrained(String host, long atNanos) {
        return drainedServers.contains(host + " " + atNanos);
    }

    Snapshots snapshots() {
        return snapshots;
    }

    /** Over what a machine's process ended itself at an instant, if it did: its clock or disk. */
    Optional<Kind> endedOver(String host, long atNanos) {
        return Optional.ofNullable(ended.get(host + " " + atNanos)).map(Ending::kind);
    }

    /** The store over whose damage a machine's process ended itself at an instant, if it did. */
    Optional<String> damageFound(String host, long atNanos) {
        return Optional.ofNullable(ended.get(host + " " + atNanos)).flatMap(Ending::damaged);
    }

    /**
     * A lease was handed on.
     *
     * @param appliedNanos when its holder learnt that; it serves nothing from its proposal on
     */
    record HandOver(String target, long appliedNanos) {}

    /** To which node a machine first handed the lease of a range within a stretch, if it did. */
    Optional<HandOver> handOver(String host, String rangeId, long from, long until) {
        for (Told each : told) {
            if (each.change() instanceof KvServerChange.LeaseTransferred lease
                    && each.host().equals(host)
                    && SimClusters.beside(host, lease.range()).equals(rangeId)
                    && from <= each.atNanos()
                    && each.atNanos() <= until) {
                return Optional.of(
                        new HandOver(SimClusters.beside(host, lease.to()), each.atNanos()));
            }
        }
        return Optional.empty();
    }

    /** What was wrong with a machine's processes at some time of a stretch. */
    List<Trouble> conditions(String host, long from, long until) {
        List<Trouble> all = new ArrayList<>(past);
        all.addAll(open.values());
        all.removeIf(
                condition -> !condition.host().equals(host) || !condition.touches(from, until));
        return all;
    }

    /**
     * The times within a stretch in which a machine had no process, whatever its SQL servers did.
     */
    List<Trouble> withoutProcess(String host, long from, long until) {
        List<Trouble> all = conditions(host, from, until);
        all.removeIf(condition -> condition.kind() != Kind.PROCESS_DOWN || condition.isOfServer());
        return all;
    }

    /** Why a machine had no process at an instant, if it had none. */
    Optional<Trouble> down(String host, long atNanos) {
        return withoutProcess(host, atNanos, atNanos).stream().findFirst();
    }

    /**
     * As {@link #withoutProcess}, for a replica that the machine has had since an instant: it is
     * away while the next process starts, too, and after a wipe for good, whoever starts there.
     */
    List<Trouble> withoutReplica(String host, long placedNanos, long from, long until) {
        Long wiped = wipes.getOrDefault(host, new TreeSet<>()).ceiling(placedNanos);
        if (wiped == null || wiped > until) {
            return untilStarted(host, from, until).toList();
        }
        return untilStarted(host, Math.min(from, wiped), wiped)
                .map(down -> down.untilNanos() > wiped ? down.until(Long.MAX_VALUE) : down)
                .toList();
    }

    /** Why a replica that a machine has had since an instant is gone by another, if it is wiped. */
    Optional<Trouble> wiped(String host, long placedNanos, long byNanos) {
        return Optional.ofNullable(wipes.getOrDefault(host, new TreeSet<>()).ceiling(placedNanos))
                .filter(at -> at <= byNanos)
                .flatMap(at -> withoutReplica(host, placedNanos, byNanos, byNanos).stream()
                        .findFirst());
    }

    /** As {@link #withoutProcess}, and while the next process starts. */
    Stream<Trouble> untilStarted(String host, long from, long until) {
        TreeMap<Long, Long> own = starts.getOrDefault(host, new TreeMap<>());
        return withoutProcess(host, Long.MIN_VALUE, until).stream()
                .map(down -> down.until(own.getOrDefault(down.untilNanos(), down.untilNanos())))
                .filter(down -> down.touches(from, until));
    }

    /** Whether replicas of a machine waited for its start at some time of a stretch. */
    boolean wasStarting(String host, long from, long until) {
        // Behind a wipe it is another node that starts.
        Long wiped = wipes.getOrDefault(host, new TreeSet<>()).floor(until);
        TreeMap<Long, Long> own = starts.getOrDefault(host, new TreeMap<>());
        Long anew = wiped == null ? null : own.ceilingKey(wiped);
        return own.headMap(until).entrySet().stream()
                .anyMatch(start -> !start.getKey().equals(anew) && start.getValue() > from);
    }

    /** The node that the load balancer marked down last for a load's clients, by an instant. */
    Optional<String> lastMarkedDown(String load, long byNanos) {
        return marks.stream()
                .filter(mark -> mark.virtualCluster().equals(addressOf(load)))
                .filter(mark -> !mark.isUp() && mark.atNanos() <= byNanos)
                .reduce((earlier, later) -> later)
                .map(Marked::node);
    }

    /** The earliest of a kind. */
    Optional<Trouble> condition(String host, long from, long until, Kind kind) {
        return conditions(host, from, until).stream()
                .filter(condition -> condition.kind() == kind)
                .min(Comparator.comparingLong(Trouble::fromNanos));
    }

    /**
     * When the load balancer had every node marked down for the virtual cluster of a load. It holds
     * all to be up until it has checked them.
     */
    List<Trouble> withoutBackend(String load, List<String> nodes) {
        String address = addressOf(load);
        TreeSet<String> up = new TreeSet<>(nodes);
        up.removeIf(node -> !SimClusters.nameIn(node).equals(SimClusters.nameIn(address)));
        List<Trouble> without = new ArrayList<>();
        long since = Long.MAX_VALUE;
        for (Marked mark : marks) {
            if (!mark.virtualCluster().equals(address)) {
                continue;
            }
            if (mark.isUp()) {
                if (up.isEmpty()) {
                    without.add(marked(address, since, mark.atNanos()));
                }
                up.add(mark.node());
            } else if (up.remove(mark.node()) && up.isEmpty()) {
                since = mark.atNanos();
            }
        }
        if (up.isEmpty() && since != Long.MAX_VALUE) {
            without.add(marked(address, since, Long.MAX_VALUE));
        }
        return without;
    }

    private static Trouble marked(String address, long from, long until) {
        return new Trouble(
                Kind.SESSION,
                "lb",
                "had marked every node of " + address + " as down",
                from,
                until);
    }

    /** Until when a host said last, by an instant, that it keeps up its support of a peer. */
    Optional<Long> supportKeptUntil(String host, String peer, long byNanos) {
        Optional<Long> until = Optional.empty();
        for (Told each : told) {
            if (each.change() instanceof KvServerChange.SupportKept kept
                    && each.host().equals(host)
                    && each.atNanos() <= byNanos
                    && SimClusters.beside(host, kept.peer()).equals(peer)) {
                until = Optional.of(each.atNanos() + kept.leftNanos());
            }
        }
        return until;
    }

    /** When, within a stretch, such a change was told last, and by which host. */
    Optional<Long> last(long from, long until, BiPredicate<String, KvServerChange> wanted) {
        Optional<Long> last = Optional.empty();
        for (Told each : told) {
            if (each.atNanos() >= from
                    && each.atNanos() <= until
                    && wanted.test(each.host(), each.change())) {
                last = Optional.of(each.atNanos());
            }
        }
        return last;
    }

    /** What the clients of a load ask the load balancer for. */
    String addressOf(String load) {
        return addresses.getOrDefault(load, "");
    }
}
