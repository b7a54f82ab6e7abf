package io.biplane.scenario.timeline;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** {@code object_store_outage}: every request to the object store fails, from all clusters. */
@NullMarked
public record ObjectStoreOutage() implements Verb {
    public static final VerbFacts FACTS = new VerbFacts(
            "object_store_outage", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

    @Override
    public VerbFacts facts() {
        return FACTS;
    }

    @Override
    public List<List<Target>> sides() {
        return List.of();
    }

    @Override
    public String label(List<List<String>> names) {
        return name();
    }
}
