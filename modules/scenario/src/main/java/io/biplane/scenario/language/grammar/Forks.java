package io.biplane.scenario.language.grammar;

import io.biplane.scenario.language.schema.Drawable;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.types.LineageText;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.model.Fork;
import io.biplane.scenario.model.Lineage;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.timeline.MarkVerb;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the keys {@code from}, with the mark that it names, and {@code splice}. That comes before
 * anything is drawn, since they say which seed draws what.
 */
public final class Forks {
    private Forks() {}

    /** The fork of a file; empty when it has none, or one with mistakes. */
    public static Optional<Fork> of(Tree file) {
        return of(file, new ReadContext(0));
    }

    /**
     * The same, and reports what is wrong with the mark; the key's form is checked with all others.
     */
    public static Optional<Fork> of(Tree file, ReadContext context) {
        return from(file).flatMap(from -> bind(from, file, context));
    }

    private static Optional<Fields> from(Tree file) {
        return file.at(ScenarioKeys.FROM.name())
                .flatMap(from -> ScenarioKeys.FROM.shape().read(from, new ReadContext(0)));
    }

    private static Optional<Fork> bind(Fields from, Tree file, ReadContext context) {
        if (from.isBroken()) {
            return Optional.empty();
        }
        String name = from.value(ScenarioKeys.FROM_MARK);
        List<Tree> steps = StepKeys.stepsOf(file);
        List<Tree> marks = steps.stream()
                .filter(step -> markOf(step).equals(Optional.of(name)))
                .toList();
        if (marks.isEmpty()) {
            List<String> names =
                    steps.stream().flatMap(step -> markOf(step).stream()).toList();
            return context.mistake(
                    from.position(ScenarioKeys.FROM_MARK),
                    "the timeline has no mark '" + name + "'" + Suggestion.hint(name, names),
                    "add a step: { at: 10s, mark: " + name + " }");
        }
        Tree mark = marks.get(marks.size() - 1);
        Optional<Long> at = mark.at(StepKeys.AT.name()).flatMap(Forks::nanos);
        if (marks.size() > 1 || at.isEmpty()) {
            return context.mistake(
                    mark.position(),
                    "seeds diverge at the mark '" + name
                            + "', so it has to be one instant that is known beforehand",
                    "write it once, with 'at' and the time that a run prints for it");
        }
        return Optional.of(new Fork(at.get(), from.value(ScenarioKeys.FROM_SEED)));
    }

    /** The seeds that have drawn the faults and conditions of the run that leads to the mark. */
    public static List<Long> drawsOf(Tree file, Fork fork) {
        return lineageOfMark(file).drawers(fork.seed());
    }

    private static Lineage lineageOfMark(Tree file) {
        return from(file)
                .filter(from -> !from.isBroken())
                .map(from -> new Lineage(
                        from.optional(ScenarioKeys.FROM_DRAWS_OF).orElse(List.of()),
                        from.optional(ScenarioKeys.FROM_SPLICE).orElse(List.of())))
                .orElse(Lineage.NONE);
    }

    /**
     * All seeds that draw before the run's own, in order of time: those that lead to the mark, then
     * those of {@code splice}. Reports what is wrong with the mark, or with their order.
     */
    public static List<Fork> all(Tree file, ReadContext context) {
        Lineage ofMark = lineageOfMark(file);
        List<Fork> all = new ArrayList<>(of(file, context)
                .map(mark -> ofMark.splicedAt(mark.atNanos(), mark.seed()).splices())
                .orElse(List.of()));
        Optional<Tree> spliced = file.at(ScenarioKeys.SPLICE.name());
        spliced.flatMap(items -> ScenarioKeys.SPLICE.shape().read(items, new ReadContext(0)))
                .ifPresent(all::addAll);
        Optional<String> disorder =
                LineageText.disorder(ofMark.splices()).or(() -> LineageText.disorder(all));
        if (disorder.isPresent()) {
            context.report(
                    spliced.or(() -> file.at(ScenarioKeys.FROM.name()))
                            .orElseThrow()
                            .position(),
                    Problem.Kind.MEANING,
                    disorder.get(),
                    "write splices in order of time, and after the mark of 'from'");
            return List.of();
        }
        return all;
    }

    /** The file with more splices behind its own. */
    public static Tree spliced(Tree file, List<Fork> more) {
        if (more.isEmpty()) {
            return file;
        }
        List<Tree> items = new ArrayList<>(file.at(ScenarioKeys.SPLICE.name())
                .map(own -> own instanceof Tree.Sequence list ? list.items() : List.of(own))
                .orElse(List.of()));
        more.forEach(one -> items.add(new Tree.Scalar(Lineage.text(one), true, file.position())));
        return Overlay.set(
                        file, ScenarioKeys.SPLICE.name(), new Tree.Sequence(items, file.position()))
                .orElseThrow();
    }

    /** Whether a step is the mark that a file's {@code from} names. */
    public static boolean partsAt(Tree step, Tree file) {
        return from(file)
                .filter(from -> !from.isBroken())
                .map(from -> from.value(ScenarioKeys.FROM_MARK))
                .filter(name -> markOf(step).equals(Optional.of(name)))
                .isPresent();
    }

    /** The name of a step that is a mark. */
    public static Optional<String> markOf(Tree step) {
        return VerbKeys.of(MarkVerb.class)
                .firstIn(step)
                .flatMap(name -> Names.NAME_TYPE.read(name, new ReadContext(0)));
    }

    /**
     * Whether it stands written that a step does not fire before the fork: by its time, or by that
     * of a step that it waits for and each {@code wait} between them. A {@code for} does not count,
     * since other steps may end a fault sooner.
     *
     * @param timeline all steps, with their ids
     */
    public static boolean isBehind(Tree step, List<Tree> timeline, Fork fork) {
        Optional<Tree> link = Optional.of(step);
        long waitedNanos = 0;
        // Steps that wait for each other are reported elsewhere.
        for (int i = 0; link.isPresent() && i <= timeline.size(); i++) {
            if (beginsBehind(link.get(), fork.atNanos() - waitedNanos)) {
                return true;
            }
            waitedNanos += link.get()
                    .at(StepKeys.WAIT.name())
                    .flatMap(Forks::leastNanos)
                    .orElse(0L);
            link = awaited(link.get())
                    .flatMap(id -> timeline.stream()
                            .filter(other ->
                                    text(other, StepKeys.ID.name()).equals(Optional.of(id)))
                            .findFirst());
        }
        return false;
    }

    /** The id of the step that one comes {@code after}. */
    public static Optional<String> awaited(Tree step) {
        return text(step, StepKeys.AFTER.name());
    }

    private static Optional<String> text(Tree step, String key) {
        return step.at(key)
                .filter(Tree.Scalar.class::isInstance)
                .map(value -> ((Tree.Scalar) value).text());
    }

    /** The times of which the earliest is the earliest that can be drawn. */
    private static List<Tree> earliest(Tree time) {
        if (!Drawable.choices(time).isEmpty()) {
            return Drawable.choices(time).stream()
                    .flatMap(choice -> earliest(choice).stream())
                    .toList();
        }
        if (time instanceof Tree.Scalar range && range.text().contains("..")) {
            String from = range.text().substring(0, range.text().indexOf("..")).strip();
            return List.of(new Tree.Scalar(from, true, range.position()));
        }
        return List.of(time);
    }

    private static boolean beginsBehind(Tree step, long markNanos) {
        Optional<Tree> first =
                step.at(StepKeys.BETWEEN.name()).orElse(step) instanceof Tree.Sequence between
                        ? between.items().stream().findFirst()
                        : step.at(StepKeys.AT.name());
        return first.flatMap(Forks::leastNanos).filter(at -> at >= markNanos).isPresent();
    }

    /** Empty if one of its times is none, which is reported elsewhere. */
    private static Optional<Long> leastNanos(Tree time) {
        List<Optional<Long>> each = earliest(time).stream().map(Forks::nanos).toList();
        return each.contains(Optional.empty())
                ? Optional.empty()
                : each.stream().flatMap(Optional::stream).min(Long::compare);
    }

    private static Optional<Long> nanos(Tree time) {
        return Quantities.DURATION.read(time, new ReadContext(0));
    }
}
