package io.biplane.recovery.standby;

import io.biplane.base.id.NodeId;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.kv.feed.Frontier;
import io.biplane.recovery.source.Partition;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Which node of the standby ingests which partition. Source: CockroachDB {@code nodeMatcher}. */
record Placement(List<Assignment> assignments) {
    record Assignment(Partition partition, NodeDescriptor node) {
        private int closeness() {
            return partition.locality().tiersShared(node.locality());
        }

        private String link() {
            return partition.node() + ">" + node.id();
        }
    }

    /**
     * Spreads the partitions evenly. Within each round, the closest localities are paired first,
     * and ties go by the order of the lists.
     *
     * @param nodes at least one
     */
    static Placement of(List<Partition> partitions, List<NodeDescriptor> nodes) {
        List<Partition> unassigned = new ArrayList<>(partitions);
        List<NodeDescriptor> free = new ArrayList<>();
        List<Assignment> assignments = new ArrayList<>();
        while (!unassigned.isEmpty()) {
            if (free.isEmpty()) {
                free.addAll(nodes);
            }
            Assignment closest = unassigned.stream()
                    .flatMap(
                            partition -> free.stream().map(node -> new Assignment(partition, node)))
                    .reduce((best, next) -> next.closeness() > best.closeness() ? next : best)
                    .orElseThrow();
            assignments.add(closest);
            unassigned.remove(closest.partition());
            free.remove(closest.node());
        }
        return new Placement(assignments);
    }

    /** The pairs of nodes that only one of the placements has, as a fraction of this one's. */
    double changeTo(Placement next) {
        List<String> before = links();
        List<String> after = next.links();
        long changed = Stream.concat(before.stream(), after.stream())
                .filter(link -> before.contains(link) != after.contains(link))
                .count();
        return changed / (double) before.size();
    }

    private List<String> links() {
        return assignments.stream().map(Assignment::link).toList();
    }

    /** How far the slowest node is behind the fastest. Zero during the initial scan. */
    Duration spread(Frontier frontier) {
        if (frontier.min().isZero()) {
            return Duration.ZERO;
        }
        TreeMap<NodeId, Long> nanosByNode = new TreeMap<>();
        for (Assignment assignment : assignments) {
            for (Frontier.Entry entry : entries(assignment.partition(), frontier)) {
                nanosByNode.merge(assignment.node().id(), entry.at().wallNanos(), Math::min);
            }
        }
        return Duration.ofNanos(
                Collections.max(nanosByNode.values()) - Collections.min(nanosByNode.values()));
    }

    /** A partition's spans, each with its own time. */
    static List<Frontier.Entry> entries(Partition partition, Frontier frontier) {
        return partition.spans().stream()
                .flatMap(span -> frontier.entries(span).stream())
                .toList();
    }
}
