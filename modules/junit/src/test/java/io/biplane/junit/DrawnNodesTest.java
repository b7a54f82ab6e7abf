package io.biplane.junit;

import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.SimClock;
import io.biplane.testbed.cluster.NodeStatus;

/** As many seeds as there are nodes reach each of them. */
@LightLoad
class DrawnNodesTest {
    @BiplaneTest(seeds = 3)
    void each_node_has_its_turn(Chaos chaos, Cluster cluster, SimClock clock) {
        String drawn = cluster.node("any_node").name();
        chaos.kill("any_node");
        clock.run("10ms");

        for (NodeStatus node : cluster.nodes()) {
            Expect.sometimes(node.name().equals(drawn), node.name() + " was drawn");
            Expect.sometimes(!node.isRunning(), node.name() + " was killed");
        }
    }
}
