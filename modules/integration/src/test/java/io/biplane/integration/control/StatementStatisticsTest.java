package io.biplane.integration.control;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.id.TenantId;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.node.drain.DrainOptions;
import io.biplane.sqlserver.record.StatementRecord;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.HeapEngine;
import io.biplane.testbed.cluster.BootstrapLayout;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.TreeMap;

/** SQL servers write down how often they ran which statements, and what that does to a drain. */
class StatementStatisticsTest {
    private static final String COUNT = "SELECT count(*) FROM t";
    /** Writes of a row each, a few milliseconds a row. */
    private static final int STATEMENTS = 60;

    private static TestClient connected(TestCluster test, String name, String node) {
        TestClient client = test.client(name);
        client.connect(node, "main");
        return client;
    }

    /** Newest counts of {@code main} on a node's disk, by key. */
    private static TreeMap<String, Long> counts(SimNode node) {
        TreeMap<String, Long> counts = new TreeMap<>();
        node.kill();
        node.host().boot(services -> {
            try (Engine engine = HeapEngine.open(services.disk())) {
                engine.forEachVersion(
                        SystemTables.statements(
                                new TenantId(BootstrapLayout.FIRST_APPLICATION_TENANT)),
                        version -> {
                            counts.merge(
                                    version.key().toString(),
                                    StatementRecord.decode(version.value()).count(),
                                    Math::max);
                            return true;
                        });
            }
            return Behaviors.empty();
        });
        return counts;
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void while_a_draining_server_writes_its_statistics_it_refuses_what_others_plan_onto_it(
            String isWritten, int refused) {
        ClusterConfig config = ClusterConfig.of(3, TestCluster.V24_1)
                .with(VirtualClusterConfig.of("main", 9)
                        .with("sql.stats.flush.enabled", isWritten));
        try (TestCluster test = TestCluster.up(config)) {
            TestClient client = connected(test, "c1", "n1");
            client.execute("CREATE TABLE t (k INT8 PRIMARY KEY, v INT8)");
            client.execute(COUNT);
            assertThat(client.execute(COUNT).work().flows()).isEqualTo(2);
            TestClient other = connected(test, "c3", "n3");
            for (int i = 0; i < STATEMENTS; i++) {
                other.execute("SELECT v AS v" + i + " FROM t WHERE k = 1");
            }
            test.cluster.node("n3").drain(DrainOptions.DEFAULT, outcome -> {});
            test.runUntil(
                    () -> test.changes("drain.phase").contains("n3 node=n3 tenant=main phase=done"),
                    10);
            test.runFor(0.02);
            assertThat(client.execute(COUNT).error()).isEmpty();
            assertThat(test.changes("flow.refused")).hasSize(refused);
            test.runFor(1);
            assertThat(test.changes("statistics.flushed"))
                    .filteredOn(line -> line.startsWith("n3 tenant=main"))
                    .hasSize(refused)
                    .allMatch(line -> line.endsWith("statements=" + STATEMENTS));
        }
    }

    /** Two servers add to the row of one statement; constants make no other statement of it. */
    @ParameterizedTest
    @CsvSource({"10s, 10", "10m, 0"})
    void after_each_interval_servers_add_what_they_ran_to_one_row_a_statement(
            String interval, long ran) {
        ClusterConfig config = ClusterConfig.of(3, TestCluster.V24_1)
                .with(VirtualClusterConfig.of("main", 1)
                        .with("sql.stats.flush.interval", interval));
        try (TestCluster test = TestCluster.up(config)) {
            connected(test, "c0", "n1").execute("CREATE TABLE t (k INT8 PRIMARY KEY)");
            for (String node : new String[] {"n1", "n2"}) {
                TestClient client = connected(test, "c-" + node, node);
                for (int i = 0; i < 5; i++) {
                    client.execute("select k from t  WHERE k = " + i);
                }
            }
            test.runFor(13);
            assertThat(counts(test.cluster.node("n3")).values().stream()
                            .mapToLong(Long::longValue)
                            .max()
                            .orElse(0))
                    .isEqualTo(ran);
        }
    }
}
