package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** What a test names and never tries is told, and what it has tried counts. */
class UntriedTest {
    @TempDir
    Path folder;

    private Launched launch(Class<?> tests, String name, String... settings) {
        return Launched.run(Launched.method(tests, name), folder, settings);
    }

    @Nodes(1)
    @Scenario(set = "load.more={ workload: bank, clients: 1, rate: 20/s }")
    static class TwoLoads {
        @BiplaneTest(seeds = 1)
        void unnamed(Load load, SimClock clock) {
            clock.run("200ms");
            assertThat(load.errors()).isZero();
        }

        @BiplaneTest(seeds = 1)
        void named(Cluster cluster, SimClock clock) {
            clock.run("200ms");
            assertThat(cluster.load("more").errors()).isZero();
        }
    }

    @Test
    void when_a_scenario_has_several_loads_then_a_test_has_to_name_one() {
        assertThat(launch(TwoLoads.class, "unnamed").messages())
                .singleElement()
                .asString()
                .contains("TestMistake at UntriedTest.java:", "kv, more", "cluster.load(\"kv\")");
        assertThat(launch(TwoLoads.class, "named").lines())
                .containsExactly("successful seeds 1 to 1");
    }
}
