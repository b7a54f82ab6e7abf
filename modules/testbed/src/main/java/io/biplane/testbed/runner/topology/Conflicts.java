package io.biplane.testbed.runner.topology;

import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.source.Note;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.Remedy;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts.Effect;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds faults that another step keeps from showing: of a node that is down, or of a disk that has
 * one already. Only what is certain counts: nodes by name, at fixed times.
 */
public final class Conflicts {
    private final List<TimelineStep> steps;

    /** A look at a timeline. */
    public Conflicts(List<TimelineStep> steps) {
        this.steps = List.copyOf(steps);
    }

    /** A note for each step that another one is in the way of. */
    public List<Note> notes() {
        List<Note> notes = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            for (int j = 0; j < steps.size(); j++) {
                if (i != j && isMeanwhile(steps.get(j), steps.get(i), j < i)) {
                    note(steps.get(i), steps.get(j), notes);
                }
            }
        }
        return notes;
    }

    /** Whether a step's effect is certainly there when another one fires. */
    private boolean isMeanwhile(TimelineStep earlier, TimelineStep step, boolean isWrittenFirst) {
        if (!(earlier.trigger() instanceof StepTrigger.At began)
                || !(step.trigger() instanceof StepTrigger.At at)
                || began.atNanos() > at.atNanos()
                || began.atNanos() == at.atNanos() && !isWrittenFirst) {
            return false;
        }
        return earlier.forNanos().isPresent()
                ? at.atNanos() < began.atNanos() + earlier.forNanos().getAsLong()
                : steps.stream().noneMatch(Conflicts::mayEndOthers);
    }

    private static boolean mayEndOthers(TimelineStep step) {
        Effect effect = step.verb().effect();
        return step.verb() instanceof Remedy || effect == Effect.BOOTS || effect == Effect.REPLACES;
    }

    private static void note(TimelineStep step, TimelineStep earlier, List<Note> notes) {
        Verb verb = step.verb();
        Effect before = earlier.verb().effect();
        boolean isDown = before == Effect.ENDS || before == Effect.DRAINS_AND_ENDS;
        if (!isDown && !(isOfDisk(verb) && isOfDisk(earlier.verb()))) {
            return;
        }
        Set<String> taken = earlier.verb().sides().stream()
                .flatMap(Conflicts::named)
                .collect(Collectors.toCollection(TreeSet::new));
        for (List<Target> side : verb.sides()) {
            List<String> met = named(side).filter(taken::contains).toList();
            boolean isMet = verb.sides().size() == 1 ? !met.isEmpty() : met.size() == side.size();
            if (isMet && verb.facts().fault() && verb.effect() == Effect.NONE) {
                String nodes = String.join(", ", met);
                String since = " since step '" + earlier.id() + "' at "
                        + DurationText.print(((StepTrigger.At) earlier.trigger()).atNanos());
                notes.add(new Note(
                        step.position(),
                        isDown
                                ? "this does nothing to " + nodes + ", which is down" + since
                                : "the disk of " + nodes + " has another fault" + since
                                        + ": what this one does cannot be told apart"));
            }
        }
    }

    private static Stream<String> named(List<Target> side) {
        return side.stream()
                .filter(Target.Named.class::isInstance)
                .map(target -> ((Target.Named) target).node());
    }

    private static boolean isOfDisk(Verb verb) {
        return verb instanceof MachineFault.SlowDisk
                || verb instanceof MachineFault.DiskStall
                || verb instanceof MachineFault.DiskFull
                || verb instanceof MachineFault.SyncError
                || verb instanceof MachineFault.LostSync;
    }
}
