package io.biplane.integration.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.session.StatementResult;
import io.biplane.sql.types.Null;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** AS OF SYSTEM TIME, the GC threshold and fingerprints, through SQL. */
class ReadingThePastTest {
    private static final String TTL = "ALTER TABLE t CONFIGURE ZONE USING gc.ttlseconds = ";
    private static final String FINGERPRINTS = "SHOW EXPERIMENTAL_FINGERPRINTS FROM ";

    private final TestCluster test = TestCluster.up(ClusterConfig.of(3, TestCluster.V25_4)
            .with(VirtualClusterConfig.of("main", 1))
            .with(VirtualClusterConfig.of("other", 1)));
    private final TestClient main = connect("n1", "main");

    @BeforeEach
    void fill() {
        test.cluster.watchTenantIsolation();
        run("CREATE TABLE t (k INT8 PRIMARY KEY, v STRING)");
        run("INSERT INTO t VALUES (1, 'a'), (2, 'b')");
    }

    @AfterEach
    void close() {
        test.close();
    }

    private TestClient connect(String node, String virtualCluster) {
        TestClient client = test.client(node + "-" + virtualCluster);
        client.connect(node, virtualCluster);
        return client;
    }

    /** The rows as text, with spaces between values and commas between rows. */
    private static String run(TestClient client, String sql) {
        StatementResult result = client.execute(sql);
        assertThat(result.error()).as(sql).isEmpty();
        return result.rows().stream()
                .map(row -> IntStream.range(0, result.columns().size())
                        .mapToObj(i -> row.value(i) == Null.NULL
                                ? "NULL"
                                : result.columns().get(i).type().kind().format(row.value(i)))
                        .collect(Collectors.joining(" ")))
                .collect(Collectors.joining(", "));
    }

    private String run(String sql) {
        return run(main, sql);
    }

    private static String error(TestClient client, String sql) {
        SqlError error = client.execute(sql).error().orElseThrow(() -> new AssertionError(sql));
        return error.code() + " " + error.message();
    }

    private String error(String sql) {
        return error(main, sql);
    }

    private String asOfNow() {
        return " AS OF SYSTEM TIME " + run("SELECT cluster_logical_timestamp()");
    }

    @Test
    void when_aTimeIsGivenInAnyForm_then_theRowsOfThatTimeAreRead() {
        test.runFor(1);
        String decimal = run("SELECT cluster_logical_timestamp()");
        String timestamp = run("SELECT now()");
        test.runFor(1);
        run("UPDATE t SET v = 'new' WHERE k = 1");
        run("DELETE FROM t WHERE k = 2");
        run("ALTER TABLE t SPLIT AT VALUES (2)");

        assertThat(decimal).matches("\\d{19}\\.\\d{10}");
        for (String time : List.of(
                decimal,
                "'" + decimal + "'",
                decimal.substring(0, 19),
                "'" + timestamp + "'",
                "TIMESTAMPTZ '" + timestamp + "'",
                "'-1s'",
                "INTERVAL '-1 second'",
                "now() - INTERVAL '1s'")) {
            assertThat(run("SELECT * FROM t AS OF SYSTEM TIME " + time + " ORDER BY k"))
                    .as(time)
                    .isEqualTo("1 a, 2 b");
        }
        assertThat(run("SELECT * FROM t")).isEqualTo("1 new");
        String then = " AS OF SYSTEM TIME " + decimal;
        assertThat(run("SELECT cluster_logical_timestamp() FROM t" + then + " LIMIT 1"))
                .isEqualTo(decimal);
        assertThat(run("SELECT count(*) FROM t AS of, (SELECT k FROM t" + then + ") AS u" + then))
                .isEqualTo("4");
        run("SET distsql = always");
        assertThat(run("SELECT count(*) FROM t" + then)).isEqualTo("2");
    }

    @Test
    void when_aTableHasBeenReplaced_then_theDescriptorsOfThatTimeAreUsed() {
        String then = asOfNow();
        run("DROP TABLE t");
        run("PREPARE old AS SELECT v FROM t" + then + " WHERE k = $1");
        run("CREATE TABLE t (other INT8 PRIMARY KEY)");
        run("CREATE TABLE later (k INT8 PRIMARY KEY)");

        assertThat(run("EXECUTE old (2)")).isEqualTo("b");
        assertThat(run("EXPLAIN SELECT v FROM t" + then)).contains("columns: v");
        assertThat(error("SELECT * FROM later" + then)).startsWith("42P01");
        assertThat(run("SELECT tablename FROM pg_tables" + then + " WHERE schemaname = 'public'"))
                .isEqualTo("t");
        run("BEGIN" + then);
        assertThat(run("SHOW TABLES")).doesNotContain("later");
        assertThat(run("SELECT v FROM t")).isEqualTo("a, b");
        assertThat(run("SELECT v FROM t" + then)).isEqualTo("a, b");
        run("COMMIT");
        assertThat(run("SELECT count(other) FROM t")).isEqualTo("0");
    }

    @Test
    void when_aTransactionIsInThePast_then_itOnlyReadsAndKeepsItsTime() {
        String then = asOfNow();
        run("DELETE FROM t");
        run("BEGIN");
        run("SET TRANSACTION" + then);
        assertThat(run("SELECT count(*) FROM t")).isEqualTo("2");
        assertThat(run("SHOW transaction_read_only")).isEqualTo("on");
        run("ROLLBACK");

        String[][] refused = {
            {"BEGIN" + then, "INSERT INTO t VALUES (3, 'c')", "25006"},
            {"BEGIN" + then, "DROP TABLE t", "25006"},
            {"BEGIN" + then, "SET TRANSACTION READ WRITE", "25001"},
            {"BEGIN" + then, "SET TRANSACTION" + then, "25001"},
            {"BEGIN" + then, "SELECT * FROM t AS OF SYSTEM TIME '-1ms'", "0A000 inconsistent"},
            {"BEGIN", "SELECT * FROM t" + then, "0A000 inconsistent"},
        };
        for (String[] each : refused) {
            run(each[0]);
            assertThat(error(each[1])).as(each[1]).startsWith(each[2]);
            run("ROLLBACK");
        }
        run("BEGIN");
        run("INSERT INTO t VALUES (3, 'c')");
        assertThat(error("SET TRANSACTION" + then)).startsWith("25001");
    }

    @Test
    void when_aTransactionHasShownItsTimestamp_then_itsReadsAreOfThatTime() {
        run("BEGIN");
        String first = asOfNow();
        test.runFor(1);
        run(connect("n2", "main"), "DELETE FROM t");
        assertThat(run("SELECT count(*) FROM t")).isEqualTo("2");
        assertThat(asOfNow()).isEqualTo(first);
        run("COMMIT");
        assertThat(run("SELECT count(*) FROM t" + first)).isEqualTo("2");
        assertThat(asOfNow()).isGreaterThan(first);
    }

    @Test
    void when_theClauseIsWrong_then_theErrorSaysWhy() {
        String select = "SELECT * FROM t AS OF SYSTEM TIME ";
        String[][] refused = {
            {select + "'10s'", "XXUUU AS OF SYSTEM TIME: cannot specify timestamp in the future"},
            {"BEGIN AS OF SYSTEM TIME '2200-01-01'", "in the future"},
            {select + "'last week'", "neither timestamp, decimal, nor interval"},
            {select + "0", "zero timestamp is invalid"},
            {select + "'-100 years'", "before 1970"},
            {select + "1e30", "out of range"},
            {select + "'9999-01-01'", "out of range"},
            {select + "'-100000000 years'", "out of range"},
            {select + "1.5", "out of range"},
            {select + "true", "neither timestamp, decimal, nor interval"},
            {select + "NULL", "got NULL"},
            {select + "k", "42703"},
            {select + "max(1)", "42803"},
            {select + "(SELECT 1)", "0A000"},
            {select + "$1", "0A000"},
            {"SELECT * FROM t AS OF wall TIME '-1s'", "42601"},
            {"SELECT * FROM (" + select + "'-1s') AS u", "42601 AS OF SYSTEM TIME must be provided"
            },
            {"INSERT INTO t " + select + "'-1s'", "42601 AS OF SYSTEM TIME must be provided"},
            {select + "'-1s' UNION SELECT * FROM t", "42601 AS OF SYSTEM TIME must be provided"},
            {
                "SELECT * FROM (" + select + "'-1s') AS u AS OF SYSTEM TIME '-2s'",
                "different timestamps"
            },
            {"BEGIN READ WRITE, AS OF SYSTEM TIME '-1s'", "42601"},
            {"BEGIN AS OF SYSTEM TIME '-1s', AS OF SYSTEM TIME '-1s'", "multiple times"},
            {"SET SESSION CHARACTERISTICS AS TRANSACTION AS OF SYSTEM TIME '-1s'", "0A000"},
        };
        SoftAssertions.assertSoftly(softly -> {
            for (String[] each : refused) {
                softly.assertThat(error(each[0])).as(each[0]).contains(each[1]);
            }
        });
        assertThat(run("SELECT count(*) FROM t")).isEqualTo("2");
    }

    @Test
    void when_historyHasBeenCollected_then_aLongerTtlDoesNotMakeItReadable() {
        String then = asOfNow();
        run("UPDATE t SET v = 'new'");
        run(TTL + 2);
        assertThat(run("SELECT v FROM t" + then)).isEqualTo("a, b");
        test.runFor(5);
        String refusal = "XXUUU batch timestamp \\S+ must be after replica GC threshold \\S+";
        assertThat(error("SELECT v FROM t" + then)).matches(refusal);
        assertThat(run("SELECT v FROM t AS OF SYSTEM TIME '-1.9s'")).isEqualTo("new, new");

        run(TTL + 3_600);
        test.runFor(3);
        assertThat(error("SELECT v FROM t" + then)).matches(refusal);
    }

    @Test
    void when_tablesHaveTheSameRows_then_theirFingerprintsAreEqualWhereverTheyLie() {
        TestClient other = connect("n2", "other");
        run(other, "CREATE TABLE first (k INT8 PRIMARY KEY, v STRING, INDEX by_v (v))");
        run(other, "CREATE TABLE u (k INT8 PRIMARY KEY, v STRING)");
        // More rows than a page has, in three ranges.
        String rows = " SELECT g, 'row' FROM generate_series(3, 4500) AS g";
        run("INSERT INTO t" + rows);
        run(other, "INSERT INTO u" + rows + " UNION ALL VALUES (2, 'b'), (1, 'a')");
        run(other, "ALTER TABLE u SPLIT AT VALUES (100), (4400)");
        String before = run(FINGERPRINTS + "TABLE t");
        assertThat(run(other, FINGERPRINTS + "TABLE u")).isEqualTo(before.replace("t_", "u_"));
        assertThat(run(other, FINGERPRINTS + "TABLE first")).isEqualTo("first_pkey 0, by_v 0");

        String then = asOfNow();
        run("UPDATE t SET v = 'changed' WHERE k = 4500");
        assertThat(run(FINGERPRINTS + "TABLE t")).isNotEqualTo(before);
        run("BEGIN" + then);
        assertThat(run(FINGERPRINTS + "TABLE t")).isEqualTo(before);
    }

    @Test
    void when_theLeaseholderDies_then_aFingerprintIsFinishedByTheNext() {
        String before = run(FINGERPRINTS + "TABLE t");
        run("ALTER RANGE " + run("SHOW RANGES FROM TABLE t").split(" ")[2]
                + " RELOCATE LEASE TO 2");
        main.send(FINGERPRINTS + "TABLE t");
        int replies = main.replies.size();
        test.sim.host("n2").kill();
        test.runUntil(() -> main.replies.size() > replies, 30);
        assertThat(main.replies.get(replies).result().rows().get(0).value(1))
                .isEqualTo(before.split(" ")[1]);
    }

    @Test
    void when_aVirtualClusterIsFingerprinted_then_onlyTheSystemMayAndTheTimeCounts() {
        String show = FINGERPRINTS + "VIRTUAL CLUSTER ";
        TestClient system = connect("n1", "system");
        String[] first = run(system, show + "main").split(" ");
        run("DELETE FROM t WHERE k = 1");
        assertThat(run(system, show + "main")).startsWith("main NULL ").doesNotEndWith(first[3]);
        run(system, "BEGIN AS OF SYSTEM TIME " + first[2]);
        assertThat(run(system, show + "main").split(" ")).isEqualTo(first);
        run(system, "COMMIT");

        assertThat(error(show + "other")).startsWith("42501");
        assertThat(error(system, show + "missing")).startsWith("42704");
        // A primary without virtualization replicates its system cluster.
        assertThat(run(system, show + "system")).startsWith("system NULL ");
        assertThat(error(system, show + "ALL")).startsWith("42601");
        assertThat(error(FINGERPRINTS + "TABLE missing")).startsWith("42P01");
        assertThat(error(FINGERPRINTS + "TABLE pg_catalog.pg_class")).startsWith("42");
    }
}
