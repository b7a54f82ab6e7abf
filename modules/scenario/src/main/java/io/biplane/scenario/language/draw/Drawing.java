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
import io.biplane.scenario.source.SourcePosition;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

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

    /** In order of time. */
    private final List<Turn> turns = new ArrayList<>();

    /** The mark of {@code from}. */
    private final Optional<Fork> mark;

    /** At a fork the next seed takes over. */
    private record Turn(Fork fork, long nextSeed) {}

    private Drawing(ReadContext context, List<Fork> forks, Optional<Fork> mark) {
        this.context = context;
        this.mark = mark;
        for (int i = 0; i < forks.size(); i++) {
            long next = i + 1 < forks.size() ? forks.get(i + 1).seed() : context.seed();
            if (next != forks.get(i).seed()) {
                turns.add(new Turn(forks.get(i), next));
            }
        }
    }

    /** The tree without anything random in it. */
    public static Tree draw(Tree tree, ReadContext context) {
        List<Fork> forks = Forks.all(tree, context);
        Drawing drawing = new Drawing(context, forks, Forks.of(tree));
        long first = forks.isEmpty() ? context.seed() : forks.get(0).seed();
        return context.drawnBy(first, () -> drawing.draw(tree));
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
        return Stream.of(StepKeys.EVERY, StepKeys.BETWEEN)
                .map(key -> new KeyPath(List.of(TIMELINE, id, key.name())))
                .anyMatch(times -> KeyPath.comparedIn(file).stream().anyMatch(times::overlaps));
    }

    private Tree drawStep(Tree step, String id, List<Tree> timeline) {
        Supplier<Tree> drawing = () -> StepKeys.STEP.draw(step, TIMELINE + "." + id, context);
        int failuresBefore = context.failures();
        Tree drawn = drawing.get();
        // Not by a wait as it is drawn, which may reach the mark in some variants alone.
        boolean waits = Forks.awaited(step).isPresent();
        for (Turn turn : turns) {
            if (context.failures() > failuresBefore
                    || !Forks.isBehind(waits ? step : drawn, timeline, turn.fork())) {
                break;
            }
            // Its time may be drawn too, and must not fall into the past that all seeds share.
            Tree own = context.drawnBy(turn.nextSeed(), drawing);
            drawn = waits || Forks.isBehind(own, timeline, turn.fork()) ? own : drawn;
        }
        return drawn;
    }

    private List<Tree> firings(Tree.Mapping step) {
        String id = StepIds.written(step).orElse("step");
        int failuresBefore = context.failures();
        StepKeys.STEP.read(drawStep(step, id + "#1", List.of()), context);
        if (context.failures() > failuresBefore) {
            return List.of(new Tree.Broken(step.position()));
        }
        if (id.contains("#")) {
            context.mistake(
                    step.get(StepKeys.ID.name()).orElse(step).position(),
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
                context.mistake(
                        step.get(StepKeys.EVERY.name()).orElse(step).position(),
                        "the step fires more than " + FIRINGS_MAX + " times");
                return List.of(new Tree.Broken(step.position()));
            }
            String firingId = id + "#" + (firings.size() + 1);
            firings.add(drawStep(at(step, firingId, atNanos), firingId, List.of()));
            atNanos = next(step, firingId, atNanos, between.get().get(1));
        }
        mark.map(Fork::atNanos)
                .filter(at -> between.get().get(0) < at && between.get().get(1) > at)
                .ifPresent(at -> context.crossFork(id));
        return firings;
    }

    /**
     * When the firing behind one comes. The first behind a fork is each seed's own, too; but not
     * whether there is one, since a step before the fork may wait for the last.
     */
    private long next(Tree.Mapping step, String firingId, long atNanos, long untilNanos) {
        Supplier<Long> drawing = () -> atNanos + Math.max(1, interval(step, firingId));
        long next = drawing.get();
        for (Turn turn : turns) {
            long forkNanos = turn.fork().atNanos();
            if (atNanos >= forkNanos) {
                next = context.drawnBy(turn.nextSeed(), drawing);
            } else if (next >= forkNanos && next <= untilNanos) {
                long own = context.drawnBy(turn.nextSeed(), drawing);
                next = own < forkNanos || own > untilNanos ? next : own;
            }
        }
        return next;
    }

    private Optional<List<Long>> between(Tree.Mapping step) {
        Optional<Tree> written = step.get(StepKeys.BETWEEN.name());
        SourcePosition position = written.map(Tree::position).orElse(step.position());
        if (written.isEmpty()) {
            return context.mistake(
                    step.get(StepKeys.EVERY.name()).orElse(step).position(),
                    "'every' needs 'between'",
                    "between: [20s, 60s]");
        }
        Optional<List<Long>> bounds = StepKeys.BETWEEN.shape().read(written.get(), context);
        if (bounds.isEmpty() || bounds.get().size() != 2) {
            return context.mistake(position, "'between' takes two times", "between: [20s, 60s]");
        }
        if (bounds.get().get(1) < bounds.get().get(0)) {
            return context.mistake(position, "'between' ends before it begins");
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
