package io.biplane.junit.sim;

import io.biplane.testbed.detail.ConnectionLane;
import io.biplane.testbed.detail.ConnectionLane.Ending;
import io.biplane.testbed.detail.ConnectionLane.Mark;
import io.biplane.testbed.detail.ConnectionLane.Transaction;
import io.biplane.testbed.tap.ConnectionLog;
import io.biplane.testbed.tap.LoggedStatement;
import io.biplane.testbed.tap.LoggedStatement.State;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Groups a connection's statements into the transactions of its lane in the report. */
@NullMarked
final class ConnectionLanes {
    /** Statements in a tooltip, from each end of a transaction. Our choice. */
    private static final int SHOWN = 4;

    private ConnectionLanes() {}

    static ConnectionLane of(
            String name,
            ConnectionLog log,
            List<Mark> faults,
            List<Mark> repetitions,
            long endNanos) {
        long untilNanos = log.closedNanos().orElse(endNanos);
        List<LoggedStatement> all = log.allStatements();
        List<Transaction> transactions = new ArrayList<>();
        int first = 0;
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).endsTransaction() || i == all.size() - 1) {
                transactions.add(transaction(all.subList(first, i + 1), untilNanos));
                first = i + 1;
            }
        }
        List<Mark> errors = all.stream()
                .filter(one -> one.state() == State.FAILED || one.state() == State.UNANSWERED)
                .map(one -> new Mark(one.endedNanos(), one.line().strip()))
                .toList();
        return new ConnectionLane(
                name, log.openedNanos(), untilNanos, transactions, faults, repetitions, errors);
    }

    private static Transaction transaction(List<LoggedStatement> statements, long closedNanos) {
        LoggedStatement last = statements.getLast();
        int count = statements.size();
        String text = count <= 2 * SHOWN
                ? lines(statements)
                : lines(statements.subList(0, SHOWN)) + "\n… " + (count - 2 * SHOWN) + " more\n"
                        + lines(statements.subList(count - SHOWN, count));
        return new Transaction(
                statements.getFirst().sentNanos(),
                last.endsTransaction() ? last.endedNanos() : closedNanos,
                ending(statements),
                text);
    }

    private static Ending ending(List<LoggedStatement> statements) {
        LoggedStatement last = statements.getLast();
        if (statements.stream().anyMatch(LoggedStatement::hasCommitted)) {
            return Ending.COMMITTED;
        }
        if (!last.endsTransaction()) {
            return Ending.CUT_OFF;
        }
        return last.state() != State.SUCCEEDED || last.hasRolledBack()
                ? Ending.ROLLED_BACK
                : Ending.READ;
    }

    private static String lines(List<LoggedStatement> statements) {
        return statements.stream().map(one -> one.line().strip()).collect(Collectors.joining("\n"));
    }
}
