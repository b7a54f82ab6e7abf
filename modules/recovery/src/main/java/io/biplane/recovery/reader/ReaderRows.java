package io.biplane.recovery.reader;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.recovery.source.ReplicatedSpans;
import io.biplane.settings.registry.SettingNames;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.control.AuthenticationRules;
import io.biplane.sqlserver.record.ReaderTime;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.system.Transactions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/**
 * Writes a reader's own system rows: its time, and copies of the standby's users, roles and
 * authentication rules as of that time. They share a range, so they change together, and logins
 * work as in any virtual cluster.
 */
final class ReaderRows {
    private final ControlContext context;
    private final TenantId reader;
    private final TenantId standby;

    ReaderRows(ControlContext context, TenantId reader, TenantId standby) {
        this.context = context;
        this.reader = reader;
        this.standby = standby;
    }

    /** Does nothing if the reader is at that time or a later one. */
    Promise<?> moveTo(Timestamp time) {
        List<Key> keys =
                List.of(ReaderTime.key(reader), SystemTables.setting(reader, SettingNames.VERSION));
        return Transactions.run(
                context.kv(),
                transaction -> transaction.get(keys).flatMap(values -> {
                    if (values.get(0)
                            .map(ReaderTime::decode)
                            .filter(stored -> !time.isAfter(stored))
                            .isPresent()) {
                        return Promise.done();
                    }
                    transaction.put(keys.get(0), ReaderTime.encode(time));
                    if (values.get(1).isEmpty()) {
                        transaction.put(
                                keys.get(1),
                                RowCodec.encode(
                                        context.server().storageVersion().toString()));
                    }
                    return copied(context.kv().begin(TxnOptions.asOf(time)), standby)
                            .flatMap(wanted -> copied(transaction, reader)
                                    .then(stored -> replace(transaction, stored, wanted))
                                    .unit());
                }));
    }

    /** The rows that are copied, as a virtual cluster has them, under the reader's keys. */
    private Promise<TreeMap<Key, byte[]>> copied(KvTransaction transaction, TenantId owner) {
        List<Span> spans = List.of(
                SystemTables.users(owner),
                SystemTables.roleMembers(owner),
                Span.of(SystemTables.setting(owner, AuthenticationRules.SETTING.name())));
        List<ScanPage.Pair> found = new ArrayList<>();
        return Async.each(spans, span -> Transactions.scan(transaction, span, found))
                .map(_ -> {
                    TreeMap<Key, byte[]> rows = new TreeMap<>();
                    found.forEach(pair -> rows.put(
                            ReplicatedSpans.rewrite(pair.key(), owner, reader), pair.value()));
                    return rows;
                });
    }

    private static void replace(
            KvTransaction transaction, TreeMap<Key, byte[]> stored, TreeMap<Key, byte[]> wanted) {
        stored.keySet().stream()
                .filter(key -> !wanted.containsKey(key))
                .forEach(transaction::delete);
        wanted.forEach((key, value) -> {
            if (!Arrays.equals(value, stored.get(key))) {
                transaction.put(key, value);
            }
        });
    }
}
