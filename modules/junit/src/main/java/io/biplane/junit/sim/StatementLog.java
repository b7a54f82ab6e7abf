package io.biplane.junit.sim;

import io.biplane.checker.history.Visible;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.tap.ConnectionLog;
import io.biplane.testbed.tap.LoggedStatement;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The text of {@code statements.log}: all connections, statements and faults, a line each. */
@NullMarked
final class StatementLog {
    private final List<Line> lines = new ArrayList<>();

    private record Line(long atNanos, String subject, String text) {}

    void add(String name, ConnectionLog connection) {
        lines.add(new Line(connection.openedNanos(), name, "opened"));
        for (LoggedStatement statement : connection.allStatements()) {
            lines.add(new Line(
                    statement.sentNanos(),
                    name,
                    statement.fullText() + " -> " + statement.fullResult() + statement.latency()));
        }
        connection.closedNanos().ifPresent(nanos -> lines.add(new Line(nanos, name, "closed")));
    }

    void add(FaultWindow fault) {
        lines.add(new Line(fault.fromNanos(), fault.step(), fault.label()));
    }

    /** In the order of time; a statement stands where it was sent. */
    String text() {
        StringBuilder text = new StringBuilder();
        lines.sort(Comparator.comparingLong(Line::atNanos));
        for (Line line : lines) {
            text.append(String.format(
                    Locale.ROOT,
                    "%12.6f  %-20s  %s\n",
                    line.atNanos() / 1e9,
                    line.subject(),
                    Visible.line(line.text())));
        }
        return text.toString();
    }
}
