package io.biplane.report.delivered;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.biplane.report.export.OpenMetricsReader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.result.Series;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Files have what happens in a run's last second and behind it, and what one variant alone has. */
final class RunEndTest {
    private static final String TEXT = """
            scenario: trouble at the end
            horizon: 3s
            clusters: { e: { nodes: 3, storage: heap } }
            load: { kv: { workload: kv, clients: 3, rate: 60/s, keys: 20 } }
            timeline:
              - { at: 2100ms, isolate: n3, for: 1ms }
              - { at: 2200ms, connection_storm: kv }
              - { at: 2500ms, slow_cpu: { node: all_nodes, factor: 200 } }
            compare: { load.kv.read_percent: [100, 50] }
            """;

    @TempDir
    private static Path folder;

    private static VariantResult reads;

    @BeforeAll
    static void run() throws Exception {
        ScenarioFile file = ScenarioFile.parse("end.yaml", TEXT, Overrides.NONE);
        reads = WholeRun.of(file, 1, folder, RunObserver.NONE).variants().get(0);
    }

    @Test
    void counters_of_causes_end_with_their_totals() throws Exception {
        var metrics = OpenMetricsReader.read(Files.readString(folder.resolve("metrics.om")));

        assertThat(reads.course().series()).isNotEmpty();
        for (Series series : reads.course().series()) {
            List<OpenMetricsReader.Point> points = metrics.get("biplane_" + series.name()
                    + "_total{scenario=\"end\",seed=\"1\",variant=\"read_percent=100\"}");
            assertThat(points.get(points.size() - 1).value().longValueExact())
                    .isEqualTo(series.total());
        }
    }

    @Test
    void a_node_that_runs_and_is_cut_off_is_not_live(@TempDir Path own) throws Exception {
        ScenarioFile file = ScenarioFile.parse("cut.yaml", """
                scenario: cut off
                horizon: 14s
                clusters: { e: { nodes: 3, storage: heap } }
                timeline: [{ at: 1s, isolate: follower(system.liveness) }]
                """, Overrides.NONE);
        WholeRun.of(file, 1, own, RunObserver.NONE);

        var metrics = OpenMetricsReader.read(Files.readString(own.resolve("metrics.om")));

        assertThat(metrics.get("liveness_livenodes{scenario=\"cut\",seed=\"1\"}"))
                .extracting(point -> point.value().intValueExact())
                .startsWith(3)
                .endsWith(2);
    }

    @Test
    void the_histogram_log_has_what_was_answered_behind_the_horizon() throws Exception {
        long logged = 0;
        long endMillis = 0;
        try (HistogramLogReader reader = new HistogramLogReader(
                folder.resolve("latency-read_percent=100.hlog").toFile())) {
            while (reader.nextIntervalHistogram() instanceof Histogram next) {
                logged += next.getTag() == null ? 0 : next.getTotalCount();
                endMillis = next.getEndTimeStamp();
            }
        }

        assertThat(logged).isEqualTo(reads.traffic().operations().get(0).ok());
        long lastNanos = reads.details().operations().stream()
                .filter(sample -> sample.ending() == RawSample.Ending.OK)
                .mapToLong(RawSample::doneAtNanos)
                .max()
                .orElseThrow();
        assertThat(endMillis).isCloseTo(lastNanos / 1_000_000, within(1L));
    }

    @Test
    void the_comparison_has_a_panel_for_what_the_first_variant_lacks() {
        assertThat(folder.resolve("latency-compare.svg")).content().contains("kv read", "kv write");
    }

    @Test
    void logs_say_when_zero_is_and_have_the_faults_of_links() throws Exception {
        Path logs;
        try (Stream<Path> all = Files.walk(folder)) {
            logs = all.filter(path -> path.endsWith("nodes"))
                    .sorted()
                    .findFirst()
                    .orElseThrow();
        }

        double zero = secondsOf("scenario zero", logs.resolve("n1.log"));
        assertThat(secondsOf("scenario zero", logs.resolve("network.log"))).isEqualTo(zero);
        assertThat(secondsOf("isolate", logs.resolve("network.log")))
                .isCloseTo(zero + 2.1, within(1e-5));
    }

    private static double secondsOf(String words, Path log) throws Exception {
        String line = Files.readAllLines(log).stream()
                .filter(one -> one.contains(words))
                .findFirst()
                .orElseThrow();
        return Double.parseDouble(line.strip().split(" ")[0]);
    }
}
