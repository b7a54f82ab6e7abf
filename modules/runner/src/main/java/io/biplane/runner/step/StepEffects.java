package io.biplane.runner.step;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.runner.api.StepOutcome;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.ActorName;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.ApplicationFault;
import io.biplane.scenario.timeline.ClientFault;
import io.biplane.scenario.timeline.CommitFault;
import io.biplane.scenario.timeline.InstanceFault;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.MarkVerb;
import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.scenario.timeline.ObjectStoreOutage;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.RangeRef;
import io.biplane.scenario.timeline.Remedy;
import io.biplane.scenario.timeline.StreamVerb;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.cluster.PlacedRange;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.kafka.Kafka;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Says what a verb would do nothing to, as the clusters are now. */
public final class StepEffects {
    private final SimClusters clusters;
    private final List<LoadSpec> loads;
    private final boolean hasStreams;
    private final Function<RangeRef, Optional<PlacedRange>> ranges;

    /**
     * Over all clusters of a simulation.
     *
     * @param ranges finds the range a reference means
     */
    public StepEffects(
            SimClusters clusters,
            Scenario scenario,
            Function<RangeRef, Optional<PlacedRange>> ranges) {
        this.clusters = clusters;
        this.loads = scenario.loads();
        this.hasStreams = !scenario.streams().isEmpty();
        this.ranges = ranges;
    }

    /** Why the verb does nothing to a node now; empty when it does something. */
    public Optional<String> idle(Verb verb, SimNode node) {
        return idle(verb, node, SimNode::isRunning);
    }

    private Optional<String> idle(Verb verb, SimNode node, Predicate<SimNode> runs) {
        String name = node.name();
        return switch (verb) {
            case AdminVerb.TransferLease transfer ->
                idle(transfer.range(), node, SimCluster::leaseholder, "the lease");
            case AdminVerb.TransferLeadership transfer ->
                idle(transfer.range(), node, SimCluster::leader, "leadership");
            case MachineFault.StallActor stall
            when stall.actor() instanceof ActorName.Replica replica ->
                withoutReplica(replica.range(), node).or(() -> withoutProcess(node, runs));
            case Remedy.Resume _ -> when(!node.host().cpu().isPaused(), name + " is not paused");
            case ProcessVerb.Drain drain
            when !drain.shutdown() && node.isDrained() -> Optional.of(name + " is drained already");
            case MachineFault.LoseCores _
            when node.host().cpu().cores() == 1 -> Optional.of(name + " has one core, which stays");
            case ProcessVerb.UpgradeBinary upgrade -> withBinary(upgrade.version(), node);
            case ProcessVerb.Rollback rollback -> withBinary(rollback.version(), node);
            case ProcessVerb.AddNode _ -> when(node.isRunning(), name + " runs already");
            case AdminVerb.Decommission leave -> withoutMember(leave, node);
            // A node without a process can still lose its power, with what was not synced.
            case ProcessVerb.Wipe _, ProcessVerb.PowerOff _
            when !clusters.nodes().contains(node) -> Optional.of(name + " has no node");
            case ProcessVerb.PowerOff _ ->
                when(!node.host().isPowered(), name + " is switched off already");
            case ProcessVerb.Wipe _ -> Optional.empty();
            // It is kept down.
            case ProcessVerb.Kill _ when node.endedItself().isPresent() -> Optional.empty();
            case ProcessVerb _,
                    MachineFault _,
                    NetworkFault _,
                    ClientFault _,
                    CommitFault _,
                    ObjectStoreOutage _,
                    ApplicationFault _,
                    InstanceFault _ ->
                verb.facts().fault() ? withoutProcess(node, runs) : Optional.empty();
            case AdminVerb _, StreamVerb _, Remedy _, MarkVerb _ -> Optional.empty();
        };
    }

    private static Optional<String> withoutMember(AdminVerb.Decommission leave, SimNode node) {
        if (!leave.isOfWiped() && !node.location().isMember()) {
            return Optional.of(node.name() + " is decommissioned already");
        }
        String wiped = node.wipedNodes().isEmpty()
                ? " has lost no node to a wipe"
                : " has lost no node to a wipe that is still a member";
        return when(
                leaving(leave, node).isEmpty(),
                node.name() + (leave.isOfWiped() ? wiped : " has no node"));
    }

    /** One that drains may be about to get another binary. */
    private static Optional<String> withBinary(ClusterVersion version, SimNode node) {
        return when(
                node.isRunning() && !node.isAskedToDrain() && node.binary().equals(version),
                node.name() + " has " + version + " already");
    }

    private static Optional<String> withoutProcess(SimNode node, Predicate<SimNode> runs) {
        return when(!runs.test(node), node.name() + " does not run");
    }

    private Optional<String> withoutReplica(RangeRef reference, SimNode node) {
        return ranges.apply(reference)
                .filter(range -> node.id().filter(range.descriptor()::isOn).isEmpty())
                .map(range -> reference + " has no replica on " + node.name());
    }

    private Optional<String> idle(
            RangeRef reference,
            SimNode node,
            BiFunction<SimCluster, RangeId, Optional<NodeId>> holders,
            String what) {
        Optional<PlacedRange> range = ranges.apply(reference);
        if (range.isEmpty()) {
            return Optional.empty();
        }
        Optional<NodeId> holder =
                holders.apply(range.get().cluster(), range.get().id());
        return withoutReplica(reference, node)
                .or(() -> when(holder.isEmpty(), "nobody has " + what + " of " + reference))
                // Who had it last is known for its holder until another takes it.
                .or(() -> when(
                        holder.equals(node.id()),
                        withoutProcess(node, SimNode::isRunning)
                                .orElse(node.name() + " has " + what + " already")));
    }

    /** The nodes that a decommission means on a machine. */
    public static List<NodeId> leaving(AdminVerb.Decommission verb, SimNode machine) {
        return verb.isOfWiped()
                ? machine.wipedNodes().stream()
                        .filter(node -> !machine.location().hasLeft(node))
                        .toList()
                : machine.id().stream().toList();
    }

    /** Why so many nodes, the first on {@code from}, cannot move to a machine. */
    public static Optional<String> obstacleToMoving(
            int nodeCount, SimNode from, SimNode to, SimClusters clusters) {
        List<SimNode> taken = clusters.nodes();
        if (nodeCount > 1) {
            return Optional.of("one machine takes one node, not " + nodeCount);
        }
        if (taken.contains(to)) {
            return Optional.of(to.name() + " has a node already");
        }
        return when(!taken.contains(from), from.name() + " has no node");
    }

    private static Optional<String> when(boolean holds, String why) {
        return holds ? Optional.of(why) : Optional.empty();
    }

    /**
     * What keeps a verb from doing as it is written.
     *
     * @param ending whether it does something all the same
     */
    public record Miss(StepOutcome.Ending ending, String why) {}

    /**
     * Why a verb does nothing to some of its nodes now. Of nodes that a role or a group names, only
     * when none of a side is left: who says {@code all_nodes} means those there are.
     *
     * @param sides the machines that the verb's sides came down to, of nodes and of clients
     * @param runs which nodes count as running
     */
    public List<Miss> misses(Verb verb, List<List<String>> sides, Predicate<SimNode> runs) {
        List<List<String>> names = withoutClients(sides);
        List<String> reasons = new ArrayList<>();
        verb.weakness().ifPresent(reasons::add);
        if (verb instanceof NetworkFault links && links.isOnAllLinks()) {
            return missesOfAllLinks(reasons, names.get(0), runs);
        }
        if (names.size() > 1 && names.stream().allMatch(List::isEmpty)) {
            reasons.add("no side has a node, and clients talk to nodes alone");
        } else if (areIndependent()
                && names.stream().filter(side -> !side.isEmpty()).count() == 1) {
            reasons.addAll(strangers(sides, names));
        } else if (areIndependent()
                && !verb.namesKafka()
                && sides.size() > 1
                && areStrangers(sides)) {
            reasons.add("its sides lie in different clusters, which send each other nothing");
        }
        Set<String> seen = new LinkedHashSet<>();
        List<String> spared = new ArrayList<>();
        boolean areApart = areTwoLeft(verb, sides, runs);
        for (int i = 0; i < names.size(); i++) {
            List<String> own = new ArrayList<>();
            int idleCount = 0;
            for (String name : names.get(i)) {
                if (!seen.add(name)) {
                    // It is still cut from all others that are named and run.
                    boolean isCut = hasOther(name, verb, sides, runs);
                    boolean areDown = !isCut && hasOther(name, verb, sides, node -> true);
                    (isCut ? spared : reasons)
                            .add(name + " stands on both sides"
                                    + (areDown ? ", and the others do not run" : ""));
                }
                Optional<String> why = idle(verb, clusters.node(name), runs);
                idleCount += why.isPresent() ? 1 : 0;
                // A roll may name the node that has gone first.
                if (!(verb instanceof NetworkFault)
                        && verb.effect() != VerbFacts.Effect.REPLACES
                        && isNamed(name, verb.sides().get(i))) {
                    why.ifPresent(own::add);
                }
            }
            if (idleCount == names.get(i).size()) {
                List<String> told = areApart ? spared : reasons;
                names.get(i)
                        .forEach(
                                name -> idle(verb, clusters.node(name), runs).ifPresent(told::add));
            } else {
                spared.addAll(own);
            }
        }
        return Stream.concat(
                        reasons.stream().map(why -> new Miss(StepOutcome.Ending.NO_EFFECT, why)),
                        spared.stream().map(why -> new Miss(StepOutcome.Ending.IN_PART, why)))
                .toList();
    }

    private List<Miss> missesOfAllLinks(
            List<String> known, List<String> nodes, Predicate<SimNode> runs) {
        // A spare of theirs that joins meanwhile is on those links, too.
        List<SimCluster> meant = nodes.stream().map(clusters::of).toList();
        List<List<String>> running = clusters.machines().stream()
                .filter(machine -> meant.contains(clusters.of(machine.name())))
                .filter(runs)
                .map(machine -> List.of(machine.name()))
                .toList();
        return Stream.concat(
                        known.stream(),
                        when(areStrangers(running), "no two nodes of a cluster run").stream())
                .map(why -> new Miss(StepOutcome.Ending.NO_EFFECT, why))
                .toList();
    }

    /** Whether the sides have clients, or another node that the verb does something to. */
    private boolean hasOther(
            String name, Verb verb, List<List<String>> sides, Predicate<SimNode> runs) {
        List<List<String>> nodes = withoutClients(sides);
        return !nodes.equals(sides)
                || nodes.stream()
                        .flatMap(List::stream)
                        .anyMatch(other -> !other.equals(name)
                                && idle(verb, clusters.node(other), runs).isEmpty());
    }

    /**
     * Of a partition into three two sides that are left are still apart; so are nodes and clients.
     */
    private boolean areTwoLeft(Verb verb, List<List<String>> sides, Predicate<SimNode> runs) {
        List<List<String>> nodes = withoutClients(sides);
        IntPredicate hasNode = side -> nodes.get(side).stream()
                .anyMatch(name -> idle(verb, clusters.node(name), runs).isEmpty());
        IntPredicate hasClients =
                side -> nodes.get(side).size() < sides.get(side).size()
                        || !loads.isEmpty()
                                && verb instanceof NetworkFault.Partition partition
                                && partition.clientsSide().equals(OptionalInt.of(side));
        return IntStream.range(0, sides.size()).anyMatch(hasNode)
                && IntStream.range(0, sides.size())
                                .filter(hasNode.or(hasClients))
                                .count()
                        >= 2;
    }

    /** Whether a node runs now, or has been started since; to be asked later. */
    public Predicate<SimNode> runsFromNowOn() {
        Set<String> ran = new TreeSet<>();
        clusters.machines().forEach(node -> node.whenRunning(() -> ran.add(node.name())));
        return node -> ran.contains(node.name());
    }

    /** The nodes of each side. */
    public List<List<String>> withoutClients(List<List<String>> sides) {
        return sides.stream()
                .map(side -> side.stream()
                        .filter(host -> loadOn(host, loads).isEmpty() && !host.equals(Kafka.HOST))
                        .toList())
                .toList();
    }

    /**
     * The cluster that a machine is part of, or that the clients on it talk to; for Kafka, the
     * first.
     */
    public static SimCluster clusterOf(String host, List<LoadSpec> loads, SimClusters clusters) {
        return host.equals(Kafka.HOST)
                ? clusters.all().getFirst()
                : clusters.of(loadOn(host, loads).map(LoadSpec::virtualCluster).orElse(host));
    }

    private static Optional<LoadSpec> loadOn(String host, List<LoadSpec> loads) {
        return loads.stream()
                .filter(load -> Loads.hostsOf(load.name(), load.regions()).contains(host))
                .findFirst();
    }

    /** Where one side has all the nodes: what is said if no other has clients of their cluster. */
    private List<String> strangers(List<List<String>> sides, List<List<String>> nodes) {
        List<SimCluster> faced =
                nodes.stream().flatMap(List::stream).map(clusters::of).toList();
        List<LoadSpec> facing = IntStream.range(0, sides.size())
                .filter(side -> nodes.get(side).isEmpty())
                .boxed()
                .flatMap(side -> sides.get(side).stream())
                .flatMap(host -> loadOn(host, loads).stream())
                .toList();
        return facing.stream().anyMatch(load -> faced.contains(clusters.of(load.virtualCluster())))
                ? List.of()
                : facing.stream()
                        .map(load -> "the clients of " + load.name() + " talk to another cluster")
                        .toList();
    }

    /** With replication, messages cross between clusters, and a failover moves clients. */
    private boolean areIndependent() {
        return !hasStreams && !clusters.isolation().hasSeenReplication();
    }

    /** Whether no cluster has nodes or clients on two sides. */
    private boolean areStrangers(List<List<String>> sides) {
        List<SimCluster> all = sides.stream()
                .flatMap(side -> side.stream()
                        .map(host -> clusterOf(host, loads, clusters))
                        .distinct())
                .toList();
        return all.stream().distinct().count() == all.size();
    }

    /** Whether a side names a node itself, and not by a role or a group. */
    public static boolean isNamed(String node, List<Target> written) {
        return written.stream()
                .anyMatch(target ->
                        target instanceof Target.Named named && named.node().equals(node));
    }
}
