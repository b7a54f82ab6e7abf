package io.biplane.testbed.verdict;

import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.result.Outcome;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * What a check found in a history.
 *
 * @param detail what was looked at, or the witness: {@code 12 reads of all accounts}, {@code seat 7
 *     was sold to 3-1 and to 5-2}
 * @param atNanos when it was broken, since the run's zero; empty when it was not, or nobody knows
 * @param witnesses events of the operations that show it; empty when it was not broken, or nobody
 *     knows
 * @param signature what tells this kind of violation from others; see {@link #signed}
 */
public record Finding(
        Outcome outcome,
        String detail,
        OptionalLong atNanos,
        List<HistoryEvent> witnesses,
        String signature) {
    public Finding {
        Objects.requireNonNull(outcome, "a finding needs an outcome");
        Objects.requireNonNull(detail, "a finding needs words");
        Objects.requireNonNull(signature, "a finding needs a signature");
        witnesses = List.copyOf(witnesses);
    }

    /** A finding that no operation is known to show. */
    public Finding(Outcome outcome, String detail, OptionalLong atNanos) {
        this(outcome, detail, atNanos, List.of(), detail);
    }

    /** The same with the operations that show it. */
    public Finding shownBy(List<HistoryEvent> events) {
        return new Finding(outcome, detail, atNanos, events, signature);
    }

    /**
     * The same with another signature than its detail. Two runs fail alike when their signatures
     * differ in values alone: numbers, names with a capital, and what is quoted or in brackets. A
     * detail that lists as much as was seen needs a signature that does not.
     *
     * @param kind such as {@code a seat is sold twice}; empty when the check's name says it all
     */
    public Finding signed(String kind) {
        return new Finding(outcome, detail, atNanos, witnesses, kind);
    }

    /** The same in other words, and with the signature that it has. */
    public Finding reworded(String words) {
        return new Finding(outcome, words, atNanos, witnesses, signature);
    }

    /** The first that is broken, else the first that is not decided; empty when all hold. */
    public static Optional<Finding> worst(List<Finding> findings) {
        return Stream.of(Outcome.BROKEN, Outcome.UNKNOWN)
                .flatMap(outcome -> findings.stream().filter(found -> found.outcome == outcome))
                .findFirst();
    }

    /** It holds. The detail says how much was looked at: with nothing to look at, see unknown. */
    public static Finding held(String detail) {
        return new Finding(Outcome.HELD, detail, OptionalLong.empty());
    }

    /** It is not decided, and why: nothing was there to check, or there was too much. */
    public static Finding unknown(String detail) {
        return new Finding(Outcome.UNKNOWN, detail, OptionalLong.empty());
    }

    /**
     * It does not hold.
     *
     * @param witness what shows it, with its values
     * @param atNanos when that was, since the run's zero: an event's {@code atNanos}
     */
    public static Finding broken(String witness, long atNanos) {
        return new Finding(Outcome.BROKEN, witness, OptionalLong.of(atNanos));
    }
}
