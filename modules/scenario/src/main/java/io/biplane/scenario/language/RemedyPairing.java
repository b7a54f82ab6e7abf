package io.biplane.scenario.language;

import static io.biplane.scenario.language.StepTies.id;

import io.biplane.scenario.language.syntax.Tree;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A seed has less than the file, and nothing worse. So a fault that stays keeps what ends it, and a
 * restart goes with what took its node down, or it would end a process that runs.
 *
 * @param isCarriedOut whether the file itself has a step carried out
 * @param isBehindFork whether each seed draws a step for itself, while all share the others
 */
record RemedyPairing(StepTies ties, Predicate<Tree> isCarriedOut, Predicate<Tree> isBehindFork) {
    /** Changes which steps are gone, by their ids. */
    void pair(List<String> gone) {
        int count;
        do {
            count = gone.size();
            for (Tree remedy : ties.steps()) {
                endedBy(remedy).stream()
                        .filter(fault -> isPresent(fault, gone))
                        .toList()
                        .forEach(fault -> keep(remedy, fault, gone));
                // What waits for a restart would go with it.
                if (isAlone(remedy, gone)) {
                    waitingFor(remedy, gone)
                            .findFirst()
                            .ifPresent(next -> keep(endedBy(remedy).get(0), next, gone));
                }
            }
        } while (gone.size() < count);
        for (Tree restart : ties.steps()) {
            if (isAlone(restart, gone)
                    && waitingFor(restart, gone).findAny().isEmpty()
                    && endedBy(restart).stream().allMatch(fault -> mayFollow(restart, fault))) {
                gone.add(id(restart));
            }
        }
    }

    private List<Tree> endedBy(Tree remedy) {
        return ties.endedBy(remedy).stream().filter(isCarriedOut).toList();
    }

    /** Whether it is a restart that is left without what took its node down. */
    private boolean isAlone(Tree step, List<String> gone) {
        List<Tree> down = StepTies.isRestart(step) ? endedBy(step) : List.of();
        return !down.isEmpty()
                && isPresent(step, gone)
                && down.stream().noneMatch(fault -> isPresent(fault, gone));
    }

    private Stream<Tree> waitingFor(Tree step, List<String> gone) {
        return ties.steps().stream()
                .filter(other -> isPresent(other, gone) && ties.waitsFor(other, step::equals));
    }

    /** Takes a step back in, with what it waits for, because another one needs it. */
    private void keep(Tree step, Tree cause, List<String> gone) {
        Stream.concat(Stream.of(step), ties.awaited(step).stream())
                .filter(needed -> mayFollow(needed, cause))
                .forEach(needed -> gone.remove(id(needed)));
    }

    private boolean isPresent(Tree step, List<String> gone) {
        return !gone.contains(id(step)) && !ties.waitsFor(step, other -> gone.contains(id(other)));
    }

    /** What all seeds share cannot go by what each draws for itself. */
    private boolean mayFollow(Tree step, Tree cause) {
        return isBehindFork.test(step) || !isBehindFork.test(cause);
    }

    /** Whether all seeds lack something that ends a fault, so that none can have that. */
    boolean lacksSharedRemedy(Tree fault, List<String> gone) {
        return ties.steps().stream()
                .filter(remedy -> !mayFollow(remedy, fault) && !isPresent(remedy, gone))
                .anyMatch(remedy -> endedBy(remedy).contains(fault));
    }
}
