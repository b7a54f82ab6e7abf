package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.SchemaKey.defaulted;
import static io.biplane.scenario.language.schema.SchemaKey.optional;

import io.biplane.base.random.Latency;
import io.biplane.scenario.language.schema.Drawable;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.language.types.Sizes;

import java.util.List;

/** Keys of {@code network}, {@code clocks} and {@code disk}. */
public final class EnvironmentKeys {
    public static final SchemaKey<Latency.Uniform> WITHIN_ZONE = defaulted(
            "within_zone",
            Quantities.LATENCY,
            "0.25ms ± 0.05ms",
            "One-way latency between machines of one zone.");
    public static final SchemaKey<Latency.Uniform> BETWEEN_ZONES = defaulted(
            "between_zones",
            Quantities.LATENCY,
            "0.5ms ± 0.1ms",
            "One-way latency between zones of one region.");
    public static final SchemaKey<Latency.Uniform> BETWEEN_REGIONS = defaulted(
            "between_regions",
            Quantities.LATENCY,
            "30ms ± 3ms",
            "One-way latency between regions that region_pairs does not list.");
    public static final SchemaKey<
                    List<MapShape.Named<String, List<MapShape.Named<String, Latency.Uniform>>>>>
            REGION_PAIRS = optional(
                    "region_pairs",
                    new MapShape<>(
                            Names.NAME_TYPE,
                            new MapShape<>(Names.NAME_TYPE, Quantities.LATENCY, 1),
                            0),
                    "One-way latency between two given regions, the same in both directions, such as "
                            + "us-east: { eu-west: 40ms ± 2ms }.");
    public static final SchemaKey<Latency.Uniform> BETWEEN_CLUSTERS = optional(
            "between_clusters",
            Quantities.LATENCY,
            "One-way latency between machines of different clusters, wherever they are."
                    + " Default: by their localities.");
    public static final SchemaKey<Latency.Uniform> CLIENTS = defaulted(
            "clients",
            Quantities.LATENCY,
            "0.5ms ± 0.1ms",
            "One-way latency between clients and nodes; for a load with a region, only the nodes of that region.");
    public static final SchemaKey<Double> LOSS = defaulted(
            "loss",
            Quantities.SHARE,
            "0%",
            "Share of packets lost between nodes. Connections retransmit them, so loss"
                    + " shows as latency.");

    public static final SchemaKey<Long> RTO_MIN = defaulted(
            "rto_min",
            Quantities.DURATION,
            "200ms",
            "Minimum TCP retransmission timeout; it doubles with each retry. Default:"
                    + " that of Linux, where ip route sets it.");

    /** Links. */
    public static final SectionShape NETWORK = SectionShape.of(
            "network",
            "Latencies of all links, sampled uniformly from middle ± spread for each"
                    + " packet. The defaults are our choice, and typical of public clouds.",
            WITHIN_ZONE,
            BETWEEN_ZONES,
            BETWEEN_REGIONS,
            REGION_PAIRS,
            BETWEEN_CLUSTERS,
            CLIENTS,
            LOSS,
            RTO_MIN);

    public static final SchemaKey<Long> OFFSET = defaulted(
            "offset",
            new Drawable<>(Quantities.DURATION),
            "0s",
            "Each machine's clock starts with a random offset of up to this much in either direction.");
    public static final SchemaKey<Double> DRIFT = defaulted(
            "drift",
            new Drawable<>(Quantities.PPM),
            "0ppm",
            "Each machine's clock drifts at a random rate of up to this much in either direction.");
    public static final SchemaKey<Long> MAX_OFFSET = defaulted(
            "max_offset",
            Quantities.DURATION,
            "500ms",
            "Largest offset between any two clocks for which the cluster guarantees"
                    + " correctness (--max-offset). A timestamp further ahead is refused. A node"
                    + " shuts itself down if its clock differs by more than 80 % of this from at"
                    + " least half of its peers. In a cluster of three, one bad clock can shut down"
                    + " the good nodes too.");
    public static final SchemaKey<Boolean> MAX_OFFSET_CHECK = defaulted(
            "max_offset_check",
            Names.BOOLEAN,
            "true",
            "Whether a node shuts itself down when its clock offset is too large (false:"
                    + " --disable-max-offset-check).");

    /** Clocks. */
    public static final SectionShape CLOCKS = SectionShape.of(
            "clocks",
            "Offsets and drifts of the machines' clocks.",
            OFFSET,
            DRIFT,
            MAX_OFFSET,
            MAX_OFFSET_CHECK);

    public static final SchemaKey<Latency.Uniform> SYNC = defaulted(
            "sync",
            Quantities.LATENCY,
            "0.5ms ± 0.1ms",
            "Time until a write is durable, in addition to transferring its bytes."
                    + " Default: our choice, a fast network disk.");

    public static final SchemaKey<Latency.Uniform> READ = defaulted(
            "read",
            Quantities.LATENCY,
            "0.5ms ± 0.1ms",
            "Time to the first byte of a read. Default: our choice, like that of a sync.");
    public static final SchemaKey<Long> BANDWIDTH = defaulted(
            "bandwidth",
            Sizes.BANDWIDTH,
            "125MiB/s",
            "Disk bandwidth for reads and writes together. A sync takes longer the more"
                    + " was written since the previous one. Default: that of an Amazon EBS gp3"
                    + " volume.");
    public static final SchemaKey<Integer> IOPS = defaulted(
            "iops",
            Quantities.count("iops", 1, 10_000_000),
            "3000",
            "Reads and syncs that a disk starts per second; further ones wait. One of"
                    + " more than 256KiB counts as several. Default: that of an Amazon EBS gp3"
                    + " volume.");

    /** Disks. */
    public static final SectionShape DISK =
            SectionShape.of("disk", "The machines' disks.", SYNC, READ, BANDWIDTH, IOPS);

    public static final SchemaKey<Long> CHECK_INTERVAL = defaulted(
            "check_interval",
            Quantities.DURATION,
            "2s",
            "Interval of the health checks (HAProxy's inter). Three failed checks mark a"
                    + " node down, and two successful ones mark it up.");
    public static final SchemaKey<Boolean> REDISPATCH = defaulted(
            "redispatch",
            Names.BOOLEAN,
            "true",
            "Whether a client that lost its session on a node, or was refused there, is"
                    + " sent to another node. If false, it may be sent back until the health checks"
                    + " mark the node down, as with a layer 4 balancer.");

    /** Load balancers. */
    public static final SectionShape BALANCER = SectionShape.of(
            "balancer",
            "The load balancer in front of each cluster. It assigns new connections to"
                    + " ready nodes round-robin.",
            CHECK_INTERVAL,
            REDISPATCH);

    private EnvironmentKeys() {}
}
