package io.biplane.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Scenario;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Fault;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;

import java.time.Duration;
import java.util.List;

/** The control plane owns virtual clusters, and they know nothing of each other. */
class VirtualClustersTest {
    @BiplaneTest(seeds = 2)
    void a_virtual_cluster_sees_itself_alone(Cluster cluster, Sql sql) {
        Sql system = cluster.virtualCluster("system").sql();
        assertThat(system.query("SHOW VIRTUAL CLUSTERS")).hasSizeGreaterThanOrEqualTo(2);
        assertThat(sql.refusal("SHOW VIRTUAL CLUSTERS")).isEqualTo("42501");
        assertThat(system.refusal("SELECT * FROM kv")).isEqualTo("42P01");
    }

    @BiplaneTest(seeds = 2)
    void a_server_that_fails_comes_back_and_harms_nobody_else(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        chaos.inject("crash_sql_server: { node: all_nodes }");
        Duration crashed = clock.now();
        assertThat(cluster.virtualCluster("system").sql().query("SELECT 1"))
                .isEqualTo(List.of(List.of(1L)));
        clock.run("5s");
        assertThat(cluster.nodes()).allMatch(node -> node.isLive());
        assertThat(cluster.count("tenant.crashed")).isEqualTo(3);
        assertThat(load.since(crashed).acknowledged()).isPositive();
    }

    @BiplaneTest(seeds = 2)
    void a_stopped_virtual_cluster_serves_when_it_is_started_again(
            Cluster cluster, Sql sql, Load load, SimClock clock) {
        Sql system = cluster.virtualCluster("system").sql();
        system.execute("ALTER VIRTUAL CLUSTER main STOP SERVICE");
        clock.run("5s");
        assertThat(sql.refusal("SELECT count(*) FROM kv")).isEqualTo("08000");
        system.execute("ALTER VIRTUAL CLUSTER main START SERVICE SHARED");
        Duration started = clock.now();
        // The balancer takes some seconds to mark the nodes up.
        clock.await(() -> load.since(started).acknowledged() > 0).within("10s");
        assertThat(sql.query("SELECT count(*) > 0 FROM kv")).containsExactly(List.of(true));
    }

    /** No row is left to be checked in the end. */
    @BiplaneTest(seeds = 1)
    @Scenario(
            set = {
                "expect.always=[raft_safety, single_leaseholder, tenant_isolation]",
                "load.kv.default_checks=false"
            })
    void a_virtual_cluster_is_dropped_only_once_its_service_is_stopped(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        Sql system = cluster.virtualCluster("system").sql();
        assertThat(system.refusal("DROP VIRTUAL CLUSTER main")).isEqualTo("55000");
        assertThat(load.errors()).isZero();
        system.execute("ALTER VIRTUAL CLUSTER main STOP SERVICE");
        clock.await(() -> cluster.count("tenant.stopped") == 3).within("10s");
        Fault drop = chaos.inject("sql: DROP VIRTUAL CLUSTER main");
        clock.await(drop::isOver).within("5s");
        Duration dropped = clock.now();
        assertThat(system.query("SHOW VIRTUAL CLUSTERS")).noneMatch(row -> row.contains("main"));
        clock.run("1s");
        assertThat(load.since(dropped).acknowledged()).isZero();
    }

    @BiplaneTest(seeds = 1)
    void a_server_that_is_cut_off_from_storage_holds_up_its_own_clients_alone(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        Fault cut =
                chaos.inject("stall_actor: { node: n1, actor: virtual-clusters/main/kv-client }");
        clock.await(() -> load.slowest().toMillis() > 500).within("2s");
        Duration asked = clock.now();
        cluster.virtualCluster("system").sql().query("SHOW VIRTUAL CLUSTERS");
        assertThat(clock.now().minus(asked)).isLessThan(Duration.ofMillis(100));
        cut.heal();
        clock.await(() -> load.slowest().toSeconds() < 1).within("1s");
        assertThat(load.errors()).isZero();
    }

    /** Nothing protects the quiet one: admission control is off. */
    @BiplaneTest(seeds = 1)
    @Scenario("noisy-neighbour.yaml")
    void a_quiet_virtual_cluster_waits_for_the_core_that_a_noisy_one_takes(
            Cluster cluster, SimClock clock) {
        Load app = cluster.load("app");
        clock.run("2s");
        Duration calm = app.slowest();
        Duration noisy = clock.now();
        clock.run("500ms");
        assertThat(app.since(noisy).slowest()).isGreaterThan(calm.multipliedBy(3));
        assertThat(app.errors()).isZero();
    }
}
