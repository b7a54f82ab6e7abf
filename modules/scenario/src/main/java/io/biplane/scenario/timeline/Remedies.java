package io.biplane.scenario.timeline;

import java.util.List;

/** Which faults a {@code heal} or a {@code resume} is there for, as far as a file tells. */
public final class Remedies {
    private Remedies() {}

    /**
     * Whether a step is a {@code heal} that names the other, or a {@code resume} that may end it:
     * any pause but one of other nodes, one that comes later, and one that is resumed before.
     *
     * @param timeline whose other {@code resume} steps count
     */
    public static boolean mayEnd(
            TimelineStep remedy, TimelineStep fault, List<TimelineStep> timeline) {
        if (remedy.verb() instanceof Remedy.Heal heal) {
            return heal.stepId().filter(fault::isCalled).isPresent();
        }
        if (!(remedy.verb() instanceof Remedy.Resume resume)
                || !(fault.verb() instanceof MachineFault.Pause pause)
                || isBefore(remedy, fault)) {
            return false;
        }
        List<Target> resumedBefore = timeline.stream()
                .filter(between -> between.verb() instanceof Remedy.Resume
                        && isBefore(fault, between)
                        && isBefore(between, remedy))
                .flatMap(between -> ((Remedy.Resume) between.verb()).nodes().stream())
                .toList();
        return pause.nodes().stream()
                .filter(paused ->
                        resumedBefore.stream().noneMatch(resumed -> isSame(paused, resumed)))
                .anyMatch(paused ->
                        resume.nodes().stream().anyMatch(resumed -> mayBeSame(paused, resumed)));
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

    private static boolean mayBeSame(Target one, Target other) {
        return !(one instanceof Target.Named named) || other.mayBe(named.node());
    }
}
