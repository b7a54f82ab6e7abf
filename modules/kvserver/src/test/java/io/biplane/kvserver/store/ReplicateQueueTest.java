package io.biplane.kvserver.store;

import static io.biplane.kvserver.fixture.KvCluster.SECONDS;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.kernel.network.PacketVerdict;
import io.biplane.kv.api.LeaseKind;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kvserver.fixture.KvCluster;
import io.biplane.kvserver.snapshot.Parcel;

import org.junit.jupiter.api.Test;

import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The queue that repairs ranges does not get in its own way. */
class ReplicateQueueTest {
    private static final Key KEY = KvCluster.key(0, 1);

    /**
     * A learner that cannot get its snapshot looks like a change left half done. The queue's
     * attempt to finish it is refused, as the change is under way; asked again at once it would be
     * refused for ever at one instant.
     */
    @Test
    void when_aChangeIsUnderWay_then_theQueueAsksSeldom() {
        KvCluster.Spec spec = KvCluster.Spec.of(5).ranges(1).quickRepairs();
        try (KvCluster cluster = KvCluster.ready(spec)) {
            int stranger = 1;
            while (cluster.plan.rangeOf(KEY).isOn(new NodeId(stranger))) {
                stranger++;
            }
            var cut = cluster.sim
                    .network()
                    .add(
                            "no snapshots",
                            packet -> packet.message() instanceof Parcel
                                    ? PacketVerdict.DROP
                                    : PacketVerdict.PASS);
            cluster.order(
                    cluster.leaseholder(KEY).orElseThrow(),
                    new Store.ChangeReplicas(
                            cluster.rangeOf(KEY),
                            Optional.of(new NodeId(stranger)),
                            Optional.empty()));
            cluster.run(2 * SECONDS);
            long before = cluster.sim.eventCount();
            cluster.run(30 * SECONDS);
            assertThat(cluster.sim.eventCount() - before).isLessThan(200_000);

            cut.end();
            cluster.run(10 * SECONDS);
            assertThat(cluster.descriptor(
                                    cluster.leaseholder(KEY).orElseThrow(), cluster.rangeOf(KEY))
                            .orElseThrow()
                            .replicas())
                    .hasSize(4);
            cluster.invariants.sweep();
        }
    }

    /**
     * A transferred lease is an expiration lease, which its holder replaces by an epoch lease. With
     * the holder's messages held back, that lease is still in the log when the step is proposed, so
     * the step has no effect. The queue would leave a range whose change failed for a whole round.
     */
    @Test
    void when_aLeaseUpgradeOvertakesAStep_then_theChangeGoesOn() {
        try (KvCluster cluster = KvCluster.ready(KvCluster.Spec.of(5).ranges(1).version(24, 1))) {
            RangeId range = cluster.rangeOf(KEY);
            RangeDescriptor before = cluster.plan.rangeOf(KEY);
            int holder = cluster.leaseholder(KEY).orElseThrow();
            int next = firstNode(node -> node != holder && before.isOn(new NodeId(node)));
            NodeId stranger = new NodeId(firstNode(node -> !before.isOn(new NodeId(node))));
            cluster.order(holder, new Store.TransferLease(range, new NodeId(next)));
            cluster.runUntil(() -> cluster.replica(next, range).orElseThrow().isLeader());
            cluster.run(20 * KvCluster.MILLIS);

            Runnable resume = cluster.silence(next, KEY);
            cluster.run(SECONDS);
            cluster.order(
                    next,
                    new Store.ChangeReplicas(
                            range, Optional.of(stranger), Optional.of(new NodeId(holder))));
            cluster.run(20 * KvCluster.MILLIS);
            assertThat(cluster.replica(next, range)
                            .orElseThrow()
                            .lease()
                            .orElseThrow()
                            .kind())
                    .isEqualTo(LeaseKind.EXPIRATION);
            resume.run();
            cluster.run(10 * SECONDS);

            assertThat(cluster.descriptor(next, range).orElseThrow().isOn(stranger))
                    .isTrue();
            cluster.invariants.sweep();
        }
    }

    private static int firstNode(IntPredicate fits) {
        return IntStream.rangeClosed(1, 5).filter(fits).findFirst().orElseThrow();
    }
}
