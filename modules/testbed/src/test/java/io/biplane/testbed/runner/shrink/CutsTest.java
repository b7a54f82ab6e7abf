package io.biplane.testbed.runner.shrink;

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
}
