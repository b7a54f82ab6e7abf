package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Fault;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;

import java.util.List;

/** A test fails over a stream of its scenario. */
class StandbyTest {
    @BiplaneTest(seeds = 1)
    @Scenario("src/test/resources/standby.yaml")
    void the_default_session_follows_a_failover(Sql sql, Chaos chaos, SimClock clock) {
        sql.execute("CREATE TABLE orders (id INT PRIMARY KEY)");
        sql.execute("INSERT INTO orders VALUES (1)");
        clock.run("35s");
        sql.execute("INSERT INTO orders VALUES (2)");
        chaos.kill("east.all_nodes");

        Fault failover = chaos.inject("failover: dr");
        clock.await(failover::isOver).within("20s");

        assertThat(sql.query("SELECT id FROM orders")).containsExactly(List.of(1L));
    }
}
