package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.SimClock;
import io.biplane.kernel.sim.Simulation;

import org.assertj.core.api.AutoCloseableSoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestTag;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What JUnit's users know works with many seeds as it does with one test. */
class JupiterFeaturesTest {
    @TempDir
    Path folder;

    static class AssumesInVain {
        @BiplaneTest(seeds = 1)
        void of_a_cluster(SimClock clock) {
            assumeTrue(false, "not here");
        }

        @BiplaneTest(seeds = 2)
        void of_actors(Simulation simulation) {
            assumeTrue(false, "not here");
        }
    }

    @Test
    void a_test_whose_assumption_never_holds_is_skipped() {
        assertThat(Launched.run(AssumesInVain.class, folder).lines())
                .containsExactlyInAnyOrder("aborted seeds 1 to 1", "aborted seeds 1 to 2");
        assertThat(folder.resolve("corpus")).doesNotExist();
    }

    static class AssumesOddSeeds {
        @BiplaneTest(seeds = 3)
        void test(Simulation simulation) {
            assumeTrue(simulation.seed() % 2 == 1);
            simulation.runFor(1);
        }
    }

    @Test
    void a_seed_whose_assumption_does_not_hold_is_skipped() {
        Launched all = Launched.run(AssumesOddSeeds.class, folder);
        assertThat(all.lines()).containsExactly("successful seeds 1 to 3");
        assertThat(all.entries()).containsExactly("biplane.seeds=3 of 3, 1 skipped");
        assertThat(Launched.run(AssumesOddSeeds.class, folder, "biplane.seed", "2")
                        .lines())
                .containsExactly("aborted seed 2");
    }

    static class FailsAfterItsAssumption extends AssumesOddSeeds {
        @AfterEach
        void after() {
            Expect.never("it is cleaned up");
        }
    }

    @Test
    void an_assumption_hides_no_failure() {
        assertThat(Launched.run(FailsAfterItsAssumption.class, folder, "biplane.seed", "2")
                        .lines())
                .containsExactly("failed seed 2");
    }

    static class WithFolders {
        @TempDir
        Path path;

        @TempDir
        File file;

        @BiplaneTest(seeds = 3)
        void test(Simulation simulation) throws IOException {
            simulation.runFor(1);
            Files.createFile(path.resolve("once"));
            assertThat(file).isEmptyDirectory();
        }
    }

    @Test
    void each_seed_has_temporary_folders_of_its_own() {
        assertThat(Launched.run(WithFolders.class, folder).lines())
                .containsExactly("successful seeds 1 to 3");
    }

    static class Naming implements TestInstancePostProcessor {
        @Override
        public void postProcessTestInstance(Object instance, ExtensionContext context) {
            ((Named) instance).name = "given";
        }
    }

    @ExtendWith(Naming.class)
    static class Named {
        String name;

        @BiplaneTest(seeds = 2)
        void test(Simulation simulation) {
            simulation.runFor(name.length());
        }
    }

    @Test
    void a_field_of_another_extension_is_a_mistake_and_keeps_no_seed() {
        assertThat(Launched.run(Named.class, folder).messages())
                .anyMatch(message -> message.contains("another extension fills the field 'name'"));
        assertThat(folder.resolve("corpus")).doesNotExist();
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class OneInstance {
        private int runs;

        @BiplaneTest(seeds = 2)
        void test(Simulation simulation) {
            simulation.runFor(1);
            assertThat(runs++).isZero();
        }
    }

    @Test
    void seeds_share_no_instance_whatever_the_lifecycle() {
        assertThat(Launched.run(OneInstance.class, folder).lines())
                .containsExactly("successful seeds 1 to 2");
    }

    @ExtendWith(BiplaneExtension.class)
    static class Outer {
        private final SimClock clock;
        private int runs;

        Outer(SimClock clock) {
            this.clock = clock;
        }

        @Nested
        class Inner {
            private final Simulation simulation;

            Inner(Simulation simulation) {
                this.simulation = simulation;
            }

            @BiplaneTest(seeds = 2)
            void test() {
                clock.run("1us");
                assertThat(simulation.nowNanos()).isEqualTo(1_000);
                assertThat(runs++).isZero();
            }
        }
    }

    @Test
    void a_nested_class_and_the_one_around_it_are_given_their_seed() {
        assertThat(Launched.run(Outer.class, folder).lines())
                .containsExactly("successful seeds 1 to 2");
    }

    static class SwitchedOff {
        @BiplaneTest(seeds = 0)
        @Disabled("until #17")
        void test(Simulation simulation) {}
    }

    @Test
    void a_disabled_test_is_not_looked_at() {
        assertThat(Launched.run(SwitchedOff.class, folder).lines())
                .containsExactly("skipped until #17");
    }

    @Test
    void a_test_has_the_tag() {
        assertThat(Launched.run(AssumesOddSeeds.class, folder).nodes().get(0).getTags())
                .containsExactly(TestTag.create("biplane"));
    }

    static class ClosesItsAssertions {
        @AutoClose
        final AutoCloseableSoftAssertions softly = new AutoCloseableSoftAssertions();

        @BiplaneTest(seeds = 1)
        void test(Simulation simulation) {
            simulation.runFor(1_000);
            softly.fail("collected");
        }
    }

    @Test
    void what_a_seeds_field_throws_when_it_is_closed_fails_that_seed() {
        assertThat(Launched.run(ClosesItsAssertions.class, folder).messages())
                .singleElement()
                .asString()
                .contains("seed 1", "collected");
    }

    static class RegistersItsAssertions {
        @RegisterExtension
        @SuppressWarnings("deprecation") // builds still have it
        final org.assertj.core.api.JUnitJupiterSoftAssertions softly =
                new org.assertj.core.api.JUnitJupiterSoftAssertions();

        @BiplaneTest(seeds = 1)
        void uses(Simulation simulation) {
            simulation.runFor(1_000);
            softly.fail("collected");
        }

        @BiplaneTest(seeds = 1)
        void doesWithout(Simulation simulation) {
            simulation.runFor(1_000);
        }
    }

    @Test
    void a_test_that_uses_an_extension_which_nobody_calls_is_refused() {
        assertThat(Launched.run(RegistersItsAssertions.class, folder).messages())
                .singleElement()
                .asString()
                .contains(".uses uses the @RegisterExtension 'softly'", "assertSoftly");
    }
}
