package io.biplane.scenario.timeline;

import io.biplane.scenario.source.SourcePosition;

import java.util.List;
import java.util.OptionalLong;

/**
 * One thing that happens to the cluster.
 *
 * @param id unique; as written, else {@code <verb>-<n>} counted over that verb; a repeated step's
 *     firings end in {@code #1}, {@code #2} …
 * @param group the id without {@code #n}; the same for all firings of one written step
 * @param trigger when it fires
 * @param verb what happens
 * @param forNanos after which a fault ends by itself; empty: it stays until healed or has no end
 * @param mayNotFinish whether the run may end before the step does
 * @param position of the step in the file
 */
public record TimelineStep(
        String id,
        String group,
        StepTrigger trigger,
        Verb verb,
        OptionalLong forNanos,
        boolean mayNotFinish,
        SourcePosition position) {
    /** A step that has to finish. */
    public TimelineStep(
            String id,
            String group,
            StepTrigger trigger,
            Verb verb,
            OptionalLong forNanos,
            SourcePosition position) {
        this(id, group, trigger, verb, forNanos, false, position);
    }

    /**
     * Whether it is an operator's work that ends by itself. A fault or a remedy is none; a drain
     * is, also that of a {@code stop} without {@code for}.
     */
    public boolean isOperation() {
        return switch (verb.facts().role()) {
            case OPERATION -> true;
            case DRAIN -> forNanos.isEmpty();
            case FAULT, REMEDY -> false;
        };
    }

    /** Whether it has a beginning and an end, which a picture shows as a band. */
    public boolean lasts() {
        return forNanos.isPresent() || verb.facts().course().isBand();
    }

    /**
     * Whether it is there to try the cluster: a fault, or work that the catalogue of faults has: a
     * change of binaries or members, or a firing of hand-overs or settings that come again and
     * again.
     */
    public boolean disturbs() {
        boolean isStorm =
                !id.equals(group) && verb instanceof AdminVerb && !(verb instanceof AdminVerb.Sql);
        return verb.facts().fault()
                || isStorm
                || verb.effect() == VerbFacts.Effect.REPLACES
                || verb.has(VerbFacts.Trait.DISTURBS);
    }

    /** Whether a node it acts on is drawn when it fires: {@code any_node}, {@code any_minority}. */
    public boolean drawsNode() {
        return verb.targets()
                .anyMatch(target -> target instanceof Target.Group group
                        && (group.kind() == Target.GroupKind.ANY_NODE
                                || group.kind() == Target.GroupKind.ANY_MINORITY));
    }

    /**
     * Whether chance has a part in when or to whom it happens: it is one firing of {@code every},
     * or draws a node. Such a step may find nothing to do.
     */
    public boolean isDrawn() {
        return !id.equals(group) || drawsNode();
    }

    /** Whether this is its id, or that of the repeated step of which it is a firing. */
    public boolean isCalled(String name) {
        return id.equals(name) || group().equals(name);
    }

    /**
     * The steps of a timeline that have an id or a group; if there are none, those of such a verb.
     */
    public static List<TimelineStep> meant(String reference, List<TimelineStep> timeline) {
        List<TimelineStep> named =
                timeline.stream().filter(step -> step.isCalled(reference)).toList();
        return named.isEmpty()
                ? timeline.stream()
                        .filter(step -> step.verb().name().equals(reference))
                        .toList()
                : named;
    }

    /** Whether it has to be refused, or to give certain rows. */
    public boolean hasDemand() {
        return verb.refusal().isPresent()
                || verb instanceof AdminVerb.Sql sql && sql.rows().isPresent();
    }

    /** Whether it is a restore that moves clients, and so has the metrics of a failover. */
    public boolean isRestoreWithClients() {
        return verb instanceof AdminVerb.Restore restore && !restore.loads().isEmpty();
    }
}
