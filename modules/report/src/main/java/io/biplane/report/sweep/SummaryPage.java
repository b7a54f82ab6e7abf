package io.biplane.report.sweep;

import io.biplane.report.page.PageStyle;
import io.biplane.report.picture.OutagePicture;
import io.biplane.report.svg.Svg;
import io.biplane.runner.sweep.MeasureDistribution;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Share;
import io.biplane.runner.sweep.Sweep;
import io.biplane.runner.sweep.VariantStatistics;
import io.biplane.runner.sweep.VariantStatistics.OfExpectation;
import io.biplane.runner.sweep.VariantStatistics.OfMeasure;
import io.biplane.testbed.result.Outcome;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code summary.html}: verdicts, the picture of outages, the distributions. */
final class SummaryPage {
    /** Runs that did not pass and are listed with their command; {@code summary.json} has all. */
    private static final int LISTED_MAX = 20;

    private static final String VALUE_HEADS =
            "<th class=\"n\">min</th><th class=\"n\">p50</th><th class=\"n\">p90</th>"
                    + "<th class=\"n\">p99</th><th class=\"n\">max</th><th class=\"n\">worst seed</th>";

    private final Sweep sweep;
    private final String beside;
    private final StringBuilder html = new StringBuilder(65_536);

    /** @param beside HTML that stands below the verdict */
    SummaryPage(Sweep sweep, String beside) {
        this.beside = beside;
        this.sweep = sweep;
    }

    String render() {
        String title = Svg.escape(sweep.header().first().heading().title());
        html.append(PageStyle.begin(title + ", seeds " + sweep.seeds(), title));
        head();
        verdicts();
        html.append("<h2>Longest outage per seed</h2>\n<p>The longest time in which operations ");
        html.append("were due and none succeeded. Point at a bar for its seed.</p>\n");
        html.append(PageStyle.chart(OutagePicture.draw(sweep)));
        for (VariantStatistics variant : sweep.variants()) {
            variant(variant);
        }
        notPassed();
        reading();
        return html.append("</main></body></html>\n").toString();
    }

    /** The worst ending comes first, so that its count stands beside the verdict. */
    private String counts() {
        List<String> parts = new ArrayList<>();
        List<SeedRun.Ending> worstFirst = Stream.of(SeedRun.Ending.values())
                .sorted(Comparator.reverseOrder())
                .filter(ending -> sweep.share(ending).count() > 0)
                .toList();
        for (SeedRun.Ending ending : worstFirst) {
            String words = switch (ending) {
                case PASSED -> "passed";
                case INCONCLUSIVE -> "could not be decided";
                case FAILED -> "failed";
                case CRASHED -> "crashed the simulator";
            };
            String ofAll = parts.isEmpty() ? " of " + sweep.runs().size() + " seeds " : " ";
            parts.add(sweep.share(ending).count() + ofAll + words);
        }
        return parts.isEmpty() ? "no seed finished" : String.join(", ", parts);
    }

    private void head() {
        String ending = sweep.verdict();
        boolean bad = ending.equals(SeedRun.Ending.CRASHED.name());
        html.append("<p class=\"verdict ").append(bad ? "failed" : ending.toLowerCase(Locale.ROOT));
        html.append("\"><b>").append(ending).append("</b> ");
        html.append(counts());
        int givenUp = sweep.inSwarm().givenUp().size();
        if (givenUp > 0) {
            html.append("; the budget ended ").append(givenUp).append(" more");
        }
        if (sweep.isPartial()) {
            html.append(
                    sweep.inSwarm().isOutOfBudget()
                            ? "; the budget ended the swarm, "
                            : "; interrupted, ");
            html.append(sweep.seedCount()).append(" were wanted");
        }
        html.append("</p>\n")
                .append(beside)
                .append("<p>")
                .append(Svg.escape(sweep.header().first().heading().description()));
        html.append("</p>\n<p class=\"meta\">seeds ").append(sweep.seeds()).append(" · build ");
        html.append(Svg.escape(sweep.header().buildId()));
        html.append(" · <a href=\"seeds.tsv\">every value of every seed</a> · ");
        html.append("<a href=\"summary.json\">these figures as JSON</a>");
        sweep.worst().ifPresent(run -> {
            html.append("<br>worst seed ")
                    .append(run.seed())
                    .append(", replay in this page's folder with: ");
            html.append("<code>").append(Svg.escape(replayCommand(run)));
            html.append("</code>");
        });
        html.append("</p>\n");
    }

    private void verdicts() {
        html.append("<h2>Verdicts</h2>\n<table><tr><th>verdict</th><th class=\"n\">seeds");
        html.append("</th><th>estimated share of all seeds, with 95% confidence</th></tr>\n");
        for (SeedRun.Ending ending : SeedRun.Ending.values()) {
            Share share = sweep.share(ending);
            html.append("<tr><td>").append(ending).append("</td><td class=\"n\">");
            html.append(share.count()).append(" of ").append(share.total()).append("</td><td>");
            html.append(share.interval()).append("</td></tr>\n");
        }
        html.append("</table>\n");
    }

    private void variant(VariantStatistics variant) {
        if (!variant.label().isEmpty()) {
            html.append("<h2>").append(Svg.escape(variant.label())).append("</h2>\n");
        }
        expectations("Expectations", variant);
        html.append("<h3>Measures over the whole run</h3>\n");
        measures(variant, false);
        html.append("<details><summary>the same for each kind of operation</summary>\n");
        measures(variant, true);
        html.append("</details>\n");
    }

    /** Those that were ever above zero: of whole loads and of events, or of single operations. */
    private void measures(VariantStatistics variant, boolean areOfOperations) {
        html.append("<div class=\"wide\"><table><tr><th>measure</th>").append(VALUE_HEADS);
        html.append("</tr>\n");
        for (OfMeasure measure : variant.measures()) {
            if (measure.isOfOperation() == areOfOperations
                    && measure.distribution().max().value() > 0) {
                html.append("<tr><td>").append(Svg.escape(measure.name())).append("</td>");
                values(measure.distribution(), measure::text);
                html.append("</tr>\n");
            }
        }
        html.append("</table></div>\n");
    }

    private void expectations(String title, VariantStatistics variant) {
        html.append("<h3>")
                .append(title)
                .append("</h3>\n<div class=\"wide\"><table><tr><th></th><th>");
        html.append("expectation</th><th>failed with</th>").append(VALUE_HEADS).append("</tr>\n");
        List<OfExpectation> stops = sweep.stops(variant.label());
        stops.forEach(this::expectation);
        variant.checks().forEach(this::expectation);
        variant.thresholds().forEach(this::expectation);
        html.append("</table></div>\n");
        if (!stops.isEmpty()) {
            html.append(
                    "<p>Runs that were stopped count in the first rows alone: the others are of those that ran to their end.</p>\n");
        }
    }

    private void expectation(OfExpectation expectation) {
        Outcome outcome = expectation.outcome();
        String marked = "<td class=\"" + outcome.name().toLowerCase(Locale.ROOT) + "\">";
        html.append("<tr>").append(marked);
        html.append(outcome == Outcome.HELD ? "✓" : outcome == Outcome.BROKEN ? "✗" : "?");
        html.append("</td>").append(marked).append(Svg.escape(expectation.name()));
        html.append("</td>").append(marked);
        html.append(expectation.broken().size()).append(" of ").append(expectation.total());
        if (!expectation.broken().isEmpty()) {
            html.append(" (").append(expectation.share().interval()).append(')');
        }
        if (!expectation.unknown().isEmpty()) {
            html.append(", ").append(expectation.unknown().size()).append(" undecided");
        }
        html.append("</td>");
        if (expectation.values().isPresent()) {
            VariantStatistics.Values values = expectation.values().get();
            values(values.distribution(), values::text);
        } else {
            html.append("<td colspan=\"6\"></td>");
        }
        html.append("</tr>\n");
    }

    private void values(MeasureDistribution over, DoubleFunction<String> text) {
        List<MeasureDistribution.Point> points = List.of(
                over.min(),
                over.percentile(50),
                over.percentile(90),
                over.percentile(99),
                over.max());
        html.append(points.stream()
                .map(point -> "<td class=\"n\" title=\"seed " + point.seed() + "\">"
                        + text.apply(point.value()) + "</td>")
                .collect(Collectors.joining()));
        html.append("<td class=\"n\">");
        html.append(over.isEven() ? "" : over.worst().seed()).append("</td>");
    }

    /** It names the folder's copy of the file, since the folder may be moved. */
    private String replayCommand(SeedRun run) {
        return sweep.header().copiedTo(SweepFiles.SOURCE).command("replay", run.seed())
                + sweep.flagsOf(run.seed());
    }

    private void notPassed() {
        List<SeedRun> runs = sweep.runs().stream()
                .filter(run -> run.ending() != SeedRun.Ending.PASSED)
                .toList();
        if (runs.isEmpty()) {
            return;
        }
        html.append(
                "<h2>Runs that did not pass</h2>\n<div class=\"wide\"><table><tr><th class=\"n\">seed");
        html.append("</th><th>verdict</th><th>replay command, for this page's folder</th></tr>\n");
        for (SeedRun run : runs.subList(0, Math.min(LISTED_MAX, runs.size()))) {
            html.append("<tr><td class=\"n\">").append(run.seed()).append("</td><td>");
            html.append(run.ending()).append(' ').append(Svg.escape(run.crash()));
            html.append("</td><td><code>").append(Svg.escape(replayCommand(run)));
            html.append("</code></td></tr>\n");
        }
        html.append("</table></div>\n");
        if (runs.size() > LISTED_MAX) {
            html.append("<p>").append(runs.size() - LISTED_MAX);
            html.append(" more are in <a href=\"summary.json\">summary.json</a>.</p>\n");
        }
    }

    private void reading() {
        html.append(
                "<h2>How to read this page</h2>\n<ul><li>Each seed is another run of the same ");
        html.append(
                "scenario: other delays, other keys, other nodes where the file leaves a choice. ");
        html.append(
                "The same build, scenario and seed give the same run.</li><li>Percentiles go over ");
        html.append(
                "seeds: p90 of <i>kv.p99</i> is the value that nine of ten runs do not exceed. Each ");
        html.append("is a value that a run had; point at it for the seed.</li><li>Intervals are ");
        html.append(
                "Wilson's: how often seeds that were not tried would end so. None of 200 still means ");
        html.append("up to 1.9%.</li></ul>\n");
    }
}
