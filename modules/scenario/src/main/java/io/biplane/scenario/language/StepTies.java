package io.biplane.scenario.language;

import io.biplane.scenario.language.draw.StepIds;
import io.biplane.scenario.language.grammar.Forks;
import io.biplane.scenario.language.grammar.StepKeys;
import io.biplane.scenario.language.grammar.VerbKeys;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.Remedy;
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
        String verb = StepIds.verb(remedy).orElse("");

        List<Tree> open = steps.stream().filter(StepTies::stays).toList();
        if (verb.equals(Remedy.Heal.FACTS.word())) {
            return isHealOfAll(remedy)
                    ? inForceBefore(remedy)
                    : open.stream().filter(fault -> isNamedBy(remedy, fault)).toList();
        }
        if (verb.equals(Remedy.Resume.FACTS.word())) {
            return open.stream()
                    .filter(fault -> has(fault, MachineFault.Pause.FACTS) && mayMeet(fault, remedy))
                    .toList();
        }
        return isRestart(remedy) ? downBefore(remedy) : List.of();
    }

    /** One that changes the binary is an administrator's work. */
    static boolean isRestart(Tree step) {
        return step.at(ProcessVerb.Restart.FACTS.word())
                .filter(restart -> restart.at(VerbKeys.OTHER_VERSION.name()).isEmpty())
                .isPresent();
    }

    /** Whether it is a {@code resume}, or a {@code heal} that names its fault. */
    static boolean endsOneFault(Tree step) {
        return has(step, Remedy.Resume.FACTS) || has(step, Remedy.Heal.FACTS) && !isHealOfAll(step);
    }

    static String id(Tree step) {
        return StepIds.written(step).orElse("");
    }

    private static boolean isHealOfAll(Tree step) {
        return step.at(Remedy.Heal.FACTS.word())
                .filter(what -> words(what).isEmpty())
                .isPresent();
    }

    static boolean isNamedBy(Tree step, Tree fault) {
        return step.at(Remedy.Heal.FACTS.word())
                .filter(what -> words(what).contains(id(fault)))
                .isPresent();
    }

    /** What stands above a heal of everything and is not healed there; if it is repeated, all. */
    private List<Tree> inForceBefore(Tree heal) {
        boolean isRepeated = heal.at(StepKeys.EVERY.name()).isPresent();
        List<Tree> open = new ArrayList<>();
        for (Tree above : isRepeated ? steps : steps.subList(0, steps.indexOf(heal))) {
            open.removeIf(fault -> !isRepeated && (isHealOfAll(above) || isNamedBy(above, fault)));
            if (stays(above) && !takesDown(above)) {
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
            } else if (stays(above)
                    && (takesDown(above) || hangs(above))
                    && mayMeet(above, restart)) {
                down.add(above);
            }
        }
        return down;
    }

    private static boolean stays(Tree step) {
        return step.at(StepKeys.FOR.name()).isEmpty()
                && (takesDown(step) || facts(step).filter(VerbFacts::heals).isPresent());
    }

    private static boolean takesDown(Tree step) {
        return has(step, ProcessVerb.Drain.FACTS)
                || facts(step)
                        .filter(facts -> facts.effect() == VerbFacts.Effect.ENDS)
                        .isPresent();
    }

    private static boolean hangs(Tree step) {
        return has(step, MachineFault.Pause.FACTS) || has(step, MachineFault.StallActor.FACTS);
    }

    private static boolean has(Tree step, VerbFacts verb) {
        return step.at(verb.word()).isPresent();
    }

    static Optional<VerbFacts> facts(Tree step) {
        String verb = StepIds.verb(step).orElse("");
        return VerbKeys.VERBS.stream()
                .filter(shape -> shape.word().equals(verb))
                .map(shape -> shape.facts())
                .findFirst();
    }

    /** A role or a group may be any node. */
    private static boolean mayMeet(Tree one, Tree other) {
        return nodes(one).stream().anyMatch(nodes(other)::contains)
                || Stream.concat(nodes(one).stream(), nodes(other).stream())
                        .anyMatch(node -> !node.matches("(.+\\.)?n[0-9]+"));
    }

    private static List<String> nodes(Tree step) {
        Tree what = step.at(StepIds.verb(step).orElseThrow()).orElseThrow();
        return words(what.at(VerbKeys.NODE.name()).orElse(what));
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
