package io.biplane.scenario.model;

import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.expect.Threshold;
import io.biplane.scenario.timeline.Condition;
import io.biplane.scenario.timeline.FaultBudget;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;

import java.util.List;
import java.util.Optional;

/**
 * One run, ready to execute: a scenario file with one seed and one variant of its {@code compare}
 * block.
 *
 * @param heading what it is called
 * @param seed where every draw of the run comes from
 * @param variant which of the variants of {@code compare} this is
 * @param times how long the run is
 * @param clusters at least one
 * @param environment network, clocks and disks
 * @param streams in file order
 * @param setUp SQL files, in the order in which they run
 * @param loads in file order
 * @param timeline by file order; {@code every} is already one step for each firing
 * @param expectations what has to hold for the run to pass
 * @param omitted what other keys left out of timeline and expectations
 */
public record Scenario(
        Heading heading,
        long seed,
        Variant variant,
        RunTimes times,
        List<ClusterSpec> clusters,
        Environment environment,
        List<StreamSpec> streams,
        List<SetUpSpec> setUp,
        List<LoadSpec> loads,
        List<TimelineStep> timeline,
        Expectations expectations,
        Omitted omitted) {
    public Scenario {
        clusters = List.copyOf(clusters);
        streams = List.copyOf(streams);
        setUp = List.copyOf(setUp);
        loads = List.copyOf(loads);
        timeline = List.copyOf(timeline);
    }

    /** The steps of the file that are not part of this run, and how many of its expectations. */
    public record Omitted(List<TimelineStep> steps, int expectations) {
        public Omitted {
            steps = List.copyOf(steps);
        }
    }

    /** Whether a failover or a restore may move clients, and lose their writes. */
    public boolean mayMoveClients() {
        return !streams.isEmpty() || timeline.stream().anyMatch(TimelineStep::isRestoreWithClients);
    }

    /** Whether a threshold or a step needs {@code underreplicated_time}. */
    public boolean asksForUnderreplication() {
        return thresholds().stream()
                        .anyMatch(bound -> bound.metric() instanceof Metric.UnderreplicatedTime)
                || timeline.stream()
                        .anyMatch(step -> step.trigger()
                                        instanceof
                                        StepTrigger.When(Condition.OfMetric measured, var _)
                                && measured.metric() instanceof Metric.UnderreplicatedTime);
    }

    /** Its name: the file's, without folder and extension. */
    public String name() {
        return heading.name();
    }

    /** What the timeline's faults may do. */
    public FaultBudget budget() {
        return expectations.budget();
    }

    /** Virtual end of the run, from scenario zero. */
    public long horizonNanos() {
        return times.horizonNanos();
    }

    /**
     * What something in a cluster is called in all of the run: {@code main}, {@code n3}, with the
     * cluster's name before it where there are several.
     */
    public String fullName(ClusterSpec cluster, String nameInCluster) {
        return clusters.size() == 1 ? nameInCluster : cluster.name() + "." + nameInCluster;
    }

    /** The load of that name. */
    public Optional<LoadSpec> load(String loadName) {
        return loads.stream().filter(load -> load.name().equals(loadName)).findFirst();
    }

    /**
     * All steps a reference of an expectation means: those with that id, else those with that verb.
     */
    public List<TimelineStep> steps(String idOrVerb) {
        return TimelineStep.meant(idOrVerb, timeline);
    }

    /** The bounds that are expected of this variant. */
    public List<Threshold> thresholds() {
        return expectations().thresholds().stream()
                .filter(bound -> bound.scope().variant().map(variant()::has).orElse(true))
                .toList();
    }
}
