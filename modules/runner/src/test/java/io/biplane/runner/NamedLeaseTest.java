package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.result.FaultWindow;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** A run begins with a lease on the node that {@code replicas} names for it. */
class NamedLeaseTest {
    private static final String FILE = """
            scenario: a lease is where the file says
            clusters:
              east:
                nodes: 5
                version: "24.1"
                storage: heap
                replication: 5
                replicas: { main.kv: { nodes: [n1, n2, n3, n4, n5], lease: n1 } }
            load: { kv: { workload: kv, clients: 1, rate: 5/s } }
            horizon: 2s
            timeline:
              - { at: 1s, pause: leaseholder(main.kv), for: 100ms }
            """;

    /** With seed 156 n4 wins the range's first election, and kept the lease. */
    @Test
    void when_anotherNodeIsElectedFirst_then_itHandsTheLeaseOver() throws Exception {
        ScenarioFile file = ScenarioFile.parse("named.yaml", FILE, Overrides.NONE);
        List<String> steps = new ArrayList<>();
        SeedRun.measure(
                new BiplaneEngine(),
                new RunHeader(file.scenarios(156), file.file(), "test", List.of()),
                () -> false,
                new RunObserver() {
                    @Override
                    public void stepFired(FaultWindow window) {
                        steps.add(window.label());
                    }
                });
        assertThat(steps).containsExactly("pause n1");
    }
}
