package io.biplane.junit.sim;

import io.biplane.checker.history.Visible;
import io.biplane.junit.shrink.SqlRecord;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.detail.ConnectionLane;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.tap.ConnectionLog;
import io.biplane.testbed.tap.LoggedStatement;
import io.biplane.testbed.tap.Refusals.Refusal;
import io.biplane.testbed.tap.Taps;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What an application test's failure and report show of its faults and connections. */
@NullMarked
final class ConnectionReport {
    /** Our choice: HikariCP's default pool, and two more. */
    private static final int CONNECTIONS_MAX = 12;

    /** Our choice. A shrunk run has far fewer. */
    private static final int FAULTS_MAX = 10;

    /** Our choice. */
    private static final int REFUSALS_MAX = 5;

    private final RunningTest test;
    private final Taps taps;

    /** By step id. */
    private final Map<String, Victim> victims = new TreeMap<>();

    private final Map<String, Aftermath> aftermaths = new TreeMap<>();

    /**
     * The connection that a fault struck.
     *
     * @param connection its number; 0 for none
     * @param note follows the step's label
     * @param statements up to the one that was struck
     */
    private record Victim(long connection, String note, List<LoggedStatement> statements) {}

    ConnectionReport(RunningTest test, Taps taps) {
        this.test = test;
        this.taps = taps;
        if (test.trace().isReported()) {
            taps.keepAll();
        }
    }

    void struck(String step, ConnectionLog connection) {
        victims.put(step, new Victim(connection.number(), "", connection.statements()));
    }

    void struckIdle(String step, ConnectionLog connection) {
        victims.put(
                step,
                new Victim(
                        connection.number(),
                        " under idle connection " + connection.number(),
                        List.of()));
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

    /** {@code connection 3 to n2}, or {@code connection 3 from a to n2} for an instance. */
    String nameOf(ConnectionLog connection) {
        return "connection " + connection.number()
                + connection.instance().map(name -> " from " + name).orElse("")
                + nodeOf(connection).map(node -> " to " + node.name()).orElse("");
    }

    /** Called when the application's threads have ended. */
    SqlRecord record() {
        List<FaultWindow> steps =
                test.run().windows().stream().filter(window -> !window.isMark()).toList();
        StringBuilder summary = new StringBuilder();
        appendRefusals(summary);
        appendFaults(steps, summary);
        appendLastStatements(summary);
        StatementLog log = new StatementLog();
        steps.forEach(log::add);
        List<ConnectionLane> lanes = new ArrayList<>();
        for (ConnectionLog connection : taps.all()) {
            String name = nameOf(connection);
            List<ConnectionLane.Mark> faults = steps.stream()
                    .filter(step -> victimOf(step).connection() == connection.number())
                    .map(step -> new ConnectionLane.Mark(step.fromNanos(), struckText(step)))
                    .toList();
            List<ConnectionLane.Mark> repetitions = steps.stream()
                    .flatMap(step -> aftermath(step).repetition().stream()
                            .filter(one -> one.write().connection() == connection)
                            .map(one -> repetitionMark(step, one)))
                    .toList();
            log.add(name, connection);
            lanes.add(ConnectionLanes.of(name, connection, faults, repetitions, test.nowNanos()));
        }
        return new SqlRecord(summary.toString(), lanes.isEmpty() ? "" : log.text(), lanes);
    }

    private Aftermath aftermath(FaultWindow fault) {
        return aftermaths.computeIfAbsent(
                fault.step() + fault.fromNanos(),
                _ -> Aftermath.of(taps.all(), fault.fromNanos(), victimOf(fault).statements()));
    }

    private String struckText(FaultWindow fault) {
        Aftermath after = aftermath(fault);
        return fault.step() + ": " + fault.label()
                + after.struck().map(one -> ", at " + one.briefSql()).orElse("")
                + after.sqlState().map(code -> ". The application got " + code).orElse("");
    }

    private ConnectionLane.Mark repetitionMark(FaultWindow fault, Aftermath.Repetition repetition) {
        LoggedStatement write = repetition.write().statement();
        return new ConnectionLane.Mark(
                write.sentNanos(),
                "after " + fault.step() + ", " + write.briefSql() + " was sent again"
                        + (repetition.hasSameValues() ? "" : " with other values") + " on "
                        + nameOf(repetition.write().connection()) + ": " + write.briefResult());
    }

    private Victim victimOf(FaultWindow fault) {
        return victims.getOrDefault(fault.step(), new Victim(0, "", List.of()));
    }

    private void appendRefusals(StringBuilder text) {
        List<Refusal> shown = taps.refusals().latest(REFUSALS_MAX);
        long shownCount = shown.stream().mapToLong(Refusal::times).sum();
        if (!shown.isEmpty()) {
            long count = taps.refusals().count();
            text.append("\n\nRefused statements")
                    .append(shownCount == count ? "" : " (" + shownCount + " of " + count + ")");
        }
        for (Refusal refusal : shown) {
            LoggedStatement statement = refusal.statement();
            text.append(String.format(
                    Locale.ROOT,
                    "\n  %.3fs on %s%s\n%s",
                    statement.sentNanos() / 1e9,
                    nameOf(refusal.connection()),
                    refusal.times() == 1 ? "" : ", the last of " + refusal.times(),
                    (statement.fullText() + "\n" + statement.fullResult())
                            .lines()
                            .map(line -> "      " + Visible.line(line.replace("\t", "    ")))
                            .collect(Collectors.joining("\n"))));
        }
    }

    private void appendFaults(List<FaultWindow> steps, StringBuilder text) {
        List<FaultWindow> faults = steps.stream()
                .filter(window -> !test.trace().ends().contains(window.step()))
                .toList();
        List<FaultWindow> shown =
                faults.subList(Math.max(0, faults.size() - FAULTS_MAX), faults.size());
        text.append("\n\nFaults")
                .append(faults.isEmpty() ? ": none" : part(shown.size(), faults.size()));
        for (FaultWindow fault : shown) {
            Victim victim = victimOf(fault);
            text.append(String.format(
                    Locale.ROOT,
                    "\n  %s at %.3fs: %s%s",
                    fault.step(),
                    fault.fromNanos() / 1e9,
                    fault.label(),
                    victim.note()));
            append(victim.statements(), text);
            long connection = 0;
            for (Aftermath.Sent sent : aftermath(fault).next()) {
                if (sent.connection().number() != connection) {
                    connection = sent.connection().number();
                    text.append("\n    then on ").append(nameOf(sent.connection()));
                }
                append(List.of(sent.statement()), text);
            }
        }
    }

    private void appendLastStatements(StringBuilder text) {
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
    }

    private static String part(int shown, int all) {
        return shown == all ? "" : " (the last " + shown + " of " + all + ")";
    }

    private static void append(List<LoggedStatement> statements, StringBuilder text) {
        statements.forEach(statement -> text.append("\n  ").append(statement.line()));
    }
}
