package io.biplane.scenario.lesson;

import java.util.List;
import java.util.Optional;

/**
 * What a student works through. In its texts, a line break starts a paragraph.
 *
 * @param title that of the scenario
 */
public record Lesson(String title, List<Step> steps, String exercise) {
    public Lesson {
        steps = List.copyOf(steps);
    }

    /**
     * One page of a lesson.
     *
     * @param speed of virtual time while it acts, as a multiple of real time
     * @param conclusion shown only if each revealed value is as expected; may be empty
     */
    public record Step(
            String title,
            String explanation,
            Optional<Question> question,
            int speed,
            List<Act> acts,
            List<Reveal> reveals,
            String conclusion) {
        public Step {
            acts = List.copyOf(acts);
            reveals = List.copyOf(reveals);
        }
    }

    /** A prediction of the step's first revealed value. The first choice that fits it is right. */
    public record Question(String text, List<Choice> choices) {
        public Question {
            choices = List.copyOf(choices);
        }
    }

    /** An answer that a student can pick, and the values for which it is right. */
    public record Choice(String label, Expected when) {}

    /**
     * A value that is shown after a step has acted.
     *
     * @param step index of the step that it is measured in: its own, or an earlier one
     */
    public record Reveal(String label, Value value, int step, Optional<Expected> expected) {}
}
