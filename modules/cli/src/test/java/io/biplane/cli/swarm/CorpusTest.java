package io.biplane.cli.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.runner.swarm.Reach;
import io.biplane.testbed.runner.swarm.SwarmRun;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What a swarm leaves in a store, the next one can read. */
class CorpusTest {
    @Test
    void a_file_whose_name_no_line_can_hold_spoils_nothing(@TempDir Path store) throws Exception {
        Corpus corpus = Corpus.of(store);

        corpus.update(
                List.of(broken("a\tb.yaml"), broken("a\nb.yaml"), broken("c.yaml")),
                "dev",
                List.of());

        assertThat(corpus.read()).extracting(Corpus.Entry::file).containsExactly("c.yaml");
    }

    private static SwarmRun broken(String file) {
        return new SwarmRun(
                file,
                1,
                SwarmRun.Verdict.BROKEN,
                Optional.empty(),
                Reach.NONE,
                SwarmRun.Confirmation.SAME,
                List.of());
    }
}
