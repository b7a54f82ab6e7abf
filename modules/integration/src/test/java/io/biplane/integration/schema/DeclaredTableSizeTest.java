package io.biplane.integration.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Padding;
import io.biplane.base.key.Span;
import io.biplane.base.random.Latency;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.backup.PreloadedRows;
import io.biplane.testbed.backup.RangeSpread;
import io.biplane.testbed.backup.TablePadding;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.NodeConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;
import io.biplane.testbed.cluster.ZoneConformance;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.schema.IndexCheck;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A regional-by-row table with padding, on two nodes in each of three regions. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DeclaredTableSizeTest {
    private static final int NODES = 6;
    private static final long BYTES = 3_600_000_000L;
    private static final double DISK_BYTES_PER_SECOND = 125 << 20;

    private static TestCluster test;

    @BeforeAll
    static void start() {
        test = TestCluster.withoutWireCheck(ClusterConfig.of(NODES, TestCluster.V25_2)
                .withNodes(IntStream.rangeClosed(1, NODES)
                        .mapToObj(n -> NodeConfig.of(n).at("r" + n % 3, "z" + n))
                        .toList())
                .with(VirtualClusterConfig.of("main", 1)));
        test.sim.network().betweenRegions(Latency.fixed(5_000_000));
        test.rows(
                "main",
                "CREATE DATABASE d PRIMARY REGION r0 REGIONS r0, r1, r2 SURVIVE REGION FAILURE");
        test.rows(
                "main",
                "CREATE TABLE d.t (id INT8 PRIMARY KEY, n INT8, s STRING) LOCALITY REGIONAL BY ROW");
        test.rows(
                "main",
                "INSERT INTO d.t (crdb_region, id, n, s) SELECT ('r' || (g % 3)::STRING)"
                        + "::d.crdb_internal_region, g, g, repeat('x', 20) FROM generate_series(1, 90) AS g");
        test.runFor(3);
        test.runUntil(() -> ZoneConformance.firstViolation(test.cluster).isEmpty(), 60);
        TablePadding padding =
                new TablePadding(test.cluster.storedTables(), table(), BYTES, BYTES / 12.0);
        RangeSpread.run(test.cluster, padding.splits(), padding.firstKeys());
        PreloadedRows.store(test.cluster, padding.pairs());
    }

    @AfterAll
    static void close() {
        test.close();
    }

    private static StoredTable table() {
        TenantId tenant = test.cluster.storedTables().tenantOf("main").orElseThrow();
        return new StoredTable(
                TenantKeys.prefix(tenant),
                test.cluster.storedTables().catalogOf(tenant).tables().stream()
                        .filter(table -> table.name().equals("t"))
                        .findFirst()
                        .orElseThrow());
    }

    /**
     * Of one version per key: an attempt writes again what its predecessor has not checkpointed.
     */
    private static double bytes(Span span) {
        TreeMap<Key, Integer> sizes = new TreeMap<>();
        test.cluster
                .storedTables()
                .versions(span)
                .forEach(version -> sizes.putIfAbsent(version.key(), version.valueBytes()));
        return sizes.values().stream().mapToLong(size -> size).sum();
    }

    private static List<StatementResult> begin(String sql) {
        List<StatementResult> results = new ArrayList<>();
        test.cluster.node("n1").runSql("main", sql, results::add);
        return results;
    }

    private static void await(List<StatementResult> results) {
        test.runUntil(() -> !results.isEmpty(), 120);
        assertThat(results.getFirst().error()).isEmpty();
    }

    private static void awaitPadding(Span index) {
        for (int i = 0; i < 100 && bytes(index) < 1e6; i++) {
            test.runFor(0.25);
        }
    }

    /** Each node reads its share of the table, and writes its share of five replicas twice. */
    @Test
    @Order(1)
    void when_anIndexIsBuilt_then_itTakesAsLongAsTheDisksNeed() {
        test.changes.clear();

        List<StatementResult> results = begin("CREATE INDEX ON d.t (n)");
        // Splitting and scattering the new ranges takes some seconds, whatever their size.
        test.runFor(3);
        awaitPadding(table().secondary().getFirst().span());
        long startNanos = test.sim.nowNanos();
        await(results);

        double index = bytes(table().secondary().getFirst().span());
        assertThat(index / BYTES).isBetween(0.2, 0.6);
        assertThat((test.sim.nowNanos() - startNanos) / 1e9)
                .isCloseTo(
                        (BYTES + 2 * 5 * index) / NODES / DISK_BYTES_PER_SECOND,
                        withinPercentage(20));
        assertThat(test.changes)
                .noneMatch(event -> event.change() instanceof KvServerChange.SnapshotSent sent
                        && sent.bytes() > 1_000_000);
        assertThat(test.rows("main", "SELECT count(*), sum(n) FROM d.t@t_n_idx"))
                .isEqualTo(test.rows("main", "SELECT 90, 4095"));
    }

    @Test
    @Order(2)
    void when_aWorkingNodeDies_then_theIndexIsCompletedWithItsSize() {
        List<StatementResult> results = begin("CREATE UNIQUE INDEX ON d.t (n) WHERE id % 2 = 0");
        test.runFor(3);
        awaitPadding(table().secondary().getLast().span());
        // With these rows as its sample, the next attempt would make the index far smaller.
        test.rows(
                "main",
                "UPDATE d.t SET s = repeat('x', 20000) WHERE crdb_region = 'r1' AND id = 1");
        assertThat(results).isEmpty();

        test.cluster.node("n2").kill();
        test.cluster.node("n2").boot();
        await(results);

        assertThat(bytes(table().secondary().getLast().span()))
                .isCloseTo(bytes(table().secondary().getFirst().span()) / 2, withinPercentage(20));
        TreeMap<Key, Integer> sizes = new TreeMap<>();
        assertThat(test.cluster
                        .storedTables()
                        .versions(table().secondary().getLast().span()))
                .filteredOn(version -> Padding.isKey(version.key()))
                .as("padding that a second attempt writes again keeps its size")
                .allMatch(version -> version.valueBytes()
                        == sizes.computeIfAbsent(version.key(), _ -> version.valueBytes()))
                .hasSizeGreaterThan(sizes.size());
        assertThat(IndexCheck.of(test.cluster, OptionalLong.empty())
                        .orElseThrow()
                        .outcome())
                .isEqualTo(Outcome.HELD);
    }
}
