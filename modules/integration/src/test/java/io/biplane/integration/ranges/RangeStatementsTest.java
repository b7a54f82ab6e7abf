package io.biplane.integration.ranges;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.sql.session.ResultColumn;
import io.biplane.sql.session.Row;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** SPLIT AT, UNSPLIT and SHOW RANGES on a cluster, and other statements on a split table. */
class RangeStatementsTest {
    private static final String FOR_EVER = "2262-04-11 23:47:16.854776";

    private final TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4));

    @BeforeEach
    void createTable() {
        // The first table id has the two ranges of the configuration.
        rows("CREATE TABLE presplit (k INT8 PRIMARY KEY, v INT8)");
        rows("CREATE TABLE t (k INT8 PRIMARY KEY, v INT8)");
    }

    @AfterEach
    void close() {
        test.close();
    }

    /** The named columns of each row as text; all if none is named. */
    private List<String> rows(String sql, String... names) {
        StatementResult result = test.sql("main", sql);
        assertThat(result.error()).as(sql).isEmpty();
        List<String> lines = new ArrayList<>();
        for (Row row : result.rows()) {
            List<String> cells = new ArrayList<>();
            for (int i = 0; i < row.size(); i++) {
                ResultColumn column = result.columns().get(i);
                if (names.length == 0 || List.of(names).contains(column.name())) {
                    cells.add(row.isNull(i) ? "NULL" : column.type().kind().format(row.value(i)));
                }
            }
            lines.add(String.join(" | ", cells));
        }
        return lines;
    }

    private List<String> columns(String sql) {
        return test.sql("main", sql).columns().stream().map(ResultColumn::name).toList();
    }

    @Test
    void when_aTableIsSplit_then_eachFormOfShowRangesHasTheBorders() {
        assertThat(rows("ALTER TABLE t SPLIT AT VALUES (10), (-5)"))
                .containsExactly(
                        "\\xfe8bf18992 | /10 | " + FOR_EVER, "\\xfe8bf18987fb | /-5 | " + FOR_EVER);

        assertThat(rows(
                        "SHOW RANGES FROM TABLE t",
                        "start_key",
                        "end_key",
                        "replicas",
                        "split_enforced_until"))
                .containsExactly(
                        "<before:/Tenant/3/Table/104/1/0> | …/1/-5 | {1,2,3} | NULL",
                        "…/1/-5 | …/1/10 | {1,2,3} | " + FOR_EVER,
                        "…/1/10 | <after:/Tenant/4> | {1,2,3} | " + FOR_EVER);
        assertThat(rows("SHOW RANGES FROM INDEX t@t_pkey", "end_key"))
                .containsExactly("…/-5", "…/10", "<after:/Tenant/4>");
        assertThat(rows("SHOW RANGES FROM DATABASE defaultdb", "start_key"))
                .containsExactly(
                        "/Tenant/3/Table/104",
                        "/Tenant/3/Table/104/1/0",
                        "/Tenant/3/Table/105/1/-5",
                        "/Tenant/3/Table/105/1/10");
        assertThat(rows("SHOW RANGES FROM TABLE presplit", "start_key"))
                .first()
                .isEqualTo("…/<TableMin>");
        assertThat(columns("SHOW RANGES"))
                .containsExactly(
                        "start_key",
                        "end_key",
                        "range_id",
                        "replicas",
                        "replica_localities",
                        "voting_replicas",
                        "non_voting_replicas",
                        "learner_replicas",
                        "split_enforced_until");
    }

    @Test
    void when_databasesHaveTablesOfOneName_then_eachShowsTheRangesOfItsOwn() {
        rows("CREATE DATABASE shop");
        rows("CREATE TABLE shop.t (k INT8 PRIMARY KEY)");
        rows("ALTER TABLE shop.t SPLIT AT VALUES (1), (2)");

        assertThat(rows("SHOW RANGES FROM DATABASE shop", "end_key"))
                .containsExactly("/Tenant/3/Table/106/1/1", "/Tenant/3/Table/106/1/2", "/Tenant/4");
        assertThat(rows("SHOW RANGES FROM INDEX t_pkey")).hasSize(1);
        assertThat(rows("SHOW RANGES FROM DATABASE postgres")).isEmpty();
    }

    @Test
    void when_detailsAreAskedFor_then_theyHaveTheLeaseholderAndTheRowsOfEachRange() {
        rows("INSERT INTO t SELECT g, g FROM generate_series(1, 30) AS g");
        rows("ALTER TABLE t SPLIT AT VALUES (11)");
        RangeId right = new RangeId(
                Long.parseLong(rows("SHOW RANGES FROM TABLE t", "range_id").get(1)));
        NodeId other = new NodeId(test.cluster.leaseholder(right).orElseThrow().value() % 3 + 1);
        test.runFor(1);
        test.cluster.transferLease(right, other);
        test.runFor(1);

        String show = "SHOW RANGES FROM TABLE t WITH DETAILS";
        assertThat(rows(show, "lease_holder").get(1)).isEqualTo("" + other.value());
        assertThat(rows(show, "span_stats"))
                .satisfiesExactly(
                        left -> assertThat(left).contains("\"live_count\": 10"),
                        next -> assertThat(next).contains("\"live_count\": 20"));
        List<String> sizes = rows(show, "range_size");
        assertThat(Long.parseLong(sizes.get(1)))
                .isPositive()
                .isEqualTo(2 * Long.parseLong(sizes.get(0)));
    }

    @Test
    void when_keysHaveOtherTypes_then_valuesAreConvertedAndPrintedAsSuch() {
        rows("CREATE TABLE u (city STRING, day DATE, n INT4, PRIMARY KEY (city, day, n))");

        assertThat(rows("ALTER INDEX u_pkey SPLIT AT VALUES ('oslo', '2026-03-01', 7)", "pretty"))
                .containsExactly("/\"oslo\"/2026-03-01/7");
        assertThat(rows(
                        "ALTER TABLE public.u SPLIT AT SELECT 'r' || g FROM generate_series(1, 2) AS g",
                        "pretty"))
                .containsExactly("/\"r1\"", "/\"r2\"");
        assertThat(rows("SHOW RANGES FROM TABLE u")).hasSize(4);
    }

    @Test
    void when_anInitialBorderIsNoValueOfTheKeysType_then_itIsPrintedAsAnInteger() {
        try (TestCluster other = TestCluster.up(
                ClusterConfig.of(1, TestCluster.V25_4).with(VirtualClusterConfig.of("main", 4)))) {
            other.rows("main", "CREATE TABLE days (day DATE PRIMARY KEY)");

            assertThat(other.rows("main", "SHOW RANGES FROM TABLE days"))
                    .hasSize(4)
                    .last()
                    .asString()
                    .startsWith("[…/1/4611686018427387904, ");
        }
    }

    @Test
    void when_splitsExpireOrAreUndone_then_theRangesStayAndAreNotEnforced() {
        rows("ALTER TABLE t SPLIT AT VALUES (1), (2), (3)");
        rows("ALTER TABLE t SPLIT AT VALUES (2) WITH EXPIRATION '2030-01-01 12:00:00'");
        assertThat(rows("ALTER TABLE t UNSPLIT AT VALUES (1)", "pretty"))
                .containsExactly("/Tenant/3/Table/105/1/1");
        assertThat(rows("SHOW RANGES FROM TABLE t", "split_enforced_until"))
                .containsExactly("NULL", "NULL", "2030-01-01 12:00:00", FOR_EVER);

        assertThat(rows("ALTER TABLE t UNSPLIT ALL")).hasSize(2);
        assertThat(rows("SHOW RANGES FROM TABLE t", "split_enforced_until"))
                .hasSize(4)
                .containsOnly("NULL");
    }

    @Test
    void when_inputIsBad_then_theErrorNamesTheCauseAndNothingIsChanged() {
        rows("ALTER TABLE t SPLIT AT VALUES (100)");
        List<String> before = rows("SHOW RANGES");
        String table = """
                ALTER TABLE t SPLIT AT VALUES (1), (true)  => 42601 SPLIT AT data column 1 (k) must be of type int8, not type bool
                ALTER TABLE t SPLIT AT SELECT 1.5          => 42601 SPLIT AT data column 1 (k) must be of type int8, not type decimal
                ALTER TABLE t SPLIT AT VALUES (1), ('x')   => 22P02
                ALTER TABLE t SPLIT AT VALUES (1, 2)       => 42601 too many columns in SPLIT AT data
                ALTER TABLE t SPLIT AT SELECT 1 // g FROM generate_series(-1, 0) AS g => 22012
                ALTER TABLE t SPLIT AT VALUES (1) WITH EXPIRATION '2001-01-01' => 22023 SPLIT AT: expiration time should be greater
                ALTER TABLE t SPLIT AT VALUES (1) WITH EXPIRATION true => 42804 argument of WITH EXPIRATION must be a timestamp
                ALTER TABLE t SPLIT ON VALUES (1)          => 42601 syntax error at or near "ON"
                ALTER TABLE t SPLIT near VALUES (1)        => 42601 syntax error at or near "near"
                ALTER TABLE t UNSPLIT AT VALUES (100), (7) => XXUUU could not UNSPLIT AT /7: key /Tenant/3/Table/105/1/7 is not the start of a range
                ALTER TABLE nope SPLIT AT VALUES (1)       => 42P01
                ALTER INDEX t@nope SPLIT AT VALUES (1)     => 42704 index "nope" does not exist
                ALTER TABLE pg_class SPLIT AT VALUES (1)   => 42809
                SHOW RANGES FROM DATABASE nope             => 3D000
                SHOW RANGES FROM TABLE t WITH KEYS         => 0A000 SHOW RANGES WITH KEYS is not supported
                SHOW RANGES FROM TABLE t WITH KEY_S        => 42601 syntax error at or near "KEY_S"
                """;
        SoftAssertions.assertSoftly(softly -> table.lines()
                .map(line -> line.split(" +=> "))
                .forEach(row -> softly.assertThat(test.error("main", row[0]))
                        .as(row[0])
                        .startsWith(row[1])));
        assertThat(rows("SHOW RANGES")).isEqualTo(before);
    }

    @Test
    void when_theOperatorTurnsSplitsOff_then_onlyTheSystemClusterMaySplit() {
        test.rows(
                "system",
                "ALTER VIRTUAL CLUSTER main SET CLUSTER SETTING sql.virtual_cluster.feature_access.manual_range_split.enabled = false");
        test.rows(
                "system",
                "SET CLUSTER SETTING sql.virtual_cluster.feature_access.manual_range_split.enabled = false");
        test.runFor(2);

        assertThat(test.error("main", "ALTER TABLE t SPLIT AT VALUES (1)"))
                .isEqualTo("42501 operation is disabled within a virtual cluster");
        assertThat(rows("SHOW RANGES FROM TABLE t")).hasSize(1);
        test.rows("system", "CREATE TABLE s (k INT8 PRIMARY KEY)");
        assertThat(test.rows("system", "ALTER TABLE s SPLIT AT VALUES (1)")).hasSize(1);
        assertThat(test.rows("system", "SHOW RANGES FROM TABLE s")).hasSize(2);
    }

    @Test
    void when_aTableIsSplit_then_statementsReadAndWriteAcrossItsRanges() {
        rows("INSERT INTO t SELECT g, g FROM generate_series(1, 30) AS g");
        rows("ALTER TABLE t SPLIT AT VALUES (11), (21)");

        assertThat(rows("SELECT count(*), sum(v) FROM t")).containsExactly("30 | 465");
        assertThat(rows("SELECT k FROM t WHERE k < 12 ORDER BY k DESC LIMIT 3"))
                .containsExactly("11", "10", "9");
        assertThat(rows("UPDATE t SET v = 0 WHERE k >= 11 AND k < 21 RETURNING k"))
                .hasSize(10);
        rows("INSERT INTO t VALUES (31, 0), (32, 0)");
        rows("INSERT INTO t VALUES (0, 1), (40, 1)");
        rows("UPDATE t SET v = 0 WHERE v = 5 OR v = 25");
        assertThat(rows("SELECT count(*), sum(v) FROM t")).containsExactly("34 | 282");
        assertThat(rows("DELETE FROM t RETURNING k")).hasSize(34);
        assertThat(rows("SELECT count(*) FROM t")).containsExactly("0");
    }

    @Test
    void when_rowsAndIndexEntriesAreInDifferentRanges_then_theyChangeTogether() {
        rows("ALTER TABLE t SPLIT AT VALUES (10)");
        rows("CREATE UNIQUE INDEX by_v ON t (v)");
        rows("ALTER TABLE t SPLIT AT VALUES (20)");
        assertThat(rows("ALTER INDEX by_v SPLIT AT VALUES (0), (100)", "pretty"))
                .containsExactly("/0", "/100");
        assertThat(rows("SHOW RANGES FROM TABLE t")).hasSize(5);

        rows("INSERT INTO t VALUES (1, 200), (15, 50), (25, 60)");
        assertThat(test.error("main", "INSERT INTO t VALUES (2, 1), (26, 200)"))
                .startsWith("23505");
        rows("UPDATE t SET v = 150 WHERE k = 15");

        assertThat(rows("SELECT k FROM t WHERE v > 0 ORDER BY v")).containsExactly("25", "15", "1");
        assertThat(rows("SELECT k FROM t ORDER BY k")).containsExactly("1", "15", "25");
    }

    @Test
    void when_aSplitTableIsReplaced_then_theNewOneTakesAnIndexAndRows() {
        rows("ALTER TABLE t SPLIT AT VALUES (11), (21)");
        rows("DROP TABLE t");
        rows("CREATE TABLE t (k INT8 PRIMARY KEY, v INT8)");
        rows("CREATE INDEX ON t (v)");
        rows("INSERT INTO t VALUES (1, 1), (30, 30)");
        assertThat(rows("SELECT k FROM t WHERE v = 30")).containsExactly("30");
    }

    @Test
    void when_queriesAreDistributedWhileSplitsHappen_then_eachSeesAllRows() {
        rows("INSERT INTO t SELECT g, g FROM generate_series(1, 200) AS g");
        rows("SET CLUSTER SETTING sql.defaults.distsql = 'always'");
        rows("ALTER TABLE t SPLIT AT VALUES (100)");
        test.runFor(2);
        List<StatementResult> results = new ArrayList<>();
        List<StatementResult> split = new ArrayList<>();
        test.cluster.runSql(
                "main",
                "ALTER TABLE t SPLIT AT SELECT g * 9 FROM generate_series(1, 20) AS g",
                split::add);
        int sent = 0;
        for (; split.isEmpty(); sent++) {
            test.cluster
                    .node("n" + (sent % 3 + 1))
                    .runSql("main", "SELECT count(*), sum(v) FROM t", results::add);
            test.runFor(0.003);
        }
        test.runFor(2);

        assertThat(split.get(0).rows()).hasSize(20);
        assertThat(results)
                .hasSize(sent)
                .allSatisfy(result -> assertThat(result.rows())
                        .as("%s", result.error())
                        .hasToString("[[200, 20100]]"));
        assertThat(results).anyMatch(result -> result.work().flows() > 0);
    }
}
