package io.biplane.node.status;

import io.biplane.base.id.NodeId;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.trace.Measurement;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.kvserver.change.NodeState;
import io.biplane.kvserver.liveness.LivenessRecord;
import io.biplane.kvserver.liveness.LivenessView;
import io.biplane.kvserver.liveness.Membership;
import io.biplane.kvserver.replica.NodeViews;
import io.biplane.sqlserver.status.NodeInfo;

import java.util.List;
import java.util.Optional;

/**
 * What one node knows of all nodes from gossip.
 *
 * @param lifeNanos how long after a heartbeat a liveness record expires
 */
public record NodeTable(AddressBook book, NodeViews views, long lifeNanos, HostServices services) {
    /**
     * An operator has ended the decommission of a node. Reported whether or not anyone measures.
     */
    public record Decommissioned(NodeId node) implements Measurement {}

    List<NodeInfo> nodes() {
        return book.descriptors().stream().map(this::info).toList();
    }

    boolean isLive(NodeId node) {
        return views.liveness().current().isLive(node, views.clock().peek());
    }

    void onStored(LivenessRecord record) {
        if (record.membership() == Membership.DECOMMISSIONED) {
            services.measured(new Decommissioned(record.node()));
        }
    }

    private NodeInfo info(NodeDescriptor descriptor) {
        NodeId node = descriptor.id();
        LivenessView liveness = views.liveness().current();
        Optional<LivenessRecord> record = liveness.record(node);
        Membership membership = book.hasLeft(node)
                ? Membership.DECOMMISSIONED
                : record.map(LivenessRecord::membership).orElse(Membership.ACTIVE);
        return new NodeInfo(
                descriptor,
                record.map(known -> new NodeInfo.Liveness(
                        known.epoch(),
                        known.expiration(),
                        known.expiration().wallNanos() - lifeNanos,
                        known.draining())),
                isLive(node),
                liveness.state(node, views.clock().peek(), views.settings()) == NodeState.DEAD,
                NodeInfo.Standing.valueOf(membership.name()),
                views.stores().leases(node));
    }
}
