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
import io.biplane.junit.sim.VirtualCluster;

import java.time.Duration;
import java.util.List;

/** What operators do on purpose: clients should feel little of it. */
class MaintenanceTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    @BiplaneTest(seeds = 2)
    void a_drain_loses_no_operation(Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        String holder = cluster.node("leaseholder(main.kv)").name();
        Fault drain = chaos.drain(holder);
        clock.await(drain::isOver).within("60s");
        clock.run("2s");
        assertThat(cluster.hasLeaseholder("main.kv")).isTrue();
        assertThat(cluster.node("leaseholder(main.kv)").name()).isNotEqualTo(holder);
        assertThat(load.errors()).isZero();
        assertThat(load.slowest()).isLessThan(Duration.ofSeconds(2));
    }

    @BiplaneTest(seeds = 2)
    void nodes_restart_one_after_another(Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        for (String node : NODES) {
            Fault drain = chaos.drain(node);
            clock.await(drain::isOver).within("60s");
            assertThat(cluster.node(node).isDrained()).isTrue();
            chaos.inject("restart: " + node);
            clock.await(() -> cluster.nodes().stream().allMatch(one -> one.isLive()))
                    .within("60s");
            clock.run("2s");
        }
        assertThat(cluster.count("node.booted")).isEqualTo(NODES.size());
        assertThat(load.errors()).isZero();
        assertThat(load.slowest()).isLessThan(Duration.ofSeconds(2));
    }

    @BiplaneTest(seeds = 2)
    @Scenario(set = "clusters.*.version=23.2")
    void a_rolling_upgrade_is_finalized_by_itself(
            Cluster cluster, Chaos chaos, VirtualCluster main, Load load, SimClock clock) {
        assertThat(main.version()).isEqualTo("23.2");
        for (String node : NODES) {
            Fault upgrade = chaos.inject("upgrade_binary: { node: " + node + ", version: '24.1' }");
            clock.await(upgrade::isOver).within("60s");
            clock.run("3s");
        }
        clock.await(() -> cluster.virtualCluster("system").version().equals("24.1"))
                .within("60s");
        clock.await(() -> main.version().equals("24.1")).within("60s");
        assertThat(load.errors()).isZero();
    }

    @BiplaneTest(seeds = 1)
    void a_lease_that_is_handed_round_holds_nobody_up(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        for (int i = 0; i < 8; i++) {
            String next = cluster.node("follower(main.kv)").name();
            Fault transfer = chaos.inject("transfer_lease: { range: main.kv, to: " + next + " }");
            clock.await(transfer::isOver).within("1s");
            clock.run("200ms");
            assertThat(cluster.node("leaseholder(main.kv)").name()).isEqualTo(next);
        }
        assertThat(load.errors()).isZero();
        assertThat(load.slowest()).isLessThan(Duration.ofMillis(500));
    }

    @BiplaneTest(seeds = 1)
    void a_split_costs_clients_no_error(Sql sql, Chaos chaos, Load load, SimClock clock) {
        int before = sql.query("SHOW RANGES FROM TABLE kv").size();
        Fault split = chaos.inject("split: { table: main.kv, key: 7 }");
        clock.await(split::isOver).within("1s");
        clock.run("500ms");
        assertThat(sql.query("SHOW RANGES FROM TABLE kv")).hasSize(before + 1);
        assertThat(load.errors()).isZero();
    }

    @BiplaneTest(seeds = 1)
    void a_backup_outlasts_an_outage_of_the_object_store(Sql sql, Chaos chaos, SimClock clock) {
        sql.execute("CREATE TABLE orders (id INT PRIMARY KEY)");
        sql.execute("INSERT INTO orders VALUES (1), (2)");
        Fault backup = chaos.inject("backup: s3://backups/main");
        clock.run("10ms");
        Fault outage = chaos.inject("object_store_outage: {}");
        clock.run("2s");
        assertThat(backup.isOver()).isFalse();
        outage.heal();
        clock.await(backup::isOver).within("20s");
        sql.execute("DROP TABLE orders");
        sql.execute("RESTORE TABLE orders FROM LATEST IN 's3://backups/main'");
        assertThat(sql.query("SELECT * FROM orders")).hasSize(2);
    }

    @BiplaneTest(seeds = 1)
    void a_setting_changes_while_clients_work(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        Sql system = cluster.virtualCluster("system").sql();
        String show = "SHOW CLUSTER SETTING server.time_until_store_dead";
        List<List<Object>> before = system.query(show);
        chaos.inject("set_setting: { setting: server.time_until_store_dead, value: 10m }");
        clock.await(() -> !system.query(show).equals(before)).within("2s");
        clock.run("500ms");
        assertThat(load.errors()).isZero();
        assertThat(load.slowest()).isLessThan(Duration.ofMillis(500));
    }
}
