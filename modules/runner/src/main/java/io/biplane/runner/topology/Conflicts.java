package io.biplane.runner.topology;

import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.source.Note;
import io.biplane.scenario.timeline.FaultBudget;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.Remedies;
import io.biplane.scenario.timeline.Remedy;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts.Effect;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds faults that another step keeps from showing: of a node that is down, of links that are cut,
 * or of a disk that has one already. Only what is certain counts: nodes by name or place, at
 * {@link FixedTimes} or behind what nothing ends.
 */
public final class Conflicts {
    private static final String ELSEWHERE = ", or name another node";

    /** The last instant of a step that has no end. */
    private static final long EVER_NANOS = Long.MAX_VALUE - 1;

    private final Scenario scenario;
    private final List<TimelineStep> steps;
    private final boolean doMembersChange;

    /** A look at a scenario's timeline. */
    public Conflicts(Scenario scenario) {
        this.scenario = scenario;
        this.steps = scenario.timeline();
        this.doMembersChange =
                steps.stream().map(TimelineStep::verb).anyMatch(Verb::changesMembers);
    }

    /** A note for each step that another one is in the way of. */
    public List<Note> notes() {
        List<Note> notes = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            for (int j = 0; j < steps.size(); j++) {
                if (i != j && isMeanwhile(steps.get(j), steps.get(i), j < i)) {
                    note(steps.get(i), steps.get(j), notes);
                    noteCut(steps.get(i), steps.get(j), notes);
                }
            }
        }
        return notes;
    }

    /** Whether a step's effect is certainly there when another one fires. */
    private boolean isMeanwhile(TimelineStep earlier, TimelineStep step, boolean isWrittenFirst) {
        Optional<Long> began = FixedTimes.firesAt(scenario, earlier);
        Optional<Long> at = FixedTimes.firesAt(scenario, step);
        boolean waits = FixedTimes.waitsFor(scenario, step, earlier);
        if (began.isEmpty() || at.isEmpty()) {
            return waits && lasts(scenario, earlier, began.orElse(0L), EVER_NANOS);
        }
        // Of two that fire at one instant, one that waits for a third may be the later.
        boolean isFirst = waits || isWrittenFirst && earlier.trigger() instanceof StepTrigger.At;
        return (isFirst || !began.equals(at)) && lastsAt(scenario, earlier, at.get());
    }

    /** Whether a step has certainly begun by an instant, and nothing has ended it. */
    static boolean lastsAt(Scenario scenario, TimelineStep step, long atNanos) {
        return FixedTimes.firesAt(scenario, step)
                .filter(began -> began <= atNanos && lasts(scenario, step, began, atNanos))
                .isPresent();
    }

    /** Whether nothing ends a step by an instant, if it begins at another or later. */
    private static boolean lasts(
            Scenario scenario, TimelineStep step, long beganNanos, long atNanos) {
        FaultBudget budget = scenario.budget();
        boolean mayWait = budget.isRecoverable() || budget.unavailableMax().isPresent();
        return !mayWait
                && atNanos < endNanos(step, beganNanos)
                && budget.quiet().stream()
                        .noneMatch(quiet ->
                                quiet.fromNanos() <= atNanos && quiet.untilNanos() > beganNanos)
                && scenario.timeline().stream()
                        .filter(other -> other != step && mayBringBack(other, step))
                        .allMatch(other -> FixedTimes.firesAt(scenario, other)
                                .map(at -> endNanos(other, at))
                                .filter(end -> end > atNanos || end <= beganNanos)
                                .isPresent())
                && scenario.timeline().stream()
                        .filter(Conflicts::mayEndOthers)
                        .allMatch(other -> FixedTimes.firesAt(scenario, other)
                                .filter(at -> at < beganNanos && isOverAtOnce(other.verb())
                                        || at > atNanos)
                                .isPresent());
    }

    /** A step that ends a process for a time starts the next, whatever was done to the last. */
    private static boolean mayBringBack(TimelineStep other, TimelineStep step) {
        return other.forNanos().isPresent()
                && other.verb().effect().stops()
                && !step.verb().outlivesProcess()
                && other.verb()
                        .targets()
                        .anyMatch(one -> step.verb()
                                .targets()
                                .anyMatch(its -> Remedies.mayBeSame(one, its)));
    }

    /** Whether it does nothing to what comes later; of several nodes each waits for its turn. */
    private static boolean isOverAtOnce(Verb verb) {
        return verb instanceof Remedy
                || verb instanceof ProcessVerb.Restart restart
                        && restart.nodes().size() == 1
                        && restart.nodes().get(0) instanceof Target.Named;
    }

    private static boolean mayEndOthers(TimelineStep step) {
        return Remedies.mayEndOthers(step.verb());
    }

    private void note(TimelineStep step, TimelineStep earlier, List<Note> notes) {
        Verb verb = step.verb();
        // Damage needs no process, and a torn tail is there for the loss of power.
        boolean isDown = earlier.verb().endsAtOnce()
                && !(verb instanceof MachineFault.OfDisk fault
                        && !fault.symptom().changesAnswers());
        if (!isDown && !shareDisks(verb, earlier.verb())) {
            return;
        }
        Set<String> taken = earlier.verb()
                .targets()
                .flatMap(this::nodes)
                .collect(Collectors.toCollection(TreeSet::new));
        for (List<Target> side : verb.sides()) {
            // Who names a zone means those of its nodes that run.
            List<Target> idle = side.stream()
                    .filter(target -> nodes(target).anyMatch(taken::contains))
                    .filter(target -> !isDown || nodes(target).allMatch(taken::contains))
                    .toList();
            List<String> met = idle.stream()
                    .flatMap(this::nodes)
                    .filter(taken::contains)
                    .distinct()
                    .toList();
            boolean isMet = verb.sides().size() == 1 ? !idle.isEmpty() : idle.size() == side.size();
            if (isMet && verb.facts().fault() && verb.effect() == Effect.NONE) {
                String nodes = String.join(", ", met);
                String since = since(earlier);
                String back = met.size() == 1 ? ", until it is back" : ", until they are back";
                String until = mayBeMetLater(step, earlier) ? back : "";
                notes.add(new Note(
                        step.position(),
                        isDown
                                ? "this does nothing to " + nodes
                                        + (met.size() == 1 ? ", which is down" : ", which are down")
                                        + since + until
                                        + "; let it begin before that step or after a start"
                                        + ELSEWHERE
                                : "the disk of " + nodes + " has another fault" + since
                                        + ": the effects of the two cannot be distinguished; "
                                        + apart(earlier) + ELSEWHERE));
            }
        }
    }

    /** How a fault gets out of the time of an earlier one. */
    private String apart(TimelineStep earlier) {
        return endNanos(earlier) < Long.MAX_VALUE
                ? "let it begin at " + DurationText.print(endNanos(earlier)) + " or later"
                : "end that step sooner with a 'for'";
    }

    /** A fault that outlasts a cut is felt then; forgotten connections are, too. */
    private void noteCut(TimelineStep step, TimelineStep earlier, List<Note> notes) {
        if (!(step.verb() instanceof NetworkFault fault && fault.outlivesProcess())
                || !(earlier.verb() instanceof NetworkFault cut)
                || !lastsAt(scenario, earlier, endNanos(step) - 1)) {
            return;
        }
        Target all = new Target.Group("", Target.GroupKind.ALL_NODES, step.position());
        if (new NamedLinks(nodes(all).toList(), this::nodes).hides(cut, fault)) {
            notes.add(new Note(
                    step.position(),
                    "this does nothing: its links are cut" + since(earlier) + "; "
                            + apart(earlier)));
        }
    }

    private String since(TimelineStep earlier) {
        return " since step '" + earlier.id() + "'"
                + FixedTimes.firesAt(scenario, earlier)
                        .map(at -> " at " + DurationText.print(at))
                        .orElse("");
    }

    /** Whether a node that an earlier step took down may be back while a fault lasts. */
    private boolean mayBeMetLater(TimelineStep fault, TimelineStep earlier) {
        return fault.verb().outlivesProcess()
                && (endNanos(earlier) < endNanos(fault)
                        || steps.stream().anyMatch(Conflicts::mayEndOthers));
    }

    /** Of a step that nothing else ends; {@code Long.MAX_VALUE} also when its time is not known. */
    private long endNanos(TimelineStep step) {
        return FixedTimes.firesAt(scenario, step)
                .map(at -> endNanos(step, at))
                .orElse(Long.MAX_VALUE);
    }

    private static long endNanos(TimelineStep step, long beganNanos) {
        return step.forNanos().isPresent()
                ? beganNanos + step.forNanos().getAsLong()
                : Long.MAX_VALUE;
    }

    /** Those that a target certainly means; none of a place where nodes may join or leave. */
    private Stream<String> nodes(Target target) {
        if (target instanceof Target.Named named) {
            return Stream.of(named.node());
        }
        if (doMembersChange) {
            return Stream.empty();
        }
        return scenario.clusters().stream()
                .flatMap(cluster -> cluster.founders().stream()
                        .filter(node -> node.isMeantBy(target, scenario.fullName(cluster, "")))
                        .map(node -> scenario.fullName(cluster, node.name())));
    }

    /** Whether both change how a disk answers, so that on one machine they are of one kind. */
    public static boolean shareDisks(Verb one, Verb other) {
        return isOfDisk(one) && isOfDisk(other);
    }

    private static boolean isOfDisk(Verb verb) {
        return verb instanceof MachineFault.OfDisk fault && fault.symptom().changesAnswers();
    }
}
