package io.biplane.scenario.model;

import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.RangeRef;

import java.util.List;

/**
 * How a cluster keeps its data.
 *
 * @param replicationFactor voters of a table range
 * @param engine of each node
 * @param cacheBytes of its data a node's process has in memory at most
 * @param pins where the replicas of some ranges are at the beginning, in file order; all others are
 *     spread
 * @param zones configured before scenario zero, the default zones first
 */
public record StorageSpec(
        int replicationFactor,
        Engine engine,
        long cacheBytes,
        List<Pin> pins,
        List<ZoneSpec> zones) {
    public StorageSpec {
        pins = List.copyOf(pins);
        zones = List.copyOf(zones);
    }

    /** Where a node keeps its versions. */
    public enum Engine {
        /** Chronicle Map under an ordered index. */
        CHRONICLE,
        /** Ordered map on the Java heap; for short scenarios. */
        HEAP
    }

    /**
     * Replicas that stand on named nodes.
     *
     * @param range as named within the cluster
     * @param isWholeTable whether all ranges of its table are meant
     * @param nodes names of the nodes, the leaseholder's first
     * @param position of the range's name
     */
    public record Pin(
            RangeRef range, boolean isWholeTable, List<String> nodes, SourcePosition position) {
        public Pin {
            nodes = List.copyOf(nodes);
        }
    }
}
