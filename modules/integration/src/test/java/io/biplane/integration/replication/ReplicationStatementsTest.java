package io.biplane.integration.replication;

import static io.biplane.integration.fixture.ReplicationPair.CREATE;
import static io.biplane.integration.fixture.ReplicationPair.PRIMARY;
import static io.biplane.integration.fixture.ReplicationPair.STANDBY;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.ClusterVersion;
import io.biplane.integration.fixture.ReplicationPair;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.integration.fixture.UserSessions;
import io.biplane.sql.session.ResultColumn;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The errors of the standby's statements, and the columns of each release. */
class ReplicationStatementsTest {
    private static final String ALTER = "ALTER VIRTUAL CLUSTER main ";
    private static final String SHOW = "SHOW VIRTUAL CLUSTERS WITH REPLICATION STATUS";

    private static ClusterConfig empty(ClusterVersion release) {
        return ClusterConfig.of(1, release).with("kv.rangefeed.enabled", "true");
    }

    private static String columns(ReplicationPair pair, String system, String sql) {
        return pair.sql(system, sql).columns().stream()
                .map(ResultColumn::name)
                .collect(Collectors.joining(" "));
    }

    @Test
    void when_aCreateIsRefused_then_neitherSideKeepsAJobOrAVirtualCluster() {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            pair.run(PRIMARY, "CREATE USER u WITH PASSWORD 'hush'");
            pair.run(STANDBY, "CREATE VIRTUAL CLUSTER taken");
            String taken = CREATE.replace("CLUSTER main", "CLUSTER taken");
            String[][] refusals = {
                {
                    CREATE.replace("CLUSTER main", "CLUSTER system"),
                    "22023 .*cannot be the system tenant"
                },
                {CREATE.replace("CLUSTER main", "CLUSTER 'Main'"), "42601 invalid tenant name.*"},
                {taken, "42710 tenant with name \"taken\" already exists"},
                {CREATE.replace("OF main", "OF absent"), "42704 .*tenant \"absent\" does not exist"
                },
                {CREATE.replace("@east", "@north"), "08006 .*no such host"},
                {CREATE.replace("root", "u:wrong"), "28P01 .*authentication failed for user u"},
                {CREATE.replace("root", "u:hush"), "42501 .*REPLICATIONSOURCE system privilege"},
                {CREATE.replace("postgresql", "s3"), "22023 invalid replication URI.*"},
                {CREATE + " WITH RETENTION = '-1s'", "22023 RETENTION should .* between 0 and .*"},
                {CREATE + " WITH RETENTION = '100 years'", "22023 RETENTION should .*"},
                {CREATE + " WITH EXPIRATION WINDOW = NULL", "22023 EXPIRATION WINDOW should .*"},
                {CREATE + " WITH RETENTION = '1h', RETENTION = '2h'", "42601 .*multiple times"},
                {
                    CREATE + " WITH OPTIONS (retension = '1h')",
                    "42601 invalid replication option: RETENSION"
                },
                {
                    "ALTER VIRTUAL CLUSTER taken PAUSE REPLICATION",
                    "55000 .*active replication consumer job"
                },
                {ALTER + "RESUME REPLICATION", "42704 tenant \"main\" does not exist"}
            };
            for (String[] refusal : refusals) {
                assertThat(pair.error(STANDBY, refusal[0])).as(refusal[0]).matches(refusal[1]);
            }
            assertThat(pair.error("east.main", CREATE))
                    .isEqualTo("42501 only the system tenant can create other tenants");
            pair.run(STANDBY, taken.replace("CLUSTER", "CLUSTER IF NOT EXISTS"));
            pair.run(PRIMARY, "SET CLUSTER SETTING kv.rangefeed.enabled = false");
            assertThat(pair.error(STANDBY, CREATE)).contains("kv.rangefeed.enabled must be true");

            assertThat(pair.jobs(PRIMARY)).isEmpty();
            assertThat(pair.jobs(STANDBY)).isEmpty();
            assertThat(pair.rows(STANDBY, "SELECT name FROM [SHOW VIRTUAL CLUSTERS]"))
                    .containsExactly("system", "taken");
        }
    }

    @Test
    void when_twoStatementsCreateOneName_then_theLosersProducerIsCanceled() {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            pair.run(
                    PRIMARY,
                    "CREATE USER u WITH PASSWORD 'hush'",
                    "GRANT SYSTEM REPLICATIONSOURCE TO u");
            List<StatementResult> results = new ArrayList<>();
            for (int i = 0; i < 2; i++) {
                pair.clusters
                        .named("west")
                        .runSql("system", CREATE.replace("root", "u:hush"), results::add);
            }
            pair.assertCatchesUp(20);

            assertThat(results)
                    .extracting(StatementResult::isSuccess)
                    .containsExactlyInAnyOrder(true, false);
            assertThat(pair.jobs(PRIMARY))
                    .containsExactlyInAnyOrder("running", "canceled: job canceled by user");
            assertThat(pair.status("source_cluster_uri")).isEqualTo("postgresql://u:redacted@east");
            assertThat(pair.rows(
                            STANDBY,
                            "SELECT description FROM [SHOW JOBS] WHERE job_type LIKE 'REPL%'"))
                    .containsExactly(CREATE.replace("root", "u:redacted"));
        }
    }

    @ParameterizedTest
    @CsvSource({"24.3, REPLICATION", "25.4, REPLICATIONDEST"})
    void when_aUserIsNoAdmin_then_changesNeedTheReleasesReplicationPrivilege(
            String release, String privilege) {
        try (UserSessions sessions =
                new UserSessions(UserSessions.config(ClusterVersion.parse(release)), "system")) {
            String create = CREATE.replace("CLUSTER main", "CLUSTER copy");
            assertThat(UserSessions.answer(sessions.ada, SHOW))
                    .contains("42501", "MANAGEVIRTUALCLUSTER");

            sessions.root("GRANT SYSTEM MANAGEVIRTUALCLUSTER TO ada");
            assertThat(UserSessions.answer(sessions.ada, SHOW)).contains("ready");
            for (String change : List.of(create, ALTER + "PAUSE REPLICATION")) {
                assertThat(UserSessions.answer(sessions.ada, change))
                        .isEqualTo(
                                "42501 user ada does not have " + privilege + " system privilege");
            }

            sessions.root("GRANT SYSTEM " + privilege + " TO ada");
            assertThat(UserSessions.answer(sessions.ada, create)).endsWith("no such host");
        }
    }

    @Test
    void when_theReleasesAreOld_then_theirColumnsAndClausesApply() {
        String middle =
                "source_tenant_name source_cluster_uri retained_time replicated_time replication_lag";
        try (ReplicationPair pair = new ReplicationPair(
                empty(TestCluster.V24_1).with(VirtualClusterConfig.of("main", 1)),
                empty(TestCluster.V24_3))) {
            pair.run(STANDBY, CREATE);

            assertThat(columns(pair, PRIMARY, SHOW))
                    .isEqualTo("id name " + middle + " cutover_time status");
            assertThat(
                            pair.error(
                                    PRIMARY,
                                    "CREATE VIRTUAL CLUSTER back FROM REPLICATION OF system ON 'postgresql://root@west'"))
                    .endsWith("at version 24.3 into a cluster at the older version 24.1");
            assertThat(pair.error(
                            PRIMARY, ALTER + "SET REPLICATION SOURCE EXPIRATION WINDOW = '1h'"))
                    .contains("needs release 25.2");
            pair.run(PRIMARY, ALTER + "SET REPLICATION EXPIRATION WINDOW = '1h'");
        }
        try (ReplicationPair pair = new ReplicationPair(
                empty(TestCluster.V24_3).with(VirtualClusterConfig.of("main", 1)),
                empty(TestCluster.V25_2))) {
            pair.run(STANDBY, CREATE);

            assertThat(columns(pair, STANDBY, SHOW + ", PRIOR REPLICATION DETAILS"))
                    .isEqualTo("id name ingestion_job_id " + middle
                            + " failover_time status source_id activation_time");
            assertThat(pair.error(STANDBY, ALTER + "SET REPLICATION EXPIRATION WINDOW = '1h'"))
                    .contains("an option of the source");
        }
    }
}
