package io.biplane.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.report.console.ShortSummary;
import io.biplane.report.console.Style;
import io.biplane.runner.api.RunResult;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Phase;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** The summary and the report show what the clients of each region saw. */
class RegionsTest {
    private static RunResult result;
    private static String summary;

    @BeforeAll
    static void run(@TempDir Path folder) throws Exception {
        result = Runs.of("test.yaml", """
                scenario: test
                clusters:
                  c: { nodes: 3, regions: [east, west, eu], storage: heap, virtual_clusters: { main: {}, other: {} } }
                setup: [{ path: s.sql, virtual_cluster: main }]
                files:
                  s.sql: |
                    CREATE DATABASE d PRIMARY REGION east REGIONS east, west, eu;
                    CREATE TABLE t (id INT PRIMARY KEY) LOCALITY REGIONAL BY ROW;
                  near.sql: SELECT id FROM t WHERE crdb_region = 'east' AND id = 1;
                  far.sql: SELECT count(*) FROM t;
                load:
                  app: { workload: sql, virtual_cluster: main, database: d, regions: { east: 50%, eu: 50% }, clients: 4, rate: 8/s, scripts: { near.sql: 3, far.sql: 1 } }
                timeline:
                  - { at: 4s, id: slow, slow_disk: { node: n2, sync: 5ms }, for: 2s }
                  - { at: 7s, sql: { virtual_cluster: other, statement: CREATE TABLE b AS SELECT 1 AS a } }
                horizon: 9s
                expect:
                  overall: { app.errors: 0, app.p50: < 2s }
                """, folder);
        summary = String.join("\n", ShortSummary.of(result, new Style(false, true)));
    }

    @Test
    void when_clientsHaveRegions_then_theirFiguresAddUpToThePhases() {
        for (Phase phase : result.variants().getFirst().traffic().phases()) {
            assertThat(phase.regions().stream()
                            .filter(one -> one.total().operation().isEmpty())
                            .mapToLong(one -> one.total().ok())
                            .sum())
                    .isEqualTo(phase.operations().stream()
                            .mapToLong(OperationTotal::ok)
                            .sum());
        }
        assertThat(summary)
                .containsPattern(
                        "before +during +after +p99 over the run\n +east: app .*\n +eu: app +\\S+ms / ");
        assertThat(new ReportPage(result).render())
                .contains("Latency per client region", "<td>eu: app near</td>");
    }

    @Test
    void when_aScriptReadsAllRegions_then_onlyItIsNamed() {
        assertThat(summary).contains("app: script far read all regions");
    }

    @Test
    void when_anotherVirtualClusterWritesInBulk_then_aNoteNamesTheLimitOfTheModel() {
        assertThat(result.variants().getFirst().findings().remarks())
                .anyMatch(note -> note.startsWith("bulk writes in other share disks with main."));
    }

    @Test
    void when_thresholdsPass_then_theirValuesAreShown() {
        assertThat(summary).containsPattern("app.p50 < 2s \\(was [\\d.]+ ?ms\\)");
    }
}
