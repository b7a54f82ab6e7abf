package io.biplane.runner.budget;

import io.biplane.base.id.NodeId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kvserver.allocator.Allocator;
import io.biplane.kvserver.change.NodeState;
import io.biplane.kvserver.spanconfig.SpanConfigs;
import io.biplane.runner.step.StepEffects;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.FaultBudget;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts.Cost;
import io.biplane.scenario.timeline.VerbFacts.Trait;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.fault.Faults;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Says of a fault whether the cluster can bear it now, by where the replicas of each range are and
 * which nodes take part.
 */
public final class BudgetGuard {
    private final FaultBudget budget;
    private final WrongClocks clocks;
    private final SimClusters clusters;
    private final UnaryOperator<String> rangeNames;
    private final Supplier<List<String>> awaited;
    private final Predicate<String> isCollecting;

    /**
     * Over all clusters of a simulation, each of which has the whole budget.
     *
     * @param rangeNames what people call a range, by its id
     * @param awaited nodes whose turn in a step that has begun is still to come
     * @param isCollecting whether a machine stands still to collect garbage, by its name
     */
    public BudgetGuard(
            Scenario scenario,
            SimClusters clusters,
            UnaryOperator<String> rangeNames,
            Supplier<List<String>> awaited,
            Predicate<String> isCollecting) {
        this.awaited = awaited;
        this.isCollecting = isCollecting;
        this.budget = scenario.budget();
        this.clocks = new WrongClocks(scenario);
        this.clusters = clusters;
        this.rangeNames = rangeNames;
    }

    /**
     * Why a step has to wait; empty when it may begin.
     *
     * @param sides names of the nodes of each of its sides
     * @param atNanos since the run's zero
     */
    public Optional<String> objection(TimelineStep step, List<List<String>> sides, long atNanos) {
        Verb verb = step.verb();
        return budget.quietAt(atNanos)
                .filter(quiet -> verb.facts().fault()
                        || verb.cost() == Cost.NODES_IN_TURN && !isWrittenIn(quiet, step))
                .map(quiet -> "it is quiet until " + DurationText.print(quiet.untilNanos()))
                .or(() -> clusters.all().stream()
                        .flatMap(cluster -> objection(step, sides, atNanos, cluster).stream())
                        .findFirst());
    }

    /** Who writes a restart into a quiet window means it; none is to slip into one. */
    private boolean isWrittenIn(FaultBudget.Quiet quiet, TimelineStep step) {
        return step.trigger() instanceof StepTrigger.At at
                && budget.quietAt(at.atNanos()).equals(Optional.of(quiet));
    }

    private Optional<String> objection(
            TimelineStep step, List<List<String>> sides, long atNanos, SimCluster cluster) {
        Verb verb = step.verb();
        if (budget.isRecoverable() && verb instanceof AdminVerb.Decommission leave) {
            return ontoBadDisks(leave, sides.get(0), cluster);
        }
        boolean forgets = forgets(verb, sides);
        boolean isDiskSafe = !budget.isRecoverable() || !(forgets || isForGood(verb));
        if (isDiskSafe && budget.unavailableMax().isEmpty()) {
            return Optional.empty();
        }
        Set<String> unavailable = Availability.unavailable(cluster);
        unavailable.addAll(clocks.lost(others(unavailable, cluster)));
        unavailable.addAll(doomed(cluster));
        Set<String> taken = taken(verb, within(cluster, sides), cluster, unavailable);
        List<SimNode> left = others(unavailable, cluster).stream()
                .filter(node -> !taken.contains(node.name()))
                .toList();
        taken.addAll(
                clocks.lost(left, sides.stream().flatMap(List::stream).toList(), step, atNanos));
        taken.retainAll(
                Availability.members(cluster).stream().map(SimNode::name).toList());
        if (taken.isEmpty()) {
            return Optional.empty();
        }
        if (verb.cost() != Cost.LINKS && verb.cost() != Cost.RING) {
            taken.addAll(relyingOn(taken, cluster, unavailable));
        }
        Set<String> without = new TreeSet<>(unavailable);
        without.addAll(taken);
        Copies copies = new Copies(cluster, without, forgets);
        return tooMany(taken, unavailable, cluster)
                .or(() -> isDiskSafe
                        ? Optional.empty()
                        : lostForGood(taken, copies, cluster)
                                .or(() -> growing(unavailable, cluster)));
    }

    /** Nobody knows yet which nodes the quorum of such a range will need. */
    private Optional<String> growing(Set<String> unavailable, SimCluster cluster) {
        SpanConfigs spans = cluster.spanConfigs();
        int nodes = (int) others(unavailable, cluster).stream()
                .filter(node -> Availability.shown(cluster, node) != NodeState.DECOMMISSIONING)
                .count();
        return cluster.ranges().stream()
                .filter(range -> range.replicas().stream()
                                .filter(ReplicaDescriptor::isVoter)
                                .count()
                        < Allocator.neededVoters(spans.of(range).voters(), nodes))
                .findFirst()
                .map(range -> rangeNames.apply(cluster.fullName(range.id().toString()))
                        + " is about to get more replicas");
    }

    /**
     * The allocator knows of no damage, so any node that stays and can run may get the replicas
     * that move.
     */
    private Optional<String> ontoBadDisks(
            AdminVerb.Decommission verb, List<String> names, SimCluster cluster) {
        List<NodeId> leaving = cluster.nodes().stream()
                .filter(node -> names.contains(node.name()))
                .flatMap(node -> StepEffects.leaving(verb, node).stream())
                .toList();
        List<SimNode> bad = Availability.members(cluster).stream()
                .filter(node -> node.id().filter(id -> !leaving.contains(id)).isPresent())
                .filter(node -> Copies.isOnBadDisk(node, cluster))
                .toList();
        return cluster.ranges().stream()
                .filter(range -> mayLoseQuorum(range, leaving, bad))
                .findFirst()
                .map(range -> "half or more of the copies of "
                        + rangeNames.apply(cluster.fullName(range.id().toString()))
                        + " could come to lie on the bad disks of "
                        + String.join(", ", bad.stream().map(SimNode::name).toList()));
    }

    private static boolean mayLoseQuorum(
            RangeDescriptor range, List<NodeId> leaving, List<SimNode> bad) {
        long there = bad.stream()
                .filter(node -> node.id().filter(range::isOn).isPresent())
                .count();
        long open = bad.stream()
                .filter(node -> node.id().filter(range::isOn).isEmpty() && !node.hasMetDamage())
                .count();
        long coming = Math.min(leaving.stream().filter(range::isOn).count(), open);
        return coming > 0 && 2 * (there + coming) >= range.votersAndLearners().size();
    }

    /** Who moves to a machine that loses its syncs is no better off than who is there already. */
    private boolean isForGood(Verb verb) {
        return verb.cost() == Cost.NODES_FOR_GOOD
                || verb instanceof ProcessVerb.MoveNode move
                        && clusters.node(move.to().toString()).losesSyncs();
    }

    /** What a machine that loses its syncs has acknowledged goes with its power. */
    private boolean forgets(Verb verb, List<List<String>> sides) {
        return verb.has(Trait.CUTS_POWER)
                && sides.get(0).stream()
                        .map(clusters::node)
                        .anyMatch(
                                node -> node.losesSyncs() || node.host().disk().hasLostSyncs());
    }

    /** Members that may still serve, and that a step which has begun takes sooner or later. */
    private List<String> doomed(SimCluster cluster) {
        List<String> inTurn = awaited.get();
        return Availability.members(cluster).stream()
                .filter(node -> inTurn.contains(node.name()) || node.location().isDamaged())
                .map(SimNode::name)
                .toList();
    }

    /** Clients, and the nodes of other clusters, make no side larger. */
    private static List<List<String>> within(SimCluster cluster, List<List<String>> sides) {
        List<String> own = cluster.nodes().stream().map(SimNode::name).toList();
        return sides.stream()
                .map(side -> side.stream().filter(own::contains).toList())
                .toList();
    }

    private static List<SimNode> others(Set<String> away, SimCluster cluster) {
        return Availability.members(cluster).stream()
                .filter(node -> !away.contains(node.name()))
                .toList();
    }

    /**
     * Nodes that serve nobody when the verb has begun. Of a cut, those not on its largest side, and
     * those that it leaves without a majority; of nodes that take turns, the first, or one that is
     * away already.
     */
    private static Set<String> taken(
            Verb verb, List<List<String>> sides, SimCluster cluster, Set<String> away) {
        Set<String> taken = new TreeSet<>();
        if (verb.cost().takesNodes()) {
            sides.forEach(taken::addAll);
        } else if (verb.cost() == Cost.LINKS) {
            sides.forEach(taken::addAll);
            sides.stream()
                    .max(Comparator.comparingInt(List::size))
                    .ifPresent(largest -> largest.forEach(taken::remove));
            taken.addAll(cutOff((from, to) -> areApart(from, to, sides), cluster, away));
        } else if (verb.cost() == Cost.RING) {
            taken.addAll(
                    cutOff((from, to) -> Faults.ringCuts(sides.get(0), from, to), cluster, away));
        } else if (verb.cost() == Cost.NODES_IN_TURN) {
            sides.get(0).stream()
                    .min(Comparator.comparing(name -> !away.contains(name)))
                    .ifPresent(taken::add);
        }
        return taken;
    }

    /** Nodes that reach a majority only with some others. Where too many are away for any, none. */
    private static Set<String> relyingOn(Set<String> taken, SimCluster cluster, Set<String> away) {
        long gone = Stream.concat(taken.stream(), away.stream()).distinct().count();
        if (2 * gone >= Availability.members(cluster).size()) {
            return new TreeSet<>();
        }
        return cutOff((from, to) -> taken.contains(from) || taken.contains(to), cluster, away);
    }

    /** Nodes that further cuts would leave without a majority, and that are not away already. */
    private static Set<String> cutOff(
            BiPredicate<String, String> cuts, SimCluster cluster, Set<String> away) {
        Set<String> then = Availability.unavailable(cluster, cuts);
        then.removeAll(away);
        return then;
    }

    private static boolean areApart(String one, String other, List<List<String>> sides) {
        return !one.equals(other)
                && IntStream.range(0, sides.size())
                        .anyMatch(i -> sides.get(i).contains(one)
                                && IntStream.range(0, sides.size())
                                        .anyMatch(j -> i != j && sides.get(j).contains(other)));
    }

    private Optional<String> tooMany(
            Set<String> taken, Set<String> unavailable, SimCluster cluster) {
        Set<String> away = new TreeSet<>(unavailable);
        away.addAll(Availability.former(cluster));
        Set<String> then = new TreeSet<>(away);
        then.addAll(taken);
        if (away.size() > unavailable.size()) {
            // Who has come in a former node's place, and has no replica yet, is no second loss.
            cluster.nodes().stream()
                    .filter(node -> !node.wipedNodes().isEmpty()
                            && node.id().filter(id -> cluster.replicas(id) == 0).isPresent())
                    .forEach(node -> then.remove(node.name()));
        }
        int most = budget.unavailableMax().orElse(Integer.MAX_VALUE);
        // Without a majority all are unavailable, and those that are up can still be lost.
        boolean isNoLoss = unavailable.size() < Availability.members(cluster).size()
                ? unavailable.containsAll(taken)
                : taken.stream().map(clusters::node).noneMatch(Availability::isUp);
        // Who collects garbage is back in a moment, unless it is taken.
        if (then.size() <= most || isNoLoss && taken.stream().noneMatch(isCollecting)) {
            return Optional.empty();
        }
        String why = away.isEmpty()
                ? "it would take " + String.join(", ", taken)
                : String.join(", ", away)
                        + (away.size() == 1 ? " is unavailable" : " are unavailable");
        return Optional.of("max_unavailable is " + most + ", and " + why);
    }

    private Optional<String> lostForGood(Set<String> taken, Copies copies, SimCluster cluster) {
        List<RangeDescriptor> dark = cluster.ranges().stream()
                .filter(range -> range.replicas().stream()
                        .anyMatch(replica -> isOnOneOf(replica, taken, cluster)))
                .filter(range -> !copies.hasQuorum(range))
                .toList();
        if (dark.isEmpty()) {
            return Optional.empty();
        }
        RangeDescriptor first = dark.get(0);
        List<String> left = first.votersAndLearners().stream()
                .filter(replica -> copies.isGood(first, replica))
                .map(replica -> cluster.nameOf(replica.node()))
                .toList();
        return Optional.of("of the " + first.votersAndLearners().size() + " copies of "
                + rangeNames.apply(cluster.fullName(first.id().toString()))
                + (left.isEmpty()
                        ? " none would be left"
                        : " only that on " + String.join(", ", left) + " would be left")
                + (dark.size() == 1
                        ? ""
                        : ", and " + (dark.size() - 1) + " more ranges"
                                + " would lose their quorum"));
    }

    private static boolean isOnOneOf(
            ReplicaDescriptor replica, Set<String> nodes, SimCluster cluster) {
        return cluster.nodeOf(replica.node())
                .filter(node -> nodes.contains(node.name()))
                .isPresent();
    }

    /** A step begins, at an instant since the run's zero. */
    public void begins(TimelineStep step, List<List<String>> sides, long atNanos) {
        sides.forEach(side -> side.forEach(name -> clocks.begins(name, step, atNanos)));
    }
}
