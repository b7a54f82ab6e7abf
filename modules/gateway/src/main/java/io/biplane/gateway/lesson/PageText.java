package io.biplane.gateway.lesson;

import io.biplane.gateway.lesson.LessonPage.Phase;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A page of a lesson for a terminal. */
final class PageText {
    private static final int WIDTH = 100;

    private PageText() {}

    /** A result leaves out the explanation, which was printed before the step ran. */
    static String of(LessonPage page) {
        List<String> blocks = new ArrayList<>();
        if (page.phase() != Phase.RUNNING && page.phase() != Phase.RESULT) {
            blocks.add("== " + page.number() + "/" + page.count() + ": " + page.title() + " ==");
            page.explanation().forEach(paragraph -> blocks.add(wrap(paragraph)));
            page.prediction().map(PageText::question).ifPresent(blocks::add);
            page.predictions().forEach(prediction -> blocks.add(recap(prediction)));
            page.exercise()
                    .filter(exercise -> !exercise.goals().isEmpty())
                    .map(
                            exercise -> page.phase() == Phase.RECAP
                                    ? verdict(exercise)
                                    : goals(exercise) + "\n\n" + LessonCommand.CHECK
                                            + " tests the goals. There are also \\lesson hint and \\lesson answer.")
                    .ifPresent(blocks::add);
        } else {
            blocks.add(String.join("\n", page.acts().stream().map(PageText::act).toList()));
            blocks.add(String.join(
                    "\n", page.values().stream().map(PageText::value).toList()));
            page.prediction().map(PageText::answer).ifPresent(blocks::add);
            page.stop().map(PageText::wrap).ifPresent(blocks::add);
            page.conclusion().forEach(paragraph -> blocks.add(wrap(paragraph)));
        }
        return join(blocks.stream());
    }

    static String ofCheck(LessonPage.Exercise exercise) {
        return join(
                Stream.of(goals(exercise), wrap(exercise.stop().orElse("")), verdict(exercise)));
    }

    static String ofHint(LessonPage.Exercise exercise) {
        return exercise.hint().isEmpty()
                ? "this exercise has no hint"
                : join(exercise.hint().stream().map(PageText::wrap));
    }

    static String ofAnswer(LessonPage.Exercise exercise) {
        return exercise.answer().isEmpty() && exercise.explanation().isEmpty()
                ? "this exercise has no worked answer"
                : ofAnswer(
                        exercise,
                        exercise.answer().stream()
                                .map(act -> new LessonPage.ActState(
                                        act, LessonPage.Progress.WAITING, ""))
                                .toList());
    }

    /** @param acts of the answer, with their output */
    static String ofAnswer(LessonPage.Exercise exercise, List<LessonPage.ActState> acts) {
        return join(Stream.concat(
                Stream.of(String.join("\n", acts.stream().map(PageText::act).toList())),
                Stream.concat(exercise.stop().stream(), exercise.explanation().stream())
                        .map(PageText::wrap)));
    }

    static String ofActs(List<LessonPage.ActState> acts, Optional<String> stop) {
        return join(Stream.of(
                String.join("\n", acts.stream().map(PageText::act).toList()),
                wrap(stop.orElse(""))));
    }

    private static String join(Stream<String> blocks) {
        return blocks.filter(block -> !block.isEmpty())
                .collect(Collectors.joining("\n\n", "\n", ""));
    }

    private static String goals(LessonPage.Exercise exercise) {
        return exercise.goals().stream().map(PageText::goal).collect(Collectors.joining("\n"));
    }

    private static String goal(LessonPage.GoalState goal) {
        String mark = goal.reached().map(yes -> yes ? "reached" : "missed").orElse("goal");
        return ("  [" + mark + "] " + goal.label() + ": "
                        + goal.value()
                                .map(value -> value + " (goal: " + goal.expected() + ")")
                                .orElse(goal.expected())
                        + "\n" + wrap(goal.correction()).indent(6))
                .stripTrailing();
    }

    private static String verdict(LessonPage.Exercise exercise) {
        return switch (exercise.verdict()) {
            case UNCHECKED -> "The exercise has not been checked.";
            case NOT_YET -> "The exercise is not solved yet.";
            case SOLVED -> "The exercise is solved.";
        };
    }

    private static String recap(LessonPage.Prediction prediction) {
        return wrap(prediction.question()) + "\n  "
                + prediction.measured().orElse("None of the choices")
                + prediction
                        .guess()
                        .filter(guess -> !prediction.measured().equals(Optional.of(guess)))
                        .map(guess -> " (you guessed: " + guess + ")")
                        .orElse("");
    }

    private static String question(LessonPage.Prediction prediction) {
        StringBuilder text = new StringBuilder(wrap("Predict: " + prediction.question()));
        for (int i = 0; i < prediction.choices().size(); i++) {
            text.append("\n  " + (i + 1) + ". " + prediction.choices().get(i));
        }
        return text.toString();
    }

    private static String answer(LessonPage.Prediction prediction) {
        return prediction.guess().map(guess -> "Your guess: " + guess + "\n").orElse("")
                + prediction.measured().map(choice -> "The answer: " + choice).orElse("");
    }

    private static String act(LessonPage.ActState act) {
        return ("  " + act.text() + "\n" + act.output().indent(6)).stripTrailing();
    }

    private static String value(LessonPage.Revealed value) {
        return "  * " + value.label() + ": " + value.value()
                + value.unmet()
                        .map(expected -> "   UNEXPECTED: the lesson expects " + expected)
                        .orElse("");
    }

    private static String wrap(String paragraph) {
        return paragraph.replaceAll("(.{1," + WIDTH + "})(?: +|$)", "$1\n").stripTrailing();
    }
}
