package io.biplane.kvserver.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.ClusterId;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;
import io.biplane.base.random.Latency;
import io.biplane.kernel.network.LinkSpec;
import io.biplane.kvserver.liveness.StoreLiveness;
import io.biplane.kvserver.liveness.SupportView.Support;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

/** Processes that do not belong where they run. Nodes 1 to 4 are as they should be. */
class PeersSimulationTest {
    private static final NodeId SECOND = new NodeId(2);
    private static final NodeId FIFTH = new NodeId(5);

    private static void bootFifth(EdgeCluster cluster) {
        cluster.boot(5);
        cluster.runSeconds(5);
    }

    private static List<String> ended(EdgeCluster cluster) {
        return cluster.changes().stream()
                .filter(change -> change.contains(" cluster.refused "))
                .toList();
    }

    private static void othersRun(EdgeCluster cluster) {
        for (int node = 1; node <= 4; node++) {
            assertThat(cluster.host(node).isRunning()).isTrue();
        }
    }

    /** Its clock is ahead by less than a node of the cluster's might be: nobody went along. */
    @Test
    void a_node_of_another_cluster_ends_and_was_never_listened_to() {
        try (EdgeCluster cluster = new EdgeCluster(5, 5)) {
            cluster.runSeconds(5);
            cluster.host(5).kill();
            cluster.clusters.put(FIFTH, new ClusterId(2, 2));
            cluster.host(5).clock().jump(EdgeCluster.SECOND / 5 * 2);
            bootFifth(cluster);
            assertThat(cluster.host(5).isRunning()).isFalse();
            assertThat(ended(cluster))
                    .hasSize(1)
                    .allMatch(change -> change.startsWith("n5 cluster.refused client cluster ID ")
                            && change.contains("(n5 at n5, refused by n"));
            othersRun(cluster);
            for (int node = 1; node <= 4; node++) {
                Timestamp clock = cluster.node(node).clock().peek();
                long wallNanos = cluster.host(node).clock().wallNanos();
                assertThat(clock.wallNanos()).isLessThanOrEqualTo(wallNanos);
            }
        }
    }

    @Test
    void a_node_with_a_binary_older_than_the_active_version_ends() {
        try (EdgeCluster cluster = new EdgeCluster(6, 5)) {
            cluster.runSeconds(5);
            cluster.host(5).kill();
            cluster.binaries.put(FIFTH, new ClusterVersion(24, 1));
            bootFifth(cluster);
            assertThat(cluster.host(5).isRunning()).isFalse();
            assertThat(ended(cluster))
                    .hasSize(1)
                    .allMatch(change -> change.contains("but peer has version 24.1 (n5 at n5"));
            othersRun(cluster);
        }
    }

    /** A copy of the second node's disk is started in the fifth machine. */
    @Test
    void of_two_processes_of_one_store_the_earlier_ends() {
        try (EdgeCluster cluster = new EdgeCluster(7, 5)) {
            cluster.runSeconds(5);
            cluster.host(5).kill();
            cluster.boot(SECOND, 5);
            cluster.runSeconds(5);
            assertThat(cluster.host(2).isRunning()).isFalse();
            assertThat(cluster.host(5).isRunning()).isTrue();
            assertThat(ended(cluster))
                    .hasSize(1)
                    .allMatch(change ->
                            change.startsWith("n2 cluster.refused node n2 runs at n5 by now"));
        }
    }

    /** Who has not heard of the new node yet is told; nobody ends over that. */
    @Test
    void a_message_for_a_node_whose_address_another_has_taken_is_refused() {
        try (EdgeCluster cluster = new EdgeCluster(8, 5)) {
            cluster.runSeconds(5);
            cluster.host(5).kill();
            cluster.boot(new NodeId(6), 5);
            cluster.runSeconds(5);
            assertThat(cluster.changes())
                    .anyMatch(change -> change.contains(" connection.refused n6 client requested"
                            + " node ID n5 doesn't match server node ID n6 (n"));
            assertThat(ended(cluster)).isEmpty();
            assertThat(cluster.host(5).isRunning()).isTrue();
            othersRun(cluster);
        }
    }

    /** By the time it arrives the new node has spoken, and the handshake asks for no other. */
    @Test
    void a_promise_that_was_on_its_way_to_the_former_node_does_not_support_the_new_one() {
        try (EdgeCluster cluster = new EdgeCluster(8, 5)) {
            cluster.runSeconds(5);
            cluster.host(5).kill();
            cluster.runSeconds(1);
            cluster.simulation
                    .network()
                    .link(
                            "n1",
                            "n5",
                            Optional.of(LinkSpec.of(Latency.fixed(3 * EdgeCluster.SECOND))));
            NodeId first = new NodeId(1);
            Timestamp now = cluster.node(1).clock().now();
            Support support = new Support(77, now.plusNanos(60 * EdgeCluster.SECOND));
            cluster.node(1)
                    .nodes()
                    .send(
                            FIFTH,
                            StoreLiveness.SERVICE,
                            new StoreLiveness.Promise(first, support, now));
            cluster.boot(new NodeId(6), 5);
            cluster.runSeconds(10);
            assertThat(cluster.node(6).support().current().received().get(first))
                    .isNull();
            assertThat(cluster.changes())
                    .anyMatch(change -> change.startsWith(
                            "n1 connection.refused n6 client requested node ID n5"));
        }
    }
}
