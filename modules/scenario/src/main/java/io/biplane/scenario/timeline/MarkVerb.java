package io.biplane.scenario.timeline;

import io.biplane.scenario.timeline.VerbFacts.Cost;
import io.biplane.scenario.timeline.VerbFacts.Course;
import io.biplane.scenario.timeline.VerbFacts.Role;

import java.util.List;

/**
 * {@code mark}: gives an instant a name, and does nothing to the cluster. A search may begin there.
 *
 * @param title the name
 */
@Declared(
        word = "mark",
        role = Role.OPERATION,
        course = Course.MOMENT,
        cost = Cost.NONE,
        doc = "Names an instant and does nothing else. With the key 'from' all seeds share one run "
                + "up to it.")
public record MarkVerb(
        @Key(name = "name", form = Form.NAME, doc = "Name of the instant.")
        String title) implements Verb {
    @Override
    public String label(List<List<String>> names) {
        return name() + " " + title;
    }
}
