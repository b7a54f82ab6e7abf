package io.biplane.cli.fuzz;

import io.biplane.cli.fuzz.Account.Operation;
import io.biplane.cli.fuzz.Parts.Part;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.scenario.expect.LoadMetric;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.model.Arrivals;
import io.biplane.scenario.model.LoadSpec;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The metrics of docs/reference/scenario-reference.md in a part of a run, worked out from its
 * files.
 */
record Readings(Account account, Parts parts) {
    /** Whether a metric has a second reading. A history shows neither retries nor quorums. */
    static boolean canRead(Metric metric) {
        return switch (metric) {
            case Metric.OfLoad ofLoad ->
                ofLoad.metric() != LoadMetric.RETRIES
                        && ofLoad.metric() != LoadMetric.TIME_TO_RECOVER;
            case Metric.OfEvents _, Metric.StepDuration _ -> true;
            case Metric.OfStream _,
                    Metric.OfFeeds _,
                    Metric.RangesWithoutQuorum _,
                    Metric.RangesLost _,
                    Metric.UnderreplicatedTime _ -> false;
        };
    }

    /** The metric of a bound; empty when there is nothing to measure. */
    OptionalDouble value(ThresholdResult told, Part part) {
        if (told.threshold().metric() instanceof Metric.OfLoad metric
                && !told.threshold().scope().virtualCluster().stream()
                        .allMatch(place -> runsIn(load(metric), place))) {
            return metric.metric() == LoadMetric.OPERATIONS
                            || metric.metric() == LoadMetric.THROUGHPUT
                    ? OptionalDouble.of(0)
                    : OptionalDouble.empty();
        }
        return value(told.threshold().metric(), told.step(), part);
    }

    /**
     * Where nothing is virtualized a load runs in system, beside the one that it is written for.
     */
    private boolean runsIn(LoadSpec load, String place) {
        return load.virtualCluster().equals(place)
                || place.equals("system") && !parts.scenario().clusters().get(0).virtualized();
    }

    /** A metric in a part of the run; empty when there is nothing to measure. */
    OptionalDouble value(Metric metric, String step, Part part) {
        if (metric instanceof Metric.OfEvents events) {
            // The event that ends a drain is still of that drain.
            long late = events.stateChange().equals("drain.done") ? 1 : 0;
            return OptionalDouble.of(account.changes().stream()
                    .filter(change -> change.kind().equals(events.stateChange())
                            && part.has(change.at() - late))
                    .count());
        }
        if (metric instanceof Metric.StepDuration) {
            return parts.result().course().faults().stream()
                    .filter(fault -> fault.step().equals(step))
                    .filter(fault ->
                            Parts.takesTime(fault) || fault.untilNanos().isPresent())
                    .mapToDouble(fault ->
                            fault.untilNanos().orElse(parts.endNanos()) - fault.fromNanos())
                    .findFirst();
        }
        Metric.OfLoad ofLoad = (Metric.OfLoad) metric;
        if (ofLoad.metric() == LoadMetric.THROUGHPUT) {
            Part spread = spread(metric, part);
            return value(
                    ofLoad,
                    all(ofLoad).stream().filter(one -> spread.has(one.doneAt())).toList(),
                    spread);
        }
        List<Operation> own = counting(ofLoad, part);
        boolean isKnown = !own.isEmpty()
                || ofLoad.metric() == LoadMetric.OPERATIONS
                || ofLoad.metric() == LoadMetric.UNAVAILABLE && longestSilence(ofLoad, part) > 0;
        return isKnown ? value(ofLoad, own, part) : OptionalDouble.empty();
    }

    /** What a rate is taken over: the part in which its load runs, if that is a second or more. */
    Part spread(Metric metric, Part part) {
        Part loaded = loaded(metric, part);
        return loaded.nanos() >= Parts.SECOND ? loaded : part;
    }

    Part loaded(Metric metric, Part part) {
        return metric instanceof Metric.OfLoad ofLoad ? Parts.loaded(load(ofLoad), part) : part;
    }

    LoadSpec load(Metric.OfLoad metric) {
        return parts.scenario().load(metric.load()).orElseThrow();
    }

    private boolean isClosed(Metric.OfLoad metric) {
        return load(metric).arrivals().model() == Arrivals.Model.CLOSED;
    }

    /** Operations of loads; the reads of the final state are none. */
    Stream<Operation> all() {
        return account.operations().stream()
                .filter(operation -> !operation.name().equals("read-final"));
    }

    List<Operation> all(Metric.OfLoad metric) {
        return all().filter(operation -> operation.load().equals(metric.load())
                        && metric.operation().map(operation.name()::equals).orElse(true))
                .toList();
    }

    /**
     * The operations that belong to a part. Of a closed load also what is under way when it begins,
     * from there on: for a time all that, for a count what waits on and does not end ok.
     */
    List<Operation> counting(Metric.OfLoad metric, Part part) {
        List<Operation> counting = new ArrayList<>();
        for (Operation one : all(metric)) {
            long rest = one.doneAt() - part.from();
            boolean goesOn = metric.unit() == Metric.Unit.DURATION
                    ? rest > 0
                    : rest > Parts.SECOND && !one.isOk();
            if (part.has(parts.belongsTo(one, this::all))) {
                counting.add(one);
            } else if (isClosed(metric)
                    && goesOn
                    && parts.belongsTo(one, this::all) < part.from()) {
                counting.add(one.from(part.from()));
            }
        }
        return counting;
    }

    static long count(List<Operation> operations, String ending) {
        return operations.stream().filter(o -> o.ending().equals(ending)).count();
    }

    static long unknown(List<Operation> operations) {
        return count(operations, "info") + count(operations, "unanswered") - unsent(operations);
    }

    /** Those that timed out before they were sent. */
    static long unsent(List<Operation> operations) {
        return count(operations.stream().filter(one -> one.sentAt() < 0).toList(), "unanswered");
    }

    static List<Long> response(List<Operation> operations) {
        return sorted(
                operations.stream().filter(Operation::isTimed).toList(),
                operation -> operation.doneAt() - operation.dueAt());
    }

    static List<Long> service(List<Operation> operations) {
        return sorted(
                operations.stream()
                        .filter(operation -> operation.isTimed() && operation.sentAt() >= 0)
                        .toList(),
                operation -> operation.doneAt() - operation.sentAt());
    }

    private static List<Long> sorted(List<Operation> operations, ToLongFunction<Operation> time) {
        return operations.stream().map(time::applyAsLong).sorted().toList();
    }

    static long percentile(List<Long> sorted, double percent) {
        int rank = (int) Math.ceil(sorted.size() * percent / 100);
        return sorted.isEmpty() ? 0 : sorted.get(Math.max(rank, 1) - 1);
    }

    private OptionalDouble value(Metric.OfLoad metric, List<Operation> own, Part part) {
        List<Operation> ok = own.stream().filter(Operation::isOk).toList();
        List<Long> response = response(own);
        return switch (metric.metric()) {
            case ERRORS -> OptionalDouble.of(own.size() - ok.size());
            case REFUSED -> OptionalDouble.of(count(own, "fail"));
            case UNKNOWN -> OptionalDouble.of(unknown(own));
            case OPERATIONS -> OptionalDouble.of(ok.size());
            case THROUGHPUT -> OptionalDouble.of(ok.size() / (part.nanos() / 1e9));
            case AVAILABILITY -> OptionalDouble.of(100.0 * inTime(metric, ok) / own.size());
            case UNAVAILABLE -> OptionalDouble.of(longestSilence(metric, part));
            case MEAN -> response.stream().mapToLong(nanos -> nanos).average();
            case P50 -> latency(response, 50);
            case P90 -> latency(response, 90);
            case P95 -> latency(response, 95);
            case P99 -> latency(response, 99);
            case P999 -> latency(response, 99.9);
            case MAX -> latency(response, 100);
            case SERVICE_P99 -> latency(service(own), 99);
            case RETRIES, TIME_TO_RECOVER ->
                throw new IllegalArgumentException("no second reading of " + metric.text());
        };
    }

    /** Operations that are slower than their load's slo count as failed. */
    private long inTime(Metric.OfLoad metric, List<Operation> ok) {
        long slo = load(metric).sloNanos().orElse(Long.MAX_VALUE);
        return ok.stream().filter(one -> one.doneAt() - one.dueAt() <= slo).count();
    }

    private static OptionalDouble latency(List<Long> sorted, double percent) {
        return sorted.isEmpty()
                ? OptionalDouble.empty()
                : OptionalDouble.of(percentile(sorted, percent));
    }

    /** An outage of a closed load is one of each kind of its operations. */
    private long longestSilence(Metric.OfLoad metric, Part part) {
        Stream<Part> shared = isClosed(metric) && !all(metric).isEmpty()
                ? silences(ofAllKinds(metric), part).stream()
                        .filter(one -> one.nanos() >= Parts.SECOND)
                : Stream.empty();
        return Stream.of(silences(metric, part).stream(), shared, ofRanges(metric, part).stream())
                .flatMap(silences -> silences)
                .mapToLong(Part::nanos)
                .reduce(0, Math::max);
    }

    /** The silences of single ranges that count for a metric. */
    List<Part> ofRanges(Metric.OfLoad metric, Part part) {
        List<Part> silences = new ArrayList<>();
        for (String range :
                all(metric).stream().flatMap(Operation::rangeNames).distinct().toList()) {
            silences.addAll(silences(metric, range, part));
        }
        if (isClosed(metric) && metric.operation().isPresent() && !all(metric).isEmpty()) {
            ofRanges(ofAllKinds(metric), part).stream()
                    .filter(one -> one.nanos() >= Parts.SECOND)
                    .forEach(silences::add);
        }
        return silences;
    }

    /** The silences of one range, among the operations that waited or succeeded on it. */
    List<Part> silences(Metric.OfLoad metric, String range, Part part) {
        List<Operation> own = all(metric).stream()
                .filter(one -> one.rangeNames().anyMatch(range::equals))
                .map(one -> one.on(range))
                .toList();
        return silences(metric, own, part);
    }

    static Metric.OfLoad ofAllKinds(Metric.OfLoad metric) {
        return new Metric.OfLoad(metric.load(), Optional.empty(), metric.metric());
    }

    /** The stretches of a part in which such operations waited or failed, and none ended ok. */
    List<Part> silences(Metric.OfLoad metric, Part part) {
        return silences(metric, all(metric), part);
    }

    private List<Part> silences(Metric.OfLoad metric, List<Operation> load, Part part) {
        long last = all(ofAllKinds(metric)).stream()
                .mapToLong(Operation::doneAt)
                .max()
                .orElse(0);
        Part known = new Part(part.from(), Math.min(part.until(), last));
        List<Long> moments = new ArrayList<>(load.stream()
                .filter(Operation::isOk)
                .map(Operation::doneAt)
                .filter(known::has)
                .sorted()
                .toList());
        moments.add(0, known.from());
        moments.add(known.until());
        List<Part> silences = new ArrayList<>();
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
            if (!failures.isEmpty() && waitingSince <= lastFailure) {
                silences.add(new Part(Math.min(waitingSince, failingSince), next));
            } else {
                silences.add(new Part(failingSince, lastFailure));
                silences.add(new Part(waitingSince, next));
            }
        }
        return silences.stream().filter(silence -> silence.nanos() > 0).toList();
    }

    private static OptionalLong firstDue(List<Operation> operations, long from) {
        return operations.stream()
                .mapToLong(operation -> Math.max(from, operation.dueAt()))
                .min();
    }
}
