package io.biplane.testbed.verdict;

import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.result.Outcome;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Finds the event by which a history had become wrong. A checker shows the worst that it sees, or
 * the shortest; who looks for the cause, or cuts the run short, needs the earliest.
 */
public final class FirstViolation {
    private FirstViolation() {}

    /**
     * What a check finds in the shortest beginning of a history that breaks it, at the time of that
     * beginning's last event; in all of the history when it is not broken. It is sought by
     * bisection, so a broken history of n events is checked log n times more.
     *
     * @param check of a safety property, which takes an operation without an end as one of unknown
     *     outcome
     */
    public static Finding in(
            List<HistoryEvent> history, Function<List<HistoryEvent>, Finding> check) {
        Finding found = check.apply(history);
        if (found.outcome() != Outcome.BROKEN) {
            return found;
        }
        int good = 0;
        int bad = history.size();
        while (bad - good > 1) {
            int middle = (good + bad) >>> 1;
            Finding sooner = check.apply(history.subList(0, middle));
            if (sooner.outcome() == Outcome.BROKEN) {
                found = sooner;
                bad = middle;
            } else {
                good = middle;
            }
        }
        return new Finding(
                Outcome.BROKEN,
                found.detail(),
                OptionalLong.of(history.get(bad - 1).atNanos()),
                found.witnesses(),
                found.signature());
    }
}
