package io.biplane.integration.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.Latency;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.NodeConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;
import io.biplane.testbed.metrics.MetricRegistry;
import io.biplane.testbed.metrics.NodeMetrics;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Global tables and bounded staleness on three nodes in three regions, a round trip of 66 ms apart.
 * The leases are on n1.
 */
class GlobalRangesTest {
    private static final long MILLIS = 1_000_000L;
    private static TestCluster test;
    private static MetricRegistry metrics;

    @BeforeAll
    static void start() {
        test = TestCluster.up(ClusterConfig.of(3, TestCluster.V25_2)
                .withNodes(IntStream.rangeClosed(1, 3)
                        .mapToObj(n -> NodeConfig.of(n).at("r" + n, "z"))
                        .toList())
                .with(VirtualClusterConfig.of("main", 1)));
        metrics = MetricRegistry.watch(test.cluster);
        test.rows("main", "CREATE TABLE g (k INT8 PRIMARY KEY, v INT8)");
        test.rows("main", "CREATE TABLE t (k INT8 PRIMARY KEY, v INT8 UNIQUE, w INT8)");
        test.rows("main", "CREATE TABLE child (k INT8 PRIMARY KEY, p INT8 REFERENCES t)");
        test.rows("main", "INSERT INTO g SELECT generate_series(1, 9), 0");
        test.rows("main", "INSERT INTO t VALUES (1, 1, 1), (2, 2, 2), (3, 3, 3), (4, 4, 4)");
        for (String table : List.of("g", "t", "child")) {
            test.rows(
                    "main",
                    "ALTER TABLE " + table + " CONFIGURE ZONE USING global_reads = "
                            + !table.equals("t")
                            + ", constraints = '[]', lease_preferences = '[[+region=r1]]'");
        }
        test.runFor(3);
        test.sim.network().betweenRegions(Latency.fixed(33 * MILLIS));
        for (String node : List.of("n1", "n2", "n3")) {
            run(node, "SELECT * FROM g, t, child");
            run(node, "SELECT * FROM g WHERE k = 1");
        }
        test.runFor(1);
    }

    @AfterAll
    static void stop() {
        test.close();
    }

    /** A statement's rows or error, and its latency. */
    private record Done(String text, long millis) {}

    private static List<Done> start(String node, String sql) {
        long start = test.sim.nowNanos();
        List<Done> done = new ArrayList<>();
        test.cluster
                .node(node)
                .runSql(
                        "main",
                        sql,
                        result -> done.add(
                                new Done(text(result), (test.sim.nowNanos() - start) / MILLIS)));
        return done;
    }

    private static String text(StatementResult result) {
        return result.error().map(Object::toString).orElse(result.rows().toString());
    }

    private static Done await(List<Done> started) {
        test.runUntil(() -> !started.isEmpty(), 20);
        return started.getFirst();
    }

    private static Done run(String node, String sql) {
        return await(start(node, sql));
    }

    private static long sum(String metric) {
        return metrics.read().values().stream()
                .flatMap(node -> node.samples().stream())
                .filter(sample -> sample.name().equals(metric))
                .mapToLong(NodeMetrics.Sample::value)
                .sum();
    }

    @Test
    void when_aTableIsGlobal_then_writesWaitForTheLeadAndReadsAreLocal() {
        long waits = sum("txn_commit_waits");
        long followerReads = sum("follower_reads_success_count");
        List<Done> write = start("n1", "UPDATE g SET v = 1 WHERE k = 1");
        test.runFor(0.25);
        Done early = run("n2", "SELECT v FROM g WHERE k = 1");
        test.runFor(0.3);
        Done uncertain = run("n3", "SELECT v FROM g WHERE k = 1");

        assertThat(early.text()).isEqualTo("[[0]]");
        assertThat(uncertain.text()).isEqualTo("[[1]]");
        assertThat(uncertain.millis()).isBetween(150L, 300L);
        assertThat(await(write).millis()).isBetween(800L, 820L);
        assertThat(sum("txn_commit_waits")).isEqualTo(waits + 2);
        test.runFor(0.5);
        for (String read :
                List.of("SELECT v FROM g WHERE k = 1", "SELECT max(v) FROM g WHERE k < 2")) {
            Done local = run("n3", read);
            assertThat(local.text()).isEqualTo("[[1]]");
            assertThat(local.millis()).isLessThan(10);
        }
        assertThat(sum("follower_reads_success_count")).isGreaterThan(followerReads + 1);
    }

    @Test
    void when_theLeadIsOverridden_then_writesWaitForThat() {
        String setting = "CLUSTER SETTING kv.closed_timestamp.lead_for_global_reads_override";
        test.rows("system", "SET " + setting + " = '1100ms'");
        test.runFor(1);
        assertThat(run("n1", "UPSERT INTO g VALUES (2, 1)").millis()).isBetween(1100L, 1120L);
        test.rows("system", "RESET " + setting);
        test.runFor(2);
    }

    @Test
    void when_severalUpdateOneRow_then_theyWaitSideBySideAndMoveNoClock() {
        List<List<Done>> writes = IntStream.range(0, 4)
                .mapToObj(_ -> start("n1", "UPDATE g SET v = v + 1 WHERE k = 3"))
                .toList();
        test.runFor(0.4);
        assertThat(run("n1", "UPDATE t SET w = 0 WHERE k = 4").millis()).isLessThan(150);

        assertThat(writes)
                .allSatisfy(write -> assertThat(await(write).millis()).isBetween(800L, 1300L));
        assertThat(run("n2", "SELECT v FROM g WHERE k = 3").text()).isEqualTo("[[4]]");
    }

    @Test
    void when_aLockingReadSeesTheFuture_then_itsCommitWaits() {
        List<Done> write = start("n1", "UPDATE g SET v = 1 WHERE k = 4");
        test.runFor(0.1);
        Done read = run("n1", "SELECT v FROM g WHERE k = 4 FOR UPDATE");

        assertThat(read.text()).isEqualTo("[[1]]");
        assertThat(read.millis()).isBetween(680L, 720L);
        await(write);
    }

    @Test
    void when_aFutureRowFailsAStatement_then_laterReadsSeeThatRow() {
        List<Done> insert = start("n1", "INSERT INTO g VALUES (10, 7)");
        test.runFor(0.1);
        String duplicate = run("n1", "INSERT INTO g VALUES (10, 1)").text();
        String inserted = run("n1", "SELECT v FROM g WHERE k = 10").text();
        await(insert);
        List<Done> update = start("n1", "UPDATE g SET v = 7 WHERE k = 5");
        test.runFor(0.1);
        String division = run("n1", "UPDATE g SET v = 1 // (v - 7) WHERE k = 5").text();
        String updated = run("n1", "SELECT v FROM g WHERE k = 5").text();
        await(update);

        assertThat(duplicate).contains("23505");
        assertThat(division).contains("22012");
        assertThat(List.of(inserted, updated)).containsOnly("[[7]]");
    }

    /** The parent's range is not global, but the child's commit has read it in the future. */
    @Test
    void when_aGlobalChildIsCommittedInTheFuture_then_itsParentCannotBeDeleted() {
        TestClient remover = test.client("remover");
        remover.connect("n1", "main");
        for (String level : List.of("SERIALIZABLE", "READ COMMITTED")) {
            int parent = level.equals("SERIALIZABLE") ? 2 : 3;
            remover.execute("SET default_transaction_isolation = '" + level + "'");
            List<Done> child =
                    start("n1", "INSERT INTO child VALUES (" + parent + ", " + parent + ")");
            test.runFor(0.4);

            assertThat(text(remover.execute("DELETE FROM t WHERE k = " + parent)))
                    .as(level)
                    .contains("23503");
            assertThat(await(child).text()).isEqualTo("[]");
        }
    }

    @Test
    void when_stalenessIsBounded_then_theNearestReplicaServesWhatItHasClosed() {
        String read = "SELECT w FROM t AS OF SYSTEM TIME %s WHERE k = 1";
        run("n3", read.formatted("with_max_staleness('10s', true)"));
        test.runFor(4);
        run("n1", "UPDATE t SET w = 5 WHERE k = 1");
        test.runFor(1);

        for (String bound : List.of(
                "with_max_staleness('48h')", "with_min_timestamp(now() - INTERVAL '10s', true)")) {
            Done stale = run("n3", read.formatted(bound));
            assertThat(stale.text()).isEqualTo("[[1]]");
            assertThat(stale.millis()).isLessThan(10);
        }
        Done fresh = run("n3", read.formatted("with_max_staleness('100ms')"));
        assertThat(fresh.text()).isEqualTo("[[5]]");
        assertThat(fresh.millis()).isGreaterThanOrEqualTo(66);
        assertThat(run("n3", read.formatted("with_max_staleness('100ms', true)"))
                        .text())
                .contains("XCUBS", "could not be satisfied by a local resolved timestamp");
        test.runFor(3);
        assertThat(run("n3", read.formatted("with_max_staleness('48h')")).text())
                .isEqualTo("[[5]]");
    }

    @Test
    void when_anIndexIsYoungerThanTheBound_then_noReadPrecedesIt() {
        run("n1", "CREATE TABLE young (k INT8 PRIMARY KEY, v INT8)");
        run("n1", "INSERT INTO young VALUES (1, 7)");
        run("n1", "CREATE UNIQUE INDEX ON young (v)");

        assertThat(run(
                                "n1",
                                "SELECT k FROM young AS OF SYSTEM TIME with_max_staleness('1h') WHERE v = 7")
                        .text())
                .isEqualTo("[[1]]");
    }

    @Test
    void when_boundedStalenessIsMisused_then_itIsRefused() {
        String from = "SELECT w FROM t AS OF SYSTEM TIME ";
        for (String where : List.of(
                "", " WHERE k IN (1, 2)", " WHERE v = 1", " WHERE k = (SELECT max(k) FROM g)")) {
            assertThat(run("n1", from + "with_max_staleness('1s')" + where).text())
                    .contains("0A000", "may touch more than one row or require an index join");
        }
        for (String bound : List.of(
                "with_max_staleness('-1s')",
                "with_max_staleness(NULL)",
                "with_min_timestamp(now() + INTERVAL '1s')")) {
            assertThat(run("n1", from + bound + " WHERE k = 1").text()).contains("22023");
        }
        TestClient client = test.client("client");
        client.connect("n1", "main");
        assertThat(text(client.execute("BEGIN AS OF SYSTEM TIME with_max_staleness('1s')")))
                .contains("0A000");
        client.execute("ROLLBACK");
        client.execute("BEGIN");
        assertThat(text(client.execute(from + "with_max_staleness('1s') WHERE k = 1")))
                .contains("0A000");
        client.execute("ROLLBACK");
    }
}
