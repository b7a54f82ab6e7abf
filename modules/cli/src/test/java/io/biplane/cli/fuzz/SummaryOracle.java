package io.biplane.cli.fuzz;

import io.biplane.cli.fuzz.Account.Operation;
import io.biplane.scenario.expect.Bound;
import io.biplane.scenario.expect.LoadMetric;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.expect.Scope;
import io.biplane.scenario.language.grammar.VerbKeys;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.types.Measures;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.VerbFacts.Course;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Lane;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.result.Phase;
import io.biplane.testbed.runner.api.Measure;
import io.biplane.testbed.runner.api.ThresholdResult;
import io.biplane.testbed.runner.api.VariantResult;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A second reading of a run: counts, latencies and verdicts of its summary, worked out anew from
 * its files by the words of docs/scenario-reference.md, without any code of the measures. Slow and
 * plain on purpose.
 */
final class SummaryOracle {
    /** Means and ratios are rounded. */
    private static final double PRECISION = 1e-5;

    private static final List<String> PROCESS_ENDS =
            List.of("fault.host.kill", "fault.host.power_off", "fault.host.exit");

    private static final Pattern LIMIT = Pattern.compile("within ([0-9.]+)([a-z]+) of");

    private static final long SECOND = 1_000_000_000L;

    private static final SourcePosition NOWHERE = new SourcePosition("summary", 1, 1, "");

    private final VariantResult result;
    private final Account account;
    private final List<LoadSpec> loads;
    private final boolean isWarmupWritten;
    private final long endNanos;
    private final List<String> disagreements = new ArrayList<>();

    private SummaryOracle(VariantResult result, Account account, Scenario scenario) {
        this.loads = scenario.loads();
        this.isWarmupWritten = scenario.times().warmupNanos().isPresent();
        this.result = result;
        this.account = account;
        this.endNanos = result.trace().endedAtNanos();
    }

    /** Where the summary says something else than the files; empty when they agree. */
    static List<String> disagreements(VariantResult result, Account account, Scenario scenario) {
        SummaryOracle oracle = new SummaryOracle(result, account, scenario);
        oracle.totals("in all", result.traffic().operations(), 0, Long.MAX_VALUE);
        for (Phase phase : result.traffic().phases()) {
            oracle.totals(phase.name(), phase.operations(), phase.fromNanos(), phase.untilNanos());
        }
        result.course().lanes().stream()
                .filter(lane -> lane.kind() == Lane.Kind.LEASE)
                .forEach(lane -> lane.segments().forEach(part -> oracle.lease(lane, part)));
        result.findings().measures().forEach(oracle::measure);
        result.findings().thresholds().forEach(oracle::threshold);
        return oracle.disagreements;
    }

    // ---- counts and latencies

    private void totals(String where, List<OperationTotal> totals, long from, long until) {
        long told =
                totals.stream().mapToLong(total -> total.ok() + total.errors()).sum();
        expect(where + ": operations", counting(from, until, operation -> true).size(), told);
        for (OperationTotal total : totals) {
            String what = where + ": " + total.load() + " " + total.operation();
            List<Operation> own = counting(from, until, operation -> isOf(total, operation));
            List<Operation> ok = own.stream().filter(Operation::isOk).toList();
            expect(what + " ok", ok.size(), total.ok());
            expect(what + " failed", count(own, "fail"), total.failed());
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

    private static long count(List<Operation> operations, String ending) {
        return operations.stream().filter(o -> o.ending().equals(ending)).count();
    }

    private static long unknown(List<Operation> operations) {
        return count(operations, "info") + count(operations, "unanswered");
    }

    private static List<Long> response(List<Operation> operations) {
        return sorted(
                operations.stream().filter(Operation::isTimed).toList(),
                operation -> operation.doneAt() - operation.dueAt());
    }

    private static List<Long> service(List<Operation> operations) {
        return sorted(
                operations.stream()
                        .filter(operation -> operation.isTimed() && operation.sentAt() >= 0)
                        .toList(),
                operation -> operation.doneAt() - operation.sentAt());
    }

    /** What {@code before} leaves out. */
    private long warmup() {
        return result.traffic().phases().stream()
                .filter(phase -> phase.name().equals("warm-up"))
                .mapToLong(Phase::untilNanos)
                .findFirst()
                .orElse(0);
    }

    private static List<Long> sorted(List<Operation> operations, ToLongFunction<Operation> time) {
        return operations.stream().map(time::applyAsLong).sorted().toList();
    }

    private static long percentile(List<Long> sorted, double percent) {
        int rank = (int) Math.ceil(sorted.size() * percent / 100);
        return sorted.isEmpty() ? 0 : sorted.get(Math.max(rank, 1) - 1);
    }

    /**
     * Operations of loads that belong to a part of the run; the reads of the final state are none.
     */
    private List<Operation> counting(long from, long until, Predicate<Operation> which) {
        return account.operations().stream()
                .filter(operation -> !operation.name().equals("read-final"))
                .filter(which)
                .filter(operation -> from <= belongsTo(operation) && belongsTo(operation) < until)
                .toList();
    }

    /** Operations that were over in a part of the run, whenever they were due. */
    private List<Operation> ended(long from, long until, Predicate<Operation> which) {
        return counting(0, Long.MAX_VALUE, which).stream()
                .filter(operation -> from <= operation.doneAt() && operation.doneAt() < until)
                .toList();
    }

    /** When it was due; but what is under way when a step fires in a calm belongs to that step. */
    private long belongsTo(Operation operation) {
        Optional<FaultWindow> next = result.course().faults().stream()
                .filter(fault -> !fault.isMark() && fault.fromNanos() < endNanos)
                .filter(fault -> fault.fromNanos() > operation.dueAt())
                .min(Comparator.comparingLong(FaultWindow::fromNanos));
        boolean isCalm = result.course().faults().stream()
                .noneMatch(fault -> fault.fromNanos() <= operation.dueAt()
                        && operation.dueAt() < calmFrom(fault));
        boolean isBehindAnEnd = result.course().faults().stream()
                .filter(fault -> fault.lasting() && !fault.isMark())
                .map(fault -> operation.dueAt() - fault.endNanos(endNanos))
                .anyMatch(nanos -> 0 <= nanos && nanos < 1_000_000_000L);
        return isCalm
                        && next.isPresent()
                        && !(isBehindAnEnd
                                && next.get().fromNanos() - operation.dueAt() > 100_000_000L)
                        && next.get().fromNanos() <= operation.doneAt()
                        && next.get().fromNanos() - operation.dueAt() < 1_000_000_000L
                ? next.get().fromNanos()
                : operation.dueAt();
    }

    private long calmFrom(FaultWindow step) {
        return step.action().isFault() && !step.lasting()
                ? Math.max(step.endNanos(endNanos), step.fromNanos() + 1_000_000_000L)
                : step.endNanos(endNanos);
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
        near(told.name(), value(metric, Optional.empty(), "", 0, endNanos), told.value());
    }

    private void threshold(ThresholdResult told) {
        String what = told.threshold().text() + " (" + told.step() + ")";
        window(told, what);
        if (told.fromNanos() >= told.untilNanos()) {
            expect(what, Outcome.UNKNOWN, told.outcome());
            return;
        }
        OptionalDouble value = value(told, told.fromNanos(), told.untilNanos());
        Bound bound = told.threshold().bound();
        double limit = bound instanceof Bound.Absolute absolute
                ? absolute.limit()
                : ((Bound.TimesBefore) bound).factor();
        if (bound instanceof Bound.TimesBefore) {
            OptionalDouble before = before(told);
            if (value.orElse(0) > 0 && before.orElse(1) == 0) {
                // More than any multiple of nothing.
                boolean holds = holds(bound.comparison(), Double.POSITIVE_INFINITY, limit);
                near(what, OptionalDouble.empty(), told.value());
                expect(what, holds ? Outcome.HELD : Outcome.BROKEN, told.outcome());
                return;
            }
            value = value.isPresent() && before.isPresent() && before.getAsDouble() > 0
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
            boolean isLower = bound.comparison() == Bound.Comparison.MORE
                    || bound.comparison() == Bound.Comparison.AT_LEAST;
            expect(
                    what + " of a step without an end",
                    isLower && holds(bound.comparison(), value.getAsDouble(), limit),
                    isHeld);
            return;
        }
        boolean isClose = Math.abs(value.getAsDouble() - limit) <= limit * 3 * PRECISION;
        boolean isExact = told.threshold().metric().unit() == Metric.Unit.COUNT
                && bound instanceof Bound.Absolute;
        if (isExact || !isClose) {
            boolean holds = holds(bound.comparison(), value.getAsDouble(), limit);
            expect(
                    what + " of " + value.getAsDouble(),
                    holds ? Outcome.HELD : Outcome.BROKEN,
                    told.outcome());
        }
    }

    /** The metric before the first step, from when its load began; a count as of as long a time. */
    private OptionalDouble before(ThresholdResult told) {
        Metric metric = told.threshold().metric();
        long from = loads.stream()
                .filter(load ->
                        metric instanceof Metric.OfLoad own && own.load().equals(load.name()))
                .mapToLong(load -> load.arrivals().fromNanos())
                .reduce(warmup(), Math::max);
        if (from >= firstStep()) {
            return OptionalDouble.empty();
        }
        double times = metric.unit() == Metric.Unit.COUNT
                ? (double) (told.untilNanos() - told.fromNanos()) / (firstStep() - from)
                : 1;
        return value(told, from, firstStep()).stream()
                .map(value -> value * times)
                .findFirst();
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

    private long firstStep() {
        return result.course().faults().stream()
                .mapToLong(FaultWindow::fromNanos)
                .min()
                .orElse(endNanos);
    }

    /** The part of the run a scope means, by the table of scopes. */
    private void window(ThresholdResult told, String what) {
        Scope.Window scope = told.threshold().scope().window();
        List<FaultWindow> steps = steps(scope);
        // Of several firings the first bounds 'before', and the one that ends last 'after'.
        if (scope instanceof Scope.Before) {
            steps = steps.stream().min(Comparator.comparingLong(FaultWindow::fromNanos)).stream()
                    .toList();
        } else if (scope instanceof Scope.After) {
            steps = steps.stream().max(Comparator.comparingLong(this::over)).stream()
                    .toList();
        }
        // The first step cuts the phase short: it says when the warm-up was over at the earliest.
        boolean isWarmupCut = scope instanceof Scope.Before && warmup() == firstStep();
        if (told.untilNanos() == 0) {
            boolean isRoom = !isWarmupCut
                    && steps.stream()
                            .map(step -> window(told, Optional.of(step)))
                            .anyMatch(window -> window[0] < window[1]);
            expect(what + " has time to measure", isRoom, false);
            return;
        }
        Optional<FaultWindow> step =
                steps.stream().filter(fault -> fault.step().equals(told.step())).findFirst();
        long[] window = window(told, step);
        if (scope instanceof Scope.Before) {
            warmUp(told, what, isWarmupCut);
        } else {
            expect(what + " from", window[0], told.fromNanos());
        }
        expect(what + " until", window[1], told.untilNanos());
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
        long least = Math.max(own, isShared ? warmup() : 0);
        expect(what + " has some of the warm-up", told.fromNanos() < least, false);
        expect(what + " begins late", !isCut && told.fromNanos() > Math.max(own, warmup()), false);
    }

    /** The steps that fired of those a scope is about: by id, else by verb. */
    private List<FaultWindow> steps(Scope.Window scope) {
        String wanted = scope.reference().orElse("");
        List<FaultWindow> called = result.course().faults().stream()
                .filter(fault -> fault.step().replaceFirst("#.*", "").equals(wanted)
                        || fault.step().equals(wanted))
                .toList();
        // An id is one also when its step never fired.
        boolean isId = result.findings().steps().stream()
                .anyMatch(step -> step.step().equals(wanted) || step.group().equals(wanted));
        return called.isEmpty() && !isId
                ? result.course().faults().stream()
                        .filter(fault -> fault.action().verb().equals(wanted))
                        .toList()
                : called;
    }

    private long[] window(ThresholdResult told, Optional<FaultWindow> step) {
        Scope.Window scope = told.threshold().scope().window();
        List<FaultWindow> all = result.course().faults();
        long over = step.map(this::over)
                .orElse(all.stream().mapToLong(this::over).max().orElse(0));
        if (scope instanceof Scope.During) {
            return new long[] {step.orElseThrow().fromNanos(), over};
        }
        if (scope instanceof Scope.Within) {
            long next = all.stream()
                    .mapToLong(FaultWindow::fromNanos)
                    .filter(from -> from > over)
                    .min()
                    .orElse(endNanos);
            return new long[] {over + limit(told.threshold().text()), next};
        }
        if (scope instanceof Scope.Before) {
            return new long[] {warmup(), step.map(FaultWindow::fromNanos).orElse(firstStep())};
        }
        return new long[] {scope instanceof Scope.After ? over : 0, endNanos};
    }

    private long over(FaultWindow step) {
        return takesTime(step) && step.untilNanos().isEmpty() ? endNanos : step.endNanos(endNanos);
    }

    /** A statement does, until it is answered. */
    private static boolean takesTime(FaultWindow step) {
        return step.lasting()
                || VerbKeys.VERBS.stream()
                        .anyMatch(verb -> verb.word().equals(step.action().verb())
                                && verb.facts().course() == Course.STATEMENT);
    }

    /** The time that {@code within} gives, as it is written. */
    private static long limit(String expectation) {
        Matcher written = LIMIT.matcher(expectation);
        if (!written.find()) {
            throw new IllegalArgumentException("no time in: " + expectation);
        }
        double nanos = switch (written.group(2)) {
            case "us" -> 1e3;
            case "ms" -> 1e6;
            case "s" -> 1e9;
            default -> throw new IllegalArgumentException("a unit not drawn: " + expectation);
        };
        return Math.round(Double.parseDouble(written.group(1)) * nanos);
    }

    private OptionalDouble value(ThresholdResult told, long from, long until) {
        return value(
                told.threshold().metric(),
                told.threshold().scope().virtualCluster(),
                told.step(),
                from,
                until);
    }

    /** A metric in a part of the run; empty when there is nothing to measure. */
    private OptionalDouble value(
            Metric metric, Optional<String> plane, String step, long from, long until) {
        if (metric instanceof Metric.OfEvents events) {
            // The event that ends a drain is still of that drain.
            long late = events.stateChange().equals("drain.done") ? 1 : 0;
            return OptionalDouble.of(account.changes().stream()
                    .filter(change -> change.kind().equals(events.stateChange())
                            && from + late <= change.at()
                            && change.at() < until + late)
                    .count());
        }
        if (metric instanceof Metric.StepDuration) {
            return result.course().faults().stream()
                    .filter(fault -> fault.step().equals(step))
                    .filter(fault -> takesTime(fault) || fault.untilNanos().isPresent())
                    .mapToDouble(fault -> fault.untilNanos().orElse(endNanos) - fault.fromNanos())
                    .findFirst();
        }
        Metric.OfLoad ofLoad = (Metric.OfLoad) metric;
        Predicate<Operation> isMeant = operation -> operation.load().equals(ofLoad.load())
                && plane.map(name -> isOn(name, operation)).orElse(true)
                && ofLoad.operation().map(operation.name()::equals).orElse(true);
        if (ofLoad.metric() == LoadMetric.THROUGHPUT) {
            return throughput(ofLoad, isMeant, from, until);
        }
        List<Operation> own = counting(from, until, isMeant);
        return own.isEmpty() && ofLoad.metric() != LoadMetric.OPERATIONS
                ? OptionalDouble.empty()
                : value(ofLoad, own, from, until);
    }

    /** As the reference says: of the part in which the load runs, if that is a second or more. */
    private OptionalDouble throughput(
            Metric.OfLoad metric, Predicate<Operation> isMeant, long from, long until) {
        LoadSpec load = loads.stream()
                .filter(one -> one.name().equals(metric.load()))
                .findFirst()
                .orElseThrow();
        long begins = Math.max(from, load.arrivals().fromNanos());
        long ends = Math.min(until, load.arrivals().untilNanos());
        return ends - begins >= 1_000_000_000L
                ? value(metric, ended(begins, ends, isMeant), begins, ends)
                : value(metric, ended(from, until, isMeant), from, until);
    }

    /**
     * Where nothing is virtualized, all go to system, and belong to the virtual cluster that the
     * file gives their load.
     */
    private boolean isOn(String virtualCluster, Operation operation) {
        return result.traffic().operations().stream()
                .anyMatch(total -> total.load().equals(operation.load())
                        && total.virtualCluster().equals(virtualCluster));
    }

    private OptionalDouble value(Metric.OfLoad metric, List<Operation> own, long from, long until) {
        List<Operation> ok = own.stream().filter(Operation::isOk).toList();
        List<Long> response = response(own);
        return switch (metric.metric()) {
            case ERRORS -> OptionalDouble.of(own.size() - ok.size());
            case REFUSED -> OptionalDouble.of(count(own, "fail"));
            case UNKNOWN -> OptionalDouble.of(unknown(own));
            case OPERATIONS -> OptionalDouble.of(ok.size());
            case THROUGHPUT -> OptionalDouble.of(ok.size() / ((until - from) / 1e9));
            case AVAILABILITY -> OptionalDouble.of(100.0 * ok.size() / own.size());
            case UNAVAILABLE -> OptionalDouble.of(silence(metric, from, until));
            case MEAN -> response.stream().mapToLong(nanos -> nanos).average();
            case P50 -> latency(response, 50);
            case P90 -> latency(response, 90);
            case P95 -> latency(response, 95);
            case P99 -> latency(response, 99);
            case P999 -> latency(response, 99.9);
            case MAX -> latency(response, 100);
            case SERVICE_P99 -> latency(service(own), 99);
        };
    }

    private static OptionalDouble latency(List<Long> sorted, double percent) {
        return sorted.isEmpty()
                ? OptionalDouble.empty()
                : OptionalDouble.of(percentile(sorted, percent));
    }

    /**
     * Longest stretch of the window in which such operations waited or failed, and none ended ok.
     */
    private long silence(Metric.OfLoad metric, long from, long until) {
        List<Operation> all = account.operations().stream()
                .filter(operation -> operation.load().equals(metric.load()))
                .filter(operation -> !operation.name().equals("read-final"))
                .toList();
        List<Operation> load = all.stream()
                .filter(operation ->
                        metric.operation().map(operation.name()::equals).orElse(true))
                .toList();
        long last = all.stream().mapToLong(Operation::doneAt).max().orElse(0);
        long end = Math.min(until, last);
        List<Long> moments = new ArrayList<>(load.stream()
                .filter(Operation::isOk)
                .map(Operation::doneAt)
                .filter(at -> from <= at && at < end)
                .sorted()
                .toList());
        moments.add(0, from);
        moments.add(end);
        long longest = 0;
        for (int i = 1; i < moments.size(); i++) {
            long answer = moments.get(i - 1);
            long next = moments.get(i);
            List<Operation> waiting = load.stream()
                    .filter(operation -> operation.doneAt() >= next && operation.dueAt() < next)
                    .toList();
            List<Operation> failures = load.stream()
                    .filter(operation -> answer < operation.doneAt() && operation.doneAt() < next)
                    .toList();
            long lastFailure =
                    failures.stream().mapToLong(Operation::doneAt).max().orElse(next);
            long waitingSince = firstDue(waiting, answer).orElse(next);
            long failingSince = firstDue(failures, answer).orElse(next);
            boolean isOne = !failures.isEmpty() && waitingSince <= lastFailure;
            longest = Math.max(
                    longest,
                    isOne
                            ? next - Math.min(waitingSince, failingSince)
                            : Math.max(next - waitingSince, lastFailure - failingSince));
        }
        return longest;
    }

    private static OptionalLong firstDue(List<Operation> operations, long from) {
        return operations.stream()
                .mapToLong(operation -> Math.max(from, operation.dueAt()))
                .min();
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
