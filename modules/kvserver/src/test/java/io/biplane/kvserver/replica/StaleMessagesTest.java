package io.biplane.kvserver.replica;

import static io.biplane.kvserver.fixture.KvCluster.SECONDS;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.network.PacketVerdict;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kvserver.command.Outgoing;
import io.biplane.kvserver.fixture.KvCluster;
import io.biplane.kvserver.store.RaftEnvelope;
import io.biplane.kvserver.store.Store;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What arrives when its time is long over does no harm. */
class StaleMessagesTest {
    private static final Key KEY = KvCluster.key(1, 7);

    @Test
    void when_sendersNeverGiveUp_then_aWriteThatIsRepeatedMinutesLaterIsKnown() {
        KvCluster.Spec spec = KvCluster.Spec.of(3)
                .setting("kv.replica_circuit_breaker.slow_replication_threshold", "0s");
        try (KvCluster cluster = KvCluster.ready(spec)) {
            BatchRequest write = new BatchRequest(
                    TenantId.SYSTEM,
                    cluster.newTxn(1),
                    Timestamp.ZERO,
                    Timestamp.ZERO,
                    List.of(new KvRequest.Put(KEY, "first".getBytes())));
            BatchReply answer = cluster.ask(1, write);
            cluster.run(125 * SECONDS);
            cluster.put(1, KEY, "second");

            assertThat(cluster.ask(1, write)).isEqualTo(answer);
            assertThat(cluster.get(1, KEY)).contains("second");
        }
    }

    /** Supporters go by their clocks, and may withdraw at once. */
    @Test
    void when_allClocksStepPastThePromises_then_aLeaderThatIsCutOffServesNoMore() {
        try (KvCluster cluster = KvCluster.ready(KvCluster.Spec.of(3).version(25, 2))) {
            int holder = cluster.leaseholder(KEY).orElseThrow();
            cluster.put(holder, KEY, "before");
            cluster.sim
                    .network()
                    .add(
                            "all apart",
                            packet -> packet.from().equals(packet.to())
                                    ? PacketVerdict.PASS
                                    : PacketVerdict.DROP);
            cluster.run(SECONDS / 100);
            assertThat(cluster.get(holder, KEY)).contains("before");
            cluster.sim.hosts().forEach(host -> host.clock().jump(3 * SECONDS));

            List<BatchReply> replies = new ArrayList<>();
            cluster.call(holder, cluster.newTxn(holder), replies::add, new KvRequest.Get(KEY));
            cluster.run(SECONDS);
            assertThat(replies).isEmpty();
        }
    }

    /** A node hears neither that its replica was removed nor that it is to have another. */
    @Test
    void when_aFormerReplicaIsToldThatItHasLeft_then_itsSuccessorOnTheNodeJoins() {
        try (KvCluster cluster = KvCluster.ready(KvCluster.Spec.of(3))) {
            RangeId range = cluster.rangeOf(KEY);
            int holder = cluster.leaseholder(KEY).orElseThrow();
            int away = holder % 3 + 1;
            Optional<NodeId> node = Optional.of(new NodeId(away));
            Runnable hear = cluster.deafen(away, KEY);
            cluster.order(holder, new Store.ChangeReplicas(range, Optional.empty(), node));
            cluster.run(SECONDS);
            cluster.order(holder, new Store.ChangeReplicas(range, node, Optional.empty()));
            cluster.run(SECONDS);
            cluster.host(away).kill();
            cluster.boot(away);
            hear.run();
            List<Outgoing> told = new ArrayList<>();
            cluster.sim.network().add("nothing before too old", packet -> {
                if (!packet.to().equals("n" + away)
                        || !(packet.message() instanceof RaftEnvelope envelope)) {
                    return PacketVerdict.PASS;
                }
                envelope.items().stream()
                        .map(RaftEnvelope.Item::message)
                        .filter(Outgoing.TooOld.class::isInstance)
                        .forEach(told::add);
                return told.isEmpty() ? PacketVerdict.DROP : PacketVerdict.PASS;
            });
            cluster.run(15 * SECONDS);

            assertThat(told).isNotEmpty();
            assertThat(cluster.descriptor(away, range))
                    .isPresent()
                    .isEqualTo(cluster.descriptor(holder, range));
        }
    }
}
