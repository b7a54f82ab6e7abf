package io.biplane.search.blame;

import io.biplane.base.random.SimRandom;
import io.biplane.runner.api.RunRequest.Reseeding;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.FaultBudget;
import io.biplane.scenario.timeline.Remedies;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.result.FaultWindow;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A run's scenario, of which what the file leaves to chance is drawn anew from a moment on. What
 * the file says stays.
 *
 * @param scenario of the run, as far as it is needed
 * @param file where steps are drawn from; empty when all that is known is what was drawn
 * @param variant of the file, by its label
 * @param fired what the run's steps did
 */
record Rewritten(
        Scenario scenario, Optional<ScenarioFile> file, String variant, List<FaultWindow> fired) {

    /**
     * Seeds that are tried for one in which no step comes before the moment that the run had still
     * ahead. Our choice: enough for one chance in fifty.
     */
    private static final int DRAWS_MAX = 200;

    long seed() {
        return scenario.seed();
    }

    /** The scenario with the steps of another seed from the moment on. */
    Scenario from(Reseeding reseeding) {
        long fromNanos = reseeding.atNanos();
        if (file.isEmpty()) {
            return scenario;
        }
        SimRandom seeds = new SimRandom(reseeding.seed(), "blame.steps");
        return LongStream.iterate(reseeding.seed(), seed -> seeds.nextLong(Integer.MAX_VALUE))
                .limit(DRAWS_MAX)
                .mapToObj(seed -> drawn(file.get(), seed))
                .flatMap(Optional::stream)
                .filter(other ->
                        other.timeline().stream().noneMatch(step -> isTooEarly(step, fromNanos)))
                .findFirst()
                .map(other -> with(steps(inStep(other.timeline(), fromNanos), fromNanos)))
                .orElse(scenario);
    }

    /**
     * Another seed's steps, of which a repeated one goes on from the run's last firing: else that
     * and the next would be closer than the file lets them be.
     */
    private List<TimelineStep> inStep(List<TimelineStep> others, long fromNanos) {
        List<TimelineStep> steps = new ArrayList<>();
        Map<String, List<Long>> owns = firings(scenario.timeline());
        Map<String, List<Long>> theirs = firings(others);
        for (TimelineStep other : others) {
            List<Long> own = owns.getOrDefault(other.group(), List.of());
            List<Long> its = theirs.getOrDefault(other.group(), List.of());
            long at = at(other).orElse(-1L);
            // With the same past its firings fit as they are; what is not left to chance has that.
            if (at < fromNanos
                    || its.isEmpty()
                    || lastBefore(fromNanos, own).isEmpty()
                    || lastBefore(fromNanos, own).equals(lastBefore(fromNanos, its))) {
                steps.add(other);
                continue;
            }
            long first =
                    its.stream().filter(one -> one >= fromNanos).findFirst().orElseThrow();
            // Both have fired so late, so the step may.
            long latest = Math.max(own.get(own.size() - 1), its.get(its.size() - 1));
            next(own, its, fromNanos)
                    .map(next -> next + at - first)
                    .filter(moved -> moved <= latest)
                    .filter(moved -> !FaultBudget.isKeptOutOfQuiet(other)
                            || scenario.budget().quietAt(moved).isEmpty())
                    .ifPresent(moved -> steps.add(new TimelineStep(
                            other.id(),
                            other.group(),
                            new StepTrigger.At(moved),
                            other.verb(),
                            other.forNanos(),
                            other.mayNotFinish(),
                            other.position())));
        }
        return steps;
    }

    /**
     * The first firing from a moment on: after an interval of the other seed's, if one is so long.
     */
    private static Optional<Long> next(List<Long> own, List<Long> its, long fromNanos) {
        long last = lastBefore(fromNanos, own).orElseThrow();
        return Stream.concat(
                        IntStream.range(1, its.size())
                                .mapToObj(i -> last + its.get(i) - its.get(i - 1)),
                        own.stream())
                .filter(at -> at >= fromNanos)
                .findFirst();
    }

    private static Optional<Long> lastBefore(long nanos, List<Long> firings) {
        return firings.stream().filter(at -> at < nanos).reduce(Math::max);
    }

    /** When each repeated step is due, in order, by its group. */
    private static Map<String, List<Long>> firings(List<TimelineStep> timeline) {
        Map<String, List<Long>> firings = new TreeMap<>();
        for (TimelineStep step : timeline) {
            at(step).filter(due -> !step.id().equals(step.group()))
                    .ifPresent(
                            due -> firings.computeIfAbsent(step.group(), group -> new ArrayList<>())
                                    .add(due));
        }
        firings.values().forEach(Collections::sort);
        return firings;
    }

    private boolean isTooEarly(TimelineStep other, long fromNanos) {
        return at(other).filter(nanos -> nanos < fromNanos).isPresent()
                && namesake(other, scenario.timeline())
                        .filter(own -> !isPast(own, fromNanos))
                        .isPresent();
    }

    /** The same step as another seed has it; firings of a repeated one have no such. */
    private static Optional<TimelineStep> namesake(TimelineStep step, List<TimelineStep> among) {
        return among.stream()
                .filter(other -> other.id().equals(step.id()) && step.id().equals(step.group()))
                .findFirst();
    }

    private boolean isPast(TimelineStep own, long fromNanos) {
        return at(own).map(nanos -> nanos < fromNanos)
                .orElseGet(() -> hasFired(own.id(), fromNanos));
    }

    private boolean hasFired(String id, long beforeNanos) {
        return fired.stream()
                .anyMatch(window -> window.step().equals(id) && window.fromNanos() < beforeNanos);
    }

    /** Only then does the delay of a step that comes after it begin. */
    private boolean isComplete(String idOrGroup, long beforeNanos) {
        return scenario.steps(idOrGroup).stream()
                .allMatch(step -> fired.stream()
                        .anyMatch(window -> window.step().equals(step.id())
                                && window.untilNanos().orElse(Long.MAX_VALUE) < beforeNanos));
    }

    /** A step that waits for something; a delay that may be running already stays. */
    private TimelineStep redrawn(TimelineStep own, TimelineStep other, long fromNanos) {
        boolean isAhead = own.trigger() instanceof StepTrigger.After after
                && !isComplete(after.stepId(), fromNanos);
        return new TimelineStep(
                own.id(),
                own.group(),
                (isAhead ? other : own).trigger(),
                other.verb(),
                other.forNanos(),
                own.mayNotFinish(),
                own.position());
    }

    /** Empty when what the seed draws cannot happen. */
    private Optional<Scenario> drawn(ScenarioFile from, long seed) {
        try {
            return from.scenarios(seed).stream()
                    .filter(other -> other.variant().label().equals(variant))
                    .findFirst();
        } catch (InvalidScenario impossible) {
            return Optional.empty();
        }
    }

    private List<TimelineStep> steps(List<TimelineStep> others, long fromNanos) {
        List<TimelineStep> steps = new ArrayList<>();
        Set<String> ids = new LinkedHashSet<>();
        for (TimelineStep own : scenario.timeline()) {
            if (isPast(own, fromNanos)) {
                steps.add(own);
            } else if (at(own).isEmpty()) {
                // What waits is left out together with what it waits for.
                boolean stays = !own.id().equals(own.group())
                        || isPast(root(own, scenario.timeline()), fromNanos);
                namesake(own, others)
                        .map(other -> redrawn(own, other, fromNanos))
                        .or(() -> Optional.of(own).filter(kept -> stays))
                        .ifPresent(steps::add);
            } else if (own.id().equals(own.group())
                    && namesake(own, others).isEmpty()
                    && faultsEndedBy(own, scenario.timeline())
                            .anyMatch(fault -> isPast(fault, fromNanos))) {
                // The other seed lacks it only because it lacks the fault.
                steps.add(own);
            }
        }
        steps.forEach(step -> ids.add(step.id()));
        for (TimelineStep other : others) {
            if (namesake(other, steps).isEmpty() && isAhead(root(other, others), fromNanos)) {
                String id = free(other, ids);
                ids.add(id);
                steps.add(new TimelineStep(
                        id,
                        other.group(),
                        other.trigger(),
                        other.verb(),
                        other.forNanos(),
                        other.mayNotFinish(),
                        other.position()));
            }
        }
        List<TimelineStep> all = List.copyOf(steps);
        steps.removeIf(step -> !scenario.timeline().contains(step)
                && faultsEndedBy(step, others).findAny().isPresent()
                && faultsEndedBy(step, all).findAny().isEmpty());
        return steps;
    }

    private static Stream<TimelineStep> faultsEndedBy(
            TimelineStep remedy, List<TimelineStep> among) {
        return among.stream().filter(fault -> Remedies.mayEnd(remedy, fault, among));
    }

    /** Whether a step of another seed, which waits for no other step, may still come. */
    private boolean isAhead(TimelineStep other, long fromNanos) {
        return namesake(other, scenario.timeline())
                        .filter(own -> isPast(own, fromNanos))
                        .isEmpty()
                && at(other)
                        .map(nanos -> nanos >= fromNanos && nanos < scenario.horizonNanos())
                        // A condition might have held in the past, which has to stay.
                        .orElse(fromNanos == 0 && other.id().equals(other.group()));
    }

    /** The step with which a chain of {@code after} begins. */
    private static TimelineStep root(TimelineStep step, List<TimelineStep> among) {
        if (step.trigger() instanceof StepTrigger.After after) {
            return among.stream()
                    .filter(other -> other.isCalled(after.stepId()))
                    .findFirst()
                    .map(other -> root(other, among))
                    .orElse(step);
        }
        return step;
    }

    private static Optional<Long> at(TimelineStep step) {
        return step.trigger() instanceof StepTrigger.At at
                ? Optional.of(at.atNanos())
                : Optional.empty();
    }

    /** Its id, or that of a later firing where this one has been. */
    private static String free(TimelineStep step, Set<String> taken) {
        String id = step.id();
        for (int firing = 2; taken.contains(id); firing++) {
            id = step.group() + "#" + firing;
        }
        return id;
    }

    private Scenario with(List<TimelineStep> timeline) {
        return new Scenario(
                scenario.heading(),
                scenario.seed(),
                scenario.variant(),
                scenario.times(),
                scenario.clusters(),
                scenario.environment(),
                scenario.streams(),
                scenario.setUp(),
                scenario.loads(),
                timeline,
                scenario.expectations(),
                scenario.omitted());
    }
}
