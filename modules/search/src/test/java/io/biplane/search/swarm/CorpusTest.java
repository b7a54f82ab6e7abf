package io.biplane.search.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.swarm.Reach;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.scenario.model.Lineage;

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
    private final List<String> told = new ArrayList<>();

    @Test
    void a_file_whose_name_no_line_can_hold_is_kept_and_spoils_nothing(@TempDir Path store)
            throws Exception {
        Corpus corpus = Corpus.of(store);

        corpus.update(
                List.of(
                        broken("a\tb.yaml"),
                        broken("a\nb.yaml"),
                        broken("c.yaml"),
                        broken("\"d\""),
                        broken("e\\t.yaml")),
                "dev",
                List.of(),
                told::add);

        assertThat(corpus.read())
                .extracting(Corpus.Entry::file)
                .containsExactly("a\tb.yaml", "a\nb.yaml", "c.yaml", "\"d\"", "e\\t.yaml");
        assertThat(corpus.path()).content().hasLineCount(5).contains("\tc.yaml\n");
    }

    @Test
    void a_failure_that_is_undecided_or_impossible_keeps_no_other_from_its_turn(@TempDir Path store)
            throws Exception {
        Corpus corpus = Corpus.of(store);
        Files.writeString(corpus.path(), "1\tx\ta.yaml\t2\n1\tx\ta.yaml\n1\tx\ta.yaml\t5\n");

        corpus.update(List.of(run("a.yaml", SwarmRun.Verdict.VACUOUS)), "x", List.of(), told::add);

        assertThat(corpus.toRun(
                        List.of("a.yaml"),
                        Set.of(1L),
                        List.of(),
                        true,
                        entry -> !entry.drawsOf().seeds().contains(5L),
                        told::add))
                .extracting(Corpus.Entry::drawsOf)
                .containsExactly(Lineage.of(List.of(2L)));
    }

    private static SwarmRun broken(String file) {
        return run(file, SwarmRun.Verdict.BROKEN);
    }

    private static SwarmRun run(String file, SwarmRun.Verdict verdict) {
        return new SwarmRun(
                file,
                1,
                verdict,
                Optional.empty(),
                Reach.NONE,
                SwarmRun.Confirmation.SAME,
                Lineage.NONE);
    }

    @Test
    void a_seed_is_run_with_no_draws_of_other_flags_and_what_waits_is_told(@TempDir Path store)
            throws Exception {
        Corpus corpus = Corpus.of(store);
        Files.writeString(
                corpus.path(), "3\tx --nodes 5\ta.yaml\t2\n4\tx\ta.yaml\n4\tx\ta.yaml\t2\n");

        assertThat(corpus.toRun(
                        List.of("a.yaml"), Set.of(3L, 4L), List.of(), true, any -> true, told::add))
                .extracting(Corpus.Entry::seed)
                .containsExactly(4L);
        assertThat(told)
                .satisfiesExactly(
                        word -> assertThat(word).contains("another failure of seed 4"),
                        word -> assertThat(word).contains("seed 3 of a.yaml", "(--nodes 5)"));
    }

    @Test
    void a_run_that_has_tried_nothing_forgets_no_seed(@TempDir Path store) throws Exception {
        Corpus corpus = Corpus.of(store);
        corpus.update(List.of(broken("a.yaml")), "dev", List.of(), told::add);

        corpus.update(
                List.of(new SwarmRun(
                        "a.yaml",
                        1,
                        SwarmRun.Verdict.VACUOUS,
                        Optional.empty(),
                        Reach.NONE,
                        SwarmRun.Confirmation.NOT_NEEDED,
                        Lineage.NONE)),
                "dev",
                List.of(),
                told::add);

        assertThat(corpus.read()).hasSize(1);
        assertThat(told).singleElement().asString().contains("undecided now: seed 1 of a.yaml");
    }

    @Test
    void a_file_is_known_under_any_path_and_what_is_forgotten_is_told(@TempDir Path store)
            throws Exception {
        Corpus corpus = Corpus.of(store);
        Path file = Files.createFile(store.resolve("a.yaml"));
        String link = Files.createSymbolicLink(store.resolve("b.yaml"), file).toString();
        corpus.update(List.of(broken(file.toString())), "dev", List.of(), told::add);

        assertThat(corpus.toRun(List.of(link), Set.of(1L), List.of(), true, any -> true, told::add))
                .extracting(Corpus.Entry::file)
                .containsExactly(link);
        corpus.update(List.of(run(link, SwarmRun.Verdict.HELD)), "dev", List.of(), told::add);

        assertThat(corpus.read()).isEmpty();
        assertThat(told)
                .singleElement()
                .asString()
                .contains("removed from the corpus: seed 1 of " + file);
    }

    @Test
    void a_seed_that_is_repeated_without_its_build_keeps_that(@TempDir Path store)
            throws Exception {
        Corpus corpus = Corpus.of(store);
        Files.writeString(corpus.path(), "4\told\ta.yaml\n4\tunknown\ta.yaml\n");

        assertThat(corpus.toRun(
                        List.of("a.yaml"), Set.of(4L), List.of(), true, any -> true, told::add))
                .extracting(Corpus.Entry::buildId)
                .containsExactly("old");
        Files.writeString(corpus.path(), "1\told\ta.yaml\n1\tunknown\ta.yaml\n");
        corpus.update(List.of(run("a.yaml", SwarmRun.Verdict.HELD)), "dev", List.of(), told::add);
        assertThat(told).as("the action forgets nothing").isEmpty();
    }

    @Test
    void a_corpus_that_was_spoiled_meanwhile_is_left_and_ends_nothing(@TempDir Path store)
            throws Exception {
        Corpus corpus = Corpus.of(store);
        Files.writeString(corpus.path(), "<<<<<<< HEAD\n");

        corpus.update(List.of(broken("a.yaml")), "dev", List.of(), told::add);

        assertThat(corpus.path()).hasContent("<<<<<<< HEAD");
        assertThat(told)
                .singleElement()
                .asString()
                .contains("is left as it was", "remove the line");
    }
}
