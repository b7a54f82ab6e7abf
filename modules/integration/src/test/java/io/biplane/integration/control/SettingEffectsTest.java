package io.biplane.integration.control;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;

import io.biplane.base.id.ClusterVersion;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kernel.fault.HostFault;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.connect.ConnectProtocol;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;
import io.biplane.testbed.files.NodeLogs;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What cluster settings change, where no test of the mechanism itself shows it.
 * {@code settings-seen.csv} of the architecture tests says for every setting that acts where its
 * effect is seen.
 */
class SettingEffectsTest {
    private static final double NANOS_PER_SECOND = 1e9;

    private static ClusterConfig three(VirtualClusterConfig main) {
        return ClusterConfig.of(3, TestCluster.V25_4).with(main);
    }

    private static VirtualClusterConfig main() {
        return VirtualClusterConfig.of("main", 1);
    }

    /** A client on n1 with a table of its own. */
    private static TestClient withTable(TestCluster test) {
        TestClient client = test.client("c1");
        client.connect("n1", "main");
        assertThat(client.execute("CREATE TABLE t (k INT8 PRIMARY KEY)").error())
                .isEmpty();
        return client;
    }

    private static String error(StatementResult result) {
        SqlError error = result.error().orElseThrow();
        return error.code() + " " + error.message();
    }

    // ---- the key-value layer

    /** With half of the leaders fortified some ranges have one kind of lease, others the other. */
    @ParameterizedTest
    @CsvSource({"0, epoch", "1, leader", "0.5, epoch and leader"})
    void leaders_of_a_share_of_the_ranges_are_fortified(String share, String kinds) {
        ClusterConfig config = ClusterConfig.of(3, TestCluster.V25_4)
                .with(VirtualClusterConfig.of("main", 8))
                .with("kv.raft.leader_fortification.fraction_enabled", share);
        try (TestCluster test = TestCluster.up(config)) {
            test.runFor(15);
            test.changes.clear();
            // Everybody's leases are made anew.
            for (String node : List.of("n1", "n2", "n3")) {
                test.cluster.node(node).restart();
                test.runUntil(() -> test.cluster.node(node).isReady(), 60);
                test.runFor(15);
            }
            List<String> taken = test.changes("lease.acquired").stream()
                    .map(line -> line.replaceAll(".* kind=(\\w+) .*", "$1"))
                    .filter(kind -> !kind.equals("expiration"))
                    .distinct()
                    .sorted()
                    .toList();
            assertThat(String.join(" and ", taken)).isEqualTo(kinds);
        }
    }

    @ParameterizedTest
    @CsvSource({"24.1, epoch", "25.4, leader"})
    void all_ranges_take_expiration_leases_and_give_them_up(String version, String otherwise) {
        ClusterConfig config = ClusterConfig.of(3, ClusterVersion.parse(version))
                .with(VirtualClusterConfig.of("main", 4));
        try (TestCluster test = TestCluster.up(config)) {
            // Until idle ranges sleep.
            test.runFor(10);
            for (boolean isOnly : List.of(true, false)) {
                test.changes.clear();
                test.rows(
                        "system",
                        "SET CLUSTER SETTING kv.lease.expiration_leases_only.enabled = " + isOnly);
                test.runFor(8);

                assertThat(test.changes("lease.acquired"))
                        .hasSizeGreaterThanOrEqualTo(4)
                        .allMatch(line ->
                                line.contains(" kind=" + (isOnly ? "expiration" : otherwise)));
                assertThat(test.changes("lease.expired")).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"10s, 10", "20s, 20"})
    void a_request_without_a_leaseholder_fails_after_the_breakers_threshold(
            String threshold, double seconds) {
        ClusterConfig config = three(main())
                .with("kv.replica_circuit_breaker.slow_replication_threshold", threshold);
        try (TestCluster test = TestCluster.up(config)) {
            TestClient client = withTable(test);
            test.runFor(3);
            test.cluster.node("n2").powerOff();
            test.cluster.node("n3").powerOff();
            test.runFor(10);
            long begunAtNanos = test.sim.nowNanos();
            String error = error(client.execute("INSERT INTO t VALUES (1)"));
            assertThat(error).contains("within " + threshold.replace("s", " s"));
            assertThat((test.sim.nowNanos() - begunAtNanos) / NANOS_PER_SECOND)
                    .isBetween(seconds, seconds + 1);
        }
    }

    /** 300 ms is more than half the max offset, and less than what peers tolerate. */
    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void a_clock_that_is_set_forward_ends_its_node_when_that_is_checked(String isOn, int ended) {
        ClusterConfig config = three(main()).with("server.clock.forward_jump_check.enabled", isOn);
        try (TestCluster test = TestCluster.up(config)) {
            test.runFor(3);
            test.cluster.node("n2").host().clock().jump(300_000_000L);
            test.runFor(3);
            assertThat(test.changes("clock.ended_process"))
                    .hasSize(ended)
                    .allMatch(line -> line.contains("detected forward time jump of 0.300000 seconds"
                            + " is not allowed with tolerance of 0.250000 seconds"));
        }
    }

    @ParameterizedTest
    @CsvSource({"20, true, 1", "5, true, 1", "5, false, 0"})
    void a_node_whose_disk_hangs_ends_itself_after_the_longest_sync(
            int longestSeconds, String isFatal, int ended) {
        ClusterConfig config = three(main())
                .with("storage.max_sync_duration.fatal.enabled", isFatal)
                .with("storage.max_sync_duration", longestSeconds + "s");
        try (TestCluster test = TestCluster.up(config)) {
            test.runFor(3);
            test.cluster.node("n2").host().begin(new HostFault.DiskStall());
            test.runFor(longestSeconds - 0.1);
            assertThat(test.changes("disk.ended_process")).isEmpty();
            // An idle node syncs once a second: that one hangs.
            test.runFor(1.2);
            assertThat(test.changes("disk.ended_process"))
                    .hasSize(ended)
                    .allMatch(line -> line.contains("disk stall detected"));
            assertThat(test.cluster.node("n2").isRunning()).isEqualTo(ended == 0);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "kv.transaction.max_intents_and_locks, 2, false, 53400",
        "kv.transaction.max_intents_and_locks, 3, false, none",
        "kv.transaction.max_intents_bytes, 10, true, 53400",
        "kv.transaction.max_intents_bytes, 10, false, none",
        "kv.transaction.max_intents_bytes, 1000, true, none"
    })
    void a_transaction_that_locks_too_much_is_refused(
            String limit, String value, String rejects, String code) {
        ClusterConfig config = three(
                main().with("kv.transaction.reject_over_max_intents_budget.enabled", rejects));
        try (TestCluster test = TestCluster.up(config)) {
            TestClient client = withTable(test);
            test.rows("main", "SET CLUSTER SETTING " + limit + " = " + value);
            StatementResult result = client.execute("INSERT INTO t VALUES (1), (2), (3)");
            assertThat(result.error().map(SqlError::code).orElse("none")).isEqualTo(code);
        }
    }

    // ---- connections and sessions

    @Test
    void a_gateway_takes_no_more_clients_than_allowed() {
        try (TestCluster test =
                TestCluster.up(three(main().with("server.max_connections_per_gateway", "1")))) {
            TestClient first = test.client("c1");
            assertThat(first.connect("n1", "main")).isInstanceOf(ConnectProtocol.Connected.class);
            TestClient second = test.client("c2");
            assertThat(second.connect("n1", "main"))
                    .isEqualTo(new ConnectProtocol.Refused(
                            "53300",
                            "sorry, too many clients already",
                            "the maximum number of allowed connections is 1"));
            assertThat(second.connect("n2", "main")).isInstanceOf(ConnectProtocol.Connected.class);
        }
    }

    /** Between so many intervals as there are probes, and one more. */
    @ParameterizedTest
    @CsvSource({"10s, 3, 30, 41", "2s, 3, 6, 9", "2s, 1, 2, 5", "2s, 0, 18, 21"})
    void the_session_of_a_client_that_is_cut_off_ends_after_its_probes(
            String interval, String count, int stillSeconds, int goneSeconds) {
        try (TestCluster test =
                TestCluster.up(three(main().with("server.sql_tcp_keep_alive.interval", interval)
                        .with("server.sql_tcp_keep_alive.count", count)))) {
            for (String name : List.of("cut", "idle")) {
                TestClient client = test.client(name);
                test.sim.network().endpoint(name).connectPerSession();
                client.connect("n1", "main");
            }
            test.runFor(1);
            test.changes.clear();
            test.sim.network().isolate("cut");
            test.runFor(stillSeconds);
            assertThat(test.changes("session.closed")).isEmpty();
            test.runFor(goneSeconds - stillSeconds);
            assertThat(test.changes("session.closed")).hasSize(1);
            test.runFor(goneSeconds);
            assertThat(test.changes("session.closed")).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 3"})
    void users_are_read_once_or_for_each_client(String isCached, int reads) {
        try (TestCluster test = TestCluster.up(
                three(main().with("server.authentication_cache.enabled", isCached)))) {
            test.sql("main", "CREATE USER ann WITH PASSWORD 'x'");
            test.runFor(1);
            test.changes.clear();
            for (int i = 1; i <= 3; i++) {
                test.client("c" + i).connect("n1", "main", "ann", "x");
            }
            assertThat(test.changes("kv.cache_miss"))
                    .filteredOn(line -> line.contains("kind=users"))
                    .hasSize(reads);
        }
    }

    @Test
    void clients_that_name_no_virtual_cluster_wait_for_the_default_one() {
        ClusterConfig config =
                three(main()).with("server.controller.mux_virtual_cluster_wait.timeout", "3s");
        try (TestCluster test = TestCluster.up(config)) {
            TestClient client = test.client("c1");
            assertThat(client.connect("n1", ""))
                    .isInstanceOfSatisfying(
                            ConnectProtocol.Connected.class,
                            connected -> assertThat(connected.virtualCluster()).isEqualTo("main"));
            test.rows(
                    "system",
                    "SET CLUSTER SETTING server.controller.default_target_cluster = 'nowhere'");
            test.runFor(2);
            long begunAtNanos = test.sim.nowNanos();
            assertThat(client.connect("n1", "")).isInstanceOf(ConnectProtocol.Refused.class);
            assertThat((test.sim.nowNanos() - begunAtNanos) / NANOS_PER_SECOND).isBetween(3.0, 3.2);
        }
    }

    @Test
    void a_session_ends_when_its_client_says_nothing_for_too_long() {
        try (TestCluster test =
                TestCluster.up(three(main().with("sql.defaults.idle_in_session_timeout", "5s")
                        .with("sql.defaults.idle_in_transaction_session_timeout", "2s")))) {
            TestClient silent = test.client("c1");
            silent.connect("n1", "main");
            TestClient inTransaction = test.client("c2");
            inTransaction.connect("n1", "main");
            inTransaction.execute("BEGIN");
            TestClient patient = test.client("c3");
            patient.connect("n1", "main");
            patient.execute("SET idle_in_session_timeout = 0");
            test.runFor(1.9);
            assertThat(inTransaction.closed).isEmpty();
            test.runFor(0.2);
            assertThat(inTransaction.closed).hasSize(1);
            assertThat(inTransaction.closed.get(0).sqlState()).isEqualTo("25P03");
            assertThat(silent.closed).isEmpty();
            test.runFor(3);
            assertThat(silent.closed).hasSize(1);
            assertThat(silent.closed.get(0).sqlState()).isEqualTo("57P05");
            assertThat(patient.closed).isEmpty();
        }
    }

    @Test
    void a_statement_that_runs_too_long_is_canceled() {
        try (TestCluster test =
                TestCluster.up(three(main().with("sql.defaults.statement_timeout", "2s")))) {
            TestClient client = withTable(test);
            assertThat(client.execute("SELECT * FROM t").error()).isEmpty();
            test.runFor(3);
            test.cluster.node("n2").powerOff();
            test.cluster.node("n3").powerOff();
            test.runFor(10);
            long begunAtNanos = test.sim.nowNanos();
            assertThat(error(client.execute("SELECT * FROM t")))
                    .isEqualTo("57014 query execution canceled due to statement timeout");
            assertThat((test.sim.nowNanos() - begunAtNanos) / NANOS_PER_SECOND).isBetween(2.0, 2.1);
            // Late answers harm nobody, and the session goes on.
            test.cluster.node("n2").boot();
            test.runUntil(() -> test.cluster.node("n2").isReady(), 60);
            test.runFor(20);
            assertThat(client.execute("SELECT * FROM t").error()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"1KiB, 53200", "64MiB, none"})
    void a_statement_holds_no_more_memory_than_it_may(String memory, String code) {
        ClusterConfig config = three(main().with("sql.distsql.temp_storage.workmem", memory));
        try (TestCluster test = TestCluster.up(config)) {
            TestClient client = withTable(test);
            StatementResult result =
                    client.execute("SELECT n FROM generate_series(1, 500) AS n ORDER BY -n");
            assertThat(result.error().map(SqlError::code).orElse("none")).isEqualTo(code);
        }
    }

    @Test
    void sessions_begin_with_the_settings_way_of_distributing_queries() {
        try (TestCluster test = TestCluster.up(three(main().with("sql.defaults.distsql", "off")))) {
            TestClient client = withTable(test);
            assertThat(client.execute("EXPLAIN SELECT count(*) FROM t").rows().toString())
                    .contains("distribution: local");
            assertThat(client.execute("SHOW distsql").rows().toString()).isEqualTo("[[off]]");
        }
    }

    @Test
    void sessions_begin_with_the_settings_integer_types() {
        try (TestCluster test =
                TestCluster.up(three(main().with("sql.defaults.default_int_size", "4")
                        .with("sql.defaults.serial_normalization", "sql_sequence")))) {
            test.rows("main", "CREATE TABLE s (id SERIAL)");
            assertThat(test.rows("main", "INSERT INTO s DEFAULT VALUES RETURNING id"))
                    .containsExactly("[1]");
            assertThat(test.rows("main", "SHOW COLUMNS FROM s").getFirst()).startsWith("[id, INT4");
        }
    }

    // ---- the operator's interface

    @Test
    void virtual_clusters_are_dropped_only_while_that_is_enabled() {
        try (TestCluster test = TestCluster.up(three(main()))) {
            test.rows("system", "CREATE VIRTUAL CLUSTER other");
            test.rows("system", "SET CLUSTER SETTING sql.drop_virtual_cluster.enabled = false");
            assertThat(test.error("system", "DROP VIRTUAL CLUSTER other"))
                    .isEqualTo("55000 DROP VIRTUAL CLUSTER is disabled by cluster setting"
                            + " sql.drop_virtual_cluster.enabled");
            test.rows("system", "RESET CLUSTER SETTING sql.drop_virtual_cluster.enabled");
            test.rows("system", "DROP VIRTUAL CLUSTER other");
        }
    }

    @Test
    void a_restricted_system_interface_refuses_what_is_meant_for_applications() {
        try (TestCluster test = TestCluster.up(three(main()))) {
            String set = "SET CLUSTER SETTING sql.defaults.distsql = 'off'";
            test.rows("system", set);
            test.rows("system", "SET CLUSTER SETTING sql.restrict_system_interface.enabled = true");
            assertThat(test.error("system", set))
                    .isEqualTo("42501 blocked setting sql.defaults.distsql from the system"
                            + " interface");
            test.rows("main", set);
            String create = "CREATE TABLE t (k INT8 PRIMARY KEY)";
            assertThat(test.error("system", create))
                    .isEqualTo("42501 blocked DDL from the system interface");
            test.rows("main", create);
            test.rows("system", "RESET CLUSTER SETTING sql.restrict_system_interface.enabled");
            test.rows("system", create);
            test.rows("system", set);
        }
    }

    // ---- logs

    @Test
    void sessions_and_statements_are_logged_as_wanted(@TempDir Path folder) throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger("io.biplane.sqlserver.session");
        logger.setLevel(Level.INFO);
        try (TestCluster test = TestCluster.up(three(main()))) {
            try (NodeLogs logs = new NodeLogs(folder)) {
                test.client("c1").connect("n1", "main");
                test.rows(
                        "main", "SET CLUSTER SETTING server.auth_log.sql_connections.enabled = on");
                test.rows(
                        "main", "SET CLUSTER SETTING sql.log.slow_query.latency_threshold = '2ms'");
                test.client("c2").connect("n1", "main");
                TestClient third = test.client("c3");
                third.connect("n1", "main");
                third.execute("SELECT 1");
                third.execute("CREATE TABLE t (k INT8 PRIMARY KEY)");
                test.rows("main", "SET CLUSTER SETTING sql.log.all_statements.enabled = on");
                third.execute("SELECT 2");
            }
            assertThat(Files.readString(folder.resolve("n1.log")))
                    .doesNotContain("client_connection_start client=c1")
                    .contains("[T3,main,n1] client_connection_start client=c2")
                    .doesNotContain("statement=SELECT 1")
                    .contains("slow_query client=c3 statement=CREATE TABLE t (k INT8 PRIMARY KEY)")
                    .contains("query_execute client=c3 statement=SELECT 2");
        } finally {
            logger.setLevel(null);
        }
    }
}
