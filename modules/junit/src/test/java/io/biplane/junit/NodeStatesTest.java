package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.SimClock;
import io.biplane.testbed.cluster.NodeStatus;

import org.junit.jupiter.api.Tag;

/** The table of nodes goes by their liveness records, and not by what they tell of each other. */
@LightLoad
class NodeStatesTest {
    @BiplaneTest(seeds = 2)
    @Tag("slow")
    void a_node_that_is_cut_off_makes_no_other_unavailable(
            Chaos chaos, SimClock clock, Cluster cluster) {
        chaos.isolate("n1");
        clock.run("20s");

        assertThat(cluster.nodes())
                .extracting(NodeStatus::state)
                .containsExactly("unavailable", "live", "live");
    }

    @BiplaneTest(seeds = 1)
    @Nodes(5)
    @Tag("slow")
    void a_node_that_stands_still_is_unavailable_beside_a_dead_one(
            Chaos chaos, SimClock clock, Cluster cluster) {
        chaos.kill("n4");
        chaos.pause("n5");
        clock.run("15s");

        assertThat(cluster.node("n5").state()).isEqualTo("unavailable");
    }
}
