package io.biplane.kvserver.spanconfig;

import io.biplane.base.key.Span;
import io.biplane.kv.api.RangeDescriptor;

import java.util.List;

/**
 * What every process of a cluster is started with, and no statement changes.
 *
 * @param numReplicas of keys whose zones do not say
 * @param pinned spans whose nodes a scenario has chosen. Repairs and zones move their replicas and
 *     leases; rebalancing neither moves nor counts their replicas
 */
public record PlacementDefaults(int numReplicas, List<Span> pinned) {
    /** Source: docs/reference/operations.md §7. */
    public static final PlacementDefaults STANDARD = new PlacementDefaults(3, List.of());

    public PlacementDefaults {
        pinned = List.copyOf(pinned);
    }

    /** Whether the range is one that was pinned, or was split off from one. */
    public boolean isPinned(RangeDescriptor range) {
        return pinned.stream().anyMatch(span -> span.contains(range.span()));
    }
}
