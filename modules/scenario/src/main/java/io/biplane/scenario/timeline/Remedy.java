package io.biplane.scenario.timeline;

import io.biplane.scenario.timeline.VerbFacts.Cost;
import io.biplane.scenario.timeline.VerbFacts.Course;
import io.biplane.scenario.timeline.VerbFacts.Effect;
import io.biplane.scenario.timeline.VerbFacts.Role;

import java.util.List;
import java.util.Optional;

/** What ends faults. */
public sealed interface Remedy extends Verb {
    /**
     * {@code heal}: ends the fault of one step, or every lasting fault of network, disk, CPU and
     * clock when empty.
     */
    @Declared(
            word = "heal",
            role = Role.REMEDY,
            course = Course.REQUEST,
            cost = Cost.NONE,
            doc = "Ends faults of network, disk, processor and clock, and pauses.")
    record Heal(
            @Key(
                    name = "step",
                    form = Form.STEP_ID,
                    doc = "Id of the step whose fault ends. Nodes that it killed or stopped are"
                            + " started. The heal is complete when they are up, or when a fault without"
                            + " 'for' or another step prevents that. Without an id, all faults of the kinds"
                            + " named above end, and killed nodes stay down.")
            Optional<String> stepId)
            implements Remedy {}

    /** {@code resume}: ends a pause. */
    @Declared(
            word = "resume",
            role = Role.REMEDY,
            course = Course.MOMENT,
            effect = Effect.RESUMES,
            cost = Cost.NONE,
            doc = "Ends every pause of the nodes.")
    record Resume(List<Target> nodes) implements Remedy {
        @Override
        public List<List<Target>> sides() {
            return List.of(nodes);
        }
    }
}
