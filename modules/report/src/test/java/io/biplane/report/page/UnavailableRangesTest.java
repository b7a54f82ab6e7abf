package io.biplane.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.report.export.MetricsReport;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** In {@code metrics.om}, as at a demo's {@code /_status/vars}, unavailable means no quorum. */
class UnavailableRangesTest {
    private static final String SCENARIO = """
            scenario: one node dies, then a second
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 3 } } } }
            load: { kv: { workload: kv, clients: 2, rate: 10/s, timeout: 1s } }
            timeline:
              - { at: 1s, kill: { node: leaseholder(main.kv) }, for: 14s }
              - { at: 30s, kill: n1, for: 15s }
              - { at: 30s, kill: n2, for: 15s }
            horizon: 70s
            """;

    @TempDir
    private Path folder;

    /** One value per second. */
    private List<Integer> values(String metric) throws Exception {
        return Files.readAllLines(folder.resolve("metrics.om")).stream()
                .filter(line -> line.startsWith(metric + "{"))
                .map(line -> Integer.valueOf(line.split(" ", -1)[1]))
                .toList();
    }

    @Test
    void a_range_is_unavailable_without_a_quorum_and_not_for_lack_of_a_lease() throws Exception {
        new MetricsReport().write(Runs.of("quorum.yaml", SCENARIO, folder), folder);
        List<Integer> unavailable = values("ranges_unavailable");

        assertThat(unavailable.subList(0, 30)).containsOnly(0);
        assertThat(values("biplane_ranges_leaseless").subList(0, 30)).anyMatch(count -> count > 0);
        assertThat(unavailable.get(44))
                .isPositive()
                .isEqualTo(values("biplane_ranges_leaderless").get(44));
        assertThat(unavailable).endsWith(0);
    }
}
