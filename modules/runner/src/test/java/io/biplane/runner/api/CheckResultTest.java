package io.biplane.runner.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Which checks some seed has to decide, and which of them count as one. */
class CheckResultTest {
    private static final String FILE = """
            scenario: steps with and without a demand
            clusters: { e: { nodes: 1 } }
            timeline:
              - { at: 1s, id: ask, sql: { statement: SELECT 1, rows: [1] } }
              - { at: 2s, id: asking, sql: SELECT 1 }
              - { every: 1s, between: [1s, 3s], id: probe, sql: { statement: SELECT 1, rows: [1] } }
            horizon: 4s
            """;

    @ParameterizedTest
    @CsvSource({
        "step ask, step ask",
        "step asking,",
        "step probe#2, step probe",
        "step probe#99, step probe"
    })
    void a_check_is_of_the_demand_of_its_whole_step(String name, String demand)
            throws InvalidScenario {
        List<TimelineStep> steps = ScenarioFile.parse("a.yaml", FILE, Overrides.NONE)
                .scenarios(1)
                .get(0)
                .timeline();
        CheckResult check = new CheckResult(
                name,
                CheckResult.Kind.STEP,
                Outcome.UNKNOWN,
                "",
                OptionalLong.empty(),
                Optional.empty(),
                "",
                steps.get(0).position());

        assertThat(check.demandAmong(steps)).isEqualTo(Optional.ofNullable(demand));
    }
}
