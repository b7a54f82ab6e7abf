package io.biplane.sqlserver.system;

import io.biplane.base.async.Promise;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.record.InstanceRecord;
import io.biplane.sqlserver.record.SystemTables;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Reads which SQL servers of a virtual cluster are alive. */
@NullMarked
public final class LiveInstances {
    private LiveInstances() {}

    /** Why a finalization cannot go on: a node of the virtual cluster that does not answer. */
    public static Promise<Optional<String>> obstacle(ControlContext context, ClusterVersion to) {
        if (context.server().tenant().isSystem()) {
            return context.coordinator().ask(new CoordinatorPort.ValidateStorageVersion(to));
        }
        return Transactions.run(context.kv(), transaction -> binaries(context, transaction))
                .flatMap(binaries -> context.coordinator()
                        .ask(new CoordinatorPort.ReachServers(List.copyOf(binaries.keySet()))));
    }

    /** Binaries of the virtual cluster's SQL servers whose sessions have not expired, by node. */
    public static Promise<TreeMap<NodeId, ClusterVersion>> binaries(
            ControlContext context, KvTransaction transaction) {
        return rows(context, transaction).map(instances -> {
            TreeMap<NodeId, ClusterVersion> binaries = new TreeMap<>();
            instances.forEach((node, row) -> binaries.put(node, row.binary()));
            return binaries;
        });
    }

    /** Rows of the virtual cluster's SQL servers whose sessions have not expired, by node. */
    public static Promise<TreeMap<NodeId, InstanceRecord>> rows(
            ControlContext context, KvTransaction transaction) {
        TenantId tenant = context.server().tenant();
        long nowNanos = context.server().clock().peek().wallNanos();
        return Transactions.scan(transaction, SystemTables.sqlInstances(tenant)).map(rows -> {
            TreeMap<NodeId, InstanceRecord> live = new TreeMap<>();
            for (ScanPage.Pair row : rows) {
                InstanceRecord instance = InstanceRecord.decode(row.value());
                if (instance.expiresAtNanos() > nowNanos) {
                    live.put(SystemTables.instanceOf(tenant, row.key()), instance);
                }
            }
            return live;
        });
    }
}
