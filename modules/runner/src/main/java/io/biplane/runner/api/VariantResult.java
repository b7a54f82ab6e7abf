package io.biplane.runner.api;

import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.Variant;
import io.biplane.testbed.detail.Details;
import io.biplane.testbed.measure.ErrorTally;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.measure.Silences;
import io.biplane.testbed.result.ChangesSeen;
import io.biplane.testbed.result.ErrorTotal;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.FeedCourse;
import io.biplane.testbed.result.Lane;
import io.biplane.testbed.result.MachineUse;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.result.Phase;
import io.biplane.testbed.result.RestoreCourse;
import io.biplane.testbed.result.Series;
import io.biplane.testbed.result.StreamCourse;
import io.biplane.testbed.result.Tick;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What one variant's run gave.
 *
 * @param verdict how it ended
 * @param trace its events: how many, until when, and their digest
 * @param traffic what the clients saw
 * @param findings checks and thresholds, and what is to be said beside them
 * @param course what happened to the cluster: steps, leases, leaders, causes
 * @param details single operations, events and messages
 */
public record VariantResult(
        Variant variant,
        RunVerdict verdict,
        Trace trace,
        Traffic traffic,
        Findings findings,
        Course course,
        Details details) {
    /** The same with other details. */
    public VariantResult with(Details other) {
        return new VariantResult(variant, verdict, trace, traffic, findings, course, other);
    }

    /** The same, ended before its time by one more check, which is broken; no bound is judged. */
    public VariantResult endedBy(CheckResult broken) {
        List<CheckResult> checks = new ArrayList<>(findings.checks());
        checks.add(broken);
        return judgedBy(checks);
    }

    /**
     * The same, judged by these checks and no bound: of a run that its driver has ended before its
     * time.
     */
    public VariantResult judgedBy(List<CheckResult> checks) {
        boolean isBroken = checks.stream().anyMatch(check -> check.outcome() == Outcome.BROKEN);
        return new VariantResult(
                variant,
                isBroken ? RunVerdict.FAILED : RunVerdict.INCONCLUSIVE,
                trace,
                traffic,
                new Findings(
                        checks,
                        List.of(),
                        findings.measures(),
                        List.of(
                                "the test threw an exception, so only the safety checks were evaluated"),
                        findings.steps()),
                course,
                details);
    }

    /**
     * The events a variant's run executed.
     *
     * @param endedAtNanos the horizon, or where it was stopped
     * @param digest of the trace, 16 hex digits: the run's identity
     * @param eventCount events executed
     */
    public record Trace(long endedAtNanos, String digest, long eventCount) {}

    /**
     * What became of a load's operations when the last fault was over.
     *
     * @param isAsked whether the load has tried anything then, or waited for anything
     * @param unserved what it did not get, in words; empty if it was served
     */
    public record AfterFaults(boolean isAsked, Optional<String> unserved) {
        /** Our choice: a node's start, a lease that runs out, an election, and time to spare. */
        private static final long RECOVERY_NANOS = 15_000_000_000L;

        /** Our choice: where conflicts fail every other one, so many fail once in a million. */
        private static final int IN_VAIN_MIN = 20;

        /** The SQLSTATE of a conflict, which a healthy cluster has, too. */
        private static final String CONFLICT = "40001";

        /**
         * How long the clusters of a scenario may take to serve again when their faults are over.
         */
        public static long recoveryNanos(Scenario scenario) {
            return RECOVERY_NANOS + scenario.environment().slackNanos();
        }

        /**
         * Of a load, from the end of the last fault to that of the run.
         *
         * @param errors the latest of all loads, one by one
         */
        public static AfterFaults of(
                Scenario scenario, Samples samples, List<ErrorTotal> errors, Samples.Window calm) {
            LoadSpec load = scenario.load(samples.load()).orElseThrow();
            Samples.Window late = new Samples.Window(
                    calm.fromNanos() + recoveryNanos(scenario), calm.untilNanos());
            Samples.Window loaded = new Samples.Window(
                    calm.fromNanos(),
                    Math.min(calm.untilNanos(), load.arrivals().untilNanos()));
            OperationTotal total = samples.total("", calm);
            if (samples.endsInOutage("", loaded, load.workload().thinkNanosMax())) {
                return without(load.name() + " ends amid an outage");
            }
            if (total.ok() == 0) {
                return total.errors() == 0
                        ? new AfterFaults(false, Optional.empty())
                        : without("no operation of " + load.name() + " is acknowledged");
            }
            OperationTotal overdue = samples.total("", late);
            long unknown = overdue.errors() - overdue.refused();
            if (unknown > 0) {
                return without(load.name() + " still has no answer to " + unknown
                        + (unknown == 1 ? " operation" : " operations"));
            }
            // An application's operation may be refused for good, as when all seats are taken.
            return new AfterFaults(
                    true,
                    load.workload().isOwn()
                            ? Optional.empty()
                            : inVain(samples, calm)
                                    .or(() -> inVain(samples, late))
                                    .or(() -> lastErrors(samples, errors, loaded)));
        }

        /** Some ranges, or some clients, may be served while others never are again. */
        private static Optional<String> lastErrors(
                Samples samples, List<ErrorTotal> errors, Samples.Window loaded) {
            long fromNanos = loaded.untilNanos() - (loaded.untilNanos() - loaded.fromNanos()) / 4;
            List<ErrorTotal> last = errors.stream()
                    .filter(error -> error.load().equals(samples.load())
                            && error.lastDueAtNanos() >= fromNanos
                            && !error.text().startsWith(CONFLICT))
                    .toList();
            // One or two may be those of a session that a drain has closed.
            return last.size() < ErrorTally.LATEST_COUNT
                    ? Optional.empty()
                    : Optional.of(samples.load() + " has errors to its end: "
                            + last.get(0).text());
        }

        private static AfterFaults without(String what) {
            return new AfterFaults(true, Optional.of(what));
        }

        /** Reads that are served do not make up for writes that are all refused. */
        private static Optional<String> inVain(Samples samples, Samples.Window window) {
            return samples.operations().stream()
                    .map(operation -> samples.total(operation, window))
                    .filter(total -> total.ok() == 0 && total.errors() >= IN_VAIN_MIN)
                    .findFirst()
                    .map(total -> "no " + total.operation() + " of " + total.load()
                            + " is acknowledged after the faults");
        }
    }

    /**
     * What the clients saw of a variant, in figures.
     *
     * @param ticks one a second and operation, in order of time
     * @param operations totals, one a load and operation
     * @param virtualClusters totals over all operations, one a virtual cluster with load; load and
     *     operation are empty
     * @param phases stretches between the timeline's events, with latencies in each
     * @param outages of each load, load after load
     * @param afterFaults of each load, what was due when the last fault was over, whatever an
     *     administrator was still doing
     * @param errors what clients were told, load after load, the most frequent first
     */
    public record Traffic(
            List<Tick> ticks,
            List<OperationTotal> operations,
            List<OperationTotal> virtualClusters,
            List<Phase> phases,
            List<Silences.Silence> outages,
            List<AfterFaults> afterFaults,
            List<ErrorTotal> errors) {
        /** Of a run without clients. */
        public static final Traffic NONE = new Traffic(
                List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

        public Traffic {
            ticks = List.copyOf(ticks);
            operations = List.copyOf(operations);
            virtualClusters = List.copyOf(virtualClusters);
            phases = List.copyOf(phases);
            outages = List.copyOf(outages);
            afterFaults = List.copyOf(afterFaults);
            errors = List.copyOf(errors);
        }

        /** Those of the whole run, of the load whose bound is broken; else none. */
        public List<ErrorTotal> errorsBeside(ThresholdResult bound) {
            return bound.outcome() == Outcome.BROKEN
                            && bound.threshold().metric() instanceof Metric.OfLoad of
                    ? errors.stream()
                            .filter(error -> error.load().equals(of.load()))
                            .toList()
                    : List.of();
        }

        /**
         * What was usual before the first step fired, which later phases are held against: the
         * warm-up only where nothing else came before that step. Empty when it fired at once, and
         * without clients.
         */
        public Optional<Phase> usual() {
            return called(Phase.BEFORE).or(() -> called(Phase.WARM_UP));
        }

        private Optional<Phase> called(String name) {
            return phases.stream().filter(phase -> phase.name().equals(name)).findFirst();
        }
    }

    /**
     * What a variant was judged by, and how that came out.
     *
     * @param checks in the order of the scenario's {@code always}, then {@code sometimes}
     * @param thresholds in file order; one entry for each step a scope matched
     * @param measures every metric that a threshold could ask for by a word, over the whole run
     * @param notes sentences the run wants said: a step that never fired, how a refusal read
     * @param steps what each step of the timeline came to, in file order
     * @param remarks notes that leave the verdict alone: those on default checks
     * @param refusals why nodes and SQL servers refused to start; they leave the verdict alone too
     */
    public record Findings(
            List<CheckResult> checks,
            List<ThresholdResult> thresholds,
            List<Measure> measures,
            List<String> notes,
            List<StepOutcome> steps,
            List<String> remarks,
            List<String> refusals) {
        private static final String DEFAULT_CHECK = "default check ";

        /** Of a run of which nothing was expected. */
        public static final Findings NONE =
                new Findings(List.of(), List.of(), List.of(), List.of(), List.of());

        public Findings {
            checks = List.copyOf(checks);
            thresholds = List.copyOf(thresholds);
            measures = List.copyOf(measures);
            notes = List.copyOf(notes);
            steps = List.copyOf(steps);
            remarks = List.copyOf(remarks);
            refusals = List.copyOf(refusals);
        }

        /** Without remarks and refusals. */
        public Findings(
                List<CheckResult> checks,
                List<ThresholdResult> thresholds,
                List<Measure> measures,
                List<String> notes,
                List<StepOutcome> steps) {
            this(checks, thresholds, measures, notes, steps, List.of(), List.of());
        }

        /** The remark on a default check that is undecided, and leaves the verdict alone. */
        public static String remarkOn(CheckResult undecided) {
            return DEFAULT_CHECK + undecided.name() + " is undecided: " + undecided.detail();
        }

        /** How many such remarks there are. */
        public long undecidedDefaultCount() {
            return remarks.stream()
                    .filter(remark -> remark.startsWith(DEFAULT_CHECK))
                    .count();
        }

        /** The refusals, notes and remarks. */
        public List<String> allNotes() {
            return Stream.of(refusals, notes, remarks).flatMap(List::stream).toList();
        }

        /** Those of {@code faults} whose steps did not leave the cluster as it was. */
        public List<FaultWindow> effective(List<FaultWindow> faults) {
            Set<String> idle = new TreeSet<>();
            steps.stream()
                    .filter(StepOutcome::isWithoutEffect)
                    .forEach(step -> idle.add(step.step()));
            return faults.stream().filter(fault -> !idle.contains(fault.step())).toList();
        }
    }

    /** The steps that clients may have felt: no mark, no query, and none without an effect. */
    public List<FaultWindow> changingSteps() {
        return findings.effective(course.faults()).stream()
                .filter(step -> !step.isMark() && !step.onlyReads())
                .toList();
    }

    /** The errors of the loads of which a bound is broken. */
    public List<ErrorTotal> errorsBesideBounds() {
        return findings.thresholds().stream()
                .flatMap(bound -> traffic.errorsBeside(bound).stream())
                .distinct()
                .toList();
    }

    /** Its phases in order, by {@linkplain Phase#namesAmong their names} beside other variants. */
    public Map<String, Phase> phasesAmong(List<VariantResult> compared) {
        List<Phase> all = compared.stream()
                .flatMap(one -> one.traffic().phases().stream())
                .toList();
        Map<String, Phase> named = new LinkedHashMap<>();
        Function<Phase, String> names = Phase.namesAmong(all);
        traffic.phases().forEach(phase -> named.put(names.apply(phase), phase));
        return named;
    }

    /**
     * What happened to the cluster in the course of a variant's run.
     *
     * @param faults what the timeline did, in the order it fired
     * @param lanes leases, leaders and node states over time; none of a run that writes no files
     * @param series annotated counts a second: reconnects, cold caches, redirects, lease moves
     * @param uses how busy each node's machine was, by name; none of a run that writes no files
     * @param changes which kinds of state change there were, and during which faults; with
     *     {@code from}, behind its mark
     * @param buggified how often each point of {@code buggify} that was active has fired, by its
     *     word
     * @param streams one for each replication stream, in file order
     * @param restores those that move clients, in the order in which they began
     * @param feeds the jobs of changefeeds, in the order in which they began
     * @param past what of the run no search counts as tried
     * @param withoutQuorum names of the ranges that had no quorum at the end, sorted
     */
    public record Course(
            List<FaultWindow> faults,
            List<Lane> lanes,
            List<Series> series,
            List<MachineUse> uses,
            ChangesSeen changes,
            Map<String, Long> buggified,
            List<StreamCourse> streams,
            List<RestoreCourse> restores,
            List<FeedCourse> feeds,
            Past past,
            List<String> withoutQuorum) {
        /** Of a run in which nothing happened. */
        public static final Course NONE = new Course(
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                ChangesSeen.NONE,
                Collections.emptyMap());

        public Course {
            faults = List.copyOf(faults);
            streams = List.copyOf(streams);
            restores = List.copyOf(restores);
            feeds = List.copyOf(feeds);
            withoutQuorum = List.copyOf(withoutQuorum);
            lanes = List.copyOf(lanes);
            series = List.copyOf(series);
            uses = List.copyOf(uses);
            buggified = Collections.unmodifiableMap(new TreeMap<>(buggified));
        }

        /** Of a run that has no streams and no past. */
        public Course(
                List<FaultWindow> faults,
                List<Lane> lanes,
                List<Series> series,
                List<MachineUse> uses,
                ChangesSeen changes,
                Map<String, Long> buggified) {
            this(
                    faults, lanes, series, uses, changes, buggified, List.of(), List.of(),
                    List.of(), Past.NONE, List.of());
        }
    }

    /**
     * What came before a run's zero, or before the mark of {@code from}, up to which all seeds have
     * the same.
     *
     * @param acknowledged operations that were due then, and ended ok
     * @param kinds of state change from the zero on, ascending
     * @param buggified how often each active point has fired, by its word; none whose firings last
     */
    public record Past(long acknowledged, List<String> kinds, Map<String, Long> buggified) {
        static final Past NONE = new Past(0, List.of(), Collections.emptyMap());

        public Past {
            kinds = List.copyOf(kinds);
            buggified = Collections.unmodifiableMap(new TreeMap<>(buggified));
        }
    }
}
