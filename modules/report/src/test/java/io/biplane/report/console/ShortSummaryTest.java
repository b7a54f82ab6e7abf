package io.biplane.report.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.report.outline.Headline;
import io.biplane.report.page.Runs;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.FaultWindow;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The default summary states the result and fits one screen. */
class ShortSummaryTest {
    private static final Style STYLE = new Style(false, true);
    private static final String CLUSTER = """
            scenario: test
            clusters:
              e: { nodes: 3, storage: heap, virtualized: true, virtual_clusters: { main: { ranges: 2 } } }
            """;

    @TempDir
    private Path folder;

    private RunResult run(String rest) throws Exception {
        return Runs.of("test.yaml", CLUSTER + rest, folder);
    }

    @Test
    void when_variantsFeelADrainAlike_then_theHeadlineSaysThatTheyDoNotDiffer() throws Exception {
        RunResult result = run("""
                load: { kv: { workload: kv, clients: 4, rate: 30/s, read_percent: 0, span_percent: 100 } }
                timeline: [{ at: 2s, drain: { node: n3 } }]
                horizon: 6s
                compare: { clusters.e.virtualized: [true, false] }
                """);

        assertThat(Headline.of(result))
                .matches(
                        "Drained n3 in 2\\.\\d s with no errors. Span queries had a p90 of about \\d ms"
                                + " during the step; the variants do not differ in that.");
        assertThat(ShortSummary.of(result, STYLE))
                .containsSubsequence("  █ STEPS", "  █ EXPECTATIONS")
                .anyMatch(
                        line -> line.matches(
                                " +2.0s  drain n3: took .* with virtualized=true, took .* with virtualized=false"))
                .anyMatch(line -> line.matches(" +kv span with virtualized=false +1\\d\\d +0 .*"));
    }

    @Test
    void when_variantsDifferDuringAStep_then_theHeadlineHasAPercentileOfItsWindow()
            throws Exception {
        RunResult result = run("""
                load: { kv: { workload: kv, clients: 8, rate: 40/s, read_percent: 0 } }
                timeline: [{ at: 1500ms, id: slow, slow_disk: { node: [n1, n2, n3], sync: 5ms }, for: 1s }]
                horizon: 3s
                compare: { timeline.slow.slow_disk.sync: [5ms, 20ms] }
                """);

        assertThat(Headline.of(result))
                .endsWith(Rows.format(
                        " Writes had a p90 of %d ms with sync=5ms and %d ms with sync=20ms, during the step.",
                        p90Millis(result.variants().get(0)),
                        p90Millis(result.variants().get(1))));
    }

    private static long p90Millis(VariantResult variant) {
        FaultWindow step = variant.course().faults().getFirst();
        long[] nanos = variant.details().operations().stream()
                .filter(one -> one.dueAtNanos() >= step.fromNanos()
                        && one.dueAtNanos() < step.untilNanos().getAsLong())
                .mapToLong(one -> one.responseNanos())
                .sorted()
                .toArray();
        return Math.round(nanos[Math.ceilDiv(9 * nanos.length, 10) - 1] / 1e6);
    }

    @Test
    void when_clientsTimeOut_then_errorsOutageAndFailureAreStated() throws Exception {
        RunResult result = run("""
                load: { kv: { workload: kv, clients: 4, rate: 10/s, read_percent: 0, timeout: 1s } }
                timeline: [{ at: 2s, id: nap, pause: { node: [n1, n2, n3] }, for: 2s }]
                horizon: 6s
                expect: { overall: { kv.errors: 0 } }
                """);

        long errors =
                result.variants().get(0).traffic().virtualClusters().get(0).errors();
        assertThat(errors).isGreaterThan(1);
        assertThat(Headline.of(result))
                .startsWith("Paused n1,n2,n3 for 2.0 s and clients saw " + errors
                        + " errors. Writes peaked at ")
                .as("a timeout counts with its wait")
                .endsWith(" s.");
        assertThat(String.join("\n", ShortSummary.of(result, STYLE)))
                .contains("pause n1,n2,n3: healed after 2.0 s", "kv had no answer for 2.")
                .containsPattern("EXPECTATIONS   1 of \\d+ expectations failed")
                .containsPattern("✗ kv.errors = 0 failed at [23]\\.\\d{3} s: kv.errors = " + errors
                        + "  test.yaml:");
    }

    @Test
    void when_theFirstStepFailsOrIsRefused_then_theHeadlineDoesNotClaimItsSuccess()
            throws Exception {
        String restart = "timeline: [{ at: 1s, restart: n1 }%s]\nhorizon: %s\n";
        String noQuorum = ", { at: 1100ms, wipe: [n2, n3] }";
        String refused = """
                timeline: [{ at: 1s, restart: { node: n1, version: "26.2", expect_error: too old } }]
                horizon: 8s
                """;

        assertThat(Headline.of(run(restart.formatted("", "8s")))).startsWith("Restarted n1 in ");
        String expectsLoss = "expect: { overall: { ranges_lost: at least 1 } }";
        assertThat(Headline.of(run(restart.formatted(noQuorum, "65s") + expectsLoss)))
                .startsWith("Ran \"restart n1\" in ");
        assertThat(Headline.of(run(refused))).matches("Ran \"restart n1.*, refused\" in .*");
    }

    @Test
    void when_thereIsNoStepAndNoLoad_then_theHeadlineSaysSo() throws Exception {
        assertThat(Headline.of(run("horizon: 1s\n")))
                .isEqualTo("Ran for 1.0 s with no client operations.");
    }

    @Test
    void when_thereIsMuchToSay_then_itFitsOneScreenAndCountsWhatItLeavesOut() throws Exception {
        String name = "a-load-with-a-long-name-" + "x".repeat(14);
        RunResult result = run("load: { " + name + ": { workload: kv, clients: 2, rate: 20/s } }\n"
                + """
                timeline:
                  - { every: 100ms, between: [1s, 2800ms], id: slow, slow_disk: { node: n1, sync: 5ms }, for: 50ms }
                horizon: 3s
                compare: { clusters.e.version: ["24.1", "24.3", "25.1", "25.2"] }
                expect:
                  overall:
                """
                + IntStream.of(50, 95, 99)
                        .mapToObj(percent -> "    " + name + ".p" + percent + ": < 1us\n")
                        .collect(Collectors.joining()));

        List<String> lines = new ArrayList<>(ShortSummary.of(result, STYLE));
        new Summary(STYLE, false, lines::add)
                .end(result, Optional.of("store/latest/report.html"), "biplane replay x", 0);

        assertThat(lines).hasSizeBetween(30, 36).allMatch(line -> line.length() <= 120);
        assertThat(String.join("\n", lines))
                .contains("Injected \"slow_disk n1 to 5ms\" for 50 ms", "had a p50 of ")
                .containsPattern("12 of \\d+ expectations failed\n    ✗ " + name)
                .containsPattern(
                        "and \\d+ more: see the report, or add --summary full\n\n  FAILED");
    }

    @Test
    void when_aWordIsWiderThanALine_then_itIsSplitAndTheRestIsCut() {
        assertThat(Screen.wrap("ab cdefghijklmnop\nqrstuvwxyz", 8, 3))
                .containsExactly("ab", "cdefghij", "klmno...");
    }
}
