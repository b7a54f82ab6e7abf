package io.biplane.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.report.export.MetricsReport;
import io.biplane.report.outline.Story;
import io.biplane.report.picture.LanePicture;
import io.biplane.report.picture.RatePicture;
import io.biplane.report.picture.TimeAxis;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.Lane;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Reports keep apart what belongs to different clusters, steps and stretches of time. */
final class TwoClustersRunTest {
    private static final String FILE = """
            scenario: two clusters, each with a pause
            clusters:
              east: { nodes: 1, storage: heap, virtual_clusters: { main: { ranges: 1 } } }
              west: { nodes: 1, storage: heap, virtual_clusters: { main: { ranges: 1 } } }
            load:
              orders: { cluster: east, workload: kv, clients: 2, rate: 40/s, read_percent: 100 }
              late: { cluster: west, workload: kv, clients: 2, rate: 40/s, read_percent: 100, from: 2s }
            timeline:
              - { at: 1s, id: long, pause: east.n1, for: 900ms }
              - { at: 1100ms, id: short, pause: west.n1, for: 100ms }
            warmup: 500ms
            horizon: 4250ms
            """;
    private static final TimeAxis AXIS = new TimeAxis(4_250_000_000L);

    @TempDir
    private static Path folder;

    private static RunResult result;
    private static VariantResult only;

    @BeforeAll
    static void run() throws Exception {
        result = Runs.of("two.yaml", FILE, folder);
        only = result.variants().get(0);
    }

    /** Where the points of each line of a picture are, from above. */
    private static List<List<Double>> heights(String picture) {
        return Pattern.compile("<path d=\"(M[^\"]*L[^\"]*)\" fill=\"none\"")
                .matcher(picture)
                .results()
                .map(path -> Pattern.compile("[ML][0-9.]+ ([0-9.]+)")
                        .matcher(path.group(1))
                        .results()
                        .map(point -> Double.parseDouble(point.group(1)))
                        .toList())
                .toList();
    }

    @Test
    void what_clients_felt_is_told_of_no_step_of_another_cluster() {
        assertThat(Story.of(only))
                .filteredOn(line -> line.text().startsWith("orders: up to"))
                .extracting(Story.Line::atNanos)
                .containsExactly(1_000_000_000L);
    }

    @Test
    void gauges_are_of_one_cluster_each_and_counters_begin_at_zero() throws Exception {
        new MetricsReport().write(result, folder);
        assertThat(Files.readString(folder.resolve("metrics.om")))
                .containsPattern("liveness_livenodes\\{.*cluster=\"west\"} 1 ")
                .containsPattern("replicas_leaseholders\\{.*cluster=\"east\",node_id=\"1\"} ")
                .containsPattern("biplane_operations_total\\{.*load=\"late\".*} 0 1767225600.000");
    }

    @Test
    void a_holder_has_the_colour_of_its_number() {
        assertThat(List.of("n2", "east.n2"))
                .map(node -> new Lane(
                        Lane.Kind.LEASE,
                        "r",
                        List.of(new Lane.Segment(node, "", 0, 1_000_000_000L))))
                .map(lane -> LanePicture.draw("leases", List.of(lane), only, AXIS))
                .noneMatch(picture -> picture.contains("fill=\"#868e96\""));
    }

    @Test
    void a_rate_does_not_drop_in_what_is_left_of_the_last_second() {
        assertThat(heights(RatePicture.draw(only, List.of(only), AXIS)))
                .hasSize(2)
                .allSatisfy(
                        line -> assertThat(line.get(line.size() - 1) - line.get(line.size() - 2))
                                .isBetween(-5.0, 5.0));
    }

    @Test
    void a_throughput_is_of_the_time_in_which_its_load_runs() {
        assertThat(only.findings().measures())
                .filteredOn(measure -> measure.name().equals("late.throughput"))
                .singleElement()
                .satisfies(
                        measure -> assertThat(measure.value().orElseThrow()).isBetween(38.0, 42.0));
    }
}
