package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.biplane.runner.api.Canary;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.canary.Planting;
import io.biplane.runner.driven.Driver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.StreamCourse;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Durations with declared sizes, against arithmetic from the configured rates and real bytes. */
class DeclaredSizesTest {
    private static final double MIB = 1 << 20;

    private static VariantResult run(String text) throws Exception {
        VariantResult result = ScenarioRuns.driven(
                ScenarioFile.parse(
                        "test.yaml", "scenario: sizes\nstrict: true\n" + text, Overrides.NONE),
                1,
                Driver.TO_HORIZON);
        assertThat(result.verdict()).as("%s", result.findings()).isEqualTo(RunVerdict.PASSED);
        return result;
    }

    /** A run of one SQL load on the table d.t, which must fail. */
    private static String failure(String cluster, String rest, Driver driver) throws Exception {
        String text = "scenario: sizes\nclusters: { e: { storage: heap, " + cluster + " } }\n"
                + rest + """

                setup: s.sql
                files:
                  s.sql: CREATE DATABASE d; CREATE TABLE t (k SERIAL PRIMARY KEY)
                  add.sql: INSERT INTO t DEFAULT VALUES;
                load: { app: { workload: sql, database: d, clients: 1, rate: 4/s, scripts: { add.sql: 1 } } }
                """;
        VariantResult result = ScenarioRuns.driven(
                ScenarioFile.parse("test.yaml", text, Overrides.NONE), 1, driver);
        assertThat(result.verdict()).isNotEqualTo(RunVerdict.PASSED);
        return result.findings().toString();
    }

    /** A range has a replica on one of each region's three nodes. */
    @Test
    void when_twoNodesOfDifferentRegionsDie_then_aNinthOfTheTableIsLost() throws Exception {
        String findings = failure(
                "nodes: 9, regions: [a, b, c], virtual_clusters: { main: { data: { d.t: 4.8GB } } }",
                "timeline: [{ at: 1s, wipe: [n4, n8] }]\nhorizon: 3s",
                Driver.TO_HORIZON);

        Matcher lost = Pattern.compile("with ([0-9.]+) MB of main.t").matcher(findings);
        assertThat(lost.find()).as(findings).isTrue();
        assertThat(Double.parseDouble(lost.group(1))).isCloseTo(4800 / 9.0, withinPercentage(20));
    }

    @Test
    void when_dataNamesAnUnknownTable_then_theValidNamesAreListed() throws Exception {
        assertThat(failure(
                        "nodes: 1, virtual_clusters: { main: { data: { d.u: 1GB } } }",
                        "horizon: 1s",
                        Driver.TO_HORIZON))
                .contains("test.yaml:2:", "'data' names 'd.u'", "write one of d.public.t");
    }

    @Test
    void when_aCommitOfASqlLoadIsInNoStore_then_itsDefaultCheckFails() throws Exception {
        assertThat(failure("nodes: 1", "horizon: 1s", new Planting(Canary.HISTORY)))
                .contains("no_lost_writes(app)", "a committed write to t@t_pkey is lost");
    }

    private static double seconds(VariantResult result, String step) {
        FaultWindow window = result.course().faults().stream()
                .filter(fault -> fault.step().equals(step))
                .findFirst()
                .orElseThrow();
        return (window.untilNanos().orElseThrow() - window.fromNanos()) / 1e9;
    }

    @Test
    void when_aNodeIsReplaced_then_theRepairTakesItsDataOverTheSnapshotRate() throws Exception {
        VariantResult result = run("""
                clusters:
                  e:
                    spare_nodes: 1
                    settings: { server.time_until_store_dead: 75s }
                    virtual_clusters: { main: { data: 3GB } }
                timings: { replicate_queue_interval: 5s }
                timeline: [{ at: 1s, add_node: n4 }, { at: 1s, wipe: n3 }]
                horizon: 190s
                expect: { overall: { underreplicated_time: "> 1s" } }
                """);

        assertThat(result.findings().thresholds().getFirst().value().orElseThrow() / 1e9)
                .isCloseTo(75 + 3e9 / (32 * MIB), withinPercentage(20));
    }

    /** Every disk writes each restored byte twice: to the Raft log, and to the engine. */
    @Test
    void when_dataIsCopied_then_theSlowestDeviceSetsTheDuration() throws Exception {
        VariantResult result = run("""
                clusters: { e: { storage: heap, virtual_clusters: { main: { data: 2GB }, copy: {} } } }
                object_store: { bandwidth: 80MiB/s }
                timeline:
                  - { at: 1s, id: save, backup: s3://b/main }
                  - { after: save, id: back, restore: { from: s3://b/main, virtual_cluster: copy } }
                  - { after: back, id: index, sql: { virtual_cluster: main, statement: "CREATE INDEX ON main_data (k DESC)" } }
                horizon: 95s
                expect: { always: [restores_equal] }
                """);

        assertThat(seconds(result, "save")).isCloseTo(2e9 / (80 * MIB), withinPercentage(20));
        assertThat(seconds(result, "back")).isCloseTo(2 * 2e9 / (125 * MIB), withinPercentage(20));
        // The busiest of the three nodes reads three of the eight ranges.
        assertThat(seconds(result, "index"))
                .isCloseTo(2e9 * 3 / 8 / (125 * MIB), withinPercentage(20));
    }

    /** One node encodes 500 MB/s, so the coordinator alone would need 16 s for each job. */
    @Test
    void when_devicesAreFast_then_allNodesWorkAndALostOneIsReplaced() throws Exception {
        VariantResult result = run("""
                clusters: { e: { storage: heap, virtual_clusters: { main: { data: 8GB }, copy: {}, third: {} } } }
                disk: { bandwidth: 20GB/s, iops: 1000000 }
                object_store: { bandwidth: 20GB/s }
                load: { kv: { workload: kv, clients: 1, rate: 4/s, read_percent: 0, keys: 20, value_size: 8MB, until: 15s } }
                timeline:
                  - { at: 2s, id: save, backup: s3://b/main }
                  - { after: save, id: more, backup: { into: s3://b/main, incremental: true } }
                  - { after: more, id: back, restore: { from: s3://b/main, virtual_cluster: copy } }
                  - { after: back, id: again, restore: { from: s3://b/main, virtual_cluster: third } }
                  - { after: back, wait: 5s, kill: n3, for: 2s }
                horizon: 70s
                expect: { always: [restores_equal] }
                """);

        assertThat(seconds(result, "save")).isLessThan(15);
        assertThat(seconds(result, "back")).isLessThan(15);
        assertThat(seconds(result, "again")).isGreaterThan(5);
    }

    @Test
    void when_theLinkHasHalfTheWriteRate_then_theBacklogIsReportedAndTheReplicatedTimeAdvances()
            throws Exception {
        StreamCourse.Leg leg = run("""
                clusters: { east: { nodes: 1, storage: heap }, west: { nodes: 1, storage: heap } }
                streams: { dr: { from: east.main, to: west.main, starts_complete: true } }
                load: { kv: { cluster: east, workload: kv, clients: 1, rate: 2/s, read_percent: 0, value_size: 200kB, declared: true } }
                timeline: [{ at: 0s, slow_network: { from: east.n1, to: west.n1, bandwidth: 200kB/s } }]
                horizon: 220s
                expect: { always: [standby_equal] }
                """).course().streams().getFirst().legs().getFirst();

        StreamCourse.Backlog backlog = leg.backlog().orElseThrow();
        assertThat(backlog.writtenBytesPerSecond()).isCloseTo(400e3, withinPercentage(10));
        assertThat(backlog.growthBytesPerSecond()).isCloseTo(200e3, withinPercentage(20));
        // A catch-up scan that has just ended has sent nothing newer than its start.
        assertThat(leg.lag().stream()
                        .filter(corner -> corner.atNanos() > 100e9)
                        .mapToDouble(corner -> (double) corner.nanos() / corner.atNanos())
                        .min()
                        .orElseThrow())
                .isCloseTo(0.5, withinPercentage(30));
    }

    @Test
    void when_splitsRestartCatchUpScans_then_theLinksRateIncludesTheRepeatedVersions()
            throws Exception {
        StreamCourse.Leg leg = run("""
                timings: { min_range_max_bytes: 1MiB }
                clusters:
                  east: { nodes: 1, storage: heap, zone_configs: { main: { range_max_bytes: 6MiB } } }
                  west: { nodes: 1, storage: heap }
                streams: { dr: { from: east.main, to: west.main, starts_complete: true } }
                load: { kv: { cluster: east, workload: kv, clients: 1, rate: 2/s, read_percent: 0, value_size: 200kB, declared: true } }
                timeline: [{ at: 0s, slow_network: { from: east.n1, to: west.n1, bandwidth: 200kB/s } }]
                horizon: 90s
                """).course().streams().getFirst().legs().getFirst();

        StreamCourse.Backlog backlog = leg.backlog().orElseThrow();
        assertThat(backlog.deliveredBytesPerSecond()).isCloseTo(200e3, withinPercentage(15));
        assertThat(backlog.newBytesPerSecond()).isLessThan(0.8 * backlog.deliveredBytesPerSecond());
    }

    @Test
    void when_valuesAreDeclared_then_durationsAreThoseOfRealBytes() throws Exception {
        String text = """
                clusters:
                  e:
                    spare_nodes: 1
                    storage: heap
                    settings: { kv.snapshot_rebalance.max_rate: 1MiB }
                    virtual_clusters: { main: {}, copy: {} }
                disk: { bandwidth: 10MiB/s }
                object_store: { bandwidth: 2MiB/s }
                load: { kv: { workload: kv, clients: 1, rate: 12/s, read_percent: 0, keys: 100000, value_size: 256KiB, declared: %s, until: 3s } }
                timeline:
                  - { at: 4s, id: save, backup: s3://b/main }
                  - { after: save, id: back, restore: { from: s3://b/main, virtual_cluster: copy } }
                  - { after: back, id: join, add_node: n4 }
                  - { after: join, id: leave, decommission: n3 }
                horizon: 45s
                """;
        VariantResult real = run(text.formatted(false));
        VariantResult declared = run(text.formatted(true));

        for (String step : List.of("save", "back", "leave")) {
            assertThat(seconds(declared, step))
                    .as(step)
                    .isGreaterThan(4)
                    .isCloseTo(seconds(real, step), withinPercentage(5));
        }
    }

    @Test
    void when_rangesOutgrowTheirLimit_then_onlyThoseOfPreloadedDataStayWhole() throws Exception {
        VariantResult result = run("""
                clusters: { e: { nodes: 1, virtualized: false, virtual_clusters: { main: { data: 5GB } } } }
                disk: { bandwidth: 1GB/s, iops: 10000 }
                load: { kv: { workload: kv, clients: 1, rate: 5/s, read_percent: 0, value_size: 16MB, until: 8s } }
                horizon: 12s
                expect: { overall: { count(range.split): 1 } }
                """);

        assertThat(result.findings().remarks())
                .singleElement()
                .asString()
                .contains("5 GB", "8 ranges of 625 MB", "range_max_bytes");
    }

    /** The backup's duration shows that the rewritten rows have their size, and the restore too. */
    @Test
    void when_theSetUpRewritesPreloadedData_then_itKeepsItsRowsAndSize() throws Exception {
        VariantResult result = run("""
                clusters:
                  e: { storage: heap, virtual_clusters: { main: { data: 1GB, full_backup: s3://b/old }, copy: {} } }
                object_store: { bandwidth: 80MiB/s }
                setup: [s.sql]
                files:
                  s.sql: |
                    ALTER TABLE main_data ADD COLUMN n INT NOT NULL DEFAULT 7;
                    ALTER TABLE main_data ALTER PRIMARY KEY USING COLUMNS (n, k);
                timeline:
                  - { at: 1s, id: save, backup: s3://b/main }
                  - { after: save, id: back, restore: { from: s3://b/old, virtual_cluster: copy } }
                horizon: 40s
                expect:
                  always:
                    - restores_equal
                    - { name: all rows, virtual_cluster: main, sql: SELECT sum(n)::INT FROM main_data, rows: [420] }
                """);

        assertThat(seconds(result, "save")).isCloseTo(1e9 / (80 * MIB), withinPercentage(20));
        assertThat(seconds(result, "back")).isGreaterThan(1e9 / (125 * MIB));
    }

    @Test
    void when_theSetUpNamesARegion_then_preloadedDataStartsThere() throws Exception {
        run("""
                clusters:
                  e: { nodes: 6, regions: [a, b], storage: heap, virtual_clusters: { main: { data: 2GB } } }
                setup: [s.sql]
                files: { s.sql: ALTER DATABASE defaultdb PRIMARY REGION b; }
                horizon: 1s
                expect: { always: [zones_obeyed] }
                """);
    }
}
