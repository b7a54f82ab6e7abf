package io.biplane.kvserver.bootstrap;

import io.biplane.base.key.Key;
import io.biplane.kv.api.RangeDescriptor;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * How many voters the ranges are to have. Every process is started with them, and no statement
 * changes them. Source: CockroachDB's span configurations, {@code num_replicas}.
 */
public final class SpanConfigs {
    /** Asks for as many voters as a range has. */
    public static final SpanConfigs NONE = of(BootstrapPlan.NONE);

    private final NavigableMap<Key, Integer> votersByStart = new TreeMap<>();

    private SpanConfigs() {}

    /** What a cluster was laid out for, whether or not it began with nodes enough. */
    public static SpanConfigs of(BootstrapPlan plan) {
        SpanConfigs configs = new SpanConfigs();
        for (RangeSeed seed : plan.seeds()) {
            configs.votersByStart.put(seed.descriptor().span().start(), seed.wantedVoters());
        }
        return configs;
    }

    /**
     * The voters that a range needs: those that are wanted, or with fewer nodes the largest odd
     * number that they allow. Source: CockroachDB {@code GetNeededVoters}.
     *
     * @param nodes how many could have one
     */
    public int neededVoters(RangeDescriptor range, int nodes) {
        Map.Entry<Key, Integer> config = votersByStart.floorEntry(range.span().start());
        if (config == null) {
            return range.replicas().size();
        }
        return Math.min(config.getValue(), mostVoters(nodes));
    }

    /** The largest odd number of voters that so many nodes allow; negative for none. */
    public static int mostVoters(int nodes) {
        return nodes % 2 == 1 ? nodes : nodes - 1;
    }
}
