package io.biplane.sqlserver.status;

import io.biplane.base.id.NodeId;
import io.biplane.kv.api.RangeDescriptor;

import java.util.List;
import java.util.function.Predicate;

/**
 * The check before a decommission: each range must have nodes enough for its replicas. Source:
 * docs/reference/operations.md §3.
 *
 * @param leaving the nodes that are to leave together
 * @param marked those that were told to leave before
 * @param notDead the members that may take a replica, at the latest when they are back
 * @param isUp whether a node takes part in the cluster now
 */
public record DecommissionRules(
        List<NodeId> leaving, List<NodeId> marked, List<NodeId> notDead, Predicate<NodeId> isUp) {
    public DecommissionRules {
        leaving = List.copyOf(leaving);
        marked = List.copyOf(marked);
        notDead = List.copyOf(notDead);
    }

    /** Those of {@code ranges} that keep {@code node} from leaving. */
    public List<RangeDescriptor> blocked(NodeId node, List<RangeDescriptor> ranges) {
        return ranges.stream()
                .filter(range -> range.isOn(node) && isBlocked(range))
                .toList();
    }

    /** Why a range is blocked, in CockroachDB's words. */
    public String reason(RangeDescriptor range) {
        return free(range) + " of " + notDead.stream().filter(this::stays).count()
                + " live stores are able to take a new replica for the range;"
                + " likely not enough nodes in cluster";
    }

    private boolean stays(NodeId node) {
        return !leaving.contains(node) && !marked.contains(node);
    }

    private long free(RangeDescriptor range) {
        return notDead.stream().filter(node -> stays(node) && !range.isOn(node)).count();
    }

    /**
     * A range that is changing its replicas is not checked, unless it is getting its third: no
     * range goes back from three.
     */
    private boolean isBlocked(RangeDescriptor range) {
        long staying = range.replicas().stream()
                .filter(replica -> stays(replica.node()))
                .count();
        return (!range.isChanging() || isGettingItsThird(range))
                && staying + free(range)
                        < Math.min(range.replicas().size(), RangeDescriptor.VOTERS_MIN);
    }

    /** The learner of a node that is down is taken back. */
    private boolean isGettingItsThird(RangeDescriptor range) {
        return range.replicas().size() == RangeDescriptor.VOTERS_MIN
                && range.replicas().stream()
                        .allMatch(replica ->
                                !marked.contains(replica.node()) && isUp.test(replica.node()));
    }
}
