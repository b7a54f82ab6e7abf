package io.biplane.integration.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.sql.error.SqlError;

import org.junit.jupiter.api.Test;

import java.util.List;

/** Changes of tables on one node while another goes on with what it knew of them. */
class SchemaChangesTest {
    @Test
    void when_anIndexIsMadeOnOneNode_then_rowsThatAnotherInsertsAreInIt() {
        try (TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4))) {
            TestClient first = test.client("c1");
            TestClient second = test.client("c2");
            first.connect("n1", "main");
            second.connect("n3", "main");
            first.execute("CREATE TABLE other (k INT8 PRIMARY KEY)");
            first.execute("CREATE TABLE t (k INT8 PRIMARY KEY, v STRING)");
            assertThat(second.execute("SELECT * FROM t").error()).isEmpty();
            assertThat(first.execute("CREATE INDEX by_v ON t (v)").error()).isEmpty();
            assertThat(second.execute("INSERT INTO t VALUES (1, 'a')").error()).isEmpty();
            assertThat(first.execute("SELECT k FROM t WHERE v = 'a'").rows().toString())
                    .isEqualTo("[[1]]");
        }
    }

    /**
     * The second node is cut from the first and hears of no change; it reads the descriptors each
     * second, and in some rounds not while the table is there.
     */
    @Test
    void when_aTableComesAndGoesBetweenTwoReadsOfANode_then_itIsGoneThereToo() {
        try (TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4))) {
            TestClient first = test.client("c1");
            TestClient second = test.client("c2");
            first.connect("n1", "main");
            second.connect("n3", "main");
            test.sim.network().partition(List.of("n1"), List.of("n3"));
            test.runFor(20);
            for (int round = 0; round < 6; round++) {
                String select = "SELECT * FROM t" + round;
                assertThat(first.execute("CREATE TABLE t" + round + " (k INT8 PRIMARY KEY)")
                                .error())
                        .isEmpty();
                assertThat(second.execute(select).error()).isEmpty();
                assertThat(first.execute("DROP TABLE t" + round).error()).isEmpty();
                test.runFor(2.2);
                assertThat(second.execute(select).error().map(SqlError::code))
                        .as("round %d", round)
                        .contains("42P01");
            }
        }
    }

    @Test
    void when_aTransactionReplacesATable_then_rowsThatAnotherNodeInsertsAreInTheNewOne() {
        try (TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4))) {
            TestClient first = test.client("c1");
            TestClient second = test.client("c2");
            first.connect("n1", "main");
            second.connect("n3", "main");
            first.execute("CREATE TABLE t (k INT8 PRIMARY KEY, v STRING)");
            assertThat(second.execute("SELECT * FROM t").error()).isEmpty();
            first.execute("BEGIN");
            first.execute("DROP TABLE t");
            first.execute("CREATE TABLE t (k INT8 PRIMARY KEY, v STRING)");
            assertThat(first.execute("COMMIT").error()).isEmpty();
            assertThat(second.execute("INSERT INTO t VALUES (1, 'a')").error()).isEmpty();
            assertThat(first.execute("SELECT k FROM t").rows().toString()).isEqualTo("[[1]]");
        }
    }

    @Test
    void when_aTransactionMakesATableAndItsIndex_then_itCommits() {
        try (TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4))) {
            TestClient client = test.client("c1");
            client.connect("n1", "main");
            client.execute("BEGIN");
            client.execute("CREATE TABLE t (k INT8 PRIMARY KEY, v STRING)");
            assertThat(client.execute("CREATE INDEX by_v ON t (v)").error()).isEmpty();
            assertThat(client.execute("COMMIT").error()).isEmpty();
            assertThat(client.execute("INSERT INTO t VALUES (1, 'a')").error()).isEmpty();
            assertThat(client.execute("SELECT k FROM t WHERE v = 'a'").rows().toString())
                    .isEqualTo("[[1]]");

            client.execute("BEGIN");
            client.execute("CREATE TABLE u (k INT8 PRIMARY KEY, v STRING)");
            client.execute("INSERT INTO u VALUES (1, 'a')");
            assertThat(client.execute("CREATE INDEX ON u (v)").error()).isEmpty();
            assertThat(client.execute("COMMIT").error()).isEmpty();
            assertThat(client.execute("SELECT k FROM u WHERE v = 'a'").rows()).hasSize(1);
        }
    }
}
