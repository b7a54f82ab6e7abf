package io.biplane.scenario.language.bind;

import io.biplane.scenario.language.grammar.ClusterKeys;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.StorageSpec.Pin;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.RangeRef;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Binds what a cluster says of single ranges' replicas. Whether the ranges exist is known once the
 * loads are: {@link Known#checkPin}.
 */
record PinBinder(ReadContext context, ClusterNames names, Fields cluster) {
    /** Replicas of system ranges where the nodes suffice; see the key {@code replication}. */
    private static final int SYSTEM_REPLICATION = 5;

    private List<MapShape.Named<RangeRef, Fields>> written() {
        return cluster.optional(ClusterKeys.REPLICAS).orElse(List.of());
    }

    /** Reports what cannot be, as far as the other keys are sure. */
    void check() {
        for (MapShape.Named<RangeRef, Fields> entry : written()) {
            if (!entry.value().isBroken()) {
                checkNodes(entry);
            }
        }
    }

    private void checkNodes(MapShape.Named<RangeRef, Fields> entry) {
        Fields pinned = entry.value();
        SourcePosition position = pinned.position(ClusterKeys.PINNED_NODES);
        List<String> nodes = pinned.value(ClusterKeys.PINNED_NODES);
        Optional<String> lease = pinned.optional(ClusterKeys.PINNED_LEASE);
        List<String> named =
                Stream.concat(nodes.stream(), lease.stream()).distinct().toList();
        for (String node : named) {
            if (!names.mayHaveNode(node)) {
                int count = names.nodeCount().orElseThrow();
                report(
                        nodes.contains(node) ? position : pinned.position(ClusterKeys.PINNED_LEASE),
                        "there is no node '" + node + "': the cluster has " + count + " nodes",
                        "nodes are n1 to n" + count);
                return;
            }
        }
        if (nodes.stream().distinct().count() < nodes.size()) {
            report(
                    position,
                    "a node has one replica of a range, and one is named twice",
                    "name others");
            return;
        }
        lease.filter(node -> !nodes.contains(node))
                .ifPresent(node -> report(
                        pinned.position(ClusterKeys.PINNED_LEASE),
                        node + " cannot have the lease of '" + entry.text()
                                + "': it has no replica",
                        "one of " + String.join(", ", nodes)));
        if (cluster.isSure(ClusterKeys.NODES) && cluster.isSure(ClusterKeys.REPLICATION)) {
            checkCount(entry, nodes, position);
        }
    }

    private void checkCount(
            MapShape.Named<RangeRef, Fields> entry, List<String> nodes, SourcePosition position) {
        int founders = cluster.value(ClusterKeys.NODES);
        Optional<String> spare = nodes.stream()
                .filter(node -> Integer.parseInt(node.substring(1)) > founders)
                .findFirst();
        if (spare.isPresent()) {
            report(
                    position,
                    spare.get() + " is a spare machine, which has no replica at the beginning",
                    "nodes are n1 to n" + founders);
            return;
        }
        boolean isSystem = entry.key() instanceof RangeRef.OfSystem;
        int wanted = isSystem ? SYSTEM_REPLICATION : cluster.value(ClusterKeys.REPLICATION);
        int count = Math.min(wanted, ClusterSpec.mostVoters(founders));
        if (nodes.size() != count) {
            report(
                    position,
                    "'" + entry.text() + "' has " + count
                            + (count == 1 ? " replica" : " replicas") + ", and " + nodes.size()
                            + (nodes.size() == 1 ? " node is named" : " nodes are named"),
                    "name " + count + (isSystem ? "" : ", or set replication"));
        }
    }

    private void report(SourcePosition position, String message, String remedy) {
        context.mistake(position, message, remedy);
    }

    /** What is pinned, of a cluster without problems. */
    List<Pin> pins() {
        return written().stream().map(PinBinder::pin).toList();
    }

    private static Pin pin(MapShape.Named<RangeRef, Fields> entry) {
        List<String> nodes = new ArrayList<>(entry.value().value(ClusterKeys.PINNED_NODES));
        entry.value().optional(ClusterKeys.PINNED_LEASE).ifPresent(node -> {
            nodes.remove(node);
            nodes.add(0, node);
        });
        boolean isWholeTable = entry.key() instanceof RangeRef.OfTable table && !table.isNumbered();
        return new Pin(entry.key(), isWholeTable, nodes, entry.position());
    }
}
