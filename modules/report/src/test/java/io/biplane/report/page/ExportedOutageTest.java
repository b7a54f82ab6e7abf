package io.biplane.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.report.export.MetricsReport;
import io.biplane.runner.api.RunResult;

import org.HdrHistogram.HistogramLogProcessor;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What went wrong in a run is also in the files for other tools. */
class ExportedOutageTest {
    private static final String SCENARIO = """
            scenario: exported
            clusters:
              east: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } }
            load:
              kv: { workload: kv, clients: 6, rate: 20/s, timeout: 1s }
            timeline:
              - { at: 1200ms, id: blip, pause: n2, for: 500ms }
              - { at: 3s, id: outage, pause: all_nodes }
            horizon: 6s
            compare: { load.kv.rate: [1/s, 200/s] }
            """;

    @TempDir
    private static Path folder;

    @BeforeAll
    static void run() throws Exception {
        RunResult result = Runs.of("exported.yaml", SCENARIO, folder);
        new HdrFiles().write(result, folder);
        new MetricsReport().write(result, folder);
    }

    @Test
    void what_timed_out_is_in_the_histograms_as_the_librarys_own_tool_reads_them()
            throws Exception {
        Path log = folder.resolve("latency-rate=200-s.hlog");
        Path processed = folder.resolve("processed");
        Thread processor = new HistogramLogProcessor(
                new String[] {"-i", log.toString(), "-o", processed.toString()});
        processor.start();
        processor.join();

        assertThat(longestMillis(folder.resolve("latency-rate=200-s.hgrm")))
                .isGreaterThanOrEqualTo(1000)
                .isEqualTo(longestMillis(folder.resolve("processed.hgrm")));
    }

    private static double longestMillis(Path percentiles) throws Exception {
        Matcher max = Pattern.compile("Max += +([\\d.]+)").matcher(Files.readString(percentiles));
        assertThat(max.find()).isTrue();
        return Double.parseDouble(max.group(1));
    }

    @Test
    void a_fault_between_two_whole_seconds_is_active_at_the_second() throws Exception {
        assertThat(samples("biplane_step_active", "blip", "200/s").stream()
                        .map(line -> line.split(" ")[1])
                        .collect(Collectors.joining()))
                .startsWith("001000");
    }

    @Test
    void a_cause_that_one_variant_has_is_zero_in_the_other() throws Exception {
        assertThat(samples("biplane_processor_waits_total", "=200/s"))
                .last()
                .asString()
                .doesNotContain("} 0 ");
        assertThat(samples("biplane_processor_waits_total", "=1/s"))
                .isNotEmpty()
                .allMatch(line -> line.contains("} 0 "));
    }

    private static List<String> samples(String metric, String... words) throws Exception {
        return Files.readAllLines(folder.resolve("metrics.om")).stream()
                .filter(line -> line.startsWith(metric + "{"))
                .filter(line -> List.of(words).stream().allMatch(line::contains))
                .toList();
    }
}
