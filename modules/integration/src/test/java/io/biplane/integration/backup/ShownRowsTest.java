package io.biplane.integration.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.BackupCluster;

import org.junit.jupiter.api.Test;

/** Statements in brackets as the sources of a query. */
class ShownRowsTest extends BackupCluster {
    private static final String FINGERPRINT =
            "SHOW EXPERIMENTAL_FINGERPRINTS FROM VIRTUAL CLUSTER main";

    private String fingerprint(String options, String asOf) {
        return value(
                "system", "SELECT * FROM [" + FINGERPRINT + options + "]" + asOf, "fingerprint");
    }

    private String refusal(String virtualCluster, String sql) {
        return test.sql(virtualCluster, sql).error().orElseThrow().message();
    }

    @Test
    void when_aQueryReadsVirtualClusters_then_eachRunSeesThePresentRows() {
        String stopped = "SELECT name FROM [SHOW VIRTUAL CLUSTERS] c WHERE service_mode = 'none'";
        assertThat(test.rows("system", stopped)).isEmpty();
        run("system", "CREATE VIRTUAL CLUSTER third");

        assertThat(test.rows("system", stopped)).containsExactly("[third]");
        assertThat(columns(
                        "system",
                        "SELECT id + 1 AS next, (SELECT count(*) FROM [SHOW VIRTUAL CLUSTERS]) AS n,"
                                + " replication_lag < '1s' AS is_low, status"
                                + " FROM [SHOW VIRTUAL CLUSTER third WITH REPLICATION STATUS]",
                        "next",
                        "n",
                        "is_low",
                        "status"))
                .containsExactly("6 4 NULL ready");
        assertThat(refusal("main", stopped)).contains("only the system tenant can show");
        assertThat(refusal("system", "SELECT * FROM [DROP VIRTUAL CLUSTER third]"))
                .contains("DROP as a table is not supported");
        assertThat(refusal(
                        "system", "SELECT * FROM [SHOW VIRTUAL CLUSTERS] AS OF SYSTEM TIME '-1s'"))
                .contains("AS OF SYSTEM TIME");
    }

    @Test
    void when_aFingerprintHasATimeOrAStart_then_itCoversThoseVersions() {
        load(3);
        String loaded = asOfNow();
        String before = fingerprint("", loaded);
        String start = " WITH START TIMESTAMP = " + loaded.substring(loaded.indexOf('\''));
        run(
                "main",
                "INSERT INTO t VALUES (4, 'gone')",
                "DELETE FROM t WHERE k = 4",
                "DELETE FROM t WHERE k = 3");

        assertThat(fingerprint("", loaded)).isEqualTo(before);
        assertThat(fingerprint("", "")).isNotEqualTo(before);
        assertThat(fingerprint(start, loaded)).as("no versions").isEqualTo("0");
        assertThat(fingerprint(start, "")).as("only deleted rows").isNotEqualTo("0");
        assertThat(refusal("system", FINGERPRINT + " WITH START TIMESTAMP = '1h'"))
                .contains("is greater than the end timestamp");
    }
}
