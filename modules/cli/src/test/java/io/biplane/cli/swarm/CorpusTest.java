package io.biplane.cli.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.runner.swarm.Reach;
import io.biplane.testbed.runner.swarm.SwarmRun;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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

    @Test
    void a_seed_is_run_with_no_draws_of_other_flags_and_what_waits_is_told(@TempDir Path store)
            throws Exception {
        Corpus corpus = Corpus.of(store);
        Files.writeString(
                corpus.path(), "3\tx --nodes 5\ta.yaml\t2\n4\tx\ta.yaml\n4\tx\ta.yaml\t2\n");
        List<String> told = new ArrayList<>();

        assertThat(corpus.toRun(
                        Set.of(Orders.name("a.yaml", 3), Orders.name("a.yaml", 4)),
                        List.of(),
                        true,
                        told::add))
                .extracting(Corpus.Entry::seed)
                .containsExactly(4L);
        assertThat(told).singleElement().asString().contains("another failure of seed 4");
    }

    @Test
    void a_run_that_has_tried_nothing_forgets_no_seed(@TempDir Path store) throws Exception {
        Corpus corpus = Corpus.of(store);
        corpus.update(List.of(broken("a.yaml")), "dev", List.of());

        corpus.update(
                List.of(new SwarmRun(
                        "a.yaml",
                        1,
                        SwarmRun.Verdict.VACUOUS,
                        Optional.empty(),
                        Reach.NONE,
                        SwarmRun.Confirmation.NOT_NEEDED,
                        List.of())),
                "dev",
                List.of());

        assertThat(corpus.read()).hasSize(1);
    }
}
