package io.biplane.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Scenario;
import io.biplane.junit.Swarm;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;

import java.time.Duration;

/** Tests of scenario files: what is expected stands there, or here, or in both. */
class ScenarioFilesTest {
    @BiplaneTest(seeds = 2)
    @Scenario("two-clusters.yaml")
    void a_cluster_does_not_feel_the_end_of_another(Cluster east, SimClock clock) {
        clock.run("9s");
        assertThat(east.nodes()).allMatch(node -> node.isLive());
        assertThat(east.load("reports").errors()).isPositive();
        assertThat(east.load("orders").errors()).isZero();
        assertThat(east.load("orders").slowest()).isLessThan(Duration.ofSeconds(1));
    }

    @BiplaneTest(seeds = 2)
    @Swarm
    @Scenario("any-faults.yaml")
    void clients_are_served_after_any_fault(Load load, SimClock clock) {
        clock.run("20s");
        Expect.sometimes(load.unavailable().toMillis() > 500, "clients felt a fault");
        // Who waits for a machine that has lost its power waits until he gives up.
        clock.await(() -> load.since(Duration.ofSeconds(20)).acknowledged() > 0).within("20s");
    }
}
