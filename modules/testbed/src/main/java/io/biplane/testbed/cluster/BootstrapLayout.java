package io.biplane.testbed.cluster;

import io.biplane.base.id.ClusterId;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Int8Span;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.address.Locality;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.kv.config.KvCostModel;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kv.server.ServiceMode;
import io.biplane.kvserver.bootstrap.BootstrapPlan;
import io.biplane.kvserver.replica.ReplicaSettings;
import io.biplane.node.join.JoinServer;
import io.biplane.node.supervisor.NodeBoot;
import io.biplane.settings.registry.SettingAssignment;
import io.biplane.settings.registry.SettingDefinition;
import io.biplane.settings.registry.SettingNames;
import io.biplane.settings.registry.SettingsRegistry;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sqlserver.context.TenantPolicy;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.record.TenantRecord;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lays a new cluster out: which ranges there are, and which rows of the control plane they begin
 * with. Stands for what {@code cockroach init --virtualized} leaves behind, with the loads' tables
 * split in advance as {@code workload init --splits} does.
 */
public final class BootstrapLayout {
    /**
     * Ids of application virtual clusters begin here. Source:
     * docs/reference/cockroachdb-virtual-clusters.md §1.
     */
    public static final long FIRST_APPLICATION_TENANT = 3;
    /** Replicas of meta, liveness and system ranges. Source: docs/reference/operations.md §7. */
    private static final int SYSTEM_REPLICATION = 5;

    /** Of tables that have ranges and are never made. Our choice: no run makes so many. */
    private static final long FIRST_UNMADE_TABLE_ID = 1_000_000;

    private static final String ROOT_USER = "root";

    private BootstrapLayout() {}

    public static BootstrapPlan plan(ClusterConfig config) {
        return builder(config).build();
    }

    static BootstrapPlan.Builder builder(ClusterConfig config) {
        BootstrapPlan.Builder builder = BootstrapPlan.over(candidates(config));
        builder.range(Keyspace.META.start(), SYSTEM_REPLICATION);
        builder.range(Keyspace.LIVENESS.start(), SYSTEM_REPLICATION);
        builder.range(Keyspace.SYSTEM_LOCAL.start(), SYSTEM_REPLICATION);
        builder.range(Keyspace.SYSTEM_TABLES.start(), SYSTEM_REPLICATION);
        builder.range(Keyspace.TENANTS_START, config.storage().replicationFactor());
        addTables(builder, config);
        config.storage().pins().forEach(pin -> pin(builder, config, pin));
        addRows(builder, config);
        return builder;
    }

    private static List<BootstrapPlan.Candidate> candidates(ClusterConfig config) {
        List<BootstrapPlan.Candidate> candidates = new ArrayList<>();
        for (NodeConfig node : config.nodes()) {
            candidates.add(new BootstrapPlan.Candidate(
                    new NodeId(node.number()), Locality.of(node.region(), node.zone())));
        }
        return candidates;
    }

    private static List<NodeDescriptor> descriptors(ClusterConfig config) {
        List<NodeDescriptor> nodes = new ArrayList<>();
        for (NodeConfig node : config.nodes()) {
            nodes.add(new NodeDescriptor(
                    new NodeId(node.number()),
                    node.hostName(),
                    Locality.of(node.region(), node.zone()),
                    config.version(),
                    0));
        }
        return nodes;
    }

    private static void addTables(BootstrapPlan.Builder builder, ClusterConfig config) {
        int replication = config.storage().replicationFactor();
        if (config.virtualized()) {
            // Ends the last virtual cluster's span; later ones split theirs off this range.
            builder.range(TenantKeys.prefix(tenant(config.virtualClusters().size())), replication);
        }
        for (int i = 0; i < config.virtualClusters().size(); i++) {
            if (config.virtualized()) {
                builder.range(KeyEncoding.tenantPrefix(tenant(i).value()), replication);
            }
            VirtualClusterConfig virtualCluster = config.virtualClusters().get(i);
            addTable(
                    builder,
                    preloadedPlace(config, i),
                    virtualCluster.preloadedRanges(),
                    replication);
            for (int table = 0; table < Math.max(1, virtualCluster.tables()); table++) {
                Place place = place(config, virtualCluster.name(), table);
                addTable(builder, place, virtualCluster.ranges(), replication);
            }
        }
    }

    private static void addTable(
            BootstrapPlan.Builder builder, Place place, int ranges, int replication) {
        for (int range = 0; range < ranges; range++) {
            builder.range(place.startOf(range, ranges), replication);
        }
    }

    private static void pin(BootstrapPlan.Builder builder, ClusterConfig config, RangePin pin) {
        if (pin.which() instanceof RangePin.Meta) {
            builder.pin(Keyspace.META.start(), pin.nodes());
        } else if (pin.which() instanceof RangePin.Liveness) {
            builder.pin(Keyspace.LIVENESS.start(), pin.nodes());
        } else if (pin.which() instanceof RangePin.Table table) {
            Place place = place(config, table.virtualCluster(), table.table());
            int ranges = config.virtualClusters().stream()
                    .filter(cluster -> cluster.name().equals(table.virtualCluster()))
                    .findFirst()
                    .orElseThrow()
                    .ranges();
            int first = Math.max(0, table.range() - 1);
            int end = table.range() == 0 ? ranges : table.range();
            for (int range = first; range < end; range++) {
                builder.pin(place.startOf(range, ranges), pin.nodes());
            }
        }
    }

    /** Where a table lies. */
    private record Place(Key prefix, long tableId, Int8Span split) {
        Span span() {
            return KeyEncoding.tableSpan(prefix, tableId);
        }

        /** Where the {@code range}-th of its ranges begins, from 0. */
        Key startOf(int range, int ranges) {
            return range == 0
                    ? KeyEncoding.tablePrefix(prefix, tableId)
                    : KeyEncoding.int8PrimaryKey(prefix, tableId, split.splitPoint(range, ranges));
        }
    }

    /**
     * Where the {@code table}-th table of a virtual cluster lies, from 0. When nothing is
     * virtualized, the tables of all lie one behind another in the system virtual cluster, whose
     * own come last.
     */
    private static Place place(ClusterConfig config, String virtualCluster, int table) {
        long id = KeyEncoding.FIRST_USER_TABLE_ID
                + table
                + config.virtualClusters().stream()
                        .filter(each -> each.preloadedRanges() > 0
                                && (!config.virtualized() || each.name().equals(virtualCluster)))
                        .count();
        for (int i = 0; i < config.virtualClusters().size(); i++) {
            VirtualClusterConfig candidate = config.virtualClusters().get(i);
            if (candidate.name().equals(virtualCluster)) {
                id = candidate.tables() == 0 ? FIRST_UNMADE_TABLE_ID + i : id;
                return config.virtualized()
                        ? new Place(
                                KeyEncoding.tenantPrefix(tenant(i).value()),
                                id,
                                candidate.splitSpan(table))
                        : new Place(Key.MIN, id, candidate.splitSpan(table));
            }
            id += config.virtualized() ? 0 : candidate.tables();
        }
        return new Place(Key.MIN, id, Int8Span.ALL);
    }

    /** Preloaded tables have the first ids, in the order of their virtual clusters. */
    private static Place preloadedPlace(ClusterConfig config, int index) {
        if (config.virtualized()) {
            return new Place(
                    KeyEncoding.tenantPrefix(tenant(index).value()),
                    KeyEncoding.FIRST_USER_TABLE_ID,
                    Int8Span.ALL);
        }
        long earlier = config.virtualClusters().stream()
                .limit(index)
                .filter(each -> each.preloadedRanges() > 0)
                .count();
        return new Place(Key.MIN, KeyEncoding.FIRST_USER_TABLE_ID + earlier, Int8Span.ALL);
    }

    private static TenantId tenant(int index) {
        return new TenantId(FIRST_APPLICATION_TENANT + index);
    }

    private static void addRows(BootstrapPlan.Builder builder, ClusterConfig config) {
        builder.row(JoinServer.LAST_ID, JoinServer.idBytes(config.nodes().size()));
        addTenantRows(builder, TenantRecord.SYSTEM, config.version(), systemSettings(config));
        if (!config.virtualized()) {
            return;
        }
        for (int i = 0; i < config.virtualClusters().size(); i++) {
            VirtualClusterConfig cluster = config.virtualClusters().get(i);
            TenantRecord row = new TenantRecord(
                            tenant(i), cluster.name(), DataState.READY, ServiceMode.SHARED)
                    .with(TenantPolicy.capabilitiesAtBoot(config.version()));
            ClusterVersion version = cluster.version().orElse(config.version());
            addTenantRows(builder, row, version, cluster.settings());
        }
    }

    private static void addTenantRows(
            BootstrapPlan.Builder builder,
            TenantRecord tenant,
            ClusterVersion version,
            List<SettingAssignment> settings) {
        builder.row(SystemTables.tenant(tenant.id()), tenant.encode());
        builder.row(SystemTables.user(tenant.id(), ROOT_USER), RowCodec.encode(""));
        builder.row(
                SystemTables.setting(tenant.id(), SettingNames.VERSION),
                RowCodec.encode(version.toString()));
        canonical(settings)
                .forEach((name, value) -> builder.row(
                        SystemTables.setting(tenant.id(), name), RowCodec.encode(value)));
    }

    /** By name; of two values the later counts. */
    private static SortedMap<String, String> canonical(List<SettingAssignment> settings) {
        SortedMap<String, String> values = new TreeMap<>();
        for (SettingAssignment setting : settings) {
            SettingDefinition definition = SettingsRegistry.instance().require(setting.name());
            values.put(definition.name(), definition.canonical(setting.value()));
        }
        return values;
    }

    /**
     * What initialising sets, then what the configuration says. Source:
     * docs/reference/cockroachdb-virtual-clusters.md §1.
     */
    private static List<SettingAssignment> systemSettings(ClusterConfig config) {
        List<SettingAssignment> settings = new ArrayList<>();
        if (config.virtualized()) {
            Optional<String> first = config.virtualClusters().stream()
                    .map(VirtualClusterConfig::name)
                    .findFirst();
            settings.add(
                    new SettingAssignment(SettingNames.DEFAULT_TARGET, first.orElse("system")));
            settings.add(new SettingAssignment(SettingNames.RANGEFEED, "true"));
        }
        settings.addAll(configuredSettings(config));
        return settings;
    }

    private static List<SettingAssignment> configuredSettings(ClusterConfig config) {
        List<SettingAssignment> settings = new ArrayList<>(config.settings());
        if (!config.virtualized()) {
            // The loads shall meet the same settings as in the experiment, but for the hold of a
            // version that is none here.
            for (VirtualClusterConfig cluster : config.virtualClusters()) {
                boolean isBehind =
                        !cluster.version().orElse(config.version()).equals(config.version());
                cluster.settings().stream()
                        .filter(setting -> !(isBehind
                                && setting.name().equals(SettingNames.PRESERVE_DOWNGRADE)))
                        .forEach(settings::add);
            }
        }
        return settings;
    }

    /** How a node that is there from the beginning starts. */
    static NodeBoot.Founder founder(
            ClusterConfig config, ClusterId cluster, BootstrapPlan plan, NodeConfig node) {
        return NodeBoot.Founder.of(
                cluster,
                new NodeId(node.number()),
                config.version(),
                plan,
                descriptors(config),
                canonical(configuredSettings(config)));
    }

    static NodeBoot boot(SimCluster cluster, NodeBoot.Origin origin, SimNode node) {
        ClusterConfig config = cluster.config();
        NodeConfig place = node.config();
        return new NodeBoot(
                origin,
                Locality.of(place.region(), place.zone()),
                node.binary(),
                cluster.nodes().stream()
                        .filter(other -> other != node)
                        .map(SimNode::name)
                        .toList(),
                config.virtualized(),
                config.policy(),
                cluster.presets(),
                new NodeBoot.Kv(
                        config.storage().engine(),
                        config.storage().cacheBytes(),
                        ReplicaSettings.of(
                                config.storage().kv(),
                                KvCostModel.defaults(),
                                cluster.plan().placement()),
                        cluster.invariants(),
                        config.storage().loading()),
                cluster.files(),
                cluster.addresses());
    }

    static Span tableSpan(ClusterConfig config, String virtualCluster, int table) {
        return place(config, virtualCluster, table).span();
    }

    static ClusterVersion initialVersion(ClusterConfig config, String virtualCluster) {
        for (VirtualClusterConfig cluster : config.virtualClusters()) {
            if (config.virtualized() && cluster.name().equals(virtualCluster)) {
                return cluster.version().orElse(config.version());
            }
        }
        return config.version();
    }

    /** Active versions at the cluster's beginning, by virtual cluster, the system's included. */
    static Map<String, ClusterVersion> initialVersions(ClusterConfig config) {
        Map<String, ClusterVersion> versions = new TreeMap<>();
        versions.put("system", config.version());
        config.virtualClusters()
                .forEach(cluster ->
                        versions.put(cluster.name(), initialVersion(config, cluster.name())));
        return versions;
    }

    /** The same by number, of those that exist. */
    static Map<TenantId, ClusterVersion> versionsById(ClusterConfig config) {
        Map<TenantId, ClusterVersion> versions = new TreeMap<>();
        versions.put(TenantId.SYSTEM, config.version());
        for (int i = 0; config.virtualized() && i < config.virtualClusters().size(); i++) {
            VirtualClusterConfig cluster = config.virtualClusters().get(i);
            versions.put(tenant(i), cluster.version().orElse(config.version()));
        }
        return versions;
    }
}
