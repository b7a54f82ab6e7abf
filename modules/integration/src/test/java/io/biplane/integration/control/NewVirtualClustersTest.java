package io.biplane.integration.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestCluster;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.SimNode;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** CREATE VIRTUAL CLUSTER splits off the new cluster's span. */
class NewVirtualClustersTest {
    @Test
    void when_idsCrossFrom109To110_then_eachClusterHasARangeOfItsOwn() {
        try (TestCluster test = TestCluster.up(ClusterConfig.of(1, TestCluster.V25_4))) {
            for (int id = 3; id <= 111; id++) {
                test.rows("system", "CREATE VIRTUAL CLUSTER v" + id);
            }
            for (int id = 108; id <= 111; id++) {
                assertUsable(test, "v" + id, id);
            }
        }
    }

    @Test
    void when_nodesCreateClustersAtOnce_then_allGetTheirOwnIdAndRange() {
        try (TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4))) {
            List<StatementResult> results = new ArrayList<>();
            for (int i = 0; i < 9; i++) {
                test.cluster
                        .node("n" + (i % 3 + 1))
                        .runSql("system", "CREATE VIRTUAL CLUSTER c" + i, results::add);
            }
            test.runUntil(() -> results.size() == 9, 30);

            assertThat(results).allMatch(StatementResult::isSuccess);
            for (int i = 0; i < 9; i++) {
                assertUsable(test, "c" + i, idOf(test, "c" + i));
            }
        }
    }

    @Test
    void when_theCreatingNodeIsKilledAtAnyTime_then_theStatementCanBeRepeated() {
        try (TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4))) {
            int interrupted = 0;
            for (int millis = 1; millis <= 28; millis += 3) {
                String name = "c" + millis;
                long id = 4 + millis / 3;
                SimNode node = test.cluster
                        .leaseholder(test.cluster
                                .ranges()
                                .get(test.cluster.ranges().size() - 1)
                                .id())
                        .flatMap(test.cluster::nodeOf)
                        .orElseThrow();
                List<StatementResult> results = new ArrayList<>();
                node.runSql("system", "CREATE VIRTUAL CLUSTER " + name, results::add);
                test.runFor(millis / 1_000.0);
                interrupted += results.isEmpty() ? 1 : 0;
                node.kill();
                node.boot();
                test.runUntil(node::isReady, 60);

                test.rows("system", "CREATE VIRTUAL CLUSTER IF NOT EXISTS " + name);

                assertThat(idOf(test, name)).isEqualTo(id);
                assertUsable(test, name, id);
                test.rows("system", "ALTER VIRTUAL CLUSTER " + name + " STOP SERVICE");
            }
            assertThat(interrupted).isGreaterThan(2);
        }
    }

    private static long idOf(TestCluster test, String name) {
        return test.sql("system", "SHOW VIRTUAL CLUSTER " + name).rows().get(0).longValue(0);
    }

    private static void assertUsable(TestCluster test, String name, long id) {
        test.rows("system", "ALTER VIRTUAL CLUSTER " + name + " START SERVICE SHARED");
        test.runUntil(
                () -> test.cluster.nodes().stream()
                        .allMatch(node -> node.served().contains(name)),
                30);
        test.rows(name, "CREATE TABLE t (k INT8 PRIMARY KEY)");
        test.rows(name, "INSERT INTO t VALUES (" + id + ")");
        assertThat(test.rows(name, "SELECT k FROM t")).containsExactly("[" + id + "]");
        assertThat(test.rows(name, "SHOW RANGES"))
                .singleElement()
                .asString()
                .startsWith("[/Tenant/" + id + ", /Tenant/" + (id + 1) + ", ");
    }
}
