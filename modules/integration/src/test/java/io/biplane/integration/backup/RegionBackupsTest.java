package io.biplane.integration.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.BackupCluster;
import io.biplane.integration.fixture.Regions;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.UserSessions;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

/** Backups and restores of multi-region databases. */
class RegionBackupsTest extends BackupCluster {
    private static final String FROM = " FROM " + LATEST;
    private static final String REGIONS = " PRIMARY REGION b REGIONS c, a";

    @BeforeEach
    void backUp() {
        moveTo(Regions.spread(config(), "a", "b", "c"));
        TestClient client = test.client("app");
        client.connect("n1", "main");
        UserSessions.run(
                client,
                "CREATE DATABASE d" + REGIONS + " SURVIVE REGION FAILURE SECONDARY REGION c",
                "USE d",
                "CREATE TABLE d.codes (k INT8 PRIMARY KEY) LOCALITY GLOBAL",
                "CREATE TABLE d.homed (k INT8 PRIMARY KEY) LOCALITY REGIONAL IN a",
                "CREATE TABLE d.rides (k INT8 PRIMARY KEY, at crdb_internal_region NOT NULL, v INT8 UNIQUE) LOCALITY REGIONAL BY ROW AS at",
                "CREATE TABLE d.users (k INT8 PRIMARY KEY) LOCALITY REGIONAL BY ROW",
                "INSERT INTO d.users VALUES (1)",
                "INSERT INTO d.rides VALUES (1, 'a', 1), (2, 'b', 2), (3, 'c', 3)",
                "ALTER DATABASE postgres PRIMARY REGION c",
                "CREATE DATABASE flat",
                "CREATE TABLE flat.t (k INT8 PRIMARY KEY)",
                "BACKUP INTO " + URI);
    }

    private List<String> described(String virtualCluster) {
        return Stream.of(
                        "SHOW CREATE DATABASE d",
                        "SHOW TABLES FROM d",
                        "SHOW CREATE TABLE d.users",
                        "SELECT crdb_region::STRING FROM d.users WHERE k = 1",
                        "SHOW ZONE CONFIGURATION FROM TABLE d.homed",
                        "SHOW ZONE CONFIGURATION FROM TABLE d.codes",
                        "SELECT k, at::STRING FROM d.rides ORDER BY k")
                .flatMap(sql -> test.rows(virtualCluster, sql).stream())
                .toList();
    }

    @Test
    void when_aDatabaseOrItsTablesAreRestored_then_theyKeepTheirRegionsOrAreRefused() {
        run("other", "RESTORE DATABASE d" + FROM);
        assertThat(described("other")).isEqualTo(described("main"));
        test.runFor(15);
        assertThat(value(
                        "other",
                        "SHOW RANGES FROM TABLE d.homed WITH DETAILS",
                        "lease_holder_locality"))
                .startsWith("region=a");
        assertThat(value(
                        "other",
                        "SHOW RANGES FROM TABLE d.codes WITH DETAILS",
                        "lease_holder_locality"))
                .startsWith("region=b");

        assertThat(columns(
                        "other",
                        "SHOW RANGES FROM INDEX d.rides@rides_pkey WITH DETAILS",
                        "lease_holder_locality"))
                .containsSubsequence("region=a,zone=z1", "region=b,zone=z2", "region=c,zone=z3");

        run(
                "other",
                "CREATE DATABASE same" + REGIONS,
                "CREATE DATABASE reordered PRIMARY REGION b REGIONS a, c",
                "CREATE DATABASE single PRIMARY REGION c",
                "RESTORE d.*" + FROM + " WITH into_db = same",
                "RESTORE d.codes, flat.t" + FROM + " WITH into_db = single");
        assertThat(columns("other", "SHOW TABLES FROM single", "table_name", "locality"))
                .containsExactly("codes GLOBAL", "t REGIONAL BY TABLE IN PRIMARY REGION");
        run("other", "INSERT INTO same.users VALUES (2)");
        assertThat(test.error("other", "INSERT INTO same.rides VALUES (4, 'a', 3)"))
                .startsWith("23505");
        assertThat(test.error("other", "ALTER DATABASE same DROP REGION c")).startsWith("2BP01");
        for (String table : List.of("homed", "users")) {
            assertThat(test.error(
                            "other", "RESTORE d." + table + FROM + " WITH into_db = reordered"))
                    .contains("\"" + table + "\" because its regions do not match");
        }
        assertThat(test.error("other", "RESTORE d.codes" + FROM + " WITH into_db = defaultdb"))
                .contains("into non-multi-region database");

        run("other", "SET CLUSTER SETTING sql.defaults.primary_region = 'a'");
        test.runFor(3);
        run("other", "RESTORE DATABASE flat" + FROM, "ALTER DATABASE flat ADD REGION b");
        assertThat(columns("other", "SHOW REGIONS FROM DATABASE flat", "region", "primary"))
                .containsExactly("a t", "b f");
    }

    @Test
    void when_theClusterLacksRegions_then_aRestoreNeedsTheOption() {
        List<String> before = described("main");
        moveTo(Regions.spread(config(), "a"));

        for (String targets : List.of("", " DATABASE d")) {
            assertThat(test.error("other", "RESTORE" + targets + FROM))
                    .endsWith("missing regions detected: b, c");
        }
        run("other", "RESTORE" + FROM + " WITH skip_localities_check");
        assertThat(described("other")).isEqualTo(before);
        assertThat(columns("other", "SHOW REGIONS FROM DATABASE postgres", "region", "zones"))
                .containsExactly("c {}");
        run("other", "INSERT INTO d.users VALUES (2)");

        run(
                "system",
                "RESTORE VIRTUAL CLUSTER main" + FROM
                        + " WITH virtual_cluster_name = twin, skip_localities_check",
                "ALTER VIRTUAL CLUSTER twin START SERVICE SHARED");
        test.runFor(3);
        assertThat(described("twin")).isEqualTo(before);
    }
}
