package io.biplane.runner.sweep;

import io.biplane.runner.api.Measure;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.scenario.expect.LoadMetric;
import io.biplane.scenario.expect.Metric;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One scenario with several values of one key, each run with the same seeds.
 *
 * @param path the key, as the user wrote it
 * @param points in the order in which the values were given; at least one
 */
@NullMarked
public record ValueSweep(String path, List<Point> points) {
    private static final List<LoadMetric> MAIN_METRICS =
            List.of(LoadMetric.ERRORS, LoadMetric.P99, LoadMetric.UNAVAILABLE);

    public ValueSweep {
        points = List.copyOf(points);
    }

    /** The runs of one value. */
    public record Point(String value, Sweep runs) {
        /** Whether every seed ran and passed. */
        public boolean hasPassed() {
            return runs.share(SeedRun.Ending.PASSED).count() == runs.seedCount();
        }

        /** Whether any seed missed a threshold, by its name. */
        public boolean misses(String threshold) {
            return runs.variants().stream()
                    .flatMap(variant -> variant.thresholds().stream())
                    .anyMatch(
                            one -> one.name().equals(threshold) && !one.broken().isEmpty());
        }

        /** The worst failure of any seed. */
        public Optional<FailureClass> failure() {
            return runs.worst().flatMap(run -> run.failures().stream().findFirst());
        }
    }

    /**
     * One metric against the value.
     *
     * @param name the threshold or the metric, as the file writes it
     * @param isExpected whether it is a threshold of the file
     * @param isRatio whether its values are multiples of the time before the first step
     * @param limit of the threshold
     * @param lines by the label of the variant; each has one entry per point, which is empty if no
     *     seed had a value
     */
    public record Series(
            String name,
            boolean isExpected,
            Metric.Unit unit,
            boolean isRatio,
            OptionalDouble limit,
            Map<String, List<Optional<MeasureDistribution>>> lines) {
        /** A value as people read it. */
        public String text(double value) {
            return isRatio ? Measure.ratio(value) : Measure.text(unit, value);
        }

        /** The median, and the minimum and maximum if they differ: {@code 3 (0 to 7)}. */
        public String text(Optional<MeasureDistribution> values) {
            return values.map(over -> text(over.median())
                            + (text(over.min().value()).equals(text(over.max().value()))
                                    ? ""
                                    : " (" + text(over.min().value()) + " to "
                                            + text(over.max().value()) + ")"))
                    .orElse("-");
        }

        /** Whether it is one of the three metrics that are shown of every load. */
        public boolean isMain() {
            return MAIN_METRICS.stream().anyMatch(one -> name.matches("[^.]+\\." + one.word()));
        }
    }

    /** Whether some runs are missing, because the user interrupted the sweep. */
    public boolean isPartial() {
        return points.stream().anyMatch(point -> point.runs().isPartial());
    }

    /** Whether the simulator failed in some run. */
    public boolean hasCrashed() {
        return runs().anyMatch(run -> run.ending() == SeedRun.Ending.CRASHED);
    }

    /**
     * Values that miss a threshold are the answer of a sweep. It fails only if no value passes, or
     * if any value violates a check or an invariant.
     */
    public RunVerdict verdict() {
        if (runs().flatMap(run -> run.failures().stream())
                .anyMatch(one -> one.kind().isOfSafety())) {
            return RunVerdict.FAILED;
        }
        if (isPartial()) {
            return RunVerdict.INTERRUPTED;
        }
        if (points.stream().anyMatch(Point::hasPassed)) {
            return RunVerdict.PASSED;
        }
        return points.stream().allMatch(point -> point.failure().isPresent())
                ? RunVerdict.FAILED
                : RunVerdict.INCONCLUSIVE;
    }

    private Stream<SeedRun> runs() {
        return points.stream().flatMap(point -> point.runs().runs().stream());
    }

    /** Names the key, the values that pass with every seed, and the smallest of them. */
    public String answer() {
        List<String> passed =
                points.stream().filter(Point::hasPassed).map(Point::value).toList();
        String seeds = points.getFirst().runs().seedCount() == 1 ? "" : " with every seed";
        if (passed.isEmpty()) {
            return "No value of " + path + " passes" + seeds + ".";
        }
        String which = passed.size() == points.size()
                ? "All values of " + path + " pass" + seeds + "."
                : passed.size() + " of " + points.size() + " values of " + path
                        + (passed.size() == 1 ? " passes" : " pass") + seeds + ": "
                        + String.join(", ", passed) + ".";
        List<Double> amounts = amounts();
        List<Point> ascending = IntStream.range(0, amounts.size())
                .boxed()
                .sorted(Comparator.comparing(amounts::get))
                .map(points::get)
                .toList();
        List<Point> passing = ascending.stream().filter(Point::hasPassed).toList();
        return passing.size() < 2
                ? which
                : which + " The smallest that passes is " + passing.getFirst().value()
                        + (ascending.getLast().hasPassed()
                                ? ""
                                : ", the largest " + passing.getLast().value())
                        + ".";
    }

    /**
     * The values as numbers, point by point; empty unless all are distinct durations, sizes or
     * numbers of one unit.
     */
    public List<Double> amounts() {
        List<Amount> all = points.stream()
                .flatMap(point -> Amount.of(point.value()).stream())
                .toList();
        boolean isScale = all.stream().map(Amount::value).distinct().count() == points.size()
                && all.stream()
                                .filter(one -> one.value() != 0)
                                .map(Amount::unit)
                                .distinct()
                                .count()
                        <= 1;
        return isScale ? all.stream().map(Amount::value).toList() : List.of();
    }

    /** The file's thresholds, then every measure of the whole run. */
    public List<Series> series() {
        Map<String, Series> thresholds = new LinkedHashMap<>();
        Map<String, Series> measures = new LinkedHashMap<>();
        for (int i = 0; i < points.size(); i++) {
            for (VariantStatistics variant : points.get(i).runs().variants()) {
                for (VariantStatistics.OfExpectation threshold : variant.thresholds()) {
                    if (threshold.values().isPresent()) {
                        VariantStatistics.Values values = threshold.values().get();
                        Series series = thresholds.computeIfAbsent(
                                threshold.name(),
                                name -> new Series(
                                        name,
                                        true,
                                        values.unit(),
                                        values.isRatio(),
                                        limit(name),
                                        new LinkedHashMap<>()));
                        line(series, variant).set(i, Optional.of(values.distribution()));
                    }
                }
                for (VariantStatistics.OfMeasure measure : variant.measures()) {
                    Series series = measures.computeIfAbsent(
                            measure.name(),
                            name -> new Series(
                                    name,
                                    false,
                                    measure.unit(),
                                    false,
                                    OptionalDouble.empty(),
                                    new LinkedHashMap<>()));
                    line(series, variant).set(i, Optional.of(measure.distribution()));
                }
            }
        }
        return Stream.concat(thresholds.values().stream(), measures.values().stream())
                .toList();
    }

    private List<Optional<MeasureDistribution>> line(Series series, VariantStatistics variant) {
        // With --vary variants=…, each value has a variant of its own name; they form one line.
        String label = points.stream()
                        .allMatch(point -> point.runs().header().scenarios().size() == 1)
                ? ""
                : variant.label();
        return series.lines()
                .computeIfAbsent(
                        label,
                        _ -> new ArrayList<>(Collections.nCopies(points.size(), Optional.empty())));
    }

    private OptionalDouble limit(String threshold) {
        return runs().flatMap(run -> run.variants().stream())
                .flatMap(variant -> variant.thresholds().stream())
                .filter(result -> VariantStatistics.nameOf(result).equals(threshold))
                .map(ThresholdResult::threshold)
                .mapToDouble(found -> found.bound().limit())
                .findFirst();
    }
}
