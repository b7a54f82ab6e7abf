package io.biplane.runner.sweep;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.Measure;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.scenario.expect.Bound;
import io.biplane.scenario.expect.Metric;
import io.biplane.testbed.result.Outcome;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * One variant over all seeds.
 *
 * @param label empty when nothing is compared
 * @param measures those that had a value with at least one seed
 * @param checks in file order
 * @param thresholds in file order; one for each step a scope matched
 */
public record VariantStatistics(
        String label,
        List<OfMeasure> measures,
        List<OfExpectation> checks,
        List<OfExpectation> thresholds) {
    private static final Pattern AROUND_STEP =
            Pattern.compile(" (?:before|after) \\S+(?: for \\S+)?(?: with .*)?$");

    public VariantStatistics {
        measures = List.copyOf(measures);
        checks = List.copyOf(checks);
        thresholds = List.copyOf(thresholds);
    }

    /** A measure over seeds. */
    public record OfMeasure(String name, Metric.Unit unit, MeasureDistribution distribution) {
        /** Whether it is of one kind of a load's operations: {@code kv.read.p99}. */
        public boolean isOfOperation() {
            return name.indexOf('.') != name.lastIndexOf('.');
        }

        /** A value as people read it. */
        public String text(double value) {
            return Measure.text(unit, value);
        }
    }

    /**
     * A check or a threshold over seeds.
     *
     * @param name as written
     * @param total seeds with which it was judged; all, of a check that none is told to hold, as
     *     most of steps are told only when they do not
     * @param broken seeds that broke it, ascending
     * @param unknown seeds with which it could not be decided, ascending
     * @param values what thresholds measured; unit and distribution
     */
    public record OfExpectation(
            String name,
            int total,
            List<Long> broken,
            List<Long> unknown,
            Optional<Values> values) {
        public OfExpectation {
            broken = List.copyOf(broken);
            unknown = List.copyOf(unknown);
        }

        /** How often it was broken. */
        public Share share() {
            return new Share(broken.size(), total);
        }

        /** The worst that any seed made of it. */
        public Outcome outcome() {
            return !broken.isEmpty()
                    ? Outcome.BROKEN
                    : unknown.isEmpty() ? Outcome.HELD : Outcome.UNKNOWN;
        }
    }

    /**
     * What a threshold measured.
     *
     * @param isRatio whether values are multiples of the time before; {@code unit} is meaningless
     *     then
     */
    public record Values(Metric.Unit unit, boolean isRatio, MeasureDistribution distribution) {
        /** A value as people read it. */
        public String text(double value) {
            return isRatio ? Measure.ratio(value) : Measure.text(unit, value);
        }
    }

    static VariantStatistics of(String label, List<SeedRun> runs) {
        Map<String, Gathered> measures = new LinkedHashMap<>();
        Map<String, Gathered> checks = new LinkedHashMap<>();
        Map<String, Gathered> thresholds = new LinkedHashMap<>();
        Map<Long, SeedRun.Variant> bySeed = new LinkedHashMap<>();
        runs.forEach(run -> run.variants().stream()
                .filter(variant -> variant.label().equals(label))
                .forEach(variant -> bySeed.put(run.seed(), variant)));
        Map<String, Set<String>> namesByText = namesWithSteps(bySeed.values());
        bySeed.forEach((seed, variant) -> {
            variant.measures().forEach(measure -> of(measures, measure.name()).add(measure, seed));
            variant.checks().forEach(check -> of(checks, check.name()).add(check, seed));
            for (ThresholdResult bound : variant.thresholds()) {
                // With a seed that gave it no step, it is undecided for those that others gave it.
                Collection<String> names = namesByText.get(bound.threshold().text());
                (bound.step().isEmpty() && names != null ? names : List.of(nameOf(bound)))
                        .forEach(name -> of(thresholds, name).add(bound, seed));
            }
        });
        return new VariantStatistics(
                label,
                measures.entrySet().stream()
                        .flatMap(entry -> entry.getValue().measure(entry.getKey()).stream())
                        .toList(),
                expectations(checks, bySeed.size()),
                expectations(thresholds, 0));
    }

    private static Map<String, Set<String>> namesWithSteps(Collection<SeedRun.Variant> variants) {
        Map<String, Set<String>> names = new LinkedHashMap<>();
        variants.stream()
                .flatMap(variant -> variant.thresholds().stream())
                .filter(bound -> !bound.step().isEmpty())
                .forEach(bound -> names.computeIfAbsent(
                                bound.threshold().text(), first -> new LinkedHashSet<>())
                        .add(nameOf(bound)));
        return names;
    }

    private static Gathered of(Map<String, Gathered> all, String name) {
        return all.computeIfAbsent(name, first -> new Gathered());
    }

    /** @param totalMin of one that no seed is told to hold */
    private static List<OfExpectation> expectations(Map<String, Gathered> all, int totalMin) {
        return all.entrySet().stream()
                .map(entry -> entry.getValue().expectation(entry.getKey(), totalMin))
                .toList();
    }

    /**
     * The threshold as written; with the step's id when its scope names a verb that several steps
     * have.
     */
    public static String nameOf(ThresholdResult result) {
        return nameOf(result.threshold().text(), result.step());
    }

    /** The same of a threshold's text and the id of its step, which may be empty. */
    public static String nameOf(String text, String step) {
        // Which firing is the first or last is a seed's chance; the bound is one.
        String id = AROUND_STEP.matcher(text).find() ? step.split("#", 2)[0] : step;
        return id.isEmpty() || (text + " ").contains(" " + id + " ")
                ? text
                : text + " (" + id + ")";
    }

    /** What seeds say of one name. */
    private static final class Gathered {
        private final List<MeasureDistribution.Point> points = new ArrayList<>();
        private final Map<Long, Outcome> outcomes = new LinkedHashMap<>();
        private Metric.Unit unit = Metric.Unit.COUNT;
        private Measure.Good good = Measure.Good.SMALL;
        private boolean isRatio;

        void add(Measure measure, long seed) {
            unit = measure.unit();
            good = measure.good();
            add(measure.value(), seed);
        }

        void add(CheckResult check, long seed) {
            outcomes.merge(seed, check.outcome(), Gathered::worse);
        }

        void add(ThresholdResult result, long seed) {
            outcomes.merge(seed, result.outcome(), Gathered::worse);
            unit = result.threshold().metric().unit();
            isRatio = result.threshold().bound() instanceof Bound.TimesBefore;
            add(result.value(), seed);
            Bound bound = result.threshold().bound();
            if (bound.asksForMore() || result.value().stream().anyMatch(bound::isShort)) {
                good = Measure.Good.LARGE;
            }
        }

        private void add(OptionalDouble value, long seed) {
            value.ifPresent(some -> points.add(new MeasureDistribution.Point(some, seed)));
        }

        private static Outcome worse(Outcome one, Outcome other) {
            return one == Outcome.BROKEN || other == Outcome.HELD ? one : other;
        }

        Optional<OfMeasure> measure(String name) {
            return points.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new OfMeasure(name, unit, new MeasureDistribution(points, good)));
        }

        OfExpectation expectation(String name, int totalMin) {
            return new OfExpectation(
                    name,
                    Math.max(outcomes.size(), outcomes.containsValue(Outcome.HELD) ? 0 : totalMin),
                    seeds(Outcome.BROKEN),
                    seeds(Outcome.UNKNOWN),
                    points.isEmpty()
                            ? Optional.empty()
                            : Optional.of(new Values(
                                    unit, isRatio, new MeasureDistribution(points, good))));
        }

        private List<Long> seeds(Outcome outcome) {
            return outcomes.entrySet().stream()
                    .filter(entry -> entry.getValue() == outcome)
                    .map(Map.Entry::getKey)
                    .sorted()
                    .toList();
        }
    }
}
