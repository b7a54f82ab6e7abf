package io.biplane.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.Scenario;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.Fault;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;

import java.time.Duration;

/** Nodes that do not hear each other, or hear each other late. */
class NetworkFailuresTest {
    @BiplaneTest(seeds = 2)
    void the_majority_goes_on_without_a_leaseholder(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        String cutOff = cluster.node("leaseholder(main.kv)").name();
        chaos.partition(cutOff, "others");
        clock.await(() -> cluster.hasLeaseholder("main.kv")
                        && !cluster.node("leaseholder(main.kv)").name().equals(cutOff))
                .within("15s");
        Duration replaced = clock.now();
        clock.await(() -> load.since(replaced).acknowledged() > 0).within("10s");
    }

    @BiplaneTest(seeds = 2)
    void nobody_serves_without_a_majority(Cluster cluster, Chaos chaos, SimClock clock) {
        chaos.isolate("[n1, n2, n3]");
        clock.run("12s");
        assertThat(cluster.hasLeaseholder("main.kv")).isFalse();
        chaos.healAll();
        clock.await(() -> cluster.hasLeaseholder("main.kv")).within("20s");
    }

    @BiplaneTest(seeds = 2)
    void a_node_that_only_speaks_is_replaced(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        String deaf = cluster.node("leaseholder(main.kv)").name();
        chaos.inject("one_way: { from: others, to: " + deaf + " }");
        clock.await(() -> cluster.hasLeaseholder("main.kv")
                        && !cluster.node("leaseholder(main.kv)").name().equals(deaf))
                .within("20s");
        Duration replaced = clock.now();
        clock.await(() -> load.since(replaced).acknowledged() > 0).within("10s");
    }

    /** With three replicas a gateway may reach none that reaches the leaseholder. */
    @BiplaneTest(seeds = 2)
    @Nodes(5)
    @Scenario(set = "clusters.*.replication=5")
    void five_nodes_in_a_ring_serve(Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        Fault ring = chaos.inject("partition_ring: all_nodes");
        clock.run("14s");
        assertThat(load.errors()).isZero();
        // Who still waits is no error yet.
        assertThat(load.slowest()).isLessThan(Duration.ofSeconds(10));
        Expect.sometimes(cluster.count("kv.proxy") > 0, "a request went by way of a third node");
        ring.heal();
        Duration healed = clock.now();
        clock.await(() -> cluster.hasLeaseholder("main.kv")).within("15s");
        clock.run("3s");
        assertThat(load.since(healed).acknowledged()).isPositive();
    }

    @BiplaneTest(seeds = 2)
    void lost_packets_cost_time_and_nothing_else(Chaos chaos, Load load, SimClock clock) {
        chaos.inject("slow_network: { from: n1, to: others, loss: 20% }");
        clock.run("10s");
        assertThat(load.errors()).isZero();
        assertThat(load.slowest()).isLessThan(Duration.ofSeconds(8));
        Expect.sometimes(load.slowest().toMillis() > 100, "an answer was late");
    }

    @BiplaneTest(seeds = 1)
    void held_packets_are_answered_as_soon_as_they_are_let_go(
            Chaos chaos, Load load, SimClock clock) {
        chaos.inject("hold_packets: { from: leaseholder(main.kv) }, for: 1s");
        clock.run("1500ms");
        assertThat(load.slowest()).isBetween(Duration.ofMillis(700), Duration.ofMillis(1100));
        assertThat(load.errors()).isZero();
    }

    @BiplaneTest(seeds = 1)
    void connections_that_a_firewall_forgot_are_made_anew(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        chaos.inject("drop_connections: { from: leaseholder(main.kv) }");
        clock.run("1s");
        Duration later = clock.now();
        clock.await(() -> load.since(later).acknowledged() > 20).within("15s");
        assertThat(load.slowest()).isGreaterThan(Duration.ofSeconds(1));
        // A failover alone would serve clients, too.
        clock.run("5s");
        assertThat(cluster.nodes()).allMatch(node -> node.isLive());
    }
}
