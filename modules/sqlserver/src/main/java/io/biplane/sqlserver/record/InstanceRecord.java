package io.biplane.sqlserver.record;

import io.biplane.base.id.ClusterVersion;

import java.util.ArrayList;
import java.util.List;

/**
 * A row of {@code system.sql_instances}: a virtual cluster's SQL server on one node.
 *
 * @param binary version of its program
 * @param expiresAtNanos time of the hybrid clock at which its session ends unless renewed; 40 s
 *     ahead (docs/reference/operations.md §1)
 * @param isDraining nobody is to plan work onto it; a column that there is from v24.3 on
 *     (cockroach#128283)
 * @param usesOldVersions whether its sessions still use tables in versions that have been replaced
 */
public record InstanceRecord(
        ClusterVersion binary, long expiresAtNanos, boolean isDraining, boolean usesOldVersions) {
    /** First version with {@link #isDraining}. */
    public static final ClusterVersion HAS_DRAINING = new ClusterVersion(24, 3);

    private static final int FIRST_FORMAT = 1;
    private static final int FORMAT_WITH_DRAINING = 2;

    public InstanceRecord(ClusterVersion binary, long expiresAtNanos, boolean isDraining) {
        this(binary, expiresAtNanos, isDraining, false);
    }

    /** The row as a virtual cluster at {@code version} keeps it. */
    public byte[] encode(ClusterVersion version) {
        List<String> cells = new ArrayList<>();
        cells.add(binary.toString());
        cells.add(String.valueOf(expiresAtNanos));
        boolean hasDraining = version.isAtLeast(HAS_DRAINING);
        if (hasDraining || usesOldVersions) {
            cells.add(String.valueOf(hasDraining && isDraining));
        }
        if (usesOldVersions) {
            cells.add("true");
        }
        return RowCodec.encode(hasDraining ? FORMAT_WITH_DRAINING : FIRST_FORMAT, cells);
    }

    public static InstanceRecord decode(byte[] value) {
        List<String> cells = RowCodec.decode(value, FORMAT_WITH_DRAINING);
        return new InstanceRecord(
                ClusterVersion.parse(cells.get(0)),
                Long.parseLong(cells.get(1)),
                cells.size() > 2 && Boolean.parseBoolean(cells.get(2)),
                cells.size() > 3);
    }
}
