package io.biplane.report.sweep;

import com.fasterxml.jackson.annotation.JsonRawValue;

import io.biplane.report.export.Exported;
import io.biplane.report.export.JsonText;
import io.biplane.report.export.SpreadsheetText;
import io.biplane.report.page.Html;
import io.biplane.report.picture.ValuePicture;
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

/** Writes the page, the CSV and the JSON of a sweep over values, and a folder for each value. */
@NullMarked
public final class ValueSweepFiles {
    public static final String PAGE = "sweep.html";
    public static final String CSV = "sweep.csv";
    public static final String JSON = "sweep.json";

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
        WholeFile.write(
                folder.resolve(PAGE),
                Html.of((out, tags) -> JteValueSweepGenerated.render(out, tags, sweep)));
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

    static String folderOf(int point) {
        return "value-" + (point + 1);
    }

    private static String number(ValueSweep.Series series, double value) {
        return series.isRatio() ? Exported.number(value) : Exported.value(series.unit(), value);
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
                                            number(series, over.min().value()),
                                            number(series, over.median()),
                                            number(series, over.max().value())))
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
        record Value(
                String value, String verdict, int passed, String folder, List<Figures> metrics) {}
        record Whole(Enum<?> verdict, String path, String seeds, List<Value> values) {}
        List<ValueSweep.Series> shown = ValueTable.shown(sweep);
        List<Value> values = new ArrayList<>();
        for (ValueSweep.Point point : sweep.points()) {
            values.add(new Value(
                    point.value(),
                    point.runs().verdict().toLowerCase(Locale.ROOT),
                    point.runs().share(SeedRun.Ending.PASSED).count(),
                    folderOf(values.size()),
                    figures(shown, values.size())));
        }
        return JsonText.of(new Whole(
                sweep.verdict(), sweep.path(), sweep.points().getFirst().runs().seeds(), values));
    }

    private record Figures(
            String name,
            String variant,
            @JsonRawValue String min,
            @JsonRawValue String median,
            @JsonRawValue String max) {}

    private static List<Figures> figures(List<ValueSweep.Series> shown, int point) {
        List<Figures> all = new ArrayList<>();
        for (ValueSweep.Series series : shown) {
            series.lines()
                    .forEach((variant, values) -> values.get(point)
                            .ifPresent(over -> all.add(new Figures(
                                    series.name(),
                                    variant,
                                    number(series, over.min().value()),
                                    number(series, over.median()),
                                    number(series, over.max().value())))));
        }
        return all;
    }
}
