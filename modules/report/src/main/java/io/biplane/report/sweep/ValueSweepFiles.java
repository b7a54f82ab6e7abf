package io.biplane.report.sweep;

import com.fasterxml.jackson.core.JsonGenerator;

import io.biplane.report.export.Exported;
import io.biplane.report.export.JsonText;
import io.biplane.report.export.SpreadsheetText;
import io.biplane.report.page.PageStyle;
import io.biplane.report.picture.ValuePicture;
import io.biplane.report.svg.Svg;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.sweep.MeasureDistribution;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.ValueSweep;
import io.biplane.testbed.files.WholeFile;

import org.jspecify.annotations.NullMarked;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Writes the page, the CSV and the JSON of a sweep over values, and a folder for each value. */
@NullMarked
public final class ValueSweepFiles {
    public static final String PAGE = "sweep.html";
    public static final String CSV = "sweep.csv";
    public static final String JSON = "sweep.json";

    private static final String STYLE =
            ".charts{display:grid;grid-template-columns:repeat(auto-fill,minmax(min(100%,480px),1fr));gap:12px}"
                    + "td{white-space:nowrap}th.n{white-space:normal}";

    private ValueSweepFiles() {}

    /**
     * Writes all files. The same sweep gives the same bytes.
     *
     * @param sources for each value, the scenario's text with the SQL files that it reads
     */
    public static void write(ValueSweep sweep, List<String> sources, Path folder)
            throws IOException {
        WholeFile.write(folder.resolve(CSV), csv(sweep));
        WholeFile.write(folder.resolve(JSON), json(sweep));
        WholeFile.write(folder.resolve(PAGE), page(sweep));
        List<ValueSweep.Series> shown = ValueTable.shown(sweep);
        for (int i = 0; i < shown.size(); i++) {
            WholeFile.write(
                    folder.resolve("chart-" + (i + 1) + ".svg"),
                    ValuePicture.draw(sweep, shown.get(i)));
        }
        for (int i = 0; i < sweep.points().size(); i++) {
            Path own = Files.createDirectories(folder.resolve(folderOf(i)));
            SweepFiles.write(sweep.points().get(i).runs(), own);
            SweepFiles.writeSource(sources.get(i), sweep.points().get(i).runs().header(), own);
        }
    }

    private static String folderOf(int point) {
        return "value-" + (point + 1);
    }

    private static String number(ValueSweep.Series series, MeasureDistribution.Point point) {
        return series.isRatio()
                ? Exported.number(point.value())
                : Exported.value(series.unit(), point.value());
    }

    /** One row per value, and three columns per metric and variant. Durations are seconds. */
    private static String csv(ValueSweep sweep) {
        List<String> head = new ArrayList<>(
                List.of(SpreadsheetText.csv(sweep.path()), "verdict", "seeds", "passed"));
        List<List<String>> rows = sweep.points().stream()
                .<List<String>>map(point -> new ArrayList<>(List.of(
                        SpreadsheetText.csv(point.value()),
                        point.runs().verdict(),
                        String.valueOf(point.runs().runs().size()),
                        String.valueOf(point.runs().share(SeedRun.Ending.PASSED).count()))))
                .toList();
        for (ValueSweep.Series series : sweep.series()) {
            series.lines().forEach((variant, values) -> {
                String name = series.name() + (variant.isEmpty() ? "" : " [" + variant + "]");
                List.of(" min", " median", " max")
                        .forEach(figure -> head.add(SpreadsheetText.csv(name + figure)));
                for (int i = 0; i < rows.size(); i++) {
                    rows.get(i)
                            .addAll(values.get(i)
                                    .map(over -> List.of(
                                            number(series, over.min()),
                                            number(series, over.percentile(50)),
                                            number(series, over.max())))
                                    .orElse(List.of("", "", "")));
                }
            });
        }
        StringBuilder csv = new StringBuilder(String.join(",", head)).append("\n");
        rows.forEach(row -> csv.append(String.join(",", row)).append("\n"));
        return csv.toString();
    }

    /** The verdicts, and the metrics that the page shows. */
    public static String json(ValueSweep sweep) {
        List<ValueSweep.Series> shown = ValueTable.shown(sweep);
        return JsonText.of(json -> {
            json.writeStartObject();
            json.writeStringField("verdict", sweep.verdict().name().toLowerCase(Locale.ROOT));
            json.writeStringField("path", sweep.path());
            json.writeStringField("seeds", sweep.points().getFirst().runs().seeds());
            json.writeArrayFieldStart("values");
            for (int i = 0; i < sweep.points().size(); i++) {
                ValueSweep.Point point = sweep.points().get(i);
                json.writeStartObject();
                json.writeStringField("value", point.value());
                json.writeStringField("verdict", point.runs().verdict().toLowerCase(Locale.ROOT));
                json.writeNumberField(
                        "passed", point.runs().share(SeedRun.Ending.PASSED).count());
                json.writeStringField("folder", folderOf(i));
                json.writeArrayFieldStart("metrics");
                for (ValueSweep.Series series : shown) {
                    for (var line : series.lines().entrySet()) {
                        metric(json, series, line.getKey(), line.getValue().get(i));
                    }
                }
                json.writeEndArray();
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    private static void metric(
            JsonGenerator json,
            ValueSweep.Series series,
            String variant,
            Optional<MeasureDistribution> values)
            throws IOException {
        if (values.isPresent()) {
            json.writeStartObject();
            json.writeStringField("name", series.name());
            json.writeStringField("variant", variant);
            json.writeFieldName("min");
            json.writeNumber(number(series, values.get().min()));
            json.writeFieldName("median");
            json.writeNumber(number(series, values.get().percentile(50)));
            json.writeFieldName("max");
            json.writeNumber(number(series, values.get().max()));
            json.writeEndObject();
        }
    }

    private static String page(ValueSweep sweep) {
        RunHeader header = sweep.points().getFirst().runs().header();
        String title = Svg.escape(header.first().heading().title());
        StringBuilder html = new StringBuilder(PageStyle.begin(title + ", sweep", title, STYLE));
        html.append("<p class=\"verdict ").append(sweep.verdict().name().toLowerCase(Locale.ROOT));
        html.append("\"><b>")
                .append(sweep.verdict())
                .append("</b> ")
                .append(Svg.escape(sweep.answer()));
        html.append("</p>\n<p class=\"meta\">varies <code>").append(Svg.escape(sweep.path()));
        html.append("</code> · seeds ").append(sweep.points().getFirst().runs().seeds());
        html.append(" · build ").append(Svg.escape(header.buildId()));
        html.append(
                " · <a href=\"" + CSV + "\">all metrics as CSV</a></p>\n<div class=\"charts\">\n");
        ValueTable.shown(sweep).forEach(series -> html.append(ValuePicture.draw(sweep, series)));
        html.append("""
                </div>
                <p class="meta">The line joins the medians over the seeds, and a bar spans the minimum to the maximum.
                The dashed line is the threshold. Shaded values do not pass.</p>
                <h2>Values</h2>
                <p>Each cell has the median, and the minimum and maximum in brackets. A value links to its seeds.</p>
                <div class="wide"><table><tr><th>value</th>""");
        List<ValueTable.Column> columns = new ArrayList<>(List.of(ValueTable.passed(sweep)));
        columns.addAll(ValueTable.metrics(sweep));
        columns.add(ValueTable.failures(sweep));
        columns.forEach(column -> html.append("<th class=\"n\">")
                .append(Svg.escape(column.heading()))
                .append("</th>"));
        for (int i = 0; i < sweep.points().size(); i++) {
            ValueSweep.Point point = sweep.points().get(i);
            html.append("</tr>\n<tr><td")
                    .append(point.hasPassed() ? ">✓ " : " class=\"broken\">✗ ");
            html.append("<a href=\"").append(folderOf(i)).append("/" + SweepFiles.PAGE + "\">");
            html.append(Svg.escape(point.value())).append("</a></td>");
            for (ValueTable.Column column : columns) {
                html.append("<td class=\"n\">")
                        .append(Svg.escape(column.cells().get(i)))
                        .append("</td>");
            }
        }
        return html.append("</tr></table></div>\n</main></body></html>\n").toString();
    }
}
