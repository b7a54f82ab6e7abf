package io.biplane.gateway.watch;

import io.biplane.base.id.TenantId;
import io.biplane.kernel.trace.Measurement;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.runner.LiveRun;
import io.biplane.sql.parse.Secrets;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.session.SessionActivity;
import io.biplane.sqlserver.session.SessionMeasurement;
import io.biplane.sqlserver.status.ListedSession;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The open sessions of each virtual cluster, and its statements by fingerprint. */
public final class SqlActivity {
    /** Further fingerprints of a virtual cluster are counted as {@link #OTHER}. */
    private static final int FINGERPRINTS_MAX = 500;

    private static final String OTHER = "(other statements)";

    /** Only so much of a text is fingerprinted, which bounds the cost of a bulk insert. */
    private static final int TEXT_MAX = 1_000;

    private static final int CACHED_MAX = 1_000;

    private final LiveRun run;
    private final Map<SessionActivity, Place> open = new LinkedHashMap<>();
    /** By tenant id with its cluster's prefix, then by fingerprint. */
    private final TreeMap<String, TreeMap<String, Statement>> statements = new TreeMap<>();
    /** By text. */
    private final Map<String, String> fingerprints = new LinkedHashMap<>();

    private record Place(String node, TenantId tenant) {}

    /** An open session and its gateway. */
    public record Session(String node, ListedSession info) {}

    /** All executions of one fingerprint since the session's zero, timed by the SQL server. */
    public record Statement(
            String fingerprint, long count, long errors, long totalNanos, long maxNanos) {
        private Statement plus(Statement other) {
            return new Statement(
                    fingerprint,
                    count + other.count,
                    errors + other.errors,
                    totalNanos + other.totalNanos,
                    Math.max(maxNanos, other.maxNanos));
        }
    }

    SqlActivity(LiveRun run) {
        this.run = run;
        run.simulation().trace().onStateChange(this::onEvent);
        run.simulation().trace().onMeasurement(this::onMeasurement);
    }

    /** Oldest first. */
    public List<Session> sessions(SimCluster cluster, TenantId tenant) {
        return open.entrySet().stream()
                .filter(entry -> entry.getValue().tenant().equals(tenant)
                        && cluster.has(entry.getValue().node()))
                .flatMap(entry -> entry.getKey().info().stream()
                        .map(info -> new Session(entry.getValue().node(), info)))
                .toList();
    }

    /** Most frequent first. */
    public List<Statement> statements(SimCluster cluster, TenantId tenant) {
        return statements
                .getOrDefault(cluster.fullName(tenant.toString()), new TreeMap<>())
                .values()
                .stream()
                .sorted(Comparator.comparingLong(Statement::count).reversed())
                .toList();
    }

    private void onEvent(TraceEvent event) {
        if (event instanceof TraceEvent.Fault fault && fault.endsProcess()) {
            open.values().removeIf(place -> place.node().equals(event.host()));
        } else if (event instanceof TraceEvent.StateChanged changed) {
            if (changed.change() instanceof SqlServerChange.TenantStopped stopped) {
                open.values().removeIf(new Place(event.host(), stopped.tenant())::equals);
            } else if (changed.change() instanceof SqlServerChange.TenantCrashed crashed) {
                open.values().removeIf(new Place(event.host(), crashed.tenant())::equals);
            }
        }
    }

    private void onMeasurement(String host, Measurement measurement) {
        if (measurement instanceof SessionMeasurement.Opened opened) {
            open.put(opened.activity(), new Place(host, opened.tenant()));
        } else if (measurement instanceof SessionMeasurement.Closed closed) {
            open.remove(closed.activity());
        } else if (measurement instanceof SessionMeasurement.Ran ran && run.hasStarted()) {
            TreeMap<String, Statement> own = statements.computeIfAbsent(
                    SimClusters.beside(host, ran.tenant()), any -> new TreeMap<>());
            String found = fingerprint(ran.sql());
            String key = own.size() < FINGERPRINTS_MAX || own.containsKey(found) ? found : OTHER;
            own.merge(
                    key,
                    new Statement(
                            key, 1, ran.isSuccess() ? 0 : 1, ran.tookNanos(), ran.tookNanos()),
                    Statement::plus);
        }
    }

    private String fingerprint(String sql) {
        if (sql.length() > TEXT_MAX) {
            // Cut before any quoted text, whose rest the lexer would take for names.
            return SqlParser.fingerprint(sql.substring(0, TEXT_MAX).split("['$]", 2)[0]) + " …";
        }
        if (fingerprints.size() >= CACHED_MAX) {
            fingerprints.clear();
        }
        return fingerprints.computeIfAbsent(sql, any -> SqlParser.fingerprint(Secrets.redact(sql)));
    }
}
