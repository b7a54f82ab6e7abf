package io.biplane.runner.step;

import io.biplane.kernel.sim.Simulation;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.cluster.Location;
import io.biplane.testbed.cluster.SimNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Steps that have drained nodes or ended their processes, until that is taken back: by the step's
 * {@code for}, by a {@code heal} that names it, or by a quiet window.
 */
public final class Disruptions {

    /** In the order they began. */
    private final List<Disruption> open = new ArrayList<>();

    /** Of those that have ended; the drain of a node has to be over before it is started. */
    private final List<DisruptedNode> givenBack = new ArrayList<>();

    /** How faults with a {@code for} end, those of machines and links too, by their instants. */
    private final Map<Long, List<Runnable>> ends = new TreeMap<>();

    /** Ends a fault after its {@code for}; {@code end} does no harm when it has ended before. */
    public void endAfter(Simulation simulation, long nanos, Runnable end) {
        long atNanos = simulation.nowNanos() + nanos;
        ends.computeIfAbsent(atNanos, at -> new ArrayList<>()).add(end);
        simulation.after(nanos, end);
    }

    /** What ends at the instant at which a step begins ends first. */
    public void endDue(long nowNanos) {
        Optional.ofNullable(ends.remove(nowNanos)).ifPresent(due -> due.forEach(Runnable::run));
    }

    /** What one step has done to processes. */
    public final class Disruption {
        private final TimelineStep step;
        private final List<Runnable> remedies = new ArrayList<>();
        private final List<DisruptedNode> nodes = new ArrayList<>();

        /** Those that it is still to take, one after the other. */
        private final List<Location> awaited = new ArrayList<>();

        private Disruption(TimelineStep step) {
            this.step = step;
        }

        /** The step answers for a node from now on. */
        public void add(Location node) {
            awaited.remove(node);
            nodes.add(new DisruptedNode(node));
        }

        /** The turn of a node has come, and the step does not take it. */
        public void passOver(Location node) {
            awaited.remove(node);
        }

        /** The machine of a node, if the step still answers for it. */
        public Optional<SimNode> kept(Location node) {
            return nodes.stream()
                    .filter(taken -> taken.node().equals(node) && taken.isKept())
                    .map(DisruptedNode::machine)
                    .findFirst();
        }

        /** In the order in which they were taken. */
        public List<DisruptedNode> nodes() {
            return List.copyOf(nodes);
        }

        /** Whether it was taken back: the step takes no further node then. */
        public boolean isEnded() {
            return !open.contains(this);
        }

        /** Says how it is taken back; that is done at once if it has ended meanwhile. */
        public void onEnd(Runnable remedy) {
            if (isEnded()) {
                remedy.run();
            } else {
                remedies.add(remedy);
            }
        }

        /** Takes it back; ending twice does no harm. */
        public void end() {
            if (open.remove(this)) {
                givenBack.removeIf(node -> !node.isKept());
                givenBack.addAll(nodes);
                remedies.forEach(Runnable::run);
            }
        }
    }

    /** A step begins to take these nodes; each is added when its turn has come. */
    public Disruption begin(TimelineStep step, List<Location> nodes) {
        Disruption disruption = new Disruption(step);
        disruption.awaited.addAll(nodes);
        open.add(disruption);
        return disruption;
    }

    /** Names of the nodes that some steps have taken, and still answer for. */
    public List<String> kept(Predicate<TimelineStep> isMeant) {
        return meant(isMeant).stream()
                .flatMap(disruption -> disruption.nodes.stream())
                .filter(DisruptedNode::isKept)
                .map(node -> node.machine().name())
                .toList();
    }

    /** Whether a step that had it has been taken back, and it is yet to be started. */
    public boolean isGivenBack(SimNode machine) {
        return givenBack.stream().anyMatch(node -> node.machine() == machine && node.isKept());
    }

    /** Names of the nodes whose turn is still to come. */
    public List<String> awaited() {
        return open.stream()
                .flatMap(disruption -> disruption.awaited.stream())
                .map(node -> node.machine().name())
                .toList();
    }

    /**
     * Takes back what some steps have done; returns whether one of them still had a node that no
     * other step has had since.
     */
    public boolean end(Predicate<TimelineStep> isMeant) {
        boolean isInForce = keepsNode(isMeant);
        meant(isMeant).forEach(Disruption::end);
        return isInForce;
    }

    /** Takes back what some steps have done, but for nodes that have left their cluster. */
    public void endAll(Predicate<TimelineStep> isMeant) {
        open.forEach(
                disruption -> disruption.nodes.removeIf(taken -> !taken.node().isMember()));
        end(isMeant);
    }

    /** Whether one of some steps still has a node that no other step has had since. */
    public boolean keepsNode(Predicate<TimelineStep> isMeant) {
        return meant(isMeant).stream()
                .flatMap(disruption -> disruption.nodes.stream())
                .anyMatch(DisruptedNode::isKept);
    }

    private List<Disruption> meant(Predicate<TimelineStep> isMeant) {
        return open.stream().filter(disruption -> isMeant.test(disruption.step)).toList();
    }
}
