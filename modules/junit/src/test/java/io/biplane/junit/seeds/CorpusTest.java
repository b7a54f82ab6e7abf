package io.biplane.junit.seeds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Seeds keep their order, and what is known of them. */
class CorpusTest {
    @TempDir
    Path folder;

    @Test
    void a_seed_is_added_once_and_at_the_end() {
        Corpus corpus = new Corpus(folder.resolve("below/test.seeds"));
        assertThat(corpus.keep(17, "linearizable(kv)")).isTrue();
        assertThat(corpus.keep(3, "two\n lines")).isTrue();
        assertThat(corpus.keep(17, "something else")).isTrue();
        assertThat(corpus.file()).hasContent("17  linearizable(kv)\n3  two lines\n");
        assertThat(corpus.seeds()).containsExactly(17L, 3L);
    }

    @Test
    void what_editors_and_merges_leave_costs_no_seed() throws IOException {
        Corpus corpus = new Corpus(folder.resolve("test.seeds"));
        Files.writeString(corpus.file(), "\uFEFF5\r\n\n<<<<<<< HEAD\n6\n=======\n7 ");
        Files.write(corpus.file(), new byte[] {(byte) 0xE9}, StandardOpenOption.APPEND);

        assertThat(corpus.seeds()).containsExactly(5L, 6L, 7L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"17, 18", "20: outage", "seed 19", "-5"})
    void a_line_that_is_no_seed_is_named(String line) throws IOException {
        Corpus corpus = new Corpus(folder.resolve("test.seeds"));
        Files.writeString(corpus.file(), "1\n" + line);

        assertThatThrownBy(corpus::seeds).hasMessageContaining("test.seeds:2: '" + line + "'");
    }

    /** Files of before have one space, none, or lines that people wrote. */
    @Test
    void what_is_enough_for_a_seed_stands_behind_it() throws IOException {
        Corpus corpus = new Corpus(folder.resolve("test.seeds"));
        Files.writeString(corpus.file(), "17 linearizable(kv)\n# from the night\n4");
        assertThat(corpus.seeds()).containsExactly(17L, 4L);
        assertThat(corpus.only(17)).isEmpty();

        assertThat(corpus.keepOnly(17, "steps=fault-1")).isTrue();
        assertThat(corpus.keepOnly(17, "steps=fault-2 even")).isTrue();
        assertThat(corpus.keepOnly(5, "even")).isFalse();
        assertThat(corpus.only(17)).isEqualTo("steps=fault-2 even");
        assertThat(corpus.file())
                .hasContent(
                        "17 linearizable(kv)  only steps=fault-2 even\n" + "# from the night\n4\n");
        corpus.keepOnly(17, "");
        assertThat(corpus.only(17)).isEmpty();
    }

    @Test
    void a_seed_is_kept_for_its_own_failure_alone() {
        Corpus kept = new Corpus(folder.resolve("kinds.seeds"));
        kept.keep(1, "AssertionError at A.java:30");

        assertThat(kept.isKeptFor(1, "AssertionError at A.java:30")).isTrue();
        assertThat(kept.isKeptFor(1, "AssertionError at A.java:3")).isFalse();
    }
}
