package io.biplane.sqlserver.tenant;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.kv.keys.SpanConfigKeys;
import io.biplane.settings.zone.ZoneConfig;
import io.biplane.sql.admin.ZonePort;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.system.Transactions;
import io.biplane.sqlserver.system.ZoneStore;
import io.biplane.sqlserver.transaction.DescriptorVersions;
import io.biplane.sqlserver.zone.ZoneTree;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Keeps a virtual cluster's span config records equal to what its zones and tables say. Source:
 * CockroachDB's span config reconciliation job.
 *
 * <p>Every SQL server compares zones and records when its poll shows a change, and at its start. A
 * virtual cluster that never had a zone causes no traffic while ranges are coalesced.
 *
 * <p>The records are read before the zones, and written only if they are unchanged. So a slow
 * server cannot undo the write of a faster one. It can still write a state that was reverted
 * meanwhile and then die, which the periodic comparison repairs.
 */
@NullMarked
public final class ZoneReconciler {
    /** Polls between two comparisons without a change. Our choice. */
    private static final int POLLS_MAX = 30;

    private final ControlContext context;

    /** What the poll showed before the last comparison that succeeded. */
    private Optional<Inputs> reconciled = Optional.empty();

    private int pollsSince;
    private boolean isRunning;

    private record Inputs(
            SortedMap<ZonePort.ZoneId, ZoneConfig> zones,
            DescriptorVersions descriptors,
            boolean isCoalesced) {}

    /** @param context of the SQL server itself */
    public ZoneReconciler(ControlContext context) {
        this.context = context;
    }

    /**
     * The server has read its rows.
     *
     * @param isCoalesced whether tables and indexes with equal zones share a range
     */
    public void onPoll(
            SortedMap<ZonePort.ZoneId, ZoneConfig> zones,
            DescriptorVersions descriptors,
            boolean isCoalesced) {
        if ((zones.isEmpty() && isCoalesced) || isRunning) {
            return;
        }
        Optional<Inputs> inputs = Optional.of(new Inputs(zones, descriptors, isCoalesced));
        if (inputs.equals(reconciled) && ++pollsSince < POLLS_MAX) {
            return;
        }
        isRunning = true;
        pollsSince = 0;
        Transactions.run(context.kv(), transaction -> reconcile(transaction, isCoalesced))
                .onComplete(outcome -> {
                    isRunning = false;
                    reconciled = outcome instanceof Promise.Success<?> ? inputs : Optional.empty();
                    if (outcome instanceof Promise.Success<Boolean> wrote && wrote.value()) {
                        // Idle nodes poll the records less often until they are notified.
                        context.coordinator()
                                .ask(CoordinatorPort.RefreshOwn.INSTANCE)
                                .detach();
                    }
                });
    }

    private Promise<Boolean> reconcile(KvTransaction transaction, boolean isCoalesced) {
        TenantId tenant = context.server().tenant();
        return reconcile(
                transaction,
                tenant,
                () -> new ZoneStore(context)
                        .tree()
                        .map(tree ->
                                isCoalesced ? tree.records(tenant) : tree.recordPerIndex(tenant)));
    }

    /**
     * Reads a virtual cluster's records, and buffers the writes that turn them into the wanted
     * ones.
     *
     * @param wanted is called after the read; by the first key that each record applies to
     * @return whether any record has changed
     */
    public static Promise<Boolean> reconcile(
            KvTransaction transaction,
            TenantId tenant,
            Supplier<Promise<SortedMap<Key, ZoneConfig>>> wanted) {
        return Transactions.scan(transaction, SpanConfigKeys.records(ZoneTree.span(tenant)))
                .flatMap(
                        stored -> wanted.get().map(records -> write(transaction, stored, records)));
    }

    private static boolean write(
            KvTransaction transaction,
            List<ScanPage.Pair> stored,
            SortedMap<Key, ZoneConfig> wanted) {
        TreeMap<Key, ZoneConfig> missing = new TreeMap<>(wanted);
        boolean deletes = false;
        for (ScanPage.Pair record : stored) {
            Key start = SpanConfigKeys.start(record.key());
            missing.remove(start, ZoneConfig.read(record.value()));
            if (!wanted.containsKey(start)) {
                transaction.delete(record.key());
                deletes = true;
            }
        }
        missing.forEach(
                (start, config) -> transaction.put(SpanConfigKeys.record(start), config.bytes()));
        return deletes || !missing.isEmpty();
    }
}
