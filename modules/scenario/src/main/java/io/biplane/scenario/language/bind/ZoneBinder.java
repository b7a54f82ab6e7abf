package io.biplane.scenario.language.bind;

import io.biplane.scenario.language.grammar.ClusterKeys;
import io.biplane.scenario.language.grammar.TimingKeys;
import io.biplane.scenario.language.grammar.ZoneKeys;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.NodeSpec;
import io.biplane.scenario.model.ZoneSpec;
import io.biplane.settings.zone.Constraint;
import io.biplane.settings.zone.SpanConfig;
import io.biplane.settings.zone.ZoneConfig;
import io.biplane.settings.zone.ZoneField;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Binds a cluster's {@code zone_configs}, and reports what {@code CONFIGURE ZONE} would refuse.
 * Whether the tables exist is known once the loads are: {@link Known#checkZone}.
 */
@NullMarked
final class ZoneBinder {
    private final ReadContext context;
    private final Fields cluster;

    /** @param cluster without problems of shape */
    ZoneBinder(ReadContext context, Fields cluster) {
        this.context = context;
        this.cluster = cluster;
    }

    /** The default zones first, since the others are validated against them. */
    List<ZoneSpec> bind(List<NodeSpec> nodes) {
        List<ZoneSpec> zones = cluster.optional(ClusterKeys.ZONE_CONFIGS).orElse(List.of()).stream()
                .map(ZoneBinder::zone)
                .sorted(Comparator.comparing(zone -> zone.table().isPresent()))
                .toList();
        zones.forEach(zone -> check(zone, zones, nodes));
        return zones;
    }

    private static ZoneSpec zone(MapShape.Named<String, Fields> entry) {
        Fields fields = entry.value();
        TreeMap<ZoneField, String> values = new TreeMap<>();
        fields.optional(ZoneKeys.NUM_REPLICAS)
                .ifPresent(count -> values.put(ZoneField.NUM_REPLICAS, count.toString()));
        fields.optional(ZoneKeys.NUM_VOTERS)
                .ifPresent(count -> values.put(ZoneField.NUM_VOTERS, count.toString()));
        fields.optional(ZoneKeys.VOTER_CONSTRAINTS)
                .ifPresent(text -> values.put(ZoneField.VOTER_CONSTRAINTS, text));
        fields.optional(ZoneKeys.GLOBAL_READS)
                .ifPresent(isOn -> values.put(ZoneField.GLOBAL_READS, isOn.toString()));
        fields.optional(ZoneKeys.GC_TTL_SECONDS)
                .ifPresent(ttl -> values.put(ZoneField.GC_TTL_SECONDS, ttl.toString()));
        fields.optional(ZoneKeys.RANGE_MAX_BYTES)
                .ifPresent(bytes -> values.put(ZoneField.RANGE_MAX_BYTES, bytes.toString()));
        fields.optional(ZoneKeys.CONSTRAINTS)
                .ifPresent(text -> values.put(ZoneField.CONSTRAINTS, text));
        fields.optional(ZoneKeys.LEASE_PREFERENCES)
                .ifPresent(text -> values.put(ZoneField.LEASE_PREFERENCES, text));
        List<String> names = List.of(entry.key().split("\\.", -1));
        return new ZoneSpec(
                names.get(0),
                names.stream().skip(1).findFirst(),
                new ZoneConfig(values),
                entry.position());
    }

    /** Reports the zones whose ranges would be smaller than the timings allow. */
    static void checkSizes(ReadContext context, List<ClusterSpec> clusters, Fields timings) {
        if (!timings.isSure(TimingKeys.MIN_RANGE_MAX_BYTES)) {
            return;
        }
        for (ClusterSpec cluster : clusters) {
            for (ZoneSpec zone : cluster.storage().zones()) {
                zone.config()
                        .sizeProblem(timings.value(TimingKeys.MIN_RANGE_MAX_BYTES))
                        .ifPresent(problem -> context.mistake(
                                zone.position(),
                                problem,
                                "lower the minimum, as in timings: { min_range_max_bytes: 4KiB }"));
            }
        }
    }

    private void check(ZoneSpec zone, List<ZoneSpec> all, List<NodeSpec> nodes) {
        SpanConfig defaults = SpanConfig.of(cluster.value(ClusterKeys.REPLICATION), Long.MAX_VALUE);
        ZoneConfig parent = all.stream()
                .filter(other -> other.table().isEmpty()
                        && other.virtualCluster().equals(zone.virtualCluster()))
                .map(ZoneSpec::config)
                .findFirst()
                .orElse(ZoneConfig.EMPTY);
        defaults.with(parent)
                .with(zone.config())
                .problem()
                .or(() -> zone.table().flatMap(table -> zone.config().tandemProblem()))
                .ifPresent(problem -> context.mistake(zone.position(), problem));
        List<String> tiers = nodes.stream()
                .filter(node -> !node.isSpare())
                .flatMap(node -> Stream.of("region=" + node.region(), "zone=" + node.zone()))
                .distinct()
                .sorted()
                .toList();
        for (Constraint constraint : defaults.with(zone.config()).allConstraints()) {
            if (constraint.isRequired()
                    && !tiers.contains(constraint.key() + "=" + constraint.value())) {
                context.mistake(
                        zone.position(),
                        "constraint '" + constraint + "' matches no node",
                        "the nodes have " + String.join(", ", tiers));
            }
        }
    }
}
