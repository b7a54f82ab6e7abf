package io.biplane.junit;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.junit.instance.AlsoFailed;
import io.biplane.junit.instance.Place;
import io.biplane.junit.instance.TestMistake;
import io.biplane.junit.instance.TestName;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.api.WorkloadFailed;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.scenario.model.Variant;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.sql.parse.Secrets;
import io.biplane.testbed.result.Outcome;

import org.opentest4j.MultipleFailuresError;
import org.opentest4j.TestAbortedException;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one seed of a test came to.
 *
 * @param verdict what it is worth
 * @param kind what kind of failure it was, the same for all seeds that fail so; empty when it held
 * @param detail what was wrong with this very seed
 * @param run its result; empty when the simulation did not come to its end
 * @param cause what was thrown, by the test or the simulation
 * @param besides what else the test has thrown, or has been complained of
 */
record TrialResult(
        long seed,
        SwarmRun.Verdict verdict,
        String kind,
        String detail,
        Optional<RunResult> run,
        Optional<Throwable> cause,
        List<Throwable> besides) {
    /** Name of the check that stands for what a test has thrown. */
    private static final String THE_TEST = "the test";

    private static final String AND_THEN = "\nand then: ";

    /** Further failures of a run that its message has. Our choice. */
    private static final int TOLD_MAX = 10;

    /**
     * Of a test that returned.
     *
     * @param answered variants in which its statements stand for a load
     */
    static TrialResult of(RunResult result, List<Variant> answered) {
        SwarmRun run = SwarmRun.of(result.header().file(), result, answered);
        return new TrialResult(
                run.seed(),
                run.verdict(),
                run.failure().map(Object::toString).orElse(""),
                FailureText.findings(result),
                Optional.of(result),
                Optional.empty(),
                List.of());
    }

    /** Of a test that returned, and has no cluster to judge. */
    static TrialResult held(long seed) {
        return new TrialResult(
                seed, SwarmRun.Verdict.HELD, "", "", Optional.empty(), Optional.empty(), List.of());
    }

    /** Of a test that threw; an assumption that does not hold is no failure. */
    static TrialResult thrown(
            TestName test, long seed, Optional<RunResult> result, Throwable thrown) {
        if (thrown instanceof TestAbortedException) {
            return new TrialResult(
                    seed, SwarmRun.Verdict.VACUOUS, "", "", result, Optional.of(thrown), List.of());
        }
        // All that is thrown inside a simulation comes out of it in the same wrapper.
        Throwable origin = RunCrashed.origin(thrown);
        List<Throwable> besides = AlsoFailed.behind(thrown);
        return new TrialResult(
                seed,
                SwarmRun.Verdict.BROKEN,
                origin.getClass().getSimpleName() + Place.of(test.type(), origin),
                thrown.getMessage() + told(test, besides),
                result,
                Optional.of(thrown),
                besides);
    }

    private static String told(TestName test, List<Throwable> besides) {
        return besides.stream()
                        .limit(TOLD_MAX)
                        .map(thrown -> AND_THEN + thrown.getClass().getSimpleName()
                                + Place.of(test.type(), thrown) + ": " + thrown.getMessage())
                        .collect(Collectors.joining())
                + (besides.size() > TOLD_MAX
                        ? AND_THEN + (besides.size() - TOLD_MAX) + " more"
                        : "");
    }

    /** Of a run that an invariant, or a mistake in the simulator, ended. */
    static TrialResult crashed(long seed, RunHeader header, RunCrashed crash) {
        SeedRun run = SeedRun.of(seed, crash);
        return new TrialResult(
                seed,
                SwarmRun.Verdict.BROKEN,
                run.failures().get(0).toString(),
                run.crash(),
                crash.result(header),
                Optional.of(crash),
                List.of());
    }

    /**
     * Of a test that failed in the last variant of a run. A check that is broken there or before is
     * worse, and may be the reason.
     */
    static TrialResult failed(TestName test, RunResult result, Throwable thrown) {
        long seed = result.header().first().seed();
        TrialResult own = thrown(test, seed, Optional.empty(), thrown);
        List<VariantResult> variants = new ArrayList<>(result.variants());
        VariantResult last = variants.remove(variants.size() - 1);
        variants.add(last.endedBy(own.asCheck(test, last)));
        Optional<RunResult> told = Optional.of(RunResult.of(result.header(), variants));
        String label = last.variant().label();
        String detail = (label.isEmpty() ? "" : label + ": ") + own.detail;
        if (result.verdict() != RunVerdict.FAILED) {
            return new TrialResult(
                    seed, own.verdict, own.kind, detail, told, own.cause, own.besides);
        }
        TrialResult worse = of(result, List.of());
        String both = worse.detail + "\nthe test has failed too: " + own.kind + "\n" + detail;
        return new TrialResult(
                seed,
                worse.verdict,
                worse.kind,
                both,
                told,
                Optional.empty(),
                own.allThrown().toList());
    }

    /** For the report, which would say that all has held. */
    private CheckResult asCheck(TestName test, VariantResult variant) {
        SourcePosition position = Place.of(test.type(), origin().orElseThrow()).frames().stream()
                .findFirst()
                .map(frame -> new SourcePosition(
                        String.valueOf(frame.getFileName()), frame.getLineNumber(), 1, ""))
                .orElse(new SourcePosition(test.toString(), 1, 1, ""));
        return new CheckResult(
                THE_TEST,
                CheckResult.Kind.ALWAYS,
                Outcome.BROKEN,
                kind + ": " + Secrets.redactText(detail).strip().replaceAll("\\s+", " "),
                OptionalLong.of(variant.trace().endedAtNanos()),
                Optional.empty(),
                kind,
                position);
    }

    /** The same of a run whose test had failed before, and not by that. */
    TrialResult after(TestName test, Throwable thrown) {
        if (thrown instanceof TestAbortedException
                || origin().orElseThrow() == RunCrashed.origin(thrown)) {
            return this;
        }
        List<Throwable> before = thrown(test, seed, run, thrown).allThrown().toList();
        return new TrialResult(
                seed, verdict, kind, detail + told(test, before), run, cause, before);
    }

    /** The same, told with more. */
    TrialResult with(String more) {
        return new TrialResult(seed, verdict, kind, detail + more, run, cause, besides);
    }

    /**
     * What it was of the scenario that did not hold; empty when the test or the run ended by it.
     */
    Optional<FailureClass.Kind> broken() {
        return cause.isPresent()
                ? Optional.empty()
                : run.flatMap(result -> SeedRun.of(result).failures().stream().findFirst())
                        .map(FailureClass::kind);
    }

    /** The assumption of the test that did not hold; empty when the seed counts. */
    Optional<TestAbortedException> skipped() {
        return cause.filter(TestAbortedException.class::isInstance)
                .map(TestAbortedException.class::cast);
    }

    /** What the test or the simulation threw at first; empty when the run came to its end. */
    Optional<Throwable> origin() {
        return cause.map(thrown -> RunCrashed.origin(thrown));
    }

    /** Whether it failed by a {@link TestMistake}, which says nothing of what is simulated. */
    boolean isOfTestMistake() {
        return origin().filter(TestMistake.class::isInstance).isPresent();
    }

    private Stream<Throwable> allThrown() {
        return Stream.concat(cause.stream(), besides.stream()).map(RunCrashed::origin);
    }

    /** Whether this failure may be a known bug and no more, rather than a mistake of the test. */
    boolean shows(ExpectedToFail bug) {
        return says(bug) && unexpected(bug).isEmpty() && !hasMistake();
    }

    /** Whether a table, a statement, a workload or a checker of the test's is at fault. */
    boolean hasMistake() {
        return allThrown()
                        .anyMatch(thrown -> thrown instanceof WorkloadFailed
                                && !(thrown.getCause() instanceof AssertionError))
                || run.stream()
                        .flatMap(result -> result.variants().stream())
                        .flatMap(variant -> variant.findings().checks().stream())
                        .anyMatch(CheckResult::isMistake);
    }

    /** The first that was thrown and cannot be a known bug, whatever it says. */
    Optional<Throwable> unexpected(ExpectedToFail bug) {
        return allThrown()
                .filter(thrown -> !InvariantViolation.isIn(thrown))
                .filter(thrown ->
                        !bug.throwing().isInstance(thrown) || thrown instanceof TestMistake)
                .findFirst();
    }

    /** Whether it has words of a known bug, and each thing that is wrong besides has. */
    boolean says(ExpectedToFail bug) {
        List<String> texts = new ArrayList<>(List.of(kind + "\n" + detail.split(AND_THEN, 2)[0]));
        besides.forEach(thrown -> texts.add(thrown.toString()));
        allThrown().flatMap(TrialResult::collected).forEach(texts::add);
        run.ifPresent(result -> FailureText.brokenBesides(THE_TEST, result).forEach(texts::add));
        return bug.saying().length == 0
                || texts.stream()
                        .allMatch(text -> Stream.of(bug.saying()).anyMatch(text::contains));
    }

    /**
     * Each failure that {@code assertAll} or soft assertions have collected, under their heading.
     */
    private static Stream<String> collected(Throwable thrown) {
        if (!(thrown instanceof MultipleFailuresError several)) {
            return Stream.empty();
        }
        String heading = several.getMessage().strip().lines().findFirst().orElse("");
        return several.getFailures().stream().map(one -> heading + "\n" + one);
    }

    /** Of each variant that ran. */
    List<String> digests() {
        return run.stream()
                .flatMap(result -> result.variants().stream())
                .map(variant -> variant.trace().digest())
                .toList();
    }

    boolean isBroken() {
        return verdict == SwarmRun.Verdict.BROKEN;
    }
}
