package io.biplane.testbed.cluster;

import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.server.KvServerProtocol;

import java.util.ArrayList;
import java.util.List;

/** Sends batches of the first virtual cluster straight to a leaseholder, bypassing SQL. */
final class RawBatches {
    static final TenantId MAIN = new TenantId(BootstrapLayout.FIRST_APPLICATION_TENANT);

    private RawBatches() {}

    /** Sends requests for one range and waits for the reply. */
    static BatchReply send(TestCluster test, List<KvRequest> requests) {
        Key key = requests.get(0).span().start();
        RangeDescriptor range = test.cluster.ranges().stream()
                .filter(each -> each.span().contains(key))
                .findFirst()
                .orElseThrow();
        NodeId holder = test.cluster.leaseholder(range.id()).orElseThrow();
        SimNode node = test.cluster.nodeOf(holder).orElseThrow();
        TxnId id = new TxnId(holder.value(), test.sim.nowNanos(), 1);
        BatchRequest batch = new BatchRequest(MAIN, id, Timestamp.ZERO, Timestamp.ZERO, requests);
        List<BatchReply> replies = new ArrayList<>();
        node.intrude(
                Behaviors.<BatchAnswer>setup(context -> {
                    KvServerProtocol.Forwarded message = new KvServerProtocol.Forwarded(
                            holder, range.id(), Timestamp.ZERO, batch, 1, context.getSelf());
                    HostServices.of(context.getSystem())
                            .transport()
                            .send(node.name(), KvServerProtocol.SERVICE, message);
                    return Behaviors.receiveMessage(answer -> {
                        replies.add(answer.reply());
                        return Behaviors.stopped();
                    });
                }),
                "raw-batch");
        test.runUntil(() -> !replies.isEmpty(), 30);
        return replies.get(0);
    }
}
