package io.biplane.kvserver.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.network.PacketVerdict;
import io.biplane.kv.address.Locality;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.kvserver.gossip.GossipProtocol;
import io.biplane.kvserver.gossip.StoreCapacity;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class GossipSimulationTest {
    private static final NodeId NEWCOMER = new NodeId(77);

    private static void tellOfNewcomer(EdgeCluster cluster, int node, long startedAtNanos) {
        cluster.node(node)
                .nodes()
                .add(new NodeDescriptor(
                        NEWCOMER,
                        "n1",
                        Locality.UNKNOWN,
                        ClusterVersion.LEADER_LEASES,
                        startedAtNanos));
    }

    private static int knowing(EdgeCluster cluster, int size) {
        int count = 0;
        for (int node = 1; node <= size; node++) {
            count += cluster.node(node).nodes().descriptor(NEWCOMER).isPresent() ? 1 : 0;
        }
        return count;
    }

    /** Links take 1 ms: rumors alone bring it to nearly all, the next exchanges to the rest. */
    @Test
    void news_of_a_node_is_everywhere_within_a_few_hops() {
        try (EdgeCluster cluster = new EdgeCluster(1, 20)) {
            cluster.runSeconds(5);
            tellOfNewcomer(cluster, 4, 1);
            cluster.runSeconds(0.02);
            assertThat(knowing(cluster, 20)).isGreaterThanOrEqualTo(15);
            cluster.runSeconds(3);
            assertThat(knowing(cluster, 20)).isEqualTo(20);
        }
    }

    /** Nothing but the exchange can tell a node of what was said while it heard nothing. */
    @Test
    void who_heard_nothing_learns_it_by_the_next_exchanges() {
        try (EdgeCluster cluster = new EdgeCluster(2, 5)) {
            cluster.runSeconds(5);
            var deaf = cluster.simulation.network().isolate("n5");
            tellOfNewcomer(cluster, 1, 1);
            cluster.runSeconds(5);
            assertThat(knowing(cluster, 5)).isEqualTo(4);
            deaf.end();
            cluster.runSeconds(3);
            assertThat(knowing(cluster, 5)).isEqualTo(5);
        }
    }

    /** The latest word of a node about its own store counts, whoever passes it on. */
    @Test
    void how_full_a_store_is_reaches_everybody_by_the_exchanges() {
        try (EdgeCluster cluster = new EdgeCluster(5, 20)) {
            cluster.runSeconds(5);
            cluster.node(3)
                    .stores()
                    .learn(new StoreCapacity(NEWCOMER, Timestamp.of(2), 40, 120, 0));
            cluster.node(4).stores().learn(new StoreCapacity(NEWCOMER, Timestamp.of(1), 30, 90, 0));
            cluster.runSeconds(8);
            for (int node = 1; node <= 20; node++) {
                assertThat(cluster.node(node).stores().leases(NEWCOMER)).hasValue(40);
            }
        }
    }

    /** An address belongs to whoever began there last: nothing for the one before is sent there. */
    @Test
    void a_node_whose_address_another_one_has_taken_has_none() {
        try (EdgeCluster cluster = new EdgeCluster(3, 3)) {
            cluster.runSeconds(2);
            assertThat(cluster.node(2).nodes().address(new NodeId(1))).contains("n1");
            tellOfNewcomer(cluster, 3, 1);
            cluster.runSeconds(3);
            assertThat(cluster.node(2).nodes().address(new NodeId(1))).isEmpty();
            assertThat(cluster.node(2).nodes().nodeAt("n1")).contains(NEWCOMER);
        }
    }

    /** Twice the nodes say twice as much, not four times as much. */
    @Test
    void messages_grow_with_the_nodes_not_with_their_pairs() {
        assertThat(messages(24)).isLessThan(2.5 * messages(12));
    }

    private static double messages(int size) {
        List<Object> seen = new ArrayList<>();
        try (EdgeCluster cluster = new EdgeCluster(4, size)) {
            cluster.runSeconds(10);
            cluster.simulation.network().add("count", packet -> {
                if (packet.message() instanceof GossipProtocol) {
                    seen.add(packet.message());
                }
                return PacketVerdict.PASS;
            });
            cluster.runSeconds(10);
        }
        return seen.size();
    }
}
