package io.biplane.integration.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.BackupCluster;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.NodeConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;
import io.biplane.testbed.schema.IndexCheck;
import io.biplane.testbed.verdict.Finding;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** What BACKUP, RESTORE and SHOW BACKUP do when nothing fails. */
class BackupStatementsTest extends BackupCluster {
    private static final String RANGEFEED = "kv.rangefeed.enabled";
    private static final String SNAPSHOT_RATE = "kv.snapshot_rebalance.max_rate";
    private static final String DISTSQL = "sql.defaults.distsql";

    private String setting(String virtualCluster, String name) {
        return value(virtualCluster, "SHOW CLUSTER SETTING " + name, name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3://bucket/c", "nodelocal://2/c", "userfile:///c"})
    void when_aDroppedTableIsRestored_then_itHasItsRowsAndIndexes(String uri) {
        run(
                "main",
                "CREATE TABLE t (k INT8 PRIMARY KEY, v STRING UNIQUE, n INT8 DEFAULT 7, INDEX (n))",
                "INSERT INTO t (k, v) VALUES (1, 'a'), (2, 'b'), (3, NULL)");
        List<String> rows = table("main", "t");
        List<String> definition = test.rows("main", "SHOW CREATE TABLE t");
        String[] result = {"status", "fraction_completed", "rows", "index_entries"};

        assertThat(columns("main", "BACKUP TABLE t INTO '" + uri + "'", result))
                .containsExactly("succeeded 1 3 6");
        run("main", "DROP TABLE t");
        assertThat(columns("main", "RESTORE TABLE t FROM LATEST IN '" + uri + "'", result))
                .containsExactly("succeeded 1 3 6");

        assertThat(table("main", "t")).isEqualTo(rows);
        assertThat(test.rows("main", "SHOW CREATE TABLE t")).isEqualTo(definition);
        assertThat(value("main", "SELECT k FROM t WHERE v = 'b'", "k")).isEqualTo("2");
        assertThat(test.error("main", "INSERT INTO t VALUES (4, 'a')")).startsWith("23505");
        run("main", "CREATE TABLE next (k INT8 PRIMARY KEY)");
        assertThat(table("main", "next")).isEmpty();
    }

    @Test
    void when_aTableWithComputedKeysIsRestored_then_itsIndexesAndFingerprintsAreTheSame() {
        run(
                "main",
                "CREATE TABLE t (k INT8, v STRING, j JSONB, n INT8 AS (k + 1) VIRTUAL, PRIMARY KEY (k DESC) USING HASH, UNIQUE INDEX (lower(v)), INVERTED INDEX (j))",
                "INSERT INTO t (k, v, j) VALUES (1, 'A', '{}'), (2, 'B', '[1]'), (3, NULL, NULL)",
                "CREATE INDEX ON t (v) USING HASH");
        List<String> definition = test.rows("main", "SHOW CREATE TABLE t");
        List<String> fingerprints =
                test.rows("main", "SHOW EXPERIMENTAL_FINGERPRINTS FROM TABLE t");

        run(
                "main",
                "BACKUP TABLE t INTO 's3://bucket/c'",
                "DROP TABLE t",
                "RESTORE TABLE t FROM " + LATEST);

        assertThat(test.rows("main", "SHOW CREATE TABLE t")).isEqualTo(definition);
        assertThat(test.rows("main", "SHOW EXPERIMENTAL_FINGERPRINTS FROM TABLE t"))
                .isEqualTo(fingerprints);
        assertThat(value("main", "UPDATE t SET k = 7 WHERE lower(v) = 'b' RETURNING n", "n"))
                .isEqualTo("8");
        assertThat(test.error("main", "INSERT INTO t (k, v) VALUES (4, 'a')")).startsWith("23505");
        test.runFor(1);
        assertThat(IndexCheck.of(test.cluster, OptionalLong.empty()).orElseThrow())
                .isEqualTo(Finding.held("secondary indexes: 2, entries: 6"));
    }

    @Test
    void when_incrementalsFollowAFullBackup_then_theyHoldOnlyChangesAndEachEndCanBeRestored() {
        load(300);
        run(
                "main",
                "SET CLUSTER SETTING bulkio.backup.file_size = '1KiB'",
                "ALTER TABLE t SPLIT AT VALUES (100), (200)",
                "BACKUP INTO " + URI);
        List<List<String>> states = new ArrayList<>(List.of(table("main", "t")));
        run(
                "main",
                "DELETE FROM t WHERE k = 5",
                "UPDATE t SET v = 'new' WHERE k = 150",
                "INSERT INTO t VALUES (0, 'first')");
        assertThat(value("main", "BACKUP INTO " + LATEST, "rows")).isEqualTo("3");
        states.add(table("main", "t"));
        run("main", "INSERT INTO t VALUES (5, 'again')", "DELETE FROM t WHERE k >= 200");
        assertThat(value("main", "BACKUP INTO " + LATEST, "rows")).isEqualTo("102");
        states.add(table("main", "t"));
        assertThat(value("main", "BACKUP INTO " + LATEST, "rows")).isEqualTo("0");

        List<String> ends = columns("main", "SHOW BACKUP FROM " + LATEST, "end_time").stream()
                .distinct()
                .toList();
        assertThat(ends).hasSize(4);
        for (int i = 0; i < states.size(); i++) {
            run(
                    "other",
                    "RESTORE TABLE t FROM " + LATEST + " AS OF SYSTEM TIME '" + ends.get(i) + "'");
            assertThat(table("other", "t")).isEqualTo(states.get(i));
            run("other", "DROP TABLE t");
        }
        run("other", "RESTORE FROM " + LATEST);
        assertThat(table("other", "t")).isEqualTo(table("main", "t"));
    }

    @Test
    void when_backupsHaveRevisionHistory_then_anyTimeCanBeRestored() {
        load(3);
        LinkedHashMap<String, List<String>> states = new LinkedHashMap<>();
        List<String> changes = List.of(
                "UPDATE t SET v = 'one' WHERE k = 1",
                "DELETE FROM t WHERE k = 2",
                "BACKUP INTO " + URI + " WITH revision_history",
                "INSERT INTO t VALUES (2, 'two')",
                "UPDATE t SET v = 'three'",
                "DROP TABLE t");
        for (String change : changes) {
            states.put(asOfNow(), table("main", "t"));
            run("main", change);
        }
        String dropped = asOfNow();
        run("main", "BACKUP INTO " + LATEST + " WITH OPTIONS (revision_history = true)");

        states.forEach((asOf, rows) -> {
            run("main", "RESTORE TABLE t FROM " + LATEST + asOf);
            assertThat(table("main", "t")).as(asOf).isEqualTo(rows);
            run("main", "DROP TABLE t");
        });
        assertThat(test.error("main", "RESTORE TABLE t FROM " + LATEST + dropped))
                .startsWith("42P01");
    }

    @Test
    void when_aBackupIsTakenAsOfThePast_then_itLacksLaterRowsAndTables() {
        load(2);
        List<String> before = table("main", "t");
        String asOf = asOfNow();
        run(
                "main",
                "DELETE FROM t",
                "CREATE TABLE later (k INT8 PRIMARY KEY)",
                "BACKUP INTO " + URI + asOf);
        run("other", "RESTORE FROM " + LATEST);

        assertThat(columns("other", "SHOW TABLES", "table_name")).containsExactly("t");
        assertThat(table("other", "t")).isEqualTo(before);
    }

    @Test
    void when_aTableJoinsAChain_then_theIncrementalHoldsItsOlderRowsToo() {
        load(2);
        run(
                "main",
                "CREATE TABLE u (k INT8 PRIMARY KEY)",
                "INSERT INTO u VALUES (1), (2)",
                "BACKUP TABLE t, u INTO " + URI,
                "DELETE FROM u WHERE k = 1",
                "BACKUP TABLE t INTO " + LATEST,
                "BACKUP TABLE t, u INTO " + LATEST);
        run("other", "RESTORE TABLE defaultdb.* FROM " + LATEST);

        assertThat(table("other", "t")).isEqualTo(table("main", "t"));
        assertThat(columns("other", "SELECT k FROM u", "k")).containsExactly("2");
    }

    @Test
    void when_aClusterIsRestored_then_itsRangesFollowTheBackupsZonesAndNotTheTargets() {
        run("other", "ALTER RANGE default CONFIGURE ZONE USING gc.ttlseconds = 1");
        load(1);
        run("main", "BACKUP INTO " + URI);
        run("other", "RESTORE FROM " + LATEST);
        test.runFor(3);
        String before = asOfNow();
        run("other", "DELETE FROM t");
        test.runFor(4);

        assertThat(table("other", "t" + before)).hasSize(1);
    }

    @Test
    void when_theTargetLacksTheRegionOfAZone_then_theTableIsRestoredAndServed() {
        ClusterConfig west = config().withNodes(IntStream.rangeClosed(1, 3)
                .mapToObj(n -> NodeConfig.of(n).at("west", "z" + n))
                .toList());
        moveTo(west);
        load(1);
        run(
                "main",
                "ALTER TABLE t CONFIGURE ZONE USING constraints = '[+region=west]', lease_preferences = '[[+region=west]]'",
                "BACKUP INTO " + URI);
        moveTo(config());
        run("main", "RESTORE FROM " + LATEST);
        test.runFor(15);

        run("main", "INSERT INTO t VALUES (2, 'two')");
        assertThat(table("main", "t")).hasSize(2);
    }

    @Test
    void when_objectsGetOtherNames_then_theOriginalsStay() {
        run(
                "main",
                "CREATE DATABASE shop",
                "CREATE TABLE shop.a (k INT8 PRIMARY KEY)",
                "CREATE TABLE shop.b (note STRING)",
                "INSERT INTO shop.a VALUES (1)",
                "INSERT INTO shop.b VALUES ('no key')",
                "BACKUP DATABASE shop INTO " + URI,
                "DELETE FROM shop.a",
                "RESTORE DATABASE shop FROM " + LATEST + " WITH new_db_name = 'Old Shop'",
                "RESTORE TABLE shop.public.b FROM " + LATEST + " WITH into_db = defaultdb");

        assertThat(table("main", "shop.a")).isEmpty();
        assertThat(table("main", "\"Old Shop\".a")).hasSize(1);
        assertThat(table("main", "\"Old Shop\".b")).hasSize(1).isEqualTo(table("main", "b"));
        assertThat(columns("main", "SHOW TABLES", "table_name")).containsExactly("b");
    }

    @Test
    void when_backupsAreShown_then_eachLayerListsItsOwnObjects() {
        load(4);
        run(
                "main",
                "CREATE TABLE secret (k INT8 PRIMARY KEY)",
                "BACKUP INTO " + URI,
                "BACKUP TABLE t INTO " + URI,
                "DELETE FROM t WHERE k = 1",
                "BACKUP TABLE t INTO " + LATEST);
        List<String> paths = columns("other", "SHOW BACKUPS IN " + URI, "path");
        String[] shown = {
            "database_name", "object_name", "object_type", "backup_type", "rows", "is_full_cluster"
        };

        assertThat(paths)
                .hasSize(2)
                .allMatch(path -> path.matches("/\\d{4}/\\d\\d/\\d\\d-\\d{6}\\.\\d\\d"));
        assertThat(columns("other", "SHOW BACKUP FROM " + LATEST + " WITH check_files", shown))
                .containsExactly(
                        "NULL defaultdb database full NULL f",
                        "defaultdb t table full 4 f",
                        "NULL defaultdb database incremental NULL f",
                        "defaultdb t table incremental 1 f");
        assertThat(columns(
                        "other",
                        "SHOW BACKUP FROM '" + paths.get(0) + "' IN " + URI,
                        "object_name"))
                .containsExactly("defaultdb", "secret", "t", "postgres", "system");
        assertThat(test.rows("other", "SHOW BACKUPS IN 's3://bucket/empty'")).isEmpty();
    }

    private void fillMain() {
        run(
                "main",
                "CREATE TABLE gone (k INT8 PRIMARY KEY)",
                "ALTER TABLE gone CONFIGURE ZONE USING gc.ttlseconds = 777",
                "DROP TABLE gone",
                "DROP DATABASE postgres",
                "CREATE DATABASE shop",
                "CREATE DATABASE empty",
                "CREATE TABLE shop.t (k INT8 PRIMARY KEY)",
                "INSERT INTO shop.t VALUES (1), (2)",
                "CREATE USER ann WITH PASSWORD 'secret'",
                "GRANT admin TO ann",
                TRUST_ALL,
                "ALTER RANGE default CONFIGURE ZONE USING gc.ttlseconds = 900",
                "ALTER DATABASE system CONFIGURE ZONE USING gc.ttlseconds = 850",
                "ALTER DATABASE shop CONFIGURE ZONE USING gc.ttlseconds = 800",
                "ALTER TABLE shop.t CONFIGURE ZONE USING gc.ttlseconds = 700",
                "SET CLUSTER SETTING " + DISTSQL + " = 'off'");
    }

    private void assertEqualsMain(String virtualCluster) {
        for (String query : List.of(
                "SHOW DATABASES",
                "SHOW TABLES",
                "SELECT * FROM shop.t",
                "SHOW USERS",
                "SHOW ALL ZONE CONFIGURATIONS",
                "SHOW ZONE CONFIGURATION FROM DATABASE system",
                "SHOW ALL CLUSTER SETTINGS")) {
            assertThat(test.rows(virtualCluster, query))
                    .as(query)
                    .isEqualTo(test.rows("main", query));
        }
        assertThat(answersTo("ann", virtualCluster, "SHOW BACKUPS IN " + URI))
                .contains("CommandComplete SHOW BACKUPS");
    }

    @Test
    void when_aClusterIsRestored_then_itsUsersZonesAndSettingsReplaceTheTargets() {
        test.cluster.watchTenantIsolation();
        fillMain();
        run("other", "CREATE USER bob", "SET CLUSTER SETTING feature.backup.enabled = false");
        run("main", "BACKUP INTO " + URI);
        run("other", "RESTORE FROM " + LATEST);

        assertEqualsMain("other");
    }

    @Test
    void when_theRestoringUserIsInTheBackupToo_then_theSessionGoesOn() {
        run("other", "CREATE USER ann", "GRANT admin TO ann", TRUST_ALL);
        fillMain();
        run("main", "BACKUP INTO " + URI);

        assertThat(answersTo("ann", "other", "RESTORE FROM " + LATEST, "SELECT * FROM shop.t"))
                .contains("CommandComplete RESTORE", "CommandComplete SELECT 2");
    }

    @Test
    void when_aBackupIsOlderThanItsCluster_then_itRestoresToAnEmptyOne() {
        load(1);
        run("system", "BACKUP VIRTUAL CLUSTER main INTO " + URI + " AS OF SYSTEM TIME '-1h'");
        run("other", "RESTORE FROM " + LATEST);

        assertThat(test.rows("other", "SHOW TABLES")).isEmpty();
        assertThat(test.rows("other", "SHOW USERS")).isEqualTo(test.rows("main", "SHOW USERS"));
    }

    @ParameterizedTest
    @CsvSource({"system, VIRTUAL CLUSTER main, 3", "main, '', main"})
    void when_aVirtualClusterIsRestoredUnderAnotherName_then_itCanBeStarted(
            String from, String targets, String source) {
        fillMain();
        run(from, "BACKUP " + targets + " INTO " + URI);
        run("main", "INSERT INTO shop.t VALUES (3)");
        run(from, "BACKUP " + targets + " INTO " + LATEST);
        run(
                "system",
                "RESTORE VIRTUAL CLUSTER " + source + " FROM " + LATEST
                        + " WITH virtual_cluster_name = 'copy'");

        assertThat(columns("system", "SHOW VIRTUAL CLUSTER copy", "data_state", "service_mode"))
                .containsExactly("ready none");
        run("system", "ALTER VIRTUAL CLUSTER copy START SERVICE SHARED");
        test.runFor(3);
        assertEqualsMain("copy");
    }

    @Test
    void when_theSystemClusterIsRestored_then_itHasItsSettingsAndNoVirtualClustersData() {
        load(5);
        run(
                "system",
                "SET CLUSTER SETTING " + SNAPSHOT_RATE + " = '8MiB'",
                "SET CLUSTER SETTING " + DISTSQL + " = 'off'",
                "ALTER VIRTUAL CLUSTER ALL SET CLUSTER SETTING feature.backup.enabled = false",
                "CREATE TABLE own (k INT8 PRIMARY KEY)",
                "INSERT INTO own VALUES (1)");
        assertThat(value("system", "BACKUP INTO " + URI, "rows")).isEqualTo("1");
        moveTo(ClusterConfig.of(3, TestCluster.V25_4).with(VirtualClusterConfig.of("fresh", 1)));
        String rate = setting("system", SNAPSHOT_RATE);

        run("fresh", "RESTORE FROM " + LATEST);
        assertThat(setting("fresh", DISTSQL)).isEqualTo("off");
        assertThat(setting("fresh", "feature.backup.enabled")).isEqualTo("t");
        assertThat(setting("system", SNAPSHOT_RATE)).isEqualTo(rate);

        run("system", "RESTORE FROM " + LATEST);
        assertThat(setting("system", SNAPSHOT_RATE)).isEqualTo("8.0 MiB");
        assertThat(setting("fresh", "feature.backup.enabled")).isEqualTo("f");
        assertThat(table("system", "own")).hasSize(1);
        assertThat(columns("system", "SHOW VIRTUAL CLUSTERS", "name"))
                .containsExactly("system", "fresh");
    }

    @Test
    void when_aVirtualClustersBackupIsRestoredIntoSystem_then_noSystemLevelSettingChanges() {
        run("system", "SET CLUSTER SETTING " + RANGEFEED + " = true");
        run("main", "BACKUP INTO " + URI);
        run(
                "system",
                "RESET CLUSTER SETTING " + RANGEFEED,
                "SET CLUSTER SETTING " + SNAPSHOT_RATE + " = '8MiB'");
        String rangefeed = setting("system", RANGEFEED);
        run("system", "RESTORE FROM " + LATEST);

        assertThat(setting("system", RANGEFEED)).isEqualTo(rangefeed).isEqualTo("f");
        assertThat(setting("system", SNAPSHOT_RATE)).isEqualTo("8.0 MiB");
    }

    @Test
    void when_theBackupLiesInTheRestoringClustersFuture_then_itsRowsAreWrittenAtThePresent() {
        test.runFor(30);
        load(3);
        List<String> rows = table("main", "t");
        String asOf = asOfNow();
        run("main", "DELETE FROM t", "BACKUP INTO " + URI + " WITH revision_history");
        moveTo(config());

        run("main", "RESTORE FROM " + LATEST + asOf);
        assertThat(table("main", "t")).isEqualTo(rows);
        assertThat(test.error("main", "SELECT * FROM t" + asOf)).contains("in the future");
    }

    @Test
    void when_twoSimulationsBackUpAtTheSameInstant_then_neitherTouchesTheOthersBackup() {
        run("main", "CREATE TABLE t (k INT8 PRIMARY KEY)", "INSERT INTO t VALUES (1)");
        String firstJob = value("main", "BACKUP INTO " + URI, "job_id");
        moveTo(config());
        run("main", "CREATE TABLE t (k INT8 PRIMARY KEY)", "INSERT INTO t VALUES (2)");
        assertThat(value("main", "BACKUP INTO " + URI, "job_id")).isEqualTo(firstJob);

        List<String> paths = columns("main", "SHOW BACKUPS IN " + URI, "path");
        assertThat(paths).containsExactly(paths.get(0), paths.get(0) + "-2");
        String first = "'" + paths.get(0) + "' IN " + URI;
        assertThat(test.error("main", "BACKUP INTO " + first))
                .contains("belongs to another cluster");
        run("main", "BACKUP INTO " + LATEST);
        run("other", "RESTORE FROM " + first);
        assertThat(columns("other", "SELECT k FROM t", "k")).containsExactly("1");
    }
}
