package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import io.biplane.kernel.sim.Simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

/** An IDE runs a node again by its number: it has to be the seed that it was. */
class RerunTest {
    @TempDir
    Path folder;

    /** One bug with seeds 2 and 4, another with seed 3, a third with seed 5. */
    static class Bugs {
        @BiplaneTest(seeds = 4)
        void test(Simulation simulation) {
            simulation.runFor(1);
            assertThat(simulation.seed() % 2).isOne();
            assertThat(simulation.seed()).isNotEqualTo(3);
            assertThat(simulation.seed()).isNotEqualTo(5);
        }
    }

    @Test
    void a_node_that_was_red_is_the_same_seed_when_it_runs_alone() {
        Launched first = Launched.run(Bugs.class, folder);
        assertThat(brief(first))
                .containsExactly("successful seeds 1 to 4", "failed seed 2", "failed seed 3");
        assertThat(again(first, 1)).containsExactly("failed seed 2");
        assertThat(again(first, 2)).containsExactly("failed seed 3");

        Launched wider = Launched.run(Bugs.class, folder, "biplane.seeds", "5");
        assertThat(again(wider, 3)).containsExactly("failed seed 5");
        assertThat(again(first, 1)).containsExactly("failed seed 2");
    }

    @Test
    void a_kept_seed_is_shown_once() {
        List<String> first = brief(Launched.run(Bugs.class, folder));
        assertThat(brief(Launched.run(Bugs.class, folder))).isEqualTo(first);
    }

    /** Fails in each search, which is every other run. */
    static class Moody {
        static int runs;

        @BiplaneTest(seeds = 1)
        void test(Simulation simulation) {
            simulation.runFor(1);
            assertThat(runs++ % 2).isOne();
        }
    }

    @Test
    void a_kept_seed_that_fails_in_the_search_alone_is_red() {
        Moody.runs = 0;
        Launched.run(Moody.class, folder);
        assertThat(Launched.run(Moody.class, folder).messages())
                .singleElement()
                .asString()
                .contains("holds when it runs again");
    }

    private List<String> again(Launched earlier, int node) {
        return brief(Launched.run(selectUniqueId(earlier.nodes().get(node).getUniqueId()), folder));
    }

    private static List<String> brief(Launched launched) {
        return launched.lines().stream().map(line -> line.replaceAll(":.*", "")).toList();
    }
}
