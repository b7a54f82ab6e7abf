package io.biplane.gateway.lesson;

import io.biplane.scenario.lesson.Lesson;

import java.util.List;
import java.util.Optional;

/**
 * What a lesson shows now. Immutable, so any thread may read it.
 *
 * @param number of the step, from 1; the exercise and the recap are the last two
 * @param explanation its paragraphs
 * @param conclusion its paragraphs; none unless the step went as the lesson expects
 * @param stop why the step could not be completed
 * @param exercise on its own page and on the recap
 * @param predictions of all steps, on the recap
 */
public record LessonPage(
        String lesson,
        int number,
        int count,
        Phase phase,
        String title,
        List<String> explanation,
        Optional<Prediction> prediction,
        List<ActState> acts,
        List<Revealed> values,
        List<String> conclusion,
        Optional<String> stop,
        Optional<Exercise> exercise,
        List<Prediction> predictions) {

    /** A step with acts has the first three, in this order. */
    public enum Phase {
        READING,
        RUNNING,
        RESULT,
        EXERCISE,
        RECAP
    }

    /**
     * @param guess the student's choice
     * @param measured the choice that the run has made true
     */
    public record Prediction(
            String question,
            List<String> choices,
            Optional<String> guess,
            Optional<String> measured) {}

    /** How far an act has come. */
    public enum Progress {
        WAITING,
        RUNNING,
        DONE,
        FAILED,
        UNANSWERED
    }

    /** @param output may be empty, or have several lines */
    public record ActState(String text, Progress progress, String output) {}

    /** @param unmet what the lesson expects, if the value does not fit it */
    public record Revealed(String label, String value, Optional<String> unmet) {}

    /** The result of an exercise's last check. */
    public enum Verdict {
        UNCHECKED,
        NOT_YET,
        SOLVED
    }

    /**
     * @param checks how many have ended
     * @param running the acts of a check, or of the answer, that is not over
     * @param stop why the last of these could not be completed
     * @param hint its paragraphs
     * @param answer its acts
     * @param explanation the paragraphs that go with the answer
     */
    public record Exercise(
            List<GoalState> goals,
            Verdict verdict,
            int checks,
            Optional<List<ActState>> running,
            Optional<String> stop,
            List<String> hint,
            List<String> answer,
            List<String> explanation) {}

    /**
     * @param value empty before the first check, as is {@code reached}
     * @param correction empty unless the goal was missed
     */
    public record GoalState(
            String label,
            String expected,
            Optional<String> value,
            Optional<Boolean> reached,
            String correction) {}

    static int countOf(Lesson lesson) {
        return lesson.steps().size() + 2;
    }

    static LessonPage ofExercise(Lesson lesson, Exercise exercise) {
        return closing(lesson, Phase.EXERCISE, lesson.exercise().task(), exercise, List.of());
    }

    static LessonPage ofRecap(Lesson lesson, Exercise exercise, List<LessonPage> steps) {
        List<Prediction> predictions =
                steps.stream().flatMap(step -> step.prediction().stream()).toList();
        return closing(lesson, Phase.RECAP, lesson.recap(), exercise, predictions);
    }

    private static LessonPage closing(
            Lesson lesson,
            Phase phase,
            String text,
            Exercise exercise,
            List<Prediction> predictions) {
        boolean isLast = phase == Phase.RECAP;
        return new LessonPage(
                lesson.title(),
                countOf(lesson) - (isLast ? 0 : 1),
                countOf(lesson),
                phase,
                isLast ? "Recap" : "Exercise",
                paragraphs(text),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.of(exercise),
                predictions);
    }

    static List<String> paragraphs(String text) {
        return text.lines().filter(line -> !line.isBlank()).toList();
    }

    /**
     * Whether the step was completed, and each value fits what the conclusion takes for granted.
     */
    public boolean wentAsExpected() {
        return isAsExpected(stop, values);
    }

    static boolean isAsExpected(Optional<String> stop, List<Revealed> values) {
        return stop.isEmpty() && values.stream().allMatch(value -> value.unmet().isEmpty());
    }
}
