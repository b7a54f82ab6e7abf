package io.biplane.integration.ranges;

import static io.biplane.integration.fixture.UserSessions.answer;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.Latency;
import io.biplane.integration.fixture.Regions;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.integration.fixture.UserSessions;
import io.biplane.sql.error.SqlError;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;
import io.biplane.testbed.cluster.ZoneConformance;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.TreeSet;

/**
 * Multi-region statements on a cluster with the regions a, b and c: their zones and their rules.
 */
class RegionStatementsTest {
    private static final String CREATE = "CREATE DATABASE d PRIMARY REGION b REGIONS a, c";

    private UserSessions sessions;

    private void up(int nodes) {
        sessions = new UserSessions(
                Regions.spread(ClusterConfig.of(nodes, TestCluster.V25_4), "a", "b", "c")
                        .with(VirtualClusterConfig.of("main", 1)),
                "main");
    }

    @AfterEach
    void close() {
        sessions.close();
    }

    private String root(String sql) {
        return answer(sessions.root, sql);
    }

    private String zone(String target) {
        return root("SELECT raw_config_sql FROM [SHOW ZONE CONFIGURATION FROM " + target + "]")
                .replace("\n\t", " ");
    }

    /**
     * Once all ranges obey their zones: the region of the lease, and how many voters and
     * non-voters.
     */
    private String placement(String table) {
        for (int i = 0;
                i < 90 && ZoneConformance.firstViolation(sessions.test.cluster).isPresent();
                i++) {
            sessions.test.runFor(1);
        }
        assertThat(ZoneConformance.firstViolation(sessions.test.cluster)).isEmpty();
        return root(
                "SELECT split_part(lease_holder_locality, ',', 1) || ' ' || array_length(voting_replicas, 1)::STRING"
                        + " || '+' || coalesce(array_length(non_voting_replicas, 1), 0)::STRING FROM [SHOW RANGES FROM TABLE "
                        + table + " WITH DETAILS]");
    }

    @Test
    void when_regionsAndLocalitiesChange_then_zonesAndReplicasFollow() {
        up(9);
        sessions.root(
                CREATE,
                "CREATE TABLE d.plain (k INT8)",
                "CREATE TABLE d.homed (k INT8) LOCALITY REGIONAL IN c",
                "CREATE TABLE d.codes (k INT8) LOCALITY GLOBAL");
        assertThat(zone("TABLE d.plain"))
                .contains(
                        "ALTER DATABASE d ",
                        "num_replicas = 5, num_voters = 3, constraints = '{+region=a: 1, +region=b: 1, +region=c: 1}', voter_constraints = '[+region=b]', lease_preferences = '[[+region=b]]'");
        assertThat(zone("TABLE d.codes"))
                .contains(
                        "ALTER TABLE d.public.codes",
                        "global_reads = true",
                        "voter_constraints = '[+region=b]'");
        assertThat(placement("d.plain")).contains("region=b 3+2");
        assertThat(placement("d.homed")).contains("region=c 3+2");

        sessions.root(
                "ALTER DATABASE d SURVIVE REGION FAILURE",
                "ALTER DATABASE d SET PRIMARY REGION a",
                "ALTER DATABASE d SET SECONDARY REGION c");
        assertThat(zone("DATABASE d"))
                .contains(
                        "num_replicas = 5, num_voters = 5",
                        "voter_constraints = '{+region=a: 2, +region=c: 2}', lease_preferences = '[[+region=a], [+region=c]]'");
        assertThat(zone("TABLE d.homed"))
                .contains(
                        "voter_constraints = '{+region=c: 2}', lease_preferences = '[[+region=c]]'");
        assertThat(placement("d.codes")).contains("region=a 5+0");
        assertThat(placement("d.homed")).contains("region=c 5+0");
    }

    @Test
    void when_zonesAreSetByHand_then_generatedFieldsAreProtected() {
        up(3);
        sessions.root(
                "CREATE TABLE t (k INT8)",
                "ALTER DATABASE defaultdb CONFIGURE ZONE USING gc.ttlseconds = 600",
                "ALTER TABLE t CONFIGURE ZONE USING num_replicas = 1");
        String first = "ALTER DATABASE defaultdb PRIMARY REGION a";
        assertThat(root(first)).startsWith("22023 zone configuration for DATABASE defaultdb");
        sessions.root("ALTER DATABASE defaultdb CONFIGURE ZONE DISCARD");
        assertThat(root(first)).startsWith("22023 zone configuration for TABLE defaultdb.public.t");
        sessions.root(
                "ALTER TABLE t CONFIGURE ZONE DISCARD",
                first,
                "ALTER TABLE t CONFIGURE ZONE USING gc.ttlseconds = 700");
        String more = "ALTER TABLE t CONFIGURE ZONE USING num_replicas = 7";
        assertThat(root(more)).startsWith("22023 attempting to modify protected field");

        sessions.root("SET override_multi_region_zone_config = true", more, "RESET ALL");
        assertThat(zone("TABLE t")).contains("num_replicas = 7");
        assertThat(root("ALTER TABLE t SET LOCALITY GLOBAL")).startsWith("22023");
        assertThat(root("ALTER DATABASE defaultdb ADD REGION b")).startsWith("22023");
        sessions.root(
                "SET override_multi_region_zone_config = true",
                "ALTER DATABASE defaultdb ADD REGION b");
        assertThat(zone("TABLE t")).contains("num_replicas = 4", "gc.ttlseconds = 700");

        sessions.root(
                "ALTER DATABASE defaultdb DROP REGION b", "ALTER DATABASE defaultdb DROP REGION a");
        assertThat(zone("TABLE t")).contains("num_replicas = 3").doesNotContain("region=");
    }

    @Test
    void when_settingsGovernRegions_then_statementsFollowThem() {
        up(3);
        sessions.root(
                "SET CLUSTER SETTING sql.defaults.primary_region = 'c'",
                "SET CLUSTER SETTING sql.multiregion.drop_primary_region.enabled = false",
                "CREATE DATABASE first");
        assertThat(root("SHOW CREATE DATABASE first")).contains("PRIMARY REGION c");
        assertThat(root("ALTER DATABASE first DROP REGION c")).startsWith("42501");

        sessions.test.rows(
                "system",
                "SET CLUSTER SETTING sql.virtual_cluster.feature_access.multiregion.enabled = false");
        sessions.test.runFor(3);
        assertThat(root(CREATE)).isEqualTo("42501 operation is disabled within a virtual cluster");
        assertThat(root("ALTER DATABASE defaultdb PRIMARY REGION a")).startsWith("42501");
        sessions.root(
                "ALTER DATABASE first ADD REGION a",
                "CREATE TABLE first.t (k INT8)",
                "GRANT CREATE ON DATABASE first TO ada");
        UserSessions.run(
                sessions.ada,
                "ALTER DATABASE first ADD REGION b",
                "USE first",
                "CREATE TABLE mine (at crdb_internal_region)");
    }

    /**
     * The writer's server has a lease on the table's old version, and may not have heard of the
     * drop.
     */
    @Test
    void when_aRowArrivesWhileItsRegionIsDropped_then_exactlyOneOfThemSucceeds() {
        up(3);
        sessions.root(
                CREATE,
                "USE d",
                "CREATE TABLE t (at crdb_internal_region PRIMARY KEY DEFAULT gateway_region()::crdb_internal_region)");
        TestClient writer = sessions.test.client("writer");
        writer.connect("n3", "main");
        UserSessions.run(writer, "USE d");
        TreeSet<Boolean> outcomes = new TreeSet<>();
        for (int delayMillis = 0; delayMillis <= 1500; delayMillis += 100) {
            sessions.root("ALTER DATABASE d ADD REGION IF NOT EXISTS c");
            UserSessions.run(
                    writer, "INSERT INTO t DEFAULT VALUES", "DELETE FROM t WHERE at = 'c'");
            int replies = sessions.root.replies.size();
            sessions.root.send("ALTER DATABASE d DROP REGION c");
            sessions.test.runFor(delayMillis / 1000.0);
            boolean isWritten = writer.execute("INSERT INTO t DEFAULT VALUES").isSuccess();
            sessions.test.runUntil(() -> sessions.root.replies.size() > replies, 60);

            assertThat(root("SELECT count(*) FROM [SHOW REGIONS FROM DATABASE]"))
                    .as("after %d ms", delayMillis)
                    .contains(isWritten ? "3" : "2");
            outcomes.add(isWritten);
            sessions.root("DELETE FROM t");
        }
        assertThat(outcomes).containsExactly(false, true);
    }

    @Test
    void when_aTableWithRegionsIsBeingChanged_then_theRegionsStayUntilThatEnds() {
        up(3);
        sessions.root(
                "ALTER DATABASE defaultdb PRIMARY REGION a",
                "CREATE TABLE t (k INT8 PRIMARY KEY, v INT8) LOCALITY REGIONAL BY ROW",
                "GRANT CREATE ON DATABASE defaultdb TO ada");
        String add = "ALTER DATABASE defaultdb ADD REGION b";
        assertThat(answer(sessions.ada, add)).startsWith("42501").contains("relation t");
        TestClient builder = sessions.test.client("builder");
        builder.connect("n2", "main");
        builder.send("CREATE INDEX ON t (v)");
        sessions.test.runUntil(
                () -> sessions
                        .test
                        .cluster
                        .storedTables()
                        .catalogOf(sessions.test
                                .cluster
                                .storedTables()
                                .tenantOf("main")
                                .orElseThrow())
                        .tables()
                        .stream()
                        .anyMatch(table -> table.change().isPresent()),
                10);

        assertThat(root(add)).startsWith("55000");
        sessions.test.runUntil(() -> !builder.replies.isEmpty(), 60);
        sessions.root(add);
    }

    private TestClient clientOn(String name, String node) {
        TestClient client = sessions.test.client(name);
        client.connect(node, "main");
        return client;
    }

    @Test
    void when_aRegionHasItsFirstRow_then_noTransactionOrForeignKeyMissesIt() {
        up(3);
        sessions.root(
                "ALTER DATABASE defaultdb PRIMARY REGION a",
                "CREATE TABLE t (k INT8 PRIMARY KEY) LOCALITY REGIONAL BY ROW",
                "CREATE TABLE child (k INT8 REFERENCES t)",
                "ALTER DATABASE system CONFIGURE ZONE USING constraints = '[]', lease_preferences = '[[+region=a]]'");
        sessions.test.runFor(3);
        assertThat(placement("t")).contains("region=a");
        TestClient late = clientOn("late", "n2");
        String count = "SELECT count(*) FROM t WHERE k = 1";

        UserSessions.run(late, count, "BEGIN READ ONLY");
        assertThat(whileN2LacksRegion("b", 1, late, count)).startsWith("40001");
        UserSessions.run(late, "ROLLBACK", count);
        assertThat(whileN2LacksRegion("c", 2, late, "INSERT INTO child VALUES (2)"))
                .isEqualTo("[]");
    }

    /**
     * The answer to a statement that n2 plans after a region's first row, before it hears of it.
     */
    private String whileN2LacksRegion(String region, int key, TestClient late, String sql) {
        TestCluster test = sessions.test;
        TestClient admin = clientOn("admin-" + region, "n1");
        TestClient writer = clientOn("writer-" + region, "n1");
        var stored = test.cluster.storedTables();
        test.sim.network().delay(List.of("n1"), List.of("n2"), 100_000_000);
        admin.send("ALTER DATABASE defaultdb ADD REGION " + region);
        test.runUntil(
                () -> stored.catalogOf(stored.tenantOf("main").orElseThrow()).databases().stream()
                        .flatMap(database -> database.regions().stream())
                        .anyMatch(config -> config.has(region)),
                30);
        test.sim.network().hold(List.of("n1", "n3"), List.of("n2"));
        test.runFor(0.05);
        UserSessions.run(
                writer, "INSERT INTO t (k, crdb_region) VALUES (" + key + ", '" + region + "')");
        int replies = late.replies.size();
        late.send(sql);
        test.runFor(0.05);
        test.sim.network().heal();
        test.runUntil(() -> late.replies.size() > replies && !admin.replies.isEmpty(), 30);
        var result = late.replies.getLast().result();
        return result.error().map(SqlError::code).orElse(result.rows().toString());
    }

    @Test
    void when_aChangeOfRegionsIsRolledBack_then_tablesAreLeasedAgain() {
        up(3);
        sessions.root(
                CREATE,
                "CREATE TABLE d.t (k INT8 PRIMARY KEY) LOCALITY REGIONAL BY ROW",
                "SET autocommit_before_ddl = off");
        sessions.test.runFor(5);
        long before = readNanos();

        sessions.root("BEGIN", "ALTER DATABASE d DROP REGION c", "ROLLBACK");
        sessions.test.runFor(3);

        assertThat(readNanos()).isLessThan(before + 50_000_000);
    }

    /** What a repeated read takes in all regions together, if these are far apart. */
    private long readNanos() {
        String read = "SELECT k FROM d.t WHERE k = 1 AND crdb_region = 'a'";
        long total = 0;
        for (String node : List.of("n1", "n2", "n3")) {
            TestClient client = clientOn("at-" + sessions.test.sim.nowNanos(), node);
            UserSessions.run(client, read);
            sessions.test.sim.network().betweenRegions(Latency.fixed(30_000_000));
            long start = sessions.test.sim.nowNanos();
            UserSessions.run(client, read);
            total += sessions.test.sim.nowNanos() - start;
            sessions.test.sim.network().betweenRegions(Latency.fixed(1_000_000));
        }
        return total;
    }

    @Test
    void when_theHomeRegionIsLostBeforeAnyStaleRead_then_othersServeThem() {
        up(9);
        sessions.root(
                CREATE,
                "CREATE TABLE d.t (k INT8 PRIMARY KEY, v STRING)",
                "INSERT INTO d.t VALUES (1, 'kept')");
        sessions.test.runFor(3);
        assertThat(placement("d.t")).contains("region=b 3+2");
        sessions.test.runFor(5);
        List.of("n2", "n5", "n8")
                .forEach(node -> sessions.test.cluster.node(node).kill());
        sessions.test.runFor(10);

        TestClient reader = clientOn("reader", "n1");
        UserSessions.run(reader, "SET statement_timeout = '10s'");
        for (String time : List.of("with_max_staleness('1m', true)", "'-16s'")) {
            assertThat(answer(
                            reader, "SELECT v FROM d.t AS OF SYSTEM TIME " + time + " WHERE k = 1"))
                    .contains("kept");
        }
    }

    @Test
    void when_theRegionColumnIsRenamed_then_theLocalityNamesIt() {
        up(3);
        sessions.root(
                CREATE,
                "CREATE TABLE d.t (k INT8 PRIMARY KEY) LOCALITY REGIONAL BY ROW",
                "ALTER TABLE d.t RENAME COLUMN crdb_region TO home");

        assertThat(root("SELECT create_statement FROM [SHOW CREATE TABLE d.t]"))
                .contains("REGIONAL BY ROW AS home");
    }
}
