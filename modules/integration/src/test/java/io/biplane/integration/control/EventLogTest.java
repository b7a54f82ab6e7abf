package io.biplane.integration.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.testbed.cluster.SimNode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/** Each virtual cluster's {@code system.eventlog}. */
class EventLogTest {
    private static final String TYPES = "SELECT \"eventType\" FROM system.eventlog";
    private static final String ON = "SET CLUSTER SETTING server.eventlog.enabled = true";

    private final TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4));

    @AfterEach
    void close() {
        test.close();
    }

    @Test
    void when_changesCommit_then_theirOwnClusterLogsThem_withoutSecrets_andAcrossRestarts() {
        test.rows("main", "CREATE TABLE before (k INT8 PRIMARY KEY)");
        assertThat(test.rows("main", TYPES)).as("off by default").isEmpty();
        test.rows("main", ON);
        test.rows("system", ON);

        TestClient client = test.client("c");
        client.connect("n2", "main");
        for (String sql : List.of(
                "SET autocommit_before_ddl = off",
                "BEGIN",
                "CREATE TABLE undone (k INT8 PRIMARY KEY)",
                "ROLLBACK",
                "BEGIN",
                "CREATE TABLE t (k INT8 PRIMARY KEY)",
                "COMMIT",
                "INSERT INTO t VALUES (1)",
                "SHOW TABLES",
                "CREATE USER ada PASSWORD 'hunter2'",
                "GRANT SYSTEM VIEWJOB TO ada",
                "REASSIGN OWNED BY root TO ada",
                "ALTER TABLE t CONFIGURE ZONE USING gc.ttlseconds = 600",
                "SET CLUSTER SETTING server.oidc_authentication.client_secret = 'hunter2'")) {
            assertThat(client.execute(sql).error()).as(sql).isEmpty();
        }
        assertThat(client.execute("DROP TABLE missing").error()).isPresent();
        test.rows("system", "CREATE VIRTUAL CLUSTER other");

        test.cluster.nodes().forEach(SimNode::restart);
        assertThat(test.cluster.runUntilReady(60_000_000_000L)).isTrue();

        assertThat(test.rows("main", TYPES))
                .containsExactly(
                        "[create_table]",
                        "[create_role]",
                        "[grant]",
                        "[reassign_owned_by]",
                        "[set_zone_config]",
                        "[set_cluster_setting]");
        assertThat(test.rows("main", "SELECT \"reportingID\", info::jsonb FROM system.eventlog"))
                .hasSize(6)
                .allMatch(row -> row.startsWith("[2, "));
        assertThat(String.join("\n", test.rows("main", "SELECT info FROM system.eventlog")))
                .contains("\"User\": \"root\"", "CREATE TABLE t (", "PASSWORD '*****'")
                .doesNotContain("hunter2");
        assertThat(test.changes("setting.changed")).noneMatch(line -> line.contains("hunter2"));
        assertThat(test.rows("system", TYPES)).containsExactly("[create_virtual_cluster]");
    }
}
