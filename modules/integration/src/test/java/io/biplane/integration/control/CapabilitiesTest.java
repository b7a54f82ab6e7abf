package io.biplane.integration.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.ClusterVersion;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.integration.fixture.UserSessions;
import io.biplane.sqlserver.context.TenantPolicy;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/** Capabilities, LIKE and the limit of one virtual cluster, through SQL. */
class CapabilitiesTest {
    private static final String ALTER = "ALTER VIRTUAL CLUSTER main ";
    private static final String UNSPLIT = "ALTER TABLE t UNSPLIT AT VALUES (5)";

    /** A capability, a statement that needs it, and a part of the refusal. */
    private static final String CHECKED = """
            can_admin_split           | ALTER TABLE t SPLIT AT VALUES (5)            | "can_admin_split" (*kvpb.AdminSplitRequest)
            can_admin_unsplit         | ALTER TABLE t UNSPLIT AT VALUES (5)          | "can_admin_unsplit" (*kvpb.AdminUnsplitRequest)
            can_admin_scatter         | ALTER TABLE t SCATTER                        | "can_admin_scatter" (*kvpb.AdminScatterRequest)
            can_admin_relocate_range  | ALTER RANGE @range RELOCATE LEASE TO 2       | "can_admin_relocate_range"
            can_use_nodelocal_storage | BACKUP TABLE t INTO 'nodelocal://1/t'        | to use nodelocal storage
            can_view_node_info        | TABLE crdb_internal.gossip_liveness          | to query cluster node metadata
            can_view_node_info        | TABLE crdb_internal.gossip_liveness          | to query cluster node metadata
            """;

    private TestCluster test;

    private void up(ClusterVersion release, TenantPolicy policy) {
        test = TestCluster.up(UserSessions.config(release).with(policy));
        test.rows("main", "CREATE TABLE t (k INT8 PRIMARY KEY)");
    }

    @AfterEach
    void close() {
        test.close();
    }

    private void system(String... statements) {
        for (String statement : statements) {
            test.rows("system", statement);
        }
    }

    private List<String> granted(String virtualCluster) {
        return test.rows(
                "system",
                "SELECT capability_name FROM [SHOW VIRTUAL CLUSTER " + virtualCluster
                        + " WITH CAPABILITIES] WHERE capability_value = 'true'");
    }

    @Test
    void when_capabilitiesAreEnforced_then_eachStatementNeedsItsOwnAndNoOther() {
        up(TestCluster.V25_4, new TenantPolicy(true, false));
        assertThat(granted("main")).containsExactly("[can_admin_scatter]", "[can_admin_split]");
        long range = test.sql("main", "SHOW RANGES FROM TABLE t").rows().get(0).longValue(2);
        CHECKED.replace("@range", String.valueOf(range))
                .lines()
                .map(line -> line.split(" +\\| "))
                .forEach(row -> {
                    system(ALTER + "GRANT ALL CAPABILITIES", ALTER + "REVOKE CAPABILITY " + row[0]);
                    assertThat(test.sql("main", row[1])
                                    .error()
                                    .map(error -> error.message() + error.detail())
                                    .orElse("allowed"))
                            .as(row[1])
                            .contains("client tenant does not have capability " + row[2]);
                    system(ALTER + "REVOKE ALL CAPABILITIES", ALTER + "GRANT CAPABILITY " + row[0]);
                    test.rows("main", row[1]);
                });
    }

    @Test
    void when_theReleaseIs232_then_theFirstVirtualClusterIsGrantedAllAndARevocationHolds() {
        up(new ClusterVersion(23, 2), TenantPolicy.DEFAULT);
        assertThat(granted("main")).isEqualTo(granted("system")).hasSize(12);
        test.rows("main", "ALTER TABLE t SPLIT AT VALUES (5)");
        system(ALTER + "GRANT CAPABILITY can_admin_unsplit = false");
        assertThat(test.error("main", UNSPLIT)).startsWith("42501").contains("can_admin_unsplit");
    }

    @Test
    void when_theReleaseIs241_then_aSharedServiceHasAllWhateverIsStored() {
        up(TestCluster.V24_1, TenantPolicy.DEFAULT);
        system(ALTER + "REVOKE ALL CAPABILITIES");
        assertThat(granted("main")).isEmpty();
        test.rows("main", "ALTER TABLE t SPLIT AT VALUES (5)");
        test.rows("main", UNSPLIT);
    }

    @Test
    void when_aVirtualClusterIsCreatedLikeAnother_then_itHasItsCapabilitiesAndOverridesOnly() {
        up(TestCluster.V25_4, TenantPolicy.DEFAULT);
        system(
                ALTER + "GRANT CAPABILITY can_debug_process, span_config_bounds = '{\"a\":1}'",
                ALTER + "SET CLUSTER SETTING sql.defaults.distsql = 'off'",
                "CREATE VIRTUAL CLUSTER twin LIKE main",
                ALTER + "REVOKE ALL CAPABILITIES",
                "ALTER VIRTUAL CLUSTER twin START SERVICE SHARED");
        assertThat(granted("twin")).hasSize(3).contains("[can_debug_process]");
        assertThat(test.rows("system", "SHOW VIRTUAL CLUSTER twin WITH CAPABILITIES"))
                .hasSize(13)
                .endsWith("[4, twin, ready, shared, span_config_bounds, {\"a\": 1}]");
        test.runFor(3);
        assertThat(test.rows("twin", "SHOW CLUSTER SETTING sql.defaults.distsql"))
                .containsExactly("[off]");
        assertThat(test.rows("twin", "SHOW TABLES")).isEmpty();
    }

    /** Source: docs/reference/cockroachdb-virtual-clusters.md §7, §9 and §10. */
    @Test
    void when_aStatementOnVirtualClustersIsWrong_then_itIsRefusedAndChangesNothing() {
        up(TestCluster.V25_4, TenantPolicy.DEFAULT);
        system(
                "CREATE VIRTUAL CLUSTER idle",
                "CREATE VIRTUAL CLUSTER gone",
                "DROP VIRTUAL CLUSTER gone");
        List<String> before = test.rows("system", "SHOW VIRTUAL CLUSTERS WITH CAPABILITIES");
        String cases = """
                system | ALTER TENANT main GRANT CAPABILITY can_admin_unsplit, fly   | 42601 unknown capability: "fly"
                system | ALTER TENANT main GRANT CAPABILITY can_admin_split = 1      | 42804 argument of ALTER VIRTUAL CLUSTER CAPABILITY can_admin_split must be type bool
                system | ALTER TENANT main GRANT CAPABILITY can_admin_split = NULL   | 22023 parameter "can_admin_split" requires a Boolean value
                system | ALTER TENANT main REVOKE CAPABILITY can_admin_split = false | 42601 no value allowed in revoke
                system | ALTER TENANT main REVOKE CAPABILITY span_config_bounds      | 22023
                system | ALTER TENANT main GRANT CAPABILITY span_config_bounds       | 42601
                system | ALTER TENANT main GRANT CAPABILITY span_config_bounds = '{' | 22023
                system | ALTER TENANT system REVOKE ALL CAPABILITIES                 | 22023
                system | ALTER TENANT nothing GRANT ALL CAPABILITIES                 | 42704 tenant "nothing" does not exist
                main   | ALTER TENANT main GRANT ALL CAPABILITIES                    | 42501 only the system tenant can
                main   | SHOW TENANT main WITH CAPABILITIES                          | 42501 only the system tenant can
                system | CREATE TENANT twin LIKE nothing                             | 42704 tenant "nothing" does not exist
                system | CREATE TENANT twin LIKE system                              | 42809
                system | CREATE TENANT main                                          | 42710 tenant with name "main" already exists
                system | ALTER TENANT idle RENAME TO main                            | 42710 name "main" is already taken
                system | ALTER TENANT main RENAME TO other                           | 55000 cannot rename tenant in service mode shared
                system | DROP TENANT system                                          | 22023 cannot destroy tenant "1", ID assigned to system tenant
                system | ALTER TENANT [1] RENAME TO other                            | 22023 cannot rename tenant "1", ID assigned to system tenant
                system | ALTER TENANT system STOP SERVICE                            | 22023 cannot set tenant service tenant "1", ID assigned to system tenant
                system | DROP TENANT [5]                                             | 55000 tenant "5" is already in data state DROP
                """;
        cases.lines()
                .map(line -> line.split(" +\\| "))
                .forEach(row ->
                        assertThat(test.error(row[0], row[1])).as(row[1]).startsWith(row[2]));

        TestClient root = test.client("root");
        root.connect("n1", "system");
        root.execute("BEGIN READ ONLY");
        assertThat(UserSessions.answer(root, ALTER + "GRANT ALL CAPABILITIES")).startsWith("25006");
        assertThat(test.rows("system", "SHOW VIRTUAL CLUSTERS WITH CAPABILITIES"))
                .isEqualTo(before);
    }

    @Test
    void when_theClusterIsLimitedToOne_then_aSecondIsRefusedUntilTheFirstIsDropped() {
        up(TestCluster.V25_4, new TenantPolicy(false, true));
        system(
                "CREATE VIRTUAL CLUSTER IF NOT EXISTS main",
                "BACKUP VIRTUAL CLUSTER main INTO 's3://bucket/main'");
        String restore =
                "RESTORE VIRTUAL CLUSTER main FROM LATEST IN 's3://bucket/main' WITH virtual_cluster_name = 'second'";
        for (String statement : List.of(
                "CREATE VIRTUAL CLUSTER second",
                "CREATE VIRTUAL CLUSTER second FROM REPLICATION OF main ON 'postgresql://root@n1:26257'",
                restore)) {
            assertThat(test.error("system", statement))
                    .startsWith("54000")
                    .endsWith("and has \"main\"");
        }
        system(ALTER + "STOP SERVICE", "DROP VIRTUAL CLUSTER main", restore);
    }
}
