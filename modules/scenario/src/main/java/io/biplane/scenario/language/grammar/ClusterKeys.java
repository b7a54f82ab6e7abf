package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.SchemaKey.defaulted;
import static io.biplane.scenario.language.schema.SchemaKey.optional;
import static io.biplane.scenario.language.schema.SchemaKey.required;

import io.biplane.base.id.ClusterVersion;
import io.biplane.scenario.language.schema.Drawable;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.ListShape;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.language.types.Sizes;
import io.biplane.scenario.language.types.TargetText;
import io.biplane.scenario.model.StorageSpec;
import io.biplane.scenario.timeline.RangeRef;

import java.util.List;

/** Keys of {@code clusters.<name>} and of the virtual clusters in it. */
public final class ClusterKeys {
    /** Settings by name. */
    public static final MapShape<String, String> SETTINGS_SHAPE =
            new MapShape<>(Names.SETTING, Names.TEXT, 0);

    public static final SchemaKey<Integer> RANGES = defaulted(
            "ranges",
            new Drawable<>(Quantities.count("range-count", 1, 100_000)),
            "1",
            "Number of ranges into which each load's table is split before the scenario begins.");
    public static final SchemaKey<ClusterVersion> VIRTUAL_VERSION = optional(
            "version",
            Names.VERSION,
            "Active version at the start; the cluster's by default, and never above it.");
    public static final SchemaKey<List<MapShape.Named<String, String>>> VIRTUAL_SETTINGS = optional(
            "settings",
            SETTINGS_SHAPE,
            "Cluster settings set inside this virtual cluster before the scenario begins.");

    public static final SchemaKey<DataShape.Data> DATA = optional(
            "data",
            new DataShape(),
            "Declared size at the start, before replication: of tables that 'setup' creates, such as { shop.orders: 2TB }, or of a table <name>_data. It lies in about 64 ranges at most.");
    public static final SchemaKey<String> FULL_BACKUP = optional(
            "full_backup",
            Names.TEXT,
            "URI of an s3:// collection that has a full backup at the start, with all of 'data'. Taking it costs the run nothing.");

    /** One virtual cluster. */
    public static final SectionShape VIRTUAL_CLUSTER = SectionShape.of(
            "virtual-cluster",
            "An application virtual cluster: a data plane with its own SQL servers, settings and "
                    + "version.",
            RANGES,
            DATA,
            FULL_BACKUP,
            VIRTUAL_VERSION,
            VIRTUAL_SETTINGS);

    public static final SchemaKey<String> NODE_REGION =
            required("region", Names.NAME_TYPE, "Region of the node.");
    public static final SchemaKey<String> NODE_ZONE =
            optional("zone", Names.NAME_TYPE, "Zone of the node. Default: <region>-a.");

    /** Place of one node. */
    public static final SectionShape LOCALITY =
            SectionShape.of("locality", "Locality of one node.", NODE_REGION, NODE_ZONE);

    public static final SchemaKey<List<String>> PINNED_NODES = required(
            "nodes",
            ListShape.oneOrMore(Names.NODE),
            "Nodes that have a replica; one per replica of the range.");
    public static final SchemaKey<String> PINNED_LEASE =
            optional("lease", Names.NODE, "The node that holds the lease. Default: the first.");

    /** Where the replicas of a range are. */
    public static final SectionShape PINNED = SectionShape.withShorthand(
            "replicas",
            "Initial placement of the replicas of a table's ranges, or of one range. Rebalancing leaves these ranges"
                    + " and their halves alone; failures, drains and zones still move them.",
            PINNED_NODES,
            PINNED_LEASE);

    public static final SchemaKey<Integer> NODES = defaulted(
            "nodes",
            new Drawable<>(Quantities.count("node-count", 1, 300)),
            "3",
            "Number of nodes, named n1 and up.");
    public static final SchemaKey<Integer> SPARE_NODES = defaulted(
            "spare_nodes",
            Quantities.count("spare-count", 0, 300),
            "0",
            "Number of spare machines, numbered after the nodes. The verb add_node starts"
                    + " a node on one.");
    public static final SchemaKey<List<String>> REGIONS = defaulted(
            "regions",
            ListShape.oneOrMore(Names.NAME_TYPE),
            "us-east",
            "Regions; nodes are assigned to them round-robin.");
    public static final SchemaKey<Integer> ZONES = defaulted(
            "zones_per_region",
            Quantities.count("zone-count", 1, 26),
            "3",
            "Number of zones per region, named <region>-a and up; a region's nodes are"
                    + " assigned to them round-robin.");
    public static final SchemaKey<List<MapShape.Named<String, Fields>>> LOCALITIES = optional(
            "localities",
            new MapShape<>(Names.NODE, LOCALITY, 0),
            "Localities of single nodes, which override the round-robin assignment.");
    public static final SchemaKey<ClusterVersion> VERSION = defaulted(
            "version",
            Names.VERSION,
            "25.2",
            "Release of every binary at the start, and the cluster's active version.");
    public static final SchemaKey<Boolean> VIRTUALIZED = defaulted(
            "virtualized",
            Names.BOOLEAN,
            "true",
            "Whether the virtual clusters exist. If false, every load runs in the system"
                    + " virtual cluster, with the same number of ranges; the settings of all"
                    + " virtual clusters apply there and override the cluster's own. Use it as the"
                    + " control experiment.");
    public static final SchemaKey<List<MapShape.Named<String, Fields>>> VIRTUAL_CLUSTERS = optional(
            "virtual_clusters",
            new MapShape<>(Names.NAME_TYPE, VIRTUAL_CLUSTER, 0),
            "Application virtual clusters by name; by default one called main with one range.");
    public static final SchemaKey<List<MapShape.Named<String, String>>> SETTINGS = optional(
            "settings",
            SETTINGS_SHAPE,
            "Cluster settings set in the system virtual cluster before the scenario begins.");
    public static final SchemaKey<Boolean> ENFORCE_CAPABILITIES = defaulted(
            "enforce_capabilities",
            Names.BOOLEAN,
            "false",
            "Whether a virtual cluster has only the capabilities granted to it. Otherwise, from 24.1, a"
                    + " shared service has them all.");
    public static final SchemaKey<Boolean> ONE_VIRTUAL_CLUSTER = defaulted(
            "one_virtual_cluster",
            Names.BOOLEAN,
            "false",
            "Whether a second virtual cluster beside system is refused, as the modelled system's"
                    + " documentation has it. A reader does not count.");
    public static final SchemaKey<Boolean> SECURE = defaulted(
            "secure",
            Names.BOOLEAN,
            "true",
            "Whether connections use TLS and SCRAM-SHA-256, which take six round trips"
                    + " instead of two (--insecure).");
    public static final SchemaKey<Integer> CORES = defaulted(
            "cores", Quantities.count("core-count", 1, 256), "4", "Processor cores per machine.");
    public static final SchemaKey<Double> BACKGROUND_CPU = required(
            "cpu",
            new Drawable<>(Quantities.PARTIAL_SHARE),
            "Share of each core that the load takes. Simulated work waits behind it, and a node is overloaded when that work needs more than the rest.");
    public static final SectionShape BACKGROUND_LOAD = SectionShape.of(
            "background",
            "Load on every running node that is not simulated statement by statement.",
            BACKGROUND_CPU);
    public static final SchemaKey<Fields> BACKGROUND = optional(
            "background",
            BACKGROUND_LOAD,
            "Load on every running node that costs the simulation no events.");
    public static final SchemaKey<Integer> REPLICATION = defaulted(
            "replication",
            Quantities.count("replication-factor", 1, 7),
            "3",
            "Voters of each table range (num_replicas of the default zone); odd. System ranges "
                    + "have 5 when the nodes suffice.");
    public static final SchemaKey<List<MapShape.Named<RangeRef, Fields>>> REPLICAS = optional(
            "replicas",
            new MapShape<>(TargetText.PINNED, PINNED, 0),
            "Placement of single tables or ranges, which overrides the even spread:"
                    + " main.kv: [n1, n2, n4].");
    public static final SchemaKey<List<MapShape.Named<String, Fields>>> ZONE_CONFIGS = optional(
            "zone_configs",
            new MapShape<>(ZoneKeys.TARGET, ZoneKeys.ZONE, 0),
            "Replication zones: a virtual cluster's default zone, or that of a load's table.");
    public static final SchemaKey<StorageSpec.Engine> STORAGE = defaulted(
            "storage",
            ScalarType.oneOf(
                    "storage-engine", "storage engine", Names.wordsOf(StorageSpec.Engine.values())),
            "chronicle",
            "Storage engine of each node: chronicle (Chronicle Map; the run stops at"
                    + " about 2 GB per node) or heap.");

    public static final SchemaKey<Long> CACHE = defaulted(
            "cache",
            Sizes.SIZE,
            "128MiB",
            "Block cache per node (--cache); other blocks are read from the disk."
                    + " Default: that of the modelled system up to 25.3.");

    /** One cluster. */
    public static final SectionShape CLUSTER = SectionShape.of(
            "cluster",
            "A physical cluster: nodes that share one keyspace, and the virtual clusters"
                    + " on them. Several clusters share only the network.",
            NODES,
            SPARE_NODES,
            REGIONS,
            ZONES,
            LOCALITIES,
            VERSION,
            VIRTUALIZED,
            VIRTUAL_CLUSTERS,
            ENFORCE_CAPABILITIES,
            ONE_VIRTUAL_CLUSTER,
            SETTINGS,
            SECURE,
            CORES,
            BACKGROUND,
            REPLICATION,
            REPLICAS,
            ZONE_CONFIGS,
            STORAGE,
            CACHE);

    private ClusterKeys() {}
}
