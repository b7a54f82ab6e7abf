package io.biplane.gateway.lesson;

import io.biplane.gateway.lesson.LessonPage.ActState;
import io.biplane.gateway.lesson.LessonPage.Progress;
import io.biplane.runner.LiveRun;
import io.biplane.runner.api.Measure;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.lesson.Expected;
import io.biplane.scenario.lesson.Value;

import java.util.List;
import java.util.OptionalDouble;

/**
 * A value as it was measured.
 *
 * @param number in the unit of its metric; empty for an answer, and for a metric without data
 */
record Reading(String text, OptionalDouble number) {
    /**
     * @param window in which a metric is measured
     * @param runs whose lines the value may name
     */
    static Reading of(Value value, LiveRun run, Measurement window, List<StepRun> runs) {
        return switch (value) {
            case Value.Outcome(String id) ->
                words(
                        switch (line(id, runs).progress()) {
                            case DONE -> Value.Outcome.SUCCEEDED;
                            case FAILED -> Value.Outcome.FAILED;
                            case WAITING, RUNNING, UNANSWERED -> Value.Outcome.NO_ANSWER;
                        });
            case Value.Result(String id) -> {
                ActState line = line(id, runs);
                yield words(line.progress() == Progress.WAITING ? "not run" : rows(line.output()));
            }
            case Value.Nodes nodes -> {
                List<String> names = run.resolve(nodes.targets());
                yield words(names.isEmpty() ? "none" : String.join(", ", names));
            }
            case Value.State state ->
                words(run.holds(state.condition()) ? Value.State.YES : Value.State.NO);
            case Value.NodesDown _ -> {
                long down = run.clusters().nodes().stream()
                        .filter(node -> !node.isRunning())
                        .count();
                yield new Reading(String.valueOf(down), OptionalDouble.of(down));
            }
            case Value.OfMetric(Metric metric) -> {
                OptionalDouble number = window.of(metric);
                yield new Reading(
                        number.isPresent()
                                ? Measure.text(metric.unit(), number.getAsDouble())
                                : "no data",
                        number);
            }
        };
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
