package io.biplane.sql.session;

import io.biplane.base.key.Key;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.exec.LockInfo;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.types.Bytes;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.time.Interval;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The rows of {@code crdb_internal.cluster_locks}: one for each holder and each waiter of a key.
 */
@NullMarked
final class LockRows {
    private LockRows() {}

    static List<Object[]> of(
            List<LockInfo> locks,
            CatalogSnapshot catalog,
            Key tenantPrefix,
            Function<Key, String> printer) {
        KeyLabels labels = new KeyLabels(printer, tenantPrefix, catalog.tables());
        List<Object[]> rows = new ArrayList<>(locks.size());
        for (LockInfo lock : locks) {
            Optional<StoredIndex> index = labels.index(lock.key());
            Optional<TableDescriptor> table = index.map(StoredIndex::table);
            rows.add(new Object[] {
                lock.rangeId(),
                orNull(table.map(TableDescriptor::id)),
                orNull(table.map(of -> catalog.qualifiedName(of).database())),
                orNull(table.map(of -> of.info().schema())),
                orNull(table.map(TableDescriptor::name)),
                orNull(index.map(StoredIndex::name)),
                Bytes.wrap(lock.key().bytes()),
                labels.full(lock.key()),
                lock.txnId().isEmpty() ? Null.NULL : lock.txnId(),
                lock.strength() == RowLock.Strength.EXCLUSIVE ? "Exclusive" : "Shared",
                "Unreplicated",
                lock.isGranted(),
                lock.isContended(),
                new Interval(0, 0, TimeUnit.NANOSECONDS.toMicros(lock.durationNanos()))
            });
        }
        return rows;
    }

    private static Object orNull(Optional<?> value) {
        return value.isPresent() ? value.get() : Null.NULL;
    }
}
