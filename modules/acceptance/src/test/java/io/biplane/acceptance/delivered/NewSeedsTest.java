package io.biplane.acceptance.delivered;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.BiplaneEngine;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testkit.Slice;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Some bundled scenarios with the seed of the slice. Invariants and checks must hold for every
 * seed. A threshold describes the usual run, so a miss is printed, and fails the test if the next
 * seeds miss too.
 */
@Tag("slow")
@ExtendWith(Slice.class)
final class NewSeedsTest {
    private static final int FILE_COUNT = 12;
    private static final int MISSES_MAX = 3;

    static List<Path> files() throws IOException {
        // Reversed, so that they are not those that the second process repeats.
        return Slice.sample(DeliveredFiles.all().reversed(), FILE_COUNT);
    }

    @ParameterizedTest
    @MethodSource("files")
    void a_bundled_scenario_passes_with_a_new_seed(Path path) throws Exception {
        ScenarioFile file = ScenarioFile.load(path, Overrides.NONE);
        List<String> misses = new ArrayList<>();
        for (int seed = Slice.number(); ; seed++) {
            RunHeader header =
                    new RunHeader(file.scenarios(seed), file.file(), "unnamed", List.of());
            SeedRun run = SeedRun.measure(
                            new BiplaneEngine(), header, () -> false, RunObserver.NONE)
                    .orElseThrow();
            if (run.ending() == SeedRun.Ending.PASSED) {
                return;
            }
            String miss = "./biplane run " + path.subpath(2, path.getNameCount()) + " --seed "
                    + seed + ": " + run.ending() + " " + run.failures();
            System.out.println(miss);
            misses.add(miss);

            assertThat(run.failures())
                    .as("%s", miss)
                    .noneMatch(failure -> failure.kind().isOfSafety());
            assertThat(misses).hasSizeLessThan(MISSES_MAX);
        }
    }
}
