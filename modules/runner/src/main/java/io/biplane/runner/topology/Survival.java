package io.biplane.runner.topology;

import io.biplane.base.id.NodeId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.source.Note;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts.Effect;
import io.biplane.settings.registry.SettingDefinition;
import io.biplane.testbed.cluster.ClusterConfig;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds steps of a timeline that take a quorum from ranges, by where their replicas begin. */
public final class Survival {
    private final Scenario scenario;
    private final List<ClusterConfig> clusters;

    /**
     * A look at a scenario.
     *
     * @param clusters what its clusters mean to the test bed, in the same order
     */
    public Survival(Scenario scenario, List<ClusterConfig> clusters) {
        this.scenario = scenario;
        this.clusters = List.copyOf(clusters);
    }

    /** A note for each step that leaves ranges without a quorum. */
    public List<Note> notes() {
        List<Note> notes = new ArrayList<>();
        for (int i = 0; i < clusters.size(); i++) {
            ClusterSpec spec = scenario.clusters().get(i);
            if (scenario.streams().stream()
                    .anyMatch(stream -> stream.from().startsWith(spec.name() + "."))) {
                continue; // its loss is what a standby is for
            }
            List<RangeDescriptor> ranges = List.of();
            for (TimelineStep step : scenario.timeline()) {
                if (nodesLost(spec, step).isEmpty()) {
                    continue;
                }
                ranges = ranges.isEmpty() ? clusters.get(i).ranges() : ranges;
                Set<NodeId> lost = lostWith(spec, step);
                long dark =
                        ranges.stream().filter(range -> !hasQuorum(range, lost)).count();
                if (dark > 0 && !mayHaveMoved(spec, step)) {
                    notes.add(new Note(step.position(), text(spec, lost, dark, ranges.size())));
                }
            }
        }
        return notes;
    }

    /** Whether replicas may be elsewhere by then: nodes have joined, left, or counted as dead. */
    private boolean mayHaveMoved(ClusterSpec spec, TimelineStep step) {
        long atNanos = step.trigger() instanceof StepTrigger.At at
                ? at.atNanos()
                : scenario.horizonNanos();
        boolean hasRoom = spec.founders().size() > spec.storage().replicationFactor();
        for (TimelineStep other : scenario.timeline()) {
            long sinceNanos =
                    atNanos - (other.trigger() instanceof StepTrigger.At at ? at.atNanos() : 0);
            boolean mayBeDead =
                    (other.verb().facts().fault() || !nodesLost(spec, other).isEmpty())
                            && Math.min(sinceNanos, other.forNanos().orElse(sinceNanos))
                                    >= SettingDefinition.STORE_DEAD_NANOS_MIN;
            if (other != step
                    && (other.verb().changesMembers() && sinceNanos > 0 || hasRoom && mayBeDead)) {
                return true;
            }
        }
        return false;
    }

    private String text(ClusterSpec spec, Set<NodeId> lost, long dark, int ranges) {
        List<String> names = lost.stream()
                .map(node -> scenario.fullName(spec, "n" + node.value()))
                .toList();
        return "the cluster does not survive this: without " + String.join(", ", names) + " "
                + dark + " of its " + ranges
                + (dark == 1 ? " ranges has no quorum" : " ranges have no quorum");
    }

    private static boolean hasQuorum(RangeDescriptor range, Set<NodeId> lost) {
        List<ReplicaDescriptor> members = range.votersAndLearners();
        long left = members.stream()
                .filter(replica -> !lost.contains(replica.node()))
                .count();
        return 2 * left > members.size();
    }

    /** Nodes that are gone when the step has fired, by it and by those whose time is certain. */
    private Set<NodeId> lostWith(ClusterSpec spec, TimelineStep step) {
        Set<NodeId> lost = new TreeSet<>(nodesLost(spec, step));
        FixedTimes.firesAt(scenario, step)
                .ifPresent(at -> scenario.timeline().stream()
                        .filter(other -> other != step && Conflicts.lastsAt(scenario, other, at))
                        .forEach(other -> lost.addAll(nodesLost(spec, other))));
        return lost;
    }

    /** Nodes of a cluster that certainly take no part while the step lasts. */
    private Set<NodeId> nodesLost(ClusterSpec spec, TimelineStep step) {
        Verb verb = step.verb();
        boolean takesAway = verb.effect().stops()
                || verb.effect() == Effect.PAUSES
                || verb instanceof NetworkFault.Isolate
                || MachineFault.Symptom.STALL.isOf(verb);
        Set<NodeId> lost = new TreeSet<>();
        if (takesAway) {
            verb.sides()
                    .forEach(side -> side.forEach(target -> spec.founders().stream()
                            .filter(node -> node.isMeantBy(target, scenario.fullName(spec, "")))
                            .forEach(node -> lost.add(new NodeId(node.number())))));
        }
        return lost;
    }
}
