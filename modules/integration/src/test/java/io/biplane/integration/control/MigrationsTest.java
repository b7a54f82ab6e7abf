package io.biplane.integration.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.ClusterVersion;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** Finalization runs migrations as jobs. Source: docs/reference/operations.md §4. */
class MigrationsTest {
    private static final String FINALIZE = "SET CLUSTER SETTING version = '25.2'";
    private static final String JOBS =
            " FROM [SHOW JOBS] WHERE job_type = 'MIGRATION' ORDER BY job_id";

    private static TestCluster cluster(String version) {
        return TestCluster.up(ClusterConfig.of(3, ClusterVersion.parse(version))
                .with(VirtualClusterConfig.of("main", 1)
                        .with("cluster.auto_upgrade.enabled", "false"))
                .with("cluster.auto_upgrade.enabled", "false"));
    }

    private static void installNewBinary(TestCluster test) {
        for (SimNode node : test.cluster.nodes()) {
            node.restart(new ClusterVersion(25, 2));
            test.runUntil(node::isReady, 120);
        }
    }

    @Test
    void eachVirtualClusterMigratesItsOwnRows() {
        try (TestCluster test = cluster("24.3")) {
            for (String cluster : List.of("system", "main")) {
                test.rows(cluster, "SET CLUSTER SETTING ui.display_timezone = 'America/New_York'");
            }
            test.rows("system", "SET CLUSTER SETTING ui.default_timezone = 'Europe/Oslo'");
            test.rows("system", "CREATE USER ada");
            test.rows("system", "GRANT SYSTEM REPLICATION TO ada WITH GRANT OPTION");
            installNewBinary(test);

            test.rows("system", FINALIZE);
            assertThat(test.rows("system", "SHOW SYSTEM GRANTS FOR ada"))
                    .containsExactly(
                            "[ada, REPLICATION, true]",
                            "[ada, REPLICATIONDEST, true]",
                            "[ada, REPLICATIONSOURCE, true]");
            assertThat(test.rows("system", "SHOW CLUSTER SETTING ui.default_timezone"))
                    .containsExactly("[Europe/Oslo]");
            assertThat(test.rows("main", "SHOW CLUSTER SETTING ui.default_timezone"))
                    .containsExactly("[]");
            assertThat(test.rows("main", "SELECT job_id" + JOBS)).isEmpty();

            test.rows("main", FINALIZE);
            test.rows("main", FINALIZE);
            assertThat(test.rows("main", "SHOW CLUSTER SETTING ui.default_timezone"))
                    .containsExactly("[America/New_York]");
            assertThat(test.rows("main", "SELECT left(description, 17), user_name, status" + JOBS))
                    .containsExactly(
                            "[Upgrade to 25.2-1, node, succeeded]",
                            "[Upgrade to 25.2-2, node, succeeded]",
                            "[Upgrade to 25.2-3, node, succeeded]");
        }
    }

    @Test
    void aDeadNodeAndThenAPausedJobHoldTheFinalizationUp() {
        try (TestCluster test = cluster("25.1")) {
            installNewBinary(test);
            List<StatementResult> finalized = new ArrayList<>();
            test.cluster.runSql("system", FINALIZE, finalized::add);
            test.runUntil(() -> !test.changes("job.started").isEmpty(), 10);
            test.cluster.node("n3").kill();
            test.runFor(20);
            assertThat(test.rows("system", "SELECT status, running_status" + JOBS))
                    .containsExactly("[running, waiting: n3 required, but unavailable]");

            String job = test.rows("system", "SELECT job_id" + JOBS).get(0).replaceAll("\\D", "");
            assertThat(test.error("system", "CANCEL JOB " + job)).endsWith("not cancelable");
            test.rows("system", "PAUSE JOB " + job);
            test.runFor(5);
            test.cluster.node("n3").restart(new ClusterVersion(25, 2));
            test.runFor(20);
            assertThat(test.rows("system", "SELECT status" + JOBS)).containsExactly("[paused]");
            assertThat(test.rows("system", "SHOW CLUSTER SETTING version"))
                    .containsExactly("[25.1]");
            assertThat(finalized).isEmpty();
            assertThat(test.error("main", FINALIZE))
                    .as("the system comes first")
                    .contains("25.1");

            test.rows("system", "RESUME JOB " + job);
            test.runUntil(() -> !finalized.isEmpty(), 10);
            assertThat(finalized.get(0).error()).isEmpty();
            assertThat(test.rows("system", "SHOW CLUSTER SETTING version"))
                    .containsExactly("[25.2]");
        }
    }
}
