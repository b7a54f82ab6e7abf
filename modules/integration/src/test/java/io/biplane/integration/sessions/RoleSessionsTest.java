package io.biplane.integration.sessions;

import static io.biplane.integration.fixture.UserSessions.answer;
import static io.biplane.integration.fixture.UserSessions.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.integration.fixture.UserSessions;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** SET ROLE, and the defaults that ALTER ROLE … SET gives to later sessions. */
class RoleSessionsTest {
    private final UserSessions sessions =
            new UserSessions(UserSessions.config(TestCluster.V25_4), "main");

    @AfterEach
    void close() {
        sessions.close();
    }

    private static String value(TestClient client, String sql) {
        var result = client.execute(sql);
        assertThat(result.error()).as(sql).isEmpty();
        return result.rows().getFirst().value(0).toString();
    }

    private TestClient logIn(String client, String node, String user) {
        TestClient opened = sessions.test.client(client);
        opened.connect(node, "main", user, "secret");
        return opened;
    }

    @Test
    void when_aRoleIsSet_then_itsPrivilegesCountUntilItIsReset() {
        TestClient root = sessions.root;
        sessions.root(
                "CREATE TABLE t (k INT8 PRIMARY KEY)",
                "GRANT SELECT ON t TO ops",
                "GRANT ops TO staff",
                "GRANT staff TO ada",
                "SET ROLE staff",
                "CREATE TABLE owned (k INT8)",
                "TABLE t");
        assertThat(value(
                        root,
                        "SELECT current_user || session_user || current_setting('is_superuser')"))
                .isEqualTo("staffrootoff");
        assertThat(value(root, "SELECT tableowner FROM pg_tables WHERE tablename = 'owned'"))
                .isEqualTo("staff");
        assertThat(answer(root, "DELETE FROM t")).startsWith("42501");
        assertThat(answer(root, "CREATE USER bob")).startsWith("42501");

        TestClient other = sessions.test.client("other");
        other.connect("n3", "main");
        run(other, "REVOKE ops FROM staff");
        assertThat(answer(root, "TABLE t")).startsWith("42501");

        sessions.root(
                "RESET ROLE",
                "CREATE USER bob",
                "BEGIN",
                "SET LOCAL ROLE ops",
                "COMMIT",
                "DELETE FROM t",
                "SET ROLE ops",
                "DISCARD ALL");
        assertThat(value(root, "SELECT current_user || current_setting('is_superuser')"))
                .isEqualTo("rooton");
        assertThat(value(root, "SELECT cardinality(replicas) FROM [SHOW RANGES FROM TABLE t]"))
                .isEqualTo("3");

        run(sessions.ada, "SET ROLE staff");
        assertThat(answer(sessions.ada, "SET ROLE admin")).startsWith("42501");
        assertThat(answer(sessions.ada, "SET ROLE nobody")).startsWith("42704");
        sessions.root("GRANT admin TO ada");
        assertThat(answer(sessions.ada, "SET ROLE root")).startsWith("42501");
    }

    @Test
    void when_defaultsAreStored_then_laterSessionsOnAnyNodeBeginWithTheMostSpecific() {
        String shown =
                "SELECT current_setting('application_name') || ',' || current_setting('search_path') || ',' || current_setting('lock_timeout')";
        sessions.root(
                "ALTER ROLE ada IN DATABASE defaultdb SET application_name = 'own: db'",
                "ALTER ROLE ada SET application_name = 'own'",
                "ALTER ROLE ada SET search_path = own",
                "ALTER DATABASE defaultdb SET search_path = db",
                "ALTER ROLE ALL SET search_path = every",
                "ALTER ROLE ALL SET application_name = 'every'",
                "ALTER DATABASE postgres SET lock_timeout = '1s'");

        TestClient ada = logIn("again", "n2", "ada");
        assertThat(value(ada, shown)).isEqualTo("own: db,own,0");
        run(ada, "SET application_name = 'changed'", "RESET ALL");
        assertThat(value(ada, shown)).isEqualTo("own: db,own,0");
        assertThat(value(sessions.newUser("bob", "n3"), shown)).isEqualTo("every,db,0");
        assertThat(value(sessions.ada, shown)).doesNotContain("own");

        sessions.root(
                "ALTER ROLE ada IN DATABASE defaultdb RESET ALL",
                "ALTER ROLE ada RESET search_path");
        assertThat(value(logIn("third", "n2", "ada"), shown)).isEqualTo("own,db,0");
        assertThat(answer(sessions.root, "ALTER ROLE ada SET lock_timeout = 'soon'"))
                .startsWith("22023");
        assertThat(answer(sessions.root, "ALTER DATABASE absent SET lock_timeout = 1"))
                .startsWith("3D000");
        assertThat(answer(sessions.root, "ALTER ROLE ada SET role = admin")).startsWith("0A000");
    }

    @Test
    void when_aRestoreGivesADatabaseAnotherId_then_itKeepsItsDefaults() {
        sessions.root(
                "DROP DATABASE defaultdb",
                "CREATE DATABASE defaultdb",
                "ALTER DATABASE defaultdb SET search_path = kept",
                "BACKUP INTO 's3://b'",
                "DROP DATABASE defaultdb",
                "RESTORE FROM LATEST IN 's3://b'");
        assertThat(value(logIn("again", "n1", "ada"), "SHOW search_path")).isEqualTo("kept");
    }
}
