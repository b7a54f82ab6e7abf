package io.biplane.testbed.verdict;

import io.biplane.checker.history.Operation;
import io.biplane.testbed.history.HistoryEvent;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One read of the final state; a load may need several.
 *
 * @param asked its invocation: what was acknowledged before has to show
 * @param answeredAtNanos when it was answered: what was begun after cannot show
 * @param rows what it found; empty when it failed
 */
record FinalRead(HistoryEvent asked, long answeredAtNanos, Optional<List<?>> rows) {
    static final String NAME = Operation.FINAL_READ;

    long askedAtNanos() {
        return asked.atNanos();
    }

    /** Why the first that failed did, behind a colon; nothing if none did. */
    static String whyNot(List<HistoryEvent> events) {
        return events.stream()
                .filter(event -> event.f().equals(NAME) && event.type() == HistoryEvent.Type.FAIL)
                .findFirst()
                .map(event -> ": " + event.error())
                .orElse("");
    }

    /** All of a history, in the order they were asked for. */
    static List<FinalRead> of(List<HistoryEvent> events) {
        List<FinalRead> reads = new ArrayList<>();
        Map<Long, Integer> open = new TreeMap<>();
        for (HistoryEvent event : events) {
            if (!event.f().equals(NAME)) {
                continue;
            }
            if (event.type() == HistoryEvent.Type.INVOKE) {
                open.put(event.process(), reads.size());
                reads.add(new FinalRead(event, Long.MAX_VALUE, Optional.empty()));
            } else if (event.type() == HistoryEvent.Type.OK) {
                int index = open.remove(event.process());
                HistoryEvent asked = reads.get(index).asked();
                List<?> rows = (List<?>) event.value();
                reads.set(index, new FinalRead(asked, event.atNanos(), Optional.of(rows)));
            }
        }
        return reads;
    }
}
