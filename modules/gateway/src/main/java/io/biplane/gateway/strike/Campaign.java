package io.biplane.gateway.strike;

import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.strike.Baseline;
import io.biplane.testbed.strike.Counted;
import io.biplane.testbed.strike.Coverage;
import io.biplane.testbed.strike.Observation;
import io.biplane.testbed.strike.Outcome;
import io.biplane.testbed.strike.Point;
import io.biplane.testbed.strike.StrikeRules;
import io.biplane.testbed.strike.TestEnding;
import io.biplane.testbed.strike.Verdict;
import io.biplane.testbed.strike.Verdict.Weight;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Strikes the sites of many tests, each in the first test that reaches it. One thread. */
public final class Campaign {
    /** How many tests may try a site whose errors only ever reach the test. */
    private static final int TESTS_MAX = 3;

    private final StrikeRules rules;
    private final String wanted;
    private final long budgetNanos;
    private final BooleanSupplier isStopped;
    private final Consumer<String> progress;
    private final Repetition.Shared shared;
    private final Tally tally = new Tally();

    /** How many more tests may try each site. */
    private final Map<String, Integer> triesLeft = new LinkedHashMap<>();

    private long spentNanos;
    private long beganNanos;

    /** A test that can be run again. */
    public interface Test {
        String name();

        /** What repeats one of its points. */
        String command(String point);

        /**
         * Runs it from the same rows as each other time, and calls the repetition's begin and end.
         */
        TestEnding repeat(Repetition repetition);
    }

    /**
     * Starts with no site.
     *
     * @param wanted the name of the only point to strike; empty for all
     * @param budgetNanos the real time of all repetitions together
     * @param progress takes a line for each point
     */
    public Campaign(
            StrikeRules rules,
            String wanted,
            long budgetNanos,
            BooleanSupplier isStopped,
            Consumer<String> progress) {
        this.rules = rules;
        this.wanted = wanted;
        this.budgetNanos = budgetNanos;
        this.isStopped = isStopped;
        this.progress = progress;
        this.shared = new Repetition.Shared(rules, new TreeSet<>(), this::isOver);
    }

    /** Why a scenario's cluster cannot be used, with the fix. */
    public static Optional<String> conflict(Scenario scenario) {
        return Optional.of(
                        "needs one cluster, and compares each fault with runs that have none: remove other clusters, loads and faults from the scenario file")
                .filter(_ -> scenario.clusters().size() > 1
                        || !scenario.loads().isEmpty()
                        || scenario.timeline().stream().anyMatch(TimelineStep::disturbs));
    }

    public Tally tally() {
        return tally;
    }

    /** Notes the sites that a test has reached, and returns whether it should be struck now. */
    public boolean needs(String test, Collection<String> sites) {
        sites.forEach(site -> tally.reached(site, test));
        boolean isNeeded = sites.stream().anyMatch(this::isOpen)
                || !wanted.isEmpty() && !sites.isEmpty() && tally.struckCount() == 0;
        beganNanos = System.nanoTime();
        return isNeeded && !isOver();
    }

    private boolean isOpen(String site) {
        return triesLeft.getOrDefault(site, TESTS_MAX) > 0
                && (wanted.isEmpty() || wanted.startsWith(site + "/"));
    }

    private boolean isOver() {
        if (isStopped.getAsBoolean()) {
            tally.cutShort("the run was stopped");
        } else if (spentNanos + System.nanoTime() - beganNanos >= budgetNanos) {
            tally.cutShort("the budget has ended");
        }
        return tally.isCutShort();
    }

    /**
     * Runs a test's references, and the points of its sites that are still open.
     *
     * @param reached the sites of an earlier run of it
     */
    public void strike(Test test, Collection<String> reached) {
        beganNanos = System.nanoTime();
        progress.accept(test.name() + ": two runs without faults");
        Repetition first = new Repetition(shared, null, null);
        Optional<Observation> one = reference(test, first);
        Optional<Observation> two = one.isEmpty() || first.sites().isEmpty()
                ? one
                : reference(test, new Repetition(shared, first, null));
        two.map(second -> new Baseline(one.orElseThrow(), second, rules))
                .ifPresent(baseline -> strike(test, first, baseline, reached));
        spentNanos += System.nanoTime() - beganNanos;
    }

    private Optional<Observation> reference(Test test, Repetition run) {
        TestEnding ending = test.repeat(run);
        if (run.isFirstReference() && ending.kind() == TestEnding.Kind.PASSED) {
            run.sites().forEach(site -> tally.reached(site, test.name()));
        }
        if (isOver()) {
            return Optional.empty();
        }
        if (ending.kind() != TestEnding.Kind.PASSED || run.observation().isEmpty()) {
            tally.skipped("not repeatable", test.name(), ending.detail());
            return Optional.empty();
        }
        return run.observation();
    }

    private void strike(
            Test test, Repetition first, Baseline baseline, Collection<String> reached) {
        List<Point> points = baseline.points().stream()
                .filter(point -> isOpen(point.site().name()))
                .filter(point -> wanted.isEmpty() || point.name().equals(wanted))
                .toList();
        Stream.concat(
                        reached.stream(),
                        points.stream().map(point -> point.site().name()))
                .distinct()
                .forEach(site -> triesLeft.put(site, triesLeft.getOrDefault(site, TESTS_MAX) - 1));
        Optional<String> vacuity = baseline.vacuity();
        if (vacuity.isPresent()) {
            tally.skipped("vacuous", test.name(), vacuity.get());
            return;
        }
        tally.planned(test.name(), baseline.points(), points);
        List<Outcome> outcomes = new ArrayList<>();
        for (Point point : points) {
            Optional<Outcome> outcome =
                    run(test, first, new Repetition.Aim(baseline, point, false));
            if (outcome.isEmpty()) {
                return;
            }
            boolean isFinding = rules.weight(outcome.get()) == Weight.FINDING;
            outcomes.add(
                    isFinding ? confirmed(test, first, baseline, outcome.get()) : outcome.get());
            Verdict verdict = outcomes.getLast().verdict();
            if (isFinding
                    || !List.of(Verdict.REPORTED, Verdict.NOT_RETRIED, Verdict.NOT_STRUCK)
                            .contains(verdict)) {
                triesLeft.put(point.site().name(), 0);
            }
            tally.struck(
                    test.name(), new Coverage(baseline, outcomes, one -> test.command(one.name())));
            progress.accept("  " + outcomes.size() + " of " + Counted.of(points.size(), "point")
                    + ", " + point.name() + ": " + verdict.word());
        }
    }

    private Optional<Outcome> run(Test test, Repetition first, Repetition.Aim aim) {
        if (isOver()) {
            return Optional.empty();
        }
        Repetition run = new Repetition(shared, first, aim);
        TestEnding ending = test.repeat(run);
        return Optional.of(run.observation()
                        .map(seen -> aim.baseline().check(aim.point(), seen, ending))
                        .orElseGet(() -> new Outcome(
                                aim.point(),
                                Verdict.NOT_STRUCK,
                                "the test did not begin: " + ending.detail(),
                                List.of())))
                .filter(_ -> !isOver());
    }

    private Outcome confirmed(Test test, Repetition first, Baseline baseline, Outcome finding) {
        Optional<Outcome> again =
                run(test, first, new Repetition.Aim(baseline, finding.point(), true));
        return again.filter(one -> rules.weight(one) == Weight.FINDING)
                .orElseGet(() -> new Outcome(
                        finding.point(),
                        Verdict.UNCLEAR,
                        "one run gave " + finding.verdict().word() + ", and "
                                + again.map(one ->
                                                "a second one " + one.verdict().word())
                                        .orElse("no time was left to confirm it")
                                + ". In the first, " + finding.reason(),
                        finding.story()));
    }
}
