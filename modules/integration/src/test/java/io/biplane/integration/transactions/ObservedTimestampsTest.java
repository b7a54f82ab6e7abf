package io.biplane.integration.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.Contenders;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/**
 * A write on a node whose clock a transaction has seen is not uncertain, unless its lease has
 * moved.
 */
class ObservedTimestampsTest {
    private final Contenders cluster = new Contenders();
    private Contenders.Session reader;
    private Contenders.Session writer;

    @BeforeEach
    void begin() {
        cluster.reset();
        reader = cluster.connect("root");
        writer = cluster.connect("root");
        writer.run("INSERT INTO t VALUES (3, 30)");
        moveLease(1, 1);
        moveLease(2, 2);
        moveLease(3, 2);
        reader.run("BEGIN");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void moveLease(int key, int node) {
        Object range = cluster.test
                .sql("main", "SHOW RANGES FROM TABLE t")
                .rows()
                .get(key - 1)
                .value(2);
        cluster.test.rows("system", "ALTER RANGE " + range + " RELOCATE LEASE TO " + node);
    }

    @Test
    void after_the_first_read_later_writes_on_its_node_are_certain() {
        reader.run("SELECT v FROM t WHERE k = 2");
        writer.run("UPDATE t SET v = v + 1");
        assertThat(reader.run("SELECT v FROM t WHERE k > 1")).isEqualTo("[[20], [30]]");
        assertThat(reader.result("SELECT v FROM t WHERE k = 1"))
                .contains("40001", "ReadWithinUncertaintyIntervalError");
    }

    @Test
    void a_read_is_repeatable_on_every_node_that_was_visited() {
        for (String read : List.of(
                "SELECT v FROM t WHERE k = 2",
                "SELECT v FROM t WHERE k IN (1, 2)",
                "SELECT v FROM t")) {
            for (String first : List.of(
                    "SELECT v FROM t WHERE k = 1", "SET distsql = off", "SET distsql = always")) {
                String rows = reader.run(first, read);
                writer.run("UPDATE t SET v = v + 1");
                assertThat(reader.result(read)).as(first + "; " + read).isEqualTo(rows);
                reader.run("COMMIT", "RESET distsql", "BEGIN");
            }
        }
    }

    @Test
    void after_one_uncertain_value_later_writes_on_its_node_are_certain() {
        reader.run("SELECT v FROM t WHERE k = 1");
        writer.run("UPDATE t SET v = 21 WHERE k = 2");
        assertThat(reader.run("SELECT v FROM t WHERE k = 2")).isEqualTo("[[21]]");
        writer.run("UPDATE t SET v = 0");
        assertThat(reader.run("SELECT v FROM t WHERE k > 1")).isEqualTo("[[21], [30]]");
    }

    @Test
    void writes_under_the_previous_lease_stay_uncertain() {
        reader.run("SELECT v FROM t WHERE k = 1");
        writer.run("UPDATE t SET v = 21 WHERE k = 2");
        moveLease(2, 1);
        assertThat(reader.run("SELECT v FROM t WHERE k = 2")).isEqualTo("[[21]]");
    }
}
