package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.result.Series;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

/** Of several clusters, each has causes of its own: what slows one down is none of the other's. */
class CausesOfClustersTest {
    private static final long DRAIN_NANOS = 3_000_000_000L;

    private static final String SCENARIO = """
            scenario: a drain beside a cluster that is left alone
            horizon: 8s
            clusters:
              east: { nodes: 3, version: "24.1", storage: heap, virtual_clusters: { main: { ranges: 2 } } }
              west: { nodes: 3, version: "24.1", storage: heap, virtual_clusters: { main: { ranges: 2 } } }
            load:
              orders: { cluster: east, workload: kv, clients: 6, rate: 60/s, keys: 50 }
              reports: { cluster: west, workload: kv, clients: 6, rate: 60/s, keys: 50 }
            timeline:
              - { at: 3s, drain: leaseholder(east.main.orders) }
            """;

    @TempDir
    private Path folder;

    @Test
    void when_aNodeOfOneIsDrained_then_theOtherHasNoCausesOfIt() throws Exception {
        List<Series> causes = ScenarioRuns.text(SCENARIO, 1, folder)
                .variants()
                .get(0)
                .course()
                .series();
        // Sessions of clients' machines, changes on nodes, and what requests waited for.
        assertThat(sinceDrain(causes, "east")).contains("reconnects", "lease_moves", "retries");
        assertThat(sinceDrain(causes, "west"))
                .doesNotContain("reconnects", "lease_moves", "retries");
        assertThat(causes)
                .extracting(Series::label)
                .contains("east: Cold plans", "west: Cold plans");
    }

    private static List<String> sinceDrain(List<Series> causes, String cluster) {
        return causes.stream()
                .filter(series -> series.cluster().equals(cluster))
                .filter(series ->
                        series.points().stream().anyMatch(at -> at.atNanos() > DRAIN_NANOS))
                .map(Series::name)
                .toList();
    }
}
