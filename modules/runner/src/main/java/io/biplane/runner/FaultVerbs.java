package io.biplane.runner;

import io.biplane.base.id.NodeId;
import io.biplane.base.random.Latency;
import io.biplane.kernel.disk.Damage;
import io.biplane.kernel.disk.SimDisk;
import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.network.Network;
import io.biplane.kvserver.store.Store;
import io.biplane.runner.VerbExecutor.Firing;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.step.CutLinks;
import io.biplane.runner.step.LastCore;
import io.biplane.runner.step.StepEffects;
import io.biplane.scenario.timeline.ActorName;
import io.biplane.scenario.timeline.ApplicationFault;
import io.biplane.scenario.timeline.ClientFault;
import io.biplane.scenario.timeline.CommitFault;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.RangeRef;
import io.biplane.scenario.timeline.Target;
import io.biplane.testbed.cluster.Location;
import io.biplane.testbed.cluster.NodeVolume;
import io.biplane.testbed.cluster.PlacedRange;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.fault.Fault;
import io.biplane.testbed.fault.Faults;
import io.biplane.testbed.strike.Strike;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Faults of network, disk, CPU, clock and SQL servers: translates each verb into a fault, and
 * leaves its end to {@link LastingFaults}.
 */
final class FaultVerbs {
    /**
     * What lost syncs left is kept by the next real one: that of a liveness heartbeat at the
     * latest.
     */
    private static final long NEXT_SYNC_NANOS = 5_000_000_000L;

    private final Faults faults;
    private final LastingFaults lasting;
    /** Finds the range that a reference means. */
    private final Function<RangeRef, Optional<PlacedRange>> ranges;

    private final World world;
    private final CutLinks cuts;

    FaultVerbs(
            Faults faults,
            LastingFaults lasting,
            Function<RangeRef, Optional<PlacedRange>> ranges,
            World world) {
        this.faults = faults;
        this.lasting = lasting;
        this.ranges = ranges;
        this.world = world;
        this.cuts = new CutLinks(
                world.clusters(), world.loads()::hostsOf, world.simulation()::nowNanos);
    }

    void begin(NetworkFault verb, Firing firing) {
        List<List<String>> sides = firing.machines(world);
        switch (verb) {
            case NetworkFault.Partition _ -> onLinks(firing, of(firing).partition(sides));
            case NetworkFault.OneWay _ ->
                onLinks(firing, of(firing).oneWay(sides.get(0), sides.get(1)));
            case NetworkFault.Isolate _ -> onLinks(firing, of(firing).isolate(sides.get(0)));
            case NetworkFault.HoldPackets _ ->
                onLinks(firing, of(firing).holdPackets(sides.get(0), sides.get(1)));
            case NetworkFault.SlowNetwork slow -> slowNetwork(slow, sides, firing);
            case NetworkFault.DropConnections _ -> dropConnections(firing);
            case NetworkFault.PartitionRing ring -> partitionRing(ring, firing);
        }
    }

    void begin(MachineFault verb, Firing firing) {
        switch (verb) {
            case MachineFault.Pause _ -> onMachines(new HostFault.Pause(), firing);
            case MachineFault.StallActor stall -> stallActor(stall, firing);
            case MachineFault.SlowCpu slow ->
                onMachines(new HostFault.SlowCpu(slow.factor()), firing);
            case MachineFault.LoseCores lost -> loseCores(lost, firing);
            case MachineFault.HeapPressure pressure -> pressHeap(pressure, firing);
            case MachineFault.SlowDisk slow -> slowDisk(slow, firing);
            case MachineFault.DiskStall _ -> onDisks(new HostFault.DiskStall(), firing);
            case MachineFault.DiskFull _ -> {
                awaits(SimDisk.Refusal.NO_ROOM, "no write was refused on ", firing);
                onDisks(new HostFault.SmallDisk(0), firing);
            }
            case MachineFault.SyncError _ -> {
                awaits(SimDisk.Refusal.FAILED_SYNC, "no sync failed on ", firing);
                onDisks(new HostFault.FailingSyncs(), firing);
            }
            case MachineFault.LostSync _ -> loseSyncs(firing);
            case MachineFault.TornTail _ ->
                lasting.awaitsPowerLoss(firing, on(new HostFault.TornTails(), firing), 0);
            case MachineFault.DamageDisk damage -> damageDisk(damage, firing);
            case MachineFault.ClockJump jump ->
                onClocks(new HostFault.ClockOffset(jump.byNanos()), firing);
            case MachineFault.ClockSkew skew ->
                onClocks(new HostFault.ClockDrift(skew.driftPpm()), firing);
        }
    }

    void begin(ClientFault verb, Firing firing) {
        switch (verb) {
            case ClientFault.PauseClients pause -> pauseClients(pause, firing);
            case ClientFault.ConnectionStorm storm -> reconnectAll(storm, firing);
        }
    }

    void begin(CommitFault verb, Firing firing) {
        Strike strike = switch (verb) {
            case CommitFault.LoseReply _ -> Strike.LOSE_COMMIT_REPLY;
            case CommitFault.DropBefore _ -> Strike.DROP_BEFORE_COMMIT;
            case CommitFault.Fail _ -> Strike.FAIL_COMMIT;
            case CommitFault.FailFirstWrite _ -> Strike.FAIL_FIRST_WRITE;
            case CommitFault.AmbiguousCommit _ -> Strike.AMBIGUOUS_COMMIT;
            case CommitFault.AmbiguousRollback _ -> Strike.AMBIGUOUS_ROLLBACK;
        };
        CommitFault.Aim aim = verb.aim();
        List<String> struck = new ArrayList<>();
        lasting.atItsEnd(firing, () -> {
            if (struck.isEmpty()) {
                firing.missed(
                        StepOutcome.Ending.NO_EFFECT,
                        "no client" + aim.load().map(load -> " of " + load).orElse("")
                                + (strike == Strike.FAIL_FIRST_WRITE
                                        ? " began an explicit transaction with a write"
                                        : " committed a write")
                                + aim.table()
                                        .map(table -> " to '" + table + "'")
                                        .orElse("")
                                + " while it waited");
            } else {
                firing.progress()
                        .note(firing.demand() + " struck "
                                + (struck.size() == 1
                                        ? struck.getFirst()
                                        : struck.size() + " transactions")
                                + ": " + strike.summary());
            }
        });
        lasting.began(
                firing,
                faults.strike(
                        strike,
                        world.loads().taps(aim.load()),
                        aim.table(),
                        firing.step().forNanos().isPresent(),
                        struck::add));
    }

    /** Faults that draw what the firing's step is named for. */
    private Faults of(Firing firing) {
        return faults.of(firing.step().id());
    }

    private void slowNetwork(
            NetworkFault.SlowNetwork slow, List<List<String>> sides, Firing firing) {
        Fault fault =
                of(firing).slowNetwork(sides.get(0), sides.get(1), Translation.impairment(slow));
        lasting.atItsEnd(firing, () -> {
            if (fault.copyCount() > 0) {
                firing.progress()
                        .note(firing.demand() + ": packets sent twice: " + fault.copyCount());
            }
        });
        judgeCuts(firing, fault);
        beganByChance(firing, fault, unmet(slow));
    }

    private void onLinks(Firing firing, Fault fault) {
        judgeCuts(firing, fault);
        lasting.began(firing, fault);
    }

    /** Nobody feels a fault that comes and goes while its links are cut. */
    private void judgeCuts(Firing firing, Fault fault) {
        NetworkFault verb = (NetworkFault) firing.step().verb();
        CutLinks.Watched watched = cuts.watch(firing.step().id(), fault, verb.cutsItsLinks());
        lasting.atItsEnd(firing, () -> {
            List<String> steps = watched.hiddenBy();
            if (!steps.isEmpty()) {
                firing.missed(
                        StepOutcome.Ending.NO_EFFECT,
                        "its links were cut all the time, by step " + String.join(" and ", steps));
            }
        });
    }

    /** What a step may have waited for in vain. */
    private static String unmet(NetworkFault.SlowNetwork slow) {
        if (slow.burstNanos() > 0) {
            return "no burst came: give it more time, more 'loss' or a shorter 'burst'";
        }
        return slow.noise().reorders() || slow.noise().corruptFraction() > 0
                ? "no packet was reordered or damaged: give it more time or a greater share"
                : "no copy took room on a narrow link, and TCP drops them: give it a 'bandwidth'";
    }

    /** @param otherwise what is said if it has not acted by its end */
    private void beganByChance(Firing firing, Fault fault, String otherwise) {
        lasting.atItsEnd(firing, () -> {
            if (!fault.hasActed()) {
                firing.missed(StepOutcome.Ending.NO_EFFECT, otherwise);
            }
        });
        lasting.began(firing, fault);
    }

    private void dropConnections(Firing firing) {
        List<String> one = firing.sides().get(0);
        List<String> other = firing.sides().get(1);
        if (!connects(one, other) && !connects(other, one)) {
            firing.missed(StepOutcome.Ending.NO_EFFECT, "its sides had no connection");
        }
        of(firing).dropConnections(one, other);
        firing.progress().complete();
    }

    /** Nodes are connected to all others; clients to their gateways alone. */
    private boolean connects(List<String> from, List<String> to) {
        List<String> nodes =
                world.clusters().machines().stream().map(SimNode::name).toList();
        return from.stream()
                .anyMatch(host -> nodes.contains(host)
                        ? to.stream()
                                .filter(nodes::contains)
                                .anyMatch(peer -> !hasGivenUp(host, peer))
                        : world.loads().isConnected(host, to));
    }

    /** Whether a node has ended its connection over a cut that lasts, and can make no other. */
    private boolean hasGivenUp(String node, String peer) {
        Network network = world.simulation().network();
        return (cuts.isCut(node, peer) || cuts.isCut(peer, node))
                && !network.endpoint(node).isConnectedTo(network.endpoint(peer));
    }

    private void partitionRing(NetworkFault.PartitionRing verb, Firing firing) {
        // A majority is one of a cluster, so each has its own ring.
        List<List<String>> rings = world.clusters().all().stream()
                .map(cluster -> firing.nodes().stream()
                        .filter(node -> world.clusters().of(node) == cluster)
                        .toList())
                .filter(ring -> ring.size() >= NetworkFault.PartitionRing.NODES_MIN)
                .toList();
        if (rings.isEmpty()) {
            firing.missed(
                    StepOutcome.Ending.NO_EFFECT,
                    "a ring takes " + NetworkFault.PartitionRing.NODES_MIN + " nodes"
                            + (world.clusters().all().size() > 1 ? " of one cluster" : "")
                            + ": of fewer each is a neighbour");
            firing.progress().complete();
            return;
        }
        verb.sides().get(0).stream()
                .filter(target -> target instanceof Target.Named named
                        && rings.stream().noneMatch(ring -> ring.contains(named.node())))
                .forEach(target -> firing.missed(
                        StepOutcome.Ending.IN_PART,
                        target + " is in no ring: too few nodes of its cluster are named"));
        onLinks(firing, of(firing).partitionRings(rings));
    }

    private void pressHeap(MachineFault.HeapPressure verb, Firing firing) {
        beganByChance(
                firing,
                of(firing).pressHeap(firing.nodes(), verb.pause(), verb.interval(), verb.factor()),
                "its 'factor' is 1, and no collection stopped a process");
    }

    private void stallActor(MachineFault.StallActor verb, Firing firing) {
        Optional<String> path = path(verb.actor(), firing);
        List<String> stuck = firing.nodes().stream()
                .filter(node -> path.isPresent() && faults.hasActor(node, path.get()))
                .toList();
        // Who says all_nodes means those that have it.
        List<String> spared = firing.nodes().stream()
                .filter(node -> !stuck.contains(node))
                .filter(node -> stuck.isEmpty()
                        || StepEffects.isNamed(node, verb.sides().get(0)))
                .toList();
        if (!spared.isEmpty()) {
            firing.missed(
                    stuck.isEmpty() ? StepOutcome.Ending.NO_EFFECT : StepOutcome.Ending.IN_PART,
                    "no actor " + verb.actor() + " was on " + String.join(", ", spared));
        }
        if (stuck.isEmpty()) {
            firing.progress().complete();
        } else {
            lasting.began(firing, of(firing).stallActor(stuck, path.get()));
        }
    }

    private Optional<String> path(ActorName actor, Firing firing) {
        if (actor instanceof ActorName.Path named) {
            // Without virtualization the system's server does the work of all.
            boolean isShared = firing.nodes().stream()
                    .noneMatch(node -> world.clusters().of(node).config().virtualized());
            return Optional.of("/user/"
                    + (isShared
                            ? named.path().replaceFirst("^(virtual-clusters/)[^/]+", "$1system")
                            : named.path()));
        }
        return ranges.apply(((ActorName.Replica) actor).range())
                .map(range -> "/user/store/" + Store.replicaName(range.id()));
    }

    private void slowDisk(MachineFault.SlowDisk slow, Firing firing) {
        Latency own = world.scenario().environment().disk().sync();
        // One exponential draw in 22,000 is over ten times the mean.
        long mostNanos = slow.sync() instanceof Latency.Exponential
                ? 10 * slow.sync().meanNanos()
                : slow.sync().mostNanos();
        if (slow.sync().meanNanos() <= own.meanNanos() && mostNanos <= own.mostNanos()) {
            firing.nodes()
                    .forEach(node -> firing.missed(
                            StepOutcome.Ending.NO_EFFECT,
                            "the disk of " + node + " is no slower for it on average"));
        }
        onDisks(new HostFault.SlowDisk(slow.sync()), firing);
    }

    /**
     * A step has no effect unless one of its disks refuses; a node that never ran is told apart.
     */
    private void awaits(SimDisk.Refusal refusal, String otherwise, Firing firing) {
        Set<String> ran = new TreeSet<>();
        Set<String> met = new TreeSet<>();
        for (String name : firing.nodes()) {
            world.clusters().node(name).whenRunning(() -> ran.add(name));
            world.simulation().host(name).disk().whenNext(refusal, () -> met.add(name));
        }
        lasting.atItsEnd(firing, () -> {
            if (met.isEmpty()) {
                ran.forEach(name -> firing.missed(StepOutcome.Ending.NO_EFFECT, otherwise + name));
            }
        });
    }

    private void loseSyncs(Firing firing) {
        for (String name : firing.nodes()) {
            SimCluster cluster = world.clusters().of(name);
            cluster.node(name).id().ifPresent(cluster.invariants()::distrustDisk);
        }
        lasting.awaitsPowerLoss(firing, on(new HostFault.LostSyncs(), firing), NEXT_SYNC_NANOS);
    }

    private void damageDisk(MachineFault.DamageDisk verb, Firing firing) {
        NodeVolume where = Translation.volume(verb);
        Damage damage = switch (verb.damage()) {
            case BIT_ROT -> Damage.BIT_ROT;
            case MISDIRECTED_WRITE -> Damage.MISDIRECTED_WRITE;
            case STALE_READ -> Damage.STALE_READ;
        };
        List<String> spared = firing.nodes().stream()
                .filter(node -> !of(firing).damageDisk(node, where, damage))
                .toList();
        List<String> hit =
                firing.nodes().stream().filter(node -> !spared.contains(node)).toList();
        Consumer<String> unread = firing.sparing(hit.size());
        hit.forEach(node -> damaged(world.clusters().node(node), where, firing, unread));
        if (!spared.isEmpty()) {
            firing.missed(
                    hit.isEmpty() ? StepOutcome.Ending.NO_EFFECT : StepOutcome.Ending.IN_PART,
                    "no such record was on " + String.join(", ", spared));
        }
        firing.progress().complete();
    }

    /** Rows are read while a process runs; the other stores when one starts. */
    private void damaged(SimNode node, NodeVolume where, Firing firing, Consumer<String> unread) {
        Location disk = node.location();
        disk.damaged();
        if (where == NodeVolume.ROWS) {
            return;
        }
        int startsBefore = disk.damagedStartCount();
        Optional<NodeId> owner = node.id();
        lasting.atItsEnd(firing, () -> {
            boolean wasStarted = disk.damagedStartCount() > startsBefore;
            if (!wasStarted && !disk.machine().hasMetDamage()) {
                unread.accept(
                        node.name() + " was not started on that disk again, and has not read it");
            } else if (owner.equals(disk.machine().id()) && disk.machine().isReady()) {
                // Behind a wipe it is another node that runs.
                unread.accept(node.name() + " no longer needed that record when it was started");
            }
        });
    }

    private void loseCores(MachineFault.LoseCores lost, Firing firing) {
        List<LastCore> last = firing.nodes().stream()
                .map(node -> new LastCore(world.simulation(), node, lost.cores()))
                .toList();
        lasting.atItsEnd(firing, () -> {
            if (last.stream().allMatch(LastCore::wasAllThereWas)) {
                firing.nodes()
                        .forEach(node -> firing.missed(
                                StepOutcome.Ending.NO_EFFECT, node + " has one core, which stays"));
            }
        });
        onMachines(new HostFault.LostCores(lost.cores()), firing);
    }

    private void pauseClients(ClientFault.PauseClients verb, Firing firing) {
        boolean wasOver = world.loads().isOver(verb.load());
        lasting.atItsEnd(firing, () -> {
            if (wasOver || !world.loads().hasBegun(verb.load())) {
                firing.missed(
                        StepOutcome.Ending.NO_EFFECT,
                        "nothing of the load " + verb.load() + " was due");
            }
        });
        lasting.began(
                firing,
                of(firing).begin(new HostFault.Pause(), world.loads().hostsOf(verb.load())));
    }

    /** A server that is failing already, or whose process ends first, never takes the order. */
    void crashServers(ProcessVerb.CrashSqlServer crash, Firing firing) {
        String name = world.clusters().addressOf(crash.virtualCluster());
        String none = "no SQL server of " + crash.virtualCluster();
        List<SimNode> running = firing.nodes().stream()
                .map(world.clusters()::node)
                .filter(SimNode::isRunning)
                .toList();
        Map<String, BooleanSupplier> failed = new LinkedHashMap<>();
        running.forEach(node -> failed.put(node.name(), node.crashTenant(name)));
        if (running.stream().anyMatch(node -> node.hasSqlServer(name))) {
            lasting.atItsEnd(firing, () -> {
                boolean isInPart = failed.values().stream().anyMatch(BooleanSupplier::getAsBoolean);
                Consumer<String> spared = firing.sparing(failed.size());
                failed.forEach((node, hasFailed) -> {
                    if (!hasFailed.getAsBoolean()
                            && (!isInPart
                                    || StepEffects.isNamed(node, crash.sides().get(0)))) {
                        spared.accept(none + " on " + node + " took the order to fail");
                    }
                });
            });
        } else if (!running.isEmpty()) {
            firing.missed(
                    StepOutcome.Ending.NO_EFFECT,
                    none + " was on " + String.join(", ", firing.nodes()));
        }
        firing.progress().complete();
    }

    private void reconnectAll(ClientFault.ConnectionStorm verb, Firing firing) {
        if (!world.loads().hasSession(verb.load())) {
            firing.missed(
                    StepOutcome.Ending.NO_EFFECT, "no client of " + verb.load() + " had a session");
        } else {
            lasting.judgePauses(firing, world.loads().hostsOf(verb.load()));
        }
        world.loads().hostsOf(verb.load()).forEach(host -> world.traceFault(host, "clients.storm"));
        world.loads().load(verb.load()).reconnect();
        firing.progress().complete();
    }

    /** The test has injected it already. */
    static void recordApplicationFault(ApplicationFault verb, Firing firing) {
        if (!verb.hasStruck()) {
            firing.missed(StepOutcome.Ending.NO_EFFECT, verb.detail());
        }
        firing.progress().complete();
    }

    void failObjectStore(Firing firing) {
        beganByChance(
                firing,
                of(firing).objectStoreOutage(world.clusters().objectStore()),
                "no request went to the object store");
    }

    private void onDisks(HostFault fault, Firing firing) {
        lasting.disksSlow(firing, on(fault, firing));
    }

    private void onMachines(HostFault fault, Firing firing) {
        lasting.began(firing, on(fault, firing));
    }

    private void onClocks(HostFault fault, Firing firing) {
        lasting.clocksWrong(firing, on(fault, firing));
    }

    private Fault on(HostFault fault, Firing firing) {
        return of(firing).begin(fault, firing.nodes());
    }
}
