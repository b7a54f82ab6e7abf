package io.biplane.scenario.language.bind;

import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.Remedies;
import io.biplane.scenario.timeline.Remedy;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.VerbFacts;
import io.biplane.scenario.timeline.VerbFacts.Effect;
import io.biplane.scenario.timeline.VerbFacts.Trait;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Walks through the timed steps in order of time and follows each node that they name: a node that
 * is down cannot be drained, one that is up cannot be resumed. Only what is certain counts: once a
 * step without a fixed time, a firing of {@code every}, or a role as target may have touched a
 * node, nothing is said about that node any more.
 *
 * <pre>
 *            kill, power_off                restart
 *     UP  ---------------------------> DOWN ---------> UP
 *     UP  --drain--> DRAINED --restart--> UP      UP --pause--> PAUSED --resume--> UP
 *     UP  --stop--> STOPPING, which is as DOWN but that a kill or a pause may still meet it
 * </pre>
 */
final class NodeWalk {
    private enum State {
        UP,
        DRAINED,
        PAUSED,
        /** Down as soon as its drain is over, whenever that is. */
        STOPPING,
        DOWN,
        /** Paused, and had by another step too. */
        UNKNOWN
    }

    /** What is known of a node, and which step made it so. */
    private record Status(State state, String step, long atNanos) {}

    /**
     * A change of one node at one time: by a step's verb, or by what ends it after its {@code for}.
     */
    private record Event(long atNanos, String node, String word, Effect effect, TimelineStep step) {
        boolean isEnd() {
            return effect != step.verb().effect();
        }

        boolean endsEarlierStep() {
            return isEnd() && step.forNanos().orElse(0) > 0;
        }
    }

    private final List<TimelineStep> steps;
    private final ReadContext context;
    private final boolean isTyped;
    private final Map<String, Status> statuses = new TreeMap<>();

    /** @param isTyped whether the steps so far have happened in their order, and more may follow */
    NodeWalk(List<TimelineStep> steps, ReadContext context, boolean isTyped) {
        this.isTyped = isTyped;
        this.steps = steps;
        this.context = context;
    }

    /** @param beside other steps of the run; one that may touch a process leaves nothing certain */
    void check(List<TimelineStep> beside) {
        boolean certain = beside.stream()
                        .map(TimelineStep::verb)
                        .noneMatch(
                                verb -> verb.effect() != Effect.NONE || verb instanceof Remedy.Heal)
                && steps.stream().allMatch(NodeWalk::isCertain)
                && steps.stream().noneMatch(this::healsProcesses);
        if (!certain) {
            return;
        }
        List<Event> events = new ArrayList<>();
        steps.forEach(step -> events.addAll(events(step)));
        // As in a run, what ends at an instant ends first; but a resume finds its pause.
        List<Event> resumes = events.stream()
                .filter(event -> event.step().verb() instanceof Remedy.Resume)
                .toList();
        events.removeIf(event -> event.isEnd()
                && event.effect() == Effect.RESUMES
                && resumes.stream()
                        .anyMatch(resume -> resume.atNanos() == event.atNanos()
                                && resume.node().equals(event.node())));
        events.sort(Comparator.comparingLong(Event::atNanos)
                .thenComparing(event -> !event.endsEarlierStep()));
        events.forEach(event -> apply(event, events));
    }

    /**
     * Whether the step leaves no doubt about which nodes it touches when; steps that touch no
     * process do not matter.
     */
    private static boolean isCertain(TimelineStep step) {
        return step.verb().effect() == Effect.NONE
                || step.trigger() instanceof StepTrigger.At
                        && !step.isDrawn()
                        && !(step.verb() instanceof ProcessVerb.Rollout)
                        && step.verb().targets().allMatch(Target.Named.class::isInstance);
    }

    private boolean healsProcesses(TimelineStep step) {
        return steps.stream()
                .anyMatch(other ->
                        other.verb().effect() != Effect.NONE && Remedies.names(step.verb(), other));
    }

    private static List<Event> events(TimelineStep step) {
        Effect effect = step.verb().effect();
        if (effect == Effect.NONE || !(step.trigger() instanceof StepTrigger.At at)) {
            return List.of();
        }
        VerbFacts end = effect == Effect.PAUSES
                ? VerbFacts.of(Remedy.Resume.class)
                : VerbFacts.of(ProcessVerb.Restart.class);
        List<Event> events = new ArrayList<>();
        for (Target target : step.verb().targets().toList()) {
            String node = target.toString();
            events.add(new Event(at.atNanos(), node, step.verb().name(), effect, step));
            step.forNanos()
                    .ifPresent(nanos -> events.add(
                            new Event(at.atNanos() + nanos, node, end.word(), end.effect(), step)));
        }
        return events;
    }

    private void apply(Event event, List<Event> all) {
        Status before = statuses.getOrDefault(event.node(), new Status(State.UP, "", 0));
        if (before.state() == State.UNKNOWN) {
            return;
        }
        if (event.isEnd() && !before.step().equals(event.step().id())) {
            return; // another step has had the node since
        }
        State after = switch (event.effect()) {
            case ENDS, DRAINS_AND_ENDS, DRAINS -> require(event, before, taken(event, before));
            case PAUSES ->
                require(
                        event,
                        before,
                        before.state() == State.PAUSED || before.state() == State.STOPPING
                                ? State.UNKNOWN
                                : State.PAUSED);
            case RESUMES -> resume(event, before);
            case BOOTS -> restart(event, before, all);
            case REPLACES, NONE -> require(event, before, State.UP);
        };
        statuses.put(event.node(), new Status(after, event.step().id(), event.atNanos()));
    }

    private static State taken(Event event, Status before) {
        if (event.step().verb().endsAtOnce()) {
            return State.DOWN;
        }
        if (before.state() == State.PAUSED) {
            return State.UNKNOWN;
        }
        return event.effect() == Effect.DRAINS ? State.DRAINED : State.STOPPING;
    }

    private State require(Event event, Status before, State after) {
        boolean again = before.state() == State.DRAINED
                && (event.effect() == Effect.DRAINS || event.effect() == Effect.DRAINS_AND_ENDS)
                && !mayHaveEndedItself(event);
        boolean needsProcess = !event.step().verb().has(Trait.TAKES_OVER);
        boolean isInterruption =
                event.step().verb().endsAtOnce() || event.effect() == Effect.PAUSES;
        boolean isDown =
                before.state() == State.DOWN || before.state() == State.STOPPING && !isInterruption;
        if (isDown && needsProcess || again) {
            report(
                    event,
                    "cannot " + event.word() + " " + event.node() + " at "
                            + DurationText.print(event.atNanos()) + ": it is "
                            + (again ? "drained" : "down") + " since " + since(before),
                    "restart it in between");
        }
        return after;
    }

    /** The end of such a fault starts the node again, which is drained no more then. */
    private boolean mayHaveEndedItself(Event event) {
        return steps.stream()
                .filter(step -> step.verb() instanceof MachineFault fault && fault.mayEndProcess())
                .filter(step -> !(step.trigger() instanceof StepTrigger.At at)
                        || at.atNanos() < event.atNanos())
                .anyMatch(step -> step.verb().mayMean(event.node()));
    }

    private State resume(Event event, Status before) {
        if (before.state() != State.PAUSED) {
            report(
                    event,
                    "cannot resume " + event.node() + " at " + DurationText.print(event.atNanos())
                            + ": it is not paused",
                    "pause it first");
        }
        return State.UP;
    }

    private State restart(Event event, Status before, List<Event> all) {
        boolean untouched = before.step().isEmpty();
        List<Event> later = all.stream()
                .filter(other ->
                        other.node().equals(event.node()) && other.atNanos() > event.atNanos())
                .toList();
        boolean swapped = !isTyped
                && untouched
                && event.step().verb() instanceof ProcessVerb.Restart restart
                && restart.version().isEmpty()
                && !later.isEmpty()
                && later.get(0).effect() == Effect.ENDS
                && later.stream().noneMatch(other -> other.effect() == Effect.BOOTS);
        if (event.step().verb() instanceof ProcessVerb.AddNode
                && !untouched
                && before.state() != State.DOWN
                && before.state() != State.STOPPING
                && !mayHaveEndedItself(event)) {
            context.note(
                    event.step().position(),
                    "'add_node' does nothing to " + event.node() + ": it has a node since "
                            + since(before) + "; add another spare machine");
            return before.state();
        }
        if (swapped) {
            report(
                    event,
                    event.node() + " is restarted at " + DurationText.print(event.atNanos())
                            + ", before the " + later.get(0).word() + " at "
                            + DurationText.print(later.get(0).atNanos()) + ", and never after it",
                    "restart it after step '" + later.get(0).step().id()
                            + "', or give that step a 'for'");
        }
        return State.UP;
    }

    private static String since(Status status) {
        return "step '" + status.step() + "' at " + DurationText.print(status.atNanos());
    }

    private void report(Event event, String message, String remedy) {
        context.mistake(event.step().position(), message, remedy);
    }
}
