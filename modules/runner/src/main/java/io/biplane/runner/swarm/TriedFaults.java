package io.biplane.runner.swarm;

import io.biplane.scenario.model.Fork;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;

import java.util.stream.Stream;

/**
 * Which faults the seeds of a swarm try. Those before the mark of {@code from} are the same for all
 * seeds, so they do not show that anything was tried. A file without faults behind its mark tries
 * the recovery from those before it, and these count; not so a run that has only left them out.
 */
final class TriedFaults {
    private TriedFaults() {}

    /** Since the run's zero; faults that began earlier do not count. */
    static long beginsAtNanos(Scenario scenario) {
        return scenario.environment()
                .fork()
                .filter(fork -> written(scenario)
                        .filter(TimelineStep::disturbs)
                        .anyMatch(step -> earliestNanos(step, scenario) >= fork.atNanos()
                                || fork.crossedBy().contains(step.group())))
                .map(Fork::atNanos)
                .orElse(0L);
    }

    /** The steps that are sure to count if they take effect. */
    static Stream<TimelineStep> faults(Scenario scenario) {
        return from(beginsAtNanos(scenario), scenario).filter(TimelineStep::disturbs);
    }

    /** The steps that some seed has to have: what one has left out before a mark, all have. */
    static Stream<TimelineStep> owed(Scenario scenario) {
        return from(scenario.environment().fork().map(Fork::atNanos).orElse(0L), scenario);
    }

    private static Stream<TimelineStep> from(long nanos, Scenario scenario) {
        return scenario.timeline().stream().filter(step -> earliestNanos(step, scenario) >= nanos);
    }

    private static Stream<TimelineStep> written(Scenario scenario) {
        return Stream.concat(scenario.timeline().stream(), scenario.omitted().steps().stream());
    }

    /** No steps wait for each other: such a file is refused. */
    private static long earliestNanos(TimelineStep step, Scenario scenario) {
        if (step.trigger() instanceof StepTrigger.After after) {
            return after.delayNanos()
                    + written(scenario)
                            .filter(other -> other.isCalled(after.stepId()))
                            .mapToLong(other -> earliestNanos(other, scenario)
                                    + other.forNanos().orElse(0))
                            .max()
                            .orElse(0);
        }
        return step.trigger() instanceof StepTrigger.At at ? at.atNanos() : 0;
    }
}
