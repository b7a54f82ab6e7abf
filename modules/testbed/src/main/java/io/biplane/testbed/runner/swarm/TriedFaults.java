package io.biplane.testbed.runner.swarm;

import io.biplane.scenario.model.Fork;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;

import java.util.stream.Stream;

/**
 * Which faults the seeds of a swarm try. Those before the mark of {@code from} are the same for all
 * seeds, so they do not show that anything was tried. A file without faults behind its mark tries
 * the recovery from those before it, and these count.
 */
final class TriedFaults {
    private TriedFaults() {}

    /** Since the run's zero; faults that began earlier do not count. */
    static long beginsAtNanos(Scenario scenario) {
        return scenario.environment()
                .fork()
                .map(Fork::atNanos)
                .filter(mark -> faultsFrom(mark, scenario).findAny().isPresent())
                .orElse(0L);
    }

    /** The steps that are sure to count if they take effect. */
    static Stream<TimelineStep> faults(Scenario scenario) {
        return faultsFrom(beginsAtNanos(scenario), scenario);
    }

    private static Stream<TimelineStep> faultsFrom(long nanos, Scenario scenario) {
        return scenario.timeline().stream()
                .filter(step -> step.disturbs() && earliestNanos(step, scenario) >= nanos);
    }

    /** No steps wait for each other: such a file is refused. */
    private static long earliestNanos(TimelineStep step, Scenario scenario) {
        if (step.trigger() instanceof StepTrigger.After after) {
            return after.delayNanos()
                    + scenario.timeline().stream()
                            .filter(other -> other.isCalled(after.stepId()))
                            .mapToLong(other -> earliestNanos(other, scenario)
                                    + other.forNanos().orElse(0))
                            .max()
                            .orElse(0);
        }
        return step.trigger() instanceof StepTrigger.At at ? at.atNanos() : 0;
    }
}
