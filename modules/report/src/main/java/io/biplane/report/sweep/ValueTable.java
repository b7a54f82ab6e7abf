package io.biplane.report.sweep;

import io.biplane.report.outline.FailureWords;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.ValueSweep;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The table of a sweep over values, for the console and the page: one row per value. */
@NullMarked
public final class ValueTable {
    private ValueTable() {}

    /** A heading and one cell per value. */
    public record Column(String heading, List<String> cells) {}

    /** The file's thresholds, then the errors, p99 and longest outage of each load. */
    public static List<ValueSweep.Series> shown(ValueSweep sweep) {
        List<ValueSweep.Series> all = sweep.series();
        return all.stream()
                .filter(series -> series.isExpected()
                        || series.isMain()
                                && all.stream().noneMatch(other -> isBoundOn(other, series)))
                .toList();
    }

    /** A threshold without a scope has the same values as the measure. */
    private static boolean isBoundOn(ValueSweep.Series threshold, ValueSweep.Series measure) {
        List<String> words = List.of(threshold.name().split(" "));
        return words.size() == 3 && words.getFirst().equals(measure.name());
    }

    /** The values that pass, then why the others do not. */
    public static String answer(ValueSweep sweep) {
        Map<FailureClass, List<ValueSweep.Point>> byFailure = new TreeMap<>();
        sweep.points()
                .forEach(point -> point.failure()
                        .ifPresent(failure -> byFailure
                                .computeIfAbsent(failure, _ -> new ArrayList<>())
                                .add(point)));
        StringBuilder text = new StringBuilder(sweep.answer());
        byFailure.forEach((failure, points) -> text.append(" With ")
                .append(points.stream()
                        .map(ValueSweep.Point::value)
                        .collect(Collectors.joining(", ")))
                .append(", this fails: ")
                .append(FailureWords.of(
                        failure, points.getFirst().runs().worst().orElseThrow()))
                .append('.'));
        return text.toString();
    }

    /** How many seeds of each value passed. */
    public static Column passed(ValueSweep sweep) {
        return column(
                "seeds passed",
                sweep,
                point -> point.runs().share(SeedRun.Ending.PASSED).count() + " of "
                        + point.runs().seedCount());
    }

    /** The worst failure of each value. */
    public static Column failures(ValueSweep sweep) {
        return column(
                "worst failure",
                sweep,
                point -> point.failure()
                        .map(failure ->
                                FailureWords.of(failure, point.runs().worst().orElseThrow()))
                        .or(() -> point.hasPassed() ? Optional.of("") : Optional.empty())
                        .orElseGet(() -> point.runs().verdict().toLowerCase(Locale.ROOT)));
    }

    /** One column per shown metric and variant. */
    public static List<Column> metrics(ValueSweep sweep) {
        List<Column> columns = new ArrayList<>();
        for (ValueSweep.Series series : shown(sweep)) {
            series.lines()
                    .forEach((variant, values) -> columns.add(new Column(
                            heading(series, variant),
                            values.stream().map(series::text).toList())));
        }
        return columns;
    }

    /** A metric's name, with its variant unless the name has it. */
    public static String heading(ValueSweep.Series series, String variant) {
        String with = " with " + variant;
        return series.name() + (variant.isEmpty() || series.name().endsWith(with) ? "" : with);
    }

    private static Column column(
            String heading, ValueSweep sweep, Function<ValueSweep.Point, String> cell) {
        return new Column(heading, sweep.points().stream().map(cell).toList());
    }
}
