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
            "One-way latency between machines of different clusters, wherever they stand; by their "
                    + "places when left out.");
    public static final SchemaKey<Latency.Uniform> CLIENTS = defaulted(
            "clients",
            Quantities.LATENCY,
            "0.5ms ± 0.1ms",
            "One-way latency between clients and nodes; for a load with a region, only the nodes of that region.");
    public static final SchemaKey<Double> LOSS = defaulted(
            "loss",
            Quantities.SHARE,
            "0%",
            "Share of packets lost between nodes; a connection sends them again, so that loss "
                    + "shows as latency.");

    public static final SchemaKey<Long> RTO_MIN = defaulted(
            "rto_min",
            Quantities.DURATION,
            "200ms",
            "Least time after which TCP sends again what was not acknowledged; it doubles with "
                    + "each try. Default: Linux, where ip route sets it.");

    /** Links. */
    public static final SectionShape NETWORK = SectionShape.of(
            "network",
            "Latencies of all links, drawn uniformly from middle ± spread for each packet. "
                    + "Defaults: our choice, of the"
                    + " order public clouds show.",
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
            "Each machine's clock starts at an offset drawn from plus or minus this.");
    public static final SchemaKey<Double> DRIFT = defaulted(
            "drift",
            new Drawable<>(Quantities.PPM),
            "0ppm",
            "Each machine's clock drifts by a rate drawn from plus or minus this.");
    public static final SchemaKey<Long> MAX_OFFSET = defaulted(
            "max_offset",
            Quantities.DURATION,
            "500ms",
            "Greatest offset between any two clocks that the cluster promises correctness for "
                    + "(--max-offset). A timestamp further ahead is refused; a node whose clock is "
                    + "more than 80 % of it away from at least half of its peers ends itself. In "
                    + "a cluster of three one bad clock may take the good ones along.");
    public static final SchemaKey<Boolean> MAX_OFFSET_CHECK = defaulted(
            "max_offset_check",
            Names.BOOLEAN,
            "true",
            "Whether a node whose clock is too far away ends itself (false: "
                    + "--disable-max-offset-check).");

    /** Clocks. */
    public static final SectionShape CLOCKS = SectionShape.of(
            "clocks",
            "How far the machines' clocks are apart.",
            OFFSET,
            DRIFT,
            MAX_OFFSET,
            MAX_OFFSET_CHECK);

    public static final SchemaKey<Latency.Uniform> SYNC = defaulted(
            "sync",
            Quantities.LATENCY,
            "0.5ms ± 0.1ms",
            "Time until a write is durable, beyond moving its bytes. Default: our choice, a network "
                    + "disk of the faster kind.");

    public static final SchemaKey<Latency.Uniform> READ = defaulted(
            "read",
            Quantities.LATENCY,
            "0.5ms ± 0.1ms",
            "Time until the first byte of a read is there. Default: our choice, as of a sync.");
    public static final SchemaKey<Long> BANDWIDTH = defaulted(
            "bandwidth",
            Sizes.BANDWIDTH,
            "125MiB/s",
            "What a disk moves, reads and writes together: a sync takes longer by what was written "
                    + "since the last. Default: an Amazon EBS gp3 volume's.");
    public static final SchemaKey<Integer> IOPS = defaulted(
            "iops",
            Quantities.count("iops", 1, 10_000_000),
            "3000",
            "Reads and syncs a disk begins in a second; more of them wait. One that moves more than "
                    + "256KiB counts as several. Default: an Amazon EBS gp3 volume's.");

    /** Disks. */
    public static final SectionShape DISK =
            SectionShape.of("disk", "The machines' disks.", SYNC, READ, BANDWIDTH, IOPS);

    public static final SchemaKey<Long> CHECK_INTERVAL = defaulted(
            "check_interval",
            Quantities.DURATION,
            "2s",
            "HAProxy's inter: each node is asked so often whether it is ready. Three bad answers "
                    + "take it out, two good ones bring it back.");
    public static final SchemaKey<Boolean> REDISPATCH = defaulted(
            "redispatch",
            Names.BOOLEAN,
            "true",
            "Whether a client that lost its session on a node, or was refused there, is sent to "
                    + "another one. If false it may be sent back until the checks have taken the "
                    + "node out, as by a balancer that sees connections only.");

    /** Load balancers. */
    public static final SectionShape BALANCER = SectionShape.of(
            "balancer",
            "The load balancer in front of each cluster: new connections go to ready nodes in turn.",
            CHECK_INTERVAL,
            REDISPATCH);

    private EnvironmentKeys() {}
}
