package io.biplane.runner.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeReader;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

class CutsTest {
    /** Sooner it would last longer, if another step ends it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at: 1s                        |          | at=1s
            at: 1s, for: 3s               |          | at=4s
            at: 1s, for: 3s               | wait: 2s | at=6s
            after: first, wait: 1s        | wait: 2s | after=first wait=3s
            after: first, for: 3s         |          | after=first wait=3s
            when: dead(n3), wait: 1s      | wait: 2s | when=dead(n3) wait=3s
            """)
    void a_step_keeps_its_time_when_the_one_that_it_waited_for_goes(
            String gone, String own, String expected) {
        Tree file = TreeReader.read(
                        "x.yaml", """
                timeline:
                  - { at: 0s, id: first, mark: first }
                  - { id: gone, pause: n2, %s }
                  - { after: gone, pause: n1, %s }
                """.formatted(gone, own == null ? "" : own), new ArrayList<>())
                .orElseThrow();
        List<Tree> steps = Cuts.steps(file);

        Tree last = Cuts.steps(Cuts.keeping(file, List.of(steps.get(0), steps.get(2))))
                .get(1);

        assertThat(last.keys().stream()
                        .filter(key -> !key.equals("pause"))
                        .map(key -> key + "=" + ((Tree.Scalar) last.at(key).orElseThrow()).text()))
                .containsExactlyInAnyOrder(expected.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"0, at, 5s", "1, at, 5s", "2, after, again"})
    void so_does_one_behind_a_repeated_step_when_its_last_firing_goes(
            int firingsKept, String key, String value) {
        Tree file = TreeReader.read("x.yaml", """
                timeline:
                  - { after: again, wait: 1s, pause: n1 }
                  - { at: 1s, id: "again#1", pause: n2, for: 1s }
                  - { at: 3s, id: "again#2", pause: n2, for: 1s }
                """, new ArrayList<>()).orElseThrow();

        Tree kept = Cuts.keeping(file, Cuts.steps(file).subList(0, 1 + firingsKept));

        assertThat(Cuts.steps(kept).get(0).at(key).map(tree -> ((Tree.Scalar) tree).text()))
                .contains(value);
    }
}
