package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.SimClock;
import io.biplane.kernel.sim.Simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** {@code biplane.budget}, and a range in {@code biplane.seeds}. */
class SharedBudgetTest {
    @TempDir
    Path folder;

    static class Tests {
        @BiplaneTest(seeds = 50)
        void passes(Simulation simulation, SimClock clock) {
            clock.run("1s");
        }

        @BiplaneTest(seeds = 50)
        void covers_late(Simulation simulation, SimClock clock) {
            clock.run("1s");
            Expect.sometimes(simulation.seed() == 50, "the last seed");
        }

        @BiplaneTest(seeds = 50)
        void fails_late(Simulation simulation, SimClock clock) {
            clock.run("1s");
            assertThat(simulation.seed()).isNotEqualTo(102);
        }
    }

    private Launched launch(String test, String... settings) {
        return Launched.run(Launched.method(Tests.class, test), folder, settings);
    }

    @Test
    void a_spent_budget_fails_nothing_and_skips_a_test_without_its_coverage() {
        Launched passed = launch("passes", "biplane.budget", "1ns");

        assertThat(passed.lines()).containsExactly("successful seeds 1 to 50");
        assertThat(passed.entries()).containsExactly("biplane.seeds=1 of 50");
        assertThat(launch("covers_late", "biplane.budget", "1ns").lines())
                .containsExactly("aborted seeds 1 to 50");
        assertThat(launch("covers_late").lines()).containsExactly("successful seeds 1 to 50");
    }

    @Test
    void a_seed_that_a_range_has_found_runs_whatever_the_budget() {
        assertThat(launch("fails_late", "biplane.seeds", "101..103").lines())
                .hasSize(2)
                .startsWith("successful seeds 101 to 103");

        Launched again = launch("fails_late", "biplane.seeds", "102..200", "biplane.budget", "1ns");

        assertThat(again.entries()).contains("biplane.seeds=2 of 99");
        assertThat(again.lines()).contains("failed seed 102: failed before");
    }

    @Test
    void bad_values_are_refused_with_an_example() {
        assertThat(launch("passes", "biplane.seeds", "9..3").messages().getFirst())
                .contains("biplane.seeds=9..3", "101..200");
        assertThat(launch("passes", "biplane.budget", "long").messages().getFirst())
                .contains("biplane.budget=long", "10m");
    }
}
