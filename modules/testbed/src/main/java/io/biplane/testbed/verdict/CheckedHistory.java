package io.biplane.testbed.verdict;

import io.biplane.checker.history.Context;
import io.biplane.checker.history.Event;
import io.biplane.checker.history.EventType;
import io.biplane.checker.history.HistoryFormatException;
import io.biplane.checker.history.Operation;
import io.biplane.checker.history.Operations;
import io.biplane.checker.verdict.Anomaly;
import io.biplane.checker.verdict.Verdict;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.result.Outcome;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A load's history as the checkers of general histories take it.
 *
 * @param operations paired
 * @param events from which they are, by their index
 */
record CheckedHistory(List<Operation> operations, List<HistoryEvent> events) {
    /** The operations of these names. */
    static CheckedHistory of(List<HistoryEvent> history, Set<String> names) {
        List<HistoryEvent> told =
                history.stream().filter(event -> names.contains(event.f())).toList();
        return of(told, told);
    }

    /** @param told for each of {@code checked} the event of the history that it stands for */
    static CheckedHistory of(List<HistoryEvent> checked, List<HistoryEvent> told) {
        List<Event> events = new ArrayList<>(checked.size());
        for (HistoryEvent event : checked) {
            events.add(new Event(
                    events.size(),
                    event.process(),
                    EventType.valueOf(event.type().name()),
                    event.f(),
                    event.value(),
                    event.atNanos(),
                    new Context(
                            event.node(),
                            event.virtualCluster(),
                            event.load(),
                            "",
                            event.error())));
        }
        try {
            return new CheckedHistory(Operations.pair(events), told);
        } catch (HistoryFormatException malformed) {
            throw new IllegalStateException("the runner wrote a malformed history", malformed);
        }
    }

    /** What a checker has said of it, shown by its first anomaly. */
    Finding finding(Verdict verdict) {
        Outcome outcome = switch (verdict.validity()) {
            case VALID -> Outcome.HELD;
            case INVALID -> Outcome.BROKEN;
            case UNKNOWN -> Outcome.UNKNOWN;
        };
        OptionalLong atNanos = verdict.anomalies().stream()
                .mapToLong(anomaly -> events.get((int) anomaly.lastEventIndex()).atNanos())
                .findFirst();
        String example = verdict.anomalies().stream()
                .limit(1)
                .map(Anomaly::subject)
                .filter(subject -> !subject.isEmpty())
                .map(subject -> ", such as " + subject)
                .findFirst()
                .orElse("");
        return new Finding(outcome, verdict.summary(), atNanos)
                .reworded(verdict.summary() + example)
                .shownBy(witnesses(verdict));
    }

    /** Invocations of the operations in the first anomaly, and of one that failed and was seen. */
    List<HistoryEvent> witnesses(Verdict verdict) {
        return verdict.anomalies().stream()
                .limit(1)
                .flatMap(anomaly -> Stream.concat(
                        anomaly.evidence().beside().stream().filter(other -> !other.isPossible()),
                        anomaly.operations().stream()))
                .map(operation -> events.get((int) operation.span().invokeIndex()))
                .toList();
    }
}
