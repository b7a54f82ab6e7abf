package io.biplane.testbed.detail;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * One JDBC connection of a test's application. Instants count from the run's zero, and texts are
 * redacted.
 *
 * @param name such as {@code connection 3 to n2}
 * @param untilNanos when it was closed, or the test ended
 * @param transactions in the order of time; an auto-committed statement is one
 * @param repetitions where the application sent a struck transaction again
 */
@NullMarked
public record ConnectionLane(
        String name,
        long fromNanos,
        long untilNanos,
        List<Transaction> transactions,
        List<Mark> faults,
        List<Mark> repetitions,
        List<Mark> errors) {
    public ConnectionLane {
        transactions = List.copyOf(transactions);
        faults = List.copyOf(faults);
        repetitions = List.copyOf(repetitions);
        errors = List.copyOf(errors);
    }

    /** How a transaction ended. */
    public enum Ending {
        /** Its writes were committed, whether or not the client got the reply. */
        COMMITTED,
        /** It ended without an error and without writes. */
        READ,
        ROLLED_BACK,
        /** Its connection or the test ended first. */
        CUT_OFF
    }

    /** A transaction, with its first and last statements on a line each. */
    public record Transaction(long fromNanos, long untilNanos, Ending ending, String statements) {}

    /** Something that happened at an instant. */
    public record Mark(long atNanos, String text) {}
}
