package io.biplane.runner;

import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.explain.cause.Explainer;
import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.Measure;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.api.VariantResult.AfterFaults;
import io.biplane.runner.audit.Audit;
import io.biplane.runner.audit.Loss;
import io.biplane.runner.expect.FeedMeasures;
import io.biplane.runner.expect.LoadMeasures;
import io.biplane.runner.expect.StreamMeasures;
import io.biplane.runner.expect.ThresholdEvaluator;
import io.biplane.runner.expect.UnansweredLoads;
import io.biplane.runner.expect.UnmetOverrides;
import io.biplane.runner.expect.WarmUps;
import io.biplane.runner.expect.WatchedChecks;
import io.biplane.runner.expect.Windows;
import io.biplane.runner.own.WrongStatements;
import io.biplane.runner.replication.Rehearsal;
import io.biplane.runner.swarm.Disturbances;
import io.biplane.scenario.expect.ChangeKinds;
import io.biplane.scenario.expect.Check;
import io.biplane.scenario.expect.Coverage;
import io.biplane.scenario.expect.FeedMetric;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.model.Fork;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.WorkloadSpec;
import io.biplane.testbed.changefeed.FeedWatch;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.ZoneConformance;
import io.biplane.testbed.detail.Details;
import io.biplane.testbed.detail.MessageLog;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.measure.Silences;
import io.biplane.testbed.metrics.Scrape;
import io.biplane.testbed.observe.RunRecorder;
import io.biplane.testbed.result.ErrorTotal;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.FeedCourse;
import io.biplane.testbed.result.Lane;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.result.Phase;
import io.biplane.testbed.result.Tick;
import io.biplane.testbed.schema.IndexCheck;
import io.biplane.testbed.verdict.Finding;
import io.biplane.testbed.verdict.Phases;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Turns what a run left behind into its result. */
final class VariantOutcome {
    private final Scenario scenario;
    private final RunRecorder recorder;
    private final Loads loads;
    private final Timeline timeline;
    /** As they were before everything was healed for the final reads. */
    private final List<CheckResult> demands;

    private final List<FaultWindow> faults;
    private final List<StepOutcome> steps;
    private final WarmUps warmUps;
    private final long endNanos;

    /** Empty if the run did not reach its end. */
    private final Optional<Audit> audit;

    VariantOutcome(
            Scenario scenario,
            RunRecorder recorder,
            Loads loads,
            Timeline timeline,
            List<FaultWindow> faults,
            long endNanos,
            Optional<Audit> audit) {
        this.audit = audit;
        this.scenario = scenario;
        this.recorder = recorder;
        this.loads = loads;
        this.timeline = timeline;
        this.faults = faults;
        this.steps = timeline.outcomes(endNanos);
        this.demands = timeline.checks();
        this.warmUps = new WarmUps(scenario, loads::connectedAtNanos);
        this.endNanos = endNanos;
    }

    /** A run that never got as far as its zero: it failed with nothing measured. */
    static VariantResult ofFailedSetUp(
            Scenario scenario, Simulation simulation, CheckResult check) {
        return new VariantResult(
                scenario.variant(),
                RunVerdict.FAILED,
                trace(simulation, 0),
                VariantResult.Traffic.NONE,
                new VariantResult.Findings(
                        List.of(check), List.of(), List.of(), List.of(), List.of()),
                VariantResult.Course.NONE,
                Details.NONE);
    }

    private static VariantResult.Trace trace(Simulation simulation, long endNanos) {
        return new VariantResult.Trace(
                endNanos,
                String.format(Locale.ROOT, "%016x", simulation.trace().digest()),
                simulation.eventCount());
    }

    /**
     * What was seen while the run went on.
     *
     * @param world as it is at the end
     * @param rangeNames what people call a range, by its id
     * @param withoutQuorum names of the ranges that had no quorum at the end
     * @param explainer says why it went so; empty when single operations are no part of the result
     */
    record Seen(
            World world,
            UnaryOperator<String> rangeNames,
            List<Tick> ticks,
            List<Lane> lanes,
            MessageLog messages,
            List<Scrape> scrapes,
            Optional<Explainer> explainer,
            Rehearsal.Results streams,
            FeedWatch.Results feeds,
            StartRefusals refusals,
            List<String> withoutQuorum) {
        FeedMeasures feedMeasures() {
            return new FeedMeasures(feeds.courses());
        }

        StreamMeasures streamMeasures() {
            return new StreamMeasures(streams.courses(), streams.restores());
        }
    }

    VariantResult result(Seen seen, boolean interrupted) {
        List<CheckResult> checks = new ArrayList<>();
        Set<String> remarks = new LinkedHashSet<>(timeline.remarks());
        remarks.addAll(seen.world().setUpRemarks());
        remarks.addAll(LoadRemarks.of(
                scenario,
                scenario.loads().stream().map(load -> loads.load(load.name())).toList(),
                faults));
        Loss loss = audit.map(Audit::loss).orElse(Loss.NONE);
        for (Check check : scenario.expectations().always()) {
            Finding answered = interrupted && check.kind().needsLoad()
                    ? LoadChecks.INTERRUPTED
                    : LoadChecks.demanded(check, find(seen, check));
            Optional<Audit.Stored> stored =
                    check.isDefault() && answered.outcome() == Outcome.UNKNOWN
                            ? audit.flatMap(end -> fromDisks(end, check))
                            : Optional.empty();
            CheckResult found = result(check, stored.map(Audit.Stored::finding).orElse(answered));
            if (!check.isDefault()
                    || found.outcome() != Outcome.UNKNOWN
                    || stored.filter(Audit.Stored::lacksEvidence).isPresent()) {
                checks.add(found);
            } else if (!interrupted) {
                remarks.add(VariantResult.Findings.remarkOn(found));
            }
            if (check.isDefault() && found.outcome() == Outcome.BROKEN) {
                remarks.add("load " + check.load().orElseThrow() + " has default checks, because no"
                        + " check names it; 'default_checks: false' in the load turns them off");
            }
        }
        Optional<CheckResult> feeds = defaultOfFeeds(seen);
        feeds.filter(check -> check.outcome() != Outcome.UNKNOWN).ifPresent(checks::add);
        scenario.expectations()
                .sometimes()
                .forEach(coverage -> checks.add(coverage(coverage, interrupted)));
        scenario.loads()
                .forEach(load ->
                        WrongStatements.of(load, loads.history().events()).ifPresent(checks::add));
        boolean isSafetyOnly = scenario.budget().isSafetyOnly();
        if (!isSafetyOnly) {
            checks.addAll(demands);
            // What fails even when all is healed, such as a node's start, has failed.
            timeline.checks().stream()
                    .filter(check -> check.outcome() == Outcome.BROKEN && !demands.contains(check))
                    .forEach(checks::add);
        }
        if (scenario.expectations().isStrict()) {
            steps.stream()
                    .filter(StepOutcome::isMistake)
                    .forEach(step -> checks.add(notAsWritten(step)));
        }
        markCalms();
        List<ThresholdResult> thresholds = thresholds(seen, loss, interrupted);
        List<String> notes = new ArrayList<>(isSafetyOnly ? List.of() : timeline.neverFired());
        if (!interrupted) {
            if (!isSafetyOnly) {
                checks.addAll(UnansweredLoads.of(
                        scenario.clusters(), scenario.loads(), loads.samples(), thresholds));
            }
            if (UnansweredLoads.nothingWasDue(loads.samples())) {
                notes.add("no operation of any load was due");
            }
            feeds.filter(check -> check.outcome() == Outcome.UNKNOWN)
                    .map(VariantResult.Findings::remarkOn)
                    .ifPresent(
                            isSafetyOnly || !needsEvidence(seen.feeds())
                                    ? remarks::add
                                    : notes::add);
            audit.ifPresent(end -> checks.addAll(end.checks(List.copyOf(checks))));
            loss.check(thresholds)
                    .ifPresentOrElse(checks::addFirst, () -> loss.remark().ifPresent(remarks::add));
            notes.addAll(UnmetOverrides.of(
                    scenario.environment().overrides(),
                    seen.world().simulation().decisions()));
        }
        return result(
                seen,
                interrupted ? RunVerdict.INTERRUPTED : Audit.verdict(checks, thresholds, notes),
                new VariantResult.Findings(
                        checks,
                        thresholds,
                        measures(seen),
                        notes,
                        steps,
                        List.copyOf(remarks),
                        seen.refusals().notes(checks, steps)));
    }

    /** Only the run shows whether there is a feed: a migration or an application may create it. */
    private Optional<CheckResult> defaultOfFeeds(Seen seen) {
        List<Check> always = scenario.expectations().always();
        Check check = new Check(
                Check.Kind.CHANGEFEED_GUARANTEES,
                Optional.empty(),
                always.getFirst().position());
        return seen.feeds().courses().isEmpty() || always.stream().anyMatch(check::isOfSameProperty)
                ? Optional.empty()
                : Optional.of(result(check, seen.feeds().guarantees()));
    }

    /** A sink that keeps nothing has none, and a file may expect that no message arrives. */
    private boolean needsEvidence(FeedWatch.Results feeds) {
        return feeds.courses().stream().anyMatch(FeedCourse::isIntoKafka)
                && scenario.thresholds().stream()
                        .noneMatch(bound -> bound.metric() instanceof Metric.OfFeeds metric
                                && metric.metric() == FeedMetric.MESSAGES
                                && bound.bound()
                                        .comparison()
                                        .holds(0, bound.bound().limit()));
    }

    /**
     * Of a run that has stopped. What its file expects is not judged: that is of a whole run, and
     * the cluster is left in the middle of an event.
     */
    VariantResult stopped(Seen seen, CheckResult cause) {
        markCalms();
        List<String> notes = List.of(String.format(
                Locale.ROOT,
                "the run has stopped at %.3f s; its expectations are not checked",
                cause.atNanos().orElseThrow() / 1e9));
        List<StepOutcome> begun = steps.stream()
                .filter(step -> step.ending() != StepOutcome.Ending.NEVER_FIRED)
                .toList();
        return result(
                seen,
                RunVerdict.FAILED,
                new VariantResult.Findings(
                        List.of(cause), List.of(), measures(seen), notes, begun));
    }

    private List<Measure> measures(Seen seen) {
        List<Measure> measures = new ArrayList<>(seen.streamMeasures().ofRun(endNanos));
        measures.addAll(seen.feedMeasures().ofRun(endNanos));
        measures.addAll(LoadMeasures.ofRun(
                scenario,
                loads.samples(),
                kind -> recorder.countBetween(kind, 0, endNanos),
                endNanos));
        return measures;
    }

    private void markCalms() {
        List<Samples.Window> calms = Phases.caught(faults, endNanos);
        loads.samples().forEach(samples -> samples.setCalms(calms));
    }

    private VariantResult result(Seen seen, RunVerdict verdict, VariantResult.Findings findings) {
        Simulation simulation = seen.world().simulation();
        long firstNanos = faults.isEmpty() ? endNanos : faults.get(0).fromNanos();
        List<Phase> phases = Phases.of(
                faults,
                loads.samples(),
                new Samples.Window(warmUps.ofAllNanos(firstNanos), endNanos));
        return new VariantResult(
                scenario.variant(),
                verdict,
                trace(simulation, endNanos),
                traffic(seen, phases, endNanos),
                findings,
                course(seen, findings),
                seen.explainer()
                        .map(explainer -> details(seen, explainer, phases))
                        .orElse(Details.NONE));
    }

    private VariantResult.Course course(Seen seen, VariantResult.Findings findings) {
        long markNanos = scenario.environment().fork().map(Fork::atNanos).orElse(0L);
        List<FaultWindow> down =
                new Disturbances(scenario, faults).whileDown(findings.effective(faults));
        long pastNanos = Math.min(markNanos, endNanos);
        VariantResult.Past past = new VariantResult.Past(
                loads.samples().stream()
                        .mapToLong(samples -> samples.total("", new Samples.Window(0, markNanos))
                                .ok())
                        .sum(),
                recorder.changesSeen(List.of(), ChangeKinds.OF_FAULTS, 0, pastNanos)
                        .kinds(),
                byWord(seen.world().buggifiedBeforeFork()));
        return new VariantResult.Course(
                faults,
                seen.lanes(),
                recorder.series(),
                recorder.uses(endNanos),
                recorder.changesSeen(down, ChangeKinds.OF_FAULTS, markNanos, endNanos),
                byWord(seen.world().simulation().buggified()),
                seen.streams().courses(),
                seen.streams().restores(),
                seen.feeds().courses(),
                past,
                seen.withoutQuorum());
    }

    private static Map<String, Long> byWord(Map<BuggifyPoint, Long> counts) {
        TreeMap<String, Long> fired = new TreeMap<>();
        counts.forEach((point, count) -> fired.put(point.word(), count));
        return fired;
    }

    private Details details(Seen seen, Explainer explainer, List<Phase> phases) {
        List<RawSample> samples =
                loads.samples().stream().flatMap(load -> load.raw().stream()).toList();
        return new Details(
                samples,
                loads.history().events(),
                seen.messages(),
                explainer.explain(
                        phases, Phases.caught(faults, endNanos), samples, seen.rangeNames()),
                seen.scrapes());
    }

    /** In a strict run a step that did not happen as written is a broken check. */
    private static CheckResult notAsWritten(StepOutcome step) {
        String detail = step.ending().words() + ": " + step.detail();
        return new CheckResult(
                CheckResult.nameOfStrict(step.step()),
                CheckResult.Kind.STEP,
                Outcome.BROKEN,
                detail,
                step.atNanos(),
                Optional.empty(),
                detail,
                step.position());
    }

    private VariantResult.Traffic traffic(Seen seen, List<Phase> phases, long endNanos) {
        return new VariantResult.Traffic(
                seen.ticks(),
                operations(),
                virtualClusters(),
                phases,
                outages(endNanos),
                afterFaults(endNanos),
                loads.errors());
    }

    private List<AfterFaults> afterFaults(long endNanos) {
        long healed = new Disturbances(scenario, faults).overAtNanos(endNanos);
        List<ErrorTotal> latest = loads.latestErrors();
        return loads.samples().stream()
                .map(samples -> AfterFaults.of(
                        scenario, samples, latest, new Samples.Window(healed, endNanos)))
                .toList();
    }

    private List<Silences.Silence> outages(long endNanos) {
        return loads.samples().stream()
                .flatMap(samples -> samples.outages(new Samples.Window(0, endNanos)).stream())
                .toList();
    }

    private List<OperationTotal> operations() {
        List<OperationTotal> totals = new ArrayList<>();
        for (Samples samples : loads.samples()) {
            for (String operation : samples.operations()) {
                totals.add(samples.total(operation, new Samples.Window(0, Long.MAX_VALUE)));
            }
        }
        return totals;
    }

    private List<OperationTotal> virtualClusters() {
        return loads.samples().stream()
                .map(Samples::virtualCluster)
                .distinct()
                .map(name ->
                        Samples.total(name, loads.samples(), new Samples.Window(0, Long.MAX_VALUE)))
                .toList();
    }

    private CheckResult coverage(Coverage coverage, boolean interrupted) {
        long count = recorder.countBetween(coverage.stateChange(), 0, endNanos);
        return new CheckResult(
                "sometimes " + coverage.label(),
                CheckResult.Kind.SOMETIMES,
                count > 0 ? Outcome.HELD : interrupted ? Outcome.UNKNOWN : Outcome.BROKEN,
                count > 0
                        ? count + (count == 1 ? " time" : " times")
                        : "never happened: the run did not exercise it",
                OptionalLong.empty(),
                Optional.empty(),
                "",
                coverage.position());
    }

    private Optional<Audit.Stored> fromDisks(Audit end, Check check) {
        LoadSpec load = scenario.load(check.load().orElseThrow()).orElseThrow();
        return end.fromDisks(load, history -> LoadChecks.ofServed(check, load, history));
    }

    private CheckResult result(Check check, Finding finding) {
        List<Integer> witnesses = finding.witnesses().stream()
                .map(loads.history().events()::indexOf)
                .filter(index -> index >= 0)
                .sorted()
                .toList();
        return new CheckResult(
                check.label(),
                CheckResult.Kind.ALWAYS,
                finding.outcome(),
                finding.detail(),
                finding.atNanos(),
                witnesses.stream()
                        .max(Comparator.naturalOrder())
                        .map(index -> "history.jsonl:" + (index + 1)),
                finding.signature(),
                check.position(),
                witnesses);
    }

    /**
     * Invariants stop the run when they break, so a run that came to its end has kept them; what
     * they saw is counted.
     */
    private Finding find(Seen seen, Check check) {
        World world = seen.world();
        List<SimCluster> clusters = world.clusters().all();
        WatchedChecks watches = new WatchedChecks(scenario, this::sinceZero);
        return switch (check.kind()) {
            case RAFT_SAFETY ->
                WatchedChecks.ofEach(
                        clusters,
                        cluster -> watches.safety(cluster.invariants(), world.lagging(cluster)));
            case SINGLE_LEASEHOLDER ->
                WatchedChecks.ofEach(
                        clusters, cluster -> watches.leaseholders(cluster, seen.rangeNames()));
            case TENANT_ISOLATION ->
                WatchedChecks.ofEach(
                        clusters,
                        cluster ->
                                WatchedChecks.watched(world.isolation(cluster).checkCount()));
            case CLUSTER_ISOLATION ->
                WatchedChecks.watched(world.clusters().isolation().checkCount());
            case EFFECTIVE_SETTINGS -> effectiveSettings(world);
            case VERSION_ORDER -> versionOrder(world);
            case INDEXES_EQUAL ->
                WatchedChecks.ofStored(
                        clusters,
                        cluster -> IndexCheck.of(
                                cluster, sinceZero(world.simulation().nowNanos())));
            case RESTORES_EQUAL -> world.restores().orElseThrow().finding(this::sinceZero);
            case SQL -> world.invariants().finding(check);
            case STANDBY_EQUAL -> seen.streams().standbyEqual();
            case CHANGEFEED_GUARANTEES -> seen.feeds().guarantees();
            case ZONES_OBEYED -> zones(seen);
            case NO_LOST_WRITES,
                    LINEARIZABLE,
                    SERIALIZABLE,
                    SPAN_COUNTS,
                    BANK_TOTAL,
                    ROWS_CONSISTENT,
                    OWN -> history(seen, check);
        };
    }

    private static Finding effectiveSettings(World world) {
        Finding found = WatchedChecks.watched(world.settingsChecked());
        List<String> silent = world.clustersWithoutSettings();
        return silent.isEmpty()
                ? found
                : Finding.unknown(
                        found.detail() + "; whether every change has arrived is not known: "
                                + String.join(", ", silent) + " did not answer at the end");
    }

    /** A cluster that was down at the horizon is left out. */
    private Finding zones(Seen seen) {
        Map<String, Optional<ZoneConformance.Violation>> checked = seen.world().zoneViolations();
        List<SimCluster> up = seen.world().clusters().all().stream()
                .filter(cluster -> checked.containsKey(cluster.name()))
                .toList();
        if (up.isEmpty()) {
            return Finding.unknown(
                    endNanos < scenario.times().lengthNanosMin()
                            ? "the run did not reach its horizon"
                            : "no running node has the catalog at the horizon");
        }
        return WatchedChecks.ofEach(
                up, cluster -> zones(cluster, checked.get(cluster.name()), seen));
    }

    private Finding zones(
            SimCluster cluster, Optional<ZoneConformance.Violation> violation, Seen seen) {
        return violation
                .map(found -> new Finding(
                        Outcome.BROKEN,
                        seen.rangeNames()
                                        .apply(cluster.fullName(
                                                found.range().id().toString())) + " "
                                + found.problem(),
                        OptionalLong.of(endNanos)))
                .orElseGet(() -> new Finding(
                        Outcome.HELD, cluster.ranges().size() + " ranges", OptionalLong.empty()));
    }

    private Finding versionOrder(World world) {
        return world.clusters().all().stream()
                .map(SimCluster::versionOrder)
                .filter(order -> order.broken().isPresent())
                .findFirst()
                .map(order -> new Finding(
                        Outcome.BROKEN,
                        order.broken().orElseThrow(),
                        sinceZero(order.brokenAtNanos().orElseThrow())))
                .orElseGet(() -> new Finding(
                        Outcome.HELD,
                        recorder.finalizations() + " finalizations",
                        OptionalLong.empty()));
    }

    /** Empty of what happened in the set-up. */
    private OptionalLong sinceZero(long simulationNanos) {
        long nanos = recorder.sinceZero(simulationNanos);
        return nanos < 0 ? OptionalLong.empty() : OptionalLong.of(nanos);
    }

    private Finding history(Seen seen, Check check) {
        LoadSpec load = scenario.load(check.load().orElseThrow()).orElseThrow();
        List<HistoryEvent> history = loads.history().events();
        Optional<Finding> lost = seen.streamMeasures().lostWrites(load.name(), history);
        if (lost.isPresent() && check.isDefault() && !LoadChecks.hasFailedOver(load, history)) {
            // Its cluster was rewound under it, at a point that the history does not show.
            return Finding.unknown(lost.get().detail());
        }
        return lost.filter(_ -> check.kind() == Check.Kind.NO_LOST_WRITES && !check.isDefault())
                .orElseGet(() -> check.kind() == Check.Kind.NO_LOST_WRITES
                                && load.workload() instanceof WorkloadSpec.Sql
                        ? loads.commits().check(load.name())
                        : LoadChecks.ofServed(check, load, history));
    }

    /**
     * Who leads a run may go on behind its horizon, where clients have stopped: no bound means
     * that.
     */
    private List<ThresholdResult> thresholds(Seen seen, Loss loss, boolean interrupted) {
        long untilNanos = Math.min(endNanos, scenario.horizonNanos());
        List<FaultWindow> fired =
                faults.stream().filter(fault -> fault.fromNanos() <= untilNanos).toList();
        return new ThresholdEvaluator(
                        scenario,
                        steps,
                        loads.samples(),
                        recorder::countBetween,
                        seen.streamMeasures(),
                        seen.feedMeasures(),
                        recorder.rangesWithoutQuorum(),
                        recorder::underreplicatedNanos,
                        loss::countBefore,
                        new Windows(scenario, fired, warmUps, untilNanos))
                .evaluate(scenario.thresholds()).stream()
                        .map(bound -> interrupted && bound.untilNanos() >= untilNanos
                                ? bound.cutOff()
                                : bound)
                        .toList();
    }
}
