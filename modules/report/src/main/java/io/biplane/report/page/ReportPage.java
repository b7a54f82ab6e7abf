package io.biplane.report.page;

import io.biplane.report.picture.ComparePicture;
import io.biplane.report.picture.LatencyPicture;
import io.biplane.report.picture.TimeAxis;
import io.biplane.report.svg.Svg;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.sweep.VariantStatistics;
import io.biplane.testbed.result.Outcome;

import java.util.Locale;
import java.util.Optional;

/** The report page as it grows, from the verdict to the small print. */
final class ReportPage {
    private final RunResult result;
    private final Html html = new Html();

    ReportPage(RunResult result) {
        this.result = result;
    }

    String render() {
        head();
        verdict();
        Glance.write(result, html);
        html.raw(
                result.variants().size() > 1
                        ? ComparePicture.draw(result.variants())
                        : latency(result.variants()));
        stories();
        NextSteps.write(result, html);
        html.heading("phases", "What the clients felt, phase by phase");
        html.raw("<p>Milliseconds. Coloured: at least twice as slow as before the first step, or ");
        html.raw("errors.</p>\n");
        PhaseTable.write(result.variants(), html);
        result.variants().forEach(variant -> ErrorTable.write(variant, html));
        html.heading("expectations", "What was expected, and what was seen");
        ExpectationTable.write(result, html);
        MissedSteps.write(result, html);
        for (VariantResult variant : result.variants()) {
            VariantSection.write(result, variant, html);
        }
        Reading.write(result, html);
        return html.raw("</main></body></html>\n").toString();
    }

    private static String latency(java.util.List<VariantResult> variants) {
        return variants.isEmpty()
                ? ""
                : LatencyPicture.draw(
                        variants.get(0),
                        variants,
                        new TimeAxis(variants.get(0).trace().endedAtNanos()));
    }

    private void head() {
        String title = Svg.escape(result.header().first().heading().title());
        html.raw(PageStyle.begin(title, title));
    }

    private void verdict() {
        String word = result.verdict().name();
        html.raw("<p class=\"verdict ").raw(word.toLowerCase(Locale.ROOT)).raw("\"><b>");
        html.raw(sign()).raw(" ").raw(word).raw("</b> ").raw(inWords()).raw("</p>\n");
        broken();
        html.element("p", "", result.header().first().heading().description());
        html.raw(
                "\n<nav><a href=\"#story\">What happened</a><a href=\"#next\">What to do next</a>");
        html.raw("<a href=\"#phases\">Phases</a><a href=\"#expectations\">Expectations</a>");
        for (VariantResult variant : result.variants()) {
            String label = variant.variant().label();
            html.link("#" + VariantSection.id(variant), label.isEmpty() ? "Pictures" : label);
        }
        html.raw("<a href=\"#reading\">How to read this page</a></nav>\n");
    }

    private String sign() {
        return switch (result.verdict()) {
            case PASSED -> "✓";
            case FAILED -> "✗";
            case INCONCLUSIVE, INTERRUPTED -> "?";
        };
    }

    private String inWords() {
        Optional<CheckResult.Kind> stop = result.stops().stream().findFirst();
        if (stop.isPresent()) {
            return switch (stop.get()) {
                case INVARIANT -> "an invariant is broken";
                case EXCEPTION -> "a workload has failed";
                default -> "the simulator has failed";
            };
        }
        long broken = count(Outcome.BROKEN);
        long unknown = count(Outcome.UNKNOWN);
        long all = broken + unknown + count(Outcome.HELD);
        if (broken + unknown == 0) {
            return "all " + all + " expectations held";
        }
        String words = broken + " of " + all + " expectations broken";
        return unknown == 0 ? words : words + ", " + unknown + " could not be decided";
    }

    private long count(Outcome outcome) {
        return result.variants().stream()
                .mapToLong(variant -> variant.findings().checks().stream()
                                .filter(check -> check.outcome() == outcome)
                                .count()
                        + variant.findings().thresholds().stream()
                                .filter(threshold -> threshold.outcome() == outcome)
                                .count())
                .sum();
    }

    /** What is broken or open stands at the top of the page. */
    private void broken() {
        for (VariantResult variant : result.variants()) {
            String label = variant.variant().label();
            String where = label.isEmpty() ? "" : " (" + label + ")";
            variant.findings().checks().stream()
                    .filter(check -> check.outcome() != Outcome.HELD)
                    .forEach(
                            check -> broken(check.outcome(), check.name() + where, check.detail()));
            variant.findings().thresholds().stream()
                    .filter(threshold -> threshold.outcome() != Outcome.HELD)
                    .forEach(threshold -> broken(
                            threshold.outcome(),
                            VariantStatistics.nameOf(threshold) + where,
                            threshold.measured()));
            variant.findings()
                    .notes()
                    .forEach(note -> html.element("p", " class=\"bad\"", note + where));
        }
    }

    private void broken(Outcome outcome, String expected, String seen) {
        String text = ExpectationTable.sign(outcome) + " " + expected + ": " + seen;
        html.element("p", " class=\"bad\"", text).raw("\n");
    }

    private void stories() {
        html.heading("story", "What happened");
        for (VariantResult variant : result.variants()) {
            if (!variant.variant().label().isEmpty()) {
                html.element("h3", "", variant.variant().label()).raw("\n");
            }
            html.raw("<div class=\"wide\"><table cellpadding=\"3\">\n");
            for (Story.Line line : Story.of(variant)) {
                html.raw("<tr class=\"").raw(line.voice().word()).raw("\"><td nowrap class=\"n\">");
                html.raw(TimeAxis.seconds(line.atNanos())).raw("</td><td>");
                html.raw(line.voice().word()).raw("</td>");
                html.element("td", "", line.text()).raw("</tr>\n");
            }
            html.raw("</table></div>\n");
        }
    }
}
