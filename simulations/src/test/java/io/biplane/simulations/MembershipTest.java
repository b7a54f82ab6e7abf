package io.biplane.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.Scenario;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Fault;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;

import java.time.Duration;
import java.util.List;

/** Nodes that join, leave for good, or move to another machine. */
@Scenario(set = {"timings.replicate_queue_interval=1s", "timings.start=200ms", "load.kv.rate=10/s"})
class MembershipTest {
    @BiplaneTest(seeds = 1)
    @Nodes(4)
    void a_node_that_leaves_gives_its_replicas_away(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        String leaving = cluster.node("leaseholder(main.kv)").name();
        Fault decommission = chaos.inject("decommission: " + leaving);
        clock.await(decommission::isOver).within("30s");
        assertThat(cluster.node(leaving).state()).isEqualTo("decommissioned");
        assertThat(cluster.node("leaseholder(main.kv)").name()).isNotEqualTo(leaving);
        assertThat(load.errors()).isZero();
        assertThat(load.slowest()).isLessThan(Duration.ofSeconds(1));
    }

    /** Once n3 is wiped and n2 is dead, no quorum is without the new node. */
    @BiplaneTest(seeds = 1)
    @Scenario(set = "clusters.*.spare_nodes=1")
    void a_new_node_stands_in_for_the_one_that_it_replaces(Chaos chaos, Sql sql, SimClock clock) {
        Fault join = chaos.inject("add_node: n4");
        clock.await(join::isOver).within("10s");
        Fault decommission = chaos.inject("decommission: n3");
        clock.await(decommission::isOver).within("30s");
        chaos.inject("wipe: n3");
        chaos.kill("n2");
        assertThat(sql.execute("CREATE TABLE orders (id INT PRIMARY KEY)"))
                .isEqualTo("CREATE TABLE");
    }

    @BiplaneTest(seeds = 1)
    @Scenario(set = "clusters.*.spare_nodes=3")
    void rows_outlive_all_nodes_that_they_were_written_to(
            Cluster cluster, Chaos chaos, Sql sql, SimClock clock) {
        sql.execute("CREATE TABLE orders (id INT PRIMARY KEY)");
        sql.execute("INSERT INTO orders VALUES (7)");
        Fault join = chaos.inject("add_node: [n4, n5, n6]");
        clock.await(join::isOver).within("10s");
        Fault decommission = chaos.inject("decommission: [n1, n2, n3]");
        clock.await(decommission::isOver).within("30s");
        chaos.kill("[n1, n2, n3]");
        assertThat(sql.query("SELECT id FROM orders")).containsExactly(List.of(7L));
    }

    @BiplaneTest(seeds = 1)
    @Scenario(set = "clusters.*.spare_nodes=1")
    void a_node_takes_long_to_leave_while_snapshots_are_throttled(
            Chaos chaos, Sql sql, Load load, SimClock clock) {
        sql.execute("CREATE TABLE scans (id INT PRIMARY KEY, image STRING)");
        sql.execute("INSERT INTO scans SELECT k, repeat('x', 65536) FROM generate_series(1, 64) k");
        chaos.inject("set_setting: { setting: kv.snapshot_rebalance.max_rate, value: 1 MiB }");
        Fault join = chaos.inject("add_node: n4");
        clock.await(join::isOver).within("10s");
        Duration began = clock.now();
        Fault decommission = chaos.inject("decommission: n3");
        clock.await(decommission::isOver).within("30s");
        assertThat(clock.now().minus(began)).isGreaterThan(Duration.ofSeconds(5));
        assertThat(load.errors()).isZero();
    }

    /** Once n2 is dead, no quorum is without the node that has moved. */
    @BiplaneTest(seeds = 1)
    @Scenario(set = "clusters.*.spare_nodes=1")
    void a_node_that_has_moved_counts_again_at_its_new_address(
            Cluster cluster, Chaos chaos, Sql sql, SimClock clock) {
        Fault move = chaos.inject("move_node: { node: n3, to: n4 }");
        clock.await(move::isOver).within("20s");
        assertThat(cluster.count("node.moved")).isPositive();
        chaos.kill("n2");
        assertThat(sql.execute("CREATE TABLE orders (id INT PRIMARY KEY)"))
                .isEqualTo("CREATE TABLE");
    }
}
