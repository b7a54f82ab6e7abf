package io.biplane.runner.audit;

import io.biplane.base.id.ClusterVersion;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.Measure;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.StreamSpec;
import io.biplane.scenario.model.WorkloadSpec;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.settings.version.Releases;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.replication.Leg;
import io.biplane.testbed.replication.StreamWatch;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.verdict.Finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The audit of one run. Create it at the end of the run, before faults are healed: steps, failovers
 * and upgrades count as they are then. Ask it after the final reads, when every node that can start
 * has started.
 */
public final class Audit {
    private final Subject run;
    private final List<Fired> steps;
    private final Replacements replacements;
    private final List<CheckResult> standbys;
    private final long endNanos;

    /**
     * The run that is audited.
     *
     * @param rangeNames what people call a range, by its full id
     * @param zeroNanos the run's zero, in the simulation's time
     */
    public record Subject(
            Scenario scenario,
            SimClusters clusters,
            Loads loads,
            StreamWatch streams,
            Inventory inventory,
            UnaryOperator<String> rangeNames,
            long zeroNanos) {}

    /**
     * A step that has fired.
     *
     * @param unfinished how far it got, if it had to finish and did not
     */
    public record Fired(TimelineStep step, FaultWindow window, Optional<String> unfinished) {}

    /**
     * What a default check finds on the surviving disks.
     *
     * @param lacksEvidence whether it is undecided because they do not show the final state
     */
    public record Stored(Finding finding, boolean lacksEvidence) {}

    /** @param demands the checks of the steps */
    public Audit(Subject run, List<Fired> steps, List<CheckResult> demands) {
        this.run = run;
        this.steps = List.copyOf(steps);
        this.replacements = new Replacements(run, steps, demands);
        this.endNanos = run.clusters().all().getFirst().simulation().nowNanos() - run.zeroNanos();
        this.standbys = run.scenario().streams().stream()
                .flatMap(stream -> run.streams().leg(stream.name()).stream()
                        .filter(leg -> !leg.hasEnded())
                        .flatMap(leg -> standbyVersion(run, stream, leg).stream()))
                .toList();
    }

    /**
     * The verdict of a run that reached its end. A failure outranks what is undecided.
     *
     * @param notes each says why the run shows less than it should
     */
    public static RunVerdict verdict(
            List<CheckResult> checks, List<ThresholdResult> thresholds, List<String> notes) {
        List<Outcome> outcomes = Stream.concat(
                        checks.stream().map(CheckResult::outcome),
                        thresholds.stream().map(ThresholdResult::outcome))
                .toList();
        if (outcomes.contains(Outcome.BROKEN)) {
            return RunVerdict.FAILED;
        }
        return outcomes.contains(Outcome.UNKNOWN) || !notes.isEmpty()
                ? RunVerdict.INCONCLUSIVE
                : RunVerdict.PASSED;
    }

    /** The ranges that are lost for good. */
    public Loss loss() {
        return Loss.of(run, replacements);
    }

    /**
     * What is wrong with standbys, steps and scripts.
     *
     * @param others the run's checks so far; what one of them has failed for is not repeated
     */
    public List<CheckResult> checks(List<CheckResult> others) {
        List<CheckResult> checks = new ArrayList<>(standbys);
        if (run.scenario().budget().isSafetyOnly()) {
            return checks;
        }
        List<String> failed = others.stream()
                .filter(check -> check.outcome() == Outcome.BROKEN)
                .map(CheckResult::name)
                .toList();
        steps.stream()
                .filter(one ->
                        !failed.contains(CheckResult.nameOfStrict(one.step().id())))
                .flatMap(one -> one.unfinished().map(progress -> finished(one, progress)).stream())
                .forEach(checks::add);
        run.scenario().loads().stream()
                .filter(load -> load.workload() instanceof WorkloadSpec.Sql
                        && !failed.contains(CheckResult.nameOfStatements(load.name()))
                        && !failed.contains(CheckResult.acknowledged(load.name())))
                .flatMap(this::scriptsWithoutSuccess)
                .forEach(checks::add);
        return checks;
    }

    private CheckResult finished(Fired one, String progress) {
        long fromNanos = one.window().fromNanos();
        return new CheckResult(
                CheckResult.nameOfFinished(one.step().id()),
                CheckResult.Kind.STEP,
                Outcome.UNKNOWN,
                one.step().verb().name() + " had not finished after "
                        + Measure.text(Metric.Unit.DURATION, endNanos - fromNanos) + ": "
                        + progress + "; extend the horizon, or set may_not_finish: true",
                OptionalLong.of(fromNanos),
                Optional.empty(),
                "",
                one.step().position());
    }

    private Stream<CheckResult> scriptsWithoutSuccess(LoadSpec load) {
        Map<String, List<HistoryEvent>> byScript = new TreeMap<>();
        run.loads().history().events().stream()
                .filter(event -> event.load().equals(load.name()))
                .forEach(event -> byScript.computeIfAbsent(event.f(), _ -> new ArrayList<>())
                        .add(event));
        byScript.values()
                .removeIf(events ->
                        events.stream().anyMatch(event -> event.type() == HistoryEvent.Type.OK));
        byScript.keySet().removeIf(script -> isBounded(load, script));
        return byScript.entrySet().stream().map(script -> {
            String name = load.name() + "." + script.getKey();
            String errors = script.getValue().stream()
                    .filter(event -> event.type() == HistoryEvent.Type.FAIL)
                    .map(HistoryEvent::error)
                    .findFirst()
                    .orElse("no answer");
            return check(
                    "succeeded(" + name + ")",
                    Outcome.UNKNOWN,
                    "the script was sent and never succeeded (" + errors
                            + "); if that is expected, bound " + name + ".errors",
                    load.position());
        });
    }

    /** A metric may name a region before the script. */
    private boolean isBounded(LoadSpec load, String script) {
        return run.scenario().thresholds().stream()
                .anyMatch(bound -> bound.metric() instanceof Metric.OfLoad metric
                        && metric.load().equals(load.name())
                        && metric.operation()
                                .filter(name -> name.equals(script) || name.endsWith("." + script))
                                .isPresent());
    }

    /**
     * A virtual cluster is never ahead of its system, nor more than one upgrade behind it. Source:
     * CockroachDB's page "Upgrade a Cluster Running PCR".
     */
    private static Optional<CheckResult> standbyVersion(Subject run, StreamSpec stream, Leg leg) {
        SimClusters clusters = run.clusters();
        ClusterVersion source =
                clusters.of(leg.from()).activeVersion(clusters.addressOf(leg.from()));
        ClusterVersion standby = clusters.of(leg.to()).activeVersion("system");
        if (standby.isAtLeast(source) && source.isAtLeast(Releases.minSupported(standby))) {
            return Optional.empty();
        }
        return Optional.of(check(
                "standby_version(" + stream.name() + ")",
                Outcome.BROKEN,
                clusters.of(leg.to()).name() + " at " + standby + " could not serve " + leg.from()
                        + " at " + source + " after a failover; for each release, upgrade and"
                        + " finalize the standby first, then the primary, then " + leg.from(),
                stream.position()));
    }

    /**
     * Repeats a default check on the surviving disks. Empty if the cluster answered the load's
     * final reads, or another virtual cluster has replaced the load's.
     *
     * @param check of a history
     */
    public Optional<Stored> fromDisks(LoadSpec load, Function<List<HistoryEvent>, Finding> check) {
        String home = run.loads().load(load.name()).virtualCluster();
        return DiskRead.unanswered(load, run.loads().history().events())
                .filter(_ -> !replacements.covers(home, endNanos))
                .map(error -> DiskRead.of(run, load)
                        .flatMap(read -> Optional.of(check.apply(read.history()))
                                .filter(found ->
                                        read.isCurrent() || found.outcome() != Outcome.BROKEN))
                        .map(found -> new Stored(
                                found.reworded(found.detail() + " (read from the surviving disks)"),
                                false))
                        .orElseGet(() -> new Stored(
                                Finding.unknown("neither the cluster (" + error
                                        + ") nor the surviving disks show the final state;"
                                        + " 'default_checks: false' turns this check off"),
                                true)));
    }

    private static CheckResult check(
            String name, Outcome outcome, String detail, SourcePosition position) {
        return new CheckResult(
                name,
                CheckResult.Kind.ALWAYS,
                outcome,
                detail,
                OptionalLong.empty(),
                Optional.empty(),
                "",
                position);
    }
}
