package io.biplane.integration.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.ClusterVersion;
import io.biplane.integration.fixture.MessageLine;
import io.biplane.integration.fixture.PortClient;
import io.biplane.integration.fixture.PostgresMessages;
import io.biplane.integration.fixture.TestCluster;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;

/** What a session does around its transactions. Each test names its page of CockroachDB's docs. */
class TransactionRulesTest {
    private static final String SLOW_INCREMENT =
            "SELECT v FROM t WHERE k = 1; SELECT pg_sleep(1); UPDATE t SET v = v + 1 WHERE k = 1";

    private static TestCluster test;
    private static PortClient outside;
    private PortClient.Connection connection;
    private int heardCount;

    @BeforeAll
    static void start() {
        test = TestCluster.up(TestCluster.standard(TestCluster.V25_2));
        outside = PortClient.create(test.sim, "outside");
        test.rows("main", "CREATE TABLE t (k INT8 PRIMARY KEY, v INT8)");
    }

    @AfterAll
    static void stop() {
        test.close();
    }

    @BeforeEach
    void connect() {
        test.rows("main", "DELETE FROM t WHERE k > 2");
        test.rows("main", "UPSERT INTO t VALUES (1, 10), (2, 20)");
        connection = outside.connect("n1");
        say("Startup user=root database=defaultdb");
    }

    @AfterEach
    void hangUp() {
        connection.hangUp();
    }

    private void send(String... messages) {
        connection.send(PostgresMessages.all(
                Arrays.stream(messages).map(MessageLine::bytes).toArray(byte[][]::new)));
    }

    private List<String> hear(double seconds) {
        test.runFor(seconds);
        byte[] all = connection.heard.toByteArray();
        List<String> lines =
                PostgresMessages.lines(Arrays.copyOfRange(all, heardCount, all.length));
        heardCount = all.length;
        return lines;
    }

    private List<String> say(String... messages) {
        send(messages);
        return hear(0.3);
    }

    /** Sends a batch, and changes row 1 while it sleeps. */
    private List<String> sayAmidAnUpdate(String... messages) {
        send(messages);
        test.runFor(0.3);
        test.rows("main", "UPDATE t SET v = 100 WHERE k = 1");
        return hear(2.5);
    }

    private static List<String> errors(List<String> lines) {
        return lines.stream().filter(line -> line.startsWith("ErrorResponse")).toList();
    }

    private static String value() {
        return test.rows("main", "SELECT v FROM t WHERE k = 1").toString();
    }

    /** "transactions", batched statements. */
    @Test
    void a_transaction_in_one_query_runs_again_and_shows_only_its_last_attempt() {
        List<String> heard = sayAmidAnUpdate("Query BEGIN; " + SLOW_INCREMENT + "; COMMIT");

        assertThat(errors(heard)).isEmpty();
        assertThat(heard)
                .containsOnlyOnce("CommandComplete BEGIN", "DataRow '100'")
                .doesNotContain("DataRow '10'")
                .endsWith("CommandComplete COMMIT", "ReadyForQuery I");
        assertThat(value()).contains("101");
    }

    /** "transactions", batched statements. */
    @Test
    void so_does_one_between_two_syncs() {
        List<String> heard = sayAmidAnUpdate(
                "Parse read - SELECT v FROM t WHERE k = 1",
                "Bind - read",
                "Execute - 0",
                "Parse - - SELECT pg_sleep(1)",
                "Bind - -",
                "Execute - 0",
                "Parse write - UPDATE t SET v = v + 1 WHERE k = 1",
                "Bind - write",
                "Execute - 0",
                "Sync");

        assertThat(errors(heard)).isEmpty();
        assertThat(heard).containsOnlyOnce("DataRow '100'").doesNotContain("DataRow '10'");
        assertThat(heard).filteredOn("ParseComplete"::equals).hasSize(3);
        assertThat(heard).endsWith("BindComplete", "CommandComplete UPDATE 1", "ReadyForQuery I");
        assertThat(value()).contains("101");
    }

    /** "transactions", batched statements. */
    @Test
    void what_an_earlier_transaction_of_the_batch_has_committed_is_not_repeated() {
        List<String> heard = sayAmidAnUpdate(
                "Query BEGIN; INSERT INTO t VALUES (3, 30); COMMIT; " + SLOW_INCREMENT);

        assertThat(errors(heard)).isEmpty();
        assertThat(heard).containsOnlyOnce("CommandComplete INSERT 0 1", "DataRow '100'");
    }

    /** "transactions", automatic retries. */
    @Test
    void a_conflict_reaches_the_client_once_results_are_sent() {
        assertThat(errors(sayAmidAnUpdate("Query SELECT repeat('x', 530000); " + SLOW_INCREMENT)))
                .singleElement()
                .asString()
                .contains("C=40001");
        say("Query UPDATE t SET v = 10 WHERE k = 1", "Query BEGIN");
        assertThat(errors(sayAmidAnUpdate("Query " + SLOW_INCREMENT + "; COMMIT")))
                .singleElement()
                .asString()
                .contains("C=40001");
        assertThat(value()).contains("100");
    }

    /** The release notes of 24.1.1, on the buffer of results. */
    @Test
    void a_batch_runs_again_while_its_results_fit_the_buffer() {
        String batch = "Query SELECT repeat('x', 100000); " + SLOW_INCREMENT;
        assertThat(errors(sayAmidAnUpdate(batch))).isEmpty();
        assertThat(errors(say("Query SET results_buffer_size = 1")))
                .singleElement()
                .asString()
                .contains("C=55P02");

        test.rows("main", "SET CLUSTER SETTING sql.defaults.results_buffer.size = '16KiB'");
        test.runFor(2);
        hangUp();
        heardCount = 0;
        connect();
        assertThat(errors(sayAmidAnUpdate(batch))).singleElement().asString().contains("C=40001");
        test.rows("main", "RESET CLUSTER SETTING sql.defaults.results_buffer.size");
        test.runFor(2);
    }

    /** "set-vars", known limitations. */
    @Test
    void a_rollback_undoes_only_set_local() {
        say(
                "Query BEGIN",
                "Query SET lock_timeout = 7",
                "Query SET LOCAL statement_timeout = 8000",
                "Query SAVEPOINT s",
                "Query SET application_name = kept",
                "Query SET LOCAL statement_timeout = 9000",
                "Query ROLLBACK TO s");
        assertThat(say(
                        "Query SHOW statement_timeout",
                        "Query ROLLBACK",
                        "Query SHOW statement_timeout",
                        "Query SHOW lock_timeout",
                        "Query SHOW application_name"))
                .containsSubsequence(
                        "DataRow '8000'", "DataRow '0'", "DataRow '7'", "DataRow 'kept'");
    }

    /** "session-variables", autocommit_before_ddl. */
    @Test
    void without_autocommit_a_commit_needs_a_transaction() {
        assertThat(errors(say("Query COMMIT", "Query SET autocommit_before_ddl = off")))
                .isEmpty();
        assertThat(errors(say("Query COMMIT", "Query ROLLBACK")))
                .hasSize(2)
                .allMatch(error -> error.contains("C=25P01"));
    }

    /** "online-schema-changes", automatic commit. */
    @Test
    void any_ddl_commits_the_transaction_first() {
        say("Query BEGIN", "Query SAVEPOINT s", "Query INSERT INTO t VALUES (3, 30)");
        say("Query CREATE SEQUENCE made");
        hear(1);

        assertThat(errors(say("Query RELEASE SAVEPOINT s", "Query ROLLBACK"))).isEmpty();
        assertThat(say("Query SELECT count(*) + nextval('made') FROM t")).contains("DataRow '4'");
    }

    /** "online-schema-changes", automatic commit. */
    @Test
    void without_autocommit_ddl_rolls_back() {
        say("Query SET autocommit_before_ddl = off", "Query BEGIN", "Query CREATE SEQUENCE undone");
        say("Query ROLLBACK");

        assertThat(errors(say("Query SELECT nextval('undone')")))
                .singleElement()
                .asString()
                .contains("C=42P01");
    }

    /** The release notes of 25.1. */
    @Test
    void older_releases_do_not_autocommit_by_default() {
        try (TestCluster old = TestCluster.up(TestCluster.standard(new ClusterVersion(24, 3)))) {
            assertThat(old.rows("main", "SHOW autocommit_before_ddl").toString())
                    .contains("off");
        }
    }

    /** "postgresql-compatibility", multiple active portals. */
    @Test
    void a_suspended_portal_excludes_other_statements_unless_they_are_enabled() {
        String[] suspend = {
            "Query BEGIN", "Parse - - SELECT k FROM t", "Bind open -", "Execute open 1", "Sync"
        };
        assertThat(say(suspend)).contains("PortalSuspended");
        assertThat(errors(say("Query SELECT 1"))).singleElement().asString().contains("C=0A000");
        say("Query ROLLBACK");

        say(suspend);
        assertThat(errors(say("Query COMMIT", "Query SET multiple_active_portals_enabled = true")))
                .isEmpty();
        say(suspend);
        assertThat(say("Query SELECT 7", "Execute open 1", "Sync"))
                .contains("DataRow '7'", "DataRow '2'");

        say("Query COMMIT");
        suspend[1] = "Parse - - SELECT k, (SELECT max(v) FROM t) FROM t";
        say(suspend);
        assertThat(errors(say("Query SELECT 1"))).singleElement().asString().contains("C=0A000");
    }

    /** "session-variables", transaction_timeout. */
    @Test
    void a_transaction_that_runs_too_long_is_aborted() {
        say("Query SET transaction_timeout = '1s'", "Query BEGIN");
        send("Query SELECT pg_sleep(5)");
        assertThat(errors(hear(1)))
                .singleElement()
                .asString()
                .contains("C=57014", "transaction timeout");

        say("Query ROLLBACK", "Query BEGIN", "Query UPDATE t SET v = 0 WHERE k = 1");
        assertThat(hear(1)).isEmpty();
        assertThat(say("Query COMMIT"))
                .anyMatch(line -> line.contains("C=57014"))
                .endsWith("ReadyForQuery I");
        assertThat(value()).contains("10");
    }

    /** "follower-reads", exact staleness reads. */
    @Test
    void follower_reads_can_be_the_default() {
        hear(6);
        test.rows("main", "UPDATE t SET v = 100 WHERE k = 1");
        say("Query SET default_transaction_use_follower_reads = on");

        assertThat(say("Query SELECT v FROM t WHERE k = 1")).contains("DataRow '10'");
        assertThat(say("Query BEGIN", "Query SELECT v FROM t WHERE k = 1", "Query COMMIT"))
                .contains("DataRow '10'");
        assertThat(errors(say("Query DELETE FROM t WHERE k = 2")))
                .singleElement()
                .asString()
                .contains("C=25006");
    }
}
