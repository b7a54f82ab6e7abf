package io.biplane.runner.topology;

import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.ApplicationFault;
import io.biplane.scenario.timeline.ClientFault;
import io.biplane.scenario.timeline.CommitFault;
import io.biplane.scenario.timeline.InstanceFault;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.MarkVerb;
import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.scenario.timeline.ObjectStoreOutage;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.Remedy;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.StreamVerb;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.Verb;

import java.util.List;
import java.util.Optional;

/**
 * When steps fire, where the file leaves no doubt of it: by {@code at}, or {@code after} a step
 * whose end is as certain. A budget that makes steps wait is for the caller to mind. Steps wait in
 * no circle: such a file is refused.
 */
final class FixedTimes {
    private FixedTimes() {}

    /** Empty when only a run can tell. */
    static Optional<Long> firesAt(Scenario scenario, TimelineStep step) {
        if (step.trigger() instanceof StepTrigger.After after) {
            return awaited(scenario, step)
                    .flatMap(before -> overAt(scenario, before))
                    .map(nanos -> nanos + after.delayNanos());
        }
        return step.trigger() instanceof StepTrigger.At at
                ? Optional.of(at.atNanos())
                : Optional.empty();
    }

    /** Whether a step fires only when another is over, by way of others or not. */
    static boolean waitsFor(Scenario scenario, TimelineStep step, TimelineStep earlier) {
        return awaited(scenario, step)
                .filter(before -> before == earlier || waitsFor(scenario, before, earlier))
                .isPresent();
    }

    /** Not one that has several firings. */
    private static Optional<TimelineStep> awaited(Scenario scenario, TimelineStep step) {
        if (!(step.trigger() instanceof StepTrigger.After after)) {
            return Optional.empty();
        }
        List<TimelineStep> meant = scenario.timeline().stream()
                .filter(other -> other.isCalled(after.stepId()))
                .toList();
        return meant.size() == 1 ? Optional.of(meant.get(0)) : Optional.empty();
    }

    /** Other steps last for as long as their nodes take, or wait for a role. */
    private static Optional<Long> overAt(Scenario scenario, TimelineStep step) {
        Verb verb = step.verb();
        if (verb.targets().anyMatch(FixedTimes::mayBeWaitedFor)) {
            return Optional.empty();
        }
        if (step.forNanos().isEmpty()) {
            return verb instanceof MarkVerb || verb.endsAtOnce()
                    ? firesAt(scenario, step)
                    : Optional.empty();
        }
        // The end of other faults may wait for nodes to start.
        boolean isOverWhenHealed = switch (verb) {
            case NetworkFault _ -> true;
            case MachineFault.OfProcessor _ -> verb.outlivesProcess();
            case ProcessVerb _,
                    AdminVerb _,
                    StreamVerb _,
                    MachineFault _,
                    ClientFault _,
                    CommitFault _,
                    ApplicationFault _,
                    InstanceFault _,
                    ObjectStoreOutage _,
                    Remedy _,
                    MarkVerb _ -> false;
        };
        boolean endsByItsFor = isOverWhenHealed
                && scenario.budget().quiet().isEmpty()
                && scenario.timeline().stream().noneMatch(other -> other.verb() instanceof Remedy);
        return endsByItsFor
                ? firesAt(scenario, step).map(nanos -> nanos + step.forNanos().getAsLong())
                : Optional.empty();
    }

    private static boolean mayBeWaitedFor(Target target) {
        return target instanceof Target.OfRange
                || target instanceof Target.Gateway
                || target instanceof Target.StagedGateway
                || target instanceof Target.Coordinator
                || target instanceof Target.Group group && group.kind().isQuorum();
    }
}
