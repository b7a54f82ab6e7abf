package io.biplane.sql.change;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.RowLock;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/** Reads and locks whole rows by the keys of a unique index, in batches. */
@NullMarked
final class LockedRows {
    /** Our choice: as a query's get. */
    private static final int KEYS_MAX = 1_000;

    private final StoredTable table;
    private final StoredIndex index;
    private final RowLock lock;
    private final KvTransaction transaction;

    LockedRows(StoredTable table, StoredIndex index, RowLock lock, KvTransaction transaction) {
        this.table = table;
        this.index = index;
        this.lock = lock;
        this.transaction = transaction;
    }

    /** The rows that exist, by the key of their entry. The lock is always on the row itself. */
    Promise<TreeMap<Key, Object[]>> get(List<Key> keys) {
        TreeMap<Key, Object[]> found = new TreeMap<>();
        return Async.each(
                        keys.stream().gather(Gatherers.windowFixed(KEYS_MAX)).toList(),
                        batch -> primaryKeys(batch).flatMap(rows -> lock(rows, found)))
                .map(all -> found);
    }

    private Promise<List<Key>> primaryKeys(List<Key> keys) {
        if (index.equals(table.primary())) {
            return Promise.ready(keys);
        }
        return transaction.get(keys).map(values -> {
            List<Key> rows = new ArrayList<>();
            for (int i = 0; i < keys.size(); i++) {
                Key entry = keys.get(i);
                values.get(i).ifPresent(value -> rows.add(table.key(index.row(entry, value))));
            }
            return rows;
        });
    }

    private Promise<?> lock(List<Key> keys, Map<Key, Object[]> found) {
        if (keys.isEmpty()) {
            return Promise.done();
        }
        return transaction.get(keys, lock).then(values -> {
            for (int i = 0; i < keys.size(); i++) {
                if (values.get(i).isPresent()) {
                    Object[] row = table.row(keys.get(i), values.get(i).get());
                    found.put(index.key(row), row);
                }
            }
        });
    }
}
