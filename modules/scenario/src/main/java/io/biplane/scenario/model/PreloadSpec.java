package io.biplane.scenario.model;

import io.biplane.base.codec.DeclaredLength;
import io.biplane.scenario.source.SourcePosition;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * The data that a virtual cluster has at the start, with declared lengths.
 *
 * @param tables of the set-up that get padding; if none, one table of large rows is created
 * @param ranges of all data, 1 to {@link #RANGES_MAX}
 * @param fullBackup the collection that has a full backup of the virtual cluster at the start
 */
@NullMarked
public record PreloadSpec(
        long bytes, List<TableSize> tables, int ranges, Optional<String> fullBackup) {
    /** @param name as written, perhaps with its database and schema */
    public record TableSize(String name, long bytes, SourcePosition position) {}

    /** Each range costs the simulation events in every second. */
    public static final int RANGES_MAX = 64;

    /** Source: the default of CockroachDB's {@code range_max_bytes}. */
    private static final long RANGE_BYTES_MAX = 512L << 20;

    /** Our choice: a transfer of a range then has several parts to overlap. */
    private static final int ROWS_PER_RANGE_MIN = 8;

    /** Our choice: enough for every node to have an even share of the work. */
    private static final int RANGES_PER_NODE = 8;

    /**
     * Ranges are half full, as after a split, until there are eight per node or {@code rangesMin}.
     */
    public static PreloadSpec of(
            long bytes,
            List<TableSize> tables,
            int rangesMin,
            int nodes,
            Optional<String> fullBackup) {
        long wanted =
                Math.min(Math.ceilDiv(2 * bytes, RANGE_BYTES_MAX), (long) RANGES_PER_NODE * nodes);
        return new PreloadSpec(
                bytes, tables, Math.clamp(Math.max(rangesMin, wanted), 1, RANGES_MAX), fullBackup);
    }

    /** The same number in each range. */
    public int rowCount() {
        return ranges
                * (int) Math.max(
                        ROWS_PER_RANGE_MIN,
                        Math.ceilDiv(bytes, (long) ranges * DeclaredLength.BYTES_MAX));
    }

    public int rowBytes() {
        return (int) (bytes / rowCount());
    }

    /** Whether a real cluster with the default zone would have split the ranges. */
    public boolean hasOversizedRanges() {
        return bytes / ranges > RANGE_BYTES_MAX;
    }
}
