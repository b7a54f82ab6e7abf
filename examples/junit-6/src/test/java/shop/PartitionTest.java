package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.sim.*;

import org.junit.jupiter.api.Nested;

class PartitionTest {
    @Nested
    class While_a_node_is_cut_off {
        @BiplaneTest(seeds = 3)
        void what_it_misses_is_there_when_it_is_back(Sql sql, Chaos chaos, SimClock clock) {
            sql.execute("CREATE TABLE orders (id INT PRIMARY KEY)");
            Fault cut = chaos.isolate("n3");
            clock.run("10s");
            sql.execute("INSERT INTO orders VALUES (1)");
            cut.heal();
            clock.run("10s");
            chaos.kill("n1"); // no majority without n3 now
            sql.execute("INSERT INTO orders VALUES (2)");
            assertEquals(2, sql.query("SELECT * FROM orders").size());
        }
    }
}
