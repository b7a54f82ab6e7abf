package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Fault;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.VirtualCluster;
import io.biplane.testbed.cluster.NodeStatus;

import org.junit.jupiter.api.Tag;

import java.time.Duration;

/** A fault's handle ends that fault and no other; a test gets along with the steps of its file. */
@LightLoad
class HealingTest {
    private static final String FILE = "now-and-then.yaml";

    @BiplaneTest(seeds = 1)
    void a_fault_that_was_healed_leaves_later_ones_alone(
            Chaos chaos, SimClock clock, Cluster cluster) {
        Fault drained = chaos.drain("n1");
        drained.heal();
        Fault killed = chaos.kill("n1");
        killed.heal();
        clock.await(() -> cluster.node("n1").isReady()).within("20s");
        Fault last = chaos.kill("n1");

        drained.heal();
        killed.heal();

        assertThat(cluster.node("n1").isRunning()).isFalse();
        assertThat(killed.isOver()).isTrue();
        assertThat(last.isOver()).isFalse();
        last.heal();
    }

    @BiplaneTest(seeds = 1)
    @Tag("slow")
    void all_that_is_healed_includes_drains_and_stops(
            Chaos chaos, SimClock clock, Cluster cluster) {
        chaos.drain("n1");
        chaos.inject("stop: n2");

        chaos.healAll();

        clock.run("15s");
        assertThat(cluster.nodes()).extracting(NodeStatus::state).containsOnly("live");
    }

    @BiplaneTest(seeds = 1)
    void a_killed_node_starts_also_if_it_has_lost_its_power_since(
            Chaos chaos, SimClock clock, Cluster cluster) {
        Fault killed = chaos.kill("n1");
        chaos.powerOff("[n1, n2]").heal();
        clock.run("100ms");

        killed.heal();

        assertThat(cluster.nodes()).allMatch(NodeStatus::isRunning);
    }

    @BiplaneTest(seeds = 1)
    @Scenario(set = "strict=false")
    void a_step_may_outlast_a_test_that_is_not_strict(Chaos chaos, SimClock clock) {
        Fault slow = chaos.inject("sql: SELECT pg_sleep(600)");
        clock.run("100ms");

        assertThat(slow.isOver()).isFalse();
    }

    @BiplaneTest(seeds = 1)
    @Scenario(set = "strict=false")
    void a_drain_of_all_does_not_wait_for_those_that_are_drained(Chaos chaos, SimClock clock) {
        chaos.drain("all_nodes");

        chaos.healAll();

        assertThat(clock.now()).isLessThan(Duration.ofMinutes(1));
    }

    @BiplaneTest(seeds = 1)
    @Scenario(set = {"budget.max_unavailable=1", "strict=false"})
    void a_kill_that_had_to_wait_is_not_over_while_its_node_is_down(
            Chaos chaos, SimClock clock, Cluster cluster) {
        Fault paused = chaos.pause("n1");
        Fault killed = chaos.kill("n2");
        paused.heal();
        clock.await(() -> !cluster.node("n2").isRunning()).within("5s");

        assertThat(killed.isOver()).isFalse();
    }

    /** Neither is vacuous: the kill has met a node, and the step waits for what is left out. */
    @BiplaneTest(seeds = 1)
    @Scenario(
            value = FILE,
            set = {
                "expect={}",
                "omit=p",
                "timeline=[{ at: 1s, kill: n3 }, { at: 1s, id: p, kill: n1 }, { when: down(n1), mark: m }]"
            })
    void a_part_of_a_fault_or_of_a_timeline_is_enough(Chaos chaos, SimClock clock) {
        clock.run("2s");
        chaos.kill("[n2, n3]");
    }

    /** Was red under {@code strict}: the node had not started when the test was over. */
    @BiplaneTest(seeds = 1)
    void the_last_thing_may_be_to_heal_early(Chaos chaos, SimClock clock) {
        Fault killed = chaos.inject("kill: n1, for: 1m");
        clock.run("100ms");
        killed.heal();
    }

    /** Was red under {@code strict}: the second heal found nothing. */
    @BiplaneTest(seeds = 1)
    @Tag("slow")
    void a_fault_may_be_healed_again_while_its_node_starts(
            Chaos chaos, SimClock clock, Cluster cluster) {
        Fault stalled = chaos.stallDisk("n1");
        clock.await(() -> !cluster.node("n1").isRunning()).within("40s");
        stalled.heal();
        stalled.heal();
    }

    @BiplaneTest(seeds = 1)
    @Scenario(
            value = FILE,
            set = {
                "strict=true",
                "expect={}",
                "timeline=[{ at: 0s, id: fault-1, mark: m }, { at: 0s, id: cut, isolate: n3 }]"
            })
    void steps_of_the_file_keep_their_ids_and_can_be_healed(Chaos chaos, SimClock clock) {
        clock.run("100ms");
        Fault paused = chaos.inject("{ pause: n1 }");

        assertThat(paused.isOver()).isFalse();
        paused.heal();
        assertThat(paused.isOver()).isTrue();
        chaos.inject("heal: cut");
    }

    /** Was red: the clients had stopped for most of the bound's time. */
    @BiplaneTest(seeds = 1)
    @Scenario(
            value = FILE,
            set = {"timeline=[]", "expect={ overall: { kv.throughput: '> 8/s' } }"})
    void bounds_end_at_the_horizon(SimClock clock) {
        clock.run("6s");
    }

    @BiplaneTest(seeds = 1)
    @Scenario(
            set = {"clusters.*.virtualized=false", "clusters.*.nodes=1", "clusters.*.version=24.1"})
    void the_version_is_known_without_virtualization(
            Chaos chaos, SimClock clock, VirtualCluster main) {
        clock.await(chaos.inject("upgrade_binary: { node: n1, version: 24.2 }")::isOver)
                .within("1m");
        clock.await(chaos.inject("finalize: { virtual_cluster: system, version: 24.2 }")::isOver)
                .within("1m");

        assertThat(main.version()).isEqualTo("24.2");
    }

    @BiplaneTest(seeds = 1)
    @Scenario(
            value = FILE,
            set = {
                "clusters={ sim: { nodes: 1 }, west: { nodes: 1 } }",
                "load.kv.cluster=sim",
                "timeline=[]",
                "expect={}"
            })
    void the_system_is_that_of_the_first_cluster(Cluster cluster) {
        assertThat(cluster.virtualCluster("system").sql().query("SELECT 1")).hasSize(1);
    }

    @BiplaneTest(seeds = 1)
    void who_switches_off_a_node_that_is_down_answers_for_it(
            Chaos chaos, SimClock clock, Cluster cluster) {
        Fault killed = chaos.kill("n1");
        Fault off = chaos.powerOff("n1");

        killed.heal();
        assertThat(cluster.node("n1").isRunning()).isFalse();
        assertThat(off.isOver()).isFalse();
        assertThat(killed.isOver()).isFalse();

        off.heal();
        clock.await(off::isOver).within("20s");
    }

    @BiplaneTest(seeds = 1)
    @Scenario(set = "clusters.sim.spare_nodes=1")
    void a_move_is_over_when_the_node_serves_again(Chaos chaos, SimClock clock, Cluster cluster) {
        Fault move = chaos.inject("move_node: { node: n1, to: n4 }");
        move.heal();

        clock.await(move::isOver).within("30s");

        assertThat(cluster.node("n4").isReady()).isTrue();
    }

    @BiplaneTest(seeds = 1)
    @Scenario(set = "clusters.sim.spare_nodes=1")
    void a_kill_is_over_when_its_node_serves_elsewhere(Chaos chaos, SimClock clock) {
        Fault killed = chaos.kill("n1");
        chaos.inject("move_node: { node: n1, to: n4 }");

        clock.await(killed::isOver).within("30s");
    }

    @BiplaneTest(seeds = 1)
    @Tag("slow")
    void a_start_outwaits_a_cut_that_the_test_heals(Chaos chaos, SimClock clock, Cluster cluster) {
        Fault cut = chaos.isolate("n3");
        chaos.inject("restart: n3");
        clock.run("65s");
        cut.heal();

        clock.await(() -> cluster.node("n3").isReady()).within("30s");
    }

    /** Was red under {@code strict}, as were the next two. */
    @BiplaneTest(seeds = 1)
    void a_fault_may_outlast_the_test(Chaos chaos, SimClock clock) {
        chaos.inject("isolate: n1, for: 1m");
        clock.run("100ms");
    }

    @BiplaneTest(seeds = 1)
    @Tag("slow")
    void a_node_may_crash_while_it_starts(Chaos chaos, SimClock clock) {
        chaos.kill("n1").heal();
        chaos.kill("n1");
        clock.run("100ms");
    }

    @BiplaneTest(seeds = 1)
    void what_ends_by_itself_goes_on(Chaos chaos, SimClock clock) {
        Fault handOver = chaos.inject("transfer_lease: { range: main.kv, to: follower(main.kv) }");
        assertThat(handOver.isOver()).isFalse();

        handOver.heal();

        clock.await(handOver::isOver).within("2s");
    }

    @BiplaneTest(seeds = 1)
    void one_of_three_may_be_healed(Chaos chaos, SimClock clock, Cluster cluster) {
        chaos.kill("[n2, n3]");
        chaos.kill("n1").heal();
        clock.run("1s");

        assertThat(cluster.hasLeaseholder("main.kv")).isFalse();
    }

    @BiplaneTest(seeds = 1)
    void a_drain_that_is_healed_is_over_when_its_node_serves(
            Chaos chaos, SimClock clock, Cluster cluster) {
        Fault drained = chaos.drain("n1");
        clock.await(drained::isOver).within("30s");

        drained.heal();
        clock.await(drained::isOver).within("30s");

        assertThat(cluster.node("n1").isReady()).isTrue();
        chaos.kill("n1").heal();
        assertThat(drained.isOver()).as("whatever starts later").isTrue();
    }

    @BiplaneTest(seeds = 1)
    @Nodes(5)
    void a_fault_may_run_out_while_a_last_heal_is_awaited(Chaos chaos, SimClock clock) {
        chaos.inject("kill: n4, for: 8s");
        Fault killed = chaos.kill("n2");
        clock.run("5s");

        killed.heal();
    }
}
