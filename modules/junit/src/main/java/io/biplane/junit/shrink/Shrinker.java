package io.biplane.junit.shrink;

import io.biplane.junit.shrink.Part.Step;
import io.biplane.runner.shrink.DeltaDebugging;
import io.biplane.runner.shrink.Pairings;
import io.biplane.runner.shrink.Premises;
import io.biplane.runner.shrink.Size;
import io.biplane.runner.shrink.Size.Operation;
import io.biplane.scenario.model.LoadSpec;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Looks for the smallest part of a test's run that still fails: first without most of what there
 * is, so that what is tried later takes less time, then by delta debugging over its steps and
 * operations, until nothing more can go or nobody wants to wait any more.
 */
public final class Shrinker {
    /** Of so many operations one is left at first. Our choice, as for files. */
    private static final List<Integer> THINNED = List.of(64, 16, 4);

    private final Oracle oracle;
    private final Set<Removable> removable;
    private final Premises premises;
    private final Pairings pairings;
    private final BooleanSupplier isOver;
    private final Set<String> tried = new LinkedHashSet<>();
    private final Course whole;
    private Smallest best;

    /** Runs parts of a test's run. */
    @FunctionalInterface
    public interface Oracle {
        /** What there was in the run; empty when it did not fail in the way that is wanted. */
        Optional<Course> failing(Part part);
    }

    /** What may be left out besides steps, as the failure is one that needs no more of it. */
    public enum Removable {
        /** Single operations of the loads. */
        OPERATIONS,
        /** The end of the run. */
        END,
        /** A step that ends a fault which stays, or prepares a step which does. */
        REMEDIES
    }

    /**
     * A part that fails.
     *
     * @param course what there was in its run
     */
    private record Smallest(Part part, Course course) {}

    /**
     * A shrinker of one failing run.
     *
     * @param whole what there was in it
     * @param isOver asked before each run
     */
    public Shrinker(
            Oracle oracle,
            Course whole,
            Set<Removable> removable,
            Premises premises,
            BooleanSupplier isOver) {
        this.premises = premises;
        this.pairings = removable.contains(Removable.REMEDIES) ? Pairings.NONE : whole.pairings();
        this.oracle = oracle;
        this.removable = EnumSet.noneOf(Removable.class);
        this.removable.addAll(removable);
        if (premises.needsLoads()) {
            this.removable.remove(Removable.OPERATIONS);
        }
        this.isOver = isOver;
        this.whole = whole;
        this.best = new Smallest(Part.WHOLE, whole);
    }

    /**
     * Shrinks it.
     *
     * @param known a part that failed once; the whole when there is none. It is enough when it
     *     still fails.
     * @return the whole if nothing of it can go
     */
    public Part shrink(Part known) {
        if (!known.isWhole() && firstOf(List.of(known)).isPresent() && isSmaller()) {
            return best.part();
        }
        best = new Smallest(Part.WHOLE, whole);
        // Each step at the node that it met: else a draw less is another node for all behind it.
        List<Step> steps = best.course().steps();
        // Of a step with several nodes the one that was drawn may be another.
        firstOf(List.of(
                best.part().withSteps(steps),
                best.part().withSteps(steps.stream().map(Step::drawn).toList())));
        steps();
        Smallest withAllOperations = best;
        cutWhileItFails();
        if (needsNoStepAnyMore(withAllOperations)) {
            best = withAllOperations;
            removable.remove(Removable.OPERATIONS);
            cutWhileItFails();
        }
        if (!isSmaller()) {
            return Part.WHOLE;
        }
        firstOf(List.of(best.part().even()));
        return best.part();
    }

    /** To name each step and its node leaves nothing out. */
    private boolean isSmaller() {
        return best.part().untilNanos().isPresent()
                || !best.part().operations().isEmpty()
                || !undrawn(best.course()).equals(undrawn(whole));
    }

    private static List<Step> undrawn(Course course) {
        return course.steps().stream().map(Step::drawn).toList();
    }

    /**
     * An operation of a user's may need one of another client. Without that it fails as it did by a
     * fault, and for another reason.
     */
    private boolean needsNoStepAnyMore(Smallest before) {
        return !before.course().steps().isEmpty()
                && best.course().steps().isEmpty()
                && best.course().loads().stream()
                        .anyMatch(load -> load.workload().isOwn());
    }

    private void cutWhileItFails() {
        Part before;
        do {
            before = best.part();
            steps();
            if (removable.contains(Removable.OPERATIONS)) {
                fewOperations();
            }
            if (removable.contains(Removable.END)) {
                earlierEnd();
            }
            if (!premises.restsOnAll()) {
                shorterSteps();
            }
            if (removable.contains(Removable.OPERATIONS)) {
                operations();
            }
        } while (!best.part().equals(before));
    }

    /** Goes on with the first that fails. */
    private OptionalInt firstOf(List<Part> candidates) {
        for (int i = 0; i < candidates.size(); i++) {
            Part part = candidates.get(i);
            if (hasPremises(part) && !isOver.getAsBoolean() && tried.add(part.toString())) {
                Optional<Course> failing = oracle.failing(part).filter(course -> course.isOf(part));
                if (failing.isPresent()) {
                    best = new Smallest(part, failing.get());
                    return OptionalInt.of(i);
                }
            }
        }
        return OptionalInt.empty();
    }

    /** A part that is known may be one of another failure. */
    private boolean hasPremises(Part part) {
        Predicate<String> stays = id -> part.step(id).isPresent();
        return premises.steps().stream().allMatch(stays)
                && pairings.areKept(stays)
                && (removable.contains(Removable.OPERATIONS)
                        || part.operations().isEmpty())
                && (removable.contains(Removable.END) || part.untilNanos().isEmpty());
    }

    private <T> void leaveOut(List<T> all, Function<List<T>, Part> with) {
        DeltaDebugging.smallest(all, parts -> firstOf(parts.stream().map(with).toList()));
    }

    private void steps() {
        Part part = best.part();
        leaveOut(part.steps().orElse(best.course().steps()), part::withSteps);
    }

    private void fewOperations() {
        for (LoadSpec load : best.course().loads()) {
            List<Operation> all = best.course().operations(load.name());
            firstOf(THINNED.stream()
                    .filter(every -> all.size() > every)
                    .map(every -> best.part().with(load.name(), Size.sample(load, all, every)))
                    .toList());
        }
    }

    private void operations() {
        for (LoadSpec load : best.course().loads()) {
            List<Operation> all = best.course().operations(load.name());
            if (all.isEmpty()) {
                // Of a closed load nothing is due, and so nothing is the last of all.
                continue;
            }
            Part part = best.part();
            // Without any a load would not be there, nor its tables, which the test may need.
            List<Operation> none = List.of(Size.afterLast(load));
            DeltaDebugging.fewest(
                    all,
                    Size.isInOrder(load),
                    parts -> firstOf(parts.stream()
                            .map(some -> part.with(load.name(), some.isEmpty() ? none : some))
                            .toList()));
        }
    }

    private void earlierEnd() {
        OptionalInt found = OptionalInt.of(0);
        while (found.isPresent()) {
            Part part = best.part();
            found = firstOf(DeltaDebugging.shorter(best.course().endNanos()).stream()
                    .map(part::until)
                    .toList());
        }
    }

    private void shorterSteps() {
        List<Step> steps = best.part().steps().orElse(List.of());
        for (int i = 0; i < steps.size(); i++) {
            int index = i;
            Part part = best.part();
            List<Step> own = part.steps().orElseThrow();
            OptionalLong length = own.get(index).forNanos();
            firstOf(DeltaDebugging.shorter(length.orElse(0)).stream()
                    .map(nanos -> {
                        List<Step> changed = new ArrayList<>(own);
                        changed.set(index, own.get(index).lasting(nanos));
                        return part.withSteps(changed);
                    })
                    .toList());
        }
    }
}
