package io.biplane.integration.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.Contenders;
import io.biplane.sql.ast.Isolation;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.function.Supplier;

/** READ COMMITTED, savepoints and restarts where they depend on other transactions. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IsolationLevelsTest {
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

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";

    @Test
    void read_committed_loses_no_increment() {
        b.run(BEGIN, "SELECT * FROM t");
        a.run(BEGIN, "UPDATE t SET v = v + 1");
        Supplier<String> second = b.start("UPDATE t SET v = v + 1 WHERE v > 0");
        a.run("COMMIT");
        assertThat(cluster.await(second)).isEqualTo("UPDATE 2");
        assertThat(b.run("COMMIT", "SELECT v FROM t")).isEqualTo("[[12], [22]]");
    }

    @Test
    void read_committed_never_reads_its_own_row_by_the_index_entry_of_another() {
        a.run("CREATE TABLE w (k INT8 PRIMARY KEY, i INT8, v INT8, INDEX (i))");
        for (String last : List.of("SELECT 1", "DELETE FROM w WHERE k = 1")) {
            a.run("DELETE FROM w WHERE true", BEGIN, "INSERT INTO w VALUES (1, 1, 1)", last);
            Supplier<String> insert = b.start("INSERT INTO w VALUES (1, 2, 2)");
            assertThat(a.run("SELECT * FROM w WHERE i = 2")).isEqualTo("[]");
            a.run("ROLLBACK");
            assertThat(cluster.await(insert)).isEqualTo("INSERT 0 1");
        }
    }

    @Test
    void a_blind_write_gets_its_turn_at_rows_that_are_never_free_together() {
        String lock3 = "SELECT v FROM t WHERE k = 3 FOR UPDATE";
        String lock4 = "SELECT v FROM t WHERE k = 4 FOR UPDATE";
        a.run("INSERT INTO t VALUES (3, 0), (4, 0)", "BEGIN", lock3);
        Supplier<String> write = c.start("UPSERT INTO t VALUES (3, 1), (4, 1)");
        b.run("BEGIN", lock4);
        a.run("COMMIT", "BEGIN", lock3);
        b.run("COMMIT", "BEGIN", lock4);
        a.run("COMMIT", "BEGIN");

        Supplier<String> later = a.start(lock3);
        b.run("COMMIT");

        assertThat(cluster.await(later)).isEqualTo("[[1]]");
        assertThat(cluster.await(write)).isEqualTo("INSERT 0 2");
    }

    @Test
    void read_committed_runs_as_serializable_when_it_is_disabled() {
        String setting = "CLUSTER SETTING sql.txn.read_committed_isolation.enabled";
        a.run("SET default_transaction_isolation = 'read committed'");
        assertThat(a.run("SHOW transaction_isolation")).isEqualTo("[[read committed]]");
        a.run("SET " + setting + " = false");
        cluster.test.runFor(2);
        assertThat(a.run(BEGIN, "SHOW transaction_isolation")).isEqualTo("[[serializable]]");
        b.run("RESET " + setting);
        cluster.test.runFor(2);
    }

    @Test
    void a_schema_change_shows_as_serializable_until_it_is_rolled_back() {
        String show = "SHOW transaction_isolation";
        a.run(BEGIN, "SET LOCAL autocommit_before_ddl = off", "SAVEPOINT s");
        assertThat(a.run("CREATE TABLE made (k INT PRIMARY KEY)", show))
                .isEqualTo("[[serializable]]");
        assertThat(a.run("ROLLBACK TO s", show)).isEqualTo("[[read committed]]");
        a.run("ROLLBACK");
    }

    @Test
    void a_failed_release_of_cockroach_restart_can_be_retried() {
        a.run("BEGIN", "SAVEPOINT cockroach_restart", "SELECT v FROM t WHERE k = 1");
        b.run("UPDATE t SET v = 11 WHERE k = 1", "SELECT v FROM t WHERE k = 2");
        a.run("UPDATE t SET v = v + 1 WHERE k = 2");
        assertThat(a.result("RELEASE SAVEPOINT cockroach_restart"))
                .isEqualTo(
                        "40001 restart transaction: TransactionRetryWithProtoRefreshError: TransactionRetryError: retry txn (RETRY_SERIALIZABLE)");
        assertThat(a.run("ROLLBACK TO SAVEPOINT cockroach_restart", "SELECT v FROM t"))
                .isEqualTo("[[11], [20]]");
        a.run("UPDATE t SET v = v + 1 WHERE k = 2", "RELEASE SAVEPOINT cockroach_restart");
        assertThat(b.run("SELECT v FROM t WHERE k = 2 FOR UPDATE")).isEqualTo("[[21]]");
        assertThat(a.run("COMMIT")).isEqualTo("COMMIT");
    }

    @Test
    void a_restart_keeps_the_lock_that_it_has_waited_for() {
        a.run("BEGIN", "SAVEPOINT cockroach_restart", "SELECT v FROM t WHERE k = 1");
        b.run("UPDATE t SET v = 11 WHERE k = 1");
        assertThat(a.result("UPDATE t SET v = 0 WHERE k = 1")).startsWith("40001");
        a.run("ROLLBACK TO cockroach_restart");
        assertThat(b.result("SELECT * FROM t FOR UPDATE NOWAIT")).startsWith("55P03");
        a.run("UPDATE t SET v = 0 WHERE k = 1", "COMMIT");
    }

    @Test
    void a_savepoint_survives_a_cancelled_wait() {
        a.run("BEGIN", "SELECT * FROM t WHERE k = 1 FOR UPDATE");
        b.run(
                "BEGIN",
                "UPDATE t SET v = 21 WHERE k = 2",
                "SAVEPOINT s",
                "UPDATE t SET v = 22 WHERE k = 2",
                "SET LOCAL statement_timeout = '300ms'");
        assertThat(b.result("UPDATE t SET v = 0 WHERE k IN (1, 2)")).startsWith("57014");
        b.run("ROLLBACK TO s", "COMMIT");
        a.run("COMMIT");
        assertThat(b.run("SELECT v FROM t")).isEqualTo("[[10], [21]]");
    }

    @Test
    void reads_after_a_savepoint_are_validated_although_it_was_rolled_back() {
        a.run("BEGIN", "SAVEPOINT s", "SELECT v FROM t WHERE k = 1", "ROLLBACK TO s");
        b.run("DELETE FROM t WHERE k = 1", "SELECT v FROM t WHERE k = 2");
        a.run("DELETE FROM t WHERE k = 2");
        assertThat(a.result("COMMIT")).startsWith("40001");
    }

    @ParameterizedTest
    @EnumSource(Isolation.class)
    void a_schema_change_can_be_rolled_back(Isolation level) {
        a.run(
                "SET autocommit_before_ddl = off",
                "BEGIN ISOLATION LEVEL " + level.text(),
                // READ COMMITTED allows no first schema change after a write.
                "CREATE TABLE IF NOT EXISTS first (k INT8 PRIMARY KEY)",
                "UPDATE t SET v = 11 WHERE k = 1",
                "SAVEPOINT s",
                "CREATE TABLE gone (k INT8 PRIMARY KEY)",
                "INSERT INTO gone SELECT k FROM t",
                "GRANT SELECT ON t TO public",
                "DELETE FROM t WHERE true",
                "DROP TABLE t",
                "ROLLBACK TO s",
                "UPDATE t SET v = 21 WHERE k = 2",
                "COMMIT");
        assertThat(b.run("SELECT v FROM t")).isEqualTo("[[11], [21]]");
        assertThat(b.result("SELECT * FROM gone")).startsWith("42P01");
    }

    @Test
    void a_transaction_over_its_buffer_budget_fails_and_can_go_on_from_a_savepoint() {
        a.run(
                "CREATE TABLE big (k INT8 PRIMARY KEY, s STRING)",
                "BEGIN",
                "UPSERT INTO big VALUES (0, '')",
                "SAVEPOINT s");
        // The replaced values are kept for the savepoint.
        String fill = "UPSERT INTO big SELECT i, repeat('x', 500000) FROM generate_series(1, 30) i";
        for (int i = 0; i < 8; i++) {
            a.run(fill);
        }
        assertThat(a.result(fill))
                .isEqualTo("53400 the transaction has exceeded its write buffer of 128 MiB");
        assertThat(a.run("ROLLBACK TO s", "COMMIT", "SELECT k FROM big")).isEqualTo("[[0]]");
    }
}
