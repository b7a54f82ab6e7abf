package io.biplane.runner;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The role {@code system_quorum}: the fewest voters whose loss costs {@code system.tables} its
 * quorum. They are chosen one by one to harm the rest of the cluster least, so that a run shows the
 * loss of this range and not of others.
 */
@NullMarked
final class SystemQuorum {
    private SystemQuorum() {}

    static List<String> of(SimCluster cluster) {
        List<TenantId> tenants = cluster.storedTables()
                .tenants()
                .map(TenantRecord::id)
                .filter(id -> !id.isSystem())
                .toList();
        List<RangeDescriptor> applications = cluster.ranges().stream()
                .filter(range -> tenants.contains(TenantKeys.owner(range.span().start())))
                .toList();
        List<RangeDescriptor> shared = List.of(cluster.metaRange(), cluster.livenessRange());
        List<NodeId> left = new ArrayList<>(
                TargetResolver.voters(cluster.systemTablesRange()).toList());
        int count = (left.size() + 1) / 2;
        List<NodeId> chosen = new ArrayList<>();
        Comparator<NodeId> harm = Comparator.comparingLong(
                        (NodeId node) -> count(applications, range -> isLost(range, chosen, node)))
                .thenComparingLong(node -> count(shared, range -> isLost(range, chosen, node)))
                .thenComparingLong(node -> count(
                        applications,
                        range -> cluster.leaseholder(range.id()).equals(Optional.of(node))))
                .thenComparingLong(node -> count(applications, range -> range.isOn(node)));
        while (chosen.size() < count) {
            NodeId next = Collections.min(left, harm);
            left.remove(next);
            chosen.add(next);
        }
        return chosen.stream()
                .sorted(Comparator.comparingInt(NodeId::value))
                .flatMap(node -> cluster.nodeOf(node).stream())
                .map(SimNode::name)
                .toList();
    }

    private static long count(List<RangeDescriptor> ranges, Predicate<RangeDescriptor> test) {
        return ranges.stream().filter(test).count();
    }

    private static boolean isLost(RangeDescriptor range, List<NodeId> chosen, NodeId next) {
        long lost = TargetResolver.voters(range)
                .filter(node -> node.equals(next) || chosen.contains(node))
                .count();
        return 2 * lost >= TargetResolver.voters(range).count();
    }
}
