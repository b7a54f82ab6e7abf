package io.biplane.scenario.language;

import static org.assertj.core.api.Assertions.assertThat;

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
                .matches(note -> note.text().endsWith("ends behind the horizon") == isCutOff);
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
