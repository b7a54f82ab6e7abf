package io.biplane.junit.sim;

import io.biplane.jdbc.tap.ConnectionLog;
import io.biplane.jdbc.tap.LoggedStatement;
import io.biplane.jdbc.tap.Taps;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.result.FaultWindow;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What a failed application test prints about its faults and connections. */
@NullMarked
final class ConnectionReport {
    /** Our choice: HikariCP's default pool, and two more. */
    private static final int CONNECTIONS_MAX = 12;

    /** Our choice. A shrunk run has far fewer. */
    private static final int FAULTS_MAX = 10;

    private final RunningTest test;
    private final Taps taps;

    /** By step id. */
    private final Map<String, Victim> victims = new TreeMap<>();

    /**
     * The connection that a fault struck.
     *
     * @param note follows the step's label
     * @param statements up to the one that was struck
     */
    private record Victim(String note, List<LoggedStatement> statements) {}

    ConnectionReport(RunningTest test, Taps taps) {
        this.test = test;
        this.taps = taps;
    }

    void struck(String step, ConnectionLog connection) {
        victims.put(step, new Victim("", connection.statements()));
    }

    void struckIdle(String step, ConnectionLog connection) {
        victims.put(step, new Victim(" under idle connection " + connection.number(), List.of()));
    }

    Optional<SimNode> nodeOf(ConnectionLog connection) {
        SimClusters clusters = test.run().clusters();
        SimCluster cluster = clusters.all().stream()
                .filter(one -> Border.balancerOf(one).equals(connection.port()))
                .findFirst()
                .orElse(null);
        return cluster == null
                ? clusters.machines().stream()
                        .filter(node -> node.name().equals(connection.port()))
                        .findFirst()
                : connection.node().flatMap(cluster::nodeOf);
    }

    /** {@code connection 3 to n2}. */
    String nameOf(ConnectionLog connection) {
        return "connection " + connection.number()
                + nodeOf(connection).map(node -> " to " + node.name()).orElse("");
    }

    /** The sections on faults and statements, each after an empty line. */
    String text() {
        StringBuilder text = new StringBuilder();
        List<FaultWindow> faults = test.run().windows().stream()
                .filter(window -> !window.isMark() && !test.trace().ends().contains(window.step()))
                .toList();
        List<FaultWindow> shown =
                faults.subList(Math.max(0, faults.size() - FAULTS_MAX), faults.size());
        text.append("\n\nFaults")
                .append(faults.isEmpty() ? ": none" : part(shown.size(), faults.size()));
        for (FaultWindow fault : shown) {
            Victim victim = victims.getOrDefault(fault.step(), new Victim("", List.of()));
            text.append(String.format(
                    Locale.ROOT,
                    "\n  %s at %.3fs: %s%s",
                    fault.step(),
                    fault.fromNanos() / 1e9,
                    fault.label(),
                    victim.note()));
            append(victim.statements(), text);
        }
        List<ConnectionLog> connections = taps.recent().stream()
                .limit(CONNECTIONS_MAX)
                .sorted(Comparator.comparingLong(ConnectionLog::number))
                .toList();
        if (!connections.isEmpty()) {
            text.append("\n\nLast statements");
            if (connections.size() < taps.connectionCount()) {
                text.append(" (")
                        .append(connections.size())
                        .append(" of ")
                        .append(taps.connectionCount())
                        .append(" connections)");
            }
        }
        for (ConnectionLog connection : connections) {
            text.append("\n  ").append(nameOf(connection));
            append(connection.statements(), text);
        }
        return text.toString();
    }

    private static String part(int shown, int all) {
        return shown == all ? "" : " (the last " + shown + " of " + all + ")";
    }

    private static void append(List<LoggedStatement> statements, StringBuilder text) {
        statements.forEach(statement -> text.append("\n  ").append(statement.line()));
    }
}
