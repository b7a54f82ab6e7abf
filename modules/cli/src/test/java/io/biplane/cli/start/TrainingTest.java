package io.biplane.cli.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.cli.Session;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/**
 * The scenario from which the launcher makes the AOT cache. Nobody sees its verdict there, and a
 * step that does not happen leaves its classes out of the cache.
 */
class TrainingTest {
    @Test
    void when_theTrainingScenarioRuns_then_itPasses(@TempDir Path store) {
        Session session = new Session().with("BIPLANE_OUT", store.toString());
        assertThat(session.run("run", "src/main/start/training.yaml"))
                .as(session.err() + session.out())
                .isZero();
    }
}
