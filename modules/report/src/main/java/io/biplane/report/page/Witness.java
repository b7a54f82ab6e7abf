package io.biplane.report.page;

import io.biplane.report.outline.Unmet;
import io.biplane.testbed.history.HistoryEvent;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.stream.IntStream;

/**
 * An operation that violates a check.
 *
 * @param line of its invocation in the history file
 * @param last its completion, or its invocation if it has none
 */
@NullMarked
record Witness(int line, HistoryEvent invoked, HistoryEvent last) {
    /** An anomaly of more operations is read in the history file. */
    static final int ROWS_MAX = 20;

    /** A read of a whole table can return megabytes. */
    private static final int VALUE_CHARACTERS_MAX = 160;

    /** Those that a check names, in the order in which they were invoked. */
    static List<Witness> of(Unmet unmet) {
        List<HistoryEvent> history = unmet.account().variant().details().history();
        return unmet.expectation().check().stream()
                .flatMap(check -> check.witnesses().stream())
                .map(index -> invocationOf(history, index))
                .distinct()
                .sorted()
                .map(index -> at(history, index))
                .toList();
    }

    /** A checker may name either end of an operation. */
    private static int invocationOf(List<HistoryEvent> history, int index) {
        long process = history.get(index).process();
        return IntStream.iterate(index, i -> i >= 0, i -> i - 1)
                .filter(i -> history.get(i).process() == process
                        && history.get(i).type() == HistoryEvent.Type.INVOKE)
                .findFirst()
                .orElse(index);
    }

    private static Witness at(List<HistoryEvent> history, int index) {
        HistoryEvent invoked = history.get(index);
        HistoryEvent last = history.subList(index + 1, history.size()).stream()
                .filter(event -> event.process() == invoked.process())
                .findFirst()
                .filter(event -> event.type() != HistoryEvent.Type.INVOKE)
                .orElse(invoked);
        return new Witness(index + 1, invoked, last);
    }

    String operation() {
        String text =
                invoked.f() + " " + (last.type() == HistoryEvent.Type.OK ? last : invoked).value();
        return text.codePointCount(0, text.length()) <= VALUE_CHARACTERS_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, VALUE_CHARACTERS_MAX)) + "…";
    }

    String outcome() {
        return switch (last.type()) {
            case OK -> "ok";
            case FAIL -> "failed: " + last.error();
            case INFO -> "unknown: " + last.error();
            case INVOKE -> "no answer";
        };
    }
}
