package io.biplane.testbed.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.ClusterVersion;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.cluster.VirtualClusterConfig;
import io.biplane.testbed.wire.ClusterWire;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The series of a cluster with the virtual clusters {@code one} and {@code two}. */
class MetricRegistryTest {
    private static final long SECOND = 1_000_000_000L;

    private final Simulation sim = simulation();
    private final SimCluster cluster = cluster(sim);
    private final MetricRegistry registry = MetricRegistry.watch(cluster);

    private static Simulation simulation() {
        return Simulation.builder()
                .seed(1)
                .stopOnBugs(true)
                .codecs(ClusterWire.CODECS)
                .build();
    }

    private static SimCluster cluster(Simulation sim) {
        return SimCluster.create(
                sim,
                ClusterConfig.of(3, new ClusterVersion(25, 4))
                        .with(VirtualClusterConfig.of("one", 1))
                        .with(VirtualClusterConfig.of("two", 1)));
    }

    private static void boot(SimCluster cluster) {
        cluster.boot();
        assertThat(cluster.runUntilReady(60 * SECOND)).isTrue();
    }

    private static void work(SimCluster cluster) {
        SimNode node = cluster.node("n1");
        List<Runnable> steps = List.of(
                () -> node.runSql("one", "CREATE TABLE t (k INT8 PRIMARY KEY)", any -> {}),
                () -> node.runTransaction("one", List.of("INSERT INTO t VALUES (1)"), any -> {}),
                () -> node.runSql("one", "INSERT INTO t VALUES (1)", any -> {}),
                () -> node.abandonTransaction("one", "SELECT 1", any -> {}),
                () -> node.runSql("one", "ALTER TABLE t SPLIT AT VALUES (5)", any -> {}),
                () -> node.runSql("one", "BACKUP INTO 's3://b/one'", any -> {}));
        for (Runnable step : steps) {
            step.run();
            cluster.simulation().runFor(SECOND);
        }
        cluster.simulation().runFor(3 * SECOND);
    }

    @AfterEach
    void close() {
        sim.close();
    }

    private long sum(String name, String tenant) {
        return registry.read().values().stream()
                .flatMap(node -> node.samples().stream())
                .filter(sample -> sample.name().equals(name) && sample.tenant().equals(tenant))
                .mapToLong(NodeMetrics.Sample::value)
                .sum();
    }

    private List<String> scrape(Exposition exposition, String virtualCluster) {
        return exposition
                .text(registry.read().get("n1").seenBy(virtualCluster))
                .lines()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    private static List<String> series(List<String> lines) {
        return lines.stream().map(line -> line.substring(0, line.indexOf(' '))).toList();
    }

    @Test
    void when_oneClusterWorks_then_onlyItsSeriesMove_andEachScrapeHasOnlyItsOwn() {
        boot(cluster);
        List<String> atStart = scrape(Exposition.VARS, "one");
        assertThat(atStart).isNotEmpty().allMatch(line -> line.matches(".* 0(\\.0)?"));

        work(cluster);

        assertThat(series(scrape(Exposition.VARS, "one"))).isEqualTo(series(atStart));
        assertThat(scrape(Exposition.VARS, "two"))
                .allMatch(line -> line.matches(".*node_id=\"1\",tenant=\"two\".* 0(\\.0)?"));
        assertThat(scrape(Exposition.VARS, "system"))
                .containsAll(scrape(Exposition.VARS, "one"))
                .contains("liveness_livenodes{node_id=\"1\",tenant=\"system\"} 3.0");
        assertThat(scrape(Exposition.STATIC_LABELS, "one"))
                .contains(
                        "sql_count{node_id=\"1\",query_type=\"insert\",tenant=\"one\"} 1.0",
                        "sql_txn_latency_count{node_id=\"1\",tenant=\"one\"} 5");
        assertThat(Stream.of(
                                "sql_query_count",
                                "sql_txn_begin_count",
                                "sql_txn_commit_count",
                                "sql_failure_count",
                                "sql_txn_abort_count",
                                "sql_txns_open",
                                "sql_conns",
                                "sql_new_conns",
                                "jobs_backup_resume_completed",
                                "jobs_backup_currently_running")
                        .map(name -> sum(name, "one")))
                .containsExactly(9L, 2L, 1L, 1L, 1L, 1L, 1L, 6L, 1L, 0L);
        assertThat(sum("range_splits", "system")).isOne();
        assertThat(sum("replicas_leaseholders", "system"))
                .isEqualTo(cluster.ranges().size());
        assertThat(sum("raft_rcvd_app", "system")).isPositive();

        try (Simulation unwatched = simulation()) {
            SimCluster same = cluster(unwatched);
            boot(same);
            work(same);
            assertThat(unwatched.trace().digest())
                    .as("counting changes no run")
                    .isEqualTo(sim.trace().digest());
        }

        cluster.node("n1").restart();
        assertThat(cluster.runUntilReady(60 * SECOND)).isTrue();
        assertThat(scrape(Exposition.VARS, "one")).as("a new process").isEqualTo(atStart);
    }

    @Test
    void when_aNameGoesToAnotherCluster_then_pausedJobsStayWithTheirOwn() {
        boot(cluster);
        run("one", "CREATE TABLE t (k INT8 PRIMARY KEY)");
        run("one", "DROP TABLE t");
        run("one", "PAUSE JOBS SELECT job_id FROM [SHOW JOBS]");
        String paused = "jobs_schema_change_gc_currently_paused";
        assertThat(sum(paused, "one")).isOne();

        run("system", "ALTER VIRTUAL CLUSTER one STOP SERVICE");
        run("system", "ALTER VIRTUAL CLUSTER one RENAME TO old");
        run("system", "CREATE VIRTUAL CLUSTER one");
        run("system", "ALTER VIRTUAL CLUSTER one START SERVICE SHARED");
        run("system", "ALTER VIRTUAL CLUSTER old START SERVICE SHARED");

        assertThat(List.of(sum(paused, "one"), sum(paused, "old"))).containsExactly(0L, 1L);
    }

    private void run(String virtualCluster, String sql) {
        List<StatementResult> results = new ArrayList<>();
        cluster.runSql(virtualCluster, sql, results::add);
        sim.runFor(3 * SECOND);
        assertThat(results)
                .as(sql)
                .singleElement()
                .matches(result -> result.error().isEmpty());
    }

    @Test
    void when_aZoneWantsMoreReplicas_then_aRangeWithOnlyLiveOnesIsUnderReplicated() {
        try (Simulation other = simulation()) {
            SimCluster four = SimCluster.create(
                    other,
                    ClusterConfig.of(4, new ClusterVersion(25, 4))
                            .with(VirtualClusterConfig.of("one", 1)));
            boot(four);
            Statements statements = new Statements(four);
            statements.must("one", "CREATE TABLE t (k INT8 PRIMARY KEY)");
            RangeDescriptor range = four.tableRanges("one", 0).getFirst();
            four.nodes().stream()
                    .filter(node -> !range.isOn(node.id().orElseThrow()))
                    .forEach(SimNode::kill);
            other.runFor(12 * SECOND);
            assertThat(RangeCensus.underreplicated(four))
                    .extracting(RangeDescriptor::id)
                    .doesNotContain(range.id());

            statements.must("one", "ALTER TABLE t CONFIGURE ZONE USING num_replicas = 4");
            other.runFor(5 * SECOND);

            assertThat(RangeCensus.underreplicated(four))
                    .extracting(RangeDescriptor::id)
                    .contains(range.id());
        }
    }

    /** The first leaves no node live; the second has a live node where a replica was. */
    @ParameterizedTest
    @CsvSource({"false, ranges_unavailable", "true, ranges_underreplicated"})
    void when_replicasAreGone_then_eachRangeIsCountedOnce(boolean wipes, String gauge) {
        boot(cluster);
        sim.runFor(10 * SECOND);
        cluster.node("n3").powerOff();
        if (wipes) {
            cluster.node("n3").wipe();
            cluster.node("n3").boot();
        } else {
            cluster.node("n2").kill();
        }
        sim.runFor(20 * SECOND);

        assertThat(sum(gauge, "system")).isPositive().isEqualTo(cluster.ranges().size());
    }
}
