package io.biplane.junit;

import io.biplane.junit.Trial.Run;
import io.biplane.junit.shrink.Course;
import io.biplane.junit.shrink.Part;
import io.biplane.junit.shrink.PartText;
import io.biplane.junit.shrink.Shrinker;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.shrink.Premises;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.extension.ExtensionConfigurationException;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Makes the failure of one seed smaller, and says what is left. */
final class Shrinking {
    /**
     * How much may be tried to make a failure smaller.
     *
     * @param runs at most
     * @param isOver asked before each: whether the test's budget has ended
     */
    record Limit(int runs, BooleanSupplier isOver) {
        /**
         * As many runs as are made where no time is given, so that the result is the same on any
         * machine. Our choice: enough for a dozen faults and some hundred operations.
         */
        private static final int RUNS = 60;

        /** Of a seed that was kept: its budget is for the search. */
        static Limit ofRuns(TestPlan plan) {
            return new Limit(plan.folders().shrinkRuns().orElse(RUNS), () -> false);
        }

        /** Of a seed that somebody wants to see: as it is, unless he says so. */
        static Limit ofWanted(TestPlan plan) {
            return new Limit(plan.folders().shrinkRuns().orElse(0), () -> false);
        }

        /** Of one that a search found: what is left of the budget, when there is one. */
        static Limit of(Search search) {
            boolean hasBudget = search.plan().budgetNanos() != Long.MAX_VALUE;
            int usual = hasBudget ? Integer.MAX_VALUE : RUNS;
            return new Limit(
                    search.plan().folders().shrinkRuns().orElse(usual), search::isBudgetOver);
        }
    }

    /**
     * A part may take twice the time of the whole run, and so much more: a test may wait in a loop
     * of its own for what a step that is left out would have done. Our choice.
     */
    private static final long SLACK_NANOS = 60_000_000_000L;

    private final TestPlan plan;
    private final Trial trial;
    private final Run whole;
    /** What no run may ever do, and was met on the way, each with the first part that did it. */
    private final Map<String, Part> others = new TreeMap<>();

    private int runs;
    private boolean needsNoFault;

    /** Why there is no smaller one, if there is none. */
    private String verdict = "the run cannot be made smaller";

    /** @param whole the run that failed */
    Shrinking(TestPlan plan, Trial trial, Run whole) {
        this.plan = plan;
        this.trial = trial;
        this.whole = whole;
    }

    /**
     * The smallest part of the run that was found to fail in the same way; the whole when nothing
     * can go, the test itself has a mistake, or what failed is that something did not happen: less
     * of everything makes it no clearer.
     */
    Part smallest(Limit limit) {
        boolean isAbsence = whole.result()
                .broken()
                .filter(kind -> kind == FailureClass.Kind.ABSENCE)
                .isPresent();
        if (limit.runs() <= 0
                || isAbsence
                || whole.result().isOfTestMistake()
                || whole.course().equals(Course.NONE)) {
            return Part.WHOLE;
        }
        long seed = whole.result().seed();
        BooleanSupplier isOver = () -> runs >= limit.runs() || limit.isOver().getAsBoolean();
        Part known = known(seed);
        boolean needsSteps = known.steps().filter(steps -> !steps.isEmpty()).isPresent()
                && plan.corpus().isKeptFor(seed, whole.result().kind());
        if (!needsSteps && !isOver.getAsBoolean() && failsWithoutSteps()) {
            verdict = "not shrunk: the test also fails without any step, so it waits for the steps'"
                    + " effect or does not depend on them";
            plan.corpus().keepOnly(seed, "");
            // An application's threads race without any fault.
            needsNoFault = plan.test().isApplication();
            return needsNoFault ? Part.WHOLE.withSteps(List.of()) : Part.WHOLE;
        }
        Part smallest = new Shrinker(
                        this::failing, whole.course(), whole.removable(), premises(), isOver)
                .shrink(known);
        if (isOver.getAsBoolean()) {
            verdict = "no smaller run was found before the budget or biplane.shrink was used up";
        }
        plan.corpus().keepOnly(seed, smallest.toString());
        return smallest;
    }

    /**
     * A test that waits for the effect of its fault fails at the same line without that fault, and
     * would go on to when the bug is mended.
     */
    private boolean failsWithoutSteps() {
        boolean isOfTest = whole.result()
                .cause()
                .filter(one -> !(one instanceof RunCrashed))
                .isPresent();
        return isOfTest
                && !whole.course().steps().isEmpty()
                && failing(Part.WHOLE.withSteps(List.of())).isPresent();
    }

    private Premises premises() {
        List<CheckResult> failed = whole.result().run().stream()
                .filter(run -> whole.result().broken().equals(Optional.of(FailureClass.Kind.STEP)))
                .flatMap(run -> run.variants().stream())
                .flatMap(variant -> variant.findings().checks().stream())
                .filter(check -> check.outcome() == Outcome.BROKEN)
                .toList();
        return Premises.of(whole.course().fired(), whole.course().loads(), failed);
    }

    /** What was enough when this seed failed before. */
    private Part known(long seed) {
        try {
            return PartText.parse(plan.corpus().only(seed));
        } catch (IllegalArgumentException changed) {
            return Part.WHOLE;
        }
    }

    private Optional<Course> failing(Part part) {
        runs++;
        try {
            long limitNanos = 2 * whole.course().endNanos() + SLACK_NANOS;
            Run run = trial.within(limitNanos).run(whole.result().seed(), part, Optional.empty());
            if (run.course().endNanos() >= limitNanos) {
                return Optional.empty();
            }
            if (run.result().kind().equals(whole.result().kind())) {
                boolean isOfBound =
                        run.result().broken().equals(Optional.of(FailureClass.Kind.THRESHOLD));
                return isOfBound
                                && ThresholdResult.haveHarsherRatio(
                                        thresholds(run), thresholds(whole))
                        ? Optional.empty()
                        : Optional.of(run.course());
            }
            if (run.result().cause().filter(RunCrashed.class::isInstance).isPresent()) {
                others.putIfAbsent(run.result().kind(), part);
            }
            return Optional.empty();
        } catch (ExtensionConfigurationException impossible) {
            return Optional.empty();
        }
    }

    private static List<ThresholdResult> thresholds(Run of) {
        return of.result().run().stream()
                .flatMap(run -> run.variants().stream())
                .flatMap(variant -> variant.findings().thresholds().stream())
                .toList();
    }

    /** Says what is enough; nothing when nothing was tried. */
    List<String> about(Run told) {
        List<String> lines = new ArrayList<>();
        String tried = " (" + counted(runs, "run") + " tried)";
        if (told == whole && runs > 0) {
            lines.add(verdict + tried);
        } else if (runs > 0) {
            int steps = whole.course().steps().size();
            int operations = whole.course().operationCount();
            // Those of closed loads depend on the answers, and are not counted.
            lines.add(told.course().steps().size() + " of " + counted(steps, "step")
                    + (operations == 0
                            ? ""
                            : " and " + told.course().operationCount() + " of "
                                    + counted(operations, "operation"))
                    + " are enough" + tried);
            if (needsNoFault) {
                lines.add(
                        "the test also fails without any fault: the bug needs none, or the test waits for a fault's effect");
            }
            lines.add("the whole run: "
                    + FailureText.replay(plan.test(), whole.result().seed()));
        }
        others.forEach((kind, part) -> lines.add("other failures found while shrinking: " + kind
                + "; " + FailureText.replay(plan.test(), whole.result().seed(), part)));
        return lines;
    }

    /** Says that a smaller run failed once, and not again. */
    List<String> unsure() {
        return List.of("a smaller run failed once and passed when it ran again: the test depends on"
                + " something other than its seed, such as static state");
    }

    private static String counted(int count, String what) {
        return count + " " + what + (count == 1 ? "" : "s");
    }
}
