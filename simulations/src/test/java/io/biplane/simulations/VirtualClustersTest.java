package io.biplane.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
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
        clock.run("5s");
        assertThat(sql.query("SELECT count(*) > 0 FROM kv")).containsExactly(List.of(true));
        assertThat(load.since(started).acknowledged()).isPositive();
    }
}
