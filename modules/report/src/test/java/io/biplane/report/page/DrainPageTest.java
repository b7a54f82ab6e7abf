package io.biplane.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.report.outline.Durations;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Explained;
import io.biplane.testbed.detail.RawSample;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Comparator;

/** The page of a drain shows the drain's effect and cause, not those of something else. */
class DrainPageTest {
    private static final String TEXT = """
            scenario: a drain under full scans
            clusters:
              e: { nodes: 3, version: "24.1", storage: heap, virtual_clusters: { main: { ranges: 30 } } }
            load:
              kv: { workload: kv, clients: 8, rate: 60/s, read_percent: 50, span_percent: 50, statements: 200 }
            """;

    @TempDir
    private Path folder;

    @Test
    void a_query_that_ran_again_is_blamed_on_its_flow_and_not_on_sessions() throws Exception {
        // Flows are refused while statement statistics are written, so there must be many.
        String busy = TEXT.replace("60/s", "150/s").replace("statements: 200", "statements: 2000");
        RunResult result = Runs.of(
                "drain.yaml", busy + "timeline: [{ at: 3s, drain: n3 }]\nhorizon: 7s\n", folder);

        Explained slowest = result.variants().get(0).details().explanations().slowest().stream()
                .filter(one -> one.phase().equals("during drain n3"))
                .findFirst()
                .orElseThrow();
        assertThat(slowest.path().reruns()).as(Cause.words(slowest.chain())).isNotEmpty();
        assertThat(slowest.chain().get(0).kind()).isEqualTo(Cause.Kind.FLOW);
        assertThat(Cause.words(slowest.chain()))
                .containsSubsequence(
                        "a draining SQL server refused its part",
                        "ran again on its gateway "
                                + slowest.path().reruns().get(0).gateway(),
                        "drain n3")
                .doesNotContain("session");
        assertThat(new ReportPage(result).render())
                .containsSubsequence("Spike:", "a draining SQL server", "Virtualization:", "<svg");
    }

    @Test
    void the_top_table_leaves_out_the_warm_up() throws Exception {
        RunResult result = Runs.of("quiet.yaml", TEXT + "warmup: 1s\nhorizon: 2s\n", folder);
        VariantResult variant = result.variants().get(0);
        String html = Html.of((out, tags) -> JteGlanceGenerated.render(out, tags, result));

        assertThat(slowest(variant, 0).dueAtNanos()).isLessThan(1_000_000_000L);
        assertThat(html)
                .contains(">"
                        + Durations.length(slowest(variant, 1_000_000_000L).responseNanos()) + "<")
                .contains(" at 1.")
                .doesNotContain(" at 0.");
    }

    private static RawSample slowest(VariantResult variant, long fromNanos) {
        return variant.details().operations().stream()
                .filter(sample -> sample.dueAtNanos() >= fromNanos)
                .max(Comparator.comparingLong(RawSample::responseNanos))
                .orElseThrow();
    }
}
