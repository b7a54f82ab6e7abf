package io.biplane.scenario.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.model.Scenario;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.List;

/** Every delivered scenario is a valid file, and its expanded copy means the same. */
class SampleScenariosTest {
    static List<Path> files() {
        return SampleScenarios.files();
    }

    @Test
    void when_theFolderIsListed_then_itHoldsScenarios() {
        assertThat(files()).hasSizeGreaterThanOrEqualTo(11);
    }

    /**
     * The expanded copy is what lies in a run's folder; a run of it has to be the same run.
     * Positions differ, nothing else may. What the shortened copy leaves out holds by default.
     */
    @ParameterizedTest
    @MethodSource("files")
    void when_aScenarioIsExpandedOrShortened_then_theCopyBindsToTheSameScenario(Path file)
            throws Exception {
        ScenarioFile original = ScenarioFile.load(file, Overrides.NONE);
        String expanded = original.expanded(2);
        ScenarioFile copy = ScenarioFile.parse(file.toString(), expanded, Overrides.NONE);
        String shorter = TreeWriter.write(copy.shortened(2));
        List<Scenario> scenarios = original.scenarios(2);
        String expected = withoutMarks(scenarios);

        assertThat(scenarios).isNotEmpty();
        assertThat(copy.seed()).isEqualTo(2);
        assertThat(withoutMarks(copy.scenarios(2))).isEqualTo(expected);
        assertThat(copy.expanded(2)).isEqualTo(expanded);
        assertThat(shorter.length()).isLessThan(expanded.length());
        assertThat(withoutMarks(ScenarioFile.parse(file.toString(), shorter, Overrides.NONE)
                        .scenarios(2)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "timeline: [{ every: 5s, between: [2s, 12s], id: p, pause: n1, for: 1s }]\ncompare: { timeline.p.for: [1s, 2s] }",
                "clocks: { max_offset: 2s }\ntimings: { range_lease: 10s }"
            })
    void when_aFileIsTaken_then_soIsItsCopy(String keys) throws Exception {
        String text = "scenario: x\nclusters: { e: { nodes: 3, version: \"24.1\" } }\n" + keys;
        ScenarioFile original = ScenarioFile.parse("x.yaml", text, Overrides.NONE);

        ScenarioFile copy = ScenarioFile.parse("x.yaml", original.expanded(1), Overrides.NONE);

        assertThat(withoutMarks(copy.scenarios(1))).isEqualTo(withoutMarks(original.scenarios(1)));
    }

    @ParameterizedTest
    @CsvSource({"range_lease: 60s, 4", "raft_election_ticks: 10, 10", "raft_tick: 250ms, 2"})
    void when_timingsAreWritten_then_aLeaseIsWaitedForTwoElectionTimeouts(
            String timing, long seconds) throws Exception {
        String text = "scenario: x\nclusters: { e: { nodes: 3 } }\ntimings: { " + timing + " }";
        Scenario scenario =
                ScenarioFile.parse("x.yaml", text, Overrides.NONE).scenarios(1).get(0);

        assertThat(scenario.environment().timings().leases().acquisitionTimeoutNanos())
                .isEqualTo(seconds * 1_000_000_000L);
    }

    @Test
    void when_aVerbIsOfOneCluster_then_soIsItsGroup_andFractionsAreDrawn() throws Exception {
        ScenarioFile file = ScenarioFile.parse("x.yaml", """
                scenario: x
                clusters: { e: { nodes: 3 }, w: { nodes: 3 } }
                timeline:
                  - { at: 1s, crash_sql_server: { node: all_nodes, virtual_cluster: e.main } }
                  - { at: 2s, slow_cpu: { node: e.n1, factor: 1.2..1.8 } }
                """, Overrides.NONE);

        assertThat(file.scenarios(1).get(0).timeline().get(0).verb().sides())
                .hasToString("[[e.all_nodes]]");
        assertThat(file.expanded(1)).containsPattern("factor: 1\\.[2-8]");
    }

    @Test
    void when_aFactorIsDrawnFromOne_then_itIsAboveOne() throws Exception {
        ScenarioFile file = ScenarioFile.parse("x.yaml", """
                scenario: x
                clusters: { e: { nodes: 3 } }
                timeline: [{ at: 2s, slow_cpu: { node: n1, factor: 1..2 } }]
                """, Overrides.NONE);

        for (int seed = 1; seed <= 20; seed++) {
            assertThat(file.expanded(seed)).containsPattern("factor: (1\\.[0-9]?[1-9]|2)\\b");
        }
    }

    @Test
    void when_aTextHasWhatYamlTakesOnlyEscaped_then_theCopyCanBeRead() throws Exception {
        ScenarioFile odd = ScenarioFile.parse(
                "odd.yaml",
                "scenario: \"\\uFFFE \\ud800 \\U0001F600\"\nhorizon: 1s\nclusters: { e: { nodes: 3 } }\n",
                Overrides.NONE);
        assertThat(withoutMarks(ScenarioFile.parse("odd.yaml", odd.expanded(1), Overrides.NONE)
                        .scenarios(1)))
                .isEqualTo(withoutMarks(odd.scenarios(1)));
    }

    private static String withoutMarks(List<Scenario> scenarios) {
        return scenarios.toString().replaceAll("position=[^\\s,\\]]*", "");
    }

    /** Each of these was refused for a default that the copy writes out. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "clusters: { e: { nodes: 1 } }",
                "clusters: { e: { nodes: 2 } }",
                "clusters: { e: { nodes: 1, replication: 1, localities: { n1: { region: far, zone: a } } } }"
            })
    void when_aDefaultDoesNotFitTheCluster_then_theCopyIsValidAllTheSame(String keys)
            throws Exception {
        String copy = ScenarioFile.parse("a.yaml", "scenario: s\n" + keys, Overrides.NONE)
                .expanded(1);
        assertThat(ScenarioFile.parse("a.yaml", copy, Overrides.NONE).expanded(1))
                .isEqualTo(copy);
    }

    /** The default of max_offset was blamed, at a place that is in no file. */
    @Test
    void when_aTimingDoesNotFitADefault_then_whatWasWrittenIsBlamed() {
        String text = "scenario: s\nclusters: { e: { nodes: 3 } }\n"
                + "timings: { store_liveness_heartbeat: 2800ms }";
        assertThatThrownBy(() -> ScenarioFile.parse("a.yaml", text, Overrides.NONE))
                .hasMessageStartingWith("a.yaml:3:38: store_liveness_heartbeat cannot be 2.8s");
    }
}
