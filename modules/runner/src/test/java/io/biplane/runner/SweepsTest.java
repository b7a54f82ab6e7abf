package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kvserver.invariant.SimulationInvariants;
import io.biplane.kvserver.replica.ReplicaObserver;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** What no event shows is looked for while a scenario runs: here, of a range that nobody uses. */
class SweepsTest {
    private static final RangeId IDLE = new RangeId(99);
    private static final String TEXT = """
            scenario: an idle cluster
            horizon: 4s
            clusters: { e: { nodes: 3, storage: heap } }
            """;

    private record Probe(long servesUnderSequence, Optional<ReplicaObserver.Rows> rows)
            implements ReplicaObserver.ServingProbe {}

    /** Two replicas say these things for three seconds, and are gone before the end. */
    private static VariantResult run(String more, IntFunction<Probe> probes) throws Exception {
        return ScenarioRuns.driven(
                ScenarioFile.parse("idle.yaml", TEXT + more, Overrides.NONE), 1, run -> {
                    SimulationInvariants watch = run.clusters().all().get(0).invariants();
                    List.of(1, 2)
                            .forEach(node ->
                                    watch.started(IDLE, new NodeId(node), probes.apply(node)));
                    run.runUntil(3_000_000_000L);
                    List.of(1, 2).forEach(node -> watch.gone(IDLE, new NodeId(node)));
                    run.runUntil(run.scenario().horizonNanos());
                });
    }

    @Test
    void two_replicas_that_would_serve_end_the_run() {
        assertThatThrownBy(() -> run("", node -> new Probe(node, Optional.empty())))
                .hasMessageContaining("n1 and n2 would both serve r99");
    }

    @ParameterizedTest
    @ValueSource(strings = {"timeline: [{ at: 2s, heal: {} }]", "budget: { quiet: [[1s, 2s]] }"})
    void rows_that_differ_in_a_calm_break_the_run(String calm) throws Exception {
        VariantResult result =
                run(calm, node -> new Probe(0, Optional.of(new ReplicaObserver.Rows(5, node))));
        assertThat(result.findings().checks())
                .anyMatch(check -> check.outcome() == Outcome.BROKEN
                        && check.detail().contains("hold other rows")
                        && check.atNanos().orElse(0) == 2_000_000_000L);
    }
}
