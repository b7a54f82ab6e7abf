package io.biplane.scenario.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.biplane.scenario.source.Note;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is noted of quiet windows. A node takes up to 4 s to start. */
final class QuietNotesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at: 1s, kill: n1                       | [5s, 8s]               | false | 8s
            at: 1s, kill: n1                       | [5s, 9s]               | false |
            at: 1s, kill: n1                       | [5s, 6s]               | true  |
            at: 1s, drain: n1                      | [5s, 6s]               | false | 6s
            at: 1s, pause: n1                      | [5s, 6s]               | false |
            at: 1s, kill: n1, for: 1s              | [5s, 6s]               | false |
            at: 1s, kill: n1, for: 2s              | [5s, 6s]               | false | 6s
            at: 9s, restart: n1                    | [5s, 12s]              | false | 12s
            at: 6s, restart: n1                    | [5s, 12s]              | false |
            at: 7s, kill: n1                       | [5s, 6s]               | false |
            at: 1s, kill: n1                       | [2s, 12s], [13s, 14s]  | false |
            every: 1s, between: [1s, 15s], kill: any_node, for: 1s | [2s, 12s], [15s, 16s] | false | 16s
            """)
    void a_window_too_short_for_a_start_is_noted(
            String step, String windows, boolean isLockstep, String end) throws Exception {
        String text = """
                scenario: s
                clusters: { e: { nodes: 3 } }
                timeline: [{ %s }]
                budget: { quiet: [%s] }
                lockstep: %s
                horizon: 20s
                """.formatted(step, windows, isLockstep);

        assertThat(ScenarioFile.parse("test.yaml", text, Overrides.NONE).notes())
                .extracting(Note::text)
                .hasSize(end == null ? 0 : 1)
                .allMatch(note ->
                        note.contains("up to 4s to start") && note.contains("well at " + end));
    }

    @ParameterizedTest
    @CsvSource({"8s, false", "9s, true"})
    void a_fault_that_waits_beyond_its_time_is_noted(String length, boolean isCutOff)
            throws Exception {
        String text = """
                scenario: s
                clusters: { e: { nodes: 3 } }
                timeline: [{ at: 6s, pause: n1, for: %s }]
                budget: { quiet: [[5s, 12s]] }
                horizon: 20s
                """.formatted(length);

        assertThat(ScenarioFile.parse("test.yaml", text, Overrides.NONE).notes())
                .singleElement()
                .matches(note -> note.text().endsWith("ends after the horizon") == isCutOff);
    }

    /** A node counts as dead after 5 minutes, unless that is set. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            { at: 1s, wipe: n1 }                                      | [5s, 20s]    |     | 300s
            { at: 1s, wipe: any_node }                                | [5s, 301s]   |     | 300s
            { at: 1s, wipe: n1 }                                      | [5s, 330s]   |     |
            { at: 1s, wipe: n1 }                                      | [5s, 20s], [30s, 40s] | | 300s
            { at: 1s, wipe: n1 }                                      | [5s, 120s]   | 90s |
            { at: 40s, wipe: n1 }                                     | [50s, 120s]  | 90s | 90s
            { at: 30s, wipe: n1 }                                     | [5s, 20s]    |     |
            { at: 1s, id: p, pause: n2, for: 1s }, { after: p, wipe: n1 } | [5s, 400s] | 10m | 600s
            { at: 1s, decommission: n1 }, { at: 30s, wipe: n1 }       | [40s, 60s]   |     |
            { at: 1s, wipe: n1 }, { at: 2s, sql: "SET CLUSTER SETTING server.time_until_store_dead = '80s'" } | [5s, 120s] | |
            """)
    void a_window_too_short_to_replace_a_wiped_node_is_noted(
            String steps, String windows, String setting, String dead) throws Exception {
        String text = """
                scenario: s
                clusters: { e: { nodes: 5%s } }
                timeline: [%s]
                budget: { quiet: [%s], recoverable: true }
                horizon: 400s
                """.formatted(
                        setting == null
                                ? ""
                                : ", settings: { server.time_until_store_dead: " + setting + " }",
                        steps,
                        windows);

        assertThat(ScenarioFile.parse("test.yaml", text, Overrides.NONE).notes())
                .hasSize(dead == null ? 0 : 1)
                .allMatch(note -> note.position().line() == 3)
                .extracting(Note::text)
                .allSatisfy(note -> assertThat(note)
                        .contains(
                                "replaced after " + dead + " (server.time_until_store_dead)",
                                "end that window well after"));
    }

    @Test
    void a_time_until_dead_that_is_none_is_a_mistake_of_the_file() {
        String text = """
                scenario: s
                clusters: { e: { nodes: 3, settings: { server.time_until_store_dead: soon } } }
                timeline: [{ at: 1s, wipe: n1 }]
                budget: { quiet: [[5s, 20s]] }
                """;

        assertThatExceptionOfType(InvalidScenario.class)
                .isThrownBy(() -> ScenarioFile.parse("test.yaml", text, Overrides.NONE));
    }

    @Test
    void a_step_in_a_run_that_is_all_quiet_has_a_remedy_that_can_be_taken() {
        String text = """
                scenario: s
                clusters: { e: { nodes: 3 } }
                timeline: [{ at: 1s, kill: n1 }]
                budget: { quiet: [[0s, 20s]] }
                horizon: 20s
                """;

        assertThatExceptionOfType(InvalidScenario.class)
                .isThrownBy(() -> ScenarioFile.parse("test.yaml", text, Overrides.NONE))
                .satisfies(invalid -> assertThat(invalid.problems().toString())
                        .contains("let the window begin later than 1s")
                        .doesNotContain("before 0s"));
    }

    @Test
    void a_step_that_is_omitted_is_not_noted() throws Exception {
        String text = """
                scenario: s
                clusters: { e: { nodes: 3 } }
                timeline: [{ at: 1s, id: dies, kill: n1 }, { at: 1s, pause: n2 }]
                budget: { quiet: [[5s, 8s]] }
                omit: dies
                """;

        assertThat(ScenarioFile.parse("test.yaml", text, Overrides.NONE).notes())
                .isEmpty();
    }

    /** Its firings in a window neither wait nor are refused, also when that ends with the run. */
    @ParameterizedTest
    @CsvSource({"1s, 12s, 0", "1s, 20s, 0", "10s, 20s, 1"})
    void a_repeated_fault_is_noted_only_if_none_of_it_is_left(
            String first, String quietUntil, int notes) throws Exception {
        String text = """
                scenario: s
                clusters: { e: { nodes: 3 } }
                timeline: [{ every: 2s, between: [%s, 15s], pause: n1, for: 1s }]
                budget: { quiet: [[10s, %s]] }
                horizon: 20s
                """.formatted(first, quietUntil);

        assertThat(ScenarioFile.parse("test.yaml", text, Overrides.NONE).notes())
                .hasSize(notes)
                .allMatch(note -> note.text().endsWith("it is left out"));
    }
}
