package io.biplane.integration.sessions;

import static io.biplane.integration.fixture.UserSessions.answer;
import static io.biplane.integration.fixture.UserSessions.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.base.id.ClusterVersion;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.integration.fixture.UserSessions;
import io.biplane.kernel.sim.Simulation;
import io.biplane.sqlserver.connect.ConnectProtocol;
import io.biplane.testbed.client.SetUpFailed;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.VirtualClusterConfig;
import io.biplane.testbed.wire.ClusterWire;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/** What CockroachDB refuses by release, privilege or role option. */
class RefusedInProductionTest {
    private UserSessions sessions;
    private TestClient root;
    private TestClient ada;

    private void up(ClusterVersion release, String virtualCluster) {
        sessions = new UserSessions(UserSessions.config(release), virtualCluster);
        root = sessions.root;
        ada = sessions.ada;
    }

    @AfterEach
    void close() {
        if (sessions != null) {
            sessions.close();
        }
    }

    private static void refused(TestClient client, String sql, String code, String words) {
        assertThat(answer(client, sql)).as(sql).startsWith(code).contains(words);
    }

    @Test
    void a_setting_allows_several_changes_of_a_table() {
        up(TestCluster.V25_2, "main");
        String twice = "WITH a AS (DELETE FROM t WHERE k = 1) DELETE FROM t WHERE k = 2";
        run(root, "CREATE TABLE t (k INT PRIMARY KEY)", "TABLE crdb_internal.jobs");
        refused(root, twice, "0A000", "multiple mutations");
        run(root, "SET CLUSTER SETTING sql.multiple_modifications_of_table.enabled = true");
        sessions.test.runFor(3);
        assertThat(sessions.test.sql("main", twice).error()).isEmpty();
    }

    @Test
    void from_26_1_internal_tables_need_a_variable_and_show_statements_do_not() {
        up(new ClusterVersion(26, 1), "system");
        refused(root, "TABLE crdb_internal.jobs", "42501", "is restricted");
        refused(root, "SELECT 1 FROM System.public.\"eventlog\"", "42501", "is restricted");
        run(root, "SHOW JOBS", "SELECT 1 FROM [SHOW JOBS]", "TABLE crdb_internal.cluster_sessions");
        run(root, "SET allow_unsafe_internals = on", "TABLE crdb_internal.jobs");
    }

    @Test
    void backups_and_restores_of_tables_need_privileges_on_their_objects() {
        up(TestCluster.V25_2, "main");
        String backup = "BACKUP defaultdb.t INTO 's3://b/t'";
        String restore = "RESTORE defaultdb.t FROM LATEST IN 's3://b/t' WITH into_db = 'postgres'";
        run(root, "CREATE TABLE t (k INT PRIMARY KEY)", "GRANT SYSTEM BACKUP, RESTORE TO ada");
        refused(ada, backup, "42501", "BACKUP or SELECT privilege on relation t");
        refused(ada, "BACKUP DATABASE defaultdb INTO 's3://b/d'", "42501", "relation t");
        for (String uri :
                List.of("nodelocal://1/x", "s3://b?AUTH=implicit", "s3://b?AWS_ENDPOINT=h")) {
            refused(ada, "BACKUP INTO '" + uri + "'", "42501", "EXTERNALIOIMPLICITACCESS");
        }
        refused(root, "DROP USER ada", "2BP01", "system privileges");

        run(root, "GRANT BACKUP ON DATABASE defaultdb TO ada");
        run(ada, "BACKUP DATABASE defaultdb INTO 's3://b/d'");
        refused(ada, backup, "42501", "relation t");
        run(root, "GRANT BACKUP ON TABLE t TO ada", "GRANT SYSTEM EXTERNALIOIMPLICITACCESS TO ada");
        run(ada, backup, "BACKUP INTO 's3://b/i?AUTH=implicit'");
        refused(ada, restore, "42501", "RESTORE or CREATE privilege on database postgres");
        run(root, "GRANT RESTORE ON DATABASE postgres TO ada");
        run(ada, restore);

        run(root, "REVOKE BACKUP ON TABLE t FROM ada");
        refused(ada, backup + " AS OF SYSTEM TIME '-200ms'", "42501", "relation t");
    }

    @Test
    void a_table_is_restored_with_its_sequence_or_without_its_default() {
        up(TestCluster.V25_2, "main");
        String from = " FROM LATEST IN 's3://b/t' WITH into_db = ";
        run(
                root,
                "CREATE SEQUENCE q",
                "CREATE TABLE t (k INT PRIMARY KEY, n INT DEFAULT nextval('q'))",
                "INSERT INTO t VALUES (1)",
                "CREATE DATABASE whole",
                "BACKUP TABLE t, q INTO 's3://b/t'");
        refused(root, "RESTORE t" + from + "'postgres'", "XXUUU", "referenced sequence \"q\"");
        run(root, "RESTORE t" + from + "'postgres', skip_missing_sequences");
        run(root, "RESTORE t, q" + from + "'whole'");
        assertThat(answer(root, "INSERT INTO postgres.t VALUES (2) RETURNING n IS NULL"))
                .isEqualTo("[[true]]");
        assertThat(answer(root, "INSERT INTO whole.t VALUES (2) RETURNING n")).isEqualTo("[[2]]");
    }

    @Test
    void a_detached_backup_commits_and_rolls_back_with_its_transaction() {
        up(TestCluster.V25_2, "main");
        run(root, "BEGIN", "BACKUP INTO 's3://b/undone' WITH detached", "ROLLBACK");
        run(root, "BEGIN", "BACKUP INTO 's3://b/done' WITH detached", "COMMIT");
        sessions.test.runFor(15);
        assertThat(answer(root, "SELECT status FROM [SHOW JOBS] WHERE job_type = 'BACKUP'"))
                .isEqualTo("[[succeeded]]");
        run(root, "BEGIN");
        refused(root, "BACKUP INTO 's3://b/waiting'", "25001", "multi-statement");
    }

    @Test
    void a_schedule_whose_backup_fails_follows_its_policy() {
        up(TestCluster.V25_2, "main");
        run(root, "CREATE TABLE t (k INT PRIMARY KEY)");
        for (String policy : List.of("pause", "reschedule", "retry")) {
            run(
                    root,
                    "CREATE SCHEDULE '" + policy + "' FOR BACKUP TABLE t INTO 's3://b/" + policy
                            + "' RECURRING '@yearly' WITH SCHEDULE OPTIONS on_execution_failure = '"
                            + policy + "', first_run = '"
                            + answer(root, "SELECT (now() + '5s')::text").replaceAll("[\\[\\]]", "")
                            + "'");
        }
        run(root, "ALTER TABLE t RENAME TO away");
        sessions.test.runFor(10);
        run(root, "ALTER TABLE away RENAME TO t");
        sessions.test.runFor(12);
        assertThat(answer(root, "SELECT label FROM [SHOW SCHEDULES] WHERE next_run IS NULL"))
                .isEqualTo("[[pause]]");
        assertThat(answer(root, "SELECT description FROM [SHOW JOBS] WHERE job_type = 'BACKUP'"))
                .contains("s3://b/retry")
                .doesNotContain("s3://b/reschedule", "s3://b/pause");
    }

    @Test
    void role_options_act_for_their_user_and_not_for_its_members() {
        up(TestCluster.V25_2, "main");
        run(root, "ALTER ROLE staff CREATEDB", "GRANT staff TO ada");
        refused(ada, "CREATE DATABASE mine", "42501", "CREATEDB");
        refused(ada, "CREATE ROLE team", "42501", "CREATEROLE");
        run(root, "ALTER USER ada WITH CREATEDB CREATEROLE VALID UNTIL '2200-01-01'");
        run(ada, "CREATE DATABASE mine", "CREATE ROLE team", "DROP ROLE team");
        refused(ada, "CREATE USER bob PASSWORD 'x'", "42501", "CREATELOGIN");
        refused(ada, "ALTER USER ada CREATELOGIN", "42501", "CREATELOGIN");
        refused(ada, "ALTER USER root NOCREATEDB", "42501", "member of admin");
        run(root, "ALTER USER ada NOCREATEDB");
        refused(ada, "CREATE DATABASE more", "42501", "CREATEDB");
        assertThat(answer(root, "SHOW USERS"))
                .contains("CREATEROLE, VALID UNTIL=2200-01-01 00:00:00+00");
        refused(root, "CREATE ROLE boss SUPERUSER", "0A000", "SUPERUSER");
        refused(root, "CREATE ROLE boss CREATEDB NOCREATEDB", "42601", "conflicting");

        assertThat(canLogIn("a")).isTrue();
        run(root, "ALTER USER ada VALID UNTIL '2001-01-01'");
        assertThat(canLogIn("b")).isFalse();
        run(root, "ALTER USER ada VALID UNTIL NULL NOSQLLOGIN");
        assertThat(canLogIn("c")).isFalse();
        run(root, "ALTER USER ada SQLLOGIN");
        assertThat(canLogIn("d")).isTrue();
    }

    private boolean canLogIn(String client) {
        sessions.test.runFor(3);
        return sessions.test.client(client).connect("n1", "main", "ada", "secret")
                instanceof ConnectProtocol.Connected;
    }

    @Test
    void the_admin_option_lets_a_member_grant_its_role() {
        up(TestCluster.V25_2, "main");
        run(root, "GRANT staff TO ada");
        refused(ada, "GRANT staff TO ops", "42501", "admin option");
        run(root, "GRANT staff TO ada WITH ADMIN OPTION", "GRANT staff TO ada");
        run(ada, "GRANT staff TO ops");
        assertThat(answer(root, "SHOW GRANTS ON ROLE staff"))
                .isEqualTo("[[staff, ada, true], [staff, ops, false]]");
        run(root, "REVOKE ADMIN OPTION FOR staff FROM ada");
        refused(ada, "REVOKE staff FROM ops", "42501", "admin option");
        assertThat(answer(root, "SHOW GRANTS ON ROLE FOR ada")).isEqualTo("[[staff, ada, false]]");
        run(root, "GRANT admin TO ada");
        run(ada, "REVOKE staff FROM ops");
        refused(ada, "GRANT admin TO ops", "42501", "admin option");
    }

    @Test
    void a_column_of_an_enum_needs_usage_which_everyone_has_at_first() {
        up(TestCluster.V25_2, "main");
        run(root, "CREATE TYPE mood AS ENUM ('ok')");
        run(ada, "CREATE TABLE a (m mood)");
        run(root, "REVOKE USAGE ON TYPE mood FROM public");
        refused(ada, "CREATE TABLE b (m mood[])", "42501", "USAGE privilege on type mood");
        refused(ada, "ALTER TABLE a ADD n public.mood", "42501", "USAGE privilege on type mood");
        run(root, "GRANT USAGE ON TYPE mood TO ada");
        run(ada, "CREATE TABLE b (m mood)");
        assertThat(answer(
                        root,
                        "SELECT grantee FROM [SHOW GRANTS ON TYPE mood] WHERE type_name = 'mood'"))
                .isEqualTo("[[ada], [admin], [root]]");
    }

    @Test
    void backups_and_streams_reach_only_the_next_regular_release() {
        try (Simulation sim =
                Simulation.builder().seed(1).codecs(ClusterWire.CODECS).build()) {
            SimClusters clusters = SimClusters.create(
                    sim,
                    List.of(
                            ClusterConfig.of(1, TestCluster.V24_1)
                                    .with(VirtualClusterConfig.of("main", 1))
                                    .with("kv.rangefeed.enabled", "true")
                                    .named("old"),
                            ClusterConfig.of(1, TestCluster.V24_3).named("next"),
                            ClusterConfig.of(1, TestCluster.V25_1)
                                    .with(VirtualClusterConfig.of("behind", 1)
                                            .withVersion(TestCluster.V24_3))
                                    .named("far")));
            clusters.boot();
            assertThat(clusters.runUntilReady(60_000_000_000L)).isTrue();
            Statements far = new Statements(clusters.named("far"));
            String restore = "RESTORE FROM LATEST IN 's3://b/all'";
            new Statements(clusters.named("old")).must("main", "BACKUP INTO 's3://b/all'");
            new Statements(clusters.named("next"))
                    .must(
                            "system",
                            "RESTORE DATABASE postgres FROM LATEST IN 's3://b/all' WITH new_db_name = 'p'");

            failing(far, "system", restore, "older than the minimum restorable version 24.3");
            failing(far, "behind", restore, "during the upgrade from version 24.3 to 25.1");
            failing(
                    far,
                    "system",
                    "CREATE VIRTUAL CLUSTER main FROM REPLICATION OF main ON 'postgresql://root@old'",
                    "more than one release ahead");
        }
    }

    private static void failing(Statements on, String virtualCluster, String sql, String words) {
        assertThatThrownBy(() -> on.must(virtualCluster, sql))
                .isInstanceOf(SetUpFailed.class)
                .hasMessageContaining(words);
    }
}
