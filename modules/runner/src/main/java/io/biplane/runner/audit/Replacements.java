package io.biplane.runner.audit;

import io.biplane.runner.api.CheckResult;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.StreamSpec;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.replication.Leg;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The virtual clusters whose place a failover or a restore had taken at the end of a run. */
final class Replacements {
    private final Audit.Subject run;
    private final List<Replacement> all = new ArrayList<>();

    /** @param atNanos when it was complete, since the run's zero */
    private record Replacement(String from, String to, long atNanos) {}

    /** @param demands the checks of steps; a restore has one only if it was refused */
    Replacements(Audit.Subject run, List<Audit.Fired> steps, List<CheckResult> demands) {
        this.run = run;
        for (StreamSpec stream : run.scenario().streams()) {
            for (Leg leg : run.streams().legs(stream.name())) {
                leg.completedAtNanos()
                        .ifPresent(at -> add(leg.from(), leg.to(), at - run.zeroNanos()));
            }
        }
        for (Audit.Fired fired : steps) {
            if (fired.step().verb() instanceof AdminVerb.Restore restore
                    && restore.refusal().isEmpty()
                    && demands.stream()
                            .noneMatch(check ->
                                    check.name().equals("step " + fired.step().id()))) {
                fired.window()
                        .untilNanos()
                        .ifPresent(at -> sources(restore, steps)
                                .forEach(from -> add(from, restore.virtualCluster(), at)));
            }
        }
    }

    private void add(String from, String to, long atNanos) {
        if (!run.clusters().areSame(from, to)) {
            all.add(new Replacement(from, to, atNanos));
        }
    }

    /** Where its clients come from, and the virtual clusters that back up to its collection. */
    private Stream<String> sources(AdminVerb.Restore restore, List<Audit.Fired> steps) {
        return Stream.concat(
                restore.loads().stream()
                        .flatMap(load -> run.scenario().load(load).stream())
                        .map(LoadSpec::virtualCluster),
                steps.stream()
                        .flatMap(fired -> backedUp(fired.step(), restore.collection()).stream()));
    }

    private static Optional<String> backedUp(TimelineStep step, String collection) {
        return step.verb() instanceof AdminVerb admin
                ? admin.backedUpTo(collection)
                : Optional.empty();
    }

    /**
     * Whether a virtual cluster's loss at an instant of the run is made up for. A failback undoes a
     * failover. A copy from before the loss is only a rehearsal if clients stay with the original.
     */
    boolean covers(String virtualCluster, long lostAtNanos) {
        return all.stream()
                .filter(one -> run.clusters().areSame(one.from(), virtualCluster)
                        || run.clusters().areSame(one.to(), virtualCluster))
                .max(Comparator.comparingLong(Replacement::atNanos))
                .filter(last -> run.clusters().areSame(last.from(), virtualCluster))
                .filter(last -> last.atNanos() >= lostAtNanos
                        || !isUsedAfter(virtualCluster, last.atNanos()))
                .isPresent();
    }

    private boolean isUsedAfter(String virtualCluster, long atNanos) {
        return run.loads().servedBy(virtualCluster).stream()
                .anyMatch(load ->
                        load.samples().acknowledged("", new Samples.Window(atNanos, Long.MAX_VALUE))
                                > 0);
    }
}
