package io.biplane.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;
import io.biplane.junit.BiplaneTest;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Fault;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;

import org.junit.jupiter.api.BeforeEach;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Random statements, held against a map that does the same. */
class RandomSqlTest {
    private static final int STATEMENTS = 60;
    private static final int KEYS = 10;

    private final TreeMap<Long, Long> model = new TreeMap<>();

    @BeforeEach
    void make(Sql sql) {
        sql.execute("CREATE TABLE stock (id INT8 PRIMARY KEY, count INT8 NOT NULL)");
    }

    @BiplaneTest(seeds = 2)
    void a_table_is_a_map(Sql sql, SimRandom random) {
        for (int i = 0; i < STATEMENTS; i++) {
            change(sql, random);
            assertThat(sql.query("SELECT id, count FROM stock ORDER BY id")).isEqualTo(rows());
        }
    }

    /** Seen to fail while NULL came as a value of Biplane's own. */
    @BiplaneTest(seeds = 2)
    void what_is_null_in_sql_is_null(Sql sql) {
        assertThat(sql.query("SELECT max(id) FROM stock").get(0)).containsExactly((Object) null);
    }

    @BiplaneTest(seeds = 2)
    void a_table_is_a_map_whatever_node_dies(
            Cluster cluster, Sql sql, SimRandom random, Chaos chaos, SimClock clock) {
        for (int round = 0; round < 3; round++) {
            for (int i = 0; i < KEYS; i++) {
                change(sql, random);
            }
            Fault death = chaos.kill("any_node");
            clock.run("8s");
            assertThat(cluster.nodes()).anyMatch(node -> !node.isRunning());
            assertThat(sql.query("SELECT id, count FROM stock ORDER BY id")).isEqualTo(rows());
            death.heal();
            clock.run("5s");
        }
    }

    private void change(Sql sql, SimRandom random) {
        long id = random.nextInt(KEYS);
        long count = random.nextInt(1000);
        switch (random.nextInt(3)) {
            case 0 -> {
                String insert = "INSERT INTO stock VALUES (" + id + ", " + count + ")";
                if (model.containsKey(id)) {
                    assertThat(sql.refusal(insert)).isEqualTo("23505");
                } else {
                    assertThat(sql.execute(insert)).isEqualTo("INSERT 0 1");
                    model.put(id, count);
                }
            }
            case 1 -> {
                int changed = model.computeIfPresent(id, (key, old) -> count) == null ? 0 : 1;
                assertThat(sql.execute("UPDATE stock SET count = " + count + " WHERE id = " + id))
                        .isEqualTo("UPDATE " + changed);
            }
            default -> {
                int deleted = model.remove(id) == null ? 0 : 1;
                assertThat(sql.execute("DELETE FROM stock WHERE id = " + id))
                        .isEqualTo("DELETE " + deleted);
            }
        }
    }

    private List<List<Object>> rows() {
        List<List<Object>> rows = new ArrayList<>();
        model.forEach((id, count) -> rows.add(List.of(id, count)));
        return rows;
    }
}
