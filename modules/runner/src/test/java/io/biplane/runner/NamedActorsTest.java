package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.ClusterVersion;
import io.biplane.kernel.sim.Simulation;
import io.biplane.scenario.language.types.ActorText;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.VirtualClusterConfig;
import io.biplane.testbed.fault.Faults;

import org.junit.jupiter.api.Test;

/** The actors that a scenario may name live on a node that serves. */
final class NamedActorsTest {
    @Test
    void when_aNodeServes_then_itHasEachActorTheLanguageKnows() {
        try (Simulation simulation = Simulation.builder().seed(1).build()) {
            SimCluster cluster = SimCluster.create(
                    simulation,
                    ClusterConfig.of(1, ClusterVersion.parse("24.1"))
                            .with(VirtualClusterConfig.of("main", 1)));
            cluster.boot();
            assertThat(cluster.runUntilReady(60_000_000_000L)).isTrue();
            Faults faults = new Faults(simulation);
            assertThat(ActorText.OF_NODE)
                    .allMatch(actor -> faults.hasActor("n1", "/user/" + actor));
            assertThat(faults.hasActor("n1", "/user/virtual-clusters/main")).isTrue();
            assertThat(faults.hasActor("n1", "/user/somebody")).isFalse();
        }
    }
}
