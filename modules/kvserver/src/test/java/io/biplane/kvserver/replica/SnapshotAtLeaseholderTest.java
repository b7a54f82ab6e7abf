package io.biplane.kvserver.replica;

import static io.biplane.kvserver.fixture.KvCluster.MILLIS;
import static io.biplane.kvserver.fixture.KvCluster.SECONDS;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Key;
import io.biplane.base.random.Latency;
import io.biplane.kernel.network.PacketVerdict;
import io.biplane.kernel.network.PacketView;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.command.Outgoing;
import io.biplane.kvserver.fixture.KvCluster;
import io.biplane.kvserver.store.RaftEnvelope;
import io.biplane.kvserver.store.Store;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** The replica that has the lease gets a snapshot. */
class SnapshotAtLeaseholderTest {
    private static final Key KEY = KvCluster.key(1, 7);
    private static final Key OTHER = KvCluster.key(1, 8);

    private static KvCluster ready(int year, int release) {
        return KvCluster.ready(
                KvCluster.Spec.of(3).version(year, release).config(KvCluster::noLogs));
    }

    /** An epoch lease outlasts the leadership of a node that the range's others do not hear. */
    @Test
    void when_aWriteIsStillOnItsWay_then_itKeepsItsLatches() {
        try (KvCluster cluster = ready(24, 1)) {
            int holder = cluster.leaseholder(KEY).orElseThrow();
            cluster.put(holder, KEY, "before");
            Runnable hear = cluster.deafen(holder, KEY);
            Runnable speak = cluster.silence(holder, KEY);
            List<BatchReply> replies = new ArrayList<>();
            for (String value : List.of("one", "other")) {
                KvRequest swap =
                        new KvRequest.ConditionalPut(KEY, "before".getBytes(), value.getBytes());
                cluster.call(holder, cluster.newTxn(holder), replies::add, swap);
            }
            cluster.run(7 * SECONDS);
            hear.run();
            speak.run();
            cluster.run(5 * SECONDS);

            assertThat(snapshotsTo(cluster, holder)).isPositive();
            assertThat(replies)
                    .hasExactlyElementsOfTypes(
                            BatchReply.Ok.class, BatchReply.ConditionFailed.class);
            assertThat(cluster.get(holder, KEY)).contains("one");
        }
    }

    /** The invariant on leases of a former process stops the run if it is served under twice. */
    @Test
    void when_theLeaseComesInASnapshotThatIsNotSynced_then_itIsNotServedUnder() {
        try (KvCluster cluster = ready(25, 2)) {
            int holder = cluster.leaseholder(KEY).orElseThrow();
            int target = holder % 3 + 1;
            cluster.put(holder, KEY, "before");
            cluster.run(SECONDS / 10);
            Runnable hear = cluster.deafen(target, KEY);
            // A follower that lags keeps the group awake, so the leader notices its silence.
            cluster.put(holder, OTHER, "missed");
            read(cluster, holder, 5 * SECONDS);
            transfer(cluster, holder, target);
            cluster.run(SECONDS / 2);
            cluster.host(target).disk().syncLatency(Latency.fixed(SECONDS));
            hear.run();
            cluster.runUntil(() -> snapshotsTo(cluster, target) > 0);

            assertThat(read(cluster, target, 100 * MILLIS)).isEmpty();
            restart(cluster, target);
            assertThat(cluster.get(target, KEY)).contains("before");
            assertThat(snapshotsTo(cluster, target)).isEqualTo(2);
        }
    }

    /** The lease is in the log, but the next process neither has it in its rows nor applies it. */
    @Test
    void when_aSnapshotJumpsOverTheLeaseOfAFormerProcess_then_itIsNotServedUnder() {
        try (KvCluster cluster = ready(25, 2)) {
            int holder = cluster.leaseholder(KEY).orElseThrow();
            int target = holder % 3 + 1;
            cluster.put(target, KEY, "before");
            cluster.run(SECONDS / 10);
            var link = cluster.sim
                    .network()
                    .add("only proposals, late", packet -> onlyProposals(packet, target));
            transfer(cluster, holder, target);
            cluster.runUntil(() -> cluster.changes.stream()
                    .anyMatch(seen -> seen.change() instanceof KvServerChange.LeaseTransferred));
            cluster.host(target).disk().syncLatency(Latency.fixed(10 * SECONDS));
            cluster.run(100 * MILLIS);
            Runnable hear = cluster.deafen(target, KEY);
            KvRequest write = new KvRequest.Put(OTHER, "late".getBytes());
            cluster.call(target, cluster.newTxn(target), lost -> {}, write);
            assertThat(read(cluster, target, 4300 * MILLIS)).isNotEmpty();

            restart(cluster, target);
            link.end();
            hear.run();
            assertThat(cluster.get(target, OTHER)).contains("late");
            assertThat(snapshotsTo(cluster, target)).isPositive();
        }
    }

    /** They reach the leader when that waits for the node no more, and cuts the log. */
    private static PacketVerdict onlyProposals(PacketView packet, int from) {
        if (!packet.from().equals("n" + from)
                || !(packet.message() instanceof RaftEnvelope envelope)) {
            return PacketVerdict.PASS;
        }
        return envelope.items().stream()
                        .anyMatch(item -> item.message() instanceof Outgoing.Proposal)
                ? new PacketVerdict.Delay(4200 * MILLIS, false)
                : PacketVerdict.DROP;
    }

    private static void transfer(KvCluster cluster, int from, int to) {
        cluster.order(from, new Store.TransferLease(cluster.rangeOf(KEY), new NodeId(to)));
    }

    private static void restart(KvCluster cluster, int node) {
        cluster.host(node).powerOff();
        cluster.host(node).disk().syncLatency(Latency.fixed(MILLIS));
        cluster.boot(node);
    }

    /** What a node has answered of the reads that it was sent for so long. */
    private static List<BatchReply> read(KvCluster cluster, int node, long nanos) {
        List<BatchReply> replies = new ArrayList<>();
        for (long at = 0; at < nanos; at += 50 * MILLIS) {
            cluster.call(node, cluster.newTxn(node), replies::add, new KvRequest.Get(KEY));
            cluster.run(50 * MILLIS);
        }
        return replies;
    }

    private static long snapshotsTo(KvCluster cluster, int node) {
        var delivered =
                new KvServerChange.SnapshotDelivered(cluster.rangeOf(KEY), new NodeId(node));
        return cluster.changes.stream()
                .filter(seen -> seen.change().equals(delivered))
                .count();
    }
}
