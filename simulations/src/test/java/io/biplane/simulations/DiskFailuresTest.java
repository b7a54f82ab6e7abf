package io.biplane.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Scenario;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.Fault;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;

import java.time.Duration;
import java.util.List;

/** Disks that are lost, refuse, lie or rot: their node ends rather than say what is not so. */
class DiskFailuresTest {
    @BiplaneTest(seeds = 1)
    void rows_outlive_the_disk_of_their_leaseholder(Cluster cluster, Chaos chaos, Sql sql) {
        sql.execute("CREATE TABLE orders (id INT PRIMARY KEY)");
        sql.execute("INSERT INTO orders VALUES (7)");
        String holder = cluster.node("leaseholder(main.kv)").name();
        chaos.inject("wipe: " + holder);
        assertThat(cluster.node(holder).isRunning()).isFalse();
        assertThat(sql.query("SELECT id FROM orders")).containsExactly(List.of(7L));
    }

    @BiplaneTest(seeds = 1)
    void a_node_ends_at_the_first_sync_that_fails(Cluster cluster, Chaos chaos, SimClock clock) {
        String follower = cluster.node("follower(main.kv)").name();
        chaos.inject("sync_error: " + follower);
        clock.await(() -> !cluster.node(follower).isRunning()).within("1s");
        assertThat(cluster.hasLeaseholder("main.kv")).isTrue();
    }

    /** The node may end before it is ready, so that its start is never over. */
    @BiplaneTest(seeds = 1)
    @Scenario(set = "strict=false")
    void a_node_that_forgot_what_it_acknowledged_ends_itself(
            Cluster cluster, Chaos chaos, SimClock clock) {
        String follower = cluster.node("follower(main.kv)").name();
        chaos.inject("lost_sync: " + follower);
        clock.run("500ms");
        chaos.inject("power_off: " + follower + ", for: 100ms");
        clock.await(() -> cluster.node(follower).isRunning()).within("1s");
        clock.await(() -> !cluster.node(follower).isRunning()).within("10s");
        assertThat(cluster.hasLeaseholder("main.kv")).isTrue();
    }

    @BiplaneTest(seeds = 1)
    void a_node_starts_from_a_log_whose_end_is_torn(Cluster cluster, Chaos chaos, SimClock clock) {
        String follower = cluster.node("follower(main.kv)").name();
        chaos.inject("torn_tail: " + follower);
        Fault stall = chaos.stallDisk(follower);
        clock.run("3s");
        Fault outage = chaos.powerOff(follower);
        stall.heal();
        outage.heal();
        clock.await(outage::isOver).within("10s");
        clock.run("500ms");
        assertThat(cluster.nodes()).allMatch(node -> node.isReady());
        Expect.sometimes(
                cluster.count("fault.disk.partly_written") > 0,
                "some of what was not synced was left, and not all");
    }

    @BiplaneTest(seeds = 1)
    void a_node_does_not_start_from_a_log_that_has_rotted(
            Cluster cluster, Chaos chaos, SimClock clock) {
        String follower = cluster.node("follower(main.kv)").name();
        for (int bit = 0; bit < 20; bit++) {
            chaos.inject("damage_disk: { node: " + follower + ", store: log }");
        }
        chaos.kill(follower);
        Fault restart = chaos.inject("restart: { node: " + follower + ", expect_error: damaged }");
        clock.await(restart::isOver).within("5s");
        assertThat(cluster.node(follower).isRunning()).isFalse();
        assertThat(cluster.hasLeaseholder("main.kv")).isTrue();
    }

    @BiplaneTest(seeds = 1)
    void a_node_ends_at_a_row_that_was_written_to_the_wrong_place(
            Cluster cluster, Chaos chaos, SimClock clock) {
        damageRowsUntilTheirLeaseholderEnds("misdirected_write", cluster, chaos, clock);
    }

    @BiplaneTest(seeds = 1)
    void a_node_ends_at_a_row_that_reads_as_before_it_was_written(
            Cluster cluster, Chaos chaos, SimClock clock) {
        damageRowsUntilTheirLeaseholderEnds("stale_read", cluster, chaos, clock);
    }

    /** The damage falls on any row, and few rows are read again. */
    private static void damageRowsUntilTheirLeaseholderEnds(
            String by, Cluster cluster, Chaos chaos, SimClock clock) {
        String holder = cluster.node("leaseholder(main.kv)").name();
        for (int i = 0; i < 200 && cluster.node(holder).isRunning(); i++) {
            chaos.inject("damage_disk: { node: " + holder + ", store: rows, by: " + by + " }");
            clock.run("20ms");
        }
        assertThat(cluster.count("disk.ended_process")).isEqualTo(1);
        assertThat(cluster.node(holder).isRunning()).isFalse();
    }

    @BiplaneTest(seeds = 1)
    void a_leaseholder_with_every_other_sync_slow_keeps_its_lease(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        String holder = cluster.node("leaseholder(main.kv)").name();
        Duration before = clock.now();
        chaos.inject("slow_disk: { node: " + holder + ", sync: 1ms or 100ms in 50% }");
        clock.run("2s");
        assertThat(load.since(before).slowest())
                .isBetween(Duration.ofMillis(100), Duration.ofSeconds(1));
        assertThat(load.errors()).isZero();
        assertThat(cluster.node("leaseholder(main.kv)").name()).isEqualTo(holder);
    }
}
