package io.biplane.gateway.http;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.kernel.trace.Measurement;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.KeyPrinter;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kvserver.change.WallReached;
import io.biplane.settings.registry.SettingNames;
import io.biplane.sqlserver.change.SettingsKnown;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.change.UsersRead;
import io.biplane.sqlserver.control.AuthenticationRules;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.testbed.cluster.NodeStatus;
import io.biplane.testbed.cluster.SimCluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gathers {@link ClusterStatus} from the trace. It asks no actor and changes nothing. The
 * simulation's thread.
 */
final class StatusWatch {
    private final SimCluster cluster;
    /** Of all virtual clusters that ever had a server. */
    private final TreeMap<TenantId, String> names = new TreeMap<>();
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

    /** @param defaultTarget virtual cluster of those who do not name one, to begin with */
    StatusWatch(SimCluster cluster, String defaultTarget) {
        this.cluster = cluster;
        this.defaultTarget = defaultTarget;
    }

    /** Takes a change of state or a fault. */
    void onEvent(TraceEvent event) {
        if (event instanceof TraceEvent.Fault fault && fault.endsProcess()) {
            sessions.values().forEach(byHost -> byHost.remove(fault.host()));
        } else if (event instanceof TraceEvent.StateChanged changed
                && changed.change() instanceof SqlServerChange change) {
            onChange(changed.host(), change);
        }
    }

    /** Takes what a node has counted. */
    void onMeasurement(String host, Measurement measurement) {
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
            forgetFormer(started.tenant(), started.name());
            names.put(started.tenant(), started.name());
            of(started.name()).put(host, 0);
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

    /** A name that another virtual cluster had before must not let that one's users in. */
    private void forgetFormer(TenantId tenant, String name) {
        names.entrySet()
                .removeIf(entry ->
                        entry.getValue().equals(name) && !entry.getKey().equals(tenant));
    }

    private TreeMap<String, Integer> of(String virtualCluster) {
        return sessions.computeIfAbsent(virtualCluster, name -> new TreeMap<>());
    }

    /** How it is now. */
    ClusterStatus status(long zeroNanos, boolean isPaused) {
        return new ClusterStatus(
                cluster.simulation().nowNanos() - zeroNanos,
                isPaused,
                defaultTarget,
                cluster.status().stream().map(this::node).toList(),
                virtualClusters(),
                cluster.ranges().stream().map(this::range).toList());
    }

    private ClusterStatus.Node node(NodeStatus status) {
        return new ClusterStatus.Node(
                status, cluster.node(status.name()).config().zone());
    }

    private List<ClusterStatus.VirtualCluster> virtualClusters() {
        List<ClusterStatus.VirtualCluster> all = new ArrayList<>();
        for (Map.Entry<TenantId, String> entry : names.entrySet()) {
            String name = entry.getValue();
            all.add(new ClusterStatus.VirtualCluster(
                    entry.getKey().value(),
                    name,
                    new TreeMap<>(of(name)),
                    crossings.getOrDefault(entry.getKey(), ClusterStatus.Crossings.NONE),
                    users.getOrDefault(entry.getKey(), Directory.NONE).users(),
                    authenticationRules(entry.getKey(), name)));
        }
        return all;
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

    private ClusterStatus.Range range(RangeDescriptor range) {
        return new ClusterStatus.Range(
                range.id().toString(),
                KeyPrinter.print(range.span().start()),
                owner(range),
                cluster.leaseholder(range.id()).map(cluster::nameOf),
                cluster.leader(range.id()).map(cluster::nameOf),
                range.replicas().stream().map(replica -> name(replica.node())).toList());
    }

    private String name(NodeId node) {
        return cluster.nameOf(node);
    }

    /** Whose keys they are; ranges below the system's tables belong to no virtual cluster. */
    private Optional<String> owner(RangeDescriptor range) {
        if (Keyspace.SYSTEM_TABLES.contains(range.span().start())) {
            return Optional.of("system");
        }
        return names.entrySet().stream()
                .filter(entry -> !entry.getKey().isSystem())
                .filter(entry ->
                        TenantKeys.span(entry.getKey()).contains(range.span().start()))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
