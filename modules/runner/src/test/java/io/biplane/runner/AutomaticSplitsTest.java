package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.driven.Driver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ranges split by size and load, and move by load. */
final class AutomaticSplitsTest {
    private static void passes(String scenario) throws Exception {
        ScenarioFile file = ScenarioFile.parse("test.yaml", scenario, Overrides.NONE);
        VariantResult result = ScenarioRuns.driven(file, 1, Driver.TO_HORIZON);

        assertThat(result.verdict())
                .as("%s", result.findings().thresholds())
                .isEqualTo(RunVerdict.PASSED);
    }

    /** About 400 versions of 30 bytes or more. One row cannot be divided, however large it gets. */
    @ParameterizedTest
    @CsvSource({"200, at least 3", "1, 0"})
    void a_range_splits_when_it_outgrows_its_zone(int keys, String splits) throws Exception {
        passes("""
                scenario: a table grows
                horizon: 12s
                timings: { min_range_max_bytes: 1KiB }
                clusters:
                  east:
                    nodes: 3
                    storage: heap
                    virtual_clusters: { main: { ranges: 1 } }
                    zone_configs: { main.kv: { range_max_bytes: 4KiB } }
                load: { kv: { workload: kv, clients: 2, rate: 40/s, read_percent: 0, keys: %d } }
                expect:
                  always: [no_lost_writes(kv), linearizable(kv)]
                  overall: { range_split: %s, kv.errors: 0 }
                """.formatted(keys, splits));
    }

    /** The range gets 30 reads per second, which take 1.7 ms of CPU time. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kv.range_split.load_cpu_threshold: 1ms                                                  | 100 | 1
            kv.range_split.load_cpu_threshold: 1ms                                                  | 1   | 0
            kv.range_split.load_cpu_threshold: 1ms, kv.range_split.by_load.enabled: false           | 100 | 0
            kv.range_split.load_qps_threshold: 15                                                   | 100 | 0
            kv.range_split.load_qps_threshold: 15, kv.allocator.load_based_rebalancing.objective: qps | 100 | 1
            """)
    void a_range_splits_after_ten_seconds_above_the_threshold(String settings, int keys, int splits)
            throws Exception {
        passes("""
                scenario: a warm range
                horizon: 14s
                clusters:
                  east:
                    nodes: 3
                    storage: heap
                    virtual_clusters: { main: { ranges: 1 } }
                    settings: { %s }
                load: { kv: { workload: kv, clients: 2, rate: 30/s, read_percent: 100, keys: %d } }
                timeline: [{ at: 9s, id: early, mark: early }]
                expect:
                  before early: { range_split: 0 }
                  overall: { range_split: %d }
                """.formatted(settings, keys, splits));
    }

    /**
     * The splits leave six busy ranges on the same three of five nodes, with all leases on one. The
     * first pass comes within 8 s, and a run ends 6 s after it has to have settled.
     */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kv.allocator.load_based_rebalancing: leases and replicas                                        | 32 | at least 4 | at least 1
            kv.allocator.load_based_rebalancing: leases                                                     | 32 | at least 3 | 0
            kv.allocator.load_based_rebalancing: "off"                                                      | 4  | 0          | 0
            kv.allocator.store_cpu_rebalance_threshold: 10                                                  | 4  | 0          | 0
            kv.allocator.load_based_rebalancing.objective: qps, kv.allocator.load_based_rebalancing: leases | 8  | at least 1 | 0
            kv.allocator.load_based_rebalancing.objective: qps, kv.allocator.qps_rebalance_threshold: 10    | 4  | 0          | 0
            """)
    void leases_and_then_replicas_spread_by_load(
            String settings, int settledSeconds, String leases, String snapshots) throws Exception {
        passes("""
                scenario: one store has all the load
                horizon: %ds
                clusters:
                  east:
                    nodes: 5
                    cores: 8
                    storage: heap
                    virtual_clusters: { main: { ranges: 1 } }
                    settings:
                      { kv.range_split.by_load.enabled: false, kv.allocator.range_rebalance_threshold: 10,
                        kv.allocator.lease_rebalance_threshold: 10, kv.allocator.load_based_rebalancing_interval: 5s, %s }
                load: { kv: { workload: kv, clients: 30, rate: 200/s, read_percent: 100, keys: 120, from: 2s } }
                timeline:
                  - { at: 100ms, split: { table: main.kv, key: -6000000000000000000 } }
                  - { at: 200ms, split: { table: main.kv, key: -3000000000000000000 } }
                  - { at: 300ms, split: { table: main.kv, key: 0 } }
                  - { at: 400ms, split: { table: main.kv, key: 3000000000000000000 } }
                  - { at: 500ms, split: { table: main.kv, key: 6000000000000000000 } }
                  - { at: 1s, slow_cpu: { node: all_nodes, factor: 100 } }
                  - { at: %ds, id: settled, mark: settled }
                expect:
                  overall: { lease_transferred: %s, snapshot_sent: %s, kv.errors: 0 }
                  after settled: { lease_transferred: 0, snapshot_sent: 0 }
                """.formatted(settledSeconds + 6, settings, settledSeconds, leases, snapshots));
    }
}
