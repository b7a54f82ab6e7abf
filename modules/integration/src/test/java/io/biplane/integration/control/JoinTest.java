package io.biplane.integration.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kvserver.liveness.Membership;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.NodeConfig;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.api.Test;

/** Nodes that were not there when the cluster began. */
class JoinTest {
    private static final NodeId SIXTH = new NodeId(6);

    private static TestCluster five() {
        return TestCluster.up(ClusterConfig.of(5, TestCluster.V25_4)
                .with(VirtualClusterConfig.of("main", 4))
                .with("server.time_until_store_dead", "75s"));
    }

    private static SimNode join(TestCluster test) {
        SimNode sixth = test.cluster.addNode(NodeConfig.of(6));
        sixth.boot();
        test.runUntil(sixth::isReady, 20);
        return sixth;
    }

    private static long replicasOn(TestCluster test, NodeId node) {
        return test.cluster.ranges().stream().filter(range -> range.isOn(node)).count();
    }

    @Test
    void a_sixth_node_joins_serves_sql_and_takes_the_replicas_of_a_dead_one() {
        try (TestCluster test = five()) {
            SimNode sixth = join(test);
            assertThat(sixth.id()).contains(SIXTH);
            assertThat(test.changes("node.joined")).hasSize(1).allMatch(c -> c.contains("n6"));
            assertThat(test.changes("node.state")).contains("n6 node=n6 state=LIVE");
            assertThat(replicasOn(test, SIXTH)).isZero();
            test.cluster.node("n2").powerOff();
            test.runUntil(() -> replicasOn(test, new NodeId(2)) == 0, 400);
            assertThat(replicasOn(test, SIXTH)).isGreaterThanOrEqualTo(4); // those on all five
            test.runFor(5);
            assertThat(test.rows("main", "SELECT 1")).containsExactly("[1]");
        }
    }

    /** Its replicas come with a node that leaves; then it goes to another machine with them. */
    @Test
    void a_joined_node_keeps_its_replicas_when_it_is_restarted_under_another_address() {
        try (TestCluster test = five()) {
            SimNode sixth = join(test);
            test.cluster.setMembership(new NodeId(2), Membership.DECOMMISSIONING, isStored -> {});
            test.runUntil(() -> replicasOn(test, new NodeId(2)) == 0, 400);
            test.runFor(20); // until rebalancing has ended
            long replicas = replicasOn(test, SIXTH);
            assertThat(replicas).isGreaterThanOrEqualTo(4);
            sixth.powerOff();
            SimNode elsewhere = test.cluster.addNode(NodeConfig.of(7));
            elsewhere.takeDiskOf(sixth);
            elsewhere.boot();
            test.runUntil(elsewhere::isReady, 30);
            assertThat(elsewhere.id()).contains(SIXTH);
            assertThat(test.changes("node.moved")).containsExactly("n7 node=n6 from=n6");
            assertThat(test.changes("node.joined")).hasSize(1);
            test.runFor(10);
            assertThat(replicasOn(test, SIXTH)).isEqualTo(replicas);
            // A quorum of the ranges that are everywhere needs it now.
            test.cluster.node("n2").powerOff();
            test.cluster.node("n4").powerOff();
            test.cluster.node("n5").powerOff();
            test.runFor(20);
            assertThat(test.rows("system", "SHOW CLUSTER SETTING version")).isNotEmpty();
        }
    }

    @Test
    void a_node_started_on_another_machine_is_the_same_node_there() {
        try (TestCluster test = five()) {
            test.cluster.node("n2").powerOff();
            SimNode seventh = test.cluster.addNode(NodeConfig.of(6));
            seventh.takeDiskOf(test.cluster.node("n2"));
            seventh.boot();
            test.runUntil(seventh::isReady, 30);
            assertThat(seventh.id()).contains(new NodeId(2));
            assertThat(test.changes("node.moved")).containsExactly("n6 node=n2 from=n2");
            assertThat(test.changes("node.joined")).isEmpty();
            test.runFor(10);
            assertThat(test.changes("node.state")).contains("n6 node=n2 state=LIVE");
            // Its replicas take part under the new address: with two others gone a quorum needs it.
            test.cluster.node("n4").powerOff();
            test.cluster.node("n5").powerOff();
            test.runFor(20);
            assertThat(test.rows("system", "SHOW CLUSTER SETTING version")).isNotEmpty();
        }
    }

    @Test
    void a_wiped_node_comes_back_as_a_new_one() {
        try (TestCluster test = five()) {
            SimNode second = test.cluster.node("n2");
            second.powerOff();
            second.wipe();
            second.boot();
            test.runUntil(second::isReady, 30);
            assertThat(second.id()).contains(SIXTH);
            test.runFor(10);
            assertThat(test.changes("node.state")).contains("n2 node=n6 state=LIVE");
            assertThat(test.changes("node.state"))
                    .anyMatch(change -> change.endsWith("node=n2 state=UNAVAILABLE"));
        }
    }
}
