package io.biplane.runner.step;

import io.biplane.base.id.NodeId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.Location;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Says how long a step waits for the nodes that it has started.
 *
 * @param slackNanos what the run's timings add to a start
 * @param nowNanos virtual time
 * @param underFaults names of the machines that are under a fault which will end
 */
public record Starts(
        SimClusters clusters,
        long slackNanos,
        LongSupplier nowNanos,
        Supplier<Set<String>> underFaults) {
    /**
     * A process that neither serves nor refuses after this long without a fault in its way counts
     * as failed to come up. Our choice: past every boot path.
     */
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    /** Between two looks at the faults, which cost a fortieth of a run at each poll. Our choice. */
    private static final long LOOK_NANOS = 100_000_000L;

    /**
     * Whether each of some nodes, which have just been started, serves or will not, or neither has
     * happened for too long. Is to be polled.
     *
     * @param over told of each node once, as soon as that is so: what comes later is no part of its
     *     start
     */
    public BooleanSupplier areOver(List<Location> nodes, Consumer<DisruptedNode> over) {
        List<DisruptedNode> open =
                new ArrayList<>(nodes.stream().map(DisruptedNode::new).toList());
        return new BooleanSupplier() {
            private long sinceNanos = nowNanos.getAsLong();
            private long lookAtNanos = sinceNanos;

            @Override
            public boolean getAsBoolean() {
                end(open.stream().filter(Starts::isSettled).toList());
                if (open.isEmpty()) {
                    return true;
                }
                long now = nowNanos.getAsLong();
                if (now < lookAtNanos) {
                    return false;
                }
                lookAtNanos = now + LOOK_NANOS;
                Set<String> faulty = underFaults.get();
                if (open.stream()
                        .map(DisruptedNode::machine)
                        .anyMatch(node -> isHindered(node, faulty) || lacksRanges(node, faulty))) {
                    sinceNanos = now;
                }
                if (now - sinceNanos >= PATIENCE_NANOS + slackNanos) {
                    end(List.copyOf(open));
                }
                return open.isEmpty();
            }

            private void end(List<DisruptedNode> ended) {
                open.removeAll(ended);
                ended.forEach(over);
            }
        };
    }

    /**
     * The same, but not for a node that another step ends, or that some faults hinder.
     *
     * @param faulty names of the machines that are under those
     */
    public BooleanSupplier areOverOrHindered(List<Location> nodes, Supplier<Set<String>> faulty) {
        List<DisruptedNode> started = nodes.stream().map(DisruptedNode::new).toList();
        BooleanSupplier areOver = areOver(nodes, one -> {});
        return () -> areOver.getAsBoolean()
                || started.stream()
                        .allMatch(one -> isSettled(one)
                                || !one.machine().isRunning()
                                || isHindered(one.machine(), faulty.get()));
    }

    /** What is said of a node that was not waited for any longer. */
    public String lateness(SimNode node) {
        return node.name() + " did not come up within "
                + (PATIENCE_NANOS + slackNanos) / 1_000_000_000L + " s";
    }

    private static boolean isSettled(DisruptedNode one) {
        return one.machine().isReady()
                || one.machine().refusal().isPresent()
                || one.machine().endedItself().isPresent()
                || one.isDrainedEarly();
    }

    /** By a fault of its own machine, or by faults that leave no majority whole. */
    private boolean isHindered(SimNode node, Set<String> faulty) {
        if (!node.isRunning()) {
            return false;
        }
        List<SimNode> members = Availability.members(clusters.of(node.name()));
        return faulty.contains(node.name()) || lacksMajority(members, members.size(), faulty);
    }

    /** Whether faults leave no majority whole of the voters of a range that a start needs. */
    private boolean lacksRanges(SimNode node, Set<String> faulty) {
        if (!node.isRunning() || faulty.isEmpty()) {
            return false;
        }
        SimCluster cluster = clusters.of(node.name());
        return Stream.of(cluster.metaRange(), cluster.livenessRange(), cluster.systemTablesRange())
                .anyMatch(range -> lacksQuorum(cluster, range, faulty));
    }

    private static boolean lacksQuorum(
            SimCluster cluster, RangeDescriptor range, Set<String> faulty) {
        List<NodeId> voters = range.replicas().stream()
                .filter(ReplicaDescriptor::isVoter)
                .map(ReplicaDescriptor::node)
                .toList();
        List<SimNode> machines = voters.stream()
                .flatMap(id ->
                        cluster.nodeOf(id).filter(one -> !one.wipedNodes().contains(id)).stream())
                .toList();
        return lacksMajority(machines, voters.size(), faulty);
    }

    /** @param count how many there are, with those that have no machine any more */
    private static boolean lacksMajority(List<SimNode> machines, int count, Set<String> faulty) {
        long hit = machines.stream().filter(one -> faulty.contains(one.name())).count();
        long whole = machines.stream()
                .filter(one -> one.isRunning() && !faulty.contains(one.name()))
                .count();
        // Those that are down for good may leave no majority by themselves: then no wait helps.
        return 2 * whole <= count && 2 * (whole + hit) > count;
    }

    /** Whether there are nodes, and each runs and does not serve yet. */
    public static boolean areUnderWay(List<SimNode> nodes) {
        return !nodes.isEmpty()
                && nodes.stream().allMatch(node -> node.isRunning() && !node.isReady());
    }
}
