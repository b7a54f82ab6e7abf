package io.biplane.gateway.lesson;

import java.util.List;
import java.util.Optional;

/**
 * What a lesson shows now. Immutable, so any thread may read it.
 *
 * @param number of the step, from 1; the exercise is the last
 * @param explanation its paragraphs
 * @param conclusion its paragraphs; none unless the step went as the lesson expects
 * @param stop why the step could not be completed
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
        Optional<String> stop) {

    /** A step with acts has the first three, in this order. */
    public enum Phase {
        READING,
        RUNNING,
        RESULT,
        EXERCISE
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
