package io.biplane.gateway.lesson;

import io.biplane.gateway.lesson.LessonPage.Phase;

import java.util.ArrayList;
import java.util.List;

/** A page of a lesson for a terminal. */
final class PageText {
    private static final int WIDTH = 100;

    private PageText() {}

    /** A result leaves out the explanation, which was printed before the step ran. */
    static String of(LessonPage page) {
        List<String> blocks = new ArrayList<>();
        if (page.phase() == Phase.READING || page.phase() == Phase.EXERCISE) {
            blocks.add("== " + page.number() + "/" + page.count() + ": " + page.title() + " ==");
            page.explanation().forEach(paragraph -> blocks.add(wrap(paragraph)));
            page.prediction().map(PageText::question).ifPresent(blocks::add);
        } else {
            blocks.add(String.join("\n", page.acts().stream().map(PageText::act).toList()));
            blocks.add(String.join(
                    "\n", page.values().stream().map(PageText::value).toList()));
            page.prediction().map(PageText::answer).ifPresent(blocks::add);
            page.stop().map(PageText::wrap).ifPresent(blocks::add);
            page.conclusion().forEach(paragraph -> blocks.add(wrap(paragraph)));
        }
        blocks.removeIf(String::isEmpty);
        return "\n" + String.join("\n\n", blocks);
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
