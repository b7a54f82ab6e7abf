package io.biplane.scenario.language.bind;

import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.NodeSpec;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.Remedies;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts.Effect;
import io.biplane.scenario.timeline.VerbFacts.Trait;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Takes note of faults that count on a machine which has no node then: a spare one, or one whose
 * node has moved or was stopped. No mistakes: another seed or variant of the file may have the
 * nodes.
 *
 * @param beside other steps of the run, whose times are not known
 * @param mayWait whether a budget may put steps off, or hold them back for good
 */
record IdleMachines(
        List<TimelineStep> steps,
        List<TimelineStep> beside,
        StepTimes times,
        boolean mayWait,
        Clusters clusters,
        ReadContext context) {
    /** A fault that comes sooner behind a stop may be meant for its drain. Our choice. */
    private static final long DRAIN_NANOS = 30_000_000_000L;

    void check() {
        List<TimelineStep> moves = steps.stream()
                .filter(step -> step.verb() instanceof ProcessVerb.MoveNode)
                .toList();
        steps.forEach(step -> check(step, moves));
        if (!mayWait) {
            steps.stream()
                    .filter(step -> step.verb() instanceof ProcessVerb.Stop
                            && step.forNanos().isEmpty())
                    .forEach(this::checkBehind);
        }
    }

    /** Of the nodes that a stop names, and that nothing may start again. */
    private void checkBehind(TimelineStep stop) {
        for (Target stopped : stop.verb().sides().get(0)) {
            String name = stopped.toString();
            if (!(stopped instanceof Target.Named) || mayComeBack(name, stop)) {
                continue;
            }
            String why = " does nothing to " + name + ": step '" + stop.id() + "' has stopped it";
            for (TimelineStep step : steps) {
                if (needsProcess(step.verb()) && isBehind(step, stop)) {
                    step.verb().sides().get(0).stream()
                            .filter(target -> target.toString().equals(name))
                            .forEach(target -> note(
                                    target.position(),
                                    "'" + step.verb().name() + "'" + why,
                                    "restart it in between"));
                }
            }
        }
    }

    /** A loss of power or of the disk takes a node over, and starts it at its end. */
    private boolean mayComeBack(String machine, TimelineStep stop) {
        Predicate<Verb> mayStart = verb -> verb.effect().starts() || verb.has(Trait.TAKES_OVER);
        // So does a kill that meets its drain.
        Stream<TimelineStep> kills = Stream.concat(
                        steps.stream().filter(step -> !isBehind(step, stop)), beside.stream())
                .filter(step -> step.verb() instanceof ProcessVerb.Kill
                        && step.forNanos().isPresent());
        if (kills.anyMatch(kill -> kill.verb().mayMean(machine))) {
            return true;
        }
        return Stream.concat(steps.stream(), beside.stream())
                .map(TimelineStep::verb)
                .anyMatch(verb ->
                        Remedies.names(verb, stop) || mayStart.test(verb) && verb.mayMean(machine));
    }

    private static boolean needsProcess(Verb verb) {
        return verb.facts().fault() && verb.sides().size() == 1;
    }

    private boolean isBehind(TimelineStep step, TimelineStep stop) {
        return step.trigger() instanceof StepTrigger.After after && stop.isCalled(after.stepId())
                || stop.trigger() instanceof StepTrigger.At at
                        && times.firesAt(step) >= at.atNanos() + DRAIN_NANOS;
    }

    private void check(TimelineStep step, List<TimelineStep> moves) {
        checkRing(step);
        // The side of a fault of links may well name a machine that stays idle.
        if (step.verb().facts().fault()
                && step.verb().sides().size() == 1
                && step.verb().effect() != Effect.BOOTS) {
            step.verb().sides().get(0).forEach(target -> checkTarget(step, target, moves));
        }
    }

    private void checkRing(TimelineStep step) {
        if (!(step.verb() instanceof NetworkFault.PartitionRing ring)) {
            return;
        }
        long most = clusters.names().stream()
                .mapToLong(cluster -> nodesAtMost(step, ring.nodes(), cluster))
                .max()
                .orElse(Long.MAX_VALUE);
        if (most < NetworkFault.PartitionRing.NODES_MIN) {
            note(
                    step.position(),
                    "a ring takes " + NetworkFault.PartitionRing.NODES_MIN
                            + " nodes, and this one has " + most + " at most: each is a neighbour",
                    "take more nodes, or cut single links with 'partition'");
        }
    }

    /** A ring is of one cluster. */
    private long nodesAtMost(TimelineStep step, List<Target> ring, ClusterNames cluster) {
        List<NodeSpec> machines = clusters.spec(cluster).map(ClusterSpec::nodes).orElse(List.of());
        List<String> named = ring.stream().map(Target::toString).toList();
        long idle = machines.stream()
                .filter(NodeSpec::isSpare)
                .map(spare -> clusters.fullName(cluster, spare.name()))
                .filter(spare -> !named.contains(spare) && isIdle(spare, latest(step, false)))
                .count();
        return Math.min(
                machines.size() - idle,
                ring.stream()
                        .filter(target -> clusters.mayHave(cluster, target))
                        .mapToLong(target -> nodesAtMost(target, machines))
                        .sum());
    }

    private static long nodesAtMost(Target target, List<NodeSpec> machines) {
        if (target instanceof Target.OfPlace place) {
            return machines.stream().filter(machine -> machine.isIn(place)).count();
        }
        return target instanceof Target.Group group && group.kind() != Target.GroupKind.ANY_NODE
                ? machines.size()
                : 1;
    }

    private void checkTarget(TimelineStep step, Target target, List<TimelineStep> moves) {
        String name = target.toString();
        String nothing = "'" + step.verb().name() + "' does nothing to " + name + ": ";
        if (!clusters.spareMachines().contains(name)) {
            moveBefore(step, name, moves)
                    .filter(move -> target instanceof Target.Named) // a role follows its node
                    .ifPresent(move -> note(
                            target.position(),
                            nothing + "its node has moved by step '" + move.id() + "'",
                            "name " + ((ProcessVerb.MoveNode) move.verb()).to()));
        } else if (isIdle(name, Long.MAX_VALUE)) {
            note(
                    target.position(),
                    nothing + "it is a spare machine, and no step starts a node on it",
                    "write a step 'add_node: " + name + "'");
        } else if (isIdle(name, latest(step, step.verb().outlivesProcess()))) {
            note(
                    target.position(),
                    nothing + "it is a spare machine, on which a node starts only later",
                    "write 'after:' and the id of the step that starts it");
        }
    }

    /** The step that has taken a machine's node away for good when another one fires. */
    private Optional<TimelineStep> moveBefore(
            TimelineStep step, String machine, List<TimelineStep> moves) {
        return moves.stream()
                .filter(other -> other.verb() instanceof ProcessVerb.MoveNode move
                        && move.node().toString().equals(machine)
                        && other.trigger() instanceof StepTrigger.At at
                        && at.atNanos() < times.firesAt(step))
                .filter(move -> !mayWait && isIdle(machine, Long.MAX_VALUE))
                .findFirst();
    }

    /** When a step fires, or ends, at the latest; {@link Long#MAX_VALUE} if that is not known. */
    private long latest(TimelineStep step, boolean isEndMeant) {
        if (!(step.trigger() instanceof StepTrigger.At at)
                || step.isDrawn()
                || mayWait
                || isEndMeant && step.forNanos().isEmpty()) {
            return Long.MAX_VALUE;
        }
        return at.atNanos() + (isEndMeant ? step.forNanos().getAsLong() : 0);
    }

    /** Whether no step can have started a node on a machine by an instant. */
    private boolean isIdle(String machine, long byNanos) {
        return beside.stream().noneMatch(other -> mayStart(other.verb(), machine))
                && steps.stream()
                        .filter(other -> mayStart(other.verb(), machine))
                        .allMatch(other -> times.firesAt(other) > byNanos);
    }

    private static boolean mayStart(Verb verb, String machine) {
        if (verb instanceof ProcessVerb.MoveNode move) {
            return move.to().toString().equals(machine);
        }
        return verb.effect().starts()
                && verb.targets().anyMatch(target -> target.toString().equals(machine));
    }

    private void note(SourcePosition position, String message, String remedy) {
        context.note(position, message + "; " + remedy);
    }
}
