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
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestTag;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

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

    /** Logs its calls, each with the instance's number, and keeps a resource in its store. */
    static class Preparing
            implements TestInstancePostProcessor,
                    BeforeEachCallback,
                    AfterEachCallback,
                    ParameterResolver {
        static final List<String> CALLS = new ArrayList<>();

        @Override
        public void postProcessTestInstance(Object instance, ExtensionContext context) {
            if (instance instanceof Prepared prepared) {
                prepared.number = Collections.frequency(CALLS, "closed") + 1;
                CALLS.add("filled " + prepared.number);
            }
        }

        @Override
        public void beforeEach(ExtensionContext context) {
            ExtensionContext.Store store = context.getStore(ExtensionContext.Namespace.GLOBAL);
            assertThat(store.get("resource")).isNull();
            store.put("resource", (AutoCloseable) () -> CALLS.add("closed"));
            CALLS.add("before " + number(context));
        }

        @Override
        public void afterEach(ExtensionContext context) {
            CALLS.add("after " + number(context)
                    + context.getExecutionException()
                            .map(thrown -> ": " + thrown.getMessage())
                            .orElse(""));
        }

        private static int number(ExtensionContext context) {
            return context.getRequiredTestInstances()
                    .findInstance(Prepared.class)
                    .orElseThrow()
                    .number;
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == String.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return "given";
        }
    }

    @ExtendWith(Preparing.class)
    static class Prepared {
        int number;

        Prepared(String argument) {
            assertThat(argument).isEqualTo("given");
        }

        @Nested
        @TestMethodOrder(MethodOrderer.MethodName.class)
        class Inner {
            @BiplaneTest(seeds = 2)
            void chaos(Simulation simulation) {
                simulation.runFor(1);
                assumeTrue(number == 1, "second");
            }

            @Test
            void ordinary() {}
        }
    }

    @Test
    void other_extensions_prepare_the_instance_of_each_seed_and_no_other() {
        Preparing.CALLS.clear();
        assertThat(Launched.run(Prepared.class, folder).lines())
                .containsExactly("successful seeds 1 to 2", "successful ordinary()");
        assertThat(String.join(", ", Preparing.CALLS))
                .isEqualTo("filled 1, before 1, after 1, closed, "
                        + "filled 2, before 2, after 2: Assumption failed: second, closed, "
                        + "filled 3, before 3, after 3, closed");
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
    void an_extension_in_a_field_is_called_for_each_seed() {
        Launched launched = Launched.run(RegistersItsAssertions.class, folder);
        assertThat(launched.messages()).singleElement().asString().contains("#uses", "collected");
    }
}
