package io.biplane.settings.zone;

import java.util.List;

/**
 * Constraints that one node must satisfy together.
 *
 * @param replicas how many replicas must be on such nodes, or {@link #ALL}
 */
public record Conjunction(List<Constraint> constraints, int replicas) {
    /** Stands for every replica, and for the lease in a lease preference. */
    public static final int ALL = 0;

    public Conjunction {
        constraints = List.copyOf(constraints);
    }
}
