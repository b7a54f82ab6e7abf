package io.biplane.gateway.console;

import io.biplane.base.id.TenantId;
import io.biplane.gateway.watch.SessionWatch;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.runner.LiveRun;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.testbed.client.ClientConfig;
import io.biplane.testbed.client.Load;
import io.biplane.testbed.client.LoadConfig;
import io.biplane.testbed.client.OperationListener;
import io.biplane.testbed.client.Pending;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.measure.Samples;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The loads of a session that still send operations. Their clients connect by name, so a load ends
 * when its virtual cluster is renamed or dropped. The loads of a scenario with a timeline do not:
 * its steps may restore a virtual cluster under the same name. The simulation's thread.
 */
@NullMarked
final class RunningLoads {
    private static final long CHECK_NANOS = 1_000_000_000L;

    /** The SQLSTATEs of a missing table and a missing database. */
    private static final Pattern MISSING = Pattern.compile("42P01|3D000");

    private final LiveRun run;
    private final Consumer<String> news;

    /** When each load of {@code \load start} began, by its name. The scenario's begin at 0. */
    private final Map<String, Long> joinedAtNanos = new TreeMap<>();

    private final Set<String> stopped = new TreeSet<>();

    /**
     * The virtual clusters with loads of which a SQL server has stopped, by full name. A rename or
     * drop needs a stopped service, so only these are checked.
     */
    private final Map<String, TenantId> checked = new TreeMap<>();

    RunningLoads(SessionWatch watch, Consumer<String> news) {
        this.run = watch.run();
        this.news = news;
        run.onOperation(new Failures());
        run.simulation().trace().onStateChange(event -> {
            if (event instanceof TraceEvent.StateChanged changed
                    && changed.change() instanceof SqlServerChange change) {
                onChange(event.host(), change);
            }
        });
    }

    /** Reports once that a load's table or database is missing, since no retry helps. */
    private final class Failures implements OperationListener {
        private final Set<String> failing = new TreeSet<>();

        @Override
        public void ended(
                ClientConfig client,
                Pending pending,
                long atNanos,
                Samples.Outcome outcome,
                Entry entry) {
            String load = client.load().name();
            String where = SimClusters.beside(client.balancer(), client.address());
            if (MISSING.matcher(entry.error()).lookingAt() && failing.add(load + " " + where)) {
                news.accept("the load in " + where + " fails: " + entry.error()
                        + (joinedAtNanos.containsKey(load)
                                ? "; \\load start " + where + " creates its table again"
                                : ""));
            }
        }
    }

    void join(LoadConfig config) {
        run.loads().join(config);
        joinedAtNanos.put(config.name(), run.sinceZeroNanos());
    }

    /** @param virtualCluster a full name */
    List<Load> in(String virtualCluster) {
        return run.loads().servedBy(virtualCluster).stream()
                .filter(load -> !stopped.contains(load.config().name()))
                .filter(load -> run.sinceZeroNanos()
                                - joinedAtNanos.getOrDefault(load.config().name(), 0L)
                        < load.config().schedule().untilNanos())
                .toList();
    }

    boolean isJoined(Load load) {
        return joinedAtNanos.containsKey(load.config().name());
    }

    void stop(Load load) {
        stopped.add(load.config().name());
        load.stop();
        // Pending operations get their time before the clients close their sessions.
        run.simulation().after(load.config().timeoutNanos(), load::end);
    }

    private void onChange(String host, SqlServerChange change) {
        if (change instanceof SqlServerChange.TenantStopped server) {
            String name = SimClusters.beside(host, server.name());
            if (!bound(name).isEmpty() && checked.putIfAbsent(name, server.tenant()) == null) {
                checkLater(run.clusters().of(host), server.name(), server.tenant());
            }
        } else if (change instanceof SqlServerChange.TenantStarted server) {
            String name = SimClusters.beside(host, server.name());
            if (!checked.getOrDefault(name, server.tenant()).equals(server.tenant())) {
                checked.remove(name);
                run.simulation().after(0, () -> end(name));
            }
        }
    }

    private void checkLater(SimCluster cluster, String name, TenantId tenant) {
        run.simulation().after(CHECK_NANOS, () -> check(cluster, name, tenant));
    }

    private void check(SimCluster cluster, String name, TenantId tenant) {
        String full = cluster.fullName(name);
        if (!tenant.equals(checked.get(full))) {
            return;
        }
        // Empty while no replica of the list runs.
        List<TenantRecord> rows = cluster.storedTables().tenants().toList();
        Optional<TenantRecord> own = rows.stream()
                .filter(row -> row.id().equals(tenant) && row.name().equals(name))
                .findFirst();
        if (own.isEmpty() && !rows.isEmpty()) {
            checked.remove(full);
            end(full);
        } else if (own.filter(row -> row.serviceMode().isServed()).isPresent()) {
            checked.remove(full);
        } else {
            checkLater(cluster, name, tenant);
        }
    }

    /** Includes stopped loads, whose clients still retry what was due. */
    private List<Load> bound(String virtualCluster) {
        return run.loads().servedBy(virtualCluster).stream()
                .filter(load -> isJoined(load) || run.scenario().timeline().isEmpty())
                .toList();
    }

    private void end(String virtualCluster) {
        List<Load> bound = bound(virtualCluster);
        if (in(virtualCluster).stream().anyMatch(bound::contains)) {
            news.accept("the load in " + virtualCluster
                    + " has ended, because that virtual cluster was renamed or dropped");
        }
        for (Load load : bound) {
            stopped.add(load.config().name());
            load.end();
        }
    }
}
