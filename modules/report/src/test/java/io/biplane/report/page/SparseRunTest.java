package io.biplane.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.report.export.CsvReport;
import io.biplane.report.picture.ComparePicture;
import io.biplane.report.picture.LatencyPicture;
import io.biplane.report.picture.RawLatencyPicture;
import io.biplane.report.picture.TimeAxis;
import io.biplane.report.svg.WrittenLabels;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A run with many variants, few answers and operations that time out: its pictures show all that.
 */
final class SparseRunTest {
    private static final String FILE = """
            scenario: an answer each other second, and then none
            clusters: { e: { nodes: 3, storage: heap } }
            load:
              background-jobs: { workload: kv, clients: 1, rate: 0.5/s, read_percent: 100, timeout: 3s }
            timeline: [{ at: 5s, id: gone, kill: [n1, n2] }]
            compare: { load.background-jobs.keys: [1, 2, 3, 4, 5, 6, 7, 8] }
            horizon: 11s
            """;
    private static final TimeAxis AXIS = new TimeAxis(11_000_000_000L);

    @TempDir
    private static Path folder;

    private static RunResult result;
    private static VariantResult first;

    @BeforeAll
    static void run() throws Exception {
        result = Runs.of("sparse.yaml", FILE, folder);
        first = result.variants().get(0);
    }

    @Test
    void an_answer_without_neighbours_is_seen_in_a_panel_that_names_its_operation() {
        assertThat(LatencyPicture.draw(first, List.of(first), AXIS)).contains("m-3 0h6", ">read<");
    }

    @Test
    void the_scale_of_all_operations_reaches_those_that_timed_out() {
        // Once on each axis.
        assertThat(RawLatencyPicture.draw(first, List.of(first), AXIS).split(">10 s<", -1))
                .hasSize(3);
    }

    @Test
    void each_variant_has_a_line_of_its_own_and_is_in_the_legend() {
        String picture = ComparePicture.draw(result.variants());
        assertThat(Pattern.compile("fill=\"none\" stroke=\"#\\w+\"")
                        .matcher(picture)
                        .results()
                        .map(MatchResult::group))
                .hasSize(8)
                .doesNotHaveDuplicates();
        assertThat(picture).contains("keys=8<");
        assertThat(WrittenLabels.faults(picture)).isEmpty();
    }

    /** Else who gives up sooner would seem to be served better. */
    @Test
    void percentiles_are_drawn_with_what_was_given_up() {
        assertThat(ComparePicture.draw(result.variants()).split(">10 s<", -1))
                .as("once on each axis")
                .hasSize(3);
    }

    @Test
    void a_phase_without_an_answer_has_its_latencies_in_the_table() throws Exception {
        new CsvReport().write(result, folder);
        assertThat(folder.resolve("results.csv"))
                .content()
                .containsPattern("read\\.max,\"?after kill");
    }
}
