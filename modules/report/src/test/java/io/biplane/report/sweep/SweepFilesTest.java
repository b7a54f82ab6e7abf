package io.biplane.report.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.report.past.PastRun;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.runner.api.RunHeader;
import io.biplane.testbed.runner.sweep.SeedRun;
import io.biplane.testbed.runner.sweep.SeedRun.Ending;
import io.biplane.testbed.runner.sweep.Sweep;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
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
                List.of());
    }

    private static SeedRun.Variant variant(String label, Ending ending) {
        return new SeedRun.Variant(label, ending, "", 0, List.of(), List.of(), List.of());
    }
}
