package io.biplane.report.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.biplane.report.outline.Headline;
import io.biplane.report.outline.OutageParts;
import io.biplane.report.picture.PathPicture;
import io.biplane.report.picture.TimeAxis;
import io.biplane.report.svg.Svg;
import io.biplane.report.svg.WrittenLabels;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.history.HistoryEvent;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The pages of a run with a lost write, an outage and timeouts state all three. */
class FailedRunPageTest {
    private static final String TEXT = """
            scenario: rows are deleted behind the clients' back
            clusters:
              e:
                nodes: 3
                storage: heap
                virtual_clusters: { main: { ranges: 1 } }
                replicas: { main.kv: { nodes: [n1, n2, n3], lease: n3 } }
            load: { kv: { workload: kv, clients: 20, rate: 40/s, read_percent: 50, keys: 5, timeout: 2s } }
            timeline:
              - { at: 2s, sql: { virtual_cluster: main, statement: DELETE FROM kv } }
              - { at: 4s, kill: n3, for: 8s }
              - { at: 4s, pause: n2, for: 3s }
              - { at: 12500ms, id: last, pause: [n1, n2], for: 2200ms }
            horizon: 18s
            expect: { always: [linearizable(kv)], within 1s of last: { kv.p50: < 10s } }
            """;

    private static RunResult result;
    private static VariantResult variant;
    private static String report;
    private static String timeline;

    @BeforeAll
    static void run(@TempDir Path folder) throws Exception {
        result = Runs.of("deleted.yaml", TEXT, folder);
        variant = result.variants().get(0);
        report = new ReportPage(result).render();
        new TimelinePage().write(result, folder);
        timeline = Files.readString(folder.resolve("timeline.html"));
    }

    private static CheckResult violation() {
        return variant.findings().checks().stream()
                .filter(check -> check.name().equals("linearizable(kv)"))
                .findFirst()
                .orElseThrow();
    }

    private static Outage outage() {
        return variant.details().explanations().outages().get(0);
    }

    private static List<MatchResult> found(String pattern, String text) {
        return Pattern.compile(pattern, Pattern.DOTALL).matcher(text).results().toList();
    }

    @Test
    void the_page_opens_with_the_headline_and_the_failure_with_its_time() {
        String at = TimeAxis.seconds(violation().atNanos().getAsLong());

        assertThat(report)
                .contains("</h1>\n<p class=\"headline\">" + Svg.escape(Headline.of(result)))
                .containsSubsequence(
                        "class=\"headline\"",
                        "FAILED",
                        "linearizable(kv) failed at " + at,
                        "<nav>");
    }

    @Test
    void the_outage_precedes_the_main_chart_and_its_parts_add_up() {
        assertThat(report).containsSubsequence("<nav>", "kv had no answer", "<svg", "<h2");
        assertThat(variant.details().explanations().outages())
                .filteredOn(outage -> !OutageParts.of(variant, outage).isEmpty())
                .isNotEmpty()
                .allMatch(outage -> OutageParts.of(variant, outage).stream()
                                .mapToLong(OutageParts.Part::nanos)
                                .sum()
                        == outage.untilNanos() - outage.fromNanos());
    }

    @Test
    void the_slowest_operation_of_a_phase_is_that_of_the_phase_table() {
        assertThat(variant.details().explanations().slowest()).isNotEmpty().allSatisfy(slowest -> {
            long maxNanos = variant.traffic().phases().stream()
                    .filter(phase -> phase.name().equals(slowest.phase()))
                    .flatMap(phase -> phase.operations().stream())
                    .mapToLong(total -> total.response().maxNanos())
                    .max()
                    .orElseThrow();
            assertThat(slowest.path().operation().responseNanos())
                    .as(slowest.phase())
                    .isCloseTo(maxNanos, withinPercentage(0.2));
        });
    }

    @Test
    void a_threshold_shows_its_window() {
        assertThat(report)
                .contains(
                        "measured from 15.7 s to 18.0 s, which leaves out the step and the 1.0 s");
    }

    @Test
    void each_link_of_the_contents_has_a_target() {
        assertThat(found(
                        "href=\"#(\\w+)\"",
                        found("<nav>.*?</nav>", report).getFirst().group()))
                .isNotEmpty()
                .allMatch(link -> report.contains("<h2 id=\"" + link.group(1) + "\">"));
    }

    @Test
    void an_operation_that_is_faster_than_a_timeout_is_not_called_the_slowest() {
        assertThat(report)
                .contains("kv: the slowest successful operation, a ")
                .doesNotContain("the slowest operation of the run");
    }

    @Test
    void the_command_that_explains_the_failure_says_where_to_run_it() {
        assertThat(report)
                .containsSubsequence(
                        "Run these commands in this page's folder",
                        "when the first expectation failed: <code>biplane explain . ");
    }

    @Test
    void the_offending_operations_stand_below_the_failure() {
        String table =
                found("<table class=\"witness\".*?</table>", report).get(0).group();

        assertThat(violation().witnesses()).isNotEmpty();
        for (int index : violation().witnesses()) {
            HistoryEvent invoked = variant.details().history().get(index);
            assertThat(table)
                    .containsSubsequence(
                            "<code>" + invoked.f() + " [",
                            TimeAxis.seconds(invoked.atNanos()),
                            "process " + invoked.process() + " on n",
                            ">" + (index + 1) + "</td>");
        }
    }

    @Test
    void the_cause_of_the_slowest_operation_is_not_cut() {
        List<String> causes = PathPicture.slowest(variant).stream()
                .map(slowest -> Cause.words(slowest.chain()))
                .filter(words -> !words.isEmpty())
                .toList();

        assertThat(causes)
                .isNotEmpty()
                .allMatch(words -> report.contains("Why: " + Svg.escape(words) + ".</p>"));
        assertThat(found("<text[^>]*>Why", report))
                .as("text in a chart cannot wrap")
                .isEmpty();
    }

    @Test
    void each_longest_part_names_its_node_or_range() {
        assertThat(found("Longest part: (.*?), [0-9.]+ m?s in all", report))
                .extracting(part -> part.group(1))
                .isNotEmpty()
                .noneMatch(words -> words.matches(".* (of|on|by|in|to|for)"));
    }

    @Test
    void no_error_mark_lies_on_a_label() {
        assertThat(report).contains("errors of what was due", "no answer for ");
        assertThat(WrittenLabels.faults(report)).isEmpty();
        assertThat(WrittenLabels.faults(timeline)).isEmpty();
    }

    /** A chart shrinks to the page's width, and its text with it, unless it scrolls. */
    @Test
    void each_chart_scrolls_or_has_a_version_as_narrow_as_a_phone() {
        List<MatchResult> charts =
                found("(?:<div class=\"([a-z-]+)\"[^>]*>)?<svg [^>]*viewBox=\"0 0 (\\d+) ", report);

        assertThat(charts)
                .extracting(chart -> chart.group(1) + " " + chart.group(2))
                .startsWith("for-wide 960", "for-narrow 380")
                .containsOnly("for-wide 960", "for-narrow 380", "chart 960");
        assertThat(report).contains(".chart svg{min-width:900px}");
    }

    @Test
    void the_timeline_opens_with_the_outage_on_one_screen() {
        String open = timeline.substring(0, timeline.indexOf("<details>"));
        MatchResult chart =
                found("viewBox=\"0 0 960 ([0-9.]+)\".*?</svg>", open).get(0);
        MatchResult gap = found("width=\"([0-9.]+)\"[^>]*><title>no answer for", chart.group())
                .get(0);

        assertThat(Double.parseDouble(chart.group(1))).isLessThan(500);
        assertThat(Double.parseDouble(gap.group(1))).isBetween(400.0, 600.0);
        assertThat(open).contains("Why: " + Svg.escape(Cause.words(outage().chain())));
        assertThat(timeline.substring(open.length()))
                .contains("folded: outage of kv from " + TimeAxis.seconds(outage().fromNanos()));
    }
}
