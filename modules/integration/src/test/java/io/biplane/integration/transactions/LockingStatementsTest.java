package io.biplane.integration.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.Contenders;
import io.biplane.sql.ast.Isolation;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Which rows statements lock, what waits for them, and when the locks are released. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LockingStatementsTest {
    private static final String SHARED_LOCKS = "SET enable_shared_locking_for_serializable = on";

    private final Contenders cluster = new Contenders();
    private Contenders.Session a;
    private Contenders.Session b;
    private Contenders.Session c;

    @BeforeEach
    void connect() {
        cluster.reset();
        a = cluster.connect("root");
        b = cluster.connect("root");
        c = cluster.connect("root");
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    /** The keys of a table that another transaction could not lock for update. */
    private String locked(String table) {
        return c.run(
                "SET default_transaction_isolation = 'read committed'",
                "SELECT k FROM " + table + " EXCEPT (SELECT k FROM " + table
                        + " FOR UPDATE SKIP LOCKED) ORDER BY 1");
    }

    private void assertUnlocked() {
        cluster.test.runFor(0.1);
        assertThat(locked("t")).isEqualTo("[]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UPDATE t SET v = v + 1 WHERE k = 1              | UPDATE 1
            UPDATE t SET v = v + 1 WHERE v < 15             | UPDATE 1
            DELETE FROM t WHERE k < 2                       | DELETE 1
            UPSERT INTO t (k) VALUES (1)                    | INSERT 0 1
            SELECT v FROM t WHERE k = 1 FOR UPDATE          | [[11]]
            SELECT v FROM t WHERE k = 1 FOR KEY SHARE       | [[11]]
            SELECT v FROM t ORDER BY v LIMIT 1 FOR UPDATE   | [[11]]
            SELECT v FROM t WHERE v = 10 FOR NO KEY UPDATE  | []
            """)
    void a_second_locker_waits_and_then_sees_the_commit(String sql, String result) {
        a.run("BEGIN", "UPDATE t SET v = 11 WHERE k = 1");
        // An earlier read of another range, which the wait must not invalidate.
        b.run(SHARED_LOCKS, "BEGIN", "SELECT * FROM t WHERE k = 3");
        Supplier<String> second = b.start(sql);
        cluster.test.runFor(1);
        assertThat(second.get()).isEqualTo(Contenders.WAITING);
        a.run("COMMIT");
        assertThat(cluster.await(second)).isEqualTo(result);
        b.run("COMMIT");
        assertUnlocked();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT * FROM t FOR SHARE                                              | [[1], [2]]
            SELECT * FROM t WHERE v = 20 FOR UPDATE                                | [[2]]
            SELECT v FROM t ORDER BY v DESC LIMIT 1 FOR UPDATE                     | [[2]]
            SELECT * FROM t WHERE k IN (1, 2) LIMIT 1 FOR UPDATE                   | [[1]]
            SELECT 1 FROM t x JOIN t y ON y.k = x.k + 1 FOR UPDATE OF y            | [[2]]
            SELECT 1 FROM t x JOIN t y ON y.k = x.k + 1 FOR UPDATE                 | [[1], [2]]
            SELECT 1 FROM t x LEFT JOIN t y ON y.k = x.k + 5 FOR UPDATE OF y       | []
            SELECT * FROM (SELECT v FROM t WHERE k = 2) s FOR UPDATE               | [[2]]
            SELECT count(*) FROM (SELECT * FROM t FOR UPDATE) s                    | [[1], [2]]
            UPDATE t SET v = 0 WHERE v = (SELECT max(v) FROM t)                    | [[2]]
            """)
    void a_statement_locks_the_rows_that_it_returns_or_changes(String sql, String keys) {
        a.run("SET distsql = always", SHARED_LOCKS, "BEGIN", sql);
        assertThat(locked("t")).isEqualTo(keys);
    }

    @Test
    void a_read_through_an_index_locks_the_row() {
        a.run(
                "CREATE TABLE indexed (k INT8 PRIMARY KEY, v INT8, n INT8, INDEX (v))",
                "INSERT INTO indexed VALUES (1, 10, 0), (2, 20, 0)",
                "BEGIN",
                "SELECT k FROM indexed WHERE v = 20 FOR UPDATE");
        assertThat(locked("indexed")).isEqualTo("[[2]]");
        Supplier<String> second = b.start("UPDATE indexed SET n = n + 1 WHERE v = 20 RETURNING n");
        assertThat(second.get()).isEqualTo(Contenders.WAITING);
        a.run("UPDATE indexed SET n = 5 WHERE k = 2", "COMMIT");
        assertThat(cluster.await(second)).isEqualTo("[[6]]");
    }

    @ParameterizedTest
    @EnumSource(Isolation.class)
    void workers_of_a_queue_take_different_jobs_and_all_commit(Isolation level) {
        a.run("INSERT INTO t VALUES (3, 5)");
        List<String> taken = new ArrayList<>();
        for (Contenders.Session worker : List.of(a, b, c)) {
            taken.add(worker.run(
                    "BEGIN ISOLATION LEVEL " + level.text(),
                    "SELECT k FROM t WHERE v > 0 ORDER BY v LIMIT 1 FOR UPDATE SKIP LOCKED"));
        }
        assertThat(taken).containsExactly("[[3]]", "[[1]]", "[[2]]");
        a.run("UPDATE t SET v = 0 WHERE k = 3", "COMMIT");
        b.run("DELETE FROM t WHERE k = 1", "COMMIT");
        c.run("UPDATE t SET v = 0 WHERE k = 2", "COMMIT");
        assertThat(a.run("SELECT * FROM t")).isEqualTo("[[2, 0], [3, 0]]");
    }

    @Test
    void shared_locks_admit_each_other_and_no_writer() {
        a.run(SHARED_LOCKS, "BEGIN", "SELECT * FROM t WHERE k = 1 FOR SHARE");
        b.run(SHARED_LOCKS, "BEGIN", "SELECT * FROM t WHERE k = 1 FOR SHARE NOWAIT");
        assertThat(c.start("DELETE FROM t WHERE k = 1").get()).isEqualTo(Contenders.WAITING);
    }

    @Test
    void lock_timeout_and_nowait_give_55P03() {
        a.run("BEGIN", "SELECT * FROM t WHERE k = 1 FOR UPDATE");
        assertThat(b.result("SELECT * FROM t FOR UPDATE NOWAIT"))
                .startsWith("55P03 could not obtain lock");
        b.run("SET lock_timeout = '300ms'");
        assertThat(b.result("UPSERT INTO t VALUES (1, 0)"))
                .startsWith("55P03 canceling statement due to lock timeout");
        b.run("SET CLUSTER SETTING sql.defaults.lock_timeout = '300ms'");
        cluster.test.runFor(2);
        assertThat(cluster.connect("root").result("DELETE FROM t WHERE k = 1")).startsWith("55P03");
        b.run("RESET CLUSTER SETTING sql.defaults.lock_timeout");
        cluster.test.runFor(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "BEGIN PRIORITY HIGH",
                "BEGIN; SET TRANSACTION PRIORITY HIGH",
                "SET default_transaction_priority = high"
            })
    void a_higher_priority_aborts_the_holder(String begin) {
        a.run("BEGIN", "SAVEPOINT s", "UPDATE t SET v = 11 WHERE k = 1");
        b.run(begin.split("; "));
        assertThat(b.run("SHOW TRANSACTION PRIORITY")).isEqualTo("[[high]]");
        b.run("UPDATE t SET v = v + 2 WHERE k = 1", "COMMIT");
        assertThat(a.result("COMMIT")).startsWith("40001");
        assertThat(c.run("SELECT v FROM t WHERE k = 1")).isEqualTo("[[12]]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "COMMIT",
                "ROLLBACK",
                "SELECT 1 / (v - 10) FROM t",
                "SAVEPOINT s; SELECT nothing; COMMIT",
                "SAVEPOINT s; SELECT nothing; ROLLBACK"
            })
    void the_end_of_a_transaction_releases_its_locks(String end) {
        a.run("BEGIN", "SELECT * FROM t FOR UPDATE");
        Stream.of(end.split("; ")).forEach(a::result);
        assertUnlocked();
    }

    @Test
    void a_statement_of_its_own_releases_its_locks_when_it_fails_or_is_cancelled() {
        assertThat(a.result("UPDATE t SET v = 1 // (v - 20)")).startsWith("22012");
        assertUnlocked();
        b.run("BEGIN", "SELECT * FROM t WHERE k = 2 FOR UPDATE");
        Supplier<String> waiting = a.start("UPDATE t SET v = 0");
        assertThat(locked("t")).isEqualTo("[[1], [2]]");
        a.client.cancel();
        assertThat(cluster.await(waiting)).startsWith("57014");
        b.run("COMMIT");
        assertUnlocked();
    }

    @Test
    void a_session_that_closes_releases_its_locks_also_while_it_waits() {
        b.run("BEGIN", "SAVEPOINT s", "SELECT * FROM t WHERE k = 2 FOR UPDATE");
        b.result("SELECT nothing");
        assertThat(a.start("UPDATE t SET v = 0").get()).isEqualTo(Contenders.WAITING);
        a.client.close();
        cluster.test.runFor(0.1);
        assertThat(locked("t")).isEqualTo("[[2]]");
        b.client.close();
        assertUnlocked();
    }

    @Test
    void cluster_locks_lists_holder_and_waiter() {
        a.run("BEGIN", "UPDATE t SET v = 0 WHERE k = 2");
        b.start("SELECT * FROM t WHERE k = 2 FOR SHARE");
        assertThat(c.run(
                        "SELECT database_name, table_name, index_name, lock_key_pretty LIKE '%/1/2', lock_strength, granted, contended, duration > '0s'"
                                + " FROM crdb_internal.cluster_locks ORDER BY granted DESC"))
                .isEqualTo(
                        "[[defaultdb, t, t_pkey, true, Exclusive, true, true, true], [defaultdb, t, t_pkey, true, Shared, false, true, true]]");
    }

    @Test
    void locking_needs_the_update_privilege_and_a_transaction_that_may_write() {
        a.run("CREATE USER reader PASSWORD 'secret'", "GRANT SELECT ON t TO reader");
        Contenders.Session reader = cluster.connect("reader");
        assertThat(reader.result("SELECT * FROM t FOR SHARE"))
                .startsWith("42501")
                .contains("UPDATE");
        assertThat(reader.result("SELECT * FROM crdb_internal.cluster_locks"))
                .startsWith("42501")
                .contains("VIEWACTIVITY");
        a.run("GRANT UPDATE ON t TO reader");
        reader.run("SELECT * FROM t FOR SHARE");
        assertThat(a.result("SELECT * FROM t AS OF SYSTEM TIME '-1ms' FOR UPDATE"))
                .startsWith("25006");
        a.run("BEGIN READ ONLY");
        assertThat(a.result("SELECT * FROM t FOR SHARE"))
                .isEqualTo("25006 cannot execute SELECT FOR SHARE in a read-only transaction");
    }
}
