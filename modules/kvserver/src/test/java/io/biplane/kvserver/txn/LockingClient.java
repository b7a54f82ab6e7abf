package io.biplane.kvserver.txn;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.Locking;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.route.KvClient;
import io.biplane.kvserver.fixture.KvCluster;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One transaction that locks rows through a node's KV client. */
final class LockingClient {
    static final Locking EXCLUSIVE = new Locking(Locking.Strength.EXCLUSIVE, Locking.Wait.BLOCK, 0);
    static final Locking SHARED = new Locking(Locking.Strength.SHARED, Locking.Wait.BLOCK, 0);

    final int node;
    final TxnMeta meta;
    private final KvCluster cluster;

    LockingClient(KvCluster cluster, int node, Key anchor, int priority) {
        this.cluster = cluster;
        this.node = node;
        this.meta = new TxnMeta(
                cluster.newTxn(node),
                anchor,
                priority,
                cluster.refs(node).views().clock().watch());
    }

    CompletableFuture<BatchReply> lock(Key key) {
        return send(EXCLUSIVE, Timestamp.ZERO, List.of(new KvRequest.Get(key)));
    }

    CompletableFuture<BatchReply> lock(Locking how, KvRequest request) {
        return send(how, Timestamp.ZERO, List.of(request));
    }

    CompletableFuture<BatchReply> commit(KvRequest... requests) {
        return send(Locking.NONE, Timestamp.ZERO, List.of(requests));
    }

    CompletableFuture<BatchReply> send(Locking how, Timestamp readAt, List<KvRequest> requests) {
        return call(
                cluster,
                node,
                new BatchRequest(TenantId.SYSTEM, cluster.newTxn(node), readAt, readAt, requests)
                        .withMeta(meta)
                        .withLocking(how));
    }

    /** The reply arrives outside of any actor, so that its callbacks may send again. */
    static CompletableFuture<BatchReply> call(KvCluster cluster, int node, BatchRequest batch) {
        CompletableFuture<BatchReply> reply = new CompletableFuture<>();
        cluster.sim.after(
                0,
                () -> cluster.call(
                        node, batch, answer -> cluster.sim.after(0, () -> reply.complete(answer))));
        return reply;
    }

    void rollback() {
        cluster.sim.after(0, () -> {
            if (cluster.host(node).isRunning()) {
                cluster.refs(node).systemClient().tell(new KvClient.Rollback(meta.id()));
            }
        });
    }
}
