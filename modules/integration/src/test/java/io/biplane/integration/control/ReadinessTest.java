package io.biplane.integration.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kernel.fault.HostFault;
import io.biplane.kvserver.liveness.Membership;
import io.biplane.node.drain.DrainOptions;
import io.biplane.sqlserver.connect.ConnectProtocol;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.NodeStatus;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.api.Test;

/** What {@code /health?ready=1} says of a node that is up and no use. */
class ReadinessTest {
    /** A hanging disk keeps the node, which has no system range, from renewing its record. */
    @Test
    void when_aNodeIsNotLive_then_itIsNotReadyUntilItIs() {
        ClusterConfig config =
                ClusterConfig.of(3, TestCluster.V25_4).with(VirtualClusterConfig.of("main", 1));
        try (TestCluster test = TestCluster.up(config)) {
            test.runFor(3);
            TestClient client = test.client("c1");
            assertThat(client.health("n3", "main").reason()).isEmpty();
            test.cluster.node("n3").host().begin(new HostFault.DiskStall());
            test.runFor(2.5);
            assertThat(client.health("n3", "main").reason()).isEmpty();
            test.runFor(4);
            assertThat(client.health("n3", "main").reason()).isEqualTo("node is not healthy");
            assertThat(client.health("n3", "main").status()).isEqualTo(503);
            assertThat(client.health("n1", "main").status()).isEqualTo(200);
            test.cluster.node("n3").host().heal();
            test.runFor(3.5);
            assertThat(client.health("n3", "main").reason()).isEmpty();
        }
    }

    /** It has all others for dead; once its word was the last, and nobody was live. */
    @Test
    void when_aNodeIsCutOff_then_itAloneIsUnavailable() {
        ClusterConfig config =
                ClusterConfig.of(3, TestCluster.V25_4).with(VirtualClusterConfig.of("main", 1));
        try (TestCluster test = TestCluster.up(config)) {
            test.runFor(3);
            test.cluster.simulation().network().isolate("n3");
            test.runFor(15);
            assertThat(test.cluster.status())
                    .extracting(NodeStatus::state)
                    .containsExactly("live", "live", "unavailable");
        }
    }

    /** SQL servers that drain because their service was stopped say nothing of their nodes. */
    @Test
    void when_aServiceIsStoppedAndStarted_then_itsNodesAreLiveAllTheTime() {
        ClusterConfig config =
                ClusterConfig.of(3, TestCluster.V25_4).with(VirtualClusterConfig.of("main", 1));
        try (TestCluster test = TestCluster.up(config)) {
            for (String change : new String[] {"STOP SERVICE", "START SERVICE SHARED"}) {
                assertThat(test.sql("system", "ALTER VIRTUAL CLUSTER main " + change)
                                .error())
                        .isEmpty();
                test.runFor(3);
                assertThat(test.cluster.status())
                        .extracting(NodeStatus::state)
                        .containsExactly("live", "live", "live");
            }
        }
    }

    /** Its process goes on until somebody ends it. */
    @Test
    void when_aNodeIsDecommissioned_then_itIsShownAsThat() {
        ClusterConfig config =
                ClusterConfig.of(4, TestCluster.V25_4).with(VirtualClusterConfig.of("main", 1));
        try (TestCluster test = TestCluster.up(config)) {
            test.cluster.setMembership(
                    test.cluster.node("n4").id().orElseThrow(),
                    Membership.DECOMMISSIONING,
                    isStored -> {});
            test.runFor(6);
            assertThat(test.cluster.status())
                    .extracting(NodeStatus::state)
                    .containsExactly("live", "live", "live", "decommissioning");
        }
    }

    private static ClusterConfig unreadyForFiveSeconds() {
        return ClusterConfig.of(3, TestCluster.V25_4)
                .with(VirtualClusterConfig.of("main", 1)
                        .with("server.shutdown.initial_wait", "5s"));
    }

    @Test
    void when_aServiceIsBeingStopped_then_itsServersAreUnreadyUntilItIsStartedAgain() {
        try (TestCluster test = TestCluster.up(unreadyForFiveSeconds())) {
            TestClient operator = test.client("c1");
            operator.connect("n1", "system");
            operator.send("ALTER VIRTUAL CLUSTER main STOP SERVICE");
            test.runFor(2);
            assertThat(test.changes("tenant.stopped")).isEmpty();
            TestClient balancer = test.client("c2");
            assertThat(balancer.health("n2", "main").status()).isEqualTo(503);
            assertThat(balancer.health("n2", "system").status()).isEqualTo(200);
            test.runUntil(() -> !operator.replies.isEmpty(), 30);
            operator.execute("ALTER VIRTUAL CLUSTER main START SERVICE SHARED");
            test.runFor(3);
            assertThat(balancer.health("n2", "main").status()).isEqualTo(200);
        }
    }

    @Test
    void when_aNodeDrains_then_theSystemIsReadyUntilItsOwnServerDrains() {
        try (TestCluster test = TestCluster.up(unreadyForFiveSeconds())) {
            TestClient client = test.client("c1");
            test.cluster.node("n3").drain(DrainOptions.DEFAULT, outcome -> {});
            test.runFor(2);
            assertThat(client.health("n3", "main").reason()).isEqualTo("node is shutting down");
            assertThat(client.health("n3", "system").status()).isEqualTo(200);
            test.runUntil(() -> !test.changes("drain.done").isEmpty(), 30);
            assertThat(client.health("n3", "system").reason()).isEqualTo("node is shutting down");
            assertThat(client.connect("n3", "system")).isEqualTo(ConnectProtocol.Refused.DRAINING);
        }
    }

    @Test
    void when_aNodeHasDrained_then_clientsOfTheDefaultTargetWaitInVainUntilOneDeadline() {
        try (TestCluster test = TestCluster.up(unreadyForFiveSeconds())) {
            test.cluster.node("n3").drain(DrainOptions.DEFAULT, outcome -> {});
            test.runUntil(() -> !test.changes("drain.done").isEmpty(), 30);
            TestClient first = test.client("c1");
            TestClient second = test.client("c2");
            long begunAtNanos = test.sim.nowNanos();
            first.dial("n3", "main", "root");
            test.runFor(6);
            assertThat(second.connect("n3", "main"))
                    .isInstanceOfSatisfying(
                            ConnectProtocol.Refused.class,
                            refused -> assertThat(refused.sqlState()).isEqualTo("08000"));
            assertThat((test.sim.nowNanos() - begunAtNanos) / 1e9).isBetween(10.0, 10.1);
        }
    }
}
