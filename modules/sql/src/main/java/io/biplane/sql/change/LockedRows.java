package io.biplane.sql.change;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.exec.ScanPage;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/** Reads and locks whole rows by the keys of a unique index, in batches. */
@NullMarked
final class LockedRows {
    /** Our choice: as a query's get. */
    static final int KEYS_MAX = 1_000;

    private final StoredTable table;
    private final UniqueValues values;
    private final RowLock lock;
    private final KvTransaction transaction;

    LockedRows(StoredTable table, UniqueValues values, RowLock lock, KvTransaction transaction) {
        this.table = table;
        this.values = values;
        this.lock = lock;
        this.transaction = transaction;
    }

    /** The rows that exist, by their value. The lock is always on the row itself. */
    Promise<TreeMap<Key, Object[]>> get(List<Key> keys) {
        TreeMap<Key, Object[]> found = new TreeMap<>();
        return Async.each(
                        keys.stream().gather(Gatherers.windowFixed(KEYS_MAX)).toList(),
                        batch -> lock(batch)
                                .then(pairs -> pairs.values().stream()
                                        .map(pair -> table.row(pair.key(), pair.value()))
                                        .forEach(row -> found.put(values.of(row), row))))
                .map(all -> found);
    }

    private Promise<Map<Key, ScanPage.Pair>> lock(List<Key> wanted) {
        StoredIndex index = values.index();
        if (index.equals(table.primary())) {
            return values.find(wanted, this::locked);
        }
        return values.find(wanted, transaction::get)
                .flatMap(entries -> UniqueValues.exact(table.primary())
                        .find(
                                entries.values().stream()
                                        .map(entry ->
                                                table.key(index.row(entry.key(), entry.value())))
                                        .toList(),
                                this::locked));
    }

    private Promise<List<Optional<byte[]>>> locked(List<Key> keys) {
        return transaction.get(keys, lock);
    }
}
