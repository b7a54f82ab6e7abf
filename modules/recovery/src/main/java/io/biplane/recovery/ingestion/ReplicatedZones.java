package io.biplane.recovery.ingestion;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.zone.ZoneConfig;
import io.biplane.sql.ddl.CatalogStore;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.system.Transactions;
import io.biplane.sqlserver.tenant.ZoneReconciler;
import io.biplane.sqlserver.zone.ZoneTable;
import io.biplane.sqlserver.zone.ZoneTree;

import java.util.ArrayList;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Applies the replicated zones to the standby's ranges. The zones arrive as rows, but the virtual
 * cluster has no SQL server to turn them into span configs before a failover. Source: CockroachDB's
 * span config stream.
 */
public final class ReplicatedZones {
    private static final Setting<Boolean> IS_ENABLED = Setting.bool(
            "physical_replication.consumer.span_configs.enabled", SettingScope.SYSTEM_ONLY);

    private final ControlContext context;
    private final TenantId destination;

    /** The span configs that this attempt has last written or found. */
    private Optional<SortedMap<Key, ZoneConfig>> applied = Optional.empty();

    private boolean isRunning;

    public ReplicatedZones(ControlContext context, TenantId destination) {
        this.context = context;
        this.destination = destination;
    }

    /** Applies the zones in the background. A failure is left to the next replicated time. */
    public void onReplicated(Timestamp time) {
        if (!isRunning) {
            isRunning = true;
            applyAsOf(time).onComplete(outcome -> isRunning = false);
        }
    }

    /**
     * Applies the zones of a time. A failover to the past needs it too: a virtual cluster that has
     * no zones never removes the span configs of later ones.
     */
    public Promise<Unit> applyAsOf(Timestamp time) {
        if (!IS_ENABLED.in(context.server().settings())) {
            return Promise.done();
        }
        return configs(context.kv().begin(TxnOptions.asOf(time))).flatMap(this::apply);
    }

    private Promise<SortedMap<Key, ZoneConfig>> configs(KvTransaction past) {
        return Transactions.scan(past, ZoneTable.span(destination), new ArrayList<>())
                .map(new ZoneTable(destination)::read)
                .flatMap(zones -> zones.isEmpty()
                        ? Promise.ready(new TreeMap<>())
                        : new CatalogStore(TenantKeys.prefix(destination))
                                .load(past)
                                .map(catalog -> new ZoneTree(catalog, zones).records(destination)));
    }

    private Promise<Unit> apply(SortedMap<Key, ZoneConfig> wanted) {
        if (applied.equals(Optional.of(wanted))) {
            return Promise.done();
        }
        return Transactions.run(
                        context.kv(),
                        transaction -> ZoneReconciler.reconcile(
                                transaction, destination, () -> Promise.ready(wanted)))
                .then(written -> applied = Optional.of(wanted))
                .unit();
    }
}
