package io.biplane.cli.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.runner.api.RunHeader;
import io.biplane.testbed.runner.api.RunRequest;
import io.biplane.testbed.runner.api.ScenarioEngine;

import org.junit.jupiter.api.Test;

import java.util.List;

/** A lease that is late is waited for, and one that never comes is told. */
class LateLeaseTest {
    /** Meant to be watched until 2 s, a second after the nodes die. */
    private static DepartureRun watched(String killed) throws Exception {
        ScenarioFile file = ScenarioFile.parse("late.yaml", """
                scenario: nodes die
                clusters: { east: { nodes: 3, version: "24.1", storage: heap } }
                load: { kv: { workload: kv, clients: 3, rate: 10/s } }
                timeline: [%s]
                horizon: 12s
                """.formatted(killed), Overrides.NONE);
        DepartureRun run = new DepartureRun(1, 2_000_000_000L);
        RunHeader header = new RunHeader(file.scenarios(1), file.file(), "test", List.of());
        ScenarioEngine.installed()
                .orElseThrow()
                .run(RunRequest.measuring(header, run::isOver), run);
        run.end();
        return run;
    }

    @Test
    void when_leasesAreTakenLate_then_theyAndTheAnswersBehindThemCount() throws Exception {
        DepartureRun run = watched("{ at: 1s, kill: leaseholder(main.kv) }");

        assertThat(run.stranded()).isEmpty();
        assertThat(run.samples(Felt.LEASE)).isNotEmpty();
        assertThat(run.samples(Felt.LONGEST).get(0).nanos()).isGreaterThan(2_000_000_000L);
    }

    @Test
    void when_noQuorumIsLeftToTakeThem_then_theTableSaysSo() throws Exception {
        DepartureRun run = watched("{ at: 1s, id: one, kill: n1 }, { at: 1s, id: two, kill: n2 }");
        DepartureTable table = new DepartureTable();

        table.add(Departure.ZONE_LOSS, true, List.of(run));

        assertThat(table.rows().isExplained()).isFalse();
        assertThat(table.rows().text())
                .containsPattern("with seed 1 the lease of r\\d+, which no other node has taken");
    }
}
