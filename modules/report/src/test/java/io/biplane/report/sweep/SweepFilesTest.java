package io.biplane.report.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.report.past.PastRun;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.SeedRun.Ending;
import io.biplane.runner.sweep.Sweep;
import io.biplane.scenario.expect.Threshold;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Scenario;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** What the files of many seeds say of runs that are made up. */
class SweepFilesTest {
    private static final String TEXT = """
            scenario: a
            clusters: { e: { nodes: 3 } }
            load: { kv: { workload: kv } }
            compare: { load.kv.clients: [1, 2] }
            """;

    @TempDir
    private Path folder;

    @Test
    void when_seedsAreMissing_then_nothingHasPassed() throws Exception {
        write(200, List.of(run(1, Ending.PASSED, Ending.PASSED)));

        assertThat(folder.resolve("summary.html")).content().contains("\"verdict interrupted\"");
        assertThat(PastRun.read(folder).verdict()).isEqualTo("INTERRUPTED");
    }

    @Test
    void when_seedsAreMissingAndOneHasFailed_then_thatIsTheVerdict() throws Exception {
        write(200, List.of(run(1, Ending.PASSED, Ending.FAILED)));

        assertThat(PastRun.read(folder).verdict()).isEqualTo("FAILED");
    }

    @Test
    void when_someSeedsFail_then_theBannerCountsThoseBesideItsVerdict() throws Exception {
        write(
                6,
                LongStream.rangeClosed(1, 6)
                        .mapToObj(seed ->
                                run(seed, Ending.PASSED, seed > 4 ? Ending.FAILED : Ending.PASSED))
                        .toList());

        assertThat(folder.resolve("summary.html"))
                .content()
                .contains("<b>FAILED</b> 2 of 6 seeds failed, 4 passed</p>");
    }

    @Test
    void when_aBarStandsForSeveralSeeds_then_itShowsTheWorstOfItsOwnVariant() throws Exception {
        write(
                500,
                LongStream.rangeClosed(1, 500)
                        .mapToObj(seed -> run(
                                seed,
                                seed == 1 ? Ending.FAILED : Ending.PASSED,
                                seed == 2 ? Ending.FAILED : Ending.PASSED))
                        .toList());

        assertThat(folder.resolve("outages.svg"))
                .content()
                .contains("seed 1: failed", "seed 2: failed");
        assertThat(folder.resolve("summary.html"))
                .content()
                .containsSubsequence(
                        "class=\"for-narrow\"", "the worst of 4 seeds", "seed 2: failed");
    }

    @Test
    void when_oneVariantHasStopped_then_theOtherIsNotBlamed() throws Exception {
        Scenario second =
                ScenarioFile.parse("a.yaml", TEXT, Overrides.NONE).scenarios(1).get(1);
        RunCrashed stop =
                new RunCrashed(second.variant(), 5, 6, new InvariantViolation("two leaders"));
        write(1, List.of(SeedRun.of(1, stop)));

        assertThat(folder.resolve("summary.html")).content().containsOnlyOnce("✗");
        assertThat(PastRun.read(folder).variants())
                .extracting(variant -> variant.entries().size())
                .containsExactly(0, 1);
    }

    private void write(int wanted, List<SeedRun> runs) throws Exception {
        RunHeader header = new RunHeader(
                ScenarioFile.parse("a.yaml", TEXT, Overrides.NONE).scenarios(1),
                "a.yaml",
                "dev",
                List.of());
        SweepFiles.write(new Sweep(header, "1.." + wanted, wanted, runs), folder);
    }

    private static SeedRun run(long seed, Ending first, Ending second) {
        return new SeedRun(
                seed,
                first.compareTo(second) > 0 ? first : second,
                List.of(variant("clients=1", first), variant("clients=2", second)),
                "",
                List.of(),
                List.of());
    }

    private static SeedRun.Variant variant(String label, Ending ending) {
        return new SeedRun.Variant(label, ending, "", 0, List.of(), List.of(), List.of());
    }

    @Test
    void when_aBoundHasItsStepWithSomeSeedsOnly_then_itIsOneOfAllSeeds() throws Exception {
        Threshold bound = ScenarioFile.parse(
                        "a.yaml", TEXT + "expect: { overall: { kv.errors: 0 } }\n", Overrides.NONE)
                .scenarios(1)
                .get(0)
                .thresholds()
                .get(0);
        write(2, List.of(run(1, bound, "", Outcome.UNKNOWN), run(2, bound, "s", Outcome.BROKEN)));

        assertThat(PastRun.read(folder).variants().get(0).entries().values())
                .filteredOn(entry -> !entry.text().isEmpty())
                .extracting(entry -> entry.name() + ": " + entry.text())
                .containsExactly("kv.errors = 0 (s): failed with 1 of 2, undecided with 1");
    }

    private static SeedRun run(long seed, Threshold bound, String step, Outcome outcome) {
        ThresholdResult result = new ThresholdResult(
                bound,
                step,
                outcome,
                "",
                OptionalDouble.empty(),
                0,
                0,
                OptionalLong.empty(),
                OptionalDouble.empty());
        SeedRun.Variant variant = new SeedRun.Variant(
                "clients=1", Ending.FAILED, "", 0, List.of(), List.of(), List.of(result));
        return new SeedRun(seed, Ending.FAILED, List.of(variant), "", List.of(), List.of());
    }
}
