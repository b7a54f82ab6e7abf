package io.biplane.junit.sim;

import io.biplane.testbed.tap.ConnectionLog;
import io.biplane.testbed.tap.LoggedStatement;
import io.biplane.testbed.tap.LoggedStatement.State;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an application did after a fault, on any connection.
 *
 * @param struck the statement that got the fault's error, if it struck a connection
 * @param repetition a later write with the text of the struck transaction's first one
 * @param next the first few statements, and those of the repetition; in the order of time
 */
@NullMarked
record Aftermath(
        Optional<LoggedStatement> struck, Optional<Repetition> repetition, List<Sent> next) {
    /** Our choice: a short transaction with its BEGIN and COMMIT. */
    private static final int STATEMENTS_MAX = 4;

    record Sent(ConnectionLog connection, LoggedStatement statement) {}

    /** @param hasSameValues false if the application may also have gone on to other work */
    record Repetition(Sent write, boolean hasSameValues) {}

    /**
     * @param all the run's connections, with all their statements
     * @param victim those of the struck connection up to the fault; empty for a node's fault
     */
    static Aftermath of(List<ConnectionLog> all, long atNanos, List<LoggedStatement> victim) {
        List<Sent> later = all.stream()
                .flatMap(log -> log.allStatements().stream().map(one -> new Sent(log, one)))
                .filter(one -> one.statement().sentNanos() >= atNanos
                        && !victim.contains(one.statement())
                        && !one.statement().isOfSession())
                .sorted(Comparator.comparingLong(one -> one.statement().sentNanos()))
                .toList();
        Optional<Repetition> repetition =
                firstWrite(victim).flatMap(write -> repetition(write, later));
        List<LoggedStatement> repeated = repetition.stream()
                .flatMap(one -> restOfTransaction(one.write()))
                .toList();
        List<Sent> first = later.subList(0, Math.min(STATEMENTS_MAX, later.size()));
        return new Aftermath(
                victim.reversed().stream()
                        .filter(one ->
                                one.state() == State.FAILED || one.state() == State.UNANSWERED)
                        .findFirst(),
                repetition,
                later.stream()
                        .filter(one -> first.contains(one) || repeated.contains(one.statement()))
                        .toList());
    }

    /** Of the last transaction among some statements. */
    private static Optional<LoggedStatement> firstWrite(List<LoggedStatement> statements) {
        int first = statements.size() - 1;
        while (first > 0 && !statements.get(first - 1).endsTransaction()) {
            first--;
        }
        return statements.stream()
                .skip(Math.max(0, first))
                .filter(LoggedStatement::isWrite)
                .findFirst();
    }

    private static Optional<Repetition> repetition(LoggedStatement write, List<Sent> later) {
        String fingerprint = write.fingerprint();
        List<Sent> writes =
                later.stream().filter(one -> one.statement().isWrite()).toList();
        return writes.stream()
                .filter(one -> one.statement().valuesHash() == write.valuesHash())
                .map(one -> new Repetition(one, true))
                .findFirst()
                .or(() -> writes.stream()
                        .filter(one -> one.statement().fingerprint().equals(fingerprint))
                        .map(one -> new Repetition(one, false))
                        .findFirst());
    }

    /** A write, and the statement that ends its transaction. */
    private static Stream<LoggedStatement> restOfTransaction(Sent write) {
        return Stream.concat(
                Stream.of(write.statement()),
                write.connection().allStatements().stream()
                        .dropWhile(one -> one != write.statement())
                        .filter(LoggedStatement::endsTransaction)
                        .limit(1));
    }

    /** The code that the driver gave to the application. */
    Optional<String> sqlState() {
        return struck.map(one -> one.sqlState().isEmpty() ? "08006" : one.sqlState());
    }
}
