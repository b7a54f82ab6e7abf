package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunRequest.Reseeding;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Scenario;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A run that gets another future is the same until then, and as repeatable as any. */
class ReseedingTest {
    private static final String SMALL = """
            scenario: a small cluster under a light load
            horizon: 2s
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 2, rate: 20/s, keys: 5 } }
            """;

    /** The trace's digest, each 100 ms from zero on. */
    private static final class Digests implements RunObserver {
        private final List<Long> all = new ArrayList<>();
        private Optional<Simulation> simulation = Optional.empty();

        @Override
        public void simulationMade(Scenario scenario, Simulation made) {
            simulation = Optional.of(made);
        }

        @Override
        public void progress(Scenario scenario, long atNanos) {
            if (atNanos >= 0) {
                all.add(simulation.orElseThrow().trace().digest());
            }
        }
    }

    private static List<Long> run(UnaryOperator<RunRequest> changed) throws Exception {
        ScenarioFile file = ScenarioFile.parse("small.yaml", SMALL, Overrides.NONE);
        RunHeader header = new RunHeader(file.scenarios(1), "small.yaml", "test", List.of());
        Digests digests = new Digests();
        new BiplaneEngine().run(changed.apply(RunRequest.measuring(header, () -> false)), digests);
        return digests.all;
    }

    /** Seen to fail: reseeded when the run is made, it differs from the first event on. */
    @Test
    void the_future_differs_and_the_past_does_not() throws Exception {
        Reseeding reseeding = new Reseeding(1_000_000_000L, 7);
        List<Long> plain = run(request -> request);
        List<Long> other = run(request -> request.reseeded(reseeding));
        assertThat(plain).hasSize(21);
        assertThat(other.subList(0, 11)).isEqualTo(plain.subList(0, 11));
        assertThat(other.subList(11, 21)).doesNotContainAnyElementsOf(plain);
        assertThat(run(request -> request.reseeded(reseeding))).isEqualTo(other);
    }
}
