package io.biplane.kvserver.feed;

import static io.biplane.kvserver.fixture.KvCluster.MILLIS;
import static io.biplane.kvserver.fixture.KvCluster.SECONDS;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.network.PacketVerdict;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.server.KvServerProtocol;
import io.biplane.kvserver.closed.ClosedUpdate;
import io.biplane.kvserver.fixture.KvCluster;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Closed timestamps, as seen by reads that a follower serves without a message to another node. */
class ClosedTimestampTest {
    private static final int NODES = 4;
    private static final Key A = KvCluster.key(0, 10);
    private static final Key B = KvCluster.key(0, 90);

    private final KvCluster cluster = KvCluster.ready(KvCluster.Spec.of(NODES)
                    .ranges(1)
                    .setting("kv.allocator.lease_rebalance_threshold", "1"))
            .configure(Map.of());
    private int updates;
    private int forwardedReads;

    @BeforeEach
    void watch() {
        cluster.sim.network().add("watch", packet -> {
            updates += packet.message() instanceof ClosedUpdate ? 1 : 0;
            forwardedReads += packet.message() instanceof KvServerProtocol.Forwarded sent
                            && sent.batch().isHistorical()
                    ? 1
                    : 0;
            return PacketVerdict.PASS;
        });
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Reads the value of 4.2 s ago, and returns whether the node served it by itself. */
    private boolean readsLocally(int node, Key key, String expected) {
        int before = forwardedReads;
        Timestamp at = Timestamp.of(cluster.host(node).clock().wallNanos() - 4_200 * MILLIS);
        assertThat(value(cluster.ask(node, read(node, key, at)))).isEqualTo(expected);
        return forwardedReads == before;
    }

    private BatchRequest read(int node, Key key, Timestamp at) {
        return new BatchRequest(
                TenantId.SYSTEM,
                cluster.newTxn(node),
                at,
                Timestamp.ZERO,
                List.of(new KvRequest.Get(key)));
    }

    private static String value(BatchReply reply) {
        return ((KvResponse.Value) ((BatchReply.Ok) reply).responses().get(0))
                .value()
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElse("");
    }

    private int follower(Key key) {
        int holder = cluster.leaseholder(key).orElseThrow();
        return cluster.plan.rangeOf(key).replicas().stream()
                .map(replica -> replica.node().value())
                .filter(node -> node != holder)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void when_nothingHasAsked_then_noMessageIsSentAndAfterwardsOnePerPeerAndInterval() {
        cluster.put(1, A, "a");
        cluster.run(5 * SECONDS);
        assertThat(updates).isZero();

        assertThat(readsLocally(follower(A), A, "a")).isFalse();
        cluster.ask(1, new KvRequest.Split(B, Timestamp.MAX));
        cluster.run(5 * SECONDS);
        updates = 0;
        cluster.run(10 * SECONDS);
        assertThat(updates).as("two ranges, two followers, 50 intervals").isBetween(98, 102);
    }

    @Test
    void when_aRangeHasStartedClosing_then_itContinuesAfterSplitsLeaseMovesAndRestarts() {
        cluster.put(1, B, "b");
        readsLocally(follower(A), A, "");
        cluster.ask(1, new KvRequest.Split(B, Timestamp.MAX));
        cluster.ask(1, new KvRequest.RelocateLease(B, new NodeId(follower(B))));
        cluster.run(6 * SECONDS);
        assertThat(readsLocally(follower(B), B, "b")).isTrue();

        for (int node = 1; node <= NODES; node++) {
            cluster.host(node).kill();
        }
        cluster.bootAll().run(20 * SECONDS);
        assertThat(readsLocally(follower(B), B, "b")).isTrue();
        assertThat(readsLocally(follower(A), A, "")).isTrue();
    }

    @Test
    void when_aFollowerMissesWrites_then_itServesNothingAboveThemUntilItHasCaughtUp() {
        int follower = follower(A);
        readsLocally(follower, A, "");
        cluster.run(SECONDS);
        // It still receives the side transport's updates.
        Runnable heal = cluster.deafen(follower, A);
        cluster.put(follower, A, "a");
        cluster.run(5 * SECONDS);
        assertThat(readsLocally(follower, A, "a")).isFalse();

        heal.run();
        cluster.run(5 * SECONDS);
        assertThat(readsLocally(follower, A, "a")).isTrue();
    }

    @Test
    void when_aFollowerHasMissedARevert_then_itServesNoReadOfTheNextEpoch() {
        int follower = follower(A);
        Timestamp kept = ((BatchReply.Ok) cluster.put(1, A, "kept")).at();
        Timestamp reverted = ((BatchReply.Ok) cluster.put(1, A, "reverted")).at();
        readsLocally(follower, A, "");
        cluster.run(5 * SECONDS);
        assertThat(readsLocally(follower, A, "reverted")).isTrue();

        cluster.deafen(follower, A);
        cluster.ask(1, new KvRequest.Revert(Span.of(A), kept, Timestamp.ZERO));
        cluster.ask(1, new KvRequest.Fence(Span.of(A), 1));

        assertThat(value(cluster.ask(follower, read(follower, A, reverted).withEpoch(1))))
                .isEqualTo("kept");
    }

    @Test
    void when_aFollowerJoinsByASnapshotAndTakesTheLease_then_theRangeKeepsClosing() {
        cluster.put(2, A, "a");
        readsLocally(2, A, "");
        cluster.run(2 * SECONDS);
        // Nodes 1 and 4 share a zone, so the allocator has no reason to undo the move.
        cluster.ask(2, new KvRequest.RelocateReplica(A, new NodeId(1), new NodeId(4)));
        cluster.ask(2, new KvRequest.RelocateLease(A, new NodeId(4)));
        cluster.run(3 * SECONDS);

        assertThat(cluster.leaseholder(A)).contains(4);
        assertThat(readsLocally(2, A, "a")).isTrue();
    }
}
