package io.biplane.integration.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.RawBatches;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.NodeConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Nothing of a virtual cluster commits once its service mode is {@code none}. */
class StoppedServiceTest {
    private static final String STOP = "ALTER VIRTUAL CLUSTER main STOP SERVICE";
    private static final String START = "ALTER VIRTUAL CLUSTER main START SERVICE SHARED";

    private TestCluster test;

    @AfterEach
    void close() {
        test.close();
    }

    private boolean isModeNone() {
        List<StatementResult> shown = new ArrayList<>();
        test.cluster.node("n1").runSql("system", "SHOW VIRTUAL CLUSTER main", shown::add);
        test.runUntil(() -> !shown.isEmpty(), 60);
        return shown.get(0).rows().get(0).value(3).equals("none");
    }

    /** n4 and n5 are a quorum of the virtual cluster's ranges, but cannot read the system's. */
    @Test
    @Tag("slow")
    void when_nodesWithLeaderLeasesAreCutOff_then_theModeIsNotNoneWhileTheyCommit() {
        List<NodeConfig> nodes = IntStream.rangeClosed(1, 5)
                .mapToObj(n -> NodeConfig.of(n).at(n <= 3 ? "east" : "west", "z" + n))
                .toList();
        test = TestCluster.up(ClusterConfig.of(5, TestCluster.V25_4)
                .withNodes(nodes)
                .with(VirtualClusterConfig.of("main", 1)));
        test.rows("main", "CREATE TABLE t (k INT8 PRIMARY KEY)");
        test.rows(
                "main",
                "ALTER RANGE default CONFIGURE ZONE USING num_replicas = 3,"
                        + " constraints = '{+region=west: 2}', lease_preferences = '[[+region=west]]'");
        test.runFor(20);
        TestClient client = test.client("app");
        client.connect("n4", "main");
        assertThat(client.execute("INSERT INTO t VALUES (0)").error()).isEmpty();
        var cut = test.sim.network().partition(List.of("n1", "n2", "n3"), List.of("n4", "n5"));
        List<StatementResult> stopped = new ArrayList<>();
        test.cluster.node("n1").runSql("system", STOP, stopped::add);

        for (int row = 1; row <= 5; row++) {
            test.runFor(5);
            boolean wasNone = isModeNone();
            assertThat(client.execute("INSERT INTO t VALUES (" + row + ")").error())
                    .isEmpty();
            assertThat(wasNone).as("mode none before commit %d", row).isFalse();
        }
        cut.end();
        test.runUntil(() -> !stopped.isEmpty(), 60);

        assertThat(stopped.get(0).error()).isEmpty();
        assertThat(isModeNone()).isTrue();
        test.rows("system", START);
        test.runFor(10);
        test.rows("main", "INSERT INTO t VALUES (6)");
        assertThat(test.rows("main", "SELECT k FROM t")).hasSize(7);
    }

    /** Every node lets the virtual cluster in again, so only the range can know. */
    @Test
    void when_aWriteOfAnEarlierServiceArrivesAfterTheNextStart_then_theRangeRejectsIt() {
        test = TestCluster.up(TestCluster.standard(TestCluster.V25_4));
        List<KvRequest> write =
                List.of(new KvRequest.Put(TenantKeys.table(RawBatches.MAIN, 900), new byte[1]));
        assertThat(RawBatches.send(test, write)).isInstanceOf(BatchReply.Ok.class);

        test.rows("system", STOP);
        test.rows("system", START);
        test.runFor(2);

        assertThat(RawBatches.send(test, write)).isInstanceOf(BatchReply.Unauthorized.class);
        test.rows("main", "CREATE TABLE t (k INT8 PRIMARY KEY)");
    }

    @Test
    void when_aServiceIsStopped_then_theSystemStillBacksItUpAndClearsIt() {
        test = TestCluster.up(TestCluster.standard(TestCluster.V25_4));
        test.rows("main", "CREATE TABLE t (k INT8 PRIMARY KEY)");
        test.rows("main", "INSERT INTO t VALUES (1)");
        test.rows("system", STOP);

        test.rows("system", "BACKUP VIRTUAL CLUSTER main INTO 'nodelocal://1/b'");
        test.rows("system", "DROP VIRTUAL CLUSTER main IMMEDIATE");
        test.rows("system", "RESTORE VIRTUAL CLUSTER main FROM LATEST IN 'nodelocal://1/b'");
        test.rows("system", START);
        test.runFor(2);

        test.rows("main", "INSERT INTO t VALUES (2)");
        assertThat(test.rows("main", "SELECT k FROM t")).hasSize(2);
    }
}
