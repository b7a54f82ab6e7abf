package io.biplane.runner;

import io.biplane.base.id.RangeId;
import io.biplane.scenario.timeline.Condition;
import io.biplane.scenario.timeline.Target;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.observe.RunRecorder;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Answers whether a state that a step waits for holds now. */
final class Conditions {
    private final World world;
    private final TargetResolver targets;
    private final RunRecorder recorder;

    private final long zeroNanos;

    /** By step. */
    private final Map<String, MetricWatch> watches = new TreeMap<>();

    Conditions(World world, TargetResolver targets, RunRecorder recorder, long zeroNanos) {
        this.zeroNanos = zeroNanos;
        this.world = world;
        this.targets = targets;
        this.recorder = recorder;
    }

    /** Calls a listener when a stream enters a phase, which may be over before the next poll. */
    void onStreamPhase(Runnable listener) {
        world.streams().watch().onStatus(listener);
    }

    /** Calls a listener whenever a transaction is staged, until it returns false. */
    void onStaging(BooleanSupplier listener) {
        world.stagings().onStaging(listener);
    }

    /** Whether a step's condition holds now. */
    boolean holds(String step, Condition condition) {
        if (condition instanceof Condition.OfMetric measured) {
            return watches.computeIfAbsent(step, _ -> new MetricWatch(measured, world, recorder))
                    .holdsAt(world.simulation().nowNanos() - zeroNanos);
        }
        if (condition instanceof Condition.Event event) {
            return recorder.countSinceZero(event.kind()) > 0;
        }
        if (condition instanceof Condition.Staged staged) {
            String virtualCluster = staged.table().virtualCluster();
            SimCluster cluster = world.clusters().of(virtualCluster);
            return world.stagings()
                    .range()
                    .filter(range -> world.clusters().of(range) == cluster)
                    .flatMap(range ->
                            cluster.range(RangeId.parse(world.clusters().within(range))))
                    .flatMap(range ->
                            targets.tables().span(staged.table()).filter(range.span()::overlaps))
                    .isPresent();
        }
        if (condition instanceof Condition.Finalized finalized) {
            SimCluster cluster = world.clusters().of(finalized.virtualCluster());
            String name = world.clusters().addressOf(finalized.virtualCluster());
            return finalized
                    .version()
                    .map(version -> cluster.activeVersion(name).isAtLeast(version))
                    .orElseGet(() -> recorder.isFinalized(cluster.fullName(name)));
        }
        if (condition instanceof Condition.OfStream phase) {
            return world.streams().hasEntered(phase.stream(), phase.phase());
        }
        if (condition instanceof Condition.AllBinaries binaries) {
            List<SimNode> running = world.clusters().nodes().stream()
                    .filter(node -> node.isRunning() && node.location().isMember())
                    .toList();
            return !running.isEmpty()
                    && running.stream()
                            .allMatch(node ->
                                    node.isReady() && node.binary().isAtLeast(binaries.version()));
        }
        Condition.Node node = (Condition.Node) condition;
        if (node.node() instanceof Target.Group group
                && group.kind() == Target.GroupKind.ANY_NODE) {
            // Nothing is drawn here: a draw is among nodes that run, and would miss the one meant.
            return targets.membersOf(group).stream().anyMatch(some -> is(some, node.state()));
        }
        if (node.node() instanceof Target.OfRange role
                && role.role() == Target.RangeRole.LEASEHOLDER) {
            // A lease outlives its holder's process, at which no verb is aimed.
            return targets.range(role.range())
                    .flatMap(range -> range.cluster()
                            .leaseholder(range.id())
                            .flatMap(range.cluster()::nodeOf))
                    .filter(holder -> is(holder, node.state()))
                    .isPresent();
        }
        return targets.resolve(step, List.of(List.of(node.node())), any -> true)
                .filter(sides -> sides.get(0).stream()
                        .allMatch(name -> is(world.clusters().node(name), node.state())))
                .isPresent();
    }

    /** Why a condition cannot hold, if its table's name is ambiguous. */
    Optional<String> ambiguity(Condition condition) {
        if (condition instanceof Condition.Staged staged) {
            return targets.ambiguity(staged.table());
        }
        return condition instanceof Condition.Node node
                ? targets.ambiguity(Stream.of(node.node()))
                : Optional.empty();
    }

    private boolean is(SimNode node, Condition.NodeState state) {
        return switch (state) {
            case LIVE -> node.isReady() && !node.isDraining();
            case DRAINING -> node.isDraining() && !node.isDrained();
            case DRAINED -> node.isDrained();
            case DOWN -> !node.isRunning();
            case SUSPECT, DEAD ->
                Availability.shown(world.clusters().of(node.name()), node)
                        .name()
                        .equals(state.name());
        };
    }
}
