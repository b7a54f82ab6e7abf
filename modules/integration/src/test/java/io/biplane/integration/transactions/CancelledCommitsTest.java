package io.biplane.integration.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.node.drain.DrainOptions;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/** Commits outlast their statement's time-out, as two of three nodes are down. */
class CancelledCommitsTest {
    private final TestCluster test = TestCluster.up(
            ClusterConfig.of(3, TestCluster.V25_4).with(VirtualClusterConfig.of("main", 1)));

    private final TestClient client = test.client("c1");

    /** The leaseholder of the table, which stays. */
    private final SimNode gateway = test.cluster.node("n1");

    private final List<SimNode> others = List.of(test.cluster.node("n2"), test.cluster.node("n3"));

    @BeforeEach
    void loseQuorum() {
        client.connect(gateway.name(), "main");
        client.execute("CREATE TABLE t (k INT8 PRIMARY KEY, v INT8)");
        assertThat(client.execute("UPSERT INTO t VALUES (1, 0)").error()).isEmpty();
        client.execute("SET statement_timeout = '1s'");
        others.forEach(SimNode::kill);
    }

    @AfterEach
    void close() {
        test.close();
    }

    private void regainQuorum() {
        others.forEach(SimNode::boot);
    }

    private void timesOut(String sql) {
        long begunAtNanos = test.sim.nowNanos();
        assertThat(client.execute(sql).error().orElseThrow().toString())
                .contains("40003", "statement timeout");
        assertThat(test.sim.nowNanos() - begunAtNanos).isBetween(1_000_000_000L, 1_100_000_000L);
    }

    @Test
    void when_aCommitHasReachedItsLeaseholder_then_itMayTakeEffectBehindItsTimeout() {
        client.execute("BEGIN");
        assertThat(client.execute("UPSERT INTO t VALUES (1, 7)").error()).isEmpty();
        timesOut("COMMIT");
        regainQuorum();
        test.runFor(20);
        assertThat(test.rows("main", "SELECT v FROM t")).containsExactly("[7]");
    }

    @Test
    void when_aClientWritesAgainAndAgain_then_noWriteThatTimedOutOvertakesTheLast() {
        int value = 0;
        while (value < 8) {
            timesOut("UPSERT INTO t VALUES (1, " + ++value + ")");
        }
        regainQuorum();
        while (client.execute("UPSERT INTO t VALUES (1, " + ++value + ")")
                .error()
                .isPresent()) {
            assertThat(value).isLessThan(40);
        }
        test.runFor(5);
        assertThat(test.rows("main", "SELECT v FROM t")).containsExactly("[" + value + "]");
    }

    @Test
    void when_aCommitStillWaitsForItsDescriptorLease_then_itIsNeverSent() {
        client.execute("BEGIN");
        assertThat(client.execute("UPSERT INTO t VALUES (1, 7)").error()).isEmpty();
        test.runFor(45);
        timesOut("COMMIT");
        regainQuorum();
        test.runFor(20);
        assertThat(test.rows("main", "SELECT v FROM t")).containsExactly("[0]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void when_itsSessionEnds_then_theCommitHoldsUpNoSchemaChangeOnceItIsOver(boolean hangsUp) {
        client.execute("SET idle_in_session_timeout = '1s'");
        timesOut("DELETE FROM t WHERE k = 1");
        if (hangsUp) {
            client.close();
        }
        test.runFor(1.5);
        assertThat(client.closed).hasSize(hangsUp ? 0 : 1);
        regainQuorum();
        test.runFor(10);
        long begunAtNanos = test.sim.nowNanos();
        test.rows("main", "CREATE INDEX i ON t (v)");
        assertThat(test.sim.nowNanos() - begunAtNanos).isLessThan(1_000_000_000L);
    }

    @Test
    void when_itsNodeDrains_then_theSessionStaysForTheOutcomeUpToTheLimit() {
        timesOut("UPSERT INTO t VALUES (1, 7)");
        gateway.drain(DrainOptions.DEFAULT, outcome -> {});
        test.runFor(2);
        assertThat(client.closed).isEmpty();
        test.runFor(9);
        assertThat(client.closed.get(0).sqlState()).isEqualTo("57P01");
    }
}
