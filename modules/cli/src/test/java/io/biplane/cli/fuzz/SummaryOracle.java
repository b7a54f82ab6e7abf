package io.biplane.cli.fuzz;

import static io.biplane.cli.fuzz.Parts.SECOND;
import static io.biplane.cli.fuzz.Readings.count;
import static io.biplane.cli.fuzz.Readings.percentile;
import static io.biplane.cli.fuzz.Readings.response;
import static io.biplane.cli.fuzz.Readings.service;
import static io.biplane.cli.fuzz.Readings.unknown;

import io.biplane.cli.fuzz.Account.Operation;
import io.biplane.cli.fuzz.Parts.Part;
import io.biplane.runner.api.Measure;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.expect.Bound;
import io.biplane.scenario.expect.LoadMetric;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.expect.Scope;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.types.Measures;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Lane;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.result.Phase;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * A second reading of a run: counts, latencies and verdicts of its summary, worked out anew from
 * its files by the words of docs/reference/scenario-reference.md, without any code of the measures.
 * Slow and plain on purpose.
 */
final class SummaryOracle {
    /** Means and ratios are rounded. */
    private static final double PRECISION = 1e-5;

    private static final List<String> PROCESS_ENDS =
            List.of("fault.host.kill", "fault.host.power_off", "fault.host.exit");

    private static final SourcePosition NOWHERE = new SourcePosition("summary", 1, 1, "");

    private final VariantResult result;
    private final Account account;
    private final List<LoadSpec> loads;
    private final boolean isWarmupWritten;
    private final Parts parts;
    private final Readings readings;
    private final List<String> disagreements = new ArrayList<>();

    private SummaryOracle(VariantResult result, Account account, Scenario scenario) {
        this.loads = scenario.loads();
        this.isWarmupWritten = scenario.times().warmupNanos().isPresent();
        this.result = result;
        this.account = account;
        this.parts = new Parts(result, scenario, result.trace().endedAtNanos());
        this.readings = new Readings(account, parts);
    }

    /** Where the summary says something else than the files; empty when they agree. */
    static List<String> disagreements(VariantResult result, Account account, Scenario scenario) {
        SummaryOracle oracle = new SummaryOracle(
                result, account.withRanges(result.details().operations()), scenario);
        oracle.totals("in all", result.traffic().operations(), new Part(0, Long.MAX_VALUE));
        for (Phase phase : result.traffic().phases()) {
            oracle.totals(
                    phase.name(),
                    phase.operations(),
                    new Part(phase.fromNanos(), phase.untilNanos()));
        }
        result.course().lanes().stream()
                .filter(lane -> lane.kind() == Lane.Kind.LEASE)
                .forEach(lane -> lane.segments().forEach(part -> oracle.lease(lane, part)));
        result.findings().measures().forEach(oracle::measure);
        result.findings().thresholds().forEach(oracle::threshold);
        return oracle.disagreements;
    }

    // ---- counts and latencies

    private void totals(String where, List<OperationTotal> totals, Part part) {
        List<Operation> all = readings.all()
                .filter(one -> part.has(parts.belongsTo(one, readings::all)))
                .toList();
        long told =
                totals.stream().mapToLong(total -> total.ok() + total.errors()).sum();
        expect(where + ": operations", all.size(), told);
        for (OperationTotal total : totals) {
            String what = where + ": " + total.load() + " " + total.operation();
            List<Operation> own =
                    all.stream().filter(operation -> isOf(total, operation)).toList();
            List<Operation> ok = own.stream().filter(Operation::isOk).toList();
            expect(what + " ok", ok.size(), total.ok());
            expect(what + " failed", count(own, "fail") + Readings.unsent(own), total.failed());
            expect(what + " unknown", unknown(own), total.unknown());
            expect(what + " unanswered", count(own, "unanswered"), total.unanswered());
            List<Long> response = response(own);
            expectNear(what + " p50", percentile(response, 50), total.response().p50Nanos());
            expectNear(what + " p99", percentile(response, 99), total.response().p99Nanos());
            expectNear(
                    what + " p99.9",
                    percentile(response, 99.9),
                    total.response().p999Nanos());
            expectNear(
                    what + " max", percentile(response, 100), total.response().maxNanos());
            List<Long> service = service(own);
            expectNear(
                    what + " service", percentile(service, 99), total.service().p99Nanos());
        }
    }

    private static boolean isOf(OperationTotal total, Operation operation) {
        return total.load().equals(operation.load()) && total.operation().equals(operation.name());
    }

    // ---- leases

    /** Whoever has a lease has acquired one by then, and its process runs all the while. */
    private void lease(Lane lane, Lane.Segment part) {
        String what = lane.subject() + " of " + part.value() + " from " + part.fromNanos();
        boolean isAcquired = account.changes().stream()
                .anyMatch(change -> change.kind().equals("lease.acquired")
                        && change.host().equals(part.value())
                        && change.at() <= part.fromNanos());
        boolean hasEnded = account.changes().stream()
                .anyMatch(change -> PROCESS_ENDS.contains(change.kind())
                        && change.host().equals(part.value())
                        && part.fromNanos() < change.at()
                        && change.at() < part.untilNanos());
        expect(what + " is acquired", isAcquired, true);
        expect(what + " outlives its process", hasEnded, false);
    }

    // ---- measures and thresholds

    private void measure(Measure told) {
        Tree.Scalar name = new Tree.Scalar(told.name(), true, NOWHERE);
        Metric metric = Measures.METRIC.read(name, new ReadContext(0)).orElseThrow();
        if (Readings.canRead(metric)) {
            near(told.name(), readings.value(metric, "", parts.whole()), told.value());
        }
    }

    private void threshold(ThresholdResult told) {
        String what = told.threshold().text() + " (" + told.step() + ")";
        window(told, what);
        if (told.fromNanos() >= told.untilNanos()) {
            expect(what, Outcome.UNKNOWN, told.outcome());
            return;
        }
        // The files have the warm-up of all loads alone: one that the bound may have has to fit.
        int known = disagreements.size();
        for (long warmup : warmUps(told)) {
            disagreements.subList(known, disagreements.size()).clear();
            figure(told, what, warmup);
            if (disagreements.size() == known) {
                return;
            }
        }
    }

    /** Where the warm-up of a bound may end, that of all loads last. */
    private List<Long> warmUps(ThresholdResult told) {
        List<Long> ends = new ArrayList<>();
        if (told.threshold().bound() instanceof Bound.TimesBefore && hasOwnWarmup(told)) {
            for (long end = 0; end < parts.warmup(); end += SECOND) {
                ends.add(end);
            }
        }
        ends.add(parts.warmup());
        return ends;
    }

    private void figure(ThresholdResult told, String what, long warmup) {
        Part part = new Part(told.fromNanos(), told.untilNanos());
        OptionalDouble value = readings.value(told, part);
        Bound bound = told.threshold().bound();
        double limit = bound.limit();
        if (bound instanceof Bound.TimesBefore) {
            OptionalDouble before = before(told, part, warmup);
            if (value.orElse(0) > 0 && before.orElse(1) == 0) {
                // More than any multiple of nothing.
                near(what, OptionalDouble.empty(), told.value());
                verdict(told, what, holds(bound.comparison(), Double.POSITIVE_INFINITY, limit));
                return;
            }
            value = value.isPresent() && before.orElse(0) > 0 && !isBarelyLoaded(told, part)
                    ? OptionalDouble.of(value.getAsDouble() / before.getAsDouble())
                    : OptionalDouble.empty();
        }
        near(what, value, told.value());
        if (value.isEmpty()) {
            expect(what, Outcome.UNKNOWN, told.outcome());
            return;
        }
        boolean isCutOff = told.threshold().metric() instanceof Metric.StepDuration
                && result.course().faults().stream()
                        .anyMatch(fault -> fault.step().equals(told.step())
                                && fault.untilNanos().isEmpty());
        if (isCutOff) {
            boolean isHeld = told.outcome() == Outcome.HELD;
            expect(
                    what + " of a step without an end",
                    isLower(bound) && holds(bound.comparison(), value.getAsDouble(), limit),
                    isHeld);
            return;
        }
        boolean isClose = Math.abs(value.getAsDouble() - limit) <= limit * 3 * PRECISION;
        boolean isExact = told.threshold().metric().unit() == Metric.Unit.COUNT
                && bound instanceof Bound.Absolute;
        if (isExact || !isClose) {
            verdict(
                    told,
                    what + " of " + value.getAsDouble(),
                    holds(bound.comparison(), value.getAsDouble(), limit));
        }
    }

    /** A time that may be longer than it was measured decides only what a longer one would. */
    private void verdict(ThresholdResult told, String what, boolean holds) {
        Outcome plain = holds ? Outcome.HELD : Outcome.BROKEN;
        LongerTimes longer = new LongerTimes(readings, told);
        boolean isOpen = holds != isLower(told.threshold().bound())
                && (told.outcome() == Outcome.UNKNOWN ? longer.mayBe() : longer.areSure());
        expect(
                what,
                isOpen || holds && mayStillFail(told) ? Outcome.UNKNOWN : plain,
                told.outcome());
    }

    /**
     * A bound during an operator's step that never finished, unless it is a minimum that was
     * reached.
     */
    private boolean mayStillFail(ThresholdResult told) {
        Metric.Unit unit = told.threshold().metric().unit();
        boolean isReached = isLower(told.threshold().bound())
                && (unit == Metric.Unit.COUNT || unit == Metric.Unit.DURATION);
        return told.threshold().scope().window() instanceof Scope.During
                && !isReached
                && result.course().faults().stream()
                        .anyMatch(step -> step.step().equals(told.step())
                                && !step.action().isFault()
                                && !step.action().heals()
                                && Parts.takesTime(step)
                                && step.untilNanos().isEmpty());
    }

    private static boolean isLower(Bound bound) {
        return bound.comparison() == Bound.Comparison.MORE
                || bound.comparison() == Bound.Comparison.AT_LEAST;
    }

    /** Whether a load that connects later, or a ramp, may be no part of a bound's warm-up. */
    private boolean hasOwnWarmup(ThresholdResult told) {
        boolean isOfLoad = told.threshold().metric() instanceof Metric.OfLoad;
        boolean isRamped = loads.stream().anyMatch(load -> load.arrivals().rampNanos() > 0);
        return !isWarmupWritten && (loads.size() > 1 || isRamped && !isOfLoad);
    }

    /** The metric before the first step, while its load runs; a count as of as long a time. */
    private OptionalDouble before(ThresholdResult told, Part part, long warmup) {
        Metric metric = told.threshold().metric();
        Part calm = readings.loaded(metric, new Part(warmup, parts.firstStep()));
        if (calm.nanos() <= 0 || parts.lacksSteps()) {
            return OptionalDouble.empty();
        }
        double times = metric.unit() == Metric.Unit.COUNT
                ? (double) readings.spread(metric, part).nanos() / calm.nanos()
                : 1;
        return readings.value(told, calm).stream().map(value -> value * times).findFirst();
    }

    /** Whether a count or a rate is of a load that runs for less than a second of a longer part. */
    private boolean isBarelyLoaded(ThresholdResult told, Part part) {
        Metric metric = told.threshold().metric();
        long nanos = readings.loaded(metric, part).nanos();
        return (metric.unit() == Metric.Unit.COUNT || metric.unit() == Metric.Unit.RATE)
                && nanos > 0
                && nanos < Math.min(SECOND, part.nanos());
    }

    private static boolean holds(Bound.Comparison comparison, double value, double limit) {
        return switch (comparison) {
            case LESS -> value < limit;
            case AT_MOST -> value <= limit;
            case EQUAL -> value == limit;
            case AT_LEAST -> value >= limit;
            case MORE -> value > limit;
        };
    }

    /** The part of the run a scope means, by the table of scopes. */
    private void window(ThresholdResult told, String what) {
        Scope.Window scope = told.threshold().scope().window();
        List<FaultWindow> steps = parts.steps(scope);
        // Of several firings the first bounds 'before', and the one that ends last 'after'.
        if (scope instanceof Scope.Before) {
            steps = steps.stream().min(Comparator.comparingLong(FaultWindow::fromNanos)).stream()
                    .toList();
        } else if (scope instanceof Scope.After) {
            steps = steps.stream().max(Comparator.comparingLong(parts::over)).stream()
                    .toList();
        }
        // The first step cuts the phase short: it says when the warm-up was over at the earliest.
        boolean isWarmupCut = scope instanceof Scope.Before && parts.warmup() == parts.firstStep();
        if (told.untilNanos() == 0) {
            boolean isRoom = !isWarmupCut
                    && steps.stream()
                            .map(step -> parts.of(told, Optional.of(step)))
                            .anyMatch(part -> part.nanos() > 0);
            expect(what + " has time to measure", isRoom, false);
            return;
        }
        Optional<FaultWindow> step =
                steps.stream().filter(fault -> fault.step().equals(told.step())).findFirst();
        Part window = parts.of(told, step);
        if (scope instanceof Scope.Before) {
            warmUp(told, what, isWarmupCut);
        } else {
            expect(what + " from", window.from(), told.fromNanos());
        }
        if (told.threshold().metric() instanceof Metric.OfLoad metric
                && metric.metric() == LoadMetric.UNAVAILABLE
                && told.untilNanos() > window.until()) {
            extension(what, metric, window.from(), new Part(window.until(), told.untilNanos()));
        } else {
            expect(what + " until", window.until(), told.untilNanos());
        }
    }

    /** A window of {@code unavailable} lasts until the outage at its end is over, and no longer. */
    private void extension(String what, Metric.OfLoad metric, long from, Part added) {
        long firstAnswer = readings.all(metric).stream()
                .filter(operation -> operation.isOk() && operation.doneAt() >= added.from())
                .mapToLong(Operation::doneAt)
                .min()
                .orElse(parts.whole().until());
        // Whether an outage is that of a later step is left open, so any of them may be the last.
        Stream<Long> ofRanges =
                readings.ofRanges(metric, new Part(from, parts.whole().until())).stream()
                        .filter(silence -> silence.from() < added.from())
                        .map(silence -> readings.all(metric).stream()
                                        .anyMatch(one ->
                                                one.isOk() && one.doneAt() >= silence.until())
                                ? silence.until()
                                : parts.whole().until());
        if (ofRanges.noneMatch(until -> until == added.until())) {
            expect(what + " until", firstAnswer, added.until());
        }
    }

    /** The phase is of all loads; a bound leaves out the ramp of its own alone. */
    private void warmUp(ThresholdResult told, String what, boolean isCut) {
        long rampEnd = loads.stream()
                .filter(load -> told.threshold().metric() instanceof Metric.OfLoad of
                        && of.load().equals(load.name()))
                .map(LoadSpec::arrivals)
                .filter(arrivals ->
                        arrivals.rampNanos() > 0 && arrivals.fromNanos() < told.untilNanos())
                .mapToLong(arrivals -> arrivals.fromNanos() + arrivals.rampNanos())
                .findFirst()
                .orElse(0);
        long own = isWarmupWritten
                ? 0
                : Math.min(-Math.floorDiv(-rampEnd, SECOND) * SECOND, told.untilNanos());
        boolean isShared = isWarmupWritten
                || loads.size() == 1 && (rampEnd > 0 || loads.get(0).arrivals().rampNanos() == 0);
        long least = Math.max(own, isShared ? parts.warmup() : 0);
        expect(what + " has some of the warm-up", told.fromNanos() < least, false);
        expect(
                what + " begins late",
                !isCut && told.fromNanos() > Math.max(own, parts.warmup()),
                false);
    }

    // ---- comparing

    private void expect(String what, Object read, Object told) {
        if (!read.toString().equals(told.toString())) {
            disagreements.add(what + ": " + told + " in the summary, " + read + " in the files");
        }
    }

    private void near(String what, OptionalDouble read, OptionalDouble told) {
        if (read.isPresent() && told.isPresent()) {
            expectNear(what, read.getAsDouble(), told.getAsDouble());
        } else {
            expect(what, read, told);
        }
    }

    private void expectNear(String what, double read, double told) {
        if (Math.abs(read - told) > read * 2 * PRECISION) {
            expect(what, read, told);
        }
    }
}
