package io.biplane.kvserver.store;

import static io.biplane.kvserver.fixture.KvCluster.MILLIS;
import static io.biplane.kvserver.fixture.KvCluster.SECONDS;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.codec.RecordFormat;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.base.random.Latency;
import io.biplane.kernel.fault.HostFault;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kv.codec.RangeCodec;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.keys.MetaKeys;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.fixture.KvCluster;
import io.biplane.kvserver.invariant.ReplicaContents;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Splits on request. The fixture's invariants stop a run if replicas overlap or two serve a key.
 */
class SplitTest {
    private static final Key LEFT = KvCluster.key(0, 10);
    private static final Key AT = KvCluster.key(0, 50);
    private static final Key RIGHT = KvCluster.key(0, 90);
    private static final KvRequest SPLIT = new KvRequest.Split(AT, Timestamp.MAX);

    private static KvCluster ready(KvCluster.Spec spec) {
        KvCluster cluster = KvCluster.ready(spec.ranges(1));
        cluster.put(1, LEFT, "left");
        cluster.put(1, RIGHT, "right");
        return cluster;
    }

    private static List<RangeDescriptor> addressed(KvCluster cluster, int node) {
        BatchReply reply = cluster.ask(
                node, new KvRequest.Scan(MetaKeys.lookup(TenantId.SYSTEM, LEFT), 2, false));
        return ((KvResponse.Rows) ((BatchReply.Ok) reply).responses().get(0))
                .rows().stream()
                        .map(row -> RangeCodec.descriptor(row.value(), RecordFormat.NEWEST))
                        .toList();
    }

    /** Every replica of both halves runs, has caught up and holds the same rows. */
    private static void assertHealthy(KvCluster cluster, int node) {
        assertThat(cluster.get(node, LEFT)).contains("left");
        assertThat(cluster.get(node, RIGHT)).contains("right");
        assertThat(cluster.put(node, RIGHT.next(), "later")).isInstanceOf(BatchReply.Ok.class);
        cluster.run(3 * SECONDS);
        List<RangeDescriptor> halves = addressed(cluster, node);
        assertThat(halves.get(0).span().end()).isEqualTo(AT);
        assertThat(halves.get(1).span().start()).isEqualTo(AT);
        ReplicaContents contents = cluster.invariants.contents();
        for (RangeDescriptor half : halves) {
            assertThat(half.replicas().stream()
                            .map(replica -> contents.appliedIndex(half.id(), replica.node()))
                            .distinct())
                    .as("applied indexes of %s", half)
                    .hasSize(1);
        }
        assertThat(cluster.invariants.differentRows()).isEmpty();
        cluster.invariants.sweep();
    }

    /** The followers apply the split long before the leaseholder, whose disk is slow. */
    @Test
    void when_locksAreListedDuringASplit_then_noInvariantIsViolated() {
        try (KvCluster cluster = ready(KvCluster.Spec.of(3))) {
            int holder = cluster.leaseholder(LEFT).orElseThrow();
            cluster.ask(holder, new KvRequest.Split(RIGHT, Timestamp.MAX));
            cluster.host(holder).disk().syncLatency(Latency.fixed(300 * MILLIS));
            List<BatchReply> replies = new ArrayList<>();
            cluster.call(holder, cluster.newTxn(holder), replies::add, SPLIT);
            for (int i = 0; i < 100; i++) {
                cluster.call(
                        holder,
                        cluster.newTxn(holder),
                        replies::add,
                        new KvRequest.QueryLocks(Span.of(LEFT)));
                cluster.run(20 * MILLIS);
            }
            cluster.run(2 * SECONDS);
            assertThat(replies).hasSize(101).hasOnlyElementsOfType(BatchReply.Ok.class);
        }
    }

    private static int follower(KvCluster cluster) {
        int holder = cluster.leaseholder(LEFT).orElseThrow();
        return cluster.plan.rangeOf(LEFT).replicas().stream()
                .map(replica -> replica.node().value())
                .filter(node -> node != holder)
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"24, 1", "25, 2"})
    void when_aRangeIsSplitUnderLoad_then_noRequestFailsOrTakes50Millis(int year, int release) {
        try (KvCluster cluster = ready(KvCluster.Spec.of(5).version(year, release))) {
            List<BatchReply> replies = new ArrayList<>();
            List<Long> latencies = new ArrayList<>();
            for (int i = 0; i < 400; i++) {
                int node = 1 + i % 5;
                long sentAtNanos = cluster.sim.nowNanos();
                cluster.call(
                        node,
                        cluster.newTxn(node),
                        reply -> {
                            replies.add(reply);
                            latencies.add(cluster.sim.nowNanos() - sentAtNanos);
                        },
                        new KvRequest.Put(KvCluster.key(0, 20 + i * 7 % 60), new byte[1]));
                if (i == 100) {
                    cluster.call(2, cluster.newTxn(2), replies::add, SPLIT);
                }
                cluster.run(MILLIS / 2);
            }
            cluster.run(SECONDS);

            assertThat(replies).hasSize(401).hasOnlyElementsOfType(BatchReply.Ok.class);
            assertThat(Collections.max(latencies)).isLessThan(50 * MILLIS);
            assertHealthy(cluster, 3);
            assertThat(cluster.changes)
                    .noneMatch(seen -> seen.change() instanceof KvServerChange.SnapshotSent);
        }
    }

    @Test
    void when_aSplitIsAnswered_then_bothAddressingRecordsAreThere() {
        try (KvCluster cluster = ready(KvCluster.Spec.of(3))) {
            assertThat(cluster.ask(2, SPLIT)).isInstanceOf(BatchReply.Ok.class);

            List<RangeDescriptor> halves = addressed(cluster, 3);
            RangeDescriptor before = cluster.plan.rangeOf(LEFT);
            RangeId next = new RangeId(cluster.plan.seeds().size() + 1);
            assertThat(halves)
                    .containsExactly(before.leftOf(AT), before.rightOf(AT, next, Timestamp.MAX));

            assertThat(cluster.ask(1, SPLIT)).as("repeated").isInstanceOf(BatchReply.Ok.class);
            assertThat(addressed(cluster, 3)).isEqualTo(halves);

            assertThat(cluster.ask(1, new KvRequest.Unsplit(AT))).isInstanceOf(BatchReply.Ok.class);
            assertThat(addressed(cluster, 3).get(1).splitEnforcedUntil()).isEqualTo(Timestamp.ZERO);
        }
    }

    @Test
    void when_theKeyCannotStartARange_then_nothingChanges() {
        try (KvCluster cluster = ready(KvCluster.Spec.of(3))) {
            for (Key key : List.of(
                    Keyspace.liveness(new NodeId(2)),
                    TenantKeys.table(TenantId.SYSTEM, 7),
                    TenantKeys.table(new TenantId(3), 7))) {
                assertThat(cluster.ask(1, new KvRequest.Split(key, Timestamp.MAX)))
                        .isInstanceOfSatisfying(
                                BatchReply.Rejected.class,
                                no -> assertThat(no.message()).contains("system tables"));
            }
            assertThat(cluster.ask(1, new KvRequest.Unsplit(AT)))
                    .isInstanceOfSatisfying(
                            BatchReply.Rejected.class,
                            no -> assertThat(no.message()).contains("is not the start of a range"));
            assertThat(cluster.invariants.rightHalves()).isEmpty();
        }
    }

    /** Without its record the write would be evaluated again, and fail its own condition. */
    @Test
    void when_aWriteIsRepeatedAfterTheSplit_then_itGetsItsFirstAnswer() {
        try (KvCluster cluster = ready(KvCluster.Spec.of(3))) {
            BatchRequest write = new BatchRequest(
                    TenantId.SYSTEM,
                    cluster.newTxn(1),
                    Timestamp.ZERO,
                    Timestamp.ZERO,
                    List.of(new KvRequest.PutIfAbsent(AT.next(), new byte[1])));
            BatchReply first = cluster.ask(1, write);
            cluster.ask(1, SPLIT);

            assertThat(cluster.ask(1, write)).isInstanceOf(BatchReply.Ok.class).isEqualTo(first);
        }
    }

    /**
     * The follower starts the right half for its leader, without a state, and applies the split
     * later.
     */
    @Test
    void when_aFollowerAppliesTheSplitLate_then_noSnapshotOverlapsItsLeftHalf() {
        try (KvCluster cluster = ready(KvCluster.Spec.of(3))) {
            int late = follower(cluster);
            int other = cluster.leaseholder(LEFT).orElseThrow();
            Runnable hear = cluster.deafen(late, LEFT);
            cluster.ask(other, SPLIT);
            cluster.put(other, RIGHT, "right");
            cluster.run(3 * SECONDS);
            RangeId right = cluster.rangeOf(RIGHT);
            assertThat(cluster.changes)
                    .anyMatch(seen -> seen.change()
                            .equals(new KvServerChange.SnapshotDelivered(right, new NodeId(late))));
            assertThat(cluster.replica(late, right).orElseThrow().descriptor()).isEmpty();

            hear.run();
            cluster.run(3 * SECONDS);
            assertHealthy(cluster, late);
        }
    }

    @Test
    void when_aSnapshotSkipsTheSplit_then_theRightHalfGetsItsOwn() {
        try (KvCluster cluster = ready(KvCluster.Spec.of(3).config(KvCluster::noLogs))) {
            int late = follower(cluster);
            int other = cluster.leaseholder(LEFT).orElseThrow();
            cluster.host(late).kill();
            cluster.ask(other, SPLIT);
            for (int i = 0; i < 10; i++) {
                cluster.put(other, LEFT, "left");
                cluster.run(SECONDS);
            }
            cluster.boot(late);
            cluster.run(15 * SECONDS);

            assertThat(cluster.changes)
                    .anyMatch(seen -> seen.change()
                            .equals(new KvServerChange.SnapshotDelivered(
                                    cluster.rangeOf(LEFT), new NodeId(late))));
            assertHealthy(cluster, late);
        }
    }

    /** The node comes back with a left half that still spans both, and that has to go first. */
    @Test
    void when_aStaleLeftHalfIsRemoved_then_theRightHalfKeepsItsRows() {
        try (KvCluster cluster = ready(KvCluster.Spec.of(4))) {
            int late = follower(cluster);
            int holder = cluster.leaseholder(LEFT).orElseThrow();
            NodeId spare = IntStream.rangeClosed(1, 4)
                    .mapToObj(NodeId::new)
                    .filter(node -> !cluster.plan.rangeOf(LEFT).isOn(node))
                    .findFirst()
                    .orElseThrow();
            cluster.host(late).kill();
            cluster.ask(holder, SPLIT);
            cluster.order(
                    holder,
                    new Store.ChangeReplicas(
                            cluster.rangeOf(LEFT),
                            Optional.of(spare),
                            Optional.of(new NodeId(late))));
            cluster.run(15 * SECONDS);
            cluster.boot(late);
            cluster.run(15 * SECONDS);

            assertThat(cluster.replica(late, cluster.rangeOf(LEFT))).isEmpty();
            assertHealthy(cluster, late);
        }
    }

    /** Nobody whom the stale replica knows can tell it of its removal. */
    @Test
    void when_allPeersOfAStaleLeftHalfHaveLeft_then_theRightHalfStillGetsItsSnapshot() {
        try (KvCluster cluster = ready(KvCluster.Spec.of(6))) {
            int late = follower(cluster);
            int holder = cluster.leaseholder(LEFT).orElseThrow();
            RangeDescriptor before = cluster.plan.rangeOf(LEFT);
            List<NodeId> spares = IntStream.rangeClosed(1, 6)
                    .mapToObj(NodeId::new)
                    .filter(node -> !before.isOn(node))
                    .toList();
            NodeId third = before.replicas().stream()
                    .map(ReplicaDescriptor::node)
                    .filter(node -> node.value() != late && node.value() != holder)
                    .findFirst()
                    .orElseThrow();
            cluster.host(late).kill();
            cluster.ask(holder, SPLIT);
            replace(cluster, holder, new NodeId(late), spares.get(0));
            replace(cluster, holder, third, spares.get(1));
            cluster.order(holder, new Store.TransferLease(before.id(), spares.get(0)));
            cluster.run(3 * SECONDS);
            replace(cluster, spares.get(0).value(), new NodeId(holder), spares.get(2));
            assertThat(addressed(cluster, holder).get(0).replicas())
                    .extracting(ReplicaDescriptor::node)
                    .containsExactlyElementsOf(spares);

            cluster.boot(late);
            cluster.run(15 * SECONDS);

            assertThat(cluster.replica(late, before.id())).isEmpty();
            assertHealthy(cluster, late);
        }
    }

    private static void replace(KvCluster cluster, int holder, NodeId old, NodeId next) {
        cluster.order(
                holder,
                new Store.ChangeReplicas(
                        cluster.rangeOf(LEFT), Optional.of(next), Optional.of(old)));
        cluster.run(15 * SECONDS);
    }

    /** Cuts the power at every so many events of a split; {@code -Dbiplane.stride=1} tries all. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void when_powerFailsAtAnyEventOfASplit_then_bothHalvesRecover(boolean isLeaseholder) {
        int stride = Integer.getInteger("biplane.stride", 41);
        boolean isOver = false;
        for (int events = 60; !isOver; events += stride) {
            try (KvCluster cluster = ready(KvCluster.Spec.of(3).seed(events))) {
                int victim =
                        isLeaseholder ? cluster.leaseholder(LEFT).orElseThrow() : follower(cluster);
                int gateway = victim % 3 + 1;
                cluster.host(victim).begin(new HostFault.TornTails());
                List<BatchReply> replies = new ArrayList<>();
                cluster.call(gateway, cluster.newTxn(gateway), replies::add, SPLIT);
                for (int i = 0; i < events; i++) {
                    cluster.sim.step();
                }
                isOver = !replies.isEmpty();
                cluster.host(victim).powerOff();
                cluster.boot(victim);
                cluster.run(12 * SECONDS);

                assertThat(replies)
                        .as("after %d events", events)
                        .singleElement()
                        .isInstanceOf(BatchReply.Ok.class);
                assertHealthy(cluster, victim);
            }
        }
    }
}
