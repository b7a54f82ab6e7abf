package io.biplane.integration.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kernel.sim.Simulation;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.connect.ConnectProtocol;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.wire.ClusterWire;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** Two clusters in one simulation: each is whole, and nothing of one gets into the other. */
class TwoClustersTest {
    private static final long SECOND = 1_000_000_000L;

    private final Simulation sim = Simulation.builder()
            .seed(1)
            .stopOnBugs(true)
            .codecs(ClusterWire.CODECS)
            .wireCheck(true)
            .build();
    private final SimClusters clusters = SimClusters.create(
            sim,
            List.of(
                    TestCluster.standard(TestCluster.V24_1).named("east"),
                    TestCluster.standard(TestCluster.V25_2).named("west")));

    @BeforeEach
    void boot() {
        clusters.boot();
        assertThat(clusters.runUntilReady(60 * SECOND)).isTrue();
    }

    @AfterEach
    void close() {
        sim.close();
    }

    private StatementResult sql(String virtualCluster, String statement) {
        List<StatementResult> results = new ArrayList<>();
        clusters.of(virtualCluster)
                .runSql(clusters.within(virtualCluster), statement, results::add);
        TestCluster.runUntil(sim, () -> !results.isEmpty(), 120);
        return results.get(0);
    }

    @Test
    void when_bothHaveATableOfOneName_then_eachHasItsOwnRows() {
        for (String virtualCluster : List.of("east.main", "west.main")) {
            assertThat(sql(virtualCluster, "CREATE TABLE t (k INT PRIMARY KEY)").isSuccess())
                    .isTrue();
        }
        assertThat(sql("east.main", "INSERT INTO t VALUES (1)").isSuccess()).isTrue();
        assertThat(sql("east.main", "SELECT count(*) FROM t").rows().toString()).contains("1");
        assertThat(sql("west.main", "SELECT count(*) FROM t").rows().toString()).contains("0");
        assertThat(clusters.node("east.n1").binary()).isEqualTo(TestCluster.V24_1);
        assertThat(clusters.node("west.n1").binary()).isEqualTo(TestCluster.V25_2);
        assertThat(clusters.of("east.main").id())
                .isNotEqualTo(clusters.of("west.main").id());
        assertThat(clusters.isolation().checkCount()).isPositive();
    }

    @Test
    void when_aMachineOfOneIsAClientOfTheOther_then_itsSessionIsServed() {
        TestClient client = inPlaceOf("east.n3");
        assertThat(client.connect("west.n1", "main")).isInstanceOf(ConnectProtocol.Connected.class);
        assertThat(client.execute("SELECT 1").isSuccess()).isTrue();
    }

    @Test
    void when_aMachineOfOneReachesAnInnerServiceOfTheOther_then_theRunStops() {
        TestClient client = inPlaceOf("east.n3");
        assertThatThrownBy(() -> client.health("west.n1", "main"))
                .hasStackTraceContaining(
                        "east.n3 reached service 'health' of another cluster on west.n1");
    }

    @Test
    void when_aConnectionNamesTheOtherCluster_then_itLogsInThereAndHidesThePassword() {
        sql("east.system", "CREATE USER u WITH PASSWORD 'secret'");
        String create = "CREATE EXTERNAL CONNECTION c AS 'postgresql://u:%s@east:26257'";

        assertThat(sql("west.system", create.formatted("wrong"))
                        .error()
                        .orElseThrow()
                        .code())
                .isEqualTo("28P01");
        assertThat(sql("west.system", create.formatted("secret")).error()).isEmpty();

        assertThat(sql("west.system", "SHOW EXTERNAL CONNECTIONS").rows().toString())
                .contains("postgresql://u:redacted@east:26257", "FOREIGNDATA");
    }

    /** Something else than a node runs on a machine of a cluster. */
    private TestClient inPlaceOf(String node) {
        clusters.node(node).kill();
        return TestClient.on(sim, clusters.node(node).host());
    }
}
