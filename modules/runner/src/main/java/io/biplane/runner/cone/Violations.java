package io.biplane.runner.cone;

import io.biplane.runner.LoadChecks;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.cone.CauseLog.Change;
import io.biplane.runner.cone.CauseLog.Ended;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.scenario.expect.Check;
import io.biplane.scenario.expect.LoadMetric;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.model.Scenario;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.verdict.Finding;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what led to a violation: for an invariant what was being done when it broke, for a check of
 * a history the operations that show it, for a bound the slowest operation.
 */
public final class Violations {
    /** Changes of the ranges that a broken invariant names. Our choice. */
    private static final int CHANGES_MAX = 6;

    /** Operations that are shown where a check names none. Our choice: two pairs that race. */
    private static final int LAST_OPERATIONS_MAX = 4;

    private static final Pattern RANGE = Pattern.compile("\\br([0-9]+)\\b");

    /** In the path of a replica's actor, and of those below it. */
    private static final Pattern REPLICA = Pattern.compile("/range-([0-9]+)");

    private final CauseLog log;

    /** Violations of a run that is over. */
    public Violations(CauseLog log) {
        this.log = log;
    }

    /** Of an invariant, or another exception that ended the run. */
    public Cone of(RunCrashed crash) {
        String host = crash.host();
        String message = crash.getMessage();
        // Raft knows no ranges: its r2 is a replica, and the range is that of the actor.
        boolean isOfRaft = isOfRaft(crash);
        Set<String> ranges = isOfRaft ? new TreeSet<>() : ranges(message);
        Matcher named = isOfRaft ? REPLICA.matcher(log.lastActor()) : RANGE.matcher(message);
        while (named.find()) {
            ranges.add(SimClusters.beside(host, "r" + named.group(1)));
        }
        List<Integer> causes = new ArrayList<>(latest(new Questions(log).changesOf(ranges)));
        causes.add(log.last());
        long at = crash.virtualNanos() - log.zeroNanos();
        return new Cone(log, new Ends(message, message, at, List.of(), causes, ranges, host));
    }

    private static boolean isOfRaft(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(each -> each.getClass().getSimpleName().equals("RaftInvariantViolation"));
    }

    /** The ranges that a text names, by their ids or as people call them. */
    private Set<String> ranges(String text) {
        List<String> words = List.of(text.split("[^A-Za-z0-9./_-]+"));
        return log.rangeNames().entrySet().stream()
                .filter(range -> words.contains(range.getValue())
                        || words.contains(range.getKey().replaceFirst(".*\\.", "")))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<Integer> latest(List<Change> changes) {
        return changes.subList(Math.max(0, changes.size() - CHANGES_MAX), changes.size()).stream()
                .map(Change::cause)
                .toList();
    }

    /**
     * Of what a run was judged by; of several the worst, which is the one that a swarm names and
     * shrinking keeps. Empty when nothing is broken, or when it consists in something that did not
     * happen.
     */
    public Optional<Cone> of(Scenario scenario, VariantResult result) {
        Stream<Optional<Ends>> checks = result.findings().checks().stream()
                .filter(check -> check.outcome() == Outcome.BROKEN)
                .sorted(Comparator.comparing(FailureClass::of))
                .map(check -> ends(scenario, result, check));
        Stream<Optional<Ends>> bounds = result.findings().thresholds().stream()
                .filter(bound -> bound.outcome() == Outcome.BROKEN && !isAbsence(bound))
                .sorted(Comparator.comparing(FailureClass::of))
                .map(this::ends);
        return Stream.concat(checks, bounds)
                .flatMap(Optional::stream)
                .findFirst()
                .map(ends -> new Cone(log, ends));
    }

    // ------------------------------------------------------------------ checks

    private Optional<Ends> ends(Scenario scenario, VariantResult result, CheckResult check) {
        String words = check.name() + ": " + check.detail();
        Optional<Check> asked = scenario.expectations().always().stream()
                .filter(each -> each.label().equals(check.name()) && each.load().isPresent())
                .findFirst();
        List<Ended> witnesses = asked.map(each -> LoadChecks.find(
                        each,
                        scenario.load(each.load().orElseThrow()).orElseThrow(),
                        result.details().history()))
                .map(finding -> witnesses(finding, result.details().history()))
                .map(named -> named.isEmpty() ? lastOf(asked.get(), check) : named)
                .orElse(List.of());
        return witnesses.isEmpty()
                ? ofLease(words)
                : Optional.of(ends(words, witnesses, check.atNanos().orElse(0)));
    }

    /**
     * A final read is no operation of a client. Where it alone shows that a check of ours is
     * broken, the reads of the load have not: what the load did last is nearest to the cause.
     */
    private List<Ended> lastOf(Check asked, CheckResult broken) {
        if (asked.ownClass().isPresent() || !asked.hasToHold()) {
            return List.of();
        }
        List<Ended> sent = log.operations().stream()
                .filter(each -> each.wasSent() && asked.load().equals(Optional.of(each.load())))
                .filter(each -> each.fromNanos() <= broken.atNanos().orElse(0))
                .toList();
        return sent.subList(Math.max(0, sent.size() - LAST_OPERATIONS_MAX), sent.size());
    }

    /**
     * Of an invariant that does not end the run: it says who has a range's lease and which. That
     * lease's begin is the end of the picture.
     */
    private Optional<Ends> ofLease(String words) {
        Set<String> ranges = ranges(words);
        List<Change> changes = new Questions(log).changesOf(ranges);
        int end = 0;
        for (int i = 0; i < changes.size(); i++) {
            Change change = changes.get(i);
            boolean isNamed = change.change().fields().stream()
                    .anyMatch(field -> field.name().equals("seq")
                            && words.contains(change.host() + " may serve")
                            && words.contains(" under lease " + field.value() + " "));
            end = isNamed ? i + 1 : end;
        }
        if (end == 0) {
            return Optional.empty();
        }
        return Optional.of(new Ends(
                words,
                words,
                changes.get(end - 1).atNanos(),
                List.of(),
                latest(changes.subList(0, end)),
                ranges));
    }

    /** The operations of the events that show it; else those that ended when it broke. */
    private List<Ended> witnesses(Finding finding, List<HistoryEvent> history) {
        Set<Integer> lines = new TreeSet<>();
        for (HistoryEvent event : finding.witnesses()) {
            lines.add(invoked(history, event));
        }
        return log.operations().stream()
                .filter(each -> lines.contains(each.operation().line())
                        || finding.witnesses().isEmpty()
                                && finding.atNanos().isPresent()
                                && finding.atNanos().getAsLong() == each.untilNanos())
                .toList();
    }

    /** The line in which an event's operation was invoked. */
    private static int invoked(List<HistoryEvent> history, HistoryEvent event) {
        int at = history.indexOf(event);
        while (at >= 0
                && !(history.get(at).process() == event.process()
                        && history.get(at).type() == HistoryEvent.Type.INVOKE)) {
            at--;
        }
        return at + 1;
    }

    /**
     * @param seenAtNanos later than the operations if a final read has shown it: what came between
     *     may be the cause
     */
    private static Ends ends(String words, List<Ended> operations, long seenAtNanos) {
        long until =
                operations.stream().mapToLong(Ended::untilNanos).reduce(seenAtNanos, Math::max);
        return new Ends(words, words, until, operations, List.of(), new TreeSet<>());
    }

    // ------------------------------------------------------------------ bounds

    /** Too little throughput shows in operations that wait. */
    private static boolean isAbsence(ThresholdResult bound) {
        return FailureClass.isTooLittle(bound)
                && !(bound.threshold().metric() instanceof Metric.OfLoad ofLoad
                        && ofLoad.metric() == LoadMetric.THROUGHPUT
                        && bound.value().stream()
                                .allMatch(value ->
                                        value <= bound.threshold().bound().limit()));
    }

    private Optional<Ends> ends(ThresholdResult bound) {
        String words = bound.threshold().text() + ": " + bound.measured();
        if (bound.threshold().metric() instanceof Metric.OfLoad metric) {
            return worst(metric, bound).map(worst -> ends(words, List.of(worst), 0));
        }
        if (!(bound.threshold().metric() instanceof Metric.OfEvents events)) {
            // No one event has made a step long.
            return Optional.empty();
        }
        return log.changes().stream()
                .filter(change -> change.change().kind().equals(events.stateChange())
                        && change.atNanos() >= bound.fromNanos()
                        && change.atNanos() < bound.untilNanos())
                .reduce((earlier, later) -> later)
                .map(last -> new Ends(
                        words,
                        words,
                        last.atNanos(),
                        List.of(),
                        List.of(last.cause()),
                        new TreeSet<>(last.range().stream().toList())));
    }

    /**
     * The operation that was due when it was worst; of an outage the one that waited longest in it.
     */
    private Optional<Ended> worst(Metric.OfLoad metric, ThresholdResult bound) {
        long at = bound.atNanos().orElse(bound.fromNanos());
        List<Ended> all = log.operations().stream()
                .filter(each -> each.operation().sample().load().equals(metric.load()))
                .filter(each -> metric.operation()
                        .map(each.operation().sample().operation()::equals)
                        .orElse(true))
                .toList();
        if (metric.metric() == LoadMetric.UNAVAILABLE) {
            // It may have been due before the window: the clients of a closed load send no other.
            long until = at + (long) bound.value().orElse(0);
            ToLongFunction<Ended> waited =
                    each -> Math.min(each.untilNanos(), until) - Math.max(each.fromNanos(), at);
            return all.stream()
                    .filter(each -> waited.applyAsLong(each) > 0)
                    .max(Comparator.comparingLong(waited));
        }
        List<Ended> due = all.stream()
                .filter(each -> each.fromNanos() >= at && each.fromNanos() < bound.untilNanos())
                .toList();
        Comparator<Ended> slower =
                Comparator.comparingLong(each -> each.operation().sample().responseNanos());
        // The clients of a closed load all begin at one instant.
        return due.stream()
                .filter(each -> each.fromNanos() == at)
                .max(slower)
                .or(() -> due.stream().max(slower));
    }
}
