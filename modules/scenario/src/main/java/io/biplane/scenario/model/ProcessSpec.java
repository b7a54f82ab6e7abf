package io.biplane.scenario.model;

import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.random.Latency;

import java.util.Set;

/**
 * How processes come and how clients find them.
 *
 * @param start from a node's restart until it begins to serve, drawn anew each time
 * @param balancer one in front of each cluster
 * @param buggify points of their code at which something legal but rare may happen
 */
public record ProcessSpec(Latency.Uniform start, Balancer balancer, Set<BuggifyPoint> buggify) {
    /** As the key {@code start} says. */
    public static final Latency.Uniform START_DEFAULT =
            new Latency.Uniform(2_000_000_000L, 4_000_000_000L);

    /**
     * A load balancer.
     *
     * @param checkNanos it asks each node so often whether it is ready
     * @param redispatches whether who comes back from a node is sent to another
     */
    public record Balancer(long checkNanos, boolean redispatches) {}
}
