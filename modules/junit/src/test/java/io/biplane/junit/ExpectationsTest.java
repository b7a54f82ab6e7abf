package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.sim.Expect;
import io.biplane.kernel.sim.Simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** What a test expects of all its seeds: that they hold, or that some show a known bug. */
class ExpectationsTest {
    @TempDir
    Path folder;

    static class Claiming {
        @BiplaneTest(seeds = 4)
        void test(Simulation simulation) {
            simulation.runFor(1);
            Expect.always(simulation.seed() % 2 == 1, "the seed is odd");
            if (simulation.seed() == 3) {
                Expect.never("the seed is 3");
            }
        }
    }

    @Test
    void each_claim_that_is_broken_is_one_failure_over_all_seeds() {
        Launched launched = Launched.run(Claiming.class, folder);
        assertThat(launched.lines()).hasSize(3);
        assertThat(launched.lines().get(1)).startsWith("failed seed 2").endsWith("with 2 seeds");
        assertThat(launched.messages().get(0)).contains("always the seed is odd: not so");
        assertThat(launched.messages().get(1)).contains("seed 3: ", "never the seed is 3");
    }

    /** Seed 1 shows the bug; with seed 2 the test stumbles itself. */
    static class Stumbling {
        @BiplaneTest(seeds = 2)
        @ExpectedToFail("seeds are odd")
        void test(Simulation simulation) {
            simulation.runFor(1);
            assertThat(simulation.seed()).isEven();
            throw new NullPointerException("of the test");
        }
    }

    @Test
    void a_mistake_of_the_test_is_not_the_known_bug() {
        Launched launched = Launched.run(Stumbling.class, folder);
        assertThat(launched.lines())
                .map(line -> line.replaceAll(" at .*", ""))
                .containsExactly(
                        "successful seeds 1 to 2",
                        "failed seed 2: NullPointerException",
                        "aborted seed 1: AssertionError");
        assertThat(launched.messages().get(0)).contains("throwing = NullPointerException.class");
    }

    /** Seed 1 shows the bug, and the others fail otherwise: inside the simulation, and outside. */
    static class Throwing {
        @BiplaneTest(seeds = 3)
        @ExpectedToFail(value = "it divides by zero", throwing = ArithmeticException.class)
        void test(Simulation simulation) {
            assertThat(simulation.seed()).isLessThan(3);
            simulation.after(1, () -> {
                throw simulation.seed() == 1
                        ? new ArithmeticException()
                        : new ArrayStoreException();
            });
            simulation.runFor(2);
        }
    }

    /** Once all that was thrown inside a simulation was one kind, so seed 1 hid seed 2. */
    @Test
    void a_known_bug_may_be_an_exception_that_is_named_and_is_no_other() {
        assertThat(Launched.run(Throwing.class, folder).lines())
                .map(line -> line.replaceAll(" at .*", ""))
                .containsExactly(
                        "successful seeds 1 to 3",
                        "failed seed 2: ArrayStoreException",
                        "failed seed 3: AssertionError",
                        "aborted seed 1: ArithmeticException");
    }
}
