package io.biplane.scenario.lesson;

import io.biplane.scenario.timeline.Condition;

import java.util.List;
import java.util.Optional;

/**
 * What a student works through. In its texts, a line break starts a paragraph.
 *
 * @param title that of the scenario
 * @param recap the closing text; may be empty
 */
public record Lesson(String title, List<Step> steps, Exercise exercise, String recap) {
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
     * @param step index of the step that it is measured in: its own, or an earlier one. The check
     *     of an exercise follows the last step. {@link #WHOLE_EXERCISE} is no index.
     */
    public record Reveal(String label, Value value, int step, Optional<Expected> expected) {
        /** From the start of the exercise until now. */
        public static final int WHOLE_EXERCISE = -1;
    }

    /**
     * What a student does alone. Only the task is never empty.
     *
     * @param speed of virtual time during the check and the answer
     * @param check the acts that precede each reading of the goals
     * @param answer acts that reach the goals
     * @param explanation of the answer
     * @param wrongAnswers attempts that the goals must reject; students do not see them
     */
    public record Exercise(
            String task,
            String hint,
            int speed,
            List<Act> check,
            List<Goal> goals,
            List<Act> answer,
            String explanation,
            List<WrongAnswer> wrongAnswers) {
        public Exercise {
            check = List.copyOf(check);
            goals = List.copyOf(goals);
            answer = List.copyOf(answer);
            wrongAnswers = List.copyOf(wrongAnswers);
        }
    }

    /**
     * A value that an exercise must bring about.
     *
     * @param reveal always has an expectation
     * @param otherwise the correction for a student who has missed it; may be empty
     * @param during a metric covers the last period of the exercise in which this state held
     */
    public record Goal(Reveal reveal, String otherwise, Optional<Condition> during) {}

    /**
     * An attempt that must miss a goal.
     *
     * @param misses the label of that goal; empty for any
     * @param undo acts that lead back to the start of the exercise; without them, the steps are
     *     played again
     */
    public record WrongAnswer(List<Act> acts, Optional<String> misses, Optional<List<Act>> undo) {}
}
