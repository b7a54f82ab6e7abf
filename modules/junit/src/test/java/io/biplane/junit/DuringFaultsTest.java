package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Fault;
import io.biplane.junit.sim.History;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;

import org.junit.jupiter.api.Tag;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;

/** What a test is given does what it says while the cluster is not well. */
class DuringFaultsTest {
    @BiplaneTest(seeds = 1)
    void an_outage_is_seen_before_any_operation_has_timed_out(
            Chaos chaos, SimClock clock, Load load) {
        chaos.powerOff("[n1, n2, n3]");
        clock.run("3s");

        assertThat(List.of(load.unavailable(), load.slowest(), load.p99()))
                .allSatisfy(time -> assertThat(time)
                        .isBetween(Duration.ofMillis(2900), Duration.ofMillis(3100)));
        assertThat(load.errors()).isZero();
        chaos.healAll();
    }

    /** Nothing is due while all its clients wait; the test counted as vacuous. */
    @BiplaneTest(seeds = 1)
    @Scenario(set = "load.kv.model=closed")
    @Nodes(1)
    void a_closed_load_is_asked_about_a_part_of_an_outage(Chaos chaos, SimClock clock, Load load) {
        chaos.pause("all_nodes");
        clock.run("1s");
        Load later = load.since(clock.now());
        clock.run("2s");

        assertThat(later.unavailable()).isGreaterThan(Duration.ofMillis(1500));
        chaos.healAll();
    }

    @BiplaneTest(seeds = 1)
    @Nodes(1)
    void an_outage_may_be_awaited_and_so_may_its_end(Chaos chaos, SimClock clock, Load load) {
        Fault paused = chaos.pause("all_nodes");
        Load during = load.since(clock.now().plusMillis(10));
        clock.await(() -> during.unavailable().toMillis() > 200).within("400ms");
        assertThat(during.unavailable()).isLessThan(Duration.ofMillis(250));
        paused.heal();
        Load after = load.since(clock.now());
        clock.await(() -> {
                    assertThat(after.unavailable()).isLessThan(Duration.ofSeconds(1));
                    return after.slowest().toMillis() < 200;
                })
                .within("400ms");

        assertThat(after.acknowledged()).isPositive();
    }

    @BiplaneTest(seeds = 1)
    @LightLoad
    void a_fault_of_a_role_that_nobody_has_returns_when_it_has_begun(Chaos chaos, Cluster cluster) {
        chaos.kill("leaseholder(main.kv)");
        Fault second = chaos.kill("leaseholder(main.kv)");

        assertThat(cluster.nodes()).filteredOn(node -> node.isRunning()).hasSize(1);
        second.heal();
        assertThat(cluster.nodes()).filteredOn(node -> node.isRunning()).hasSize(2);
    }

    @BiplaneTest(seeds = 1)
    void errors_since_a_fault_have_what_it_met_under_way(Chaos chaos, SimClock clock, Load load) {
        chaos.inject("slow_disk: { node: all_nodes, sync: 100ms }");
        clock.run("500ms");
        Load before = load.since(clock.now());
        chaos.kill("all_nodes");
        Load behind = load.since(clock.now());
        clock.run("100ms");

        assertThat(load.errors())
                .isPositive()
                .isEqualTo(before.errors())
                .isEqualTo(behind.errors());
    }

    @BiplaneTest(seeds = 1)
    @LightLoad
    void statements_go_past_a_node_that_stands_still_or_is_cut_off(Chaos chaos, Sql sql) {
        Fault paused = chaos.pause("n1");
        assertThat(sql.query("SELECT count(*) FROM kv")).hasSize(1);
        paused.heal();
        chaos.isolate("n1");
        assertThat(sql.query("SELECT count(*) FROM kv")).hasSize(1);
    }

    @BiplaneTest(seeds = 1)
    @LightLoad
    void statements_go_past_a_node_without_a_server(Chaos chaos, Sql sql, SimClock clock) {
        Fault crash = chaos.inject("crash_sql_server: { node: n1, virtual_cluster: main }");
        clock.await(crash::isOver).within("1s");
        Duration crashed = clock.now();
        assertThat(sql.query("SELECT count(*) FROM kv")).hasSize(1);
        assertThat(clock.now()).isLessThan(crashed.plusMillis(200));
    }

    @BiplaneTest(seeds = 1)
    @Tag("slow")
    @LightLoad
    void statements_go_past_a_node_behind_a_very_slow_link(Chaos chaos, Sql sql, SimClock clock) {
        chaos.inject("slow_network: { from: n1, to: others, extra: 10s }");
        clock.run("10s");

        assertThat(sql.query("SELECT count(*) FROM kv")).hasSize(1);
    }

    @BiplaneTest(seeds = 1)
    @LightLoad
    void a_statement_waits_for_a_node_to_come_back(Chaos chaos, Sql sql) {
        chaos.kill("[n1, n2, n3]").heal();

        assertThat(sql.query("SELECT count(*) FROM kv")).hasSize(1);
    }

    @BiplaneTest(seeds = 1)
    @LightLoad
    @Nodes(1)
    void dates_and_arrays_are_javas(Sql sql) {
        LocalDateTime noon = LocalDateTime.parse("1999-12-31T12:00:00.000001");

        assertThat(sql.query(
                                "SELECT t::DATE, t::TIME, t, t::TIMESTAMPTZ, ARRAY[t, NULL], NULL::DATE, '24:00'::TIME"
                                        + " FROM (SELECT '1999-12-31 12:00:00.000001'::TIMESTAMP AS t) AS one")
                        .get(0))
                .containsExactly(
                        noon.toLocalDate(),
                        noon.toLocalTime(),
                        noon,
                        noon.atOffset(ZoneOffset.UTC),
                        Arrays.asList(noon, null),
                        null,
                        LocalTime.MAX);
        assertThat(sql.query("SELECT 'EUR'::CHAR(3), '{\"a\": 1}'::JSONB").get(0))
                .containsExactly("EUR", "{\"a\": 1}");
    }

    @BiplaneTest(seeds = 1)
    @Scenario(set = "load.kv={ workload: kv, clients: 1, model: closed, rate: 50/s, timeout: 2s }")
    void a_client_that_gives_up_within_a_stretch_has_waited_without_end(
            Chaos chaos, SimClock clock, Load load) {
        clock.run("100ms");
        chaos.isolate("all_nodes");
        clock.run("1900ms");
        Duration late = clock.now();
        clock.run("1s");

        assertThat(load.since(late).slowest()).isEqualTo(Load.ENDLESS);
    }

    @BiplaneTest(seeds = 1)
    @LightLoad
    void a_restart_that_is_under_way_may_be_healed(Chaos chaos, SimClock clock) {
        Fault restart = chaos.inject("restart: n2");
        clock.run("100ms");

        restart.heal();

        clock.await(restart::isOver).within("20s");
    }

    @BiplaneTest(seeds = 1)
    @LightLoad
    @Nodes(1)
    void a_transaction_takes_effect_as_a_whole_or_not_at_all(Sql sql) {
        sql.execute("CREATE TABLE t (k INT PRIMARY KEY)");
        sql.transaction("INSERT INTO t VALUES (1)", "INSERT INTO t VALUES (2)");

        assertThatThrownBy(() ->
                        sql.transaction("INSERT INTO t VALUES (3)", "INSERT INTO t VALUES (1)"))
                .hasMessageContaining("23505");
        assertThat(sql.query("SELECT k FROM t ORDER BY k"))
                .containsExactly(List.of(1L), List.of(2L));
    }

    @BiplaneTest(seeds = 1)
    @LightLoad
    @Nodes(1)
    void a_setting_of_the_cluster_can_be_changed(Cluster cluster) {
        Sql sql = cluster.virtualCluster("system").sql();
        sql.execute("SET CLUSTER SETTING server.time_until_store_dead = '2m'");
        sql.execute("RESET CLUSTER SETTING server.time_until_store_dead");
    }

    @BiplaneTest(seeds = 1)
    @LightLoad
    void a_fault_that_is_over_can_come_again(Chaos chaos, SimClock clock, Cluster cluster) {
        chaos.inject("kill: n2, for: 200ms");
        clock.await(() -> cluster.node("n2").isReady()).within("20s");
        chaos.kill("n2");

        assertThat(cluster.node("n2").isRunning()).isFalse();
    }

    /** Was red under {@code strict}: the steps were not over when the test was. */
    @BiplaneTest(seeds = 1)
    @Tag("slow")
    @LightLoad
    void what_is_healed_early_is_over(Chaos chaos, SimClock clock, Cluster cluster) {
        Fault killed = chaos.inject("kill: n1, for: 1m");
        killed.heal();
        killed.heal();
        chaos.healAll();
        clock.await(killed::isOver).within("20s");

        chaos.inject("kill: n2, for: 1m");
        chaos.healAll();
        clock.await(() -> cluster.node("n2").isReady()).within("20s");

        chaos.drain("n3").heal();
        clock.await(() -> cluster.node("n3").isReady()).within("20s");
    }

    /** Seen to fail: n2 died behind its heal. */
    @BiplaneTest(seeds = 1)
    @Scenario(set = {"budget.max_unavailable=1", "strict=false"})
    @LightLoad
    void a_kill_that_waits_is_given_up_by_its_heal(Chaos chaos, SimClock clock, Cluster cluster) {
        Fault first = chaos.kill("n1");
        chaos.kill("n2").heal();
        first.heal();

        clock.await(first::isOver).within("20s");
        clock.run("5s");
        assertThat(cluster.node("n2").isRunning()).isTrue();
    }

    @BiplaneTest(seeds = 1)
    @Scenario(set = {"budget.max_unavailable=1", "strict=false"})
    @LightLoad
    void faults_that_wait_are_over_when_all_is_healed(
            Chaos chaos, SimClock clock, Cluster cluster) {
        chaos.kill("n1");
        List<Fault> waiting = List.of(chaos.kill("n2"), chaos.inject("pause: n3"));
        assertThat(waiting).noneMatch(Fault::isOver);

        chaos.healAll();
        assertThat(waiting).allMatch(Fault::isOver);
        waiting.forEach(Fault::heal);
        clock.await(chaos.inject("pause: n3, for: 10ms")::isOver).within("20s");
        assertThat(cluster.node("n2").isRunning()).isTrue();
    }

    @BiplaneTest(seeds = 1)
    @LightLoad
    @Nodes(1)
    void a_virtual_cluster_that_the_test_has_made_takes_statements(
            Cluster cluster, SimClock clock) {
        Sql system = cluster.virtualCluster("system").sql();
        system.execute("CREATE VIRTUAL CLUSTER later");
        assertThatThrownBy(cluster.virtualCluster("later")::version)
                .hasMessageContaining("start its service");
        system.execute("ALTER VIRTUAL CLUSTER later START SERVICE SHARED");
        clock.run("2s");

        assertThat(cluster.virtualCluster("later").sql().query("SELECT 1")).hasSize(1);
        assertThat(cluster.virtualCluster("later").version())
                .isEqualTo(cluster.virtualCluster("main").version());
        assertThatThrownBy(() -> cluster.virtualCluster("never")).hasMessageContaining("'never'");
    }

    @BiplaneTest(seeds = 1)
    @LightLoad
    @Nodes(1)
    void a_range_that_is_not_there_is_a_mistake_and_no_range_without_a_leaseholder(
            Cluster cluster, SimClock clock) {
        clock.run("1s");

        assertThat(cluster.hasLeaseholder("r1")).isTrue();
        assertThatThrownBy(() -> cluster.hasLeaseholder("r999"))
                .hasMessageContaining("there is no range r999");
    }

    @BiplaneTest(seeds = 1)
    @Nodes(4)
    @Tag("slow")
    @LightLoad
    @Scenario(set = "timings.replicate_queue_interval=1s")
    void a_decommissioned_node_stays_down_when_all_is_healed(
            Chaos chaos, SimClock clock, Cluster cluster) {
        clock.await(chaos.inject("decommission: n4")::isOver).within("10m");
        assertThat(cluster.node("n4").isLive()).isFalse();
        chaos.kill("[n1, n4]");
        chaos.healAll();

        clock.await(() -> cluster.node("n1").isReady()).within("20s");
    }

    @BiplaneTest(seeds = 1)
    @Tag("slow")
    @LightLoad
    void a_node_that_was_stopped_starts_when_that_is_healed(
            Chaos chaos, SimClock clock, Cluster cluster) {
        Fault stopped = chaos.inject("stop: n2");
        clock.await(stopped::isOver).within("1m");
        stopped.heal();

        clock.await(() -> cluster.node("n2").isReady()).within("20s");
    }

    @BiplaneTest(seeds = 1)
    @Nodes(1)
    void a_history_that_was_taken_stays_as_it_was(History history, SimClock clock) {
        List<?> before = history.events();
        clock.run("200ms");

        assertThat(history.events()).hasSizeGreaterThan(before.size());
    }

    @BiplaneTest(seeds = 1)
    @LightLoad
    void a_node_that_stands_still_holds_no_lease(Chaos chaos, SimClock clock, Cluster cluster) {
        chaos.pause("leaseholder(main.kv)");

        assertThat(cluster.hasLeaseholder("main.kv")).isFalse();
        clock.await(() -> cluster.hasLeaseholder("main.kv")).within("15s");
    }

    @BiplaneTest(seeds = 1)
    @Compare(
            key = "settings.\"server.time_until_store_dead\"",
            values = {"2m", "10m"})
    @LightLoad
    @Nodes(1)
    void a_setting_can_be_compared(Cluster cluster) {
        Sql system = cluster.virtualCluster("system").sql();

        assertThat(system.query("SHOW CLUSTER SETTING server.time_until_store_dead")
                        .toString())
                .containsAnyOf("2m0s", "10m0s");
    }

    @BiplaneTest(seeds = 1)
    @Scenario(set = "load.kv.until=2s")
    @Nodes(1)
    void an_outage_is_not_endless_while_clients_wait(Chaos chaos, SimClock clock, Load load) {
        chaos.inject("pause: all_nodes, for: 1500ms");
        clock.run("1200ms");

        assertThat(load.unavailable()).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(2));
        clock.run("1s");
    }
}
