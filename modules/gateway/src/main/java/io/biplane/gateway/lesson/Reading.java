package io.biplane.gateway.lesson;

import io.biplane.gateway.lesson.LessonPage.ActState;
import io.biplane.gateway.lesson.LessonPage.Progress;
import io.biplane.runner.LiveRun;
import io.biplane.runner.api.Measure;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.lesson.Expected;
import io.biplane.scenario.lesson.Lesson;
import io.biplane.scenario.lesson.Value;

import java.util.List;
import java.util.OptionalDouble;

/**
 * A value as it was measured.
 *
 * @param number in the unit of its metric; empty for an answer, and for a metric without data
 */
record Reading(String text, OptionalDouble number) {
    /** @param runs of each step of the lesson */
    static Reading of(Lesson.Reveal reveal, LiveRun run, List<StepRun> runs) {
        Value value = reveal.value();
        if (value instanceof Value.Outcome outcome) {
            return words(
                    switch (line(outcome.line(), runs).progress()) {
                        case DONE -> Value.Outcome.SUCCEEDED;
                        case FAILED -> Value.Outcome.FAILED;
                        case WAITING, RUNNING, UNANSWERED -> Value.Outcome.NO_ANSWER;
                    });
        }
        if (value instanceof Value.Result result) {
            ActState line = line(result.line(), runs);
            return words(line.progress() == Progress.WAITING ? "not run" : rows(line.output()));
        }
        if (value instanceof Value.Nodes nodes) {
            List<String> names = run.resolve(nodes.targets());
            return words(names.isEmpty() ? "none" : String.join(", ", names));
        }
        Metric metric = ((Value.OfMetric) value).metric();
        OptionalDouble number = runs.get(reveal.step()).measure(metric);
        return new Reading(
                number.isPresent() ? Measure.text(metric.unit(), number.getAsDouble()) : "no data",
                number);
    }

    boolean fits(Expected expected) {
        return expected.fits(text, number);
    }

    private static Reading words(String text) {
        return new Reading(text, OptionalDouble.empty());
    }

    private static ActState line(String id, List<StepRun> runs) {
        return runs.stream().flatMap(run -> run.line(id).stream()).findFirst().orElseThrow();
    }

    /** The rows of a printed table on one line, or the first line of any other answer. */
    private static String rows(String answer) {
        List<String> lines = answer.lines().toList();
        if (lines.size() < 3 || !lines.get(1).matches("-+")) {
            return lines.isEmpty() ? Value.Outcome.SUCCEEDED : lines.get(0);
        }
        int end = lines.size() - (lines.get(lines.size() - 1).matches("\\(\\d+ rows?\\)") ? 1 : 0);
        return end == 2
                ? "no rows"
                : String.join(", ", lines.subList(2, end)).replaceAll(" +", " ");
    }
}
