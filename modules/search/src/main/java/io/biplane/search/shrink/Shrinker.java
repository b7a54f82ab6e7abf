package io.biplane.search.shrink;

import io.biplane.base.random.DrawOverride;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.shrink.Cuts;
import io.biplane.runner.shrink.DeltaDebugging;
import io.biplane.runner.shrink.Pairings;
import io.biplane.runner.shrink.Premises;
import io.biplane.runner.shrink.Size;
import io.biplane.runner.shrink.Size.Operation;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.scenario.language.grammar.ClusterKeys;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes a failing scenario smaller as long as it fails in the same way. First boldly, so that what
 * is tried later takes less time; then by delta debugging over each kind of thing there is in the
 * file, again and again until nothing more can go.
 */
final class Shrinker {
    /** Of so many operations one is left at first. Our choice. */
    private static final List<Integer> THINNED = List.of(64, 16, 4);

    private static final long SECOND_NANOS = 1_000_000_000L;

    private final Judge judge;
    private final Trials trials;
    private final Baseline baseline;
    private final Tree plain;
    private final Consumer<Tree> smaller;
    private final OperationCuts operationCuts;
    /** Ids of steps that stay whatever is tried. */
    private final List<String> fixed = new ArrayList<>();

    private Premises premises = Premises.NONE;

    private Pairings pairings = Pairings.NONE;

    /** The smallest file so far that fails as wanted. */
    private Tree best;

    /**
     * A shrinker of one failing file.
     *
     * @param baseline how the file given failed
     * @param smaller told of each smaller file that fails
     */
    Shrinker(Judge judge, Trials trials, Baseline baseline, Consumer<Tree> smaller) {
        this.judge = judge;
        this.trials = trials;
        this.best = baseline.tree();
        this.baseline = baseline;
        this.plain = baseline.plain(judge);
        this.operationCuts = new OperationCuts(baseline);
        this.smaller = smaller;
    }

    /** Shrinks it. */
    Tree shrink() {
        premises = baseline.premises();
        fixed.addAll(premises.steps());
        baseline.lastStepOfBound().ifPresent(fixed::add);
        pairings = baseline.pairings().among(Cuts.ids(plain));
        begin();
        goOnWith(RareDecisions.settledAtOnce(best, judge, trials));
        Tree loaded = Cuts.until(plain, baseline.endNanos());
        do {
            do {
                leaveOutAll();
            } while (fewerStepsWithMoreLoad(loaded));
        } while (fewerStepsOnceTidied());
        horizonBehindTheStop();
        if (goOnWith(RareDecisions.settled(best, judge, trials))) {
            horizonBehindTheStop();
        }
        return best;
    }

    /** Takes a file that is known to fail; whether it is another, and its run was the last. */
    private boolean goOnWith(Tree failing) {
        boolean isAnother = !text(failing).equals(text(best));
        best = failing;
        return isAnother && firstOf(List.of(failing)).isPresent();
    }

    private void begin() {
        long endNanos = baseline.endNanos();
        Tree named = DrawnNodes.written(plain, baseline, judge);
        if (baseline.isOfBound()) {
            // Steps are judged with all operations, and stay then: with few, clients are cold, or
            // keep sessions that they would have left, and other steps break the bound.
            firstOf(Stream.of(named, plain)
                    .flatMap(file -> Stream.of(Cuts.until(file, endNanos), file))
                    .toList());
            steps();
            fixed.addAll(pairings.withoutNeeded(Cuts.ids(best)));
            boldly(best, endNanos);
        } else if (!boldly(named, endNanos) && !named.equals(plain)) {
            boldly(plain, endNanos);
        }
        if (baseline.failure().kind().endsRun() && best.at(Expected.EXPECT).isPresent()) {
            firstOf(List.of(Overlay.without(best, Expected.EXPECT)));
        }
    }

    private void leaveOutAll() {
        for (String before = ""; !before.equals(text(best)) && !trials.isOver(); ) {
            before = text(best);
            steps();
            evenLatencies();
            points();
            overrides();
            details();
            if (!baseline.isOfMany()) {
                shorterRun();
                if (!premises.needsLoads()) {
                    openLoads();
                    operations();
                }
                if (!premises.restsOnAll()) {
                    shorterSteps();
                }
            }
        }
    }

    /**
     * Names nodes, takes idle time out and lowers numbers. That makes another run, which may need
     * fewer steps.
     *
     * @return whether a step went
     */
    private boolean fewerStepsOnceTidied() {
        if (premises.restsOnAll()) {
            return false;
        }
        certainNodes();
        // A bound, or what a step demands, would be broken by coming too early alone.
        if (baseline.isOfSafety() && soonerSteps()) {
            shorterRun();
        }
        if (!baseline.isOfTimes()) {
            fewer(() -> Counts.ofClusters(best));
        }
        // Operations that share a client wait for each other, which would break any bound.
        if (!baseline.isOfMany() && !baseline.isOfSilence() && !premises.needsLoads()) {
            fewer(() -> Counts.ofLoads(best, scenario()));
        }
        int stepCount = Cuts.steps(best).size();
        steps();
        return Cuts.steps(best).size() < stepCount;
    }

    /** Whether it fails: without load, with little of it, until an instant, or as it is. */
    private boolean boldly(Tree file, long endNanos) {
        Tree cut = Cuts.until(file, endNanos);
        List<Tree> bold = new ArrayList<>();
        if (!premises.needsLoads()) {
            bold.add(Overlay.without(cut, Cuts.LOAD));
            THINNED.forEach(every -> bold.add(thinned(cut, every)));
        }
        bold.add(cut);
        bold.add(file);
        return firstOf(bold).isPresent();
    }

    /**
     * Comes before operations are cut: drawn latencies are dealt in the order of use, so each
     * operation that goes gives all later packets other ones, and may take the failure with it.
     */
    private void evenLatencies() {
        if (!hasEvenLatencies()) {
            Tree usual = best;
            for (List<String> section : Cuts.LATENCIES) {
                usual = Overlay.without(usual, section);
            }
            firstOf(Stream.of(baseline.isOfTimes() ? best : usual, best)
                    .distinct()
                    .map(Cuts::withEvenLatencies)
                    .toList());
        }
    }

    private boolean hasEvenLatencies() {
        return text(Cuts.withEvenLatencies(best)).equals(text(best));
    }

    /** The file with every so many-th operation of each load. */
    private Tree thinned(Tree file, int every) {
        Tree thin = file;
        for (LoadSpec load : judge.read(text(file)).map(Scenario::loads).orElse(List.of())) {
            List<Operation> all = Size.operations(load, load.arrivals().untilNanos());
            thin = all.isEmpty()
                    ? thin
                    : Cuts.only(thin, load.name(), operationCuts.sample(load, all, every));
        }
        return thin;
    }

    private static String text(Tree file) {
        return TreeWriter.write(file);
    }

    /** Goes on with the first that fails as wanted. */
    private OptionalInt firstOf(List<Tree> candidates) {
        List<Integer> places = IntStream.range(0, candidates.size())
                .filter(place -> hasFixedSteps(candidates.get(place)))
                .boxed()
                .toList();
        OptionalInt failing =
                trials.firstFailing(places.stream().map(candidates::get).toList(), plain).stream()
                        .map(places::get)
                        .findFirst();
        failing.ifPresent(index -> {
            best = candidates.get(index);
            smaller.accept(best);
        });
        return failing;
    }

    private boolean hasFixedSteps(Tree file) {
        List<String> ids = Cuts.ids(file);
        return ids.containsAll(fixed)
                && (pairings.areKept(ids::contains)
                        || judge.read(text(file))
                                .filter(cut ->
                                        pairings.before(cut.horizonNanos()).areKept(ids::contains))
                                .isPresent());
    }

    /**
     * Leaves out as much of a list as can go; {@code with} makes the file that has a part of it.
     */
    private <T> void leaveOut(List<T> all, Function<List<T>, Tree> with) {
        DeltaDebugging.smallest(all, parts -> firstOf(parts.stream().map(with).toList()));
    }

    private void steps() {
        Tree whole = best;
        leaveOut(Cuts.steps(whole), kept -> Cuts.keeping(whole, kept));
        firstOf(Variations.withoutATrigger(best, judge, trials));
    }

    private void points() {
        Tree whole = best;
        leaveOut(Cuts.points(whole), kept -> Cuts.withPoints(whole, kept));
    }

    private void overrides() {
        Tree whole = best;
        List<DrawOverride> all = scenario().environment().overrides();
        leaveOut(
                all.stream().filter(one -> !RareDecisions.settles(one)).toList(),
                kept -> Cuts.withOverrides(
                        whole,
                        all.stream()
                                .filter(one -> RareDecisions.settles(one) || kept.contains(one))
                                .toList()));
    }

    /**
     * A few operations may need a step that many would not: leaves one more step out, with every
     * operation there was. Faults explain more than operations do.
     */
    private boolean fewerStepsWithMoreLoad(Tree loaded) {
        List<Tree> steps = Cuts.steps(best);
        Optional<Tree> load =
                loaded.at(Cuts.LOAD).map(loads -> Variations.runnable(loads, best, judge));
        if (steps.isEmpty() || load.filter(some -> !some.keys().isEmpty()).isEmpty()) {
            return false;
        }
        Tree busy = Cuts.until(
                Overlay.set(best, Cuts.LOAD, load.get()).orElseThrow(),
                scenario().horizonNanos());
        List<Tree> candidates = Variations.eachWithoutAStep(best).stream()
                .map(less -> Cuts.withSteps(busy, Cuts.steps(less)))
                .toList();
        boolean hasFewer = firstOf(candidates).isPresent();
        if (hasFewer) {
            boldly(best, scenario().horizonNanos());
        }
        return hasFewer;
    }

    /** Keys that a file may have and need not. */
    private void details() {
        Tree whole = best;
        long nodeCount = Counts.nodes(scenario());
        long operationCount = Size.of(scenario()).operations();
        List<List<String>> needed = hasEvenLatencies() ? Cuts.LATENCIES : List.of();
        List<List<String>> removable = (baseline.isOfTimes()
                        ? Cuts.detailsOfBound(whole)
                        : Cuts.details(whole))
                .stream()
                        .filter(path -> !needed.contains(path))
                        .filter(path -> !isPremise(path))
                        // The usual number may be larger, and so may a load without its end.
                        .filter(path -> judge.read(text(Overlay.without(whole, path)))
                                .filter(less -> Counts.nodes(less) <= nodeCount)
                                .filter(less -> Size.of(less).operations() <= operationCount)
                                .isPresent())
                        .toList();
        leaveOut(removable, kept -> {
            Tree rest = whole;
            for (List<String> path : removable) {
                rest = kept.contains(path) ? rest : Overlay.without(rest, path);
            }
            return rest;
        });
    }

    /**
     * What a statement shows may be a setting; what is refused, or shown of the cluster itself, may
     * be so for any of its keys.
     */
    private boolean isPremise(List<String> path) {
        return !premises.steps().isEmpty() && path.contains(ClusterKeys.SETTINGS.name())
                || premises.restsOnAll() && path.get(0).equals(ScenarioKeys.CLUSTERS.name())
                || premises.needsLoads() && path.get(0).equals(Cuts.LOAD);
    }

    /** The horizon that a run needs which has stopped at the last trial's instant. */
    private long behindTheStop() {
        return (trials.endedAtNanos() / DeltaDebugging.LEAST_NANOS + 1)
                * DeltaDebugging.LEAST_NANOS;
    }

    /**
     * A run that stops behind its horizon, while the cluster recovers, is no shorter for that, and
     * cannot be looked at there. If it does the same with a longer horizon, it gets that.
     */
    private void horizonBehindTheStop() {
        if (baseline.failure().kind().endsRun()
                && trials.endedAtNanos() >= scenario().horizonNanos()) {
            long horizon = behindTheStop();
            Tree longer = Cuts.until(best, horizon);
            if (trials.firstFailing(List.of(text(longer))).isPresent()
                    && trials.endedAtNanos() < horizon) {
                best = longer;
                smaller.accept(best);
            }
        }
    }

    private void shorterRun() {
        FailureClass failure = baseline.failure();
        // A step is cut off by any end that comes earlier.
        if (CheckResult.isOfStrict(failure.name())) {
            return;
        }
        if (failure.kind().endsRun() && trials.endedAtNanos() < scenario().horizonNanos()) {
            if (behindTheStop() < scenario().horizonNanos()) {
                firstOf(List.of(Cuts.until(best, behindTheStop())));
            }
            return;
        }
        OptionalInt found = OptionalInt.of(0);
        while (found.isPresent()) {
            Tree whole = best;
            found = firstOf(DeltaDebugging.shorter(scenario().horizonNanos()).stream()
                    .map(nanos -> Cuts.until(whole, nanos))
                    .toList());
        }
    }

    /**
     * Operations can be left out once they are due by the clock, and not by the answers. Then they
     * queue, too, which may break a bound all by itself.
     */
    private void openLoads() {
        if (baseline.isOfBound()) {
            return;
        }
        for (LoadSpec load : scenario().loads()) {
            if (Size.isClosed(load)) {
                firstOf(List.of(Cuts.opened(best, load.name())));
            }
        }
    }

    private void operations() {
        for (LoadSpec load : scenario().loads()) {
            Tree whole = best;
            List<Operation> all = Size.operations(load, scenario().horizonNanos());
            operationCuts.leaveOut(
                    load,
                    all,
                    parts -> firstOf(parts.stream()
                            .map(kept -> Cuts.only(whole, load.name(), kept))
                            .toList()));
        }
    }

    private void shorterSteps() {
        for (int i = 0; i < Cuts.steps(best).size(); i++) {
            Tree whole = best;
            int index = i;
            List<Long> lengths = DeltaDebugging.shorter(
                    Cuts.length(Cuts.steps(whole).get(index)).orElse(0));
            firstOf(lengths.stream()
                    .map(nanos -> {
                        List<Tree> steps = new ArrayList<>(Cuts.steps(whole));
                        steps.set(index, Cuts.lasting(steps.get(index), nanos));
                        return Cuts.withSteps(whole, steps);
                    })
                    .toList());
        }
    }

    /**
     * Takes out time in which nothing is done, by whole seconds: most timers have the phase then
     * that they had.
     *
     * @return whether any went
     */
    private boolean soonerSteps() {
        Tree before = best;
        for (int i = 0; i < Cuts.instants(best).size(); i++) {
            OptionalInt found = OptionalInt.of(0);
            while (found.isPresent()) {
                List<Long> instants = Cuts.instants(best);
                long idle = instants.get(i) - (i == 0 ? 0 : instants.get(i - 1));
                List<Tree> sooner = new ArrayList<>();
                for (long seconds = (idle - 1) / SECOND_NANOS; seconds > 0; seconds /= 2) {
                    sooner.add(Cuts.sooner(best, instants.get(i), seconds * SECOND_NANOS));
                }
                found = firstOf(sooner);
            }
        }
        return best != before;
    }

    /**
     * Lowers each number: to the least there is, else by bisection.
     *
     * @param counts those of the smallest file so far, as many at each call
     */
    private void fewer(Supplier<List<Counts.Count>> counts) {
        for (int i = 0; i < counts.get().size() && !trials.isOver(); i++) {
            Counts.Count count = counts.get().get(i);
            int least = count.least();
            int enough = count.written();
            for (int tried = least; least < enough; tried = (least + enough) / 2) {
                if (firstOf(List.of(count.with().apply(tried))).isPresent()) {
                    enough = tried;
                } else {
                    least = tried + 1;
                }
            }
        }
    }

    /** Names a node where a step still leaves it to chance. */
    private void certainNodes() {
        for (int i = 0; i < Cuts.steps(best).size(); i++) {
            firstOf(DrawnNodes.eachInPlaceOfAny(best, i, scenario()));
        }
    }

    private Scenario scenario() {
        return judge.read(text(best)).orElseThrow();
    }
}
