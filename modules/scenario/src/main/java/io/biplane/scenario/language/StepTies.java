package io.biplane.scenario.language;

import io.biplane.scenario.language.draw.StepIds;
import io.biplane.scenario.language.grammar.Forks;
import io.biplane.scenario.language.grammar.StepKeys;
import io.biplane.scenario.language.grammar.VerbKeys;
import io.biplane.scenario.language.grammar.VerbShape;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.Remedies;
import io.biplane.scenario.timeline.Remedy;
import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How the steps of a written timeline hang together: which waits for which, and which ends which.
 * It goes by the text alone, so that it is the same for each seed.
 *
 * @param steps in the order of the file, each with an id, none waiting for itself
 */
record StepTies(List<Tree> steps) {
    /** The steps that one waits for, by way of others too; the nearest first. */
    List<Tree> awaited(Tree step) {
        Optional<String> id = Forks.awaited(step);
        return steps.stream()
                .filter(other -> id.isPresent() && StepIds.written(other).equals(id))
                .flatMap(other -> Stream.concat(Stream.of(other), awaited(other).stream()))
                .toList();
    }

    /** By way of other steps, too. */
    boolean waitsFor(Tree step, Predicate<Tree> isMeant) {
        return awaited(step).stream().anyMatch(isMeant);
    }

    /** The faults without a {@code for} that a step may be there to end. */
    List<Tree> endedBy(Tree remedy) {
        if (isHealOfAll(remedy)) {
            return inForceBefore(remedy);
        }
        if (isRestart(remedy)) {
            return downBefore(remedy);
        }
        return steps.stream()
                .filter(fault -> stays(fault)
                        && (isNamedBy(remedy, fault)
                                || has(remedy, Remedy.Resume.class) && mayEnd(remedy, fault)))
                .toList();
    }

    /** One that changes the binary is an administrator's work. */
    static boolean isRestart(Tree step) {
        return step.at(VerbFacts.of(ProcessVerb.Restart.class).word())
                .filter(restart -> restart.at("version").isEmpty())
                .isPresent();
    }

    /** Whether it is a {@code resume}, or a {@code heal} that names its fault. */
    static boolean endsOneFault(Tree step) {
        return is(step, verb -> verb.role() == VerbFacts.Role.REMEDY) && !isHealOfAll(step);
    }

    static String id(Tree step) {
        return StepIds.written(step).orElse("");
    }

    private static boolean isHealOfAll(Tree step) {
        return step.at(VerbFacts.of(Remedy.Heal.class).word())
                .filter(what -> words(what).isEmpty())
                .isPresent();
    }

    static boolean isNamedBy(Tree step, Tree fault) {
        return step.at(VerbFacts.of(Remedy.Heal.class).word())
                .filter(what -> words(what).contains(id(fault)))
                .isPresent();
    }

    /** What stands above a heal of everything and is not healed there; if it is repeated, all. */
    private List<Tree> inForceBefore(Tree heal) {
        boolean isRepeated = heal.at(StepKeys.EVERY.name()).isPresent();
        List<Tree> open = new ArrayList<>();
        for (Tree above : isRepeated ? steps : steps.subList(0, steps.indexOf(heal))) {
            open.removeIf(fault -> !isRepeated && (isHealOfAll(above) || isNamedBy(above, fault)));
            if (stays(above) && is(above, VerbFacts::endsWithHealOfAll)) {
                open.add(above);
            }
        }
        return open;
    }

    /** What stands between a restart and the one of the same nodes above it. */
    private List<Tree> downBefore(Tree restart) {
        List<Tree> down = new ArrayList<>();
        for (Tree above : steps.subList(0, steps.indexOf(restart))) {
            if (isRestart(above) && nodes(above).equals(nodes(restart))) {
                down.clear();
            } else if (stays(above) && mayEnd(restart, above)) {
                down.add(above);
            }
        }
        return down;
    }

    /** Whether a step ends a fault by what it does to processes, on a node that both may have. */
    private static boolean mayEnd(Tree remedy, Tree fault) {
        return is(remedy, one -> is(fault, other -> Remedies.ends(one.effect(), other)))
                && mayMeet(fault, remedy);
    }

    private static boolean stays(Tree step) {
        return step.at(StepKeys.FOR.name()).isEmpty()
                && is(step, fault -> fault.endsWithStart() || fault.heals());
    }

    private static boolean has(Tree step, Class<? extends Verb> verb) {
        return is(step, VerbFacts.of(verb)::equals);
    }

    /** Whether something holds of the verb of a step. */
    static boolean is(Tree step, Predicate<VerbFacts> holds) {
        return VerbKeys.of(step).map(VerbShape::facts).filter(holds).isPresent();
    }

    /** A role or a group may be any node. */
    private static boolean mayMeet(Tree one, Tree other) {
        return nodes(one).stream().anyMatch(nodes(other)::contains)
                || Stream.concat(nodes(one).stream(), nodes(other).stream())
                        .anyMatch(node -> !node.matches("(.+\\.)?n[0-9]+"));
    }

    private static List<String> nodes(Tree step) {
        return words(VerbKeys.of(step).flatMap(verb -> verb.firstIn(step)).orElseThrow());
    }

    private static List<String> words(Tree tree) {
        if (tree instanceof Tree.Scalar scalar) {
            return scalar.text().isEmpty() ? List.of() : List.of(scalar.text());
        }
        Stream<Tree> parts = tree instanceof Tree.Sequence list
                ? list.items().stream()
                : tree.keys().stream().flatMap(key -> tree.at(key).stream());
        return parts.flatMap(part -> words(part).stream()).toList();
    }
}
