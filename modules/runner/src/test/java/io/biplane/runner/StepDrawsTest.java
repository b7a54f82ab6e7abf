package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.shrink.Cuts;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.testbed.result.FaultWindow;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Whoever makes a failing run smaller leaves steps out, and looks whether it still fails: what the
 * others draw has to stay. Seen to fail with one stream for all targets.
 */
final class StepDrawsTest {
    /** No step keeps a node from being drawn by another. */
    private static final String TEXT = """
            scenario: draws
            clusters: { e: { nodes: 5, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            horizon: 7s
            timeline:
              - { every: 1s..2s, between: [1s, 3s], id: busy, slow_cpu: { node: any_node, factor: 1..3 }, for: 10ms..90ms }
              - { at: 1s..2s, one_way: { from: any_node, to: n3 }, for: 50ms }
              - { at: 2s..3s, one_way: { from: any_node, to: others }, for: 50ms }
              - { at: 3s, crash_sql_server: { node: any_node } }
              - { at: 4s, id: few, partition: { between: [[any_minority], [others]] }, for: 100ms }
              - { after: few, slow_network: { from: any_node, extra: 1ms..2ms }, for: 1s..2s }
              - { when: live(n1), wait: 4500ms, clock_jump: { node: any_node, by: { one_of: [1ms, 2ms, 3ms] } }, for: 1s }
            """;

    private static List<String> firings(Tree file, Path folder) throws Exception {
        List<FaultWindow> windows = ScenarioRuns.text(TreeWriter.write(file), 3, folder)
                .variants()
                .get(0)
                .course()
                .faults();
        List<String> firings = new ArrayList<>();
        windows.forEach(window -> firings.add(window.step() + " " + window.label() + " from "
                + window.fromNanos() + " until " + window.untilNanos()));
        return firings;
    }

    @Test
    @Tag("slow")
    void when_everyOtherStepIsLeftOut_then_theOthersDrawWhatTheyDrew(@TempDir Path folder)
            throws Exception {
        Tree whole = ScenarioFile.parse("draws.yaml", TEXT, Overrides.NONE).shortened(3);
        List<String> firings = firings(whole, folder.resolve("whole"));
        assertThat(firings).hasSizeGreaterThan(7);
        // The step 'few' stays, since another one waits for it.
        for (int half = 0; half < 2; half++) {
            List<Tree> others = new ArrayList<>(Cuts.steps(whole));
            List<String> expected = new ArrayList<>(firings);
            for (int i = half; i < Cuts.steps(whole).size(); i += 2) {
                Tree step = Cuts.steps(whole).get(i);
                String id = ((Tree.Scalar) step.at("id").orElseThrow()).text();
                if (!id.equals("few")) {
                    others.remove(step);
                    expected.removeIf(firing -> firing.startsWith(id + " "));
                }
            }

            assertThat(firings(Cuts.withSteps(whole, others), folder.resolve("half" + half)))
                    .isEqualTo(expected);
        }
    }
}
