package io.biplane.testbed.client;

import io.biplane.kernel.network.Network;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.parse.Secrets;
import io.biplane.sql.session.Row;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.transaction.KvPort;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Runs an administrator's statements one by one to their end, driving the simulation. */
public final class Statements {
    /** One-way trips for a range: its lookup, a redirection, a lease, and the request itself. */
    private static final int TRIPS_PER_RANGE = 8;

    /** For the work on a range. Our choice. */
    private static final long RANGE_NANOS = 10_000_000L;

    /** The least virtual time a statement may take before it is sent again. */
    private static final long PATIENCE_NANOS = 10_000_000_000L;
    /** Times a statement is tried. */
    private static final int TRIES = 6;

    /** Command tags of what is forgotten when its session ends. */
    private static final List<String> OF_A_SESSION =
            List.of("BEGIN", "COMMIT", "ROLLBACK", "SET", "RESET", "PREPARE");

    private final SimCluster cluster;

    public Statements(SimCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * How long to wait for a statement. A scan may visit every range in turn, so the time grows
     * with their number and distance, unless a range has no quorum and waiting cannot help.
     */
    public static long patienceNanos(SimCluster cluster) {
        Network network = cluster.simulation().network();
        long farthestNanos = cluster.nodes().stream()
                .flatMapToLong(from -> cluster.nodes().stream()
                        .filter(to -> to != from)
                        .mapToLong(to ->
                                network.link(from.name(), to.name()).latency().meanNanos()))
                .reduce(0, Math::max);
        long scanNanos = cluster.ranges().size() * (TRIPS_PER_RANGE * farthestNanos + RANGE_NANOS);
        return scanNanos > PATIENCE_NANOS
                        && Availability.withoutQuorum(SimClusters.of(cluster)).isEmpty()
                ? scanNanos
                : PATIENCE_NANOS;
    }

    /**
     * Runs a statement that has to succeed.
     *
     * @return its result; a refusal if an earlier try was carried out
     * @throws SetUpFailed when nobody answers, or it is refused
     */
    public StatementResult must(String virtualCluster, String sql) {
        Ran ran = tryOut(virtualCluster, sql);
        StatementResult result = ran.result();
        if (result.isSuccess() || ran.isRepeated() && isDoneAlready(result)) {
            return result;
        }
        String failure = Secrets.redact(sql) + ": " + result.error().orElseThrow();
        throw new SetUpFailed(
                isTransient(result) ? failure : "refused while setting up: " + failure);
    }

    /**
     * What the system imposes on a virtual cluster, by setting, as it is stored; on itself nothing.
     * Empty when there is no answer.
     */
    public Optional<SortedMap<String, String>> overrides(String virtualCluster) {
        boolean isSystem = virtualCluster.equals("system");
        // Also for the system a statement that reads: it shows that its rows can be had.
        StatementResult result = run(
                "system",
                isSystem
                        ? "SHOW VIRTUAL CLUSTERS"
                        : "SHOW ALL CLUSTER SETTINGS FOR VIRTUAL CLUSTER \"" + virtualCluster
                                + "\"");
        SortedMap<String, String> imposed = new TreeMap<>();
        rows(result).stream()
                .filter(row -> !isSystem && row.get(1) != null)
                .forEach(row -> imposed.put((String) row.get(0), (String) row.get(1)));
        return result.isSuccess() ? Optional.of(imposed) : Optional.empty();
    }

    /** What a statement came to, and whether it was sent more than once. */
    private record Ran(StatementResult result, boolean isRepeated) {}

    /**
     * Whether the table or its rows are there: an earlier try was carried out, and its answer came
     * too late.
     */
    private static boolean isDoneAlready(StatementResult result) {
        return List.of("42P07", "23505").contains(result.error().orElseThrow().code());
    }

    /** Runs a statement; tries again while nothing answers or the error is transient. */
    StatementResult run(String virtualCluster, String sql) {
        return tryOut(virtualCluster, sql).result();
    }

    private Ran tryOut(String virtualCluster, String sql) {
        StatementResult last = Answer.none(sql);
        for (int i = 0; i < TRIES; i++) {
            Answer answer = new Answer();
            cluster.runSql(virtualCluster, sql, answer::set);
            long deadline = cluster.simulation().nowNanos() + patienceNanos(cluster);
            while (!answer.isSet() && cluster.simulation().nowNanos() < deadline) {
                cluster.simulation().runFor(1_000_000L);
            }
            last = answer.isSet() ? answer.result() : last;
            if (answer.isSet() && (last.isSuccess() || !isTransient(last))) {
                return new Ran(last, i > 0);
            }
        }
        return new Ran(last, true);
    }

    private static boolean isTransient(StatementResult result) {
        return isTransient(result.error().orElseThrow());
    }

    /** Whether the same statement may succeed if it is sent again. */
    public static boolean isTransient(SqlError error) {
        String code = error.code();
        return code.startsWith("40")
                || code.startsWith("57")
                || code.startsWith("08")
                || KvPort.isUnavailable(error)
                || KvPort.isBeforeGcThreshold(error);
    }

    /** Rows as people outside have them: NULL is null. */
    public static List<List<Object>> rows(StatementResult result) {
        List<List<Object>> rows = new ArrayList<>(result.rows().size());
        for (Row row : result.rows()) {
            List<Object> values = new ArrayList<>(row.size());
            for (int i = 0; i < row.size(); i++) {
                values.add(row.isNull(i) ? null : row.value(i));
            }
            rows.add(values);
        }
        return rows;
    }

    /**
     * Whether a statement that had a session to itself has left nothing behind, and told nothing.
     */
    public static boolean isForgotten(StatementResult result) {
        return OF_A_SESSION.contains(result.commandTag());
    }
}
