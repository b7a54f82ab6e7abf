package io.biplane.integration.sessions;

import static io.biplane.integration.fixture.UserSessions.answer;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.ClusterVersion;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.integration.fixture.UserSessions;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** GRANT SYSTEM through SQL. Root's statements run on another node than the user's. */
class SystemPrivilegesTest {
    /** A privilege, and a statement that is refused without it. */
    private static final String CASES = """
            MANAGEVIRTUALCLUSTER | CREATE VIRTUAL CLUSTER app
            MANAGEVIRTUALCLUSTER | SHOW VIRTUAL CLUSTERS
            MANAGEVIRTUALCLUSTER | ALTER VIRTUAL CLUSTER app SET CLUSTER SETTING sql.defaults.distsql = 'off'
            MANAGEVIRTUALCLUSTER | SHOW EXPERIMENTAL_FINGERPRINTS FROM VIRTUAL CLUSTER app
            MANAGEVIRTUALCLUSTER | DROP VIRTUAL CLUSTER app
            MODIFYCLUSTERSETTING | SET CLUSTER SETTING server.time_until_store_dead = '6m'
            VIEWCLUSTERSETTING   | SHOW CLUSTER SETTING version
            VIEWCLUSTERSETTING   | SHOW CLUSTER SETTINGS
            VIEWSYSTEMDATA       | SHOW USERS
            VIEWSYSTEMDATA       | SELECT member_of FROM [SHOW USERS]
            VIEWSYSTEMDATA       | TABLE system.tenants
            VIEWSYSTEMDATA       | TABLE system.eventlog
            BACKUP               | BACKUP INTO 's3://bucket/shop'
            BACKUP               | SHOW BACKUPS IN 's3://bucket/shop'
            RESTORE              | RESTORE DATABASE shop FROM LATEST IN 's3://bucket/shop' WITH new_db_name = 'copy'
            CREATEDB             | CREATE DATABASE mine
            EXTERNALCONNECTION   | CREATE EXTERNAL CONNECTION store AS 's3://bucket/store'
            """;

    private UserSessions sessions;
    private TestClient root;
    private TestClient ada;

    private void up(ClusterVersion release) {
        sessions = new UserSessions(UserSessions.config(release), "system");
        root = sessions.root;
        ada = sessions.ada;
    }

    @AfterEach
    void close() {
        sessions.close();
    }

    private void root(String... statements) {
        sessions.root(statements);
    }

    @Test
    void when_aPrivilegeIsGrantedAndRevoked_then_itsStatementsRunOnlyInBetween() {
        up(TestCluster.V25_4);
        root("CREATE DATABASE shop");
        CASES.lines().map(line -> line.split(" +\\| ")).forEach(row -> {
            root(
                    "GRANT SYSTEM ALL TO ada",
                    "REVOKE SYSTEM " + row[0] + ", RESTORE, MODIFYCLUSTERSETTING FROM ada");
            assertThat(answer(ada, row[1])).as(row[1]).startsWith("42501").contains(row[0]);
            root("REVOKE SYSTEM ALL FROM ada", "GRANT SYSTEM " + row[0] + " TO ada");
            assertThat(ada.execute(row[1]).error()).as(row[1]).isEmpty();
            root("REVOKE SYSTEM " + row[0] + " FROM ada");
            assertThat(answer(ada, row[1])).as(row[1]).startsWith("42501").contains(row[0]);
        });
    }

    /** These show or reach more, so each has a statement and the answers without and with it. */
    @Test
    void when_aPrivilegeWidensAStatement_then_itsAnswerChangesOnlyWhileItIsHeld() {
        up(TestCluster.V25_4);
        root("GRANT SYSTEM MANAGEVIRTUALCLUSTER TO ada", "BACKUP INTO 's3://bucket/all'");
        String cases = """
                VIEWACTIVITY      | SELECT count(*) FROM [SHOW SESSIONS] | [[1]] | [[2]]
                VIEWJOB           | SELECT count(*) FROM [SHOW JOBS]     | [[0]] | [[1]]
                REPLICATIONDEST   | ALTER TENANT main PAUSE REPLICATION  | REPLICATIONDEST system privilege | replication consumer job
                REPLICATIONSOURCE | ALTER TENANT main SET REPLICATION SOURCE EXPIRATION WINDOW = '1h' | REPLICATIONSOURCE system privilege | []
                REPLICATION       | ALTER TENANT main SET REPLICATION SOURCE EXPIRATION WINDOW = '1h' | REPLICATIONSOURCE system privilege | []
                """;
        cases.lines().map(line -> line.split(" +\\| ")).forEach(row -> {
            root("GRANT SYSTEM " + row[0] + " TO ada");
            assertThat(answer(ada, row[1])).as(row[0]).contains(row[3]);
            root("REVOKE SYSTEM " + row[0] + " FROM ada");
            assertThat(answer(ada, row[1])).as(row[0]).contains(row[2]);
        });
    }

    @Test
    void when_aRoleOrPublicHoldsAPrivilege_then_theUserInheritsIt() {
        up(TestCluster.V25_4);
        root(
                "GRANT SYSTEM MANAGEVIRTUALCLUSTER TO ops",
                "GRANT ops TO staff",
                "GRANT staff TO ada");
        root(
                "GRANT SYSTEM VIEWCLUSTERSETTING TO public",
                "ALTER ROLE ops NOLOGIN",
                "CREATE USER bob",
                "GRANT SYSTEM BACKUP TO bob");
        assertThat(answer(ada, "SHOW VIRTUAL CLUSTERS")).contains("main");
        assertThat(answer(ada, "SHOW CLUSTER SETTING version")).contains("25.4");
        assertThat(answer(ada, "SHOW SYSTEM GRANTS"))
                .isEqualTo(answer(root, "SHOW SYSTEM GRANTS FOR ada"))
                .contains("ops", "MANAGEVIRTUALCLUSTER", "public")
                .doesNotContain("bob");
        assertThat(answer(root, "SHOW USERS")).doesNotContain("public");
        assertThat(answer(root, "SELECT username FROM [SHOW ROLES] WHERE member_of = '{ops}'"))
                .contains("staff")
                .doesNotContain("root");

        root(
                "REVOKE ops FROM staff",
                "REVOKE SYSTEM ALL FROM bob",
                "DROP USER bob",
                "CREATE USER bob");
        assertThat(answer(ada, "SHOW VIRTUAL CLUSTERS"))
                .isEqualTo("42501 user ada does not have MANAGEVIRTUALCLUSTER system privilege");
        assertThat(answer(root, "SHOW SYSTEM GRANTS")).doesNotContain("bob");
    }

    @Test
    void when_aUserPassesAPrivilegeOn_then_itNeedsTheGrantOption() {
        up(TestCluster.V25_4);
        String pass = "GRANT SYSTEM VIEWJOB TO staff";
        root("GRANT SYSTEM VIEWJOB TO ada");
        assertThat(answer(ada, pass))
                .isEqualTo("42501 user ada missing WITH GRANT OPTION privilege on VIEWJOB");
        root("GRANT SYSTEM VIEWJOB TO ada WITH GRANT OPTION");
        assertThat(answer(ada, pass)).isEqualTo("[]");
        assertThat(answer(ada, "GRANT SYSTEM ALL TO ada")).startsWith("42501");
        root("REVOKE GRANT OPTION FOR SYSTEM VIEWJOB FROM ada");
        assertThat(answer(ada, pass)).startsWith("42501");
        assertThat(answer(root, "GRANT SYSTEM VIEWJOB TO nobody")).startsWith("42704");
        assertThat(answer(root, "GRANT SYSTEM SELECT TO ada")).startsWith("0LP01");
        assertThat(answer(root, "REVOKE SYSTEM VIEWJOB FROM admin")).startsWith("0LP01");
    }

    @Test
    void when_aJobIsAnothers_then_itNeedsViewjobAndControljob() {
        up(TestCluster.V25_4);
        TestClient bob = sessions.newUser("bob", "n3");
        root("GRANT SYSTEM BACKUP TO bob");
        long ofBob = bob.execute("BACKUP INTO 's3://bucket/bob'").rows().get(0).longValue(0);
        long ofRoot =
                root.execute("BACKUP INTO 's3://bucket/root'").rows().get(0).longValue(0);
        assertThat(ada.execute("SHOW JOBS").rows()).isEmpty();
        root("GRANT SYSTEM VIEWJOB TO ada");
        assertThat(ada.execute("SHOW JOBS").rows()).hasSize(2);
        assertThat(ada.execute("PAUSE JOB " + ofBob)
                        .error()
                        .orElseThrow()
                        .hint()
                        .toString())
                .contains("CONTROLJOB");
        root("GRANT SYSTEM CONTROLJOB TO ada");
        assertThat(answer(ada, "PAUSE JOB " + ofBob)).contains("job with status succeeded");
        assertThat(answer(ada, "PAUSE JOB " + ofRoot)).startsWith("42501");
    }

    @Test
    void when_theReleaseIsBefore252_then_thereIsOneReplicationPrivilege() {
        up(TestCluster.V25_1);
        assertThat(answer(root, "GRANT SYSTEM REPLICATIONDEST TO ada"))
                .isEqualTo("0LP01 invalid privilege type REPLICATIONDEST for system");
        String pause = "ALTER VIRTUAL CLUSTER main PAUSE REPLICATION";
        root("GRANT SYSTEM MANAGEVIRTUALCLUSTER TO ada");
        assertThat(answer(ada, pause))
                .isEqualTo("42501 user ada does not have REPLICATION system privilege");
        root("GRANT SYSTEM REPLICATION TO ada");
        assertThat(answer(ada, pause)).contains("replication consumer job");
    }
}
