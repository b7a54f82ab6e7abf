package io.biplane.scenario.language.draw;

import io.biplane.scenario.language.grammar.Forks;
import io.biplane.scenario.language.grammar.KeyPath;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.grammar.StepKeys;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.model.Fork;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Makes a scenario definite: draws random values from the seed and writes repeated steps out.
 *
 * <p>Each value has a random stream of its own, named by its path (steps by id), so that a new
 * random value in one place does not change what is drawn in another.
 */
public final class Drawing {
    /**
     * More firings of one step than this are a mistake. Our choice: one a second for over an hour.
     */
    private static final int FIRINGS_MAX = 5_000;

    private static final String TIMELINE = ScenarioKeys.TIMELINE.name();

    private final ReadContext context;

    /** Draws the steps behind the fork. */
    private final long ownSeed;

    private final Fork fork;

    private Drawing(ReadContext context, Fork fork) {
        this.context = context;
        this.ownSeed = context.seed();
        this.fork = fork;
    }

    /** The tree without anything random in it. */
    public static Tree draw(Tree tree, ReadContext context) {
        Fork fork = Forks.of(tree, context).orElse(new Fork(Long.MAX_VALUE, context.seed()));
        Drawing drawing = new Drawing(context, fork);
        return context.drawnBy(fork.seed(), () -> drawing.draw(tree));
    }

    private Tree draw(Tree tree) {
        Optional<Tree> timeline =
                tree instanceof Tree.Mapping mapping ? mapping.get(TIMELINE) : Optional.empty();
        if (!(timeline.orElse(new Tree.Broken(tree.position())) instanceof Tree.Sequence steps)) {
            return ScenarioKeys.SCENARIO.draw(tree, "", context);
        }
        List<Tree> drawn = new ArrayList<>();
        List<Tree> named = StepIds.assign(steps.items());
        for (Tree step : named) {
            boolean repeats = step instanceof Tree.Mapping mapping
                    && mapping.get(StepKeys.EVERY.name()).isPresent();
            if (repeats && hasComparedTimes(step, tree)) {
                drawn.add(step);
            } else if (repeats) {
                drawn.addAll(firings((Tree.Mapping) step));
            } else {
                drawn.add(drawStep(step, StepIds.written(step).orElse(""), named));
            }
        }
        Tree rest = ScenarioKeys.SCENARIO.draw(Overlay.without(tree, TIMELINE), "", context);
        return Overlay.set(rest, TIMELINE, new Tree.Sequence(drawn, steps.position()))
                .orElseThrow();
    }

    /** Such a step has other firings in each variant, and cannot be written out for all. */
    private static boolean hasComparedTimes(Tree step, Tree file) {
        String id = StepIds.written(step).orElse("");
        return KeyPath.comparedIn(file)
                .contains(new KeyPath(List.of(TIMELINE, id, StepKeys.EVERY.name())));
    }

    private Tree drawStep(Tree step, String id, List<Tree> timeline) {
        Supplier<Tree> drawing = () -> StepKeys.STEP.draw(step, TIMELINE + "." + id, context);
        int failuresBefore = context.failures();
        Tree shared = drawing.get();
        // Not by a wait as it is drawn, which may reach the mark in some variants alone.
        boolean waits = Forks.awaited(step).isPresent();
        if (ownSeed == fork.seed()
                || context.failures() > failuresBefore
                || !Forks.isBehind(waits ? step : shared, timeline, fork)) {
            return shared;
        }
        // Its time may be drawn too, and must not fall into the past that all seeds share.
        Tree own = context.drawnBy(ownSeed, drawing);
        return waits || Forks.isBehind(own, timeline, fork) ? own : shared;
    }

    private List<Tree> firings(Tree.Mapping step) {
        String id = StepIds.written(step).orElse("step");
        int failuresBefore = context.failures();
        StepKeys.STEP.read(drawStep(step, id + "#1", List.of()), context);
        if (context.failures() > failuresBefore) {
            return List.of(new Tree.Broken(step.position()));
        }
        if (id.contains("#")) {
            context.report(
                    step.get(StepKeys.ID.name()).orElse(step).position(),
                    Problem.Kind.MEANING,
                    "'" + id + "' is the name of one firing, and a step with 'every' has many",
                    "id: " + id.substring(0, id.indexOf('#')));
            return List.of(new Tree.Broken(step.position()));
        }
        Optional<List<Long>> between = between(step);
        if (between.isEmpty()) {
            return List.of(new Tree.Broken(step.position()));
        }
        List<Tree> firings = new ArrayList<>();
        long atNanos = between.get().get(0);
        while (atNanos <= between.get().get(1)) {
            if (firings.size() == FIRINGS_MAX) {
                context.report(
                        step.get(StepKeys.EVERY.name()).orElse(step).position(),
                        Problem.Kind.MEANING,
                        "the step fires more than " + FIRINGS_MAX + " times");
                return List.of(new Tree.Broken(step.position()));
            }
            String firingId = id + "#" + (firings.size() + 1);
            firings.add(drawStep(at(step, firingId, atNanos), firingId, List.of()));
            atNanos = next(step, firingId, atNanos, between.get().get(1));
        }
        if (between.get().get(0) < fork.atNanos() && between.get().get(1) > fork.atNanos()) {
            context.crossFork(id);
        }
        return firings;
    }

    /**
     * When the firing behind one comes. The first behind the fork is each seed's own, too; but not
     * whether there is one, since a step before the fork may wait for the last.
     */
    private long next(Tree.Mapping step, String firingId, long atNanos, long untilNanos) {
        Supplier<Long> drawing = () -> atNanos + Math.max(1, interval(step, firingId));
        if (atNanos >= fork.atNanos()) {
            return context.drawnBy(ownSeed, drawing);
        }
        long shared = drawing.get();
        if (shared < fork.atNanos() || shared > untilNanos) {
            return shared;
        }
        long own = context.drawnBy(ownSeed, drawing);
        return own < fork.atNanos() || own > untilNanos ? shared : own;
    }

    private Optional<List<Long>> between(Tree.Mapping step) {
        Optional<Tree> written = step.get(StepKeys.BETWEEN.name());
        SourcePosition position = written.map(Tree::position).orElse(step.position());
        if (written.isEmpty()) {
            return context.report(
                    step.get(StepKeys.EVERY.name()).orElse(step).position(),
                    Problem.Kind.MEANING,
                    "'every' needs 'between'",
                    "between: [20s, 60s]");
        }
        Optional<List<Long>> bounds = StepKeys.BETWEEN.shape().read(written.get(), context);
        if (bounds.isEmpty() || bounds.get().size() != 2) {
            return context.report(
                    position,
                    Problem.Kind.MEANING,
                    "'between' takes two times",
                    "between: [20s, 60s]");
        }
        if (bounds.get().get(1) < bounds.get().get(0)) {
            return context.report(
                    position, Problem.Kind.MEANING, "'between' ends before it begins");
        }
        return bounds;
    }

    private long interval(Tree.Mapping step, String firingId) {
        Tree every = step.get(StepKeys.EVERY.name()).orElseThrow();
        Tree drawn =
                StepKeys.EVERY.shape().draw(every, TIMELINE + "." + firingId + ".every", context);
        return Quantities.DURATION.read(drawn, context).orElse(1L);
    }

    private static Tree at(Tree.Mapping step, String id, long atNanos) {
        List<Tree.Entry> entries = new ArrayList<>();
        for (Tree.Entry entry : StepIds.withId(step, id).entries()) {
            String key = entry.key().text();
            if (key.equals(StepKeys.EVERY.name())) {
                entries.add(new Tree.Entry(
                        new Tree.Scalar(StepKeys.AT.name(), true, entry.key().position()),
                        new Tree.Scalar(
                                DurationText.print(atNanos), true, entry.value().position())));
            } else if (!key.equals(StepKeys.BETWEEN.name())) {
                entries.add(entry);
            }
        }
        return new Tree.Mapping(entries, step.position());
    }
}
