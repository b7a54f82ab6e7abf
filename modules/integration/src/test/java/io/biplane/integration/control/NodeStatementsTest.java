package io.biplane.integration.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.sql.error.SqlError;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.Predicate;

/** The gossip tables, {@code system.tenants} and ALTER NODE. */
class NodeStatementsTest {
    private static final String MEMBERSHIP =
            "SELECT membership FROM crdb_internal.gossip_liveness WHERE node_id = 4";
    private static final String REPLICAS =
            "SELECT ranges FROM crdb_internal.gossip_nodes WHERE node_id = 4";

    private final TestCluster test = TestCluster.up(
            ClusterConfig.of(4, TestCluster.V25_4).with(VirtualClusterConfig.of("main", 2)));

    @AfterEach
    void close() {
        test.close();
    }

    private void await(String sql, Predicate<String> condition) {
        for (int i = 0; i < 120 && !condition.test(test.rows("system", sql).get(0)); i++) {
            test.runFor(1);
        }
        assertThat(test.rows("system", sql).get(0)).matches(condition);
    }

    @Test
    void when_othersThanAnOperatorAsk_then_theyAreRefused() {
        assertThat(test.rows("system", "SELECT * FROM system.tenants"))
                .containsExactly("[1, true, system, 1, 2]", "[3, true, main, 1, 2]");
        assertThat(test.error("main", "SELECT * FROM system.tenants")).startsWith("42P01");
        assertThat(test.error("system", "DELETE FROM system.public.tenants")).startsWith("42501");
        assertThat(test.error("main", "ALTER NODE 4 DRAIN"))
                .isEqualTo("0A000 operation is unsupported within a virtual cluster");
        assertThat(test.error("system", "ALTER NODE 4, 9 START DECOMMISSION"))
                .isEqualTo("42704 the cluster has no node 9");
        assertThat(test.error("system", "ALTER NODE 4 END DECOMMISSION")).startsWith("55000");

        test.rows("system", "CREATE USER ada PASSWORD 'pw'");
        TestClient ada = test.client("ada");
        ada.connect("n1", "system", "ada", "pw");
        for (String sql : List.of(
                "TABLE system.tenants", "TABLE crdb_internal.gossip_nodes", "ALTER NODE 4 DRAIN")) {
            assertThat(ada.execute(sql).error().map(SqlError::code)).as(sql).contains("42501");
        }
        test.rows("system", "GRANT SYSTEM VIEWSYSTEMDATA TO ada");
        assertThat(ada.execute("TABLE system.tenants").rows()).hasSize(2);
        assertThat(test.rows("system", MEMBERSHIP)).containsExactly("[active]");
    }

    @Test
    void when_aNodeIsRecommissioned_then_itTakesReplicasAgain_andCanLeaveLater() {
        test.runFor(5);
        assertThat(test.rows("system", "ALTER NODE 4 CHECK DECOMMISSION")).isEmpty();
        assertThat(test.rows("system", "ALTER NODE 3, 4 CHECK DECOMMISSION"))
                .hasSize(2)
                .allMatch(row -> row.contains("likely not enough nodes in cluster"));

        test.rows("system", "ALTER NODE 4 START DECOMMISSION");
        await(REPLICAS, "[0]"::equals);
        test.rows("system", "ALTER NODE 4 RECOMMISSION");
        await(REPLICAS, replicas -> !replicas.equals("[0]"));
        for (SimNode node : test.cluster.nodes()) {
            TestClient client = test.client("of-" + node.name());
            client.connect(node.name(), "system");
            assertThat(client.execute(MEMBERSHIP).rows()).as(node.name()).hasToString("[[active]]");
            client.close();
        }

        test.rows("system", "ALTER NODE 4 START DECOMMISSION");
        assertThat(test.error("system", "ALTER NODE 4 END DECOMMISSION")).contains("n4 still has");
        await(REPLICAS, "[0]"::equals);
        await("ALTER NODE 4 DRAIN", "[4, 0, true]"::equals);
        assertThat(test.cluster.node("n4").isDrained()).isTrue();
        test.rows("system", "ALTER NODE 4 END DECOMMISSION");

        assertThat(test.rows("system", MEMBERSHIP)).containsExactly("[decommissioned]");
        assertThat(test.rows("system", REPLICAS)).isEmpty();
        assertThat(Availability.members(test.cluster)).hasSize(3);
        assertThat(test.error("system", "ALTER NODE 4 RECOMMISSION"))
                .endsWith("n4 found to be decommissioned");
    }
}
