package io.biplane.testbed.detail;

import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.metrics.Scrape;

import java.util.List;

/**
 * Single happenings of a run, for pictures that look closely.
 *
 * @param operations every operation that ended, load by load, in order of completion
 * @param history what clients asked and were told, in the order it happened; the reads of the final
 *     state come last
 * @param messages every message in a stretch of the run
 * @param explanations why it went as it did
 * @param scrapes the metrics of the nodes, in order of time
 * @param connections of a JDBC test's application, in the order in which they were opened
 */
public record Details(
        List<RawSample> operations,
        List<HistoryEvent> history,
        MessageLog messages,
        Explanations explanations,
        List<Scrape> scrapes,
        List<ConnectionLane> connections) {
    /** Of a run of which nothing is known. */
    public static final Details NONE = new Details(List.of(), List.of(), MessageLog.NONE);

    /** Details without a word on why. */
    public Details(List<RawSample> operations, List<HistoryEvent> history, MessageLog messages) {
        this(operations, history, messages, Explanations.NONE);
    }

    /** Details without metrics. */
    public Details(
            List<RawSample> operations,
            List<HistoryEvent> history,
            MessageLog messages,
            Explanations explanations) {
        this(operations, history, messages, explanations, List.of());
    }

    /** Details without an application. */
    public Details(
            List<RawSample> operations,
            List<HistoryEvent> history,
            MessageLog messages,
            Explanations explanations,
            List<Scrape> scrapes) {
        this(operations, history, messages, explanations, scrapes, List.of());
    }

    /** The same with an application's connections. */
    public Details with(List<ConnectionLane> lanes) {
        return new Details(operations, history, messages, explanations, scrapes, lanes);
    }

    public Details {
        connections = List.copyOf(connections);
        scrapes = List.copyOf(scrapes);
        operations = List.copyOf(operations);
        history = List.copyOf(history);
    }
}
