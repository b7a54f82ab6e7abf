package io.biplane.integration.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.NodeConfig;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.api.Test;

/** Clocks of nodes that joined later, and of nodes whose disk was carried to another machine. */
class MovedClocksTest {
    private static final long MILLIS = 1_000_000L;

    private static TestCluster five() {
        return TestCluster.up(ClusterConfig.of(5, TestCluster.V25_4)
                .with(VirtualClusterConfig.of("main", 1))
                .with("server.clock.persist_upper_bound_interval", "2s"));
    }

    private static void jump(SimNode node, long millis) {
        node.host().clock().jump(millis * MILLIS);
    }

    /** A machine that takes n2's disk over. */
    private static SimNode newMachineOfSecond(TestCluster test) {
        test.cluster.node("n2").powerOff();
        SimNode machine = test.cluster.addNode(NodeConfig.of(6));
        machine.takeDiskOf(test.cluster.node("n2"));
        return machine;
    }

    @Test
    void a_joined_node_measures_all_others_and_ends_itself_when_its_clock_is_off() {
        try (TestCluster test = five()) {
            SimNode sixth = test.cluster.addNode(NodeConfig.of(6));
            sixth.boot();
            test.runUntil(sixth::isReady, 20);
            test.runFor(5);
            jump(sixth, 390);
            test.runFor(3);
            assertThat(test.changes("clock.ended_process")).isEmpty();
            jump(sixth, 200);
            test.runFor(3);
            assertThat(test.changes("clock.ended_process")).hasSize(1);
            assertThat(test.changes("clock.ended_process").get(0))
                    .startsWith("n6 node=n6 ")
                    .endsWith("(0 of 5 are within the offset)");
        }
    }

    @Test
    void a_joined_node_counts_for_the_others() {
        try (TestCluster test = five()) {
            SimNode sixth = test.cluster.addNode(NodeConfig.of(6));
            sixth.boot();
            test.runUntil(sixth::isReady, 20);
            test.runFor(5);
            jump(test.cluster.node("n3"), 1_000);
            test.runFor(3);
            assertThat(test.changes("clock.ended_process")).hasSize(1);
            assertThat(test.changes("clock.ended_process").get(0))
                    .startsWith("n3 node=n3 ")
                    .endsWith("(0 of 5 are within the offset)");
        }
    }

    @Test
    void a_node_on_another_machine_is_measured_there() {
        try (TestCluster test = five()) {
            SimNode machine = newMachineOfSecond(test);
            machine.boot();
            test.runUntil(machine::isReady, 30);
            test.runFor(5);
            jump(machine, -10_000);
            test.runFor(3);
            assertThat(test.changes("clock.ended_process")).hasSize(1);
            assertThat(test.changes("clock.ended_process").get(0))
                    .startsWith("n6 ")
                    .endsWith("(0 of 4 are within the offset)");
        }
    }

    /** The bound is on the disk, so that it holds for a machine that never ran the node before. */
    @Test
    void a_node_on_a_slower_machine_begins_above_the_bound_of_the_one_before() {
        try (TestCluster test = five()) {
            test.runFor(10);
            long wallNanos = test.cluster.node("n2").host().clock().wallNanos();
            SimNode machine = newMachineOfSecond(test);
            jump(machine, -350);
            test.changes.clear();
            machine.boot();
            test.runUntil(machine::isReady, 30);
            assertThat(machine.id()).contains(new NodeId(2));
            assertThat(test.changes("clock.waiting")).hasSize(1);
            assertThat(test.changes("clock.waiting").get(0)).startsWith("n6 until_bound=true");
            // Persisted each 2 s, three intervals ahead.
            assertThat(machine.host().clock().wallNanos() - wallNanos)
                    .isGreaterThan(4_000 * MILLIS);
        }
    }
}
