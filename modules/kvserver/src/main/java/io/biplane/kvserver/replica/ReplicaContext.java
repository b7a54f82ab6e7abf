package io.biplane.kvserver.replica;

import io.biplane.base.codec.RecordFormat;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.config.KvCostModel;
import io.biplane.kv.route.KvClient;
import io.biplane.kvserver.change.RecordsWritten;
import io.biplane.storage.engine.Engine;

import java.util.List;

/**
 * What a replica works with. The node's part is shared by all replicas of the node.
 *
 * @param range whose replica
 * @param node the node's part
 */
public record ReplicaContext(RangeId range, ReplicaNode node) {
    NodeId self() {
        return node.self();
    }

    HostServices services() {
        return node.services();
    }

    Engine engine() {
        return node.engine();
    }

    KvCostModel costs() {
        return node.settings().costs();
    }

    ReplicaObserver observer() {
        return node.observer();
    }

    boolean checksLeaseSequence() {
        return node.settings().plantedBug() != PlantedKvBug.IGNORE_LEASE_SEQUENCE;
    }

    /** The form in which records are written now; asked for when some are. */
    int writtenFormat() {
        int format = activeFormat();
        if (services().isMeasuring()) {
            services().measured(new RecordsWritten(format));
        }
        return format;
    }

    private int activeFormat() {
        return RecordFormat.of(node.views().version().current());
    }

    /** As far as this node has heard. */
    boolean isDraining(NodeId other) {
        return node().views().liveness().current().isDraining(other);
    }

    /** As far as this node has heard. */
    boolean isLive(NodeId other) {
        return node().views()
                .liveness()
                .current()
                .isLive(other, node().views().clock().peek());
    }

    /** As far as this node knows: a connection ends some seconds after the last answer. */
    boolean isConnected(NodeId other) {
        return node.ports().isConnected().test(other);
    }

    /** Whether a node's liveness record is known, and ran out so long ago or longer. */
    boolean hasExpired(NodeId other, long agoNanos) {
        Timestamp now = node().views().clock().peek();
        return node().views().liveness().current().hasExpired(other, agoNanos, now);
    }

    /** Has the node's own client push a transaction, so that it works for a stopped tenant too. */
    void push(TxnMeta holder, boolean force, List<Span> met) {
        node.ports()
                .store()
                .tell(new ReplicaNotice.PushWanted(range, new KvClient.Push(holder, force, met)));
    }

    long nowNanos() {
        return node.services().monotonicNanos();
    }
}
