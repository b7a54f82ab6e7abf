package io.biplane.sqlserver.record;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** {@code system.eventlog} of one virtual cluster, in order of time. */
@NullMarked
public final class EventTable {
    /** Source: CockroachDB {@code keys.EventLogTableID}. */
    private static final long TABLE_ID = 12;

    private static final long FORMAT = 1;

    private final Key prefix;
    private final StoredTable stored;

    /**
     * @param atNanos wall time
     * @param node where the statement ran
     * @param info a JSON object
     */
    public record Entry(long atNanos, long id, String type, long node, String info) {}

    public EventTable(TenantId tenant) {
        this.prefix = TenantKeys.prefix(tenant);
        this.stored = SystemRows.table(
                tenant,
                TABLE_ID,
                "eventlog",
                2,
                SystemRows.number("timestamp"),
                SystemRows.number("unique_id"),
                SystemRows.number("format"),
                SystemRows.text("event_type"),
                SystemRows.number("reporting_id"),
                SystemRows.text("info"));
    }

    public Span span() {
        return KeyEncoding.tableSpan(prefix, TABLE_ID);
    }

    /** The rows older than a wall time. */
    public Span before(long atNanos) {
        return new Span(span().start(), KeyEncoding.int8PrimaryKey(prefix, TABLE_ID, atNanos));
    }

    public Entry read(Key key, byte[] value) {
        Object[] row = stored.row(key, value);
        SystemRows.checkFormat(stored, row[2], FORMAT);
        return new Entry(
                (Long) row[0], (Long) row[1], (String) row[3], (Long) row[4], (String) row[5]);
    }

    public void put(KvTransaction transaction, Entry entry) {
        transaction.put(
                KeyEncoding.primaryKey(
                        prefix,
                        TABLE_ID,
                        List.of(SqlType.INT8, SqlType.INT8),
                        List.of(entry.atNanos(), entry.id())),
                stored.value(new Object[] {
                    entry.atNanos(), entry.id(), FORMAT, entry.type(), entry.node(), entry.info()
                }));
    }
}
