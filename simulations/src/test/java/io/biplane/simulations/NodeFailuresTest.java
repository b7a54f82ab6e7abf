package io.biplane.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Compare;
import io.biplane.junit.Scenario;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Fault;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;

import java.time.Duration;

/** Nodes that die, lose power, stand still, or are slow. */
class NodeFailuresTest {
    @BiplaneTest(seeds = 2)
    @Compare(
            key = "clusters.*.version",
            values = {"24.1", "25.2"})
    void another_node_takes_the_lease_of_a_killed_one(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        chaos.kill("leaseholder(main.kv)");
        clock.await(() -> cluster.hasLeaseholder("main.kv")).within("9s");
        Duration back = clock.now();
        clock.await(() -> load.since(back).acknowledged() > 0).within("8s");
        assertThat(load.unavailable()).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(9));
    }

    @BiplaneTest(seeds = 2)
    void a_follower_is_not_missed(Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        clock.run("2s");
        Duration before = clock.now();
        chaos.kill("follower(main.kv)");
        clock.run("5s");
        assertThat(cluster.nodes()).filteredOn(node -> node.isRunning()).hasSize(2);
        assertThat(load.since(before).unavailable()).isLessThan(Duration.ofSeconds(2));
    }

    @BiplaneTest(seeds = 2)
    void everything_acknowledged_survives_a_blackout(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        clock.run("2s");
        // So that the power goes while writes are not synced yet.
        Fault stall = chaos.stallDisk("all_nodes");
        clock.run("100ms");
        Fault blackout = chaos.powerOff("all_nodes");
        stall.heal();
        assertThat(cluster.nodes()).noneMatch(node -> node.isRunning());
        clock.run("1s");
        blackout.heal();
        clock.await(() -> cluster.hasLeaseholder("main.kv")).within("20s");
        Duration back = clock.now();
        // The balancer needs two health checks to send anybody there, and clients have a backlog.
        clock.await(() -> load.since(back).acknowledged() > 0).within("8s");
    }

    @BiplaneTest(seeds = 2)
    void a_leaseholder_that_stood_still_serves_nothing_old(
            Cluster cluster, Chaos chaos, SimClock clock) {
        String holder = cluster.node("leaseholder(main.kv)").name();
        Fault pause = chaos.pause(holder);
        clock.run("12s");
        assertThat(cluster.hasLeaseholder("main.kv")).isTrue();
        assertThat(cluster.node("leaseholder(main.kv)").name()).isNotEqualTo(holder);
        pause.heal();
        clock.run("3s");
        assertThat(cluster.nodes()).allMatch(node -> node.isLive());
    }

    @BiplaneTest(seeds = 2)
    void a_full_disk_ends_its_node_alone(Cluster cluster, Chaos chaos, SimClock clock) {
        chaos.inject("disk_full: n2");
        clock.run("10s");
        assertThat(cluster.hasLeaseholder("main.kv")).isTrue();
        assertThat(cluster.node("n2").isRunning()).isFalse();
        assertThat(cluster.node("n1").isLive()).isTrue();
        assertThat(cluster.node("n3").isLive()).isTrue();
    }

    /** A second slow disk is felt, since each majority has one of the two then. */
    @BiplaneTest(seeds = 2)
    void slow_syncs_of_a_follower_slow_nobody(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        Duration before = clock.now();
        String slow = cluster.node("follower(main.kv)").name();
        chaos.inject("slow_disk: { node: " + slow + ", sync: 100ms }");
        clock.run("4s");
        assertThat(load.since(before).p99()).isLessThan(Duration.ofMillis(100));
        String leader = cluster.node("leader(main.kv)").name();
        cluster.nodes().stream()
                .map(node -> node.name())
                .filter(name -> !name.equals(slow) && !name.equals(leader))
                .forEach(name -> chaos.inject("slow_disk: { node: " + name + ", sync: 100ms }"));
        clock.run("1s");
        assertThat(load.since(before).slowest()).isGreaterThan(Duration.ofMillis(100));
    }

    @BiplaneTest(seeds = 2)
    void a_node_that_dies_again_and_again_harms_no_other(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        for (int i = 0; i < 4; i++) {
            Fault death = chaos.kill("n3");
            clock.run("1s");
            assertThat(cluster.node("n3").isRunning()).isFalse();
            death.heal();
            clock.run("3s");
            assertThat(cluster.node("n1").isLive()).isTrue();
            assertThat(cluster.node("n2").isLive()).isTrue();
        }
        // Once its lease may have to run out.
        assertThat(load.unavailable()).isLessThan(Duration.ofSeconds(9));
        clock.await(() -> cluster.node("n3").isLive()).within("20s");
    }

    @BiplaneTest(seeds = 2)
    void a_slow_processor_slows_its_own_clients(Chaos chaos, Load load, SimClock clock) {
        Duration connected = clock.now();
        clock.run("1s");
        Duration calm = load.since(connected).p99();
        Duration slowed = clock.now();
        chaos.inject("slow_cpu: { node: leaseholder(main.kv), factor: 50 }");
        clock.run("4s");
        assertThat(load.since(slowed).p99()).isGreaterThan(calm.multipliedBy(2));
        assertThat(load.errors()).isZero();
        assertThat(load.slowest()).isLessThan(Duration.ofSeconds(2));
    }

    @BiplaneTest(seeds = 1)
    void a_stuck_replica_keeps_its_lease_and_its_clients_waiting(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        String holder = cluster.node("leaseholder(main.kv)").name();
        chaos.inject("stall_actor: { node: " + holder + ", actor: replica(main.kv) }, for: 1s");
        clock.run("2s");
        assertThat(load.slowest()).isGreaterThan(Duration.ofMillis(900));
        assertThat(load.errors()).isZero();
        assertThat(load.slowest()).isLessThan(Duration.ofMillis(1500));
        assertThat(cluster.node("leaseholder(main.kv)").name()).isEqualTo(holder);
    }

    @BiplaneTest(seeds = 1)
    @Scenario(set = {"clusters.*.nodes=1", "clusters.*.cores=4"})
    void work_queues_up_at_the_last_core(Chaos chaos, Load load, SimClock clock) {
        chaos.inject("slow_cpu: { node: n1, factor: 100 }");
        clock.run("1s");
        Duration withFour = load.slowest();
        chaos.inject("lose_cores: { node: n1, cores: 3 }, for: 2s");
        clock.run("3s");
        assertThat(load.slowest()).isGreaterThan(withFour.multipliedBy(2));
        assertThat(load.errors()).isZero();
    }

    @BiplaneTest(seeds = 1)
    void clients_feel_each_collection_of_garbage(Chaos chaos, Load load, SimClock clock) {
        chaos.inject(
                "heap_pressure: { node: leaseholder(main.kv), pause: 300ms, interval: 200ms }");
        clock.run("1500ms");
        assertThat(load.slowest()).isBetween(Duration.ofMillis(200), Duration.ofSeconds(1));
        assertThat(load.errors()).isZero();
    }

    @BiplaneTest(seeds = 1)
    void a_node_that_is_stopped_hands_its_leases_over(
            Cluster cluster, Chaos chaos, SimClock clock) {
        String holder = cluster.node("leaseholder(main.kv)").name();
        chaos.inject("stop: " + holder);
        clock.await(() -> !cluster.node(holder).isRunning()).within("60s");
        assertThat(cluster.hasLeaseholder("main.kv")).isTrue();
    }
}
