package io.biplane.sqlserver.system;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.settings.zone.ZoneConfig;
import io.biplane.sql.admin.ZonePort.ZoneId;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.zone.ZoneTable;
import io.biplane.sqlserver.zone.ZoneTree;

import org.jspecify.annotations.NullMarked;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads a virtual cluster's zones, and keeps them in step with its tables. */
@NullMarked
public final class ZoneStore {
    private final ControlContext context;
    private final ZoneTable table;

    public ZoneStore(ControlContext context) {
        this.context = context;
        this.table = new ZoneTable(context.server().tenant());
    }

    /** Gives the fields of indexes to the indexes with the new ids. */
    public Promise<Unit> move(KvTransaction transaction, long tableId, Map<Long, Long> newIds) {
        return stored(transaction)
                .then(stored -> {
                    TreeMap<ZoneId, ZoneConfig> moved = new TreeMap<>(stored);
                    newIds.forEach((old, id) -> Optional.ofNullable(
                                    moved.remove(new ZoneId(tableId, old)))
                            .ifPresent(config -> moved.put(new ZoneId(tableId, id), config)));
                    table.write(transaction, stored, moved);
                })
                .unit();
    }

    /** Keeps the fields of tables that are about to be dropped, so that their TTL still holds. */
    public Promise<Unit> keepForDropped(KvTransaction transaction, Collection<Long> tables) {
        return stored(transaction)
                .flatMap(stored -> stored.isEmpty()
                        ? Promise.done()
                        : catalog(transaction)
                                .then(catalog -> table.write(
                                        transaction,
                                        new TreeMap<>(),
                                        new ZoneTree(catalog, stored).rowsForDropped(tables)))
                                .unit());
    }

    /** The zones and the catalog, as of one instant. */
    public Promise<ZoneTree> tree() {
        return Transactions.run(
                context.kv(),
                transaction -> stored(transaction)
                        .flatMap(stored -> catalog(transaction)
                                .map(catalog -> new ZoneTree(catalog, stored))));
    }

    public Promise<SortedMap<ZoneId, ZoneConfig>> stored(KvTransaction transaction) {
        return Transactions.scan(transaction, ZoneTable.span(context.server().tenant()))
                .map(table::read);
    }

    public Promise<CatalogSnapshot> catalog(KvTransaction transaction) {
        return context.server().catalogStore().load(transaction);
    }
}
