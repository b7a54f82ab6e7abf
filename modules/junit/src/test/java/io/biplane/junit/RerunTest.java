package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import io.biplane.junit.sim.Expect;
import io.biplane.kernel.sim.Simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

    /** One bug with seeds 3 and 7. */
    static class Watched {
        static final List<Long> RUN = new ArrayList<>();

        @BiplaneTest(seeds = 4)
        void test(Simulation simulation) {
            RUN.add(simulation.seed());
            simulation.runFor(1);
            assertThat(simulation.seed() % 4).isNotEqualTo(3);
        }
    }

    @Test
    void kept_seeds_run_before_all_others_and_say_at_once_that_they_still_fail()
            throws IOException {
        keep(Watched.class, "7\n2\n");
        Watched.RUN.clear();
        Launched launched = Launched.run(Watched.class, folder);
        assertThat(Watched.RUN).startsWith(7L, 2L, 1L, 3L, 4L);
        assertThat(launched.entries().get(0)).startsWith("biplane.kept=seed 7 still fails: ");
        assertThat(launched.entries().get(1)).isEqualTo("biplane.seeds=4 of 4");
        assertThat(brief(launched))
                .as("seed 3 shows what seed 7 does")
                .containsExactly("successful seeds 1 to 4", "failed seed 7", "successful seed 2");
    }

    /** Only a seed that it does not ask for shows what it is about. */
    static class Beyond {
        @BiplaneTest(seeds = 2)
        void test(Simulation simulation) {
            simulation.runFor(1);
            Expect.sometimes(simulation.seed() == 7, "seven");
        }
    }

    @Test
    void a_kept_seed_does_not_save_a_search_that_is_vacuous() throws IOException {
        keep(Beyond.class, "7\n");
        assertThat(Launched.run(Beyond.class, folder).messages())
                .singleElement()
                .asString()
                .startsWith("vacuous");
    }

    private void keep(Class<?> tests, String seeds) throws IOException {
        Path file = folder.resolve("corpus").resolve(tests.getName() + ".test.seeds");
        Files.createDirectories(file.getParent());
        Files.writeString(file, seeds);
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
                .contains("passes when it runs again");
    }

    private List<String> again(Launched earlier, int node) {
        return brief(Launched.run(selectUniqueId(earlier.nodes().get(node).getUniqueId()), folder));
    }

    private static List<String> brief(Launched launched) {
        return launched.lines().stream().map(line -> line.replaceAll(":.*", "")).toList();
    }
}
