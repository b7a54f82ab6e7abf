package io.biplane.integration.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestCluster;
import io.biplane.kernel.network.PacketVerdict;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.TreeMap;

/** What the nodes of an idle cluster say to each other. */
class IdleTrafficTest {
    private static final int SECONDS = 30;

    /** Messages a virtual second between the nodes of an idle cluster, by kind. */
    private static TreeMap<String, Double> perSecond(int nodes) {
        TreeMap<String, Double> counts = new TreeMap<>();
        ClusterConfig config = ClusterConfig.of(nodes, TestCluster.V25_4)
                .with(VirtualClusterConfig.of("main", 10));
        try (TestCluster test = TestCluster.up(config)) {
            test.runFor(20);
            test.sim.network().add("count", packet -> {
                String kind = packet.message().getClass().getSimpleName();
                counts.merge(kind, 1.0 / SECONDS, Double::sum);
                return PacketVerdict.PASS;
            });
            test.runFor(SECONDS);
        }
        return counts;
    }

    /**
     * A node gossips with three peers a second, however many there are; each answers at most once,
     * and is answered at most once.
     */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {3, 15})
    void what_a_node_gossips_does_not_grow_with_the_cluster(int nodes) {
        TreeMap<String, Double> counts = perSecond(nodes);
        assertThat(counts.get("Exchange") / nodes).isBetween(1.9, 3.1);
        assertThat(counts.get("News") / nodes).isLessThan(3.1);
    }
}
