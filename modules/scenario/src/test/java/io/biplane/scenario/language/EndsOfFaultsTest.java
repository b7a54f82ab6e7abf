package io.biplane.scenario.language;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A file is held to the instants at which its faults end in a run. */
final class EndsOfFaultsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            isolate: n1 | at: 5s, heal: f    |
            kill: n1    | at: 5s, heal: f    |
            isolate: n1 | at: 5s, heal: {}   |
            pause: n1   | at: 5s, heal: {}   |
            kill: n1    | at: 5s, heal: {}   | is too short
            stop: n1    | at: 5s, heal: {}   | is too short
            isolate: n1 | at: 1s, heal: {}   | is too short
            isolate: n1 | at: 5s, mark: here | is too short
            """)
    void a_heal_cuts_a_for_short(String fault, String step, String mistake) {
        expect("{ at: 2s, id: f, for: 1h, " + fault + " }, { " + step + " }", mistake);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at: 3s, kill: n1, for: 1s | at: 1s, kill: n1, for: 2s  |
            at: 3s, drain: n1         | at: 1s, kill: n1, for: 2s  |
            at: 3s, drain: n1         | at: 1s, kill: n1, for: 0s  |
            at: 2s, drain: n1         | at: 1s, kill: n1, for: 2s  | it is down
            at: 3s, resume: n1        | at: 1s, pause: n1, for: 2s |
            at: 4s, resume: n1        | at: 1s, pause: n1, for: 2s | it is not paused
            """)
    void what_ends_at_an_instant_ends_before_all_but_a_remedy(
            String one, String other, String mistake) {
        expect("{ " + one + " }, { " + other + " }", mistake);
        expect("{ " + other + " }, { " + one + " }", mistake);
    }

    /** @param mistake a part of the errors; null if there are none */
    private static void expect(String steps, String mistake) {
        String text = "scenario: s\nclusters: { e: { nodes: 3 } }\nhorizon: 10s\ntimeline: ["
                + steps + "]";
        ThrowingCallable reading = () -> ScenarioFile.parse("test.yaml", text, Overrides.NONE);
        if (mistake == null) {
            assertThatCode(reading).doesNotThrowAnyException();
        } else {
            assertThatThrownBy(reading).hasMessageContaining(mistake);
        }
    }
}
