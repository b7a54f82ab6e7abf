package io.biplane.search.shrink;

import io.biplane.report.outline.FailureWords;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.ShellWord;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.shrink.Cuts;
import io.biplane.runner.shrink.Pairings;
import io.biplane.runner.shrink.Premises;
import io.biplane.runner.shrink.Size;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.scenario.expect.Bound;
import io.biplane.scenario.expect.Check;
import io.biplane.scenario.expect.LoadMetric;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.expect.Scope;
import io.biplane.scenario.expect.Threshold;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.NamedVariants;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.draw.StepIds;
import io.biplane.scenario.language.grammar.Forks;
import io.biplane.scenario.language.grammar.KeyPath;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.grammar.StepKeys;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.Variant;
import io.biplane.scenario.timeline.MarkVerb;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.shrink.Judge.Judged;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Outcome;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A run that fails, as it was found.
 *
 * @param tree the file of the variant that fails, without anything random
 * @param scenario of that file
 * @param judged its run
 * @param failure the worst of what it broke
 */
public record Baseline(Tree tree, Scenario scenario, Judged judged, FailureClass failure) {
    private static final String COMPARE = ScenarioKeys.COMPARE.name();
    private static final Set<LoadMetric> OF_MANY = EnumSet.of(
            LoadMetric.AVAILABILITY,
            LoadMetric.THROUGHPUT,
            LoadMetric.MEAN,
            LoadMetric.P50,
            LoadMetric.P90,
            LoadMetric.P95,
            LoadMetric.P99,
            LoadMetric.P999,
            LoadMetric.SERVICE_P99);
    private static final Set<LoadMetric> OF_THE_WORST =
            EnumSet.of(LoadMetric.UNAVAILABLE, LoadMetric.MAX);
    private static final long ROUND_NANOS = 100_000_000L;

    /**
     * Runs a file's variants, and takes the first with the worst failure: that is the one a swarm
     * tells.
     *
     * @param wanted label of the only variant to look at
     * @throws CommandFailure when none does, or the user interrupts
     */
    public static Baseline of(
            Failing failing, Optional<String> wanted, Judge judge, BooleanSupplier interrupted)
            throws InvalidScenario {
        ScenarioFile file = failing.file();
        List<Scenario> scenarios = file.scenarios(file.seed());
        List<String> labels =
                scenarios.stream().map(scenario -> scenario.variant().label()).toList();
        if (wanted.isPresent() && !labels.contains(wanted.get())) {
            throw CommandFailure.usage("there is no variant '" + wanted.get() + "'; "
                    + (labels.equals(List.of(""))
                            ? "the file compares nothing"
                            : "variants: " + String.join(", ", labels)));
        }
        List<FailureClass> absent = new ArrayList<>();
        List<Baseline> failed = new ArrayList<>();
        for (int i = 0; i < scenarios.size(); i++) {
            Scenario scenario = scenarios.get(i);
            if (wanted.isPresent() && !labels.get(i).equals(wanted.get())) {
                continue;
            }
            Tree tree = narrowed(file.shortened(file.seed()), scenario.variant());
            Judged judged = judge.run(TreeWriter.write(tree), interrupted)
                    .orElseThrow(() -> new CommandFailure(
                            ExitCode.INTERRUPTED, "interrupted before the run had failed"));
            if (judged.digest().isPresent()) {
                failing.check(i, judged.digest().get(), judge.buildId());
            }
            Optional<FailureClass> worst = judged.run().failures().stream()
                    .filter(failure -> failure.kind() != FailureClass.Kind.ABSENCE)
                    .findFirst();
            worst.ifPresent(failure -> failed.add(
                    new Baseline(tree, scenario, judged, failure).withFixedHorizon(judge)));
            absent.addAll(judged.run().failures());
        }
        return failed.stream()
                .min(Comparator.comparing(Baseline::failure))
                .orElseThrow(() -> nothingToShrink(failing, absent));
    }

    /** The instant at which {@code horizon: auto} ended the run takes the place of its limit. */
    private Baseline withFixedHorizon(Judge judge) {
        if (!scenario.times().isAuto()) {
            return this;
        }
        long endNanos = Math.max(scenario.times().lengthNanosMin(), judged.endedAtNanos());
        Tree fixed = Overlay.set(
                        Overlay.without(tree, ScenarioKeys.MAX_HORIZON.name()),
                        ScenarioKeys.HORIZON.name(),
                        new Tree.Scalar(DurationText.print(endNanos), true, tree.position()))
                .orElseThrow();
        return judge.read(TreeWriter.write(fixed))
                .map(read -> new Baseline(fixed, read, judged, failure))
                .orElse(this);
    }

    private static CommandFailure nothingToShrink(Failing failing, List<FailureClass> absent) {
        ScenarioFile file = failing.file();
        String run = ShellWord.biplane("run", file.file())
                + failing.flags().stream().map(flag -> " " + flag).collect(Collectors.joining());
        String seed = "seed " + file.seed();
        return CommandFailure.usage(
                absent.isEmpty()
                        ? "nothing fails with " + seed + "; find a seed that does: " + run
                                + " --seeds 1..200"
                        : "with " + seed + " something did not happen that had to ("
                                + absent.get(0) + "); see what did"
                                + " happen: " + run + " --seed "
                                + file.seed() + " --verbose");
    }

    /** The file with this variant alone. */
    private static Tree narrowed(Tree whole, Variant variant) {
        Tree file = NamedVariants.inlined(whole, variant);
        if (!(file.at(COMPARE).orElse(file) instanceof Tree.Mapping compare)
                || compared(variant).isEmpty()) {
            return file;
        }
        List<Tree.Entry> entries = new ArrayList<>();
        for (Variant.Choice choice : compared(variant)) {
            Tree.Entry entry = compare.entry(choice.path()).orElseThrow();
            entries.add(new Tree.Entry(
                    entry.key(),
                    new Tree.Sequence(
                            List.of(chosen(entry.value(), choice)),
                            entry.value().position())));
        }
        return Overlay.set(file, COMPARE, new Tree.Mapping(entries, compare.position()))
                .orElseThrow();
    }

    private static List<Variant.Choice> compared(Variant variant) {
        return variant.choices().stream().filter(choice -> !choice.isNamed()).toList();
    }

    private static Tree chosen(Tree values, Variant.Choice choice) {
        return ((Tree.Sequence) values)
                .items().stream()
                        .filter(value -> value instanceof Tree.Scalar scalar
                                && scalar.text().equals(choice.value()))
                        .findFirst()
                        .orElseThrow();
    }

    /**
     * The file with what the failure is about alone: the steps that were carried out, one
     * expectation, and values in place of those compared unless the expectation names one.
     */
    Tree plain(Judge judge) {
        List<String> ids = scenario.timeline().stream().map(TimelineStep::id).toList();
        // A value of 'omit' that stays compared names its steps.
        boolean namesSteps = scenario.variant().choices().stream()
                .anyMatch(choice ->
                        choice.path().equals(ScenarioKeys.OMIT.name()) && isNamed(choice));
        Tree plain = Cuts.withSteps(
                tree,
                Cuts.steps(tree).stream()
                        .filter(step -> namesSteps
                                || step.at(StepKeys.ID.name())
                                        .filter(id -> id instanceof Tree.Scalar scalar
                                                && ids.contains(scalar.text()))
                                        .isPresent())
                        .toList());
        plain = Overlay.without(plain, ScenarioKeys.DESCRIPTION.name());
        for (Variant.Choice choice : compared(scenario.variant())) {
            if (!isNamed(choice)) {
                plain = Overlay.without(with(plain, choice), List.of(COMPARE, choice.path()));
            }
        }
        if (!CheckResult.isOfStrict(failure.name())) {
            // A step that a shorter run cuts off would be a worse failure.
            plain = Overlay.without(plain, ScenarioKeys.STRICT.name());
        }
        // After the choices: one of them may name steps that are gone.
        plain = Overlay.without(plain, ScenarioKeys.FAULTS.name());
        plain = Overlay.without(plain, ScenarioKeys.OMIT.name());
        if (plain.at(COMPARE).map(Tree::keys).orElse(List.of()).isEmpty()) {
            plain = Overlay.without(plain, COMPARE);
        }
        // A value that was compared may be a random one.
        plain = scenario.variant().choices().isEmpty() ? plain : judge.definite(plain);
        return Expected.only(plain, failure, judge);
    }

    /** Whether what is broken is expected of this value alone. */
    private boolean isNamed(Variant.Choice choice) {
        return Stream.concat(
                        bounds().map(bound -> bound.scope().variant()),
                        scenario.expectations().always().stream()
                                .filter(check -> check.label().equals(failure.name()))
                                .map(Check::variant))
                .anyMatch(Optional.of(choice.writtenLabel())::equals);
    }

    private Tree with(Tree file, Variant.Choice choice) {
        Tree value = chosen(tree.at(COMPARE, choice.path()).orElseThrow(), choice);
        return KeyPath.parse(choice.path()).set(file, value).orElse(file);
    }

    /**
     * A smaller file in which what is still compared has in its own place, too, the value that
     * runs.
     */
    Tree withComparedValues(Tree smaller) {
        Tree file = smaller;
        for (Variant.Choice choice : scenario.variant().choices()) {
            file = smaller.at(COMPARE, choice.path()).isPresent() ? with(file, choice) : file;
        }
        return file;
    }

    /** What fails, and in which variant. */
    public String what() {
        String label = scenario.variant().label();
        return FailureWords.of(failure, judged.run())
                + (label.isEmpty() ? "" : " (variant " + label + ")");
    }

    /** The bounds that the failure is about. */
    Stream<Threshold> bounds() {
        return scenario.expectations().thresholds().stream()
                .filter(bound -> bound.text().equals(failure.name()));
    }

    /**
     * The same run with nothing behind an instant, and with the one expectation that is broken.
     * Whether it still fails has to be seen.
     */
    public Optional<Scenario> until(long nanos, Judge judge) {
        return judge.read(TreeWriter.write(Cuts.until(plain(judge), nanos)));
    }

    /**
     * Whether the failure is one of many operations together, such as a share or a percentile:
     * picked one by one, the bad ones alone would break any bound.
     */
    boolean isOfMany() {
        return isOf(OF_MANY::contains) || CheckResult.isOfUnansweredLoad(failure.name());
    }

    /**
     * Whether the failure is that nobody was served for a time: without those who were, a fault
     * that has befallen a single client would do.
     */
    boolean isOfSilence() {
        return isOf(LoadMetric.UNAVAILABLE::equals);
    }

    private boolean isOf(Predicate<LoadMetric> isMeant) {
        return bounds().anyMatch(bound ->
                bound.metric() instanceof Metric.OfLoad ofLoad && isMeant.test(ofLoad.metric()));
    }

    Premises premises() {
        return Premises.of(
                judged.fired().stream()
                        .map(window -> scenario.steps(window.step()).get(0))
                        .toList(),
                scenario.loads(),
                judged.run().variants().stream()
                        .flatMap(variant -> variant.checks().stream())
                        .filter(failure::includes)
                        .toList());
    }

    /**
     * The id of the step with whose end a bound {@code after} all steps begins: without it that
     * would measure what an earlier fault leaves behind.
     */
    Optional<String> lastStepOfBound() {
        Scope.Window afterAll = new Scope.After(Optional.empty());
        return judged.fired().stream()
                .filter(window ->
                        bounds().anyMatch(bound -> bound.scope().window().equals(afterAll)))
                .filter(window ->
                        !(scenario.steps(window.step()).get(0).verb() instanceof MarkVerb))
                .max(Comparator.comparingLong(window -> window.endNanos(scenario.horizonNanos())))
                .map(FaultWindow::step);
    }

    /**
     * Whether a bound is broken, which is one on these clusters with these settings; that a load
     * gets an answer at all is one, too.
     */
    boolean isOfBound() {
        return failure.kind() == FailureClass.Kind.THRESHOLD
                || CheckResult.isOfUnansweredLoad(failure.name());
    }

    /**
     * Whether something took too long: a bound, a step under {@code strict}, or a recovery in a
     * quiet window. On other clusters, or with the usual timings, anything might.
     */
    boolean isOfTimes() {
        return isOfBound()
                || CheckResult.isOfStrict(failure.name())
                || CheckResult.isOfQuiet(failure.name());
    }

    /**
     * Of a broken bound, a file without its steps, but for marks and the times of those that the
     * bound's window hangs on. Empty for other failures.
     */
    Optional<Tree> control(Tree file) {
        if (failure.kind() != FailureClass.Kind.THRESHOLD) {
            return Optional.empty();
        }
        List<String> needed = Stream.concat(
                        lastStepOfBound().stream(),
                        bounds().flatMap(bound -> bound.scope().window().reference().stream())
                                .flatMap(name ->
                                        TimelineStep.meant(name, scenario.timeline()).stream())
                                .map(TimelineStep::id))
                .toList();
        Tree windows = Cuts.keeping(
                file,
                Cuts.steps(file).stream()
                        .filter(step -> Forks.markOf(step).isPresent()
                                || StepIds.written(step)
                                        .filter(needed::contains)
                                        .isPresent())
                        .toList());
        return Optional.of(Cuts.withSteps(
                windows,
                Cuts.steps(windows).stream().map(Variations::withoutEffect).toList()));
    }

    /** Whether another run has the failure, beside whatever else. */
    boolean isBrokenIn(Judged other) {
        return other.run().failures().contains(failure);
    }

    /** Whether what is broken has to hold of any run, whatever its faults. */
    boolean isOfSafety() {
        return failure.kind().isOfSafety() && !isOfBound();
    }

    /** What has to hold of any run does so however long a fault lasts. */
    Pairings pairings() {
        return isOfSafety()
                ? Pairings.NONE
                : Pairings.of(judged.fired(), id -> scenario.steps(id).get(0));
    }

    /**
     * Whether another run fails in the same way, and in no worse one, which every command would
     * tell first. What the file has allowed by {@code not} is worse in any file without that.
     */
    boolean isShownBy(Judged other) {
        List<FailureClass> failures = other.run().failures();
        boolean allowsWorse = !scenario.expectations().always().stream().allMatch(Check::hasToHold);
        return failures.contains(failure)
                && (allowsWorse || failures.get(0).equals(failure))
                && !ThresholdResult.haveHarsherRatio(thresholds(other), thresholds(judged));
    }

    private static List<ThresholdResult> thresholds(Judged of) {
        return of.run().variants().stream()
                .flatMap(variant -> variant.thresholds().stream())
                .toList();
    }

    /** How much there is until the failure is over. */
    public Size size() {
        return Size.of(scenario, endNanos());
    }

    /**
     * By when the run had failed, whatever came then. That is before the {@linkplain #endNanos end}
     * of a bound's window if one outage or one latency had passed the bound.
     */
    public long failedByNanos() {
        return thresholds(judged).stream()
                .filter(found -> found.outcome() == Outcome.BROKEN
                        && found.threshold().text().equals(failure.name()))
                .filter(found -> found.threshold().metric() instanceof Metric.OfLoad ofLoad
                        && OF_THE_WORST.contains(ofLoad.metric()))
                .filter(found -> found.threshold().bound() instanceof Bound.Absolute bound
                        && !bound.asksForMore())
                .flatMapToLong(found -> found.atNanos().stream()
                        .map(at -> at + (long) found.threshold().bound().limit()))
                .map(Baseline::roundedUp)
                .reduce(endNanos(), Math::min);
    }

    private static long roundedUp(long nanos) {
        return (nanos + ROUND_NANOS - 1) / ROUND_NANOS * ROUND_NANOS;
    }

    /** When the failure was over: no later moment has anything to do with it. */
    public long endNanos() {
        LongStream ends = judged.run().variants().stream()
                .flatMapToLong(variant -> LongStream.concat(
                        variant.thresholds().stream()
                                .filter(found -> found.outcome() == Outcome.BROKEN)
                                .filter(found -> found.threshold().text().equals(failure.name()))
                                .mapToLong(found -> found.untilNanos()),
                        variant.checks().stream()
                                .filter(failure::includes)
                                .filter(found -> !CheckResult.isOfStrict(found.name()))
                                .flatMapToLong(found -> found.atNanos().stream())
                                .filter(at -> at > 0)));
        long end = judged.run().isStopped()
                ? judged.endedAtNanos() + 1
                : ends.min().orElse(scenario.horizonNanos());
        return Math.min(scenario.horizonNanos(), roundedUp(end));
    }
}
