package io.biplane.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;
import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Clients;
import io.biplane.junit.Scenario;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.Step;
import io.biplane.testbed.workload.Workload;

import java.time.Duration;
import java.util.List;

/** Clients that vanish, stand still, come all at once, or want what is not theirs. */
class ClientFailuresTest {
    @BiplaneTest(seeds = 1)
    void an_abandoned_transaction_keeps_its_session_and_holds_up_only_its_key(
            Cluster cluster, Chaos chaos, Sql sql, SimClock clock) {
        sql.execute("CREATE TABLE orders (id INT PRIMARY KEY)");
        clock.run("100ms");
        int sessions = cluster.node("n3").sessions();
        chaos.inject(
                "abandon_transaction: { node: n3, statement: 'INSERT INTO orders VALUES (7)' }");
        clock.run("500ms");
        assertThat(cluster.node("n3").sessions()).isEqualTo(sessions + 1);
        Duration asked = clock.now();
        assertThat(sql.execute("INSERT INTO orders VALUES (8)")).isEqualTo("INSERT 0 1");
        assertThat(clock.now().minus(asked)).isLessThan(Duration.ofMillis(100));
        try (Sql.Session other = sql.session()) {
            other.execute("SET lock_timeout = '1s'");
            assertThat(other.refusal("INSERT INTO orders VALUES (7)")).isEqualTo("55P03");
        }
    }

    @BiplaneTest(seeds = 1)
    void clients_that_stood_still_lose_nothing(Chaos chaos, Load load, SimClock clock) {
        chaos.inject("pause_clients: kv, for: 1s");
        clock.run("1500ms");
        assertThat(load.slowest()).isBetween(Duration.ofMillis(800), Duration.ofMillis(1100));
        assertThat(load.errors()).isZero();
    }

    @BiplaneTest(seeds = 1)
    @Scenario(set = {"clusters.*.nodes=1", "clusters.*.cores=1", "load.kv.clients=100"})
    void clients_that_log_in_all_at_once_wait_for_a_moment(Chaos chaos, Load load, SimClock clock) {
        Duration before = clock.now();
        clock.run("500ms");
        Duration calm = load.since(before).slowest();
        chaos.inject("connection_storm: kv");
        clock.run("500ms");
        Duration after = clock.now();
        assertThat(load.since(before).slowest()).isGreaterThan(calm.multipliedBy(3));
        clock.run("500ms");
        assertThat(load.since(after).acknowledged()).isPositive();
        assertThat(load.since(after).errors()).isZero();
    }

    /** A request that is answered would end the run. */
    @BiplaneTest(seeds = 1)
    @Scenario(set = "expect.sometimes=[event(wall.refused)]")
    void a_virtual_cluster_is_refused_the_keys_of_the_system(
            Chaos chaos, Load load, SimClock clock) {
        chaos.inject("hostile_client: { node: any_node, virtual_cluster: main, against: system }");
        clock.run("1s");
        assertThat(load.errors()).isZero();
        assertThat(load.slowest()).isLessThan(Duration.ofMillis(500));
    }

    /** Each operation inserts a row of its own, in a transaction that is not retried. */
    public static final class Orders implements Workload {
        @Override
        public List<String> schema() {
            return List.of("CREATE TABLE orders (id INT PRIMARY KEY)");
        }

        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return ClientOperation.transaction(
                    "order",
                    number,
                    new Step.Statement(
                            "INSERT INTO orders VALUES ($1)",
                            List.of(number),
                            rows -> new Step.Result(number)));
        }
    }

    @BiplaneTest(seeds = 1)
    @Clients(value = Orders.class, count = 1, rate = "20/s")
    void two_of_six_struck_transactions_are_applied(
            Chaos chaos, Load load, Sql sql, SimClock clock) {
        clock.run("200ms");
        chaos.inject("lose_commit_reply: {}");
        chaos.inject("drop_before_commit: {}");
        chaos.inject("fail_commit: {}");
        chaos.inject("fail_first_write: {}");
        chaos.inject("ambiguous_commit: {}");
        chaos.inject("ambiguous_rollback: { table: orders }");
        clock.run("1s");
        assertThat(load.errors()).isEqualTo(6);
        assertThat(sql.query("SELECT max(id) + 1 - count(*) FROM orders"))
                .containsExactly(List.of(4L));
    }
}
