package io.biplane.sqlserver.record;

import io.biplane.base.id.TenantId;
import io.biplane.kv.server.ServiceMode;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A row of {@code system.tenants}.
 *
 * @param name unique among those not being dropped
 * @param epoch the fencing token with which its SQL servers write. It rises with each STOP SERVICE
 *     and failover, and its ranges then reject the lower ones
 */
public record TenantRecord(
        TenantId id,
        String name,
        DataState dataState,
        ServiceMode serviceMode,
        TenantReplication replication,
        long epoch,
        TenantCapabilities capabilities) {
    /** The system virtual cluster's row, which never changes. */
    public static final TenantRecord SYSTEM =
            new TenantRecord(TenantId.SYSTEM, "system", DataState.READY, ServiceMode.SHARED);

    private static final int FORMAT = 1;

    /** Every row has these cells. Optional ones follow, each as {@code key=value}. */
    private static final int FIXED_CELLS = 3;

    private static final String EPOCH = "epoch";

    /** A virtual cluster with the default capabilities and no part in replication. */
    public TenantRecord(TenantId id, String name, DataState dataState, ServiceMode serviceMode) {
        this(
                id,
                name,
                dataState,
                serviceMode,
                TenantReplication.NONE,
                0,
                TenantCapabilities.DEFAULT);
    }

    public TenantRecord with(TenantReplication next) {
        return new TenantRecord(id, name, dataState, serviceMode, next, epoch, capabilities);
    }

    public TenantRecord with(TenantCapabilities next) {
        return new TenantRecord(id, name, dataState, serviceMode, replication, epoch, next);
    }

    public TenantRecord withServiceMode(ServiceMode mode) {
        return new TenantRecord(id, name, dataState, mode, replication, epoch, capabilities);
    }

    public TenantRecord withName(String newName) {
        return new TenantRecord(
                id, newName, dataState, serviceMode, replication, epoch, capabilities);
    }

    public TenantRecord withDataState(DataState state) {
        return new TenantRecord(id, name, state, serviceMode, replication, epoch, capabilities);
    }

    public TenantRecord withEpoch(long next) {
        return new TenantRecord(id, name, dataState, serviceMode, replication, next, capabilities);
    }

    /** The row's value. */
    public byte[] encode() {
        List<String> cells = new ArrayList<>(List.of(name, dataState.name(), serviceMode.name()));
        SortedMap<String, String> optional = new TreeMap<>();
        replication.write(optional);
        capabilities.write(optional);
        if (epoch > 0) {
            optional.put(EPOCH, String.valueOf(epoch));
        }
        optional.forEach((key, text) -> cells.add(key + "=" + text));
        return RowCodec.encode(FORMAT, cells);
    }

    /** The record of a row. */
    public static TenantRecord decode(TenantId id, byte[] value) {
        List<String> cells = RowCodec.decode(value, FORMAT);
        SortedMap<String, String> optional = new TreeMap<>();
        for (String cell : cells.subList(FIXED_CELLS, cells.size())) {
            String[] keyAndText = cell.split("=", 2);
            optional.put(keyAndText[0], keyAndText[1]);
        }
        return new TenantRecord(
                id,
                cells.get(0),
                DataState.valueOf(cells.get(1)),
                ServiceMode.valueOf(cells.get(2)),
                TenantReplication.read(optional),
                Long.parseLong(optional.getOrDefault(EPOCH, "0")),
                TenantCapabilities.read(optional));
    }
}
