package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.driven.Driver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;

import java.util.List;

/** The waits of a rollout, and the ways in which it cannot go on. */
class RolloutTest {
    private static VariantResult run(String cluster, String timeline, String horizon)
            throws Exception {
        String text = """
                scenario: rollout
                clusters: { e: { storage: heap, %s } }
                timeline: [%s]
                horizon: %s
                """.formatted(cluster, timeline, horizon);
        return ScenarioRuns.driven(
                ScenarioFile.parse("test.yaml", text, Overrides.NONE), 1, Driver.TO_HORIZON);
    }

    private static FaultWindow roll(VariantResult result) {
        return result.course().faults().stream()
                .filter(step -> step.step().equals("roll"))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> failures(VariantResult result) {
        return result.findings().checks().stream()
                .filter(check -> check.outcome() == Outcome.BROKEN)
                .map(CheckResult::detail)
                .toList();
    }

    @Test
    void when_drainsOutlastTheGrace_then_theNodesAreKilledInReverseOrderAndNamed()
            throws Exception {
        VariantResult result = run(
                "nodes: 3, settings: { server.shutdown.initial_wait: 1m }",
                "{ at: 1s, id: roll, rollout: { node: [n1, n3], grace: 2s, probe_delay: 0s, probe_period: 12s, min_ready: 3s } }",
                "40s");

        assertThat(result.verdict()).isEqualTo(RunVerdict.PASSED);
        assertThat(result.findings().remarks())
                .containsExactly(
                        "step roll killed n3, n1 before their drains had ended, after the grace period of 2s");
        // Per node: the grace, the second probe, and min_ready.
        assertThat(roll(result).untilNanos()).hasValue((1 + 2 * (2 + 12 + 3)) * 1_000_000_000L);
    }

    @Test
    void when_aNodeIsDownForAWhile_then_theRolloutWaitsForItsReplicas() throws Exception {
        VariantResult result = run(
                "nodes: 3",
                "{ at: 1s, kill: n1 }, { at: 20s, restart: n1 },"
                        + " { at: 2s, id: roll, rollout: { node: n3, wait_for_replication: true } }",
                "70s");

        assertThat(failures(result)).isEmpty();
        assertThat(roll(result).untilNanos().orElseThrow()).isGreaterThan(30_000_000_000L);
    }

    @Test
    void when_anEarlierNodeIsKilled_then_theRolloutWaitsForIt() throws Exception {
        VariantResult result = run(
                "nodes: 3, settings: { server.shutdown.initial_wait: 1m }",
                "{ at: 1s, id: roll, rollout: { grace: 1s, probe_delay: 12s, probe_period: 1s } },"
                        + " { at: 25s, kill: n3, for: 10s }",
                "55s\nexpect: { overall: { ranges_without_quorum: 0 } }");

        // Without the wait, n1 would go down at 28 s.
        assertThat(result.verdict()).isEqualTo(RunVerdict.PASSED);
        assertThat(roll(result).untilNanos().orElseThrow()).isGreaterThan(48_000_000_000L);
    }

    @Test
    void when_aReplacedNodeExitsByItself_then_theRolloutRestartsIt() throws Exception {
        VariantResult result = run(
                "nodes: 3",
                "{ at: 1s, id: roll, rollout: { node: n3, grace: 1s, probe_period: 1s, min_ready: 10s } },"
                        + " { at: 8s, clock_jump: { node: n3, by: 5s } },"
                        + " { at: 16s, clock_jump: { node: n3, by: -5s } }",
                "45s");

        assertThat(failures(result)).isEmpty();
        assertThat(roll(result).untilNanos().orElseThrow()).isGreaterThan(28_000_000_000L);
    }

    @Test
    void when_rangesStayUnderReplicated_then_theStepFailsWithTheCause() throws Exception {
        String roll =
                "{ at: 2s, id: roll, rollout: { node: n3, wait_for_replication: true, timeout: 15s } }";

        assertThat(failures(run("nodes: 3", "{ at: 1s, kill: n1 }, " + roll, "5s")))
                .singleElement(STRING)
                .contains("cannot go on", "under-replicated; n1 is down; no node is left");
        assertThat(failures(run("nodes: 3", "{ at: 1s, kill: n1, for: 18s }, " + roll, "20s")))
                .singleElement(STRING)
                .contains("timed out after 15s", "n1 is down");
    }

    @Test
    void when_aNodeRefusesItsBinary_then_theRolloutStopsThere() throws Exception {
        VariantResult result = run(
                "nodes: 3, version: '25.2'",
                "{ at: 1s, id: roll, rollout: { version: '24.1' } }",
                "25s\nexpect: { during roll: { duration: < 10m, ranges_without_quorum: 0 } }");

        assertThat(failures(result))
                .singleElement(STRING)
                .contains("cannot go on: n3 refused to start");
        assertThat(result.findings().thresholds())
                .extracting(ThresholdResult::outcome)
                .containsExactly(Outcome.UNKNOWN, Outcome.UNKNOWN);
    }
}
