package io.biplane.sqlserver.control;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.id.NodeId;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.ast.StatusStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Null;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.status.DecommissionRules;
import io.biplane.sqlserver.status.NodeInfo;
import io.biplane.sqlserver.status.StatusReply;
import io.biplane.sqlserver.status.StatusRequest;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The gossip tables and ALTER NODE. Source: docs/reference/operations.md §2 and §3. */
@NullMarked
final class NodeStatements {
    private final ControlContext context;

    NodeStatements(ControlContext context) {
        this.context = context;
    }

    /** A virtual cluster counts only its own ranges. */
    Promise<List<Object[]>> gossipNodes() {
        return nodes().flatMap(nodes -> ranges().map(ranges -> nodes.stream()
                .filter(node -> node.standing() != NodeInfo.Standing.DECOMMISSIONED)
                .map(node -> nodeRow(node, replicas(node.id(), ranges)))
                .toList()));
    }

    private static Object[] nodeRow(NodeInfo node, long replicas) {
        NodeDescriptor descriptor = node.descriptor();
        return new Object[] {
            (long) node.id().value(),
            descriptor.address(),
            descriptor.address(),
            descriptor.locality().toString(),
            descriptor.binary().toString(),
            "v" + descriptor.binary() + ".0",
            time(descriptor.startedAtNanos()),
            node.isLive(),
            replicas,
            node.leases().isPresent() ? (Object) (long) node.leases().getAsInt() : Null.NULL
        };
    }

    Promise<List<Object[]>> gossipLiveness() {
        return nodes().map(nodes -> nodes.stream()
                .flatMap(node -> node.liveness().stream().map(record -> new Object[] {
                    (long) node.id().value(),
                    record.epoch(),
                    record.expiration().toString(),
                    record.isDraining(),
                    node.standing() != NodeInfo.Standing.ACTIVE,
                    node.standing().word(),
                    time(record.updatedAtNanos())
                }))
                .toList());
    }

    private static Object time(long wallNanos) {
        return wallNanos > 0 ? RowCodec.timestamp(wallNanos) : Null.NULL;
    }

    /** Checks all nodes of the statement before it changes any. */
    Promise<List<Object[]>> alter(StatusStatement.AlterNodes statement) {
        return nodes().flatMap(all -> {
            List<NodeInfo> named =
                    statement.nodes().stream().map(id -> find(all, id)).toList();
            return switch (statement.action()) {
                case DRAIN -> drain(named);
                case CHECK_DECOMMISSION -> ranges().map(ranges -> blocked(named, all, ranges));
                case START_DECOMMISSION -> mark(named, NodeInfo.Standing.DECOMMISSIONING);
                case END_DECOMMISSION ->
                    ranges().then(ranges -> named.forEach(node -> checkMayLeave(node, ranges)))
                            .flatMap(ranges -> mark(named, NodeInfo.Standing.DECOMMISSIONED));
                case RECOMMISSION -> {
                    named.forEach(NodeStatements::checkMayReturn);
                    yield mark(named, NodeInfo.Standing.ACTIVE);
                }
            };
        });
    }

    private static NodeInfo find(List<NodeInfo> all, int id) {
        return all.stream()
                .filter(node -> node.id().value() == id)
                .findFirst()
                .orElseThrow(() -> SqlError.of(
                                SqlState.UNDEFINED_OBJECT, "the cluster has no node " + id)
                        .hint("The nodes are "
                                + all.stream()
                                        .map(node -> String.valueOf(node.id().value()))
                                        .collect(Collectors.joining(", "))
                                + ".")
                        .toException());
    }

    private Promise<List<Object[]>> drain(List<NodeInfo> nodes) {
        return Async.collect(
                nodes,
                node -> context.coordinator()
                        .status(new StatusRequest.Drain(node.id()))
                        .map(reply -> {
                            long remaining = ((StatusReply.Draining) reply).remaining();
                            return new Object[] {(long) node.id().value(), remaining, remaining == 0
                            };
                        }));
    }

    private static List<Object[]> blocked(
            List<NodeInfo> leaving, List<NodeInfo> all, List<RangeDescriptor> ranges) {
        DecommissionRules rules = new DecommissionRules(
                ids(leaving, node -> true),
                ids(all, node -> node.standing() != NodeInfo.Standing.ACTIVE),
                ids(all, node -> !node.isDead()),
                ids(all, NodeInfo::isLive)::contains);
        List<Object[]> rows = new ArrayList<>();
        for (NodeId node : rules.leaving()) {
            List<RangeDescriptor> blocked = rules.blocked(node, ranges);
            if (!blocked.isEmpty()) {
                rows.add(new Object[] {
                    (long) node.value(), (long) blocked.size(), rules.reason(blocked.get(0))
                });
            }
        }
        return rows;
    }

    private static List<NodeId> ids(List<NodeInfo> nodes, Predicate<NodeInfo> condition) {
        return nodes.stream().filter(condition).map(NodeInfo::id).toList();
    }

    private static void checkMayLeave(NodeInfo node, List<RangeDescriptor> ranges) {
        if (node.standing() == NodeInfo.Standing.ACTIVE) {
            throw new SqlException(
                    SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                    "can only fully decommission an already decommissioning node; " + node.id()
                            + " found to be active");
        }
        if (replicas(node.id(), ranges) > 0) {
            throw new SqlException(
                    SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                    node.id() + " still has " + replicas(node.id(), ranges) + " replicas");
        }
    }

    private static void checkMayReturn(NodeInfo node) {
        if (node.standing() == NodeInfo.Standing.DECOMMISSIONED) {
            throw SqlError.of(
                            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                            "can only recommission a decommissioning node; " + node.id()
                                    + " found to be decommissioned")
                    .hint("Add a new node instead.")
                    .toException();
        }
    }

    private Promise<List<Object[]>> mark(List<NodeInfo> nodes, NodeInfo.Standing standing) {
        return Async.each(
                        nodes,
                        node -> context.coordinator()
                                .status(new StatusRequest.SetStanding(node.id(), standing)))
                .map(_ -> List.of());
    }

    private static long replicas(NodeId node, List<RangeDescriptor> ranges) {
        return ranges.stream().filter(range -> range.isOn(node)).count();
    }

    private Promise<List<NodeInfo>> nodes() {
        return context.coordinator()
                .status(StatusRequest.ListNodes.INSTANCE)
                .map(reply -> ((StatusReply.Nodes) reply).nodes());
    }

    private Promise<List<RangeDescriptor>> ranges() {
        return context.ranges().descriptors(TenantKeys.span(context.server().tenant()));
    }
}
