package io.biplane.scenario.language.bind;

import io.biplane.scenario.expect.Scope;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.MarkVerb;
import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.scenario.timeline.Remedies;
import io.biplane.scenario.timeline.Remedy;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts;
import io.biplane.scenario.timeline.VerbFacts.Course;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The earliest times at which steps can fire and be over, whatever the run, and the scopes for
 * which they leave no time. What is over late in one run and early in another has the benefit of
 * the doubt.
 */
final class StepTimes {
    /** What an advised horizon leaves for a cluster to recover in. Our choice. */
    static final long SPARE_NANOS = 20_000_000_000L;

    private static final String NO_TIME = "there is no time to measure this in: ";

    private final List<TimelineStep> steps;
    private final long horizonNanos;
    private final boolean hasQuiet;
    /** Earliest times of firing by step id. */
    private final Map<String, Long> firesAt = new TreeMap<>();

    /**
     * Times of the steps of a whole timeline.
     *
     * @param hasQuiet whether there are quiet windows, which heal everything
     */
    StepTimes(List<TimelineStep> steps, long horizonNanos, boolean hasQuiet) {
        this.hasQuiet = hasQuiet;
        this.steps = List.copyOf(steps);
        this.horizonNanos = horizonNanos;
        this.steps.forEach(this::time);
    }

    /** Reports a window that is empty for every step it is about. */
    void checkRoom(Scope.Window window, SourcePosition position, ReadContext context) {
        if (window instanceof Scope.During during) {
            List<TimelineStep> meant = TimelineStep.meant(during.step(), steps);
            if (!meant.isEmpty() && meant.stream().allMatch(StepTimes::isOverAtOnce)) {
                context.mistake(
                        position,
                        "'" + during.step()
                                + "' is over as soon as it fires, so nothing can be measured"
                                + " during it",
                        "write 'after " + during.step() + "'"
                                + (meant.get(0).verb().facts().takesFor()
                                        ? ", or give the step a 'for'"
                                        : ""));
            }
        } else if (window instanceof Scope.Within within) {
            TimelineStep.meant(within.step(), steps).stream()
                    .min(Comparator.comparingLong(step -> overAt(step)))
                    .ifPresent(first -> checkLeft(within, first, position, context));
        } else {
            // No mistake: a variant or a seed may leave out the step that is in the way.
            obstacle(window).ifPresent(why -> context.note(position, NO_TIME + why));
        }
    }

    /**
     * Notes a {@code within} that the next step cuts off, if all steps fire as they are written.
     */
    void noteNextStep(Scope.Window window, SourcePosition position, ReadContext context) {
        if (window instanceof Scope.Within within) {
            followedTooSoon(within).ifPresent(why -> context.note(position, NO_TIME + why));
        }
    }

    /** Of a bound {@code Nx before}: why nothing comes before the first step to compare with. */
    Optional<String> lackOfCalm(Optional<LoadSpec> load) {
        long fromNanos = load.map(own -> own.arrivals().fromNanos()).orElse(0L);
        return steps.stream()
                .filter(step ->
                        step.trigger() instanceof StepTrigger.At && firesAt(step) <= fromNanos)
                .min(Comparator.comparingLong(this::firesAt))
                .map(step -> "'" + step.id() + "' fires at " + DurationText.print(firesAt(step))
                        + (fromNanos == 0
                                ? ""
                                : ", and load '" + load.orElseThrow().name() + "' begins at "
                                        + DurationText.print(fromNanos))
                        + "; make the step later");
    }

    /** Empty unless the next step ends the window of each firing before it has begun. */
    private Optional<String> followedTooSoon(Scope.Within within) {
        List<TimelineStep> meant = TimelineStep.meant(within.step(), steps);
        List<TimelineStep> next = meant.stream()
                .flatMap(step -> steps.stream()
                        .filter(other -> follows(other, step, within.limitNanos()))
                        .findFirst()
                        .stream())
                .toList();
        return next.stream()
                .findFirst()
                .filter(first -> next.size() == meant.size())
                .map(first -> "'" + first.id() + "' fires no later than "
                        + DurationText.print(within.limitNanos()) + " after '" + within.step()
                        + "' is over; make that later, or the time shorter");
    }

    /**
     * Whether a step surely fires behind the end of another one, and no later than so long after.
     */
    private boolean follows(TimelineStep next, TimelineStep step, long limitNanos) {
        if (next.verb() instanceof MarkVerb) {
            return false;
        }
        if (next.trigger() instanceof StepTrigger.After after) {
            return step.id().equals(after.stepId())
                    && after.delayNanos() <= limitNanos
                    && (after.delayNanos() > 0 || !isOverAtOnce(step));
        }
        // Other steps last for as long as their nodes take.
        boolean isEndKnown = step.trigger() instanceof StepTrigger.At
                && (isOverAtOnce(step)
                        || step.verb() instanceof NetworkFault
                                && step.forNanos().stream()
                                        .anyMatch(nanos -> overAt(step) == firesAt(step) + nanos));
        long nanos = firesAt(next) - overAt(step);
        return isEndKnown
                && next.trigger() instanceof StepTrigger.At
                && nanos > 0
                && nanos <= limitNanos;
    }

    /** Of {@code before} and {@code after}. */
    private Optional<String> obstacle(Scope.Window window) {
        Stream<TimelineStep> meant =
                window
                        .reference()
                        .map(name -> TimelineStep.meant(name, steps))
                        .orElse(steps)
                        .stream();
        if (window instanceof Scope.After) {
            return meant.filter(step -> step.trigger() instanceof StepTrigger.At
                            && overAt(step) >= horizonNanos)
                    .findFirst()
                    .map(
                            step -> "'" + step.id()
                                    + "' lasts until the horizon; write 'during', or end it earlier with 'for'");
        }
        return meant.filter(step -> window instanceof Scope.Before
                        && step.trigger() instanceof StepTrigger.At at
                        && at.atNanos() == 0)
                .findFirst()
                .map(step -> "'" + step.id() + "' fires at 0s; make that later");
    }

    private void checkLeft(
            Scope.Within within, TimelineStep first, SourcePosition position, ReadContext context) {
        long over = overAt(first);
        if (over + within.limitNanos() < horizonNanos) {
            return;
        }
        boolean lastsOn =
                over >= horizonNanos && first.forNanos().isEmpty() && firesAt(first) < horizonNanos;
        String left = DurationText.print(within.limitNanos()) + " after '" + within.step()
                + "' there is nothing left to measure: it ";
        String horizon = DurationText.print(horizonNanos);
        if (lastsOn) {
            context.mistake(
                    position, left + "lasts until the horizon " + horizon, "give the step a 'for'");
        } else {
            context.reportShortHorizon(
                    position,
                    left + "is over at " + DurationText.print(over)
                            + " or later, and the horizon is " + horizon,
                    over + within.limitNanos() + SPARE_NANOS);
        }
    }

    private static boolean isOverAtOnce(TimelineStep step) {
        Course course = step.verb().facts().course();
        return course == Course.MOMENT
                || course == Course.LEAVES && step.forNanos().isEmpty();
    }

    /** A step that this one waits for, and that nothing ends. */
    Optional<TimelineStep> endlessBefore(TimelineStep step) {
        return steps.stream()
                .filter(other -> step.trigger() instanceof StepTrigger.After after
                        && other.isCalled(after.stepId()))
                .filter(other -> other.forNanos().isEmpty()
                        && firesAt(other) < horizonNanos
                        && overAt(other) >= horizonNanos)
                .findFirst();
    }

    /** Earliest time of firing. */
    long firesAt(TimelineStep step) {
        return firesAt.get(step.id());
    }

    /**
     * Adds a step's time once those of the steps it waits for are there; in a circle, which is
     * reported elsewhere, zero.
     */
    private void time(TimelineStep step) {
        if (firesAt.putIfAbsent(step.id(), 0L) != null) {
            return;
        }
        long at = 0;
        if (step.trigger() instanceof StepTrigger.At fixed) {
            at = fixed.atNanos();
        } else if (step.trigger() instanceof StepTrigger.When when) {
            at = when.delayNanos();
        } else if (step.trigger() instanceof StepTrigger.After after) {
            List<TimelineStep> awaited = steps.stream()
                    .filter(other -> other.isCalled(after.stepId()))
                    .toList();
            awaited.forEach(this::time);
            at = after.delayNanos()
                    + awaited.stream().mapToLong(this::overAt).max().orElse(0);
        }
        firesAt.put(step.id(), at);
    }

    /**
     * Earliest time at which the step is complete; the horizon if nothing in the timeline ends it.
     */
    private long overAt(TimelineStep step) {
        long from = firesAt(step);
        VerbFacts facts = step.verb().facts();
        // A process that ended is complete as such; only its own step brings it back, or a heal of
        // that.
        boolean isRule = facts.endsWithHealOfAll();
        boolean mayBeCutShort = isRule
                ? steps.stream().anyMatch(other -> mayEnd(other, step))
                : steps.stream().anyMatch(other -> Remedies.names(other.verb(), step));
        if (hasQuiet || mayBeCutShort) {
            return from;
        }
        if (step.forNanos().isPresent()) {
            return from + step.forNanos().getAsLong();
        }
        return isRule && facts.course() == Course.LASTS ? Math.max(from, horizonNanos) : from;
    }

    private static boolean mayEnd(TimelineStep step, TimelineStep rule) {
        return step.verb() instanceof Remedy
                || Remedies.endsWithProcess(step.verb().effect(), rule.verb().facts())
                        && !areApart(step.verb(), rule.verb());
    }

    /** Whether both name their nodes outright, and none in common. */
    private static boolean areApart(Verb one, Verb other) {
        List<Target> ones = one.targets().toList();
        List<Target> others = other.targets().toList();
        return !ones.isEmpty()
                && !others.isEmpty()
                && ones.stream()
                        .allMatch(target -> target instanceof Target.Named named
                                && others.stream()
                                        .noneMatch(another -> another.mayBe(named.node())));
    }
}
