package io.biplane.cli.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.cli.Session;

import org.junit.jupiter.api.Test;

/**
 * The scenario that the launcher's build runs once: with a mistake in it there would be no AOT
 * cache, and nobody would be told.
 */
class TrainingTest {
    @Test
    void when_theTrainingScenarioIsRead_then_itHasNoMistake() {
        Session session = new Session();
        assertThat(session.run("lint", "src/main/start/training.yaml"))
                .as(session.err() + session.out())
                .isZero();
    }
}
