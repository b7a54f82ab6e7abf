package io.biplane.report.past;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;

class ScenarioSecretsTest {
    private static List<String> scenario(String secret) {
        return List.of(
                "statement: \"ALTER USER u PASSWORD '" + secret + "'\"",
                "setting: enterprise.license",
                "value: " + secret);
    }

    @Test
    void when_scenariosDifferInSecrets_then_theLinesAreListedWithoutThem() {
        assertThat(TextDifference.of(scenario("hush"), scenario("hush-hush")))
                .map(TextDifference.Line::text)
                .hasSize(4)
                .containsOnly("statement: \"ALTER USER u PASSWORD '*****'\"", "value: '*****'");
    }
}
