package io.biplane.gateway.http;

import io.biplane.base.id.TenantId;
import io.biplane.kernel.trace.Measurement;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kvserver.change.WallReached;
import io.biplane.settings.registry.SettingNames;
import io.biplane.sqlserver.change.SettingsKnown;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.change.UsersRead;
import io.biplane.sqlserver.control.AuthenticationRules;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.testbed.cluster.SimCluster;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gathers {@link ClusterStatus} from the trace and the stores. It asks no actor and changes
 * nothing. The simulation's thread.
 */
final class StatusWatch {
    private final SimCluster cluster;
    /** The rows of {@code system.tenants}, as last read from a running replica. */
    private List<TenantRecord> tenants = List.of();
    /** Open sessions by virtual cluster and host; an entry for each SQL server. */
    private final TreeMap<String, TreeMap<String, Integer>> sessions = new TreeMap<>();
    /** Sessions that were ever opened, likewise. */
    private final TreeMap<String, TreeMap<String, Integer>> connects = new TreeMap<>();
    /** What its SQL servers asked of the key-value layer, by virtual cluster. */
    private final TreeMap<TenantId, ClusterStatus.Crossings> crossings = new TreeMap<>();
    /** Who may log in, by virtual cluster. */
    private final TreeMap<TenantId, Directory> users = new TreeMap<>();

    /**
     * The host-based configuration by virtual cluster and host, as each SQL server last knew it.
     */
    private final TreeMap<TenantId, TreeMap<String, String>> rules = new TreeMap<>();

    private String defaultTarget;

    /**
     * The users of a virtual cluster.
     *
     * @param askedAtNanos when they were read, which is earlier than when that was known
     */
    private record Directory(long askedAtNanos, SortedMap<String, UserRecord> users) {
        static final Directory NONE = new Directory(Long.MIN_VALUE, new TreeMap<>());
    }

    /**
     * Follows a cluster that is not booted yet.
     *
     * @param defaultTarget virtual cluster of those who do not name one, to begin with
     */
    static StatusWatch of(SimCluster cluster, String defaultTarget) {
        StatusWatch watch = new StatusWatch(cluster, defaultTarget);
        cluster.simulation().trace().onStateChange(event -> {
            if (cluster.has(event.host())) {
                watch.onEvent(event);
            }
        });
        cluster.simulation().trace().onMeasurement((host, measurement) -> {
            if (cluster.has(host)) {
                watch.onMeasurement(host, measurement);
            }
        });
        return watch;
    }

    private StatusWatch(SimCluster cluster, String defaultTarget) {
        this.cluster = cluster;
        this.defaultTarget = defaultTarget;
    }

    /** Takes a change of state or a fault. */
    private void onEvent(TraceEvent event) {
        if (event instanceof TraceEvent.Fault fault && fault.endsProcess()) {
            sessions.values().forEach(byHost -> byHost.remove(fault.host()));
            readTenants();
        } else if (event instanceof TraceEvent.StateChanged changed
                && changed.change() instanceof SqlServerChange change) {
            onChange(changed.host(), change);
        }
    }

    /** Takes what a node has counted. */
    private void onMeasurement(String host, Measurement measurement) {
        if (measurement instanceof WallReached reached) {
            crossings.compute(
                    reached.tenant(),
                    (tenant, count) -> (count == null ? ClusterStatus.Crossings.NONE : count)
                            .with(reached.isLetThrough()));
        } else if (measurement instanceof SettingsKnown known) {
            rules.computeIfAbsent(known.tenant(), tenant -> new TreeMap<>())
                    .put(host, AuthenticationRules.SETTING.in(known.live().current()));
        } else if (measurement instanceof UsersRead read) {
            long askedAtNanos = cluster.simulation().nowNanos() - read.tookNanos();
            users.merge(
                    read.tenant(),
                    new Directory(askedAtNanos, read.users()),
                    (known, now) -> now.askedAtNanos() < known.askedAtNanos() ? known : now);
        }
    }

    private void onChange(String host, SqlServerChange change) {
        if (change instanceof SqlServerChange.TenantStarted started) {
            of(started.name()).put(host, 0);
            readTenants();
        } else if (change instanceof SqlServerChange.TenantStopped stopped) {
            of(stopped.name()).remove(host);
        } else if (change instanceof SqlServerChange.TenantCrashed crashed) {
            of(crashed.name()).remove(host);
        } else if (change instanceof SqlServerChange.SessionOpened opened) {
            of(opened.virtualCluster()).computeIfPresent(host, (own, open) -> open + 1);
        } else if (change instanceof SqlServerChange.SessionClosed closed) {
            of(closed.virtualCluster()).computeIfPresent(host, (own, open) -> open - 1);
        } else if (change instanceof SqlServerChange.SettingChanged setting
                && setting.setting().equals(SettingNames.DEFAULT_TARGET)) {
            defaultTarget = setting.value().orElse(ClusterStatus.SYSTEM);
        }
    }

    private TreeMap<String, Integer> of(String virtualCluster) {
        return sessions.computeIfAbsent(virtualCluster, name -> new TreeMap<>());
    }

    /**
     * Also called at events, because no page looks during a rewind. If that ends with the cluster
     * down, logins still need the list.
     */
    private void readTenants() {
        List<TenantRecord> stored = cluster.storedTables().tenants().toList();
        tenants = stored.isEmpty() ? tenants : stored;
    }

    /** How it is now. */
    ClusterStatus status() {
        readTenants();
        return new ClusterStatus(
                cluster.name(),
                cluster.config().virtualized(),
                defaultTarget,
                cluster.status(),
                tenants.stream().map(this::virtualCluster).toList());
    }

    private ClusterStatus.VirtualCluster virtualCluster(TenantRecord row) {
        return new ClusterStatus.VirtualCluster(
                row,
                serving(row.name()),
                crossings.getOrDefault(row.id(), ClusterStatus.Crossings.NONE),
                users.getOrDefault(row.id(), Directory.NONE).users(),
                authenticationRules(row.id(), row.name()));
    }

    /** A node accepts no connections until its start is over, though its SQL servers may be up. */
    private Map<String, Integer> serving(String name) {
        TreeMap<String, Integer> serving = new TreeMap<>(of(name));
        serving.entrySet()
                .removeIf(server ->
                        server.getValue() == 0 && !cluster.node(server.getKey()).isReady());
        return serving;
    }

    /** Of the running SQL servers; while none runs, of all that did. */
    private List<String> authenticationRules(TenantId tenant, String name) {
        TreeMap<String, Integer> running = of(name);
        return rules.getOrDefault(tenant, new TreeMap<>()).entrySet().stream()
                .filter(server -> running.isEmpty() || running.containsKey(server.getKey()))
                .map(Map.Entry::getValue)
                .distinct()
                .toList();
    }
}
