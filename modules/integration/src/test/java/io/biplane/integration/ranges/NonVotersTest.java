package io.biplane.integration.ranges;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.random.Latency;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kvserver.liveness.Membership;
import io.biplane.sql.session.ResultColumn;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.NodeConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;
import io.biplane.testbed.cluster.ZoneConformance;
import io.biplane.testbed.metrics.MetricRegistry;
import io.biplane.testbed.metrics.NodeMetrics;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Nodes 1 to 3 are in region a, 4 to 6 in b and 7 to 9 in c, a round trip of 66 ms apart. */
class NonVotersTest {
    private static final List<String> REGIONS = List.of("a", "b", "c");
    private static final long ONE_WAY_NANOS = 33_000_000L;

    private final TestCluster test = TestCluster.up(ClusterConfig.of(9, TestCluster.V25_2)
            .withNodes(IntStream.rangeClosed(1, 9)
                    .mapToObj(n -> NodeConfig.of(n).at(REGIONS.get((n - 1) / 3), "z" + n))
                    .toList())
            .with(VirtualClusterConfig.of("main", 1)));

    private final MetricRegistry metrics = MetricRegistry.watch(test.cluster);

    @AfterEach
    void close() {
        test.close();
    }

    private void configure(String table, String home, int voters) {
        test.rows(
                "main",
                "ALTER TABLE " + table + " CONFIGURE ZONE USING num_replicas = 5, num_voters = "
                        + voters
                        + ", constraints = '{+region=a: 1, +region=b: 1, +region=c: 1}', voter_constraints = '"
                        + (voters == 3 ? "[+region=%s]" : "{+region=%s: 2}").formatted(home)
                        + "', lease_preferences = '[[+region=" + home + "]]'");
    }

    /** Takes about three seconds. */
    private void awaitPlacement() {
        for (int i = 0; i < 24 && !isPlaced(); i++) {
            test.runFor(0.25);
        }
        assertThat(ZoneConformance.firstViolation(test.cluster)).isEmpty();
    }

    private boolean isPlaced() {
        return test.cluster.ranges().stream().noneMatch(RangeDescriptor::isChanging)
                && ZoneConformance.firstViolation(test.cluster).isEmpty();
    }

    /** SHOW RANGES reads the addressing records, which follow a change a moment later. */
    private void awaitShown(String table, String column, String... anyOf) {
        for (int i = 0; i < 8 && !List.of(anyOf).contains(regions(table, column)); i++) {
            test.runFor(0.25);
        }
        assertThat(regions(table, column)).isIn(List.of(anyOf));
    }

    /** The regions of the nodes in a column of SHOW RANGES, such as {@code aab}. */
    private String regions(String table, String column) {
        StatementResult result = test.sql("main", "SHOW RANGES FROM TABLE " + table);
        int index = result.columns().stream().map(ResultColumn::name).toList().indexOf(column);
        return result.columns()
                .get(index)
                .type()
                .kind()
                .format(result.rows().getFirst().value(index))
                .replaceAll("[{},]", "")
                .replaceAll("[1-3]", "a")
                .replaceAll("[4-6]", "b")
                .replaceAll("[7-9]", "c");
    }

    @Test
    void when_zonesChange_then_replicasAreAddedPromotedDemotedAndRemovedWithinSeconds() {
        int tables = 3;
        for (int i = 0; i < tables; i++) {
            test.rows("main", "CREATE TABLE t" + i + " (k INT8 PRIMARY KEY)");
        }
        test.rows("main", "INSERT INTO t1 VALUES (1)");
        for (int i = 0; i < tables; i++) {
            configure("t" + i, REGIONS.get(i % 3), 3);
        }
        test.sim.network().betweenRegions(Latency.fixed(ONE_WAY_NANOS));
        awaitPlacement();
        awaitShown("t1", "voting_replicas", "bbb");
        awaitShown("t1", "non_voting_replicas", "ac");
        awaitShown("t1", "learner_replicas", "");

        configure("t1", "b", 5);
        configure("t2", "a", 3);
        awaitPlacement();
        awaitShown("t1", "voting_replicas", "aabbc", "abbcc");
        awaitShown("t2", "voting_replicas", "aaa");
        awaitShown("t2", "non_voting_replicas", "bc");

        configure("t1", "c", 3);
        test.rows("main", "ALTER TABLE t2 CONFIGURE ZONE DISCARD");
        awaitPlacement();
        awaitShown("t1", "voting_replicas", "ccc");
        awaitShown("t2", "non_voting_replicas", "");
        assertThat(test.rows("main", "SELECT k FROM t1")).hasSize(1);
        assertThat(List.of("removenonvoterreplica", "nonvoterpromotions", "voterdemotions"))
                .allSatisfy(name -> assertThat(sum("queue_replicate_" + name)).isPositive());
    }

    @Test
    void when_aTableHasNonVoters_then_theyServeStaleReadsAndAreInNoQuorum() {
        test.rows("main", "CREATE TABLE t (k INT8 PRIMARY KEY)");
        test.rows("main", "INSERT INTO t VALUES (1)");
        test.rows("main", "ALTER TABLE t CONFIGURE ZONE USING constraints = '[+region=a]'");
        awaitPlacement();
        configure("t", "a", 3);
        awaitPlacement();
        assertThat(sum("queue_replicate_addnonvoterreplica")).isEqualTo(2);
        test.sim.network().betweenRegions(Latency.fixed(ONE_WAY_NANOS));
        test.runFor(5);

        String stale = "SELECT k FROM t AS OF SYSTEM TIME follower_read_timestamp() WHERE k = 1";
        assertThat(leastNanos("n8", stale)).isLessThan(ONE_WAY_NANOS);
        assertThat(leastNanos("n8", "SELECT k FROM t WHERE k = 1"))
                .isGreaterThan(2 * ONE_WAY_NANOS);
        assertThat(leastNanos("n1", "UPSERT INTO t VALUES (2)")).isLessThan(ONE_WAY_NANOS);
    }

    @Test
    void when_aNonVotersNodeLeaves_then_itIsReplaced_andAnotherCanBePromotedByHand() {
        test.rows("main", "CREATE TABLE t (k INT8 PRIMARY KEY)");
        test.rows("main", "ALTER TABLE t CONFIGURE ZONE USING num_replicas = 5, num_voters = 3");
        awaitPlacement();
        NodeId leaving = firstNonVoter();
        test.cluster.setMembership(leaving, Membership.DECOMMISSIONING, _ -> {});
        test.runUntil(() -> !range().isOn(leaving) && isPlaced(), 20);
        assertThat(range().replicas()).hasSize(5);

        NodeId promoted = firstNonVoter();
        String relocate = "ALTER RANGE " + range().id().value() + " RELOCATE ";
        assertThat(test.error("main", relocate + "LEASE TO " + promoted.value()))
                .contains("only a non-voting replica");
        NodeId holder = test.cluster.leaseholder(range().id()).orElseThrow();
        test.rows("main", relocate + "FROM " + holder.value() + " TO " + promoted.value());
        test.runUntil(() -> range().hasVoterOn(promoted) && range().hasNonVoterOn(holder), 1);
    }

    private RangeDescriptor range() {
        return test.cluster
                .ranges(test.cluster
                        .storedTables()
                        .named("main", "t")
                        .orElseThrow()
                        .span())
                .getFirst();
    }

    private NodeId firstNonVoter() {
        return range().replicas().stream()
                .filter(ReplicaDescriptor::isNonVoter)
                .findFirst()
                .orElseThrow()
                .node();
    }

    /** The latency of a statement once the node's caches are warm. */
    private long leastNanos(String node, String sql) {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 3; i++) {
            long start = test.sim.nowNanos();
            List<StatementResult> results = new ArrayList<>();
            test.cluster.node(node).runSql("main", sql, results::add);
            test.runUntil(() -> !results.isEmpty(), 10);
            assertThat(results.getFirst().error()).isEmpty();
            least = Math.min(least, test.sim.nowNanos() - start);
        }
        return least;
    }

    private long sum(String metric) {
        return metrics.read().values().stream()
                .flatMap(node -> node.samples().stream())
                .filter(sample -> sample.name().equals(metric))
                .mapToLong(NodeMetrics.Sample::value)
                .sum();
    }
}
