package io.biplane.runner.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.BiplaneEngine;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.source.Note;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/**
 * What lint says of topologies and timelines. Each pair differs in one thing, so that a note that
 * always came, or never, would be seen.
 */
class SurvivalTest {
    private static final String FILE = """
            scenario: what is lost
            clusters:
              east: { %s, storage: heap, virtual_clusters: { main: { ranges: 8 } } }
            load:
              kv: { workload: kv }
            timeline:
              - { at: 10s, %s }
              - { at: 12s, %s }
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                // Of the cluster, the first and the second step, and the lines with a note.
                "nodes: 9, regions: [a, b, c]             | isolate: region(a)       | slow_cpu: { node: n1, factor: 2 } | ''",
                "nodes: 9, regions: [a, b]                | isolate: region(a)       | slow_cpu: { node: n1, factor: 2 } | 7",
                "nodes: 9, regions: [a, b, c]             | 'kill: n1, for: 5s'      | 'kill: n4, for: 5s'               | ''",
                "nodes: 9, regions: [a, b, c]             | 'kill: n1, for: 5s'      | 'kill: n2, for: 5s'               | 8",
                "nodes: 9, regions: [a, b, c]             | 'kill: n1, for: 1s'      | 'kill: n2, for: 5s'               | ''",
                "nodes: 3 | 'kill: all_nodes, for: 1s' | 'mark: m' | 7",
                "nodes: 3 | 'drain: { node: [n1, n2], shutdown: true }' | 'mark: m' | 7",
                "nodes: 3 | 'id: k, kill: n1, for: 9s }, { at: 11s, heal: k' | 'kill: n2' | ''",
                "nodes: 3 | 'kill: n1, for: 9s }, { at: 1s, restart: n3' | 'kill: n2' | 9",
                "'nodes: 9, replicas: { main.kv: [n1, n2, n3] }' | 'pause: n3, for: 5s' | 'disk_stall: n2, for: 5s'     | 8",
            })
    void when_aTimelineTakesAQuorum_then_lintNamesTheStep(
            String cluster, String first, String second, String lines) throws Exception {
        String text = FILE.formatted(cluster, first.replace("}, { at", "}\n  - { at"), second);
        List<Note> notes =
                ScenarioFile.parse("lost.yaml", text, Overrides.NONE).scenarios(1).stream()
                        .flatMap(scenario -> new BiplaneEngine().notes(scenario).stream())
                        .toList();
        assertThat(notes.stream().map(note -> String.valueOf(note.position().line())))
                .containsExactlyElementsOf(lines.isEmpty() ? List.of() : List.of(lines));
        assertThat(notes).allMatch(note -> note.text().contains("no quorum"));
    }

    /** Both steps take two replicas of a range as it begins. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes: 5 | kill: n1                                  | 80s | true
            nodes: 5 | kill: n1                                  | 85s | false
            nodes: 3 | kill: n1                                  | 85s | true
            nodes: 4 | kill: n1 }, { at: 1s, decommission: n1    | 12s | false
            nodes: 4 | kill: n1 }, { at: 20s, decommission: n1   | 12s | true
            nodes: 3 | kill: n1 }, { at: 11s, power_off: n1, for: 1s | 20s | false
            nodes: 3 | kill: n1 }, { at: 11s, power_off: n1, for: 10s | 20s | true
            nodes: 3 | pause: n1 }, { at: 11s, kill: n1, for: 1s | 20s | false
            nodes: 3 | isolate: n1 }, { at: 11s, kill: n1, for: 1s | 20s | true
            """)
    void when_replicasMayHaveMovedOrANodeIsBack_then_lintDoesNotSayThatAllIsLost(
            String cluster, String first, String secondAt, boolean isNoted) throws Exception {
        String text = FILE.formatted(cluster, first.replace("}, { at", "}\n  - { at"), "kill: n2")
                .replace("at: 12s", "at: " + secondAt);

        Scenario scenario = ScenarioFile.parse("lost.yaml", text + "horizon: 100s", Overrides.NONE)
                .scenarios(1)
                .get(0);

        assertThat(new BiplaneEngine()
                        .notes(scenario).stream()
                                .anyMatch(note -> note.text().contains("no quorum")))
                .isEqualTo(isNoted);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{ max_unavailable: 1 }", "{ quiet: [[3s, 20s]] }"})
    void when_aBudgetIsInBetween_then_nothingIsCertain(String budget) throws Exception {
        String text = FILE.formatted("nodes: 3", "kill: n1", "kill: n2")
                .replace("at: 10s", "at: 1s")
                .replace("at: 12s", "at: 22s");

        Scenario scenario = ScenarioFile.parse(
                        "lost.yaml", text + "budget: " + budget, Overrides.NONE)
                .scenarios(1)
                .get(0);

        assertThat(new BiplaneEngine().notes(scenario)).isEmpty();
    }
}
