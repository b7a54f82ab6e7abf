package io.biplane.integration.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.NodeConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

/** Follower reads through SQL. Each of three regions has two nodes; the leases are in the east. */
class FollowerReadsTest {
    private static final List<String> REGIONS = List.of("us-east", "us-west", "eu-west");
    private static final String READ =
            "SELECT v FROM t AS OF SYSTEM TIME follower_read_timestamp() WHERE k = $1";

    private final TestCluster test = TestCluster.up(ClusterConfig.of(6, TestCluster.V25_4)
            .withNodes(IntStream.rangeClosed(1, 6)
                    .mapToObj(n -> NodeConfig.of(n).at(REGIONS.get((n - 1) / 2), "z" + n))
                    .toList())
            .with(VirtualClusterConfig.of("main", 1)));

    @AfterEach
    void close() {
        test.close();
    }

    private TestClient client(int node) {
        TestClient client = TestClient.on(
                test.sim,
                test.sim.addHost(
                        "client" + node,
                        HostSpec.defaults().region(REGIONS.get((node - 1) / 2)).zone("z" + node)));
        client.connect("n" + node, "main");
        return client;
    }

    private double millis(TestClient client, String sql, long expected) {
        long startNanos = test.sim.nowNanos();
        StatementResult result = client.execute(sql, 1L);
        assertThat(result.error()).isEmpty();
        assertThat(result.rows().get(0).value(0)).isEqualTo(expected);
        return (test.sim.nowNanos() - startNanos) / 1e6;
    }

    @Test
    void when_aReadIsOldEnough_then_theClientsOwnRegionServesIt() {
        test.rows("main", "CREATE TABLE t (k INT8 PRIMARY KEY, v INT8)");
        test.rows("main", "INSERT INTO t VALUES (1, 10)");
        test.rows(
                "main",
                "ALTER RANGE default CONFIGURE ZONE USING constraints = '[]',"
                        + " lease_preferences = '[[+region=us-east]]'");
        test.runFor(10);
        // One node of each region has no replica.
        List<TestClient> remote =
                IntStream.rangeClosed(3, 6).mapToObj(this::client).toList();
        assertThat(millis(remote.get(0), READ, 10))
                .as("the first read falls back")
                .isGreaterThan(50);
        test.runFor(2);
        test.rows("main", "UPDATE t SET v = 11");

        for (TestClient client : remote) {
            millis(client, READ, 10); // fills the node's range cache
            assertThat(millis(client, READ, 10)).isLessThan(10);
            assertThat(millis(client, "SELECT v FROM t WHERE k = $1", 11)).isGreaterThan(50);
        }
        test.runFor(5);
        assertThat(millis(remote.get(3), READ, 11)).isLessThan(10);
        assertThat(millis(remote.get(3), READ.replace("follower_read_timestamp()", "'-1s'"), 11))
                .isGreaterThan(50);

        test.rows(
                "system", "SET CLUSTER SETTING kv.closed_timestamp.follower_reads.enabled = false");
        test.runFor(2);
        assertThat(millis(remote.get(3), READ, 11)).isGreaterThan(50);

        String lag = "SELECT (statement_timestamp() - follower_read_timestamp())::STRING";
        assertThat(test.rows("main", lag)).singleElement().asString().contains("00:00:04.2");
        test.rows("system", "SET CLUSTER SETTING kv.closed_timestamp.target_duration = '1s'");
        test.runFor(2);
        assertThat(test.rows("main", lag)).singleElement().asString().contains("00:00:02.2");
    }
}
