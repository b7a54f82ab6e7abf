package io.biplane.runner;

import io.biplane.runner.VerbExecutor.Firing;
import io.biplane.scenario.timeline.Verb;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Who carries out which verb: one entry a verb of the language, put in by the class that carries it
 * out. A test holds the table to the sealed type.
 */
final class VerbTable {
    private final Map<Class<? extends Verb>, Executor<?>> executors = new LinkedHashMap<>();

    /**
     * Carries out one verb: begins what it does, and tells the firing's progress how it goes on.
     */
    interface Executor<V extends Verb> {
        void begin(V verb, Firing firing);
    }

    VerbTable(NodeVerbs nodes, AdminVerbs admin, FaultVerbs faults, LastingFaults lasting) {
        nodes.addTo(this);
        admin.addTo(this);
        faults.addTo(this);
        lasting.addTo(this);
    }

    /** Names who carries out a verb. */
    <V extends Verb> void add(Class<V> verb, Executor<V> executor) {
        executors.put(verb, executor);
    }

    /** Verbs that have an executor. */
    List<Class<? extends Verb>> verbs() {
        return List.copyOf(executors.keySet());
    }

    /** Begins the step's verb. */
    void begin(Firing firing) {
        begin(firing.step().verb(), firing);
    }

    private <V extends Verb> void begin(V verb, Firing firing) {
        // Entries are put in by add alone, where key and executor are of one type.
        @SuppressWarnings("unchecked")
        Executor<V> executor = (Executor<V>) executors.get(verb.getClass());
        executor.begin(verb, firing);
    }
}
