package io.biplane.testbed.verdict.records;

import io.biplane.checker.history.EventType;
import io.biplane.checker.history.Operation.Span;
import io.biplane.testbed.history.HistoryEvent;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An operation of a client with what became of it.
 *
 * @param begin its invocation
 * @param value what it was told; of an unknown one what it asked for
 * @param outcome {@code OK} or {@code INFO}: what failed did not happen
 * @param span by places in the history
 * @param endIndex where in the history its client was answered or gave up; never if neither
 */
record Asked(HistoryEvent begin, Object value, EventType outcome, Span span, long endIndex) {
    /** All that may have happened, in the order they ended, those without an end last. */
    static List<Asked> of(List<HistoryEvent> history) {
        List<Asked> all = new ArrayList<>();
        Map<Long, Integer> open = new TreeMap<>();
        for (int at = 0; at < history.size(); at++) {
            HistoryEvent event = history.get(at);
            if (event.type() == HistoryEvent.Type.INVOKE) {
                open.put(event.process(), at);
                continue;
            }
            int from = open.remove(event.process());
            if (event.type() == HistoryEvent.Type.OK) {
                HistoryEvent begin = history.get(from);
                Span span = new Span(from, at, begin.atNanos(), event.atNanos());
                all.add(new Asked(begin, event.value(), EventType.OK, span, at));
            } else if (event.type() == HistoryEvent.Type.INFO) {
                all.add(unknown(history.get(from), from, at));
            }
        }
        open.values().forEach(from -> all.add(unknown(history.get(from), from, Span.NEVER)));
        return all;
    }

    private static Asked unknown(HistoryEvent begin, int from, long endIndex) {
        Span span = new Span(from, Span.NEVER, begin.atNanos(), Span.NEVER);
        return new Asked(begin, begin.value(), EventType.INFO, span, endIndex);
    }

    boolean isOk() {
        return outcome == EventType.OK;
    }

    String f() {
        return begin.f();
    }

    /** The same, of which nobody knows whether it had an effect. */
    Asked doubted() {
        return unknown(begin, (int) span.invokeIndex(), endIndex);
    }

    Asked withValue(Object other) {
        return new Asked(begin, other, outcome, span, endIndex);
    }

    /** The same, invoked no later than at a place in the history. */
    Asked invokedBy(long index) {
        Span longer = new Span(
                Math.min(index, span.invokeIndex()),
                span.returnIndex(),
                span.invokedAtNanos(),
                span.returnedAtNanos());
        return new Asked(begin, value, outcome, longer, endIndex);
    }

    boolean overlaps(Span other) {
        return span.invokeIndex() < other.returnIndex() && other.invokeIndex() < span.returnIndex();
    }
}
