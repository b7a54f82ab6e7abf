package io.biplane.integration.sessions;

import static io.biplane.integration.fixture.UserSessions.answer;
import static io.biplane.integration.fixture.UserSessions.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.integration.fixture.UserSessions;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/** Owners and grants through SQL. Root's statements run on another node than the user's. */
class ObjectPrivilegesTest {
    /** The privileges on {@code t} that a statement needs: each of them, and no other. */
    private static final String CASES = """
            SELECT                 | SELECT * FROM t WHERE k = 1
            SELECT                 | SELECT (SELECT max(v) FROM t) FROM mine
            SELECT                 | WITH w AS (SELECT k FROM t) SELECT * FROM mine WHERE k IN (SELECT k FROM w)
            SELECT                 | INSERT INTO mine SELECT k FROM t WHERE false
            SELECT                 | DELETE FROM mine WHERE EXISTS (SELECT 1 FROM t)
            SELECT                 | EXPLAIN SELECT * FROM t
            SELECT                 | SELECT * FROM t AS OF SYSTEM TIME '-1ms'
            SELECT                 | SHOW EXPERIMENTAL_FINGERPRINTS FROM TABLE t
            INSERT                 | INSERT INTO t VALUES (2, 0)
            INSERT, SELECT         | INSERT INTO t VALUES (3, 0) RETURNING v
            INSERT, SELECT         | INSERT INTO t SELECT k + 10, v FROM t
            INSERT, SELECT         | INSERT INTO t VALUES (3, 0) ON CONFLICT DO NOTHING
            INSERT, SELECT, UPDATE | UPSERT INTO t VALUES (3, 1)
            UPDATE, SELECT         | UPDATE t SET v = 2
            DELETE, SELECT         | DELETE FROM t
            CREATE                 | CREATE INDEX i ON t (v)
            CREATE                 | DROP INDEX i
            INSERT                 | ALTER TABLE t SPLIT AT VALUES (5)
            INSERT                 | ALTER TABLE t SCATTER
            ZONECONFIG             | SHOW RANGES FROM TABLE t
            DROP                   | DROP TABLE t
            """;

    private final UserSessions sessions =
            new UserSessions(UserSessions.config(TestCluster.V25_4), "main");
    private final TestClient root = sessions.root;
    private final TestClient ada = sessions.ada;

    ObjectPrivilegesTest() {
        run(root, "CREATE TABLE t (k INT8 PRIMARY KEY, v INT8)", "INSERT INTO t VALUES (1, 7)");
    }

    @AfterEach
    void close() {
        sessions.close();
    }

    private static String lacks(String privilege, String object) {
        return "42501 user ada does not have " + privilege + " privilege on " + object;
    }

    @Test
    void when_onePrivilegeIsMissing_then_theStatementIsRefusedAndNamesIt() {
        run(ada, "CREATE TABLE mine (k INT8 PRIMARY KEY)");
        CASES.lines().map(line -> line.split(" +\\| ")).forEach(row -> {
            for (String missing : row[0].split(", ")) {
                run(root, "GRANT ALL ON t TO ada", "REVOKE " + missing + " ON t FROM ada");
                assertThat(answer(ada, row[1])).as(row[1]).isEqualTo(lacks(missing, "relation t"));
            }
            run(root, "REVOKE ALL ON t FROM ada", "GRANT " + row[0] + " ON t TO ada");
            run(ada, row[1]);
        });
    }

    @Test
    void when_aPrivilegeOrRoleIsRevoked_then_cachedPlansAndOpenTransactionsAreRefusedAtOnce() {
        run(root, "GRANT SELECT ON t TO ops", "GRANT ops TO staff", "GRANT staff TO ada");
        run(ada, "PREPARE p AS SELECT v FROM t WHERE k = $1");
        List<String> uses = List.of(
                "EXECUTE p (1)",
                "SELECT v FROM t WHERE k = 1",
                "SELECT v FROM t AS OF SYSTEM TIME '-1ms'");
        String[][] steps = {
            {
                "REVOKE SELECT ON t FROM ops",
                "GRANT SELECT ON t TO ops",
                lacks("SELECT", "relation t")
            },
            {"REVOKE ops FROM staff", "GRANT ops TO staff", lacks("SELECT", "relation t")},
            {
                "REVOKE USAGE ON SCHEMA public FROM public",
                "GRANT USAGE ON SCHEMA public TO ops",
                lacks("USAGE", "schema public")
            },
            {"DROP ROLE staff", "GRANT admin TO ada", lacks("USAGE", "schema public")},
            {"REVOKE admin FROM ada", "GRANT ops TO ada", lacks("USAGE", "schema public")}
        };
        for (String[] step : steps) {
            // The server confirms the session, which then reads nothing before a statement.
            sessions.test.runFor(2);
            uses.forEach(use -> assertThat(answer(ada, use)).as(use).contains("7"));
            run(ada, "BEGIN", uses.get(0));
            if (step[0].contains(" ON t ")) {
                // A table's privileges change by a schema change, which waits for the transaction.
                run(ada, "ROLLBACK", "BEGIN");
            }
            run(root, step[0]);
            assertThat(answer(ada, uses.get(0))).as(step[0]).isEqualTo(step[2]);
            run(ada, "ROLLBACK");
            uses.forEach(use -> assertThat(answer(ada, use)).as(step[0]).isEqualTo(step[2]));
            run(root, step[1]);
        }
    }

    @Test
    void when_aTransactionHasAnOlderCatalog_then_itGoesByTheLatestGrants() {
        String fingerprints = "SHOW EXPERIMENTAL_FINGERPRINTS FROM TABLE t";
        String[][] cases = {
            {"BEGIN AS OF SYSTEM TIME '-1s'", fingerprints, "SELECT"},
            {"BEGIN AS OF SYSTEM TIME '-1s'", "SHOW RANGES FROM TABLE t", "ZONECONFIG"},
            {"RESET ALL", "SELECT * FROM [" + fingerprints + "] AS OF SYSTEM TIME '-1s'", "SELECT"},
            {"BEGIN; CREATE TABLE mine (k INT8 PRIMARY KEY)", "SELECT v FROM t", "SELECT"}
        };
        for (String[] row : cases) {
            run(root, "GRANT ALL ON t TO ada");
            sessions.test.runFor(2);
            run(ada, row[0].split("; "));
            run(ada, row[1]);
            run(root, "REVOKE ALL ON t FROM ada");
            assertThat(answer(ada, row[1])).as(row[1]).isEqualTo(lacks(row[2], "relation t"));
            run(ada, "ROLLBACK");
        }
    }

    @Test
    void when_aDatabaseIsDropped_then_itsPastIsClosedToThoseWithoutUsage() {
        run(
                root,
                "CREATE DATABASE d",
                "CREATE TABLE d.u (k INT8 PRIMARY KEY)",
                "GRANT SELECT ON d.u TO ada",
                "REVOKE USAGE ON SCHEMA d.public FROM public");
        sessions.test.runFor(10);
        run(root, "DROP DATABASE d CASCADE");
        assertThat(answer(ada, "SELECT k FROM d.u AS OF SYSTEM TIME '-5s'"))
                .isEqualTo(lacks("USAGE", "schema public"));
    }

    @Test
    void when_aUserOwnsATable_then_itGrantsAndCannotBeDroppedUntilItHasNothing() {
        TestClient bob = sessions.newUser("bob", "n3");
        run(ada, "CREATE TABLE mine (k INT8 PRIMARY KEY)", "GRANT SELECT ON mine TO bob");
        assertThat(answer(bob, "GRANT SELECT ON mine TO ops"))
                .contains("missing WITH GRANT OPTION");
        assertThat(answer(bob, "ALTER TABLE mine OWNER TO bob"))
                .isEqualTo("42501 must be owner of table mine");
        assertThat(answer(ada, "ALTER TABLE mine OWNER TO bob"))
                .isEqualTo("42501 must be member of role \"bob\"");
        assertThat(
                        answer(
                                bob,
                                "SELECT has_table_privilege('mine', 'insert, select'), has_table_privilege('mine', 'DELETE'),"
                                        + " has_table_privilege('ada', 'mine', 'DROP WITH GRANT OPTION'), has_database_privilege('defaultdb', 'DROP'),"
                                        + " has_schema_privilege('public', 'CREATE'), tableowner FROM pg_tables WHERE tablename = 'mine'"))
                .isEqualTo("[[true, false, true, false, true, ada]]");

        assertThat(root.execute("DROP USER ada").error().orElseThrow().detail())
                .isEqualTo("owner of table defaultdb.public.mine");
        assertThat(answer(root, "DROP USER bob")).startsWith("2BP01");
        run(
                root,
                "REASSIGN OWNED BY ada TO ops",
                "REVOKE ALL ON ALL TABLES IN SCHEMA public FROM bob",
                "DROP USER bob");
        assertThat(answer(ada, "SELECT * FROM mine")).isEqualTo(lacks("SELECT", "relation mine"));
        run(root, "DROP USER ada");
    }

    @Test
    void when_defaultPrivilegesAreSet_then_laterTablesOfThatCreatorHaveThem() {
        run(
                root,
                "ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO ada",
                "ALTER DEFAULT PRIVILEGES FOR ALL ROLES IN SCHEMA public GRANT INSERT ON TABLES TO public",
                "CREATE TABLE later (k INT8 PRIMARY KEY)");
        run(
                ada,
                "INSERT INTO later VALUES (1) RETURNING k",
                "CREATE TABLE mine (k INT8 PRIMARY KEY)");
        assertThat(answer(ada, "SELECT * FROM t")).isEqualTo(lacks("SELECT", "relation t"));
        assertThat(answer(root, "SHOW GRANTS ON mine FOR ops"))
                .isEqualTo("[[defaultdb, public, mine, public, INSERT, false]]");
        assertThat(answer(root, "SHOW DEFAULT PRIVILEGES"))
                .isEqualTo(
                        "[[root, false, tables, root, ALL, true], [root, false, tables, ada, SELECT, false]]");
        assertThat(answer(ada, "ALTER DEFAULT PRIVILEGES FOR ROLE root GRANT ALL ON TABLES TO ada"))
                .startsWith("42501");
        run(
                root,
                "ALTER DEFAULT PRIVILEGES REVOKE ALL ON TABLES FROM ada",
                "CREATE TABLE last (k INT8 PRIMARY KEY)");
        assertThat(answer(ada, "SELECT * FROM last")).isEqualTo(lacks("SELECT", "relation last"));
    }

    @Test
    void when_aDatabaseIsClosedToPublic_then_othersNeitherListNorUseIt() {
        run(root, "CREATE DATABASE shop", "CREATE TABLE shop.orders (k INT8 PRIMARY KEY)");
        assertThat(answer(ada, "SHOW TABLES FROM shop")).contains("orders");
        run(
                root,
                "REVOKE CONNECT ON DATABASE shop FROM public",
                "REVOKE CREATE ON SCHEMA shop.public FROM public");
        assertThat(answer(ada, "SHOW DATABASES"))
                .contains("defaultdb")
                .doesNotContain("shop", "system");
        assertThat(answer(ada, "SHOW TABLES FROM shop")).isEqualTo("[]");
        assertThat(answer(ada, "CREATE TABLE shop.mine (k INT8)"))
                .isEqualTo(lacks("CREATE", "schema public"));
        assertThat(answer(ada, "DROP DATABASE shop")).isEqualTo(lacks("DROP", "database shop"));
        run(root, "ALTER DATABASE shop OWNER TO ada");
        assertThat(answer(ada, "DROP DATABASE shop")).isEqualTo(lacks("DROP", "relation orders"));
        run(root, "ALTER SCHEMA shop.public OWNER TO ada");
        run(
                ada,
                "ALTER DATABASE shop CONFIGURE ZONE USING gc.ttlseconds = 600",
                "DROP DATABASE shop");
    }

    @Test
    void when_aBackupIsRestored_then_onlyAWholeClusterKeepsOwnersAndGrants() {
        run(
                ada,
                "CREATE TABLE mine (k INT8 PRIMARY KEY)",
                "ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO ops");
        run(
                root,
                "GRANT SELECT ON t TO staff WITH GRANT OPTION",
                "REVOKE CREATE ON SCHEMA public FROM public",
                "GRANT SYSTEM RESTORE TO ada",
                "GRANT SYSTEM VIEWJOB TO public",
                "BACKUP INTO 's3://bucket/all'");
        sessions.test.rows(
                "system",
                "RESTORE VIRTUAL CLUSTER main FROM LATEST IN 's3://bucket/all' WITH virtual_cluster_name = 'copy'");
        sessions.test.rows("system", "ALTER VIRTUAL CLUSTER copy START SERVICE SHARED");
        sessions.test.runFor(3);
        for (String show : List.of(
                "SHOW GRANTS", "SHOW SYSTEM GRANTS", "SHOW DEFAULT PRIVILEGES FOR ROLE ada")) {
            assertThat(sessions.test.rows("copy", show).toString())
                    .isEqualTo(answer(root, show))
                    .contains("ada");
        }

        run(
                ada,
                "RESTORE DATABASE defaultdb FROM LATEST IN 's3://bucket/all' WITH new_db_name = 'part'");
        assertThat(answer(ada, "SHOW GRANTS ON part.t"))
                .contains("ada, ALL, true")
                .doesNotContain("staff");
    }
}
