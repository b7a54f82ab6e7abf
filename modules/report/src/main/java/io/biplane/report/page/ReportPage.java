package io.biplane.report.page;

import io.biplane.report.outline.Headline;
import io.biplane.report.outline.StreamWords;
import io.biplane.report.outline.Unmet;
import io.biplane.report.picture.ComparePicture;
import io.biplane.report.picture.LagPicture;
import io.biplane.report.picture.LatencyPicture;
import io.biplane.report.picture.TimeAxis;
import io.biplane.report.svg.Svg;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.RestoreCourse;
import io.biplane.testbed.result.StreamCourse;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The report page: the verdict, the outage and the main chart first, and internals in folds. */
final class ReportPage {
    private final RunResult result;
    private final Html html = new Html();
    /** By the label of the variant. */
    private final Map<String, List<Story.Line>> stories = new TreeMap<>();

    ReportPage(RunResult result) {
        this.result = result;
    }

    String render() {
        html.raw(PageStyle.begin(title(), title()));
        verdict();
        contents();
        Impact.write(result, html);
        if (hasOperations()) {
            latency();
            Glance.write(result, html);
        }
        ConnectionSection.write(result, html);
        html.element("p", "", result.header().first().heading().description()).raw("\n");
        streams();
        stories();
        expectations();
        if (hasOperations()) {
            html.heading("phases", "Latency and errors per phase");
            html.raw("<p>Milliseconds. Coloured: at least twice as slow as before the first step,");
            html.raw(" or errors.</p>\n");
            PhaseTable.write(result.variants(), html);
            result.variants().forEach(variant -> ErrorTable.write(variant, html));
        }
        NextSteps.write(result, html);
        html.heading("details", "Details");
        result.variants().forEach(variant -> VariantSection.write(result, variant, html));
        Reading.write(result, html);
        return html.raw("</main></body></html>\n").toString();
    }

    private boolean hasOperations() {
        return result.variants().stream()
                .anyMatch(variant -> !variant.traffic().operations().isEmpty());
    }

    private boolean hasStories() {
        return result.variants().stream().anyMatch(variant -> !story(variant).isEmpty());
    }

    private List<Story.Line> story(VariantResult variant) {
        return stories.computeIfAbsent(variant.variant().label(), _ -> Story.of(variant));
    }

    private void contents() {
        html.raw("<nav>");
        if (result.variants().stream()
                .anyMatch(one -> !one.details().connections().isEmpty())) {
            html.link("#connections", "Connections");
        }
        if (!result.header().first().streams().isEmpty()) {
            html.link("#replication", "Replication");
        }
        if (hasRestores()) {
            html.link("#restores", "Restores");
        }
        if (hasStories()) {
            html.link("#story", "What happened");
        }
        html.link("#expectations", "Expectations");
        if (hasOperations()) {
            html.link("#phases", "Phases");
        }
        html.link("#next", "What to do next").link("#details", "Details");
        html.link("#reading", "Terms").raw("</nav>\n");
    }

    private void latency() {
        List<VariantResult> variants = result.variants();
        html.raw("<div class=\"lead\" id=\"latency\">");
        html.fittedChart(
                TimeAxis.of(variants),
                axis -> variants.size() > 1
                        ? ComparePicture.draw(variants, axis)
                        : LatencyPicture.draw(variants.getFirst(), variants, axis));
        html.raw("</div>\n");
    }

    private void expectations() {
        html.heading("expectations", "Expectations");
        ExpectationTable.write(result, html);
        MissedSteps.write(result, html);
    }

    private boolean hasRestores() {
        return result.variants().stream()
                .anyMatch(one -> !one.course().restores().isEmpty());
    }

    private void streams() {
        if (!result.header().first().streams().isEmpty()) {
            html.heading("replication", "Replication");
        }
        for (VariantResult variant : result.variants()) {
            for (StreamCourse stream : variant.course().streams()) {
                if (!variant.variant().label().isEmpty()) {
                    html.element("h3", "", variant.variant().label());
                }
                StreamWords.of(stream)
                        .forEach(text -> html.element("p", "", text).raw("\n"));
                if (stream.legs().stream().anyMatch(leg -> !leg.lag().isEmpty())) {
                    html.fittedChart(
                            TimeAxis.of(result.variants()),
                            axis -> LagPicture.draw(variant, stream, axis));
                }
            }
        }
        if (hasRestores()) {
            html.heading("restores", "Restores");
        }
        for (VariantResult variant : result.variants()) {
            String label = variant.variant().label();
            for (RestoreCourse restore : variant.course().restores()) {
                String text = StreamWords.of(restore) + (label.isEmpty() ? "" : " (" + label + ")");
                html.element("p", "", text).raw("\n");
            }
        }
    }

    private String title() {
        return Svg.escape(result.header().first().heading().title());
    }

    private void verdict() {
        html.element("p", " class=\"headline\"", Headline.of(result)).raw("\n");
        String word = result.verdict().name();
        html.raw("<p class=\"verdict ").raw(word.toLowerCase(Locale.ROOT)).raw("\"><b>");
        html.raw(sign()).raw(" ").raw(word).raw("</b> ").raw(inWords()).raw("</p>\n");
        unmet();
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
                case INVARIANT -> "an invariant was violated";
                case EXCEPTION -> "a workload threw an exception";
                default -> "the simulator crashed";
            };
        }
        return Unmet.tally(result);
    }

    /** What failed or is undecided stands at the top of the page. */
    private void unmet() {
        for (Unmet unmet : Unmet.of(result)) {
            String text = ExpectationTable.sign(unmet.outcome()) + " " + unmet.text();
            html.element("p", " class=\"bad\"", text).raw("\n");
            unmet.check().ifPresent(check -> WitnessTable.write(unmet.variant(), check, html));
        }
        for (VariantResult variant : result.variants()) {
            String label = variant.variant().label();
            String where = label.isEmpty() ? "" : " (" + label + ")";
            variant.findings()
                    .notes()
                    .forEach(note -> html.element("p", " class=\"bad\"", note + where));
            Stream.concat(
                            variant.findings().refusals().stream(),
                            variant.findings().remarks().stream())
                    .forEach(note -> html.element("p", "", note + where));
        }
    }

    private void stories() {
        if (!hasStories()) {
            return;
        }
        html.heading("story", "What happened");
        for (VariantResult variant : result.variants()) {
            if (!variant.variant().label().isEmpty()) {
                html.element("h3", "", variant.variant().label()).raw("\n");
            }
            html.raw("<div class=\"wide\"><table cellpadding=\"3\">\n");
            for (Story.Line line : story(variant)) {
                html.raw("<tr class=\"").raw(line.voice().word()).raw("\"><td nowrap class=\"n\">");
                html.raw(TimeAxis.seconds(line.atNanos())).raw("</td><td>");
                html.raw(line.voice().word()).raw("</td>");
                html.element("td", "", line.text()).raw("</tr>\n");
            }
            html.raw("</table></div>\n");
        }
    }
}
