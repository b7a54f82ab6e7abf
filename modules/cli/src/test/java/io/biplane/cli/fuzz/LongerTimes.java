package io.biplane.cli.fuzz;

import io.biplane.cli.fuzz.Account.Operation;
import io.biplane.cli.fuzz.Parts.Part;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.scenario.expect.LoadMetric;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.model.LoadSpec;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Whether the time that a bound is about may be longer than it was measured. The reference names
 * the cases; between the plain ones, and runs in which nothing at all speaks for it, either is
 * taken for right.
 */
record LongerTimes(Readings readings, ThresholdResult told) {
    /** Whether it is one of the plain cases. */
    boolean areSure() {
        if (!(told.threshold().metric() instanceof Metric.OfLoad metric)
                || metric.unit() != Metric.Unit.DURATION) {
            return false;
        }
        double nanos = readings.value(told, part()).orElse(0);
        if (nanos == 0 || told.value().isEmpty()) {
            return false;
        }
        if (metric.metric() == LoadMetric.UNAVAILABLE) {
            return endsAmidAnOutage(metric) || endsAmidAnOutageOfARange(metric);
        }
        List<Operation> own = readings.counting(metric, part());
        long unanswered = Readings.count(own, "unanswered");
        return 2 * Readings.count(own, "fail") > own.size()
                || unanswered > 0 && nanos >= readings.load(metric).timeoutNanos()
                || metric.metric() == LoadMetric.MEAN && 2 * unanswered > own.size();
    }

    /** Whether anything speaks for it. */
    boolean mayBe() {
        if (!(told.threshold().metric() instanceof Metric.OfLoad metric)) {
            return told.threshold().metric() instanceof Metric.StepDuration && isCutShort();
        }
        if (metric.metric() == LoadMetric.UNAVAILABLE) {
            long end = readings.loaded(metric, part()).until();
            return Stream.of(metric, Readings.ofAllKinds(metric))
                            .flatMap(kinds -> outages(kinds, Long.MAX_VALUE))
                            .anyMatch(outage -> outage.from() < end
                                    && (outage.until() >= end || isLast(metric, outage)))
                    || endsAmidAShortOutage(metric)
                    || endsAmidAnOutageOfARange(metric)
                    || readings.ofRanges(metric, new Part(part().from(), Long.MAX_VALUE)).stream()
                            .anyMatch(outage -> outage.nanos() >= Parts.SECOND
                                    && outage.from() < end
                                    && outage.until() > readings.parts().endNanos());
        }
        return metric.unit() == Metric.Unit.DURATION
                && !readings.counting(metric, part()).stream().allMatch(Operation::isOk);
    }

    /** Another step has ended it, or nobody knows what came of it. */
    private boolean isCutShort() {
        return readings.parts().result().findings().steps().stream()
                .anyMatch(step -> step.step().equals(told.step())
                        && (step.ending() == StepOutcome.Ending.OVERLAPPED
                                || step.ending() == StepOutcome.Ending.UNKNOWN));
    }

    /** Of all operations of a load that ends in the part, and whose clients do not think. */
    private boolean endsAmidAnOutage(Metric.OfLoad metric) {
        LoadSpec load = readings.load(metric);
        long end = Math.min(readings.parts().endNanos(), load.arrivals().untilNanos());
        Metric.OfLoad all = Readings.ofAllKinds(metric);
        return end <= part().until()
                && load.workload().thinkNanosMax() == 0
                && outages(all, end).anyMatch(outage -> isLast(all, outage));
    }

    /**
     * Nothing that was due after an error succeeded, or a wait over the run's end is the longest.
     */
    private boolean endsAmidAShortOutage(Metric.OfLoad metric) {
        long end = readings.parts().endNanos();
        return Stream.of(metric, Readings.ofAllKinds(metric))
                        .flatMap(kinds -> readings.all(kinds).stream()
                                .max(Comparator.comparingLong(Operation::dueAt))
                                .stream())
                        .anyMatch(last -> !last.isOk())
                || readings.silences(metric, new Part(part().from(), Long.MAX_VALUE)).stream()
                        .anyMatch(wait -> wait.from() < end
                                && wait.until() > end
                                && wait.nanos() > readings.value(told, part()).orElse(0));
    }

    /** It lasts into the load's last second, and nothing succeeds on that range afterwards. */
    private boolean endsAmidAnOutageOfARange(Metric.OfLoad metric) {
        long end = Math.min(
                readings.parts().endNanos(), readings.load(metric).arrivals().untilNanos());
        List<Operation> all = readings.all(Readings.ofAllKinds(metric));
        return end <= part().until()
                && all.stream()
                        .flatMap(Operation::rangeNames)
                        .distinct()
                        .anyMatch(range ->
                                readings
                                        .silences(metric, range, new Part(part().from(), end))
                                        .stream()
                                        .filter(one -> one.nanos() >= Parts.SECOND
                                                && end - one.until() < Parts.SECOND)
                                        .anyMatch(outage -> all.stream()
                                                .noneMatch(one -> one.doneAt() >= outage.until()
                                                        && one.ranges().served().contains(range))));
    }

    private boolean isLast(Metric.OfLoad metric, Part outage) {
        return readings.all(metric).stream()
                .noneMatch(one -> one.isOk() && one.doneAt() >= outage.until());
    }

    private Stream<Part> outages(Metric.OfLoad metric, long until) {
        return readings.silences(metric, new Part(part().from(), until)).stream()
                .filter(silence -> silence.nanos() >= Parts.SECOND);
    }

    private Part part() {
        return new Part(told.fromNanos(), told.untilNanos());
    }
}
