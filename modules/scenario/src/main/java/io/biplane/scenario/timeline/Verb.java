package io.biplane.scenario.timeline;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a step does. One record a verb of the language; each is {@link Declared} with its facts and
 * keys. Families say what their verbs have in common.
 *
 * <p>A verb is complete when its effect has come about: a drain when nothing remains, a restart
 * when the node serves, a statement when it is answered, a lasting fault when it is ended (by
 * {@code for}, {@code heal} or {@code resume}), every other at once.
 */
public sealed interface Verb
        permits ProcessVerb,
                AdminVerb,
                StreamVerb,
                MachineFault,
                NetworkFault,
                ClientFault,
                CommitFault,
                ApplicationFault,
                InstanceFault,
                ObjectStoreOutage,
                Remedy,
                MarkVerb {
    /** What holds of the verb whatever its keys say. */
    default VerbFacts facts() {
        return VerbFacts.of(getClass());
    }

    /** The nodes it names, as written and in order: one list a side; none when it names no node. */
    default List<List<Target>> sides() {
        return List.of();
    }

    /** Those of all sides. */
    default Stream<Target> targets() {
        return sides().stream().flatMap(List::stream);
    }

    /** Whether one of its targets may come down to a machine. */
    default boolean mayMean(String machine) {
        return targets().anyMatch(target -> target.mayBe(machine));
    }

    /**
     * What the step is called in rows, bands and tables: {@code drain n3}, {@code partition n1 |
     * n2,n3}, {@code finalize system 24.2}.
     *
     * @param names of the nodes that {@link #sides} came down to, side by side
     */
    default String label(List<List<String>> names) {
        return sides().isEmpty() ? name() : labelled(names, ",");
    }

    /** The verb's word in the language. */
    default String name() {
        return facts().word();
    }

    /** What it does to the processes of its nodes. */
    default VerbFacts.Effect effect() {
        return facts().effect();
    }

    /** Whether the processes of its nodes are gone when it has fired; a stop drains them first. */
    default boolean endsAtOnce() {
        return effect() == VerbFacts.Effect.ENDS && facts().role() != VerbFacts.Role.DRAIN;
    }

    /** What it takes of the {@link FaultBudget}. */
    default VerbFacts.Cost cost() {
        return facts().cost();
    }

    /** Whether it is declared with a trait. */
    default boolean has(VerbFacts.Trait trait) {
        return facts().traits().contains(trait);
    }

    /** Whether it takes a node that has its data off its machine. */
    default boolean vacatesMachine() {
        return changesMembers() && !has(VerbFacts.Trait.JOINS);
    }

    /** Why its keys make it no fault, whomever it befalls. */
    default Optional<String> weakness() {
        return Optional.empty();
    }

    /** Whether it is done to machines or links, where a process that starts later meets it. */
    default boolean outlivesProcess() {
        return false;
    }

    /** What it has to be refused with; empty: it has to succeed. */
    default Optional<Refusal> refusal() {
        return Optional.empty();
    }

    /** The verb's word and the nodes, with this between two sides. */
    default String labelled(List<List<String>> names, String between) {
        return name() + " "
                + String.join(
                        between,
                        names.stream().map(side -> String.join(",", side)).toList());
    }

    /** Whether it changes which machines have nodes of a cluster. */
    default boolean changesMembers() {
        return has(VerbFacts.Trait.CHANGES_MEMBERS);
    }

    /** Whether one of its targets is the Kafka machine. */
    default boolean namesKafka() {
        return targets().anyMatch(Target.Kafka.class::isInstance);
    }
}
