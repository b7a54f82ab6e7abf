package io.biplane.scenario.timeline;

import java.util.List;

/**
 * {@code mark}: gives an instant a name, and does nothing to the cluster. A search may begin there.
 *
 * @param title the name
 */
public record MarkVerb(String title) implements Verb {
    public static final VerbFacts FACTS =
            new VerbFacts("mark", VerbFacts.Course.MOMENT, false, VerbFacts.Effect.NONE);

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
        return name() + " " + title;
    }
}
