package io.biplane.integration.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.ClusterVersion;
import io.biplane.integration.fixture.Contenders;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.Supplier;

/**
 * Who waits, who fails and who commits when two transactions meet. Each test names its page in
 * CockroachDB's documentation.
 */
class ConflictsTest {
    private static final String READ_COMMITTED = "BEGIN ISOLATION LEVEL READ COMMITTED";
    private static final String WAITING = Contenders.WAITING;

    private static Contenders cluster;
    private Contenders.Session a;
    private Contenders.Session b;

    @BeforeAll
    static void start() {
        cluster = new Contenders();
        cluster.connect("root")
                .run(
                        "CREATE TABLE u (k INT8 PRIMARY KEY, name STRING UNIQUE)",
                        "CREATE TABLE parent (k INT8 PRIMARY KEY, v INT8)",
                        "CREATE TABLE child (k INT8 PRIMARY KEY, p INT8 REFERENCES parent)");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void connect() {
        cluster.reset("u", "child");
        a = cluster.connect("root");
        b = cluster.connect("root");
        a.run("UPSERT INTO parent VALUES (1, 0), (2, 0)");
    }

    /** Source: "architecture/transaction-layer", Transaction conflicts. */
    @Test
    void when_twoInsertOneKeyOrUniqueValue_then_theSecondWaitsAndFindsIt() {
        for (String begin : List.of("BEGIN", READ_COMMITTED)) {
            for (String second : List.of("(1, 'other')", "(2, 'ada')")) {
                for (String clause : List.of("", " ON CONFLICT DO NOTHING")) {
                    a.run("DELETE FROM u WHERE true", begin, "INSERT INTO u VALUES (1, 'ada')");
                    b.run(begin);
                    Supplier<String> insert = b.start("INSERT INTO u VALUES " + second + clause);
                    assertThat(insert.get()).isEqualTo(WAITING);

                    a.run("COMMIT");

                    assertThat(cluster.await(insert))
                            .as(begin + second + clause)
                            .startsWith(clause.isEmpty() ? "23505" : "INSERT 0 0");
                    b.run("COMMIT");
                }
            }
        }
    }

    /** Source: "architecture/transaction-layer", Transaction conflicts. */
    @Test
    void when_anInsertMeetsAnUncommittedDelete_then_itWaitsAndSucceeds() {
        a.run("BEGIN", "DELETE FROM t WHERE k = 1");
        Supplier<String> insert = b.start("INSERT INTO t VALUES (1, 11)");
        assertThat(insert.get()).isEqualTo(WAITING);

        a.run("COMMIT");

        assertThat(cluster.await(insert)).isEqualTo("INSERT 0 1");
    }

    /** Source: "architecture/transaction-layer", TxnWaitQueue. */
    @Test
    void when_twoUpsertInOppositeOrder_then_oneIsAborted() {
        for (boolean isBuffered : List.of(false, true)) {
            String set = "SET kv_transaction_buffered_writes_enabled = " + isBuffered;
            a.run(set, "BEGIN", "UPSERT INTO t VALUES (1, 1)");
            b.run(set, "BEGIN", "UPSERT INTO t VALUES (3, 2)");
            Supplier<String> first = a.start("UPSERT INTO t VALUES (3, 1)");
            Supplier<String> second = b.start("UPSERT INTO t VALUES (1, 2)");

            assertThat(cluster.await(second)).contains("40001", "ABORT_REASON_PUSHER_ABORTED");
            assertThat(cluster.await(first)).isEqualTo("INSERT 0 1");
            b.run("ROLLBACK");
            assertThat(a.run("COMMIT", "SELECT v FROM t WHERE k <> 2")).isEqualTo("[[1], [1]]");
        }
    }

    /** Source: "architecture/transaction-layer", Transaction conflicts; "read-committed". */
    @Test
    void when_aReadMeetsAnEarlierWrite_then_onlyASerializableOneOfNoHigherPriorityWaits() {
        String read = "SELECT v FROM t WHERE k = 1";
        Contenders.Session earlier = cluster.connect("root");
        earlier.run("BEGIN", read);
        a.run("BEGIN", "UPDATE t SET v = 11 WHERE k = 1");
        Supplier<String> scan = cluster.connect("root").start("SELECT sum(v) FROM t");

        assertThat(earlier.start(read).get()).isEqualTo("[[10]]");
        for (String begin : List.of(READ_COMMITTED, "BEGIN PRIORITY HIGH")) {
            b.run(begin);
            assertThat(b.start(read).get()).as(begin).isEqualTo("[[10]]");
            b.run("COMMIT");
        }
        b.run("SET lock_timeout = '300ms'");
        assertThat(b.result(read)).startsWith("55P03");
        b.run("RESET lock_timeout");
        Supplier<String> get = b.start(read);
        assertThat(List.of(get.get(), scan.get())).containsOnly(WAITING);

        a.run("COMMIT");
        assertThat(cluster.await(get)).isEqualTo("[[11]]");
        assertThat(cluster.await(scan)).isIn("[[30]]", "[[31]]");
    }

    /** Source: "select-for-update", Wait policies; "architecture/transaction-layer". */
    @Test
    void when_aStatementNeedNotWait_then_noUncommittedWriteStopsItsScan() {
        String first = "SELECT k FROM t WHERE v > 0 ORDER BY v LIMIT 1 FOR UPDATE ";
        a.run("BEGIN", "UPDATE t SET v = 11 WHERE k = 1");

        assertThat(b.start(first + "NOWAIT").get()).startsWith("55P03");
        assertThat(b.run("BEGIN", first + "SKIP LOCKED")).isEqualTo("[[2]]");
        b.run("COMMIT", "SET default_transaction_priority = high");
        assertThat(b.result("INSERT INTO u (k) SELECT v FROM t")).isEqualTo("INSERT 0 2");

        a.run("COMMIT");
    }

    /**
     * Source: "architecture/transaction-layer" of 26.2, Buffered writes and Transaction conflicts.
     */
    @Test
    void when_writesAreBufferedOrReadCommitted_then_readersPassThem() {
        assertThat(a.run("SHOW kv_transaction_buffered_writes_enabled")).isEqualTo("[[off]]");
        for (String begin : List.of(READ_COMMITTED, "BEGIN")) {
            a.run(begin, "UPDATE t SET v = 11 WHERE k = 1");
            assertThat(b.start("SELECT v FROM t WHERE k = 1").get()).as(begin).isEqualTo("[[10]]");
            a.run("ROLLBACK", "SET kv_transaction_buffered_writes_enabled = on");
        }
        try (Contenders newer = new Contenders(new ClusterVersion(26, 2))) {
            assertThat(newer.connect("root").run("SHOW kv_transaction_buffered_writes_enabled"))
                    .isEqualTo("[[on]]");
        }
    }

    /** Source: "architecture/transaction-layer", Concurrency manager; "select-for-update". */
    @Test
    void when_theLeaseMovesAndTheRangeSplits_then_replicatedLocksStay() {
        a.run("SET enable_durable_locking_for_serializable = on");
        int key = 0;
        for (String begin : List.of(READ_COMMITTED, "BEGIN")) {
            key -= 10;
            a.run(
                    begin,
                    "SELECT v FROM t WHERE k = 1 FOR UPDATE",
                    "INSERT INTO t VALUES (" + key + ", 0)");
            b.run("ALTER TABLE t SPLIT AT VALUES (" + key + ")");
            cluster.moveLeases();
            Supplier<String> update = b.start("UPDATE t SET v = v + 1 WHERE k = 1 RETURNING v");
            Supplier<String> insert =
                    cluster.connect("root").start("INSERT INTO t VALUES (" + key + ", 1)");
            assertThat(List.of(update.get(), insert.get())).as(begin).containsOnly(WAITING);

            a.run("UPDATE t SET v = 100 WHERE k = 1", "COMMIT");

            assertThat(cluster.await(update)).isEqualTo("[[101]]");
            assertThat(cluster.await(insert)).startsWith("23505");
            cluster.moveLeases();
            assertThat(b.run("SELECT count(*) FROM crdb_internal.cluster_locks"))
                    .isEqualTo("[[0]]");
        }
    }

    /** Source: "read-committed", transaction behavior. */
    @Test
    void when_readCommittedDeletesAParent_then_writesOfOtherChildrenDoNotFailIt() {
        a.run(READ_COMMITTED, "DELETE FROM parent WHERE k = 1");
        b.run("INSERT INTO child VALUES (1, 2)");
        a.run("COMMIT");
        assertThat(b.result("INSERT INTO child VALUES (2, 1)")).startsWith("23503");
    }

    /** Source: "read-committed", Locking reads. */
    @Test
    void when_readCommittedReferencesAnUncommittedParent_then_itWaitsForTheOutcome() {
        for (String begin : List.of("BEGIN", READ_COMMITTED)) {
            for (String end : List.of("COMMIT", "ROLLBACK")) {
                a.run("DELETE FROM parent WHERE k = 9", begin, "INSERT INTO parent VALUES (9, 0)");
                b.run(
                        READ_COMMITTED,
                        "SELECT v FROM t WHERE k = 1",
                        "UPDATE t SET v = 0 WHERE k = 1");
                Supplier<String> child =
                        b.start("INSERT INTO child SELECT v, 9 FROM t WHERE k = 2");
                assertThat(child.get()).as(begin).isEqualTo(WAITING);

                a.run("SELECT pg_sleep(0.6)", end); // beyond the uncertainty interval

                assertThat(cluster.await(child))
                        .as(begin + " " + end)
                        .startsWith(end.equals("COMMIT") ? "INSERT 0 1" : "23503");
                b.run("ROLLBACK");
            }
        }
    }

    /** Source: cockroachdb/cockroach#152245. */
    @Test
    void when_readCommittedDeletesTheParentOfAnUncommittedChild_then_itWaitsAndFails() {
        b.run("BEGIN", "INSERT INTO child VALUES (1, 1)");
        a.run(READ_COMMITTED);
        Supplier<String> delete = a.start("DELETE FROM parent WHERE k = 1");
        assertThat(delete.get()).isEqualTo(WAITING);

        b.run("COMMIT");
        assertThat(cluster.await(delete)).startsWith("23503");
    }

    /** Source: "known-limitations/read-committed-limitations"; cockroachdb/cockroach#151663. */
    @Test
    void when_serializableReferencesWhatReadCommittedHasDeleted_then_onlyItsLocksPreventAnOrphan() {
        a.run(READ_COMMITTED, "DELETE FROM parent WHERE k = 1");
        assertThat(b.start("INSERT INTO child VALUES (1, 1)").get()).isEqualTo("INSERT 0 1");
        a.run("COMMIT");

        for (String kind : List.of("implicit_fk", "shared", "durable")) {
            b.run("SET enable_" + kind + "_locking_for_serializable = on");
        }
        a.run(READ_COMMITTED, "DELETE FROM parent WHERE k = 2");
        Supplier<String> locking = b.start("INSERT INTO child VALUES (2, 2)");
        assertThat(locking.get()).isEqualTo(WAITING);
        a.run("COMMIT");
        assertThat(cluster.await(locking)).startsWith("23503");
        assertThat(b.run("SELECT p FROM child WHERE p NOT IN (SELECT k FROM parent)"))
                .isEqualTo("[[1]]");
    }

    /** Source: "read-committed", transaction behavior. */
    @Test
    void when_readCommittedInsertsOverAnUncommittedDelete_then_itWaitsForTheOutcome() {
        for (String insert :
                List.of("(1, 'other')", "(2, 'ada')", "(1, 'ada') ON CONFLICT DO NOTHING")) {
            for (String end : List.of("COMMIT", "ROLLBACK")) {
                a.run("DELETE FROM u WHERE true", "INSERT INTO u VALUES (1, 'ada')");
                a.run("BEGIN", "DELETE FROM u WHERE k = 1");
                b.run(READ_COMMITTED);
                Supplier<String> second = b.start("INSERT INTO u SELECT * FROM (VALUES "
                        + insert.replace(")", ")) WHERE EXISTS (SELECT 1 FROM t)"));
                assertThat(second.get()).as(insert).isEqualTo(WAITING);

                a.run(end);
                assertThat(cluster.await(second))
                        .as(insert + end)
                        .startsWith(
                                end.equals("COMMIT")
                                        ? "INSERT 0 1"
                                        : insert.endsWith(")") ? "23505" : "INSERT 0 0");
                b.run("COMMIT");
            }
        }
    }

    /** Source: cockroachdb/cockroach#117627. */
    @Test
    void when_aRowIsLockedForUpdate_then_readsWaitOnlyIfBothAreSerializable() {
        for (String holder : List.of("BEGIN", READ_COMMITTED)) {
            for (String reader : List.of("BEGIN", READ_COMMITTED)) {
                a.run(holder, "SELECT v FROM t WHERE k = 1 FOR UPDATE");
                b.run(reader);
                Supplier<String> count = b.start("SELECT count(*) FROM t");
                assertThat(count.get())
                        .as(holder + reader)
                        .isEqualTo(
                                holder.equals("BEGIN") && reader.equals("BEGIN")
                                        ? WAITING
                                        : "[[2]]");

                a.run("COMMIT");
                assertThat(cluster.await(count)).isEqualTo("[[2]]");
                b.run("COMMIT");
            }
        }
    }

    /** Source: "select-for-update", Lock strengths. */
    @Test
    void when_serializableSkipsLockedRowsForShare_then_itTakesNoLock() {
        String share = "SELECT k FROM parent WHERE k < 3 FOR SHARE SKIP LOCKED";
        assertThat(locks("BEGIN", share)).isFalse();
        assertThat(locks(READ_COMMITTED, share)).isTrue();

        a.run("BEGIN", "SELECT v FROM parent WHERE k = 1 FOR UPDATE");
        assertThat(b.start(share).get()).isEqualTo("[[2]]");
    }

    /** Source: "column-families". */
    @Test
    void when_twoUpdateOtherFamiliesOfARow_then_neitherWaitsAndBothCount() {
        a.run(
                "CREATE TABLE f (k INT8 PRIMARY KEY, x INT8 NOT NULL, y INT8 NOT NULL, FAMILY one (k, x), FAMILY two (y))");
        for (String begin : List.of("BEGIN", READ_COMMITTED)) {
            a.run("UPSERT INTO f VALUES (1, 0, 0)", begin, "UPDATE f SET x = x + 1 WHERE k = 1");
            b.run(begin);
            assertThat(b.start("UPDATE f SET y = y + 1 WHERE k = 1").get()).isEqualTo("UPDATE 1");
            b.run("COMMIT");
            assertThat(b.start("UPDATE f SET y = y + 1 WHERE k = 1 RETURNING y").get())
                    .isEqualTo("[[2]]");
            a.run("UPDATE f SET x = x + 1 WHERE k = 1");
            assertThat(a.run("SELECT x, y FROM f")).isEqualTo("[[2, 2]]");

            Supplier<String> same = b.start("UPDATE f SET x = x + 10 WHERE k = 1");
            Supplier<String> both =
                    cluster.connect("root").start("UPDATE f SET y = y + 10 WHERE k = 1 AND x > 0");
            assertThat(List.of(same.get(), both.get())).as(begin).containsOnly(WAITING);
            a.run("COMMIT");
            assertThat(List.of(cluster.await(same), cluster.await(both))).containsOnly("UPDATE 1");
            assertThat(a.run("SELECT x, y FROM f")).isEqualTo("[[12, 12]]");
        }

        // The lock of a family is lost with the lease, and the commit notices the other writer.
        a.run("BEGIN", "UPDATE f SET x = x + 1 WHERE k = 1");
        cluster.moveLeases("f");
        b.run("UPDATE f SET x = 0 WHERE k = 1");
        assertThat(a.result("COMMIT")).startsWith("40001");
    }

    /** Source: "architecture/transaction-layer", Concurrency control. */
    @Test
    void when_aCycleRunsThroughARequestAheadInAQueue_then_theDeadlockIsFound() {
        a.run(
                "CREATE TABLE g (k INT8 PRIMARY KEY, x INT8, y INT8, FAMILY (k, x), FAMILY (y))",
                "INSERT INTO g VALUES (1, 0, 0)");
        Contenders.Session c = cluster.connect("root");
        String share = "SELECT x FROM g WHERE k = 1 FOR SHARE";
        for (List<String> compatible : List.of(
                List.of(share, share),
                List.of("UPDATE g SET x = 1 WHERE k = 1", "UPDATE g SET y = 1 WHERE k = 1"))) {
            a.run(READ_COMMITTED, compatible.getFirst());
            b.run(READ_COMMITTED, "UPDATE t SET v = 0 WHERE k = 2");
            Supplier<String> ahead = c.start("UPDATE g SET x = 2, y = 2 WHERE k = 1");
            Supplier<String> behind = b.start(compatible.getLast());
            cluster.test.runFor(2);
            assertThat(List.of(ahead.get(), behind.get())).containsOnly(WAITING);

            a.run("UPDATE t SET v = 1 WHERE k = 2", "COMMIT");

            assertThat(cluster.await(behind)).contains("40001", "ABORT_REASON_PUSHER_ABORTED");
            assertThat(cluster.await(ahead)).isEqualTo("UPDATE 1");
            b.run("ROLLBACK");
        }
    }

    /** Source: "transactions", Automatic retries. */
    @Test
    void when_aStatementKeepsLosing_then_onlyReadCommittedHasALimit() {
        a.run("BEGIN", "UPDATE t SET v = 11 WHERE k = 1");
        b.run("SET max_retries_for_read_committed = 0", READ_COMMITTED);
        Supplier<String> update = b.start("UPDATE t SET v = v + 1 WHERE v < 20");
        a.run("COMMIT");
        assertThat(cluster.await(update))
                .contains("40001", "set by max_retries_for_read_committed=0");

        // Its fixed timestamp is below the closed one at each commit.
        a.run("SET statement_timeout = '100s'");
        Supplier<String> hopeless = a.start(
                "UPSERT INTO t SELECT 1, 0 WHERE cluster_logical_timestamp() > 0 AND pg_sleep(3.5) IS NOT NULL");
        cluster.test.runFor(90);
        assertThat(hopeless.get()).isEqualTo(WAITING);
        assertThat(cluster.await(hopeless)).startsWith("57014");
    }

    /** Source: "architecture/transaction-layer", TxnWaitQueue. */
    @Test
    void when_aStatementWritesSeveralBatches_then_itHoldsTheFirstWhileItWaits() {
        int deadlocks = cluster.test.changes("txn.deadlocked").size();
        a.run("BEGIN", "UPSERT INTO t VALUES (3, 0)");
        b.run("SET statement_timeout = '2s'");
        Supplier<String> large =
                b.start("UPSERT INTO t SELECT g, 0 FROM generate_series(10003, 3, -1) AS g");
        cluster.test.runFor(0.5);

        a.run("UPSERT INTO t VALUES (10003, 0)");
        assertThat(cluster.test.changes("txn.deadlocked")).hasSizeGreaterThan(deadlocks);
        assertThat(cluster.await(large)).startsWith("57014");
    }

    /** Source: "architecture/transaction-layer", Read refreshing. */
    @Test
    void when_aRowThatItHasReadChanges_then_itFailsOnlyIfItWasPushed() {
        for (String table : List.of("t", "parent")) { // two ranges, and one
            for (boolean isPushed : List.of(false, true)) {
                a.run("BEGIN", "SELECT v FROM " + table + " WHERE k = 1");
                b.run("UPDATE " + table + " SET v = 8 WHERE k = 1");
                if (isPushed) {
                    b.run("SELECT v FROM " + table + " WHERE k = 2");
                }
                a.run("UPDATE " + table + " SET v = 7 WHERE k = 2");

                assertThat(a.result("COMMIT"))
                        .as(table)
                        .contains(isPushed ? "RETRY_SERIALIZABLE" : "COMMIT");
            }
        }
    }

    /** Source: "architecture/transaction-layer", Timestamp cache. */
    @Test
    void when_itIsPushed_then_changesAboveThePushDoNotCount() {
        for (String table : List.of("t", "parent")) {
            a.run("BEGIN", "SELECT v FROM " + table + " WHERE k = 1");
            b.run("SELECT v FROM " + table + " WHERE k = 2");
            a.run("UPDATE " + table + " SET v = 7 WHERE k = 2");
            b.run("UPDATE " + table + " SET v = 8 WHERE k = 1");

            assertThat(a.result("COMMIT")).as(table).isEqualTo("COMMIT");
        }
    }

    /** Source: "transaction-retry-error-reference", RETRY_SERIALIZABLE. */
    @Test
    void when_itShowsItsTimestamp_then_itCommitsThereOrFails() {
        String now = "cluster_logical_timestamp()::STRING";
        for (String rows : List.of("k = 1", "k < 3")) {
            a.run("UPDATE t SET v = 0 WHERE true", "BEGIN", "SELECT sum(v) FROM t");
            String explicit = a.run("SELECT " + now);
            a.run("UPDATE t SET v = 1 WHERE " + rows, "COMMIT");
            String implicit = a.run("UPDATE t SET v = 2 WHERE " + rows + " RETURNING " + now);

            assertThat(valueAt(explicit)).isEqualTo("[[1]]");
            assertThat(valueAt(implicit)).isEqualTo("[[2]]");

            a.run("BEGIN", "SELECT " + now);
            b.run("SELECT v FROM t WHERE k = 1");
            a.run("UPDATE t SET v = 3 WHERE " + rows);
            assertThat(a.result("COMMIT")).contains("40001", "RETRY_SERIALIZABLE");
        }
        a.run(READ_COMMITTED);
        assertThat(a.result("SELECT " + now)).startsWith("0A000");
    }

    private String valueAt(String rows) {
        return b.run(
                "SELECT v FROM t AS OF SYSTEM TIME " + rows.split("[\\[\\]]")[2] + " WHERE k = 1");
    }

    /** Source: "select-for-update", Lock strengths; "session-variables". */
    @Test
    void when_serializableSharesARow_then_itLocksOnlyWithItsVariables() {
        String share = "SELECT v FROM parent WHERE k = 1 FOR SHARE";
        String reference = "INSERT INTO child VALUES (1, 1)";
        assertThat(List.of(locks("BEGIN", share), locks("BEGIN", reference)))
                .containsExactly(false, false);
        assertThat(List.of(locks(READ_COMMITTED, share), locks(READ_COMMITTED, reference)))
                .containsExactly(true, true);

        a.run("SET enable_implicit_fk_locking_for_serializable = on");
        assertThat(locks("BEGIN", reference)).isFalse();

        a.run("SET enable_shared_locking_for_serializable = on");
        assertThat(List.of(locks("BEGIN", share), locks("BEGIN", reference)))
                .containsExactly(true, true);

        a.run("RESET enable_implicit_fk_locking_for_serializable");
        assertThat(List.of(locks("BEGIN", share), locks("BEGIN", reference)))
                .containsExactly(true, false);
    }

    private boolean locks(String begin, String statement) {
        a.run(begin, statement);
        Supplier<String> update = b.start("UPDATE parent SET v = v + 1 WHERE k = 1");
        boolean waits = update.get().equals(WAITING);
        a.run("ROLLBACK");
        assertThat(cluster.await(update)).isEqualTo("UPDATE 1");
        return waits;
    }
}
