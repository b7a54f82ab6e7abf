package io.biplane.scenario.language.bind;

import io.biplane.base.random.Latency;
import io.biplane.scenario.language.grammar.EnvironmentKeys;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.model.NetworkSpec;
import io.biplane.scenario.model.NetworkSpec.RegionPair;
import io.biplane.scenario.source.SourcePosition;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;

/** Binds the section {@code network}. */
@NullMarked
record NetworkBinder(Known known) {
    NetworkSpec bind(Fields fields) {
        if (!fields.isBroken(EnvironmentKeys.RTO_MIN)
                && fields.value(EnvironmentKeys.RTO_MIN) <= 0) {
            known.context()
                    .mistake(
                            fields.position(EnvironmentKeys.RTO_MIN),
                            "rto_min cannot be 0s: it must be above 0s");
        }
        return new NetworkSpec(
                fields.value(EnvironmentKeys.WITHIN_ZONE),
                fields.value(EnvironmentKeys.BETWEEN_ZONES),
                fields.value(EnvironmentKeys.BETWEEN_REGIONS),
                regionPairs(fields),
                fields.optional(EnvironmentKeys.BETWEEN_CLUSTERS),
                fields.value(EnvironmentKeys.CLIENTS),
                fields.value(EnvironmentKeys.LOSS),
                fields.value(EnvironmentKeys.RTO_MIN));
    }

    private List<RegionPair> regionPairs(Fields fields) {
        List<RegionPair> pairs = new ArrayList<>();
        for (MapShape.Named<String, List<MapShape.Named<String, Latency.Uniform>>> from :
                fields.optional(EnvironmentKeys.REGION_PAIRS).orElse(List.of())) {
            known.checkRegion(from.key(), from.position());
            for (MapShape.Named<String, Latency.Uniform> to : from.value()) {
                RegionPair pair = new RegionPair(from.key(), to.key(), to.value());
                check(pair, pairs, to.position());
                pairs.add(pair);
            }
        }
        return List.copyOf(pairs);
    }

    /** @param position of the pair's second region */
    private void check(RegionPair pair, List<RegionPair> earlier, SourcePosition position) {
        if (pair.one().equals(pair.other())) {
            known.context()
                    .mistake(
                            position,
                            "region '" + pair.one() + "' is paired with itself",
                            "set within_zone and between_zones for the links inside a region");
            return;
        }
        known.checkRegion(pair.other(), position);
        if (earlier.stream()
                .anyMatch(given ->
                        given.one().equals(pair.other()) && given.other().equals(pair.one()))) {
            known.context()
                    .mistake(
                            position,
                            "the latency between '" + pair.one() + "' and '" + pair.other()
                                    + "' is given twice",
                            "remove one; a latency applies in both directions");
        }
    }
}
