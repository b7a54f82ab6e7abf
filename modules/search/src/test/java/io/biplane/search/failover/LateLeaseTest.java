package io.biplane.search.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** A lease that is late is waited for, and one that never comes is told. */
class LateLeaseTest {
    /** Meant to be watched until 2 s, a second after the nodes die. */
    private static DepartureRun watched(String killed) throws Exception {
        return watch("""
                scenario: nodes die
                clusters: { east: { nodes: 3, version: "24.1", storage: heap } }
                load: { kv: { workload: kv, clients: 3, rate: 10/s } }
                timeline: [%s]
                horizon: 12s
                """.formatted(killed));
    }

    private static DepartureRun watch(String scenario) throws Exception {
        ScenarioFile file = ScenarioFile.parse("late.yaml", scenario, Overrides.NONE);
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
    @Tag("slow")
    void when_noQuorumIsLeftToTakeThem_then_theTableSaysSo() throws Exception {
        DepartureRun run = watched("{ at: 1s, id: one, kill: n1 }, { at: 1s, id: two, kill: n2 }");
        DepartureTable table = new DepartureTable();

        table.add(Departure.ZONE_LOSS, true, List.of(run));

        assertThat(table.rows().isExplained()).isFalse();
        assertThat(table.rows().text())
                .containsPattern("with seed 1 the lease of r\\d+, which no other node has taken");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"it is answered, 30s, 12", "it gives up, 11s, 11"})
    @Tag("slow")
    void when_aClientWaitsBeyondTheLastLease_then_thatIsTheLongestAnswer(
            String how, String timeout, long seconds) throws Exception {
        DepartureRun run = watch("""
                scenario: a client waits
                clusters:
                  east: { nodes: 5, version: "24.1", storage: heap, replicas: { main.kv: [n1, n2, n3] } }
                load: { kv: { workload: kv, clients: 5, rate: 10/s, timeout: %s } }
                timeline:
                  - { at: 1s, kill: leaseholder(main.kv) }
                  - { at: 1s, stall_actor: { node: n5, actor: virtual-clusters/main/kv-client }, for: 13s }
                horizon: 30s
                """.formatted(timeout));

        assertThat(run.samples(Felt.LONGEST).get(0).nanos())
                .as(how)
                .isGreaterThanOrEqualTo(seconds * 1_000_000_000L);
    }
}
