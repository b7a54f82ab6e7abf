package io.biplane.runner.step;

import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.Remedies;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts;
import io.biplane.scenario.timeline.VerbFacts.Effect;
import io.biplane.scenario.timeline.VerbFacts.Trait;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/** What is still to come in a run that ends faults: steps of its file, and quiet windows. */
public final class PendingRemedies {
    private final List<TimelineStep> written;
    private final List<TimelineStep> pending;
    private int quietWindows;

    /** At a run's beginning. */
    public PendingRemedies(Scenario scenario) {
        this.written = scenario.timeline();
        this.pending = new ArrayList<>(written);
        this.quietWindows = scenario.budget().quiet().size();
    }

    private PendingRemedies(PendingRemedies all, List<TimelineStep> pending) {
        this.written = all.written;
        this.pending = pending;
        this.quietWindows = all.quietWindows;
    }

    /** What can still come while a step is not over: nothing that comes {@code after} it. */
    public PendingRemedies notBehind(TimelineStep step) {
        return new PendingRemedies(this, notBehind(step, pending));
    }

    /** Whether the node of a machine may have left, or leave, before a step is over. */
    public boolean mayDecommission(String machine, TimelineStep step) {
        return notBehind(step, written).stream()
                .anyMatch(other -> other.verb() instanceof AdminVerb.Decommission leave
                        && leave.mayMean(machine));
    }

    private static List<TimelineStep> notBehind(TimelineStep step, List<TimelineStep> steps) {
        List<TimelineStep> left = new ArrayList<>(steps);
        Deque<TimelineStep> open = new ArrayDeque<>(List.of(step));
        while (!open.isEmpty()) {
            TimelineStep awaited = open.remove();
            Predicate<TimelineStep> follows =
                    other -> other.trigger() instanceof StepTrigger.After after
                            && awaited.isCalled(after.stepId());
            left.stream().filter(follows).forEach(open::add);
            left.removeIf(follows);
        }
        return left;
    }

    /** A step fires now. */
    public void fired(TimelineStep step) {
        pending.removeIf(other -> other.id().equals(step.id()));
    }

    /** A quiet window begins now. */
    public void quietBegan() {
        quietWindows--;
    }

    /**
     * Whether the nodes that a step has taken are going to be given back. Who adds a step to a run,
     * as a test does, heals it in its own time.
     */
    public boolean bringBack(TimelineStep step) {
        return step.forNanos().isPresent()
                || quietWindows > 0
                || written.stream().noneMatch(other -> other.id().equals(step.id()))
                || isToCome(verb -> Remedies.names(verb, step));
    }

    /** Whether the fault of a step, one of network, disk, processor or clock, is going to end. */
    public boolean endFault(TimelineStep step) {
        return bringBack(step) || isToCome(Remedies::isHealOfAll);
    }

    /** Whether a step is still to come that may start a process on a machine. */
    public boolean mayStart(String machine) {
        return isToCome(verb -> verb.effect().starts() && verb.mayMean(machine));
    }

    /** The same, or one that may resume its process, or end it for a while. */
    public boolean mayEndPause(String machine) {
        VerbFacts pause = VerbFacts.of(MachineFault.Pause.class);
        return isToCome(verb -> !verb.effect().stops()
                        && Remedies.ends(verb.effect(), pause)
                        && verb.mayMean(machine))
                || mayEndForAWhile(machine, verb -> true);
    }

    /** Whether a step is still to come that takes over a machine which is down, and starts it. */
    public boolean mayCycle(String machine) {
        return mayEndForAWhile(machine, verb -> verb.has(Trait.TAKES_OVER));
    }

    private boolean mayEndForAWhile(String machine, Predicate<Verb> isMeant) {
        return pending.stream()
                .anyMatch(step -> step.verb().effect() == Effect.ENDS
                        && isMeant.test(step.verb())
                        && step.verb().mayMean(machine)
                        && bringBack(step));
    }

    private boolean isToCome(Predicate<Verb> isMeant) {
        return pending.stream().map(TimelineStep::verb).anyMatch(isMeant);
    }
}
