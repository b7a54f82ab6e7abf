package io.biplane.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.Scenario;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Fault;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;

import java.time.Duration;
import java.util.List;

/** Several nodes that fail at once: a zone, a region, the quorum of the control plane. */
@Scenario(set = "load.kv.rate=10/s")
class CorrelatedFailuresTest {
    @BiplaneTest(seeds = 1)
    @Nodes(6)
    void clients_are_served_without_a_zone(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        chaos.kill("zone(us-east-a)");
        assertThat(cluster.nodes()).filteredOn(node -> node.isRunning()).hasSize(4);
        Duration lost = clock.now();
        clock.await(() -> load.since(lost).acknowledged() > 10).within("20s");
    }

    @BiplaneTest(seeds = 1)
    @Nodes(6)
    @Scenario(set = {"clusters.*.regions=[eu-west, us-east, us-west]", "load.kv.timeout=3s"})
    void clients_are_served_without_a_region(
            Cluster cluster, Chaos chaos, Load load, SimClock clock) {
        chaos.isolate("region(eu-west)");
        clock.await(() -> !cluster.node("n1").isLive() && !cluster.node("n4").isLive())
                .within("20s");
        Duration givenUp = clock.now();
        clock.await(() -> load.since(givenUp).acknowledged() > 5).within("20s");
    }

    /** The table's range keeps all its replicas. */
    @BiplaneTest(seeds = 1)
    @Nodes(8)
    @Scenario(
            set = {
                "clusters.*.version=24.1",
                "clusters.*.replicas={ main.kv: [n1, n2, n3], system.liveness: [n4, n5, n6, n7, n8] }"
            })
    void epoch_leases_run_out_without_a_quorum_of_the_liveness_range(
            Cluster cluster, Chaos chaos, SimClock clock) {
        Fault outage = chaos.kill("liveness_quorum");
        clock.await(() -> !cluster.hasLeaseholder("main.kv")).within("7s");
        assertThat(List.of("n1", "n2", "n3"))
                .allMatch(node -> cluster.node(node).isRunning());
        outage.heal();
        clock.await(() -> cluster.hasLeaseholder("main.kv")).within("20s");
    }
}
