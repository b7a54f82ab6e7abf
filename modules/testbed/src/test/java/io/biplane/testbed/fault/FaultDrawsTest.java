package io.biplane.testbed.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.Decision;
import io.biplane.base.random.Decisions;
import io.biplane.base.random.Latency;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;

import org.junit.jupiter.api.Test;

import java.util.List;

/** What a fault draws while it lasts. Seen to fail with one stream for all faults of a kind. */
final class FaultDrawsTest {
    private static final Impairment LOSSY =
            new Impairment(new Latency.Uniform(0, 0), 0.5, 10_000_000, 0, Noise.NONE);

    private static List<Decision> drawnByB(boolean isWithA) {
        Decisions drawn = Decisions.recording(name -> name.endsWith(".b"));
        try (Simulation simulation =
                Simulation.builder().seed(1).decisions(drawn).build()) {
            simulation.addHost("n1", HostSpec.defaults());
            simulation.addHost("n2", HostSpec.defaults());
            Faults faults = new Faults(simulation);
            if (isWithA) {
                begin(faults.of("a"));
            }
            simulation.runFor(100_000_000L);
            begin(faults.of("b"));
            simulation.runFor(1_000_000_000L);
            assertThat(faults.inForce()).hasSize(isWithA ? 4 : 2);
            faults.endAll();
            return drawn.recorded();
        }
    }

    private static void begin(Faults faults) {
        Latency.Uniform times = new Latency.Uniform(1_000_000, 100_000_000);
        faults.pressHeap(List.of("n1"), times, times, 2);
        faults.slowNetwork(List.of("n1"), List.of("n2"), LOSSY);
    }

    @Test
    void when_anotherFaultIsLeftOut_then_theDrawsStay() {
        assertThat(drawnByB(true)).hasSizeGreaterThan(20).isEqualTo(drawnByB(false));
    }
}
