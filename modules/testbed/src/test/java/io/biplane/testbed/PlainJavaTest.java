package io.biplane.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.random.Latency;
import io.biplane.kernel.network.LinkSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.testbed.client.Load;
import io.biplane.testbed.client.LoadConfig;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.VirtualClusterConfig;
import io.biplane.testbed.fault.Fault;
import io.biplane.testbed.fault.Faults;
import io.biplane.testbed.measure.Samples.Window;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.verdict.HistoryChecks;
import io.biplane.testbed.verdict.Linearizability;
import io.biplane.testbed.workload.KvWorkload;

import org.junit.jupiter.api.Test;

import java.util.List;

/**
 * The test bed without a scenario file: a cluster, a load, a fault and what came of it, as a plain
 * program.
 */
final class PlainJavaTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void a_cluster_a_load_a_fault_and_checks_need_no_file() {
        try (Simulation simulation = Simulation.builder().seed(1).build()) {
            SimCluster cluster = SimCluster.create(
                    simulation,
                    ClusterConfig.of(3, ClusterVersion.parse("24.1"))
                            .with(VirtualClusterConfig.of("main", 1)));
            cluster.boot();
            assertThat(cluster.runUntilReady(60 * SECOND)).isTrue();

            Loads loads = new Loads(cluster, LinkSpec.of(Latency.fixed(500_000)), false);
            Load kv = loads.begin(LoadConfig.of(
                    "kv", "main", new KvWorkload("kv", new KvWorkload.Options(20, 50, 0, 1, 32))));
            simulation.runFor(3 * SECOND);
            Fault dark = new Faults(simulation).isolate(List.of("n1", "n2", "n3"));
            simulation.runFor(2 * SECOND);
            dark.end();
            simulation.runFor(10 * SECOND);
            loads.end(SECOND);
            loads.readFinalState();

            assertThat(kv.samples().longestGap("", new Window(0, 15 * SECOND)).nanos())
                    .isGreaterThan(2 * SECOND);
            assertThat(kv.samples()
                            .total("", new Window(13 * SECOND, 15 * SECOND))
                            .ok())
                    .isEqualTo(200);
            assertThat(HistoryChecks.noLostKvWrites(loads.history().events()).outcome())
                    .isEqualTo(Outcome.HELD);
            assertThat(Linearizability.ofKv(loads.history().events()).outcome())
                    .isEqualTo(Outcome.HELD);
        }
    }
}
