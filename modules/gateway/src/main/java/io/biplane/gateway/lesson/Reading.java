package io.biplane.gateway.lesson;

import io.biplane.gateway.lesson.LessonPage.ActState;
import io.biplane.gateway.watch.SessionWatch;
import io.biplane.runner.LiveRun;
import io.biplane.runner.api.Measure;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.lesson.Expected;
import io.biplane.scenario.lesson.Value;
import io.biplane.testbed.cluster.SimNode;

import java.util.List;
import java.util.OptionalDouble;

/**
 * A value as it was measured.
 *
 * @param number in the unit of its metric; empty for an answer, and for a metric without data
 */
record Reading(String text, OptionalDouble number, Kind kind) {
    static final Reading NO_DATA = new Reading("no data", OptionalDouble.empty(), Kind.NOTHING);

    /** A count lists up to so many names. */
    private static final int NAMES_MAX = 6;

    /** What the text is. */
    enum Kind {
        VALUE,
        ERROR,
        /** Why there is neither. */
        NOTHING
    }

    /**
     * @param window in which a metric is measured
     * @param runs whose lines the value may name
     */
    static Reading of(Value value, SessionWatch watch, Measurement window, List<StepRun> runs) {
        LiveRun run = watch.run();
        return switch (value) {
            case Value.Outcome(String id) ->
                words(
                        switch (line(id, runs).progress()) {
                            case DONE -> Value.Outcome.SUCCEEDED;
                            case FAILED -> Value.Outcome.FAILED;
                            case WAITING, RUNNING, UNANSWERED -> Value.Outcome.NO_ANSWER;
                        });
            case Value.Result(String id) -> result(line(id, runs));
            case Value.Nodes nodes -> {
                List<String> names = run.resolve(nodes.targets());
                yield words(names.isEmpty() ? "none" : String.join(", ", names));
            }
            case Value.State state ->
                words(run.holds(state.condition()) ? Value.State.YES : Value.State.NO);
            case Value.Count.NODES_DOWN ->
                count(run.clusters().nodes().stream()
                        .filter(node -> !node.isRunning())
                        .map(SimNode::name)
                        .toList());
            case Value.Count.RANGES_UNAVAILABLE ->
                count(run.clusters().all().stream()
                        .flatMap(cluster -> watch.ranges().unavailable(cluster).stream())
                        .toList());
            case Value.OfMetric(Metric metric) -> {
                OptionalDouble number = window.of(metric);
                yield number.isEmpty()
                        ? NO_DATA
                        : new Reading(
                                Measure.text(metric.unit(), number.getAsDouble()),
                                number,
                                Kind.VALUE);
            }
        };
    }

    /** An error fits only an expected error. */
    boolean fits(Expected expected) {
        Kind wanted = switch (expected) {
            case Expected.Failure _ -> Kind.ERROR;
            case Expected.Within _, Expected.Words _ -> Kind.VALUE;
        };
        return kind == wanted && expected.fits(text, number);
    }

    /** The expectation for a message. */
    String describe(Expected expected) {
        boolean isOnlyInError =
                kind == Kind.ERROR && !fits(expected) && expected.fits(text, number);
        return expected.text() + (isOnlyInError ? ", without an error" : "");
    }

    private static Reading words(String text) {
        return new Reading(text, OptionalDouble.empty(), Kind.VALUE);
    }

    private static Reading count(List<String> names) {
        String listed = names.isEmpty() || names.size() > NAMES_MAX
                ? ""
                : " [" + String.join(", ", names) + "]";
        return new Reading(names.size() + listed, OptionalDouble.of(names.size()), Kind.VALUE);
    }

    /** Of several statements in a line, the last that ran counts. */
    private static Reading result(ActState line) {
        String last = List.of(line.output().split("\n\n", -1)).getLast();
        return switch (line.progress()) {
            case DONE -> words(rows(last));
            case FAILED -> new Reading(rows(last), OptionalDouble.empty(), Kind.ERROR);
            case RUNNING, UNANSWERED -> new Reading(last, OptionalDouble.empty(), Kind.NOTHING);
            case WAITING -> new Reading("not run", OptionalDouble.empty(), Kind.NOTHING);
        };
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
