package io.biplane.scenario.timeline;

import io.biplane.scenario.timeline.VerbFacts.Effect;

import java.util.ArrayList;
import java.util.List;

/**
 * Which step ends which. {@link VerbFacts} says what ends each verb; this applies it to steps, for
 * files and runs alike.
 */
public final class Remedies {
    private Remedies() {}

    /** Whether a verb is a {@code heal} that names a step. */
    public static boolean names(Verb remedy, TimelineStep fault) {
        return remedy instanceof Remedy.Heal heal
                && heal.stepId().filter(fault::isCalled).isPresent();
    }

    /** Whether a verb is a {@code heal} that names no step. */
    public static boolean isHealOfAll(Verb remedy) {
        return remedy instanceof Remedy.Heal heal && heal.stepId().isEmpty();
    }

    /** Whether a verb is a {@code heal} that ends a fault, by its name or with all others. */
    public static boolean heals(Verb remedy, TimelineStep fault) {
        return names(remedy, fault)
                || isHealOfAll(remedy) && fault.verb().facts().endsWithHealOfAll();
    }

    /** Whether a verb may heal faults, or bring nodes back. */
    public static boolean mayEndOthers(Verb verb) {
        return verb instanceof Remedy || verb.effect().starts();
    }

    /** Whether a verb brings back the nodes that a fault has taken, if they are among its own. */
    public static boolean bringsBack(Verb remedy, Verb fault) {
        return bringsBack(remedy.effect(), fault.facts());
    }

    private static boolean bringsBack(Effect remedy, VerbFacts fault) {
        return remedy == Effect.RESUMES && fault.endsWithResume()
                || remedy.starts() && fault.endsWithStart();
    }

    /** Whether a fault is over because a step ends the process that it has met. */
    public static boolean endsWithProcess(Effect step, VerbFacts fault) {
        return fault.endsWithProcess() && (step.stops() || step.starts());
    }

    /** Whether what a step does to the processes of its nodes ends a fault there, in either way. */
    public static boolean ends(Effect step, VerbFacts fault) {
        return bringsBack(step, fault) || endsWithProcess(step, fault);
    }

    /**
     * Whether a step is a {@code heal} that names the other, or a {@code resume} that may end it:
     * any pause but one of other nodes, one that comes later, and one that is resumed before.
     *
     * @param timeline whose other {@code resume} steps count
     */
    public static boolean mayEnd(
            TimelineStep remedy, TimelineStep fault, List<TimelineStep> timeline) {

        if (!(remedy.verb() instanceof Remedy.Resume resume)
                || !bringsBack(resume, fault.verb())
                || isBefore(remedy, fault)) {
            return names(remedy.verb(), fault);
        }
        List<Target> resumedBefore = timeline.stream()
                .filter(between -> between.verb() instanceof Remedy.Resume
                        && isBefore(fault, between)
                        && isBefore(between, remedy))
                .flatMap(between -> between.verb().targets())
                .toList();
        return fault.verb()
                .targets()
                .filter(paused ->
                        resumedBefore.stream().noneMatch(resumed -> isSame(paused, resumed)))
                .anyMatch(paused ->
                        resume.nodes().stream().anyMatch(resumed -> mayBeSame(paused, resumed)));
    }

    /** Ids and groups of the steps that one waits for or heals. */
    public static List<String> needs(TimelineStep step) {
        List<String> needed = new ArrayList<>();
        if (step.trigger() instanceof StepTrigger.After after) {
            needed.add(after.stepId());
        }
        if (step.verb() instanceof Remedy.Heal heal) {
            heal.stepId().ifPresent(needed::add);
        }
        return needed;
    }

    /** Whether a step waits for one that is not kept, or is there to end only such. */
    public static boolean dependsOnOther(
            TimelineStep step, List<TimelineStep> timeline, List<TimelineStep> kept) {
        List<TimelineStep> ended = timeline.stream()
                .filter(other -> mayEnd(step, other, kept))
                .filter(other -> !isResumeBefore(step, other, timeline))
                .toList();
        if (!ended.isEmpty() && ended.stream().noneMatch(kept::contains)) {
            return true;
        }
        List<String> needed = needs(step);
        return timeline.stream()
                .filter(other -> needed.contains(other.id()) || needed.contains(other.group()))
                .anyMatch(other -> !kept.contains(other));
    }

    /**
     * Whether it stands written that a pause, by what it waits for, comes too late for it, and does
     * not need it either.
     */
    private static boolean isResumeBefore(
            TimelineStep step, TimelineStep pause, List<TimelineStep> timeline) {
        if (!(step.verb() instanceof Remedy.Resume)
                || !(step.trigger() instanceof StepTrigger.At resumed)) {
            return false;
        }
        long waitedNanos = 0;
        TimelineStep link = pause;
        // Steps that wait for each other, or for none, are reported elsewhere.
        for (int i = 0;
                i < timeline.size() && link.trigger() instanceof StepTrigger.After after;
                i++) {
            if (step.isCalled(after.stepId())) {
                return false;
            }
            waitedNanos += after.delayNanos();
            link = timeline.stream()
                    .filter(other -> other.isCalled(after.stepId()))
                    .findFirst()
                    .orElse(link);
        }
        return resumed.atNanos()
                < waitedNanos + (link.trigger() instanceof StepTrigger.At at ? at.atNanos() : 0);
    }

    /** Whether that stands written. */
    private static boolean isBefore(TimelineStep one, TimelineStep other) {
        return one.trigger() instanceof StepTrigger.At first
                && other.trigger() instanceof StepTrigger.At second
                && first.atNanos() < second.atNanos();
    }

    private static boolean isSame(Target one, Target other) {
        return one instanceof Target.Named
                && other instanceof Target.Named
                && mayBeSame(one, other);
    }

    /** Unless both name their nodes, and those differ. */
    public static boolean mayBeSame(Target one, Target other) {
        return !(one instanceof Target.Named named) || other.mayBe(named.node());
    }
}
