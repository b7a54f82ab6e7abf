package io.biplane.kvserver.store;

import static io.biplane.kvserver.fixture.KvCluster.SECONDS;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.fixture.KvCluster;
import io.biplane.settings.zone.SpanConfig;
import io.biplane.settings.zone.ZoneConfig;
import io.biplane.settings.zone.ZoneField;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** The queues and relocations on running nodes. Node n is in zone a, b or c by (n - 1) % 3. */
class PlacementTest {
    private static final Key START = KvCluster.key(0, 0);
    private static final Key LEFT = KvCluster.key(0, 10);
    private static final Key BORDER = KvCluster.key(0, 50);
    private static final Key RIGHT = KvCluster.key(0, 90);
    private static final long HOUR = 3_600 * SECONDS;

    private static KvCluster ready(KvCluster.Spec spec) {
        KvCluster cluster = KvCluster.ready(spec.ranges(1)).configure(Map.of());
        cluster.put(1, LEFT, "left");
        cluster.put(1, RIGHT, "right");
        return cluster;
    }

    private static SpanConfig config(int replicas, ZoneField field, String value) {
        return SpanConfig.of(replicas, HOUR).with(ZoneConfig.EMPTY.with(field, value));
    }

    private static List<Integer> nodes(KvCluster cluster, Key key) {
        RangeDescriptor range = cluster.descriptor(
                        cluster.leaseholder(key).orElseThrow(), cluster.rangeOf(key))
                .orElseThrow();
        assertThat(range.isChanging()).isFalse();
        return range.replicas().stream()
                .map(replica -> replica.node().value())
                .sorted()
                .toList();
    }

    private static long moves(KvCluster cluster) {
        return cluster.changes.stream()
                .filter(seen -> seen.change() instanceof KvServerChange.ReplicasChanged)
                .count();
    }

    @ParameterizedTest
    @CsvSource({"24, 1", "25, 2"})
    void when_halfARangeGetsAZone_then_itIsSplitOffAndFollowsTheZone(int year, int release) {
        try (KvCluster cluster = ready(KvCluster.Spec.of(9).version(year, release))) {
            List<Integer> before = nodes(cluster, LEFT);
            cluster.configure(Map.of(BORDER, config(3, ZoneField.CONSTRAINTS, "[+zone=us-east-b]")))
                    .run(8 * SECONDS);
            assertThat(nodes(cluster, RIGHT)).containsExactly(2, 5, 8);
            cluster.configure(Map.of(BORDER, config(5, ZoneField.CONSTRAINTS, "[-zone=us-east-b]")))
                    .run(12 * SECONDS);
            assertThat(nodes(cluster, RIGHT)).hasSize(5).doesNotContain(2, 5, 8);
            cluster.configure(Map.of(BORDER, config(1, ZoneField.CONSTRAINTS, "[+zone=us-east-b]")))
                    .run(12 * SECONDS);
            assertThat(nodes(cluster, RIGHT)).hasSize(1).isSubsetOf(2, 5, 8);
            assertThat(nodes(cluster, LEFT)).isEqualTo(before);
            assertThat(cluster.get(1, RIGHT)).contains("right");
            cluster.invariants.sweep();
        }
    }

    @Test
    void when_theConfigsAreNotRead_then_noReplicaMoves() {
        try (KvCluster cluster = KvCluster.ready(KvCluster.Spec.of(4).ranges(1).quickRepairs())) {
            cluster.host(nodes(cluster, LEFT).get(0)).kill();
            cluster.run(40 * SECONDS);
            assertThat(moves(cluster)).isZero();
            cluster.configure(Map.of()).run(10 * SECONDS);
            assertThat(moves(cluster)).isPositive();
        }
    }

    @ParameterizedTest
    @CsvSource({"4, 30", "7, 2", "12, 1"})
    void when_aClusterIsNew_then_noReplicaMoves(int nodes, int ranges) {
        try (KvCluster cluster = new KvCluster(KvCluster.Spec.of(nodes).ranges(ranges))) {
            cluster.configure(Map.of()).bootAll().run(30 * SECONDS);
            assertThat(moves(cluster)).isZero();
        }
    }

    @Test
    void when_theLeaseholdersReplicaIsRelocated_then_theRequestFollowsTheLease() {
        try (KvCluster cluster = ready(KvCluster.Spec.of(5))) {
            NodeId from = new NodeId(cluster.leaseholder(LEFT).orElseThrow());
            List<Integer> before = nodes(cluster, LEFT);
            NodeId to = new NodeId(IntStream.rangeClosed(1, 5)
                    .filter(n -> !before.contains(n))
                    .findFirst()
                    .orElseThrow());
            assertThat(cluster.ask(1, new KvRequest.RelocateLease(LEFT, to)))
                    .isEqualTo(new BatchReply.Rejected(
                            cluster.rangeOf(LEFT) + " has no replica on " + to));
            assertThat(cluster.ask(1, new KvRequest.RelocateReplica(LEFT, from, to)))
                    .isInstanceOf(BatchReply.Ok.class);
            List<Integer> after = nodes(cluster, LEFT);
            assertThat(after).hasSize(3).contains(to.value()).doesNotContain(from.value());
            for (int node : after) {
                assertThat(cluster.ask(1, new KvRequest.RelocateLease(LEFT, new NodeId(node))))
                        .isInstanceOf(BatchReply.Ok.class);
                assertThat(cluster.leaseholder(LEFT)).contains(node);
            }
            assertThat(cluster.ask(
                            1,
                            new KvRequest.RelocateReplica(
                                    LEFT, new NodeId(after.get(0)), new NodeId(after.get(1)))))
                    .isInstanceOf(BatchReply.Rejected.class);
            assertThat(cluster.get(1, LEFT)).contains("left");
        }
    }

    @Test
    void when_aRangeIsScattered_then_itMovesWithinItsZone() {
        try (KvCluster cluster = ready(KvCluster.Spec.of(9))) {
            cluster.configure(
                    Map.of(START, config(3, ZoneField.LEASE_PREFERENCES, "[[+zone=us-east-c]]")));
            Set<List<Integer>> placements = new HashSet<>();
            for (int i = 0; i < 5; i++) {
                assertThat(cluster.ask(1, new KvRequest.Scatter(LEFT)))
                        .isInstanceOf(BatchReply.Ok.class);
                placements.add(nodes(cluster, LEFT));
                assertThat(nodes(cluster, LEFT))
                        .map(node -> node % 3)
                        .containsExactlyInAnyOrder(0, 1, 2);
                assertThat(cluster.leaseholder(LEFT).orElseThrow()).isIn(3, 6, 9);
            }
            assertThat(placements).hasSizeGreaterThan(2);
        }
    }

    /** The threshold has to survive a split, a snapshot and a restart. */
    @Test
    void when_theTtlIsRaisedAfterACollection_then_readsOfCollectedHistoryAreRefused() {
        try (KvCluster cluster = ready(KvCluster.Spec.of(4))) {
            Timestamp old = ((BatchReply.Ok) cluster.ask(1, new KvRequest.Get(RIGHT))).at();
            cluster.configure(Map.of(START, SpanConfig.of(3, SECONDS)));
            for (int i = 0; i < 20; i++) {
                cluster.put(1, RIGHT, "newer");
                cluster.run(SECONDS / 4);
            }
            assertThat(cluster.changes)
                    .anyMatch(seen -> seen.change() instanceof KvServerChange.GarbageCollected);
            cluster.configure(Map.of(
                            START, SpanConfig.of(3, HOUR), BORDER, SpanConfig.of(3, 2 * HOUR)))
                    .run(SECONDS);
            assertThat(cluster.rangeOf(RIGHT)).isNotEqualTo(cluster.rangeOf(LEFT));
            assertThat(readAt(cluster, old)).isInstanceOf(BatchReply.BeforeGcThreshold.class);

            List<Integer> members = nodes(cluster, RIGHT);
            int stranger = 10 - members.stream().mapToInt(n -> n).sum();
            cluster.ask(
                    1,
                    new KvRequest.RelocateReplica(
                            RIGHT, new NodeId(members.get(0)), new NodeId(stranger)));
            cluster.ask(1, new KvRequest.RelocateLease(RIGHT, new NodeId(stranger)));
            assertThat(cluster.leaseholder(RIGHT)).contains(stranger);
            assertThat(readAt(cluster, old)).isInstanceOf(BatchReply.BeforeGcThreshold.class);

            IntStream.rangeClosed(1, 4).forEach(node -> cluster.host(node).kill());
            cluster.bootAll().run(15 * SECONDS);
            assertThat(readAt(cluster, old)).isInstanceOf(BatchReply.BeforeGcThreshold.class);
        }
    }

    private static BatchReply readAt(KvCluster cluster, Timestamp at) {
        return cluster.ask(
                1,
                new BatchRequest(
                        TenantId.SYSTEM,
                        cluster.newTxn(1),
                        at,
                        at,
                        List.of(new KvRequest.Get(RIGHT))));
    }
}
