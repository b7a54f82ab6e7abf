package io.biplane.sql.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.fixture.MemoryKv;
import io.biplane.sql.fixture.TestServer;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Optional;

/** What belongs to a transaction, and which tables it may use. */
class TransactionBordersTest {
    private final TestServer server = TestServer.over(MemoryKv.immediate());
    private final SqlSession session = server.session();
    private final SqlSession other = server.session();

    @BeforeEach
    void fill() {
        run(other, "CREATE TABLE t (k INT8 PRIMARY KEY, v INT8); INSERT INTO t VALUES (1, 7)");
        run(other, "CREATE TABLE u (k INT8 PRIMARY KEY, v INT8, INDEX by_v (v))");
    }

    /** The first error of statements that are sent one by one. */
    private Optional<SqlState> run(SqlSession by, String statements) {
        for (String statement : statements.split("; ")) {
            Optional<SqlError> error = server.run(by, statement).error();
            if (error.isPresent()) {
                return error.map(SqlError::state);
            }
        }
        return Optional.empty();
    }

    private Optional<SqlState> runAsOneMessage(String statements) {
        session.beginBatch(true);
        Optional<SqlState> error = run(session, statements);
        server.finish(session.endBatch());
        return error;
    }

    /** Seen to fail: no row by the index, and the row by the table. */
    @ParameterizedTest
    @ValueSource(strings = {"t", "u"})
    void an_index_that_is_younger_than_the_reads_is_not_read(String first) {
        run(session, "BEGIN; SELECT * FROM " + first);
        assertThat(run(other, "DELETE FROM t; CREATE INDEX ON t (v)")).isEmpty();
        assertThat(run(session, "SELECT k FROM t WHERE v = 7"))
                .contains(SqlState.SERIALIZATION_FAILURE);
        assertThat(run(session, "ROLLBACK; BEGIN; SELECT k FROM t WHERE v = 7; COMMIT"))
                .isEmpty();
    }

    @Test
    void nor_is_that_of_a_table_which_the_server_did_not_know_at_first() {
        SqlSession far = TestServer.over(server.store()).session();
        run(session, "SELECT * FROM u");
        run(far, "CREATE TABLE w (k INT8 PRIMARY KEY, v INT8); INSERT INTO w VALUES (1, 7)");
        run(session, "BEGIN; SELECT * FROM u");
        assertThat(run(far, "DELETE FROM w; CREATE INDEX ON w (v)")).isEmpty();
        assertThat(run(session, "SELECT k FROM w WHERE v = 7"))
                .contains(SqlState.SERIALIZATION_FAILURE);
    }

    /** Seen to fail: the other's row was lost. */
    @Test
    void what_was_read_of_a_table_is_not_written_to_its_successor() {
        run(session, "BEGIN; SELECT v FROM t WHERE k = 1");
        run(
                other,
                "DROP TABLE t; CREATE TABLE t (k INT8 PRIMARY KEY, v INT8); INSERT INTO t VALUES (1, 100)");
        assertThat(run(session, "UPSERT INTO t VALUES (1, 8); COMMIT"))
                .contains(SqlState.SERIALIZATION_FAILURE);
    }

    @Test
    void changes_of_other_tables_do_not_concern_a_transaction() {
        run(session, "BEGIN; SELECT v FROM t");
        run(other, "DROP TABLE u; CREATE TABLE w (k INT8 PRIMARY KEY)");
        assertThat(run(session, "SELECT * FROM w; UPSERT INTO t VALUES (1, 8); COMMIT"))
                .isEmpty();
    }

    /** Servers that have not heard of it would write rows that the index lacks. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE UNIQUE INDEX ON u (v, k)",
                "DROP INDEX by_v",
                "CREATE TABLE IF NOT EXISTS u (k INT8 PRIMARY KEY); CREATE INDEX ON u (v, k)"
            })
    void indexes_of_a_table_that_others_know_do_not_change_in_one_step(String change) {
        run(session, "SET autocommit_before_ddl = off");
        assertLeavesAnIndexToItsCommit(change);
    }

    private void assertLeavesAnIndexToItsCommit(String change) {
        String anyInvalid = "SELECT 1 / count(*) FROM pg_index WHERE NOT indisvalid";
        assertThat(run(session, "BEGIN; " + change + "; " + anyInvalid + "; COMMIT"))
                .isEmpty();
        assertThat(run(session, anyInvalid)).contains(SqlState.DIVISION_BY_ZERO);
    }

    @Test
    void a_table_is_a_transactions_own_until_it_commits() {
        run(session, "SET autocommit_before_ddl = off");
        assertThat(
                        run(
                                session,
                                "BEGIN; CREATE TABLE w (k INT8 PRIMARY KEY, v INT8); CREATE INDEX own ON w (v); SELECT * FROM w@own; COMMIT"))
                .isEmpty();
        assertLeavesAnIndexToItsCommit("CREATE INDEX ON w (v, k)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT 1; BEGIN READ ONLY", "SET TRANSACTION READ ONLY"})
    void a_message_can_be_made_read_only(String first) {
        assertThat(runAsOneMessage(first + "; INSERT INTO t VALUES (2, 2)"))
                .contains(SqlState.READ_ONLY_TRANSACTION);
    }

    @Test
    void what_runs_alone_may_follow_in_a_message_that_has_used_no_table() {
        String alone = "CREATE USER anna";
        assertThat(runAsOneMessage("SELECT * FROM t; " + alone)).isPresent();
        assertThat(runAsOneMessage("SET TRANSACTION READ ONLY; " + alone)).isPresent();
        assertThat(runAsOneMessage("SET application_name = 'kept'; " + alone)).isEmpty();
        assertThat(session.variable("application_name")).isEqualTo("kept");
    }

    @Test
    void what_a_message_sets_stays_although_it_fails() {
        runAsOneMessage(
                "SET application_name = 'kept'; SET LOCAL application_name = 'undone'; SELECT 1 / 0");
        assertThat(session.variable("application_name")).isEqualTo("kept");
    }

    @Test
    void begin_overrules_the_default_of_the_session_and_not_what_its_message_has_said() {
        assertThat(runAsOneMessage("SELECT 1; SET TRANSACTION READ ONLY; BEGIN READ WRITE"))
                .contains(SqlState.ACTIVE_TRANSACTION);
        run(session, "SET default_transaction_read_only = on");
        assertThat(runAsOneMessage("BEGIN READ WRITE; DELETE FROM t; COMMIT")).isEmpty();
    }
}
