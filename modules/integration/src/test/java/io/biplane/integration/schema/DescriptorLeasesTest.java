package io.biplane.integration.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kernel.fault.ActiveFault;
import io.biplane.kernel.fault.HostFault;
import io.biplane.node.drain.DrainOptions;
import io.biplane.sql.error.SqlError;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/** A table is changed on n1 while n3, which has used it, is in trouble. */
class DescriptorLeasesTest {
    private static final String CREATE = "CREATE TABLE t (k INT8 PRIMARY KEY, v STRING)";

    private TestCluster test;
    private TestClient changer;
    private TestClient user;

    /** The second table lies in one range, whose lease is on n2; all others are on n1. */
    @BeforeEach
    void up() {
        test = TestCluster.up(TestCluster.standard(TestCluster.V25_4));
        RangeId rows = test.cluster.tableRanges("main", 1).get(0).id();
        test.cluster
                .ranges()
                .forEach(range -> test.cluster.transferLease(
                        range.id(), new NodeId(range.id().equals(rows) ? 2 : 1)));
        changer = test.client("c1");
        user = test.client("c2");
        changer.connect("n1", "main");
        user.connect("n3", "main");
        seconds(changer, "SET autocommit_before_ddl = off");
        seconds(changer, "CREATE TABLE other (k INT8 PRIMARY KEY)");
        seconds(changer, CREATE);
        // Otherwise a backfill waits for the user's open transaction.
        seconds(user, "SET kv_transaction_buffered_writes_enabled = on");
        test.runFor(2);
        seconds(user, "INSERT INTO t VALUES (0, 'old')");
        seconds(user, "DELETE FROM t WHERE k = 0");
    }

    @AfterEach
    void down() {
        test.close();
    }

    /** A row is renewed each 13 s for 40 s. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DROP TABLE t                                         | 41
            CREATE INDEX by_v ON t (v)                           | 42
            BEGIN; DROP TABLE t; CREATE TABLE u (k INT8); COMMIT | 41
            """)
    void when_aNodeIsDead_then_whatReplacesADescriptorWaitsForItsLease(
            String statements, double most) {
        test.cluster.node("n3").kill();

        assertThat(seconds(changer, statements.split("; "))).isBetween(27.0, most);
    }

    @Test
    void when_aNodeIsDead_then_whatReplacesNoDescriptorDoesNotWait() {
        test.cluster.node("n3").kill();

        assertThat(seconds(changer, "CREATE TABLE u (k INT8)")).isLessThan(1);
        assertThat(seconds(changer, "BEGIN", "CREATE TABLE w (k INT8)", "COMMIT"))
                .isLessThan(1);
        assertThat(seconds(changer, "BEGIN", "DROP TABLE t", "ROLLBACK")).isLessThan(1);
    }

    @Test
    void when_theLeaseOfADeadNodeHasRunOut_then_nobodyWaitsForIt() {
        test.cluster.node("n3").kill();
        test.runFor(41);

        assertThat(seconds(changer, "DROP TABLE t")).isLessThan(1);
    }

    @Test
    void when_aDeadNodeIsBack_then_theWaitEnds() {
        test.cluster.node("n3").kill();
        test.sim.at(test.sim.nowNanos() + 3_000_000_000L, test.cluster.node("n3")::boot);

        assertThat(seconds(changer, "DROP TABLE t")).isBetween(3.0, 15.0);
    }

    /** Its sessions go on meanwhile: for long, without a lease, and take one for each commit. */
    @ParameterizedTest
    @CsvSource({"3, 3, 4", "90, 27, 41"})
    void when_aServerIsStuck_then_itsSessionsUseNoTableThatIsSaidToBeGone(
            long stuckSeconds, double least, double most) {
        seconds(user, "INSERT INTO t VALUES (1, 'old')", "SELECT k FROM t");
        ActiveFault stuck = stall("");
        test.sim.at(test.sim.nowNanos() + stuckSeconds * 1_000_000_000L, stuck::end);

        assertThat(seconds(changer, "DROP TABLE t", CREATE)).isBetween(least, most + 1);

        assertThat(user.execute("SELECT k FROM t").rows()).isEmpty();
        seconds(user, "INSERT INTO t VALUES (2, 'new')");
        assertThat(changer.execute("SELECT k FROM t").rows()).hasToString("[[2]]");
    }

    /** The steps of {@code cases/lost-insert.sh}: n3 must not write into the dropped table. */
    @ParameterizedTest
    @ValueSource(strings = {CREATE, "BEGIN; " + CREATE + "; COMMIT"})
    void when_aNameIsReusedWhileItsDropWaits_then_noAcknowledgedInsertIsLost(String create) {
        TestClient creator = on("n2", "c3");
        ActiveFault stuck = stall("");
        test.sim.at(test.sim.nowNanos() + 5_000_000_000L, stuck::end);
        changer.send("DROP TABLE t");
        test.runFor(1.5);

        seconds(creator, create.split("; "));
        seconds(user, "INSERT INTO t VALUES (2, 'new')");

        test.runFor(6);
        assertThat(creator.execute("SELECT k FROM t").rows()).hasToString("[[2]]");
    }

    /**
     * The server on n3 gets stuck before the COMMIT, or at some point during it. Its session
     * inserts once another client has seen the new table, so the INSERT cannot be ordered before
     * the DROP.
     */
    @ParameterizedTest
    @CsvSource({"5, 12", "90, 1"})
    void when_aTransactionReplacesATable_then_anInsertAfterTheNewOneWasSeenIsInIt(
            long stuckSeconds, int rounds) {
        TestClient observer = on("n2", "c3");
        for (int round = 0; round < rounds; round++) {
            seconds(user, "UPSERT INTO t VALUES (0, 'old')");
            seconds(changer, "BEGIN", "DROP TABLE t", CREATE);
            int replies = changer.replies.size();
            changer.send("COMMIT");
            test.runFor(round * 0.001);
            ActiveFault stuck = stall("");
            test.sim.at(test.sim.nowNanos() + stuckSeconds * 1_000_000_000L, stuck::end);
            for (int look = 0; !observer.execute("SELECT k FROM t").rows().isEmpty(); look++) {
                assertThat(look).as("the new table appears").isLessThan(200);
                test.runFor(0.25);
            }

            seconds(user, "INSERT INTO t VALUES (2, 'new')");

            test.runUntil(() -> changer.replies.size() > replies, 45);
            assertThat(changer.replies.get(replies).result().error()).isEmpty();
            assertThat(observer.execute("SELECT k FROM t").rows())
                    .as("stuck %d ms after COMMIT was sent", round)
                    .hasToString("[[2]]");
            if (round + 1 < rounds) {
                test.runFor(stuckSeconds);
            }
        }
    }

    @Test
    void when_aReplacementTimesOutBeforeItsCommit_then_theOldTableStaysInUse() {
        ActiveFault stuck = stall("");
        seconds(changer, "SET statement_timeout = '2s'", "BEGIN", "DROP TABLE t", CREATE);

        assertThat(changer.execute("COMMIT").error().map(SqlError::code)).contains("57014");

        seconds(user, "INSERT INTO t VALUES (1, 'old')");
        stuck.end();
        test.runFor(5);
        seconds(user, "INSERT INTO t VALUES (2, 'old')");
        assertThat(changer.execute("SELECT k FROM t").rows()).hasToString("[[1], [2]]");
    }

    @Test
    void when_aCreateWaitsForTheDropOfItsName_then_itCanTimeOutAndCreatesNothing() {
        TestClient creator = on("n2", "c3");
        stall("");
        changer.send("DROP TABLE t");
        test.runFor(1);
        seconds(creator, "SET statement_timeout = '2s'");

        assertThat(creator.execute(CREATE).error().map(SqlError::code)).contains("57014");

        test.runFor(45);
        assertThat(creator.execute("SELECT k FROM t").error().map(SqlError::code))
                .contains("42P01");
    }

    @Test
    void when_aTableComesAndGoesBetweenTwoReadsOfAServer_then_itIsGoneThereToo() {
        ActiveFault stuck = stall("");
        seconds(changer, "CREATE TABLE u (k INT8 PRIMARY KEY)");
        seconds(user, "SELECT * FROM u");
        test.sim.at(test.sim.nowNanos() + 1_000_000_000L, stuck::end);

        seconds(changer, "DROP TABLE u");

        assertThat(user.execute("SELECT * FROM u").error().map(SqlError::code)).contains("42P01");
    }

    /** The session stops at each point of its way to the catalog, and goes on after the drop. */
    @ParameterizedTest
    @ValueSource(strings = {"SELECT * FROM u%d", "SELECT relname FROM pg_class"})
    void when_aCatalogWithATableThatCameAndWentIsOnItsWay_then_itIsNotKept(String loading) {
        for (int round = 0; round < 12; round++) {
            String select = "SELECT * FROM u" + round;
            seconds(user, "SELECT * FROM t");
            ActiveFault server = stall("");
            seconds(changer, "CREATE TABLE u" + round + " (k INT8 PRIMARY KEY)");
            int replies = user.replies.size();
            user.send(loading.formatted(round));
            test.runFor(round * 0.0004);
            ActiveFault session = stall("/session-1");
            test.sim.at(test.sim.nowNanos() + 100_000_000L, server::end);
            test.sim.at(test.sim.nowNanos() + 700_000_000L, session::end);
            seconds(changer, "DROP TABLE u" + round);
            test.runUntil(() -> user.replies.size() > replies, 5);

            assertThat(user.execute(select).error().map(SqlError::code))
                    .as(select)
                    .contains("42P01");
        }
    }

    @Test
    void when_nobodyLearnsTheOutcomeOfACommit_then_itHoldsUpNothingAfterItsDeadline() {
        user.send("UPSERT INTO t VALUES (1, 'a')");
        test.runFor(0.001);
        stall("/session-1");
        test.runFor(42);
        seconds(changer, "DELETE FROM t WHERE k = 1");

        assertThat(seconds(changer, "CREATE INDEX by_v ON t (v)")).isLessThan(1);
    }

    /** The server hears of the index at once; its commit without an entry is still on its way. */
    @Test
    void when_aCommitIsUnderWay_then_anIndexWaitsForIt() {
        test.sim.network().delay(List.of("n3"), List.of("n2"), 300_000_000L);
        user.send("UPSERT INTO t VALUES (1, 'a')");
        test.runFor(0.01);

        seconds(changer, "CREATE INDEX by_v ON t (v)");

        assertThat(changer.execute("SELECT k FROM t WHERE v = 'a'").rows()).hasToString("[[1]]");
    }

    @Test
    void when_aCommitOutlastsItsLease_then_itIsRefusedAndMadeAgainWithTheIndex() {
        ActiveFault stuck = stall("/kv-client");
        int replies = user.replies.size();
        user.send("UPSERT INTO t VALUES (1, 'a')");

        assertThat(seconds(changer, "CREATE INDEX by_v ON t (v)")).isBetween(27.0, 42.0);
        stuck.end();
        test.runUntil(() -> user.replies.size() > replies, 5);

        assertThat(user.replies.get(replies).result().error()).isEmpty();
        assertThat(changer.execute("SELECT k FROM t WHERE v = 'a'").rows()).hasToString("[[1]]");
    }

    @Test
    void when_aTransactionWritesBeforeAndAfterAnIndexIsMade_then_itIsRefused() {
        seconds(user, "BEGIN", "INSERT INTO t VALUES (1, 'a')");
        pastTheLease("CREATE INDEX by_v ON t (v)");

        assertThat(user.execute("INSERT INTO t VALUES (2, 'a')").error().map(SqlError::code))
                .contains("40001");
        assertThat(user.execute("COMMIT").commandTag()).isEqualTo("ROLLBACK");
    }

    /** The system's tables share a range with their descriptors. */
    @Test
    void when_aTransactionWritesBeforeAndAfterItsOwnIndex_then_itCommits() {
        TestClient operator = test.client("c3");
        operator.connect("n3", "system");

        seconds(
                operator,
                "BEGIN",
                "CREATE TABLE u (k INT8 PRIMARY KEY, v STRING)",
                "INSERT INTO u VALUES (1, 'a')",
                "DELETE FROM u WHERE k = 1",
                "CREATE INDEX u_by_v ON u (v)",
                "INSERT INTO u VALUES (2, 'a')",
                "COMMIT");
    }

    @ParameterizedTest
    @CsvSource({"crash, 300", "drain, 8000"})
    void when_aCommitOutlastsItsServer_then_anIndexWaitsForIt(String end, long delayMillis) {
        seconds(changer, "SET CLUSTER SETTING server.shutdown.transactions.timeout = '1s'");
        test.sim.network().delay(List.of("n3"), List.of("n2"), delayMillis * 1_000_000L);
        user.send("UPSERT INTO t VALUES (1, 'a')");
        test.runFor(0.01);
        if (end.equals("crash")) {
            test.cluster.node("n3").crashTenant("main");
        } else {
            test.cluster.node("n3").drain(DrainOptions.DEFAULT, outcome -> {});
            test.runUntil(() -> !test.cluster.node("n3").hasSqlServer("main"), 5);
        }

        seconds(changer, "CREATE INDEX by_v ON t (v)");

        assertThat(changer.execute("SELECT k FROM t WHERE v = 'a'").rows()).hasToString("[[1]]");
    }

    @Test
    void when_aClientHangsUpAmidItsCommit_then_nothingIsHeldUp() {
        user.send("UPSERT INTO t VALUES (1, 'a')");
        test.runFor(0.001);
        user.close();
        test.runFor(1);
        assertThat(changer.execute("DELETE FROM t WHERE k = 1").commandTag()).isEqualTo("DELETE 1");

        assertThat(seconds(changer, "CREATE INDEX by_v ON t (v)")).isLessThan(1);
    }

    @Test
    void when_aClientHangsUpWhileItsCommitChecksAnOldTable_then_nothingIsHeldUp() {
        seconds(user, "BEGIN", "INSERT INTO t VALUES (1, 'a')");
        pastTheLease("CREATE INDEX by_v ON t (v)");
        user.send("COMMIT");
        test.runFor(0.0005);
        user.close();
        test.runFor(1);

        assertThat(seconds(changer, "DROP INDEX by_v")).isLessThan(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void when_aChangeTimesOutWhileItWaits_then_itGoesOnInTheBackground(boolean hangsUp) {
        test.cluster.node("n3").kill();
        seconds(changer, "SET statement_timeout = '2s'");
        long beginNanos = test.sim.nowNanos();

        assertThat(changer.execute("CREATE INDEX by_v ON t (v)").error().map(SqlError::code))
                .contains("40003");
        assertThat(test.sim.nowNanos() - beginNanos).isLessThan(3_000_000_000L);

        if (hangsUp) {
            changer.close();
        }
        test.runFor(42);
        TestClient other = test.client("c3");
        other.connect("n2", "main");
        assertThat(other.execute("EXPLAIN SELECT k FROM t WHERE v = 'a'").rows().toString())
                .contains("by_v");
    }

    /** Changes that would wait for the user's transaction, if its server kept its lease. */
    private void pastTheLease(String... changes) {
        ActiveFault stuck = stall("");
        seconds(changer, changes);
        stuck.end();
        test.runFor(2);
    }

    private ActiveFault stall(String child) {
        return test.cluster
                .node("n3")
                .host()
                .begin(new HostFault.StalledActor("/user/virtual-clusters/main" + child));
    }

    /** How long statements take, all of which succeed. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "DROP INDEX by_v",
                "DROP TABLE p; CREATE TABLE p (k INT8 PRIMARY KEY, v STRING)"
            })
    void when_whatATransactionHasReadIsReplaced_then_itsWritesDoNotCommit(String change) {
        seconds(
                changer,
                "CREATE TABLE p (k INT8 PRIMARY KEY, v STRING, INDEX by_v (v))",
                "CREATE TABLE q (k INT8 PRIMARY KEY)");
        seconds(user, "BEGIN", "SELECT count(*) FROM p WHERE v = 'a'", "INSERT INTO q VALUES (1)");
        pastTheLease(change.split("; "));
        seconds(
                changer,
                "BEGIN",
                "SELECT count(*) FROM q",
                "INSERT INTO p VALUES (1, 'a')",
                "COMMIT");

        assertThat(user.execute("COMMIT").error().map(SqlError::code)).contains("40001");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT 1", "INSERT INTO t VALUES (1, 'a')"})
    void when_twoMakeOneIndex_then_bothSucceed(String meanwhile) {
        String create = "CREATE UNIQUE INDEX IF NOT EXISTS by_v ON t (v)";
        TestClient second = on("n2", "c3");
        TestClient third = on("n2", "c4");
        test.cluster.node("n3").kill();
        int replies = changer.replies.size();
        changer.send(create);
        test.runFor(1);
        second.send(create);
        test.runFor(1);
        seconds(third, meanwhile);
        test.runUntil(() -> changer.replies.size() > replies && !second.replies.isEmpty(), 60);

        assertThat(List.of(changer.replies.get(replies), second.replies.get(0)))
                .extracting(reply -> reply.result().error().map(SqlError::code).orElse(""))
                .containsOnly("");
        assertThat(reads(third)).isTrue();
    }

    @Test
    void when_theNodeOfAChangeRestarts_then_itsIndexIsFinished() {
        String create = "CREATE UNIQUE INDEX IF NOT EXISTS by_v ON t (v)";
        TestClient second = on("n2", "c3");
        ActiveFault stuck = stall("");
        changer.send(create);
        test.runFor(1);
        test.cluster.node("n1").kill();
        stuck.end();
        test.cluster.node("n1").boot();
        test.runFor(15);
        seconds(second, "INSERT INTO t VALUES (1, 'a')");

        assertThat(reads(second)).isTrue();
        assertThat(second.execute("INSERT INTO t VALUES (2, 'a')").error().map(SqlError::code))
                .contains("23505");

        seconds(second, "DROP INDEX by_v", "INSERT INTO t VALUES (2, 'a')");
    }

    /** The server on n3 is stuck with plans that read the index; it would miss the row. */
    @Test
    void when_aServerMayStillReadADroppedIndex_then_writersKeepIt() {
        TestClient writer = on("n2", "c4");
        seconds(changer, "CREATE INDEX by_v ON t (v)");
        assertThat(reads(user)).isTrue();
        stall("");
        changer.send("DROP INDEX by_v");
        test.runFor(3);
        seconds(writer, "INSERT INTO t VALUES (1, 'a')");

        assertThat(reads(writer)).isFalse();
        assertThat(reads(user)).isTrue();
        assertThat(user.execute("SELECT k FROM t WHERE v = 'a'").rows()).hasSize(1);
    }

    @Test
    void when_theRowsOfATableCannotBeRead_then_makingAnIndexTimesOut() {
        seconds(changer, "SET statement_timeout = '2s'");
        test.cluster.node("n2").host().begin(new HostFault.StalledActor("/user/kv-server"));

        assertThat(changer.execute("CREATE INDEX by_v ON t (v)").error().map(SqlError::code))
                .contains("40003");
    }

    @Test
    void when_keepAliveEndsTheSessionOfAChange_then_itsIndexIsFinished() {
        seconds(changer, "SET CLUSTER SETTING server.sql_tcp_keep_alive.interval = '1s'");
        test.runFor(11);
        TestClient lost = test.client("c3");
        test.sim.network().endpoint("c3").connectPerSession();
        lost.connect("n1", "main");
        test.cluster.node("n3").kill();
        lost.send("CREATE INDEX by_v ON t (v)");
        test.runFor(1);
        test.changes.clear();
        test.sim.network().isolate("c3");
        test.runFor(10);
        assertThat(test.changes("session.closed")).hasSize(1);
        test.runFor(35);

        assertThat(reads(changer)).isTrue();
    }

    private TestClient on(String node, String name) {
        TestClient client = test.client(name);
        client.connect(node, "main");
        return client;
    }

    /** Whether its queries go by the index. */
    private static boolean reads(TestClient client) {
        return client.execute("EXPLAIN SELECT k FROM t WHERE v = 'a'")
                .rows()
                .toString()
                .contains("by_v");
    }

    private double seconds(TestClient client, String... statements) {
        long beginNanos = test.sim.nowNanos();
        for (String statement : statements) {
            assertThat(client.execute(statement).error()).as(statement).isEmpty();
        }
        return (test.sim.nowNanos() - beginNanos) / 1e9;
    }
}
