package io.biplane.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.Scenario;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;

/** Clocks within what is allowed, and beyond. */
class ClocksTest {
    @BiplaneTest(seeds = 2)
    void clocks_may_differ_by_less_than_their_limit(
            Cluster cluster, Chaos chaos, Load load, SimClock clock, Sql sql) {
        Duration before = aheadOfTheRun(sql, clock);
        chaos.inject("clock_jump: { node: n1, by: 150ms }");
        chaos.inject("clock_jump: { node: n2, by: -100ms }");
        clock.run("8s");
        assertThat(aheadOfTheRun(sql, clock).minus(before)).isGreaterThan(Duration.ofMillis(100));
        assertThat(cluster.nodes()).allMatch(node -> node.isLive());
        assertThat(load.errors()).isZero();
        assertThat(load.slowest()).isLessThan(Duration.ofSeconds(2));
    }

    /** By the first node's clock. */
    private static Duration aheadOfTheRun(Sql sql, SimClock clock) {
        OffsetDateTime now = (OffsetDateTime) sql.query("SELECT now()").get(0).get(0);
        return Duration.between(Instant.EPOCH, now.toInstant()).minus(clock.now());
    }

    /** Of three nodes a good one may end too: it agrees with no more than half of its peers. */
    @BiplaneTest(seeds = 2)
    @Nodes(5)
    void a_node_with_a_clock_beyond_the_limit_ends_itself(
            Cluster cluster, Chaos chaos, SimClock clock) {
        chaos.inject("clock_jump: { node: n3, by: 2s }");
        clock.await(() -> !cluster.node("n3").isRunning()).within("30s");
        assertThat(cluster.node("n1").isRunning()).isTrue();
    }

    @BiplaneTest(seeds = 1)
    @Nodes(5)
    void a_node_whose_clock_runs_away_ends_itself(Cluster cluster, Chaos chaos, SimClock clock) {
        chaos.inject("clock_skew: { node: n3, drift: 300000ppm }");
        clock.run("1s");
        assertThat(cluster.node("n3").isRunning()).isTrue();
        clock.await(() -> !cluster.node("n3").isRunning()).within("10s");
        assertThat(cluster.node("n1").isRunning()).isTrue();
    }

    /** Clocks that are off from the start would take the jump beyond the limit. */
    @BiplaneTest(seeds = 1)
    @Scenario(set = "clocks.offset=0s")
    void a_leaseholder_whose_clock_goes_back_says_so_and_serves_on(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        chaos.inject("clock_jump: { node: leaseholder(main.kv), by: -300ms }");
        clock.run("2s");
        assertThat(cluster.count("clock.jumped_back")).isPositive();
        assertThat(cluster.nodes()).allMatch(node -> node.isLive());
        assertThat(load.errors()).isZero();
        assertThat(load.slowest()).isLessThan(Duration.ofMillis(500));
    }

    @BiplaneTest(seeds = 1)
    void a_clock_that_jumps_to_and_fro_holds_nobody_up(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        for (int i = 0; i < 6; i++) {
            chaos.inject("clock_jump: { node: leaseholder(main.kv), by: 150ms }, for: 100ms");
            clock.run("300ms");
        }
        assertThat(cluster.count("clock.jumped_back")).isPositive();
        assertThat(cluster.nodes()).allMatch(node -> node.isLive());
        assertThat(load.errors()).isZero();
        assertThat(load.slowest()).isLessThan(Duration.ofMillis(500));
    }

    /** By its own clock its lease would never end. */
    @BiplaneTest(seeds = 1)
    @Nodes(5)
    void a_leaseholder_whose_clock_stands_still_ends_itself(
            Cluster cluster, Chaos chaos, SimClock clock) {
        String holder = cluster.node("leaseholder(main.kv)").name();
        chaos.inject("clock_skew: { node: " + holder + ", drift: -999999ppm }");
        clock.await(() -> !cluster.node(holder).isRunning()).within("10s");
        assertThat(cluster.nodes()).filteredOn(node -> node.isRunning()).hasSize(4);
    }
}
