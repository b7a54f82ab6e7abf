package io.biplane.runner.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.biplane.scenario.model.Lineage;
import io.biplane.testbed.measure.Silences.Silence;
import io.biplane.testbed.result.ChangesSeen;
import io.biplane.testbed.result.FaultWindow;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Outages are cut to the phases of their run, and counted over a swarm. */
class PhaseOutagesTest {
    private static final long SECOND = 1_000_000_000L;

    private static FaultWindow fault(String verb, long from, long until) {
        return new FaultWindow(
                verb,
                new FaultWindow.Action(verb, true, true, FaultWindow.Subject.NODE),
                verb,
                List.of(),
                from < until,
                from * SECOND,
                OptionalLong.of(until * SECOND),
                OptionalLong.empty());
    }

    private static SwarmRun run(long seed, Map<String, Long> outages) {
        Reach reach = new Reach(
                Map.of(),
                1,
                Reach.Recovery.SERVED,
                "",
                ChangesSeen.NONE,
                Reach.ByVariant.NONE,
                Map.of(),
                outages,
                Map.of(),
                List.of());
        return new SwarmRun(
                "a.yaml",
                seed,
                SwarmRun.Verdict.HELD,
                Optional.empty(),
                reach,
                SwarmRun.Confirmation.NOT_NEEDED,
                Lineage.NONE);
    }

    /** A fault that is over at once has no phase of its own. */
    @Test
    void an_outage_counts_in_each_phase_with_the_part_that_lies_there() {
        List<FaultWindow> faults = List.of(
                fault("kill", 2, 6),
                fault("pause", 5, 7),
                fault("crash", 10, 10),
                fault("kill", 12, 13));
        List<Silence> outages =
                List.of(new Silence(3 * SECOND, 8 * SECOND), new Silence(12 * SECOND, 17 * SECOND));
        assertThat(PhaseOutages.longest(faults, outages, 20 * SECOND))
                .isEqualTo(Map.of(
                        "before the first fault", 0L,
                        "during kill", 3 * SECOND,
                        "during pause", 2 * SECOND,
                        "between faults", SECOND,
                        "after the last fault", 4 * SECOND));
    }

    @Test
    void when_aFaultLastsFromZeroToTheEnd_then_itIsTheOnlyPhase() {
        assertThat(PhaseOutages.longest(List.of(fault("kill", 0, 9)), List.of(), 9 * SECOND))
                .isEqualTo(Map.of("during kill", 0L));
    }

    @Test
    void a_run_counts_once_in_each_phase_that_it_had() {
        List<SwarmRun> runs = List.of(
                run(1, Map.of("during kill", SECOND - 1, "after the last fault", 0L)),
                run(2, Map.of("during kill", SECOND, "before the first fault", 0L)),
                run(3, Map.of("during kill", 40 * SECOND, "after the last fault", 4 * SECOND)),
                SwarmRun.ranOut("a.yaml", 4));
        assertThat(PhaseOutages.of(runs))
                .extracting(
                        PhaseOutages::phase,
                        PhaseOutages::runs,
                        each -> each.longest().seed())
                .containsExactly(
                        tuple("before the first fault", List.of(1, 0, 0, 0, 0, 0), 2L),
                        tuple("during kill", List.of(1, 1, 0, 0, 0, 1), 3L),
                        tuple("after the last fault", List.of(1, 0, 0, 1, 0, 0), 3L));
    }
}
