package io.biplane.junit;

import io.biplane.gateway.strike.CommitMatrix;
import io.biplane.junit.Trial.Run;
import io.biplane.junit.bytecode.WrittenElements;
import io.biplane.junit.instance.Framework;
import io.biplane.junit.instance.OwnLifecycle;
import io.biplane.junit.instance.TestBody;
import io.biplane.junit.instance.TestElements;
import io.biplane.junit.seeds.Attachment;
import io.biplane.junit.seeds.Folders;
import io.biplane.junit.seeds.SavedPoints;
import io.biplane.junit.seeds.SharedBudget;
import io.biplane.junit.shrink.Part;
import io.biplane.junit.sim.Claims;
import io.biplane.junit.sim.StrikeRun;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.sql.parse.Secrets;
import io.biplane.testbed.strike.Baseline;
import io.biplane.testbed.strike.Coverage;
import io.biplane.testbed.strike.Observation;
import io.biplane.testbed.strike.Outcome;
import io.biplane.testbed.strike.Point;
import io.biplane.testbed.strike.StrikeRules;
import io.biplane.testbed.strike.TestEnding;
import io.biplane.testbed.strike.Verdict.Weight;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** A test with {@link Faults#EVERY_COMMIT} as one invocation: two references, and each point. */
@NullMarked
final class EveryCommit implements TestTemplateInvocationContext {
    private static final String POINT = "biplane.point";

    private final TestPlan plan;
    private final Claims claims;
    private final StrikeRules rules;
    private final SavedPoints saved;
    private final long seed;

    /** The name of the point that runs alone; empty if all run. */
    private final String wanted;

    private long startedAt;

    /** @param claims those that the runs have to make true */
    EveryCommit(TestPlan plan, Claims claims, ExtensionContext context) {
        this.plan = plan;
        this.claims = claims;
        this.seed = plan.only().map(TestPlan.Wanted::seed).orElse(1L);
        this.wanted = context.getConfigurationParameter(POINT).orElse("").strip();
        this.saved = new SavedPoints(
                plan.folders().corpus().resolve(plan.test().ofPackage() + SavedPoints.SUFFIX));
        refuseConflicts(context.getRequiredTestMethod());
        try {
            this.rules = StrikeRules.read(plan.folders().corpus().resolve(StrikeRules.FILE));
        } catch (IllegalArgumentException bad) {
            throw TestPlan.refused(plan.test(), String.valueOf(bad.getMessage()));
        }
    }

    static boolean isAskedFor(ExtensionContext context) {
        return TestElements.of(context)
                        .nearest(BiplaneTest.class)
                        .orElseThrow()
                        .annotation()
                        .faults()
                == Faults.EVERY_COMMIT;
    }

    private void refuseConflicts(Method method) {
        if (!plan.test().isApplication() || plan.test().isWithoutClusters()) {
            throw TestPlan.refused(
                    plan.test(),
                    "faults = EVERY_COMMIT strikes an application's connections, and this test has"
                            + " none: give it a parameter of type DataSource or Database, or make"
                            + " it a @SpringBootTest");
        }
        if (method.isAnnotationPresent(BiplaneTest.class)
                && WrittenElements.of(method, BiplaneTest.class).contains("seeds")) {
            throw TestPlan.refused(
                    plan.test(),
                    "faults = EVERY_COMMIT has one seed: remove 'seeds', and choose the seed with"
                            + " @Seed if you need another");
        }
        if (plan.only().filter(one -> !one.part().isWhole()).isPresent()) {
            throw TestPlan.refused(
                    plan.test(),
                    "faults = EVERY_COMMIT has no steps for biplane.only to select: run one point"
                            + " with -D" + POINT);
        }
    }

    @Override
    public String getDisplayName(int invocationIndex) {
        return wanted.isEmpty() ? "every commit" : wanted;
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
        return List.of(new OwnLifecycle(this::run));
    }

    private void run(ExtensionContext context) {
        FailedStart.refuseKnown(context);
        try (SharedBudget shared = new SharedBudget(context)) {
            run(shared, context);
        }
    }

    private void run(SharedBudget shared, ExtensionContext context) {
        startedAt = System.nanoTime();
        Trial trial = new Trial(plan, new TestBody(context), claims);
        StrikeRun first = StrikeRun.firstReference(rules);
        Baseline baseline = baseline(trial, first, context);
        List<Point> points = points(baseline);
        // No budget stops the first point or a saved one.
        Predicate<Point> mayRun = point -> point == points.getFirst()
                || saved.has(point.name())
                || !isBudgetOver() && !shared.isOver();
        List<Outcome> outcomes = points.stream()
                .sorted(Comparator.comparing(point -> !saved.has(point.name())))
                .gather(Gatherers.windowFixed(plan.folders().jobs()))
                .flatMap(some -> inParallel(
                        some.stream().filter(mayRun).toList(),
                        point -> strike(trial, first, baseline, point)))
                .sorted(Comparator.comparing(outcome -> points.indexOf(outcome.point())))
                .toList();
        claims.publishUncaught(context);
        conclude(new Coverage(baseline, outcomes, this::command), points.size(), context);
    }

    private boolean isBudgetOver() {
        return System.nanoTime() - startedAt >= plan.budgetNanos();
    }

    /** The second reference runs first: no later run repeats the one that sets static fields. */
    private Baseline baseline(Trial trial, StrikeRun first, ExtensionContext context) {
        long otherSeed = seed ^ 2;
        StrikeRun second = StrikeRun.secondReference(rules, true);
        Run cold = trial.with(second).run(otherSeed, Part.WHOLE, Optional.empty());
        FailedStart.refuse(plan, cold, context);
        Observation reference = reference(trial, first, seed, "");
        // The test may expect the ids that its fixtures usually get.
        Observation other = hasPassed(cold.result(), second)
                ? second.observation().orElseThrow()
                : reference(
                        trial,
                        StrikeRun.secondReference(rules, false),
                        otherSeed,
                        ", with other random values and a later clock");
        Baseline baseline = new Baseline(reference, other, rules);
        baseline.vacuity().ifPresent(why -> {
            throw new AssertionFailedError("vacuous: " + why
                    + Framework.of(context).stream()
                            .flatMap(one -> one.whyNothingCommits(context).stream())
                            .map(cause -> "\n" + cause)
                            .collect(Collectors.joining()));
        });
        return baseline;
    }

    private static Stream<Outcome> inParallel(List<Point> points, Function<Point, Outcome> strike) {
        return points.size() <= 1
                ? points.stream().map(strike)
                : points.stream().gather(Gatherers.mapConcurrent(points.size(), strike));
    }

    private static boolean hasPassed(TrialResult result, StrikeRun run) {
        return !result.isBroken()
                && result.skipped().isEmpty()
                && run.observation().isPresent();
    }

    private Observation reference(Trial trial, StrikeRun run, long ofSeed, String how) {
        Run ended = trial.with(run).run(ofSeed, Part.WHOLE, Optional.empty());
        TrialResult result = ended.result();
        result.skipped().ifPresent(assumption -> {
            throw assumption;
        });
        if (result.run().filter(all -> all.variants().size() > 1).isPresent()) {
            throw TestPlan.refused(
                    plan.test(),
                    "faults = EVERY_COMMIT and @Compare conflict: write a test for each variant");
        }
        if (!hasPassed(result, run)) {
            throw failure("the test fails without any fault" + how, ended);
        }
        if (result.verdict() == SwarmRun.Verdict.RAN_OUT) {
            throw new AssertionFailedError("ran out: a check is undecided, " + result.detail());
        }
        return run.observation().orElseThrow();
    }

    private static AssertionFailedError failure(String headline, Run ended) {
        TrialResult result = ended.result();
        return new AssertionFailedError(
                headline + ": " + result.kind() + "\n" + Secrets.redactText(result.detail())
                        + ended.connections() + "\n",
                result.cause().orElse(null));
    }

    private List<Point> points(Baseline baseline) {
        List<Point> all = baseline.points();
        List<Point> points = all.stream()
                .filter(point -> wanted.isEmpty() || point.name().equals(wanted))
                .toList();
        if (points.isEmpty()) {
            throw TestPlan.refused(
                    plan.test(),
                    POINT + "=" + wanted + " is no point of this test. Select the test with -Dtest,"
                            + " and use one of:\n  "
                            + all.stream().map(Point::name).collect(Collectors.joining("\n  ")));
        }
        return points;
    }

    private Outcome strike(Trial trial, StrikeRun first, Baseline baseline, Point point) {
        StrikeRun run = first.at(point);
        Run ended = wanted.isEmpty()
                ? trial.with(run).run(seed, Part.WHOLE, Optional.empty())
                : SeedInvocation.reported(
                        plan,
                        trial.with(run).repeatedBy(command(point)),
                        seed,
                        Part.WHOLE,
                        folder());
        TrialResult result = ended.result();
        boolean isOfCluster =
                result.isBroken() && result.cause().stream().allMatch(RunCrashed.class::isInstance);
        if (isOfCluster || run.observation().isEmpty()) {
            throw failure(command(point) + "\nthe run failed outside the test method", ended);
        }
        TestEnding ending = hasPassed(result, run)
                ? TestEnding.PASSED
                : TestEnding.of(
                        run.hasHung() ? TestEnding.Kind.HUNG : TestEnding.Kind.FAILED,
                        brief(result));
        return baseline.check(point, run.observation().get(), ending);
    }

    private static String brief(TrialResult failed) {
        return failed.skipped().isPresent()
                ? "an assumption failed"
                : failed.kind() + ": " + failed.detail().strip();
    }

    private Path folder() {
        return plan.folders()
                .reports()
                .resolve(plan.test().ofPackage())
                .resolve(wanted.isEmpty() ? "every-commit" : wanted.replace('/', '.'));
    }

    private String command(Point point) {
        return FailureText.replay(plan.test(), seed) + " -D" + POINT + "=" + point.name();
    }

    private void conclude(Coverage coverage, int pointCount, ExtensionContext context) {
        Path report = folder().resolve("report.html");
        if (wanted.isEmpty()) {
            write(report, CommitMatrix.page(plan.test().toString(), coverage));
        }
        Attachment.publish(context, folder());
        context.publishReportEntry("biplane.points", coverage.summary());
        List<String> findings = coverage.texts(Weight.FINDING);
        List<String> parts = new ArrayList<>(findings);
        parts.addAll(coverage.texts(Weight.LISTED));
        if (!wanted.isEmpty()) {
            parts.addAll(coverage.texts(Weight.FINE));
        }
        parts.add(coverage.summary());
        String text = String.join("\n", parts) + "\nreport  " + report + "\n";
        if (!findings.isEmpty()) {
            fail(coverage, findings, text);
        }
        boolean isCutShort = coverage.outcomes().size() < pointCount;
        if (isCutShort && isBudgetOver()) {
            throw new AssertionFailedError("ran out: the budget ended after "
                    + coverage.outcomes().size() + " of " + pointCount
                    + " points; raise the budget\n" + text);
        }
        if (coverage.struckCount() == 0) {
            throw new AssertionFailedError("vacuous: no run reached its point. Look for static"
                    + " state that changes the test's statements from run to run\n" + text);
        }
        try {
            refuseWhatShowsNothing(text);
        } catch (AssertionFailedError little) {
            if (isCutShort) {
                throw new TestAbortedException(
                        "biplane.budget ended the test early; " + little.getMessage());
            }
            if (wanted.isEmpty()) {
                throw little;
            }
        }
        // Build tools show no report entries, and an application may turn logging off.
        System.out.print(plan.test() + ": no finding"
                + (isCutShort ? " within biplane.budget\n" : "\n") + text);
    }

    private void fail(Coverage coverage, List<String> findings, String text) {
        boolean isExamined =
                !wanted.isEmpty() || plan.only().isPresent() && !plan.range().isPinned();
        Optional<ExpectedToFail> known = plan.knownBug().filter(_ -> !isExamined);
        if (known.filter(bug -> findings.stream().allMatch(one -> says(bug, one)))
                .isPresent()) {
            throw new TestAbortedException(
                    "fails as expected, " + known.get().value() + "\n" + text);
        }
        coverage.outcomes().stream()
                .filter(one -> coverage.weight(one) == Weight.FINDING
                        && plan.knownBug().isEmpty())
                .forEach(one -> saved.keep(one.point().name(), one.verdict().word()));
        throw new AssertionFailedError(text
                + known.map(bug -> "This is not what @ExpectedToFail expects: it does not say '"
                                + String.join("' or '", bug.saying()) + "' for every finding.\n")
                        .orElse(""));
    }

    private static boolean says(ExpectedToFail bug, String finding) {
        return bug.saying().length == 0 || Stream.of(bug.saying()).anyMatch(finding::contains);
    }

    private void refuseWhatShowsNothing(String text) {
        plan.knownBug().ifPresent(bug -> {
            throw new AssertionFailedError("no point shows the expected failure: " + bug.value()
                    + "; remove @ExpectedToFail if the bug is fixed\n" + text);
        });
        List<String> never = claims.neverTrue();
        if (!never.isEmpty()) {
            throw new AssertionFailedError(
                    "vacuous: in no run " + String.join(", and in none ", never) + "\n" + text);
        }
    }

    private void write(Path report, String page) {
        try {
            Folders.makeEmpty(folder());
            Files.writeString(report, page);
        } catch (IOException unwritable) {
            throw new UncheckedIOException("cannot write " + report, unwritable);
        }
    }
}
