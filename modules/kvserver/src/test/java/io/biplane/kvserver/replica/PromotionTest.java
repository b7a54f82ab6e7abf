package io.biplane.kvserver.replica;

import static io.biplane.kvserver.fixture.KvCluster.SECONDS;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.kernel.network.PacketVerdict;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.command.Outgoing;
import io.biplane.kvserver.command.ReplicatedCommand;
import io.biplane.kvserver.fixture.KvCluster;
import io.biplane.kvserver.store.RaftEnvelope;
import io.biplane.kvserver.store.Store;
import io.biplane.raft.message.RaftMessage;
import io.biplane.settings.registry.SettingsSnapshot;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A holder proposes to turn its lease into a leader lease, and hears nothing any more. The others
 * apply that, elect a leader, and take the lease: the one before must not be served under then.
 */
class PromotionTest {
    private static final Key KEY = KvCluster.key(1, 7);

    @Test
    void when_anExpirationLeaseIsPromotedUnheard_then_itEndsWithTheSupport() {
        try (KvCluster cluster = KvCluster.ready(KvCluster.Spec.of(3).version(25, 2))) {
            int holder = cluster.leaseholder(KEY).orElseThrow();
            int next = holder % 3 + 1;
            cluster.order(holder, new Store.TransferLease(cluster.rangeOf(KEY), new NodeId(next)));
            deafen(cluster, next);
        }
    }

    @Test
    void when_anEpochLeaseIsPromotedUnheard_then_itEndsWithTheSupport() {
        try (KvCluster cluster = KvCluster.ready(KvCluster.Spec.of(3).version(25, 1))) {
            int holder = cluster.leaseholder(KEY).orElseThrow();
            cluster.finalizeVersion(new ClusterVersion(25, 2));
            deafen(cluster, holder);
        }
    }

    /** Were it the range of the settings that waits for them to agree, they never would. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void when_nodesDisagreeOnFortification_then_whoeverLeadsGetsALease(int behindHolder) {
        try (KvCluster cluster = KvCluster.ready(KvCluster.Spec.of(3).version(25, 2))) {
            int holder = cluster.leaseholder(KEY).orElseThrow();
            int other = (holder + behindHolder - 1) % 3 + 1;
            SettingsSnapshot off = SettingsSnapshot.ofSystem(
                    new TreeMap<>(Map.of("kv.raft.leader_fortification.fraction_enabled", "0")));
            cluster.sim.after(0, () -> cluster.refs(other).views().settings().set(off));
            cluster.host(holder).powerOff();
            cluster.run(20 * SECONDS);
            cluster.put(other, KEY, "served");
            assertThat(cluster.get(other, KEY)).contains("served");
        }
    }

    /** Nobody writes, so the first command that a holder sends to be appended is its next lease. */
    private static void deafen(KvCluster cluster, int holder) {
        RangeId range = cluster.rangeOf(KEY);
        String host = cluster.host(holder).name();
        AtomicBoolean hasProposed = new AtomicBoolean();
        var deaf = cluster.sim.network().add("deaf", packet -> {
            List<RaftMessage> messages = messages(packet.message(), range);
            if (packet.from().equals(host)
                    && messages.stream().anyMatch(PromotionTest::hasCommand)) {
                hasProposed.set(true);
            }
            return hasProposed.get() && packet.to().equals(host)
                    ? PacketVerdict.DROP
                    : PacketVerdict.PASS;
        });
        cluster.run(20 * SECONDS);
        assertThat(hasProposed).isTrue();
        assertThat(cluster.changes)
                .anyMatch(seen -> seen.change() instanceof KvServerChange.LeaseExpired taken
                        && taken.range().equals(range));
        deaf.end();
        cluster.put(holder, KEY, "served");
        assertThat(cluster.get(holder, KEY)).contains("served");
    }

    private static List<RaftMessage> messages(Object packet, RangeId range) {
        return packet instanceof RaftEnvelope envelope
                ? envelope.items().stream()
                        .filter(item -> item.range().equals(range)
                                && item.message() instanceof Outgoing.Raft)
                        .map(item -> ((Outgoing.Raft) item.message()).message())
                        .toList()
                : List.of();
    }

    private static boolean hasCommand(RaftMessage message) {
        return message instanceof RaftMessage.AppendRequest append
                && append.entries().stream()
                        .anyMatch(entry -> entry.payload() instanceof ReplicatedCommand);
    }
}
