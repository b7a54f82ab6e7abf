package io.biplane.scenario.language.bind;

import org.jspecify.annotations.NullMarked;

/** The tables and ranges that a run has, or may get, beyond those it is configured with. */
@NullMarked
@FunctionalInterface
public interface RangeCounts {
    /** Only the configured ones. */
    RangeCounts NONE = (virtualCluster, table) -> 0;

    /** The highest range number of the table; 0 if there is no such table. */
    int of(String virtualCluster, String table);
}
