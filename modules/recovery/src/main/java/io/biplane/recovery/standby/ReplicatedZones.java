package io.biplane.recovery.standby;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.zone.ZoneConfig;
import io.biplane.sql.ddl.CatalogStore;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.Promise;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sqlserver.control.ControlContext;
import io.biplane.sqlserver.control.Transactions;
import io.biplane.sqlserver.control.ZoneReconciler;
import io.biplane.sqlserver.zone.ZoneTable;
import io.biplane.sqlserver.zone.ZoneTree;

import java.util.ArrayList;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Applies the replicated zones to the standby's ranges. The zones arrive as rows, but the virtual
 * cluster has no SQL server to turn them into span configs before a failover. Source: CockroachDB's
 * span config stream.
 */
final class ReplicatedZones {
    private static final Setting<Boolean> IS_ENABLED = Setting.bool(
            "physical_replication.consumer.span_configs.enabled", SettingScope.SYSTEM_ONLY);

    private final ControlContext context;
    private final TenantId destination;

    /** The span configs that this attempt has last written. */
    private SortedMap<Key, ZoneConfig> applied = new TreeMap<>();

    private boolean isRunning;

    ReplicatedZones(ControlContext context, TenantId destination) {
        this.context = context;
        this.destination = destination;
    }

    /** A failure is left to the next replicated time. */
    void onReplicated(Timestamp time) {
        if (isRunning || !IS_ENABLED.in(context.server().settings())) {
            return;
        }
        isRunning = true;
        KvTransaction past = context.kv().begin(TxnOptions.asOf(time));
        Transactions.scan(past, ZoneTable.span(destination), new ArrayList<>())
                .flatMap(rows -> rows.isEmpty()
                        ? Promise.ready(true)
                        : new CatalogStore(TenantKeys.prefix(destination))
                                .load(past)
                                .flatMap(catalog -> apply(new ZoneTree(
                                        catalog, new ZoneTable(destination).read(rows)))))
                .onComplete(outcome -> isRunning = false);
    }

    private Promise<Boolean> apply(ZoneTree zones) {
        SortedMap<Key, ZoneConfig> wanted = zones.records(destination);
        if (wanted.equals(applied)) {
            return Promise.ready(true);
        }
        return Transactions.run(
                        context.kv(),
                        transaction -> ZoneReconciler.reconcile(
                                transaction, destination, () -> Promise.ready(zones)))
                .map(written -> {
                    applied = wanted;
                    return true;
                });
    }
}
