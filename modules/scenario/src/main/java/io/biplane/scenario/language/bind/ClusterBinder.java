package io.biplane.scenario.language.bind;

import io.biplane.base.id.ClusterVersion;
import io.biplane.scenario.language.grammar.ClusterKeys;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.NodeSpec;
import io.biplane.scenario.model.PreloadSpec;
import io.biplane.scenario.model.SettingSpec;
import io.biplane.scenario.model.StorageSpec;
import io.biplane.scenario.model.VirtualClusterSpec;
import io.biplane.settings.version.Releases;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Binds one cluster. */
record ClusterBinder(ReadContext context, Streams streams) {
    static final String DEFAULT_VIRTUAL_CLUSTER = "main";

    /**
     * The cluster, or empty when its keys had problems; what can be judged all the same is
     * reported.
     */
    Optional<ClusterSpec> bind(MapShape.Named<String, Fields> entry, ClusterNames names) {
        Fields fields = entry.value();
        checkReplication(fields);
        checkPlaces(fields, names);
        checkRegions(fields);
        PinBinder pins = new PinBinder(context, names, fields);
        pins.check();
        Optional<ClusterVersion> active = Optional.of(fields)
                .filter(own -> own.isSure(ClusterKeys.VERSION))
                .map(own -> own.value(ClusterKeys.VERSION));
        checkVirtualClusters(fields, active);
        checkLimit(fields);
        checkSettings(fields, ClusterKeys.SETTINGS, Known.SYSTEM, active);
        if (fields.isBroken()) {
            return Optional.empty();
        }
        ClusterVersion version = fields.value(ClusterKeys.VERSION);
        return Optional.of(new ClusterSpec(
                entry.key(),
                nodes(fields),
                version,
                isVirtualized(entry),
                fields.has(ClusterKeys.VIRTUAL_CLUSTERS) || !streams.isOnlyStandby(entry.key())
                        ? virtualClusters(fields, version)
                        : List.of(),
                fields.value(ClusterKeys.ENFORCE_CAPABILITIES),
                fields.value(ClusterKeys.ONE_VIRTUAL_CLUSTER),
                settings(fields, ClusterKeys.SETTINGS),
                fields.value(ClusterKeys.SECURE),
                fields.value(ClusterKeys.CORES),
                fields.optional(ClusterKeys.BACKGROUND)
                        .map(background -> background.value(ClusterKeys.BACKGROUND_CPU))
                        .orElse(0.0),
                new StorageSpec(
                        fields.value(ClusterKeys.REPLICATION),
                        fields.value(ClusterKeys.STORAGE),
                        fields.value(ClusterKeys.CACHE),
                        pins.pins(),
                        new ZoneBinder(context, fields).bind(nodes(fields))),
                entry.position()));
    }

    private boolean isVirtualized(MapShape.Named<String, Fields> entry) {
        boolean isWritten = entry.value().value(ClusterKeys.VIRTUALIZED);
        boolean isStandby = !streams.createdIn(entry.key()).isEmpty();
        if (isStandby && !isWritten) {
            context.note(
                    entry.value().position(ClusterKeys.VIRTUALIZED),
                    "cluster '" + entry.key()
                            + "' is a standby, so it is virtualized although 'virtualized' is false");
        }
        return isWritten || isStandby;
    }

    // ---- checks, each of the keys it can be sure of

    private void checkReplication(Fields fields) {
        if (!fields.isSure(ClusterKeys.REPLICATION)) {
            return;
        }
        int replication = fields.value(ClusterKeys.REPLICATION);
        int nodes = fields.isSure(ClusterKeys.NODES)
                ? fields.value(ClusterKeys.NODES)
                : Integer.MAX_VALUE;
        if (replication % 2 == 0) {
            context.mistake(
                    fields.position(ClusterKeys.REPLICATION),
                    "replication has to be odd, is " + replication);
        } else if (replication > nodes && fields.isChanged(ClusterKeys.REPLICATION)) {
            context.mistake(
                    fields.position(ClusterKeys.REPLICATION),
                    "replication " + replication + " needs " + replication
                            + " nodes, and there are " + nodes);
        }
    }

    private void checkPlaces(Fields fields, ClusterNames names) {
        for (MapShape.Named<String, Fields> place :
                fields.optional(ClusterKeys.LOCALITIES).orElse(List.of())) {
            if (!names.mayHaveNode(place.key())) {
                int count = names.nodeCount().orElseThrow();
                context.mistake(
                        place.position(),
                        "there is no node '" + place.key() + "': the cluster has " + count
                                + " nodes",
                        "nodes are n1 to n" + count);
            }
        }
    }

    /** Only of regions that are written: the default is what nodes without a place get. */
    private void checkRegions(Fields fields) {
        boolean isSure = fields.isChanged(ClusterKeys.REGIONS)
                && Stream.of(
                                ClusterKeys.REGIONS,
                                ClusterKeys.ZONES,
                                ClusterKeys.NODES,
                                ClusterKeys.SPARE_NODES,
                                ClusterKeys.LOCALITIES)
                        .allMatch(fields::isSure);
        if (!isSure) {
            return;
        }
        List<NodeSpec> nodes = nodes(fields);
        List<String> regions =
                fields.value(ClusterKeys.REGIONS).stream().distinct().toList();
        for (String region : regions) {
            if (nodes.stream().noneMatch(node -> node.region().equals(region))) {
                context.mistake(
                        fields.position(ClusterKeys.REGIONS),
                        "region '" + region + "' has no node: there are " + nodes.size()
                                + ", dealt to " + regions.size() + " regions",
                        nodes.size() < regions.size()
                                ? "nodes: " + regions.size() + ", or fewer regions"
                                : "leave the region out, or place a node there under 'localities'");
            }
        }
    }

    private void checkLimit(Fields fields) {
        List<MapShape.Named<String, Fields>> all =
                fields.optional(ClusterKeys.VIRTUAL_CLUSTERS).orElse(List.of());
        if (all.size() > 1
                && Stream.of(ClusterKeys.ONE_VIRTUAL_CLUSTER, ClusterKeys.VIRTUALIZED)
                        .allMatch(key -> fields.isSure(key) && fields.value(key))) {
            context.mistake(
                    all.get(1).position(),
                    "'" + all.get(1).key()
                            + "' is a second virtual cluster, and 'one_virtual_cluster' is true",
                    "remove it, or remove 'one_virtual_cluster'");
        }
    }

    private void checkVirtualClusters(Fields fields, Optional<ClusterVersion> active) {
        for (MapShape.Named<String, Fields> entry :
                fields.optional(ClusterKeys.VIRTUAL_CLUSTERS).orElse(List.of())) {
            if (entry.key().equals(Known.SYSTEM)) {
                context.mistake(
                        entry.position(),
                        "'system' is the system virtual cluster, which every cluster has",
                        "its settings stand under the cluster's own 'settings'");
                continue;
            }
            active.ifPresent(version -> checkVersion(entry, version));
            checkFullBackup(entry.value());
            checkSettings(
                    entry.value(),
                    ClusterKeys.VIRTUAL_SETTINGS,
                    entry.key(),
                    entry.value().optional(ClusterKeys.VIRTUAL_VERSION).or(() -> active));
        }
        if (fields.isSure(ClusterKeys.VIRTUALIZED) && !fields.value(ClusterKeys.VIRTUALIZED)) {
            checkSettingsAgree(fields.optional(ClusterKeys.VIRTUAL_CLUSTERS).orElse(List.of()));
        }
    }

    private void checkFullBackup(Fields fields) {
        fields.optional(ClusterKeys.FULL_BACKUP).ifPresent(uri -> {
            if (!uri.startsWith("s3://")) {
                context.mistake(
                        fields.position(ClusterKeys.FULL_BACKUP),
                        "'full_backup' needs a collection in the object store",
                        "write it like s3://backups/main");
            } else if (!fields.has(ClusterKeys.DATA) && fields.isSure(ClusterKeys.DATA)) {
                context.mistake(
                        fields.position(ClusterKeys.FULL_BACKUP),
                        "'full_backup' is a backup of preloaded data, and there is none",
                        "add a size such as data: 500GB, or use a backup step");
            }
        });
    }

    private void checkSettingsAgree(List<MapShape.Named<String, Fields>> virtualClusters) {
        Map<String, String> values = new TreeMap<>();
        for (MapShape.Named<String, Fields> entry : virtualClusters) {
            for (SettingSpec setting : settings(entry.value(), ClusterKeys.VIRTUAL_SETTINGS)) {
                String first = values.computeIfAbsent(setting.name(), name -> setting.value());
                if (!first.equals(setting.value())) {
                    context.mistake(
                            setting.position(),
                            "with 'virtualized: false' all virtual clusters are one, and another sets '"
                                    + setting.name() + "' to " + first,
                            "write the same value in each");
                }
            }
        }
    }

    private void checkVersion(MapShape.Named<String, Fields> entry, ClusterVersion version) {
        entry.value()
                .optional(ClusterKeys.VIRTUAL_VERSION)
                .filter(own -> !version.isAtLeast(own))
                .ifPresent(own -> context.mistake(
                        entry.value().position(ClusterKeys.VIRTUAL_VERSION),
                        "virtual cluster '" + entry.key() + "' cannot be ahead of its cluster: "
                                + own + " is above " + version));
        entry.value()
                .optional(ClusterKeys.VIRTUAL_VERSION)
                .filter(own -> !own.isAtLeast(Releases.minSupported(version)))
                .ifPresent(own -> context.note(
                        entry.value().position(ClusterKeys.VIRTUAL_VERSION),
                        "no node serves virtual cluster '" + entry.key() + "': a binary of "
                                + version + " needs " + Releases.minSupported(version)
                                + " at least"));
    }

    private void checkSettings(
            Fields fields,
            SchemaKey<List<MapShape.Named<String, String>>> key,
            String virtualCluster,
            Optional<ClusterVersion> active) {
        SettingCheck check = new SettingCheck(context);
        for (SettingSpec setting : settings(fields, key)) {
            check.check(setting, virtualCluster, "the cluster's own 'settings'");
            active.ifPresent(version -> check.checkAtStart(setting, version));
        }
    }

    // ---- the cluster, once all keys are sound

    private static List<NodeSpec> nodes(Fields fields) {
        int founders = fields.value(ClusterKeys.NODES);
        int count = founders + fields.value(ClusterKeys.SPARE_NODES);
        List<String> regions = fields.value(ClusterKeys.REGIONS);
        int zones = fields.value(ClusterKeys.ZONES);
        Map<String, Fields> places = new TreeMap<>();
        fields.optional(ClusterKeys.LOCALITIES)
                .orElse(List.of())
                .forEach(place -> places.put(place.key(), place.value()));
        List<NodeSpec> nodes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String name = "n" + (i + 1);
            String region = regions.get(i % regions.size());
            String zone = region + "-" + (char) ('a' + i / regions.size() % zones);
            Fields place = places.get(name);
            boolean isSpare = i >= founders;
            nodes.add(
                    place == null
                            ? new NodeSpec(name, region, zone, isSpare)
                            : placed(name, place, isSpare));
        }
        return nodes;
    }

    private static NodeSpec placed(String name, Fields place, boolean isSpare) {
        String region = place.value(ClusterKeys.NODE_REGION);
        return new NodeSpec(
                name, region, place.optional(ClusterKeys.NODE_ZONE).orElse(region + "-a"), isSpare);
    }

    private static List<VirtualClusterSpec> virtualClusters(Fields fields, ClusterVersion version) {
        Optional<List<MapShape.Named<String, Fields>>> written =
                fields.optional(ClusterKeys.VIRTUAL_CLUSTERS);
        if (written.isEmpty()) {
            return List.of(new VirtualClusterSpec(
                    DEFAULT_VIRTUAL_CLUSTER,
                    1,
                    version,
                    List.of(),
                    Optional.empty(),
                    fields.position()));
        }
        return written.get().stream()
                .filter(entry -> !entry.key().equals(Known.SYSTEM))
                .map(entry -> virtualCluster(entry, version, fields.value(ClusterKeys.NODES)))
                .toList();
    }

    private static VirtualClusterSpec virtualCluster(
            MapShape.Named<String, Fields> entry, ClusterVersion version, int nodes) {
        Fields fields = entry.value();
        return new VirtualClusterSpec(
                entry.key(),
                fields.value(ClusterKeys.RANGES),
                fields.optional(ClusterKeys.VIRTUAL_VERSION).orElse(version),
                settings(fields, ClusterKeys.VIRTUAL_SETTINGS),
                fields.optional(ClusterKeys.DATA)
                        .map(data -> PreloadSpec.of(
                                data.bytes(),
                                data.tables(),
                                fields.value(ClusterKeys.RANGES),
                                nodes,
                                fields.optional(ClusterKeys.FULL_BACKUP))),
                entry.position());
    }

    private static List<SettingSpec> settings(
            Fields fields, SchemaKey<List<MapShape.Named<String, String>>> key) {
        return fields.optional(key).orElse(List.of()).stream()
                .map(entry -> new SettingSpec(entry.key(), entry.value(), entry.position()))
                .toList();
    }
}
