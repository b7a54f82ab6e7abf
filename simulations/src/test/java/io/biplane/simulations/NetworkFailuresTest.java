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

    @BiplaneTest(seeds = 1)
    @Nodes(5)
    void a_minority_is_given_up_and_taken_back(Cluster cluster, Chaos chaos, SimClock clock) {
        Fault cut = chaos.partition("any_minority", "others");
        clock.await(() -> cluster.nodes().stream().anyMatch(node -> !node.isLive()))
                .within("15s");
        assertThat(cluster.nodes()).allMatch(node -> node.isRunning());
        cut.heal();
        clock.await(() -> cluster.nodes().stream().allMatch(node -> node.isLive()))
                .within("20s");
    }

    @BiplaneTest(seeds = 1)
    @Nodes(5)
    @Scenario(set = "clusters.*.replicas={ main.kv: { nodes: [n1, n2, n3], lease: n1 } }")
    void requests_go_by_way_of_the_node_that_reaches_both_halves(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        chaos.partition("[n1, n2]", "[n4, n5]");
        clock.await(() -> cluster.count("kv.proxy") > 0).within("10s");
        clock.await(() -> load.slowest().toSeconds() < 10).within("5s");
        assertThat(load.errors()).isZero();
    }

    @BiplaneTest(seeds = 1)
    @Scenario(set = {"load.kv.timeout=500ms", "load.kv.rate=20/s"})
    void clients_on_the_smaller_side_are_not_served_though_the_larger_could(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        String alone = cluster.node("leaseholder(main.kv)").name();
        Fault cut = chaos.inject("partition: { between: [[%s], [others]], clients: with %s }"
                .formatted(alone, alone));
        clock.await(() -> cluster.hasLeaseholder("main.kv")
                        && !cluster.node("leaseholder(main.kv)").name().equals(alone))
                .within("15s");
        Duration replaced = clock.now();
        clock.run("5s");
        assertThat(load.since(replaced).acknowledged()).isZero();
        cut.heal();
        clock.await(() -> load.since(replaced).acknowledged() > 0).within("10s");
    }

    /** Without the cut the follower would keep the lease, and come to lead. */
    @BiplaneTest(seeds = 1)
    void a_leader_takes_the_lease_back_from_a_holder_that_it_cannot_reach(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        String leader = cluster.node("leader(main.kv)").name();
        String follower = cluster.node("follower(main.kv)").name();
        // Over a long way the lease arrives well before leadership can.
        chaos.inject("slow_network: { from: " + leader + ", to: " + follower + ", extra: 200ms }");
        chaos.inject("transfer_lease: { range: main.kv, to: " + follower + " }");
        clock.await(() -> holdsTheLease(cluster, follower)).within("2s");
        chaos.partition(leader, follower);
        clock.await(() -> holdsTheLease(cluster, leader)).within("12s");
        Duration back = clock.now();
        clock.await(() -> load.since(back).acknowledged() > 0).within("10s");
    }

    private static boolean holdsTheLease(Cluster cluster, String node) {
        return cluster.hasLeaseholder("main.kv")
                && cluster.node("leaseholder(main.kv)").name().equals(node);
    }

    @BiplaneTest(seeds = 1)
    void clients_behind_a_slow_link_wait_for_the_way_there_and_back(
            Chaos chaos, Load load, SimClock clock) {
        Duration before = clock.now();
        chaos.inject("slow_network: { from: follower(main.kv), extra: 50ms }");
        clock.run("1s");
        assertThat(load.since(before).slowest())
                .isBetween(Duration.ofMillis(100), Duration.ofSeconds(1));
        assertThat(load.errors()).isZero();
    }

    @BiplaneTest(seeds = 1)
    void the_slowest_answer_feels_the_rare_delay_and_not_the_mean(
            Chaos chaos, Load load, SimClock clock) {
        Duration before = clock.now();
        chaos.inject("slow_network: { from: leaseholder(main.kv), extra: 1ms or 200ms in 5% }");
        clock.run("2s");
        assertThat(load.since(before).slowest())
                .isBetween(Duration.ofMillis(200), Duration.ofMillis(1800));
        assertThat(load.errors()).isZero();
    }

    @BiplaneTest(seeds = 1)
    void a_burst_of_loss_costs_time_and_nothing_else(Chaos chaos, Load load, SimClock clock) {
        Fault bursts = chaos.inject(
                "slow_network: { from: leaseholder(main.kv), loss: 20%, burst: 300ms }");
        clock.await(() -> load.slowest().toMillis() > 200).within("20s");
        bursts.heal();
        clock.await(() -> load.slowest().toSeconds() < 8).within("8s");
        assertThat(load.errors()).isZero();
    }

    @BiplaneTest(seeds = 1)
    void a_connection_waits_behind_a_packet_that_was_overtaken(
            Chaos chaos, Load load, SimClock clock) {
        Duration before = clock.now();
        chaos.inject(
                "slow_network: { from: leaseholder(main.kv), reorder: 5%, reorder_by: 100ms }");
        clock.run("2s");
        assertThat(load.since(before).slowest())
                .isBetween(Duration.ofMillis(100), Duration.ofSeconds(2));
        assertThat(load.errors()).isZero();
    }

    @BiplaneTest(seeds = 1)
    @Scenario(set = "load.kv.value_size=8KiB")
    void packets_that_come_twice_take_room_and_do_nothing_twice(
            Chaos chaos, Load load, SimClock clock) {
        chaos.inject(
                "slow_network: { from: follower(main.kv), bandwidth: 128KiB/s, duplicate: 100% }");
        clock.await(() -> load.slowest().toMillis() > 500).within("5s");
        assertThat(load.errors()).isZero();
    }

    @BiplaneTest(seeds = 1)
    void damage_that_a_checksum_misses_ends_a_connection_and_another_is_made(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        Fault damage = chaos.inject(
                "slow_network: { from: leaseholder(main.kv), corrupt: 4%, undetected: 50% }");
        clock.await(() -> cluster.count("fault.network.damage_found") > 0).within("5s");
        damage.heal();
        Duration healed = clock.now();
        clock.await(() -> load.since(healed).acknowledged() > 0).within("10s");
    }

    @BiplaneTest(seeds = 1)
    @Scenario(set = "load.kv.value_size=8KiB")
    void large_rows_queue_up_at_a_narrow_link(Chaos chaos, Load load, SimClock clock) {
        Fault narrow =
                chaos.inject("slow_network: { from: follower(main.kv), bandwidth: 64KiB/s }");
        clock.await(() -> load.slowest().toMillis() > 500).within("5s");
        narrow.heal();
        clock.await(() -> load.slowest().toSeconds() < 2).within("2s");
        assertThat(load.errors()).isZero();
    }
}
