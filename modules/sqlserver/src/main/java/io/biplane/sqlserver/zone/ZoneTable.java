package io.biplane.sqlserver.zone;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.settings.zone.ZoneConfig;
import io.biplane.sql.admin.ZonePort.ZoneId;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.types.Bytes;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.types.SqlType;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * {@code system.zones (id, index_id, config)} of one virtual cluster. It lies in the range of the
 * catalog, so one transaction can check a table and write its zone.
 */
public final class ZoneTable {
    /** Source of the id: CockroachDB {@code keys.ZonesTableID}. */
    private static final TableDescriptor TABLE = new TableDescriptor(
            5,
            1,
            "zones",
            List.of(
                    column(1, "id", SqlType.INT8),
                    column(2, "index_id", SqlType.INT8),
                    column(3, "config", SqlType.BYTES)),
            List.of(0, 1));

    private final StoredTable stored;

    public ZoneTable(TenantId tenant) {
        this.stored = new StoredTable(TenantKeys.prefix(tenant), TABLE);
    }

    private static ColumnDescriptor column(int id, String name, SqlType type) {
        return new ColumnDescriptor(id, name, type, false, false, Optional.empty());
    }

    /** All rows. */
    public static Span span(TenantId tenant) {
        return KeyEncoding.tableSpan(TenantKeys.prefix(tenant), TABLE.id());
    }

    /** The zones in the rows of {@link #span}. */
    public SortedMap<ZoneId, ZoneConfig> read(List<ScanPage.Pair> rows) {
        TreeMap<ZoneId, ZoneConfig> zones = new TreeMap<>();
        for (ScanPage.Pair pair : rows) {
            Object[] row = stored.row(pair.key(), pair.value());
            zones.put(
                    new ZoneId((Long) row[0], (Long) row[1]),
                    ZoneConfig.read(((Bytes) row[2]).array()));
        }
        return zones;
    }

    /** Buffers the writes that turn the rows of {@code before} into those of {@code after}. */
    public void write(
            KvTransaction transaction,
            SortedMap<ZoneId, ZoneConfig> before,
            SortedMap<ZoneId, ZoneConfig> after) {
        before.forEach((zone, config) -> {
            if (!after.containsKey(zone)) {
                transaction.delete(stored.key(row(zone, config)));
            }
        });
        after.forEach((zone, config) -> {
            if (!config.equals(before.get(zone))) {
                Object[] row = row(zone, config);
                transaction.put(stored.key(row), stored.value(row));
            }
        });
    }

    public void delete(KvTransaction transaction, ZoneId zone) {
        transaction.delete(stored.key(row(zone, ZoneConfig.EMPTY)));
    }

    private static Object[] row(ZoneId zone, ZoneConfig config) {
        return new Object[] {zone.object(), zone.index(), Bytes.wrap(config.bytes())};
    }
}
