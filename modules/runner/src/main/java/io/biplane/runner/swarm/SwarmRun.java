package io.biplane.runner.swarm;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.scenario.model.Lineage;
import io.biplane.scenario.model.Variant;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.result.Outcome;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One seed of one file.
 *
 * @param file path of the scenario, as the user gave it
 * @param verdict what it is worth
 * @param run its result; empty when it ran out of its budget
 * @param reach how far it got
 * @param confirmation whether another process saw the same
 * @param drawsOf what it has of other seeds
 */
public record SwarmRun(
        String file,
        long seed,
        Verdict verdict,
        Optional<SeedRun> run,
        Reach reach,
        Confirmation confirmation,
        Lineage drawsOf) {
    /** What a run is worth; the worst last. */
    public enum Verdict {
        /** Faults took effect, operations were acknowledged, everything held. */
        HELD,
        /** Everything held, and no fault took effect, or no operation was acknowledged. */
        VACUOUS,
        /** Its budget ended first, a step did not finish, or a check or a bound is undecided. */
        RAN_OUT,
        /** Something was broken. */
        BROKEN
    }

    /** What a run of the same seed in a process of its own came to. */
    public enum Confirmation {
        /** Nothing was broken, and it is none of those that are made again all the same. */
        NOT_NEEDED,
        /** It took the same course, event for event. */
        SAME,
        /** It took another course: the simulation is not a function of its seed. */
        DIFFERENT,
        /** It could not be made, or was interrupted. */
        MISSING
    }

    /** Of a run that came to its end; its failure, if any, is not confirmed yet. */
    public static SwarmRun of(String file, RunResult result) {
        return of(file, result, List.of());
    }

    /**
     * The same of a run that a test has led.
     *
     * @param answered variants in which its statements stand for the operations of a load
     */
    public static SwarmRun of(String file, RunResult result, List<Variant> answered) {
        SeedRun run = SeedRun.of(result);
        Reach reach = Reach.of(result);
        boolean isServed = !result.variants().isEmpty()
                && result.variants().stream()
                        .allMatch(one -> answered.contains(one.variant())
                                || Reach.ok(one.traffic().operations()) > 0);
        return new SwarmRun(
                file,
                run.seed(),
                verdict(run, reach, isServed, hasFaults(result.header())),
                Optional.of(run),
                reach,
                Confirmation.MISSING,
                Lineage.NONE);
    }

    /** Of a run that an invariant, or a mistake in the code, ended. */
    public static SwarmRun of(String file, RunHeader header, RunCrashed crash) {
        long seed = header.first().seed();
        return new SwarmRun(
                file,
                seed,
                Verdict.BROKEN,
                Optional.of(SeedRun.of(seed, crash)),
                crash.result(header).map(Reach::of).orElse(Reach.NONE),
                Confirmation.MISSING,
                Lineage.NONE);
    }

    /** Of a run that was given up. */
    public static SwarmRun ranOut(String file, long seed) {
        return new SwarmRun(
                file,
                seed,
                Verdict.RAN_OUT,
                Optional.empty(),
                Reach.NONE,
                Confirmation.NOT_NEEDED,
                Lineage.NONE);
    }

    /** The same with what another process saw. */
    public SwarmRun confirmed(Confirmation other) {
        return new SwarmRun(file, seed, verdict, run, reach, other, drawsOf);
    }

    /** The same of a run for which other seeds have drawn. */
    public SwarmRun drawnBy(Lineage others) {
        return new SwarmRun(file, seed, verdict, run, reach, confirmation, others);
    }

    /** Flags that this run has beside those of the whole swarm. */
    public List<String> flags() {
        return drawsOf.isEmpty() ? List.of() : List.of("--draws-of", drawsOf.toString());
    }

    /** Whether it came to its end; of others nobody knows how far they got. */
    public boolean isReachKnown() {
        return !reach.equals(Reach.NONE);
    }

    /** The worst thing that was broken. */
    public Optional<FailureClass> failure() {
        return run.flatMap(known -> known.failures().stream().findFirst());
    }

    /** What else was broken, the worse first. */
    public List<FailureClass> lesserFailures() {
        return run.stream().flatMap(known -> known.failures().stream().skip(1)).toList();
    }

    /** Labels of the variants that have that; none where nothing is compared. */
    public List<String> brokenVariants() {
        return run.stream()
                .flatMap(known -> failure().stream().flatMap(known::variantsWith))
                .filter(label -> !label.isEmpty())
                .toList();
    }

    /** The first check or bound that is undecided, and why; empty unless it has run out so. */
    public Optional<String> undecided() {
        return run.filter(any -> verdict == Verdict.RAN_OUT).flatMap(SwarmRun::firstUndecided);
    }

    private static boolean hasFaults(RunHeader header) {
        return header.scenarios().stream()
                .flatMap(scenario -> scenario.timeline().stream())
                .anyMatch(TimelineStep::disturbs);
    }

    private static Verdict verdict(SeedRun run, Reach reach, boolean isServed, boolean hasFaults) {
        if (run.ending() == SeedRun.Ending.FAILED) {
            return Verdict.BROKEN;
        }
        boolean isUnfinished = run.variants().stream()
                .flatMap(variant -> variant.checks().stream())
                .anyMatch(CheckResult::isOfUnfinishedStep);
        if (!isUnfinished && (!isServed || hasFaults && reach.faults().isEmpty())) {
            return Verdict.VACUOUS;
        }
        return firstUndecided(run).isPresent() ? Verdict.RAN_OUT : Verdict.HELD;
    }

    private static Optional<String> firstUndecided(SeedRun run) {
        return run.variants().stream()
                .flatMap(variant -> Stream.concat(
                        variant.checks().stream()
                                .filter(check -> check.isOfUnfinishedStep()
                                        || check.kind() == CheckResult.Kind.ALWAYS
                                                && check.outcome() == Outcome.UNKNOWN)
                                .map(check -> check.name() + ": " + check.detail()),
                        variant.thresholds().stream()
                                .filter(ThresholdResult::isInDoubt)
                                .map(bound -> bound.threshold().text() + ": " + bound.measured())))
                .findFirst();
    }
}
