package io.biplane.integration.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestCluster;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.sqlserver.session.SessionProtocol;
import io.biplane.testbed.cluster.VirtualClusterConfig;
import io.biplane.testbed.observe.MessageText;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

/** The kinds of storage and external connections, through SQL. */
class ExternalStorageTest {
    private final TestCluster test = TestCluster.up(
            TestCluster.standard(TestCluster.V25_4).with(VirtualClusterConfig.of("other", 1)));

    @BeforeEach
    void fill() {
        test.cluster.watchTenantIsolation();
        main("CREATE TABLE t (k INT8 PRIMARY KEY)", "INSERT INTO t VALUES (1), (2)");
    }

    @AfterEach
    void close() {
        test.close();
    }

    private void main(String... statements) {
        for (String statement : statements) {
            test.rows("main", statement);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3://b/a", "nodelocal://2/a", "userfile:///a"})
    void when_aBackupGoesThroughAConnection_then_itLiesBelowTheConnectionsUri(String uri) {
        main(
                "CREATE EXTERNAL CONNECTION c AS '" + uri + "'",
                "BACKUP TABLE t INTO 'external://c/daily'",
                "DROP TABLE t",
                "RESTORE TABLE t FROM LATEST IN '" + uri + "/daily'");

        assertThat(test.rows("main", "SELECT count(*) FROM t")).containsExactly("[2]");
        assertThat(test.rows("main", "SHOW BACKUPS IN '" + uri + "/dai'")).isEmpty();
    }

    @Test
    void when_oneVirtualClusterHasUserfilesAndConnections_then_noOtherSeesThem() {
        main("CREATE EXTERNAL CONNECTION c AS 'userfile:///a'", "BACKUP INTO 'external://c'");

        assertThat(test.rows("main", "SHOW BACKUPS IN 'userfile:///a'")).hasSize(1);
        for (String neighbour : List.of("other", "system")) {
            assertThat(test.rows(neighbour, "SHOW BACKUPS IN 'userfile:///a'")).isEmpty();
            assertThat(test.rows(neighbour, "SHOW EXTERNAL CONNECTIONS")).isEmpty();
            assertThat(test.error(neighbour, "SHOW BACKUPS IN 'external://c'"))
                    .isEqualTo("42704 external connection with name c does not exist");
        }
    }

    @Test
    void when_aUriHasCredentials_then_noResultOrMessageShowsThem() {
        String uri = "'s3://b?AWS_SECRET_ACCESS_KEY=hush'";
        List<String> messages = new ArrayList<>();
        test.sim
                .trace()
                .onDelivery(
                        List.of(SessionProtocol.Execute.class),
                        event -> messages.add(
                                MessageText.of(((TraceEvent.Delivery) event).message())));

        main("BACKUP INTO " + uri, "CREATE EXTERNAL CONNECTION c AS " + uri);

        assertThat(test.rows("main", "SHOW EXTERNAL CONNECTION c"))
                .containsExactly("[c, s3://b?AWS_SECRET_ACCESS_KEY=redacted, STORAGE]");
        assertThat(test.rows("main", "SHOW JOBS").toString())
                .contains("KEY=redacted")
                .doesNotContain("hush");
        assertThat(test.error("main", "BACKUP " + uri))
                .contains("42601", "'*****'")
                .doesNotContain("hush");
        assertThat(messages.toString()).contains("KEY=redacted").doesNotContain("hush");
    }

    @Test
    void when_aStatementOnConnectionsIsRefused_then_nothingChanges() {
        String create = "CREATE EXTERNAL CONNECTION ";
        main(
                create + "c AS 's3://b'",
                create + "IF NOT EXISTS 'c' AS 's3://other'",
                create + "d AS 's3://b'");
        main("DROP EXTERNAL CONNECTION d");

        assertThat(test.error("main", create + "c AS 's3://other'")).startsWith("42710 ");
        assertThat(test.error("main", create + "d AS 'external://c'"))
                .startsWith("XXUUU unsupported scheme");
        assertThat(test.error("main", create + "d AS 'http://b'"))
                .startsWith("XXUUU unsupported storage scheme");
        assertThat(test.error("main", create + "d AS 'nodelocal://9'"))
                .endsWith("the cluster has no node 9");
        assertThat(test.error("main", create + "'a/b' AS 's3://b'")).startsWith("22023 ");
        assertThat(test.error("main", "DROP EXTERNAL CONNECTION d")).startsWith("42704 ");
        assertThat(test.error("main", "SHOW BACKUPS IN 'external://c/../x'"))
                .contains("outside of the external folder");
        assertThat(test.rows("main", "SHOW EXTERNAL CONNECTIONS"))
                .containsExactly("[c, s3://b, STORAGE]");
    }

    @Test
    void when_aNodeIsDown_then_onlyItsOwnFolderIsUnavailable() {
        main("BACKUP INTO 'nodelocal://3/a'");
        test.cluster.node("n3").kill();

        assertThat(test.error("main", "SHOW BACKUPS IN 'nodelocal://3/a'"))
                .startsWith("XXUUU external storage unavailable: nodelocal://3/a/")
                .endsWith("node 3 is unreachable");
        assertThat(test.rows("main", "SHOW BACKUPS IN 'nodelocal://2/a'")).isEmpty();
    }
}
