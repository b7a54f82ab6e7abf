package io.biplane.report.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.report.outline.Account;
import io.biplane.report.outline.Headline;
import io.biplane.report.page.HtmlReport;
import io.biplane.report.page.Runs;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.RunVerdict;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

/** The default summary names what did the harm. */
class SummaryCausesTest {
    private static final String STREAM = """
            clusters: { east: { nodes: 1, storage: heap }, west: { nodes: 1, storage: heap } }
            streams: { dr: { from: east.main, to: west.main } }
            load: { kv: { cluster: east, workload: kv, clients: 1, rate: 1/s, read_percent: 0 } }
            """;

    @TempDir
    private Path folder;

    private RunResult run(String rest) throws Exception {
        return Runs.of("test.yaml", "scenario: test\n" + rest, folder);
    }

    private static String summary(RunResult result) {
        return String.join(" ", ShortSummary.of(result, new Style(false, true)))
                .replaceAll(" +", " ");
    }

    @Test
    void when_aLaterStepCausesTheOutage_then_theHeadlineNamesIt() throws Exception {
        RunResult result = run("""
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 2, rate: 5/s, timeout: 1s } }
                timeline:
                  - { at: 1s, backup: s3://b/main }
                  - { at: 3s, wipe: all_nodes }
                  - { at: 4s, slow_disk: { node: n1, sync: 2ms } }
                horizon: 6s
                """);
        assertThat(Headline.of(result))
                .matches(
                        "\\d+ ranges with .*B of main.kv are lost for good: main.kv/1, .*\\. Wiped n1 at 3.0 s and clients saw.*");
    }

    @Test
    void when_aLaterStepCausesErrorsOrThePeak_then_theHeadlineNamesIt() throws Exception {
        String scenario = """
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 2, rate: 20/s } }
                timeline:
                  - { at: 1s, backup: s3://b/main }
                  - { at: 2500ms, %s }
                horizon: 3200ms
                """;
        assertThat(Headline.of(run(scenario.formatted("pause: n1, for: 500ms"))))
                .startsWith("Paused n1 for");
        String rename = "sql: { virtual_cluster: main, statement: ALTER TABLE kv RENAME TO gone }";
        assertThat(Headline.of(run(scenario.formatted(rename)))).contains("RENAME TO gone");
    }

    @Test
    void when_aRangeLosesItsQuorum_then_theSummaryNamesIt() throws Exception {
        RunResult result = run("""
                clusters:
                  e: { nodes: 5, storage: heap, virtual_clusters: { main: { ranges: 2 } }, replicas: { main.kv/1: [n1, n2, n3], main.kv/2: [n3, n4, n5] } }
                load: { kv: { workload: kv, clients: 10, rate: 10/s, timeout: 500ms } }
                timeline: [{ at: 1s, kill: [n4, n5] }]
                horizon: 12s
                """);
        assertThat(summary(result))
                .containsPattern(
                        "main.kv/2[^█]* lost (its|their) quorum at 1.0 s and never recovered");
        new HtmlReport().write(result, folder);
        String lost = new Account(result.variants().getFirst()).lostQuorums().getFirst();
        assertThat(Files.readString(folder.resolve("report.html")))
                .containsSubsequence("Quorum:", lost, "What happened</h2>", lost);
    }

    @Test
    void when_onlyTheSystemTablesAreLostWithARegion_then_clientsFailUntilTheyHaveTheirOwnZone()
            throws Exception {
        String scenario = """
                clusters:
                  e:
                    nodes: 3
                    regions: [a, b, c]
                    storage: heap
                    zone_configs:
                      main: { num_replicas: 1, constraints: "[+region=a]" }
                      main.kv: { num_replicas: 3, constraints: "[]" }
                load: { kv: { workload: kv, clients: 2, rate: 1/s, timeout: 8s } }
                timeline:
                  - { at: 0s, sql: { virtual_cluster: main, statement: "%s" } }
                  - { at: 5s, kill: region(a) }
                horizon: 55s
                """;
        assertThat(summary(run(scenario.formatted("SELECT 1"))))
                .contains(
                        "OUTAGES AND ERRORS main.kv/1 kept its quorum, but main.system did not",
                        "sql_instances");

        String spread =
                "ALTER DATABASE system CONFIGURE ZONE USING num_replicas = 3, constraints = '[]'";
        assertThat(summary(run(scenario.formatted(spread))))
                .doesNotContain("main.system", "no answer within");
    }

    @Test
    void when_aStreamIsCanceled_then_itsLagGrowsAndTheSummarySaysWhy() throws Exception {
        RunResult result = run(STREAM + """
                timeline:
                  - { at: 8s, sql: { virtual_cluster: west.system, statement: "CANCEL JOBS (SELECT job_id FROM [SHOW JOBS] WHERE job_type = 'REPLICATION STREAM INGESTION')" } }
                horizon: 25s
                expect: { overall: { dr.lag: < 16s } }
                """);
        assertThat(result.verdict()).isEqualTo(RunVerdict.FAILED);
        assertThat(summary(result))
                .containsPattern("The stream ended at [0-9.]+ s: job canceled by user");
    }

    @Test
    void when_theStandbyIsTooOldToServe_then_theSummaryHasTheServersReason() throws Exception {
        RunResult result = run(STREAM + """
                timeline:
                  - { when: dr.replicating, upgrade_binary: { node: east.all_nodes, version: "25.4" } }
                  - { when: finalized(east.main 25.4), wait: 35s, id: lost, power_off: east.all_nodes }
                  - { after: lost, wait: 2s, failover: dr }
                horizon: 90s
                """);
        assertThat(summary(result))
                .contains("its binary version is too low for the tenant active version")
                .as("the count of lost writes says what it covers")
                .contains("acknowledged writes");
    }
}
